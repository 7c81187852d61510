// The totals of a run by which a rerun is compared with the original one. `before` is the original run, and `after` is
// the rerun with a change.
#pragma once

#include <cstdint>
#include <string>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// The latency and availability that a producer gets in a run. A remedy often makes them worse.
struct ProducerPerformance {
  Duration latency{};         // the p99 latency of acknowledgements
  Duration longest_outage{};  // the longest write outage
  std::int64_t acked = 0;
};
/// If `client` is not a producer, the times are the worst of all producers, and `acked` is their sum.
ProducerPerformance producer_performance(const Result& result, const std::string& client);

/// The records that the scenario's own producers sent. Pipelines and the retry or dead letter producers of consumers do
/// not count, because they send less when they reprocess less. If `client` is a producer, only that producer counts,
/// because a change may end the run earlier for the others.
std::int64_t records_sent(const Result& result, const std::string& client);
/// The records that have no result at the end of the run.
std::int64_t pending_records(const Result& result);
/// The timeline entries that have affected a machine.
std::int64_t entries_applied(const Result& result);
/// The sum of the pauses of all partitions of a group.
Duration total_pause(const Result& result, const std::string& group);
/// The rebalances of a group after its start-up.
std::int64_t rebalance_count(const Result& result, const std::string& group);
/// The longest time for which a partition lacked an in-sync replica.
Duration longest_under_replication(const Result& result);

/// Scales a count of `before` to the shorter traffic of `after`: 600 records in 60 s become 400 records for 40 s. This
/// applies only if the traffic lasts until the clients have recovered, so that a fix ends it earlier.
std::int64_t for_same_traffic(std::int64_t count, const Result& before, const Result& after);
/// Whether the group gets fewer of its records in `after`.
bool receives_less(const Result& before, const Result& after, const std::string& group);

}  // namespace kafkasim::sim
