// Words the steps of a finding on lost, failed, skipped, repeated or reordered records.
#pragma once

#include <vector>

#include "sim/record/result/finding.hpp"

namespace kafkasim::sim {

/// One sentence for each step, in their order. A fault is among them only if another step proves its effect. The
/// sentences omit the values that differ between partitions, so equal histories have equal messages.
std::vector<Message> record_history(const Finding& finding);

/// The wording of a clause in a history.
Message history_wording(const Message& clause);

/// Whether a member loses its partitions with this decision.
bool ends_membership(Decision decision);
/// Whether the decision follows a timeout of a member.
bool follows_silence(Decision decision);

}  // namespace kafkasim::sim
