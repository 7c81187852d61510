#include "sim/advice/symptoms/run_totals.hpp"

#include <algorithm>
#include <vector>

#include "sim/record/result/start_up.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// Records that the group received for the first time.
std::int64_t received(const Result& result, const std::string& group) {
  for (const auto& [name, delivery] : result.delivery)
    if (name == group) return delivery["delivered"] - delivery["redelivered"];
  return 0;
}

// Whether the producer writes the output of a pipeline.
bool is_producer_of_pipeline(const Result& result, const std::string& producer) {
  for (const auto& [pipeline, effects] : result.effects)
    if (matches_client(producer, pipeline)) return true;
  return false;
}

// The producers that `client` names, one for each instance. Empty if `client` is empty or has no producer.
std::vector<std::string> producers_named_by(const Result& result, const std::string& client) {
  std::vector<std::string> producers;
  for (const auto& [name, records] : result.records)
    if (!client.empty() && matches_client(name, client)) producers.push_back(name);
  return producers;
}

}  // namespace

ProducerPerformance producer_performance(const Result& result, const std::string& client) {
  const bool is_producer = !producers_named_by(result, client).empty();
  ProducerPerformance cost;
  for (const auto& [name, latency] : result.client_latency)
    if (latency.count > 0 && (!is_producer || name == without_instance(client)))
      cost.latency = std::max(cost.latency, latency.p99);
  for (const auto& [name, records] : result.records)
    if (!is_producer || matches_client(name, client)) {
      cost.longest_outage = std::max(cost.longest_outage, Duration{records["outage"]});
      cost.acked += records["acked"];
    }
  return cost;
}

std::int64_t records_sent(const Result& result, const std::string& client) {
  // A member producer belongs to a consumer, which sends its retries and dead letters with it.
  const bool is_producer = std::ranges::any_of(producers_named_by(result, client),
                                               [](const std::string& name) { return !is_member_producer(name); });
  std::int64_t total = 0;
  for (const auto& [name, records] : result.records) {
    if (is_member_producer(name) || is_producer_of_pipeline(result, name)) continue;
    if (!is_producer || matches_client(name, client)) total += records["sent"] - records.resends;
  }
  return total;
}

std::int64_t pending_records(const Result& result) {
  std::int64_t total = 0;
  for (const auto& [name, records] : result.records) total += records.under_way;
  return total;
}

std::int64_t entries_applied(const Result& result) {
  return std::ranges::count_if(result.timeline,
                               [](const EntryResult& entry) { return entry.at && !entry.hosts.empty(); });
}

Duration total_pause(const Result& result, const std::string& group) {
  Duration total{};
  if (const GroupFigures* figures = find_figures(result.groups, group))
    for (const ListedPause& pause : figures->pauses) total += pause.span.end - pause.span.begin;
  return total;
}

std::int64_t rebalance_count(const Result& result, const std::string& group) {
  const auto* figures = find_figures(result.start_ups, group);
  return figures == nullptr ? 0 : figures->rebalances;
}

Duration longest_under_replication(const Result& result) {
  Duration longest{};
  for (const auto& [name, partition] : result.partitions) longest = std::max(longest, partition.under_replicated);
  return longest;
}

std::int64_t for_same_traffic(std::int64_t count, const Result& before, const Result& after) {
  if (!before.waits_for_recovery || after.traffic >= before.traffic) return count;
  return count * (after.traffic / 1ms) / std::max<std::int64_t>(1, before.traffic / 1ms);
}

bool receives_less(const Result& before, const Result& after, const std::string& group) {
  if (!before.waits_for_recovery) return received(after, group) < received(before, group);
  // Runs that wait for the recovery differ in length, so only the records that still wait at the end are comparable.
  const DeliveryFigures* original = find_figures(before.delivery, group);
  const DeliveryFigures* changed = find_figures(after.delivery, group);
  return original != nullptr && changed != nullptr && (*changed)["waiting"] > (*original)["waiting"];
}

}  // namespace kafkasim::sim
