// When the application of a member last worked on a partition. The history learns of processed records only later,
// and does not know the network faults.
#pragma once

#include <vector>

#include "sim/run/history/history.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

struct EntryState;
struct World;

/// The last time at which the partition's last owner was processing one of its records, as far as the history does not
/// know that yet. It is View::now() during such a record, and otherwise at least kEarliest.
Instant last_work(const View& view, const GroupHistory& group, TopicPartition tp);

/// Tells the history these times before the member gets or loses the partitions.
void report_last_work(World& world, HostIndex member, const std::vector<TopicPartition>& partitions);

/// The open pauses of a member that this network fault separates from its coordinator, and that cannot fetch.
std::vector<Rebalance::Pause> pauses_while_unreachable(const View& view, HostIndex member, const EntryState& fault);

/// Tells the history these pauses before the fault ends. A pause continues until the member consumes again.
void report_unreachable(World& world, HostIndex member, const EntryState& fault);
/// Reports the pauses of all faults, before the member gives up partitions or its process ends.
void report_unreachable(World& world, HostIndex member);
/// The member has a response. Its pause ends on each partition whose records now wait for something else.
void report_response(World& world, HostIndex member);

}  // namespace kafkasim::sim
