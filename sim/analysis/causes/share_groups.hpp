// Explains the problems of share groups from the history of their records.
#pragma once

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/history/share_history.hpp"

namespace kafkasim::sim {

/// Finds the records that were redelivered, archived or skipped. It also explains the share groups' findings of the
/// earlier rules about order and rejected acknowledgements.
void find_share_problems(Analyzer& analyzer);

/// Makes a message and its parts say "share group" where their argument `group` or `client` names one.
void name_share_groups(const FactIndex& index, Message& message);

/// Why the records of an incident were not accepted.
Explanation explain_incident(const FactIndex& index, const GroupSpec& group, TopicPartition tp,
                             const ShareIncident& incident);

/// Decides whether the busy members of a share group keep up with the producers between two times.
void explain_share_throughput(const Analyzer& analyzer, std::int32_t group, Explanation& explanation, Instant from,
                              Instant to);

}  // namespace kafkasim::sim
