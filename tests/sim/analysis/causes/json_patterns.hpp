// Patterns that assert ids and arguments in JSON output, one for each line:
//
//   loss.acks-1; broker=broker 1     an object with this message id and this argument or field
//   cause=slow-disk; amount=4..5     a number in this range
//   set=*.acks=all                   a text with this ending
//   A > B                            an object that matches A and contains one that matches B
//   ! A                              no object matches A
//
// An object also has the id and the arguments of its `message`. A list matches if one of its items does.
#pragma once

#include <string>

namespace kafkasim::sim::test {

/// The lines of `patterns` that `json` does not satisfy, and those that name an id that the catalogue lacks. Empty
/// lines and lines that start with # are ignored.
std::string unmet_patterns(const std::string& json, const std::string& patterns);

}  // namespace kafkasim::sim::test
