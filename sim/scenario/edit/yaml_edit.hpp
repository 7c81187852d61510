// Changes a YAML text in place, so that its comments and its layout stay as they are.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

std::size_t offset_in_text(const std::string& text, const Place& place);

struct FlowEnd {
  std::size_t content = 0;  // the offset of the last character before the bracket, without comments and spaces
  std::size_t bracket = 0;
};

/// Finds the end of the list or map whose opening bracket is at `open`, because the YAML parser reports only where
/// values start. Throws OutputError if the bracket is not closed.
FlowEnd find_flow_end(const std::string& text, std::size_t open);

/// What becomes of the lines of a removed value. A line that has a comment always stays as a comment.
enum class RemovedLines : std::uint8_t { erased, commented };

/// The text with the values of `after`, which is a changed copy of its tree. Throws OutputError if the layout of the
/// text does not allow that change.
std::string with_values(std::string text, const Node& after, RemovedLines removed = RemovedLines::erased);

}  // namespace kafkasim::sim
