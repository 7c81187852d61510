#include "sim/run/simulation/focus_limits.hpp"

#include <algorithm>
#include <limits>

#include "sim/run/expect/metric_uses.hpp"
#include "sim/run/kernel/wide.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/simulation/gc_roots.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

// In nanoseconds, from evenly spaced quantiles.
std::int64_t mean_of_distribution(const DistributionSpec& spec) {
  constexpr std::uint64_t kQuantiles = 256, kStep = std::numeric_limits<std::uint64_t>::max() / kQuantiles;
  const Distribution distribution = distribution_of(spec);
  std::int64_t sum = 0;
  for (std::uint64_t i = 0; i < kQuantiles; ++i)
    sum += distribution.draw(i * kStep + kStep / 2) / std::int64_t{kQuantiles};
  return sum;
}

std::string obstacle_in_producer(const ProducerSpec& producer) {
  using Kind = RateSpec::Kind;
  if (producer.rate.kind == Kind::none) return "";
  if (producer.rate.kind != Kind::even && producer.rate.kind != Kind::poisson)
    return "the rate of '" + producer.name + "' is not steady, so a backlog can grow at any time";
  if (producer.count) return "'" + producer.name + "' sends a fixed number of records";
  if (producer.transaction && producer.transaction->records > 0)
    return "a transaction of '" + producer.name + "' ends after a number of records, so it would expire without load";
  if (producer.transaction && producer.transaction->hung.numerator + producer.transaction->aborted.numerator > 0)
    return "transactions of '" + producer.name + "' fail at random times";
  return "";
}

std::string obstacle_in_group(const Scenario& scenario, const GroupSpec& group) {
  constexpr std::int64_t kHighLoad = 950;
  if (group.share()) return "the backlog of the share group '" + group.name + "' is not watched";
  for (const MemberSpec& member : group.members) {
    if (member.failure.given || member.slow.given)
      return "records of '" + group.name + "' fail or are slow at random times";
    if (member.pipeline.stateful()) return "the state store of '" + group.name + "' grows with each record";
  }
  if (commits_may_expire(scenario, group)) return "the committed offsets of '" + group.name + "' can expire";
  return busiest_member_load(scenario, group) > kHighLoad
             ? "'" + group.name + "' can build up a backlog without any fault"
             : "";
}

FocusObstacle obstacle_in_storage(const Scenario& scenario) {
  const Duration length = scenario.duration.value_or(1h);
  if (const std::vector<std::string> compacted = compacted_topics(scenario); !compacted.empty())
    return {"the compaction of '" + compacted.front() + "' depends on all its records"};
  for (const auto* topics : {&scenario.topics, &scenario.automatic_topics})
    for (const TopicSpec& topic : *topics)
      if (topic.config.deletes && (topic.config.retention < length || topic.config.retention_bytes >= 0))
        return {"the retention of '" + topic.name + "' depends on all its records", topic.place};
  const BrokerConfig& config = scenario.cluster.config;
  if (scenario.cluster.disk.capacity_bytes) return {"the disks can fill up"};
  if (std::min(config.producer_id_expiration, config.transactional_id_expiration) < length)
    return {"a producer id could expire while the load is left out"};
  return {};
}

}  // namespace

std::int64_t busiest_member_load(const Scenario& scenario, const GroupSpec& group) {
  constexpr Wide kScale = 1'000'000'000, kHighest = 1'000'000'000;  // a rate is per 1,000 s, and a time is in ns
  Wide load = 0;
  const auto members = std::max<std::int64_t>(std::ssize(group.members), 1);
  std::int64_t longest = 0;
  for (const MemberSpec& member : group.members)
    longest =
        std::max(longest, mean_of_distribution(member.process) / std::max<std::int64_t>(member.workers.threads, 1));
  for (const ProducerSpec& producer : scenario.producers)
    for (const TopicSpec& topic : scenario.topics) {
      if (std::count(producer.topics.begin(), producer.topics.end(), topic.name) == 0 || !may_read(group, topic.name))
        continue;
      const bool is_skewed = producer.key.kind == KeySpec::Kind::constant || producer.key.kind == KeySpec::Kind::hot ||
                             producer.key.kind == KeySpec::Kind::zipf ||
                             producer.partition.kind == PartitionChoice::Kind::fixed;
      const std::int64_t own = is_skewed ? topic.partitions : (topic.partitions + members - 1) / members;
      load += static_cast<Wide>(producer.rate.per_1000s) * static_cast<Wide>(longest) /
              static_cast<Wide>(topic.partitions * std::ssize(producer.topics)) * static_cast<Wide>(own);
    }
  return static_cast<std::int64_t>(std::min(load / kScale, kHighest));
}

FocusObstacle focus_obstacle(const Scenario& scenario) {
  if (scenario.outside) return {"real applications decide their own load"};
  if (scenario.mirror) return {"the backlog of a mirror is not watched", scenario.mirror->place};
  if (!scenario.queues.empty()) return {"the backlog of queues and services is not watched"};
  if (scenario.monitoring) return {"the alert rules would see a cluster without load"};
  for (const ProducerSpec& producer : scenario.producers)
    if (std::string reason = obstacle_in_producer(producer); !reason.empty())
      return {std::move(reason), producer.place};
  for (const GroupSpec& group : scenario.consumers)
    if (std::string reason = obstacle_in_group(scenario, group); !reason.empty())
      return {std::move(reason), group.place};
  for (const Entry& entry : scenario.timeline) {
    if (entry.when.kind == When::Kind::condition) return {"a `when` condition can come true at any time", entry.place};
    if (const std::string_view reason = entry.action().needs_history(scenario); !reason.empty())
      return {std::string{reason}, entry.place};
  }
  if (const std::vector<GcRoot> late = late_consumer_roots(scenario); !late.empty())
    return {late.front().reason, late.front().place};
  return obstacle_in_storage(scenario);
}

bool is_unchanged_by_focus(const Scenario& scenario, std::string_view expression, int line) {
  constexpr std::string_view kUnchanged[] = {"lost",
                                             "lost_unacked",
                                             "duplicated",
                                             "reordered",
                                             "failed",
                                             "failed_in_log",
                                             "indeterminate",
                                             "not_taken",
                                             "skipped",
                                             "redelivered",
                                             "out_of_order",
                                             "never_processed",
                                             "processed_again",
                                             "unread",
                                             "errors",
                                             "exceptions",
                                             "retries",
                                             "truncations",
                                             "gap",
                                             "partition_gap",
                                             "unavailable",
                                             "rebalance_pause",
                                             "rebalances",
                                             "elections",
                                             "unclean_elections",
                                             "isr_shrinks",
                                             "isr_expands",
                                             "controller_changes",
                                             "leader",
                                             "isr",
                                             "under_replicated",
                                             "under_min_isr",
                                             "offline",
                                             "members",
                                             "torn_transactions",
                                             "anomalies"};
  for (const MetricUse& use : metric_uses(scenario)) {
    const bool is_used =
        use.place.line == line || expression.find(std::string{use.name->name} + "(") != std::string_view::npos;
    const bool is_peak =
        (use.name->name == "lag" || use.name->name == "backlog") && expression.starts_with("max(" + use.text);
    if (is_used && !is_peak && std::count(std::begin(kUnchanged), std::end(kUnchanged), use.name->name) == 0)
      return false;
  }
  return true;
}

}  // namespace kafkasim::sim
