// The age of the records that a group has polled and leaves unprocessed at the end of a run.
#pragma once

#include <string>

#include "core/base/time.hpp"

namespace kafkasim::sim {

class View;
struct Verdict;

/// If the group has such records, this returns the due time of its oldest waiting record, and otherwise kNever. It is
/// also kNever for a group that has received only preloaded records, which have no due time.
Instant stuck_since(const View& view, const Verdict& verdict, const std::string& group);

}  // namespace kafkasim::sim
