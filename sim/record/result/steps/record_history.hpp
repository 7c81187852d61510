// Words the steps of a finding on lost, failed, skipped, repeated or reordered records.
#pragma once

#include <vector>

#include "sim/record/result/finding.hpp"

namespace kafkasim::sim {

/// One sentence for each step, in their order. A fault is among them only if another step proves its effect. The
/// sentences omit the values that differ between partitions, so equal histories have equal messages.
std::vector<Message> record_history(const Finding& finding);

}  // namespace kafkasim::sim
