#include "sim/advice/symptoms/run_totals.hpp"

#include <algorithm>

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

}  // namespace

ProducerCost producer_cost(const Result& result, const std::string& client) {
  const bool is_producer = std::ranges::any_of(
      result.records, [&](const auto& entry) { return !client.empty() && matches_client(entry.first, client); });
  ProducerCost cost;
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
  std::int64_t total = 0;
  const bool is_producer = std::ranges::any_of(result.records, [&](const auto& entry) {
    return !client.empty() && matches_client(entry.first, client) && !is_member_producer(entry.first);
  });
  for (const auto& [name, records] : result.records)
    if ((!is_producer || matches_client(name, client)) && !is_member_producer(name) &&
        std::ranges::none_of(result.effects, [&, &producer = name](const auto& pipeline) {
          return matches_client(producer, pipeline.first);
        }))
      total += records["sent"] - records.resends;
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

// The lengths of two runs that wait for the recovery differ, so their waiting records are compared.
bool receives_less(const Result& before, const Result& after, const std::string& group) {
  if (!before.waits_for_recovery) return received(after, group) < received(before, group);
  const DeliveryFigures* original = find_figures(before.delivery, group);
  const DeliveryFigures* changed = find_figures(after.delivery, group);
  return original != nullptr && changed != nullptr && (*changed)["waiting"] > (*original)["waiting"];
}

}  // namespace kafkasim::sim
