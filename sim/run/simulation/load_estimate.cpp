#include "sim/run/simulation/load_estimate.hpp"

#include <memory>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/run/kernel/wide.hpp"
#include "sim/run/progress/lag_sum.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

GroupId group_with_index(std::size_t index) { return GroupId{static_cast<std::int32_t>(index)}; }

ClientLoad load_since(const ClientLoad& earlier, ClientLoad load) {
  load.records -= earlier.records;
  for (std::size_t i = 0; i < earlier.latencies.size(); ++i)
    load.latencies[i] = load.latencies[i].since(earlier.latencies[i]);
  return load;
}

bool waits_much_longer(const ClientLoad& first, const ClientLoad& second, ClientLoad::Latency kind) {
  return first.latencies[kind].max() > 2 * second.latencies[kind].max() + 10ms;
}

std::int64_t records_at_rate(const World& world, const ProducerDriver& driver, Duration time) {
  if (!world.hosts[driver.host].up() || driver.stopped || driver.traffic.next_at() == kNever) return 0;
  const Ratio rate = world.scenario().producers[driver.spec].rate.per_second;
  return multiply_divide(time / 1s, rate.numerator, rate.denominator);
}

}  // namespace

ClusterLoad load_so_far(const World& world) {
  ClusterLoad cluster;
  for (const auto& [host, producer] : world.history.producers()) {
    ClientLoad& load = cluster.producers[host];
    load.records = producer.counts.acked;
    load.latencies.push_back(producer.latency);
    if (const auto split = world.splits.producers().find(host); split != world.splits.producers().end())
      load.latencies.append_range(split->second.parts);
  }
  for (std::size_t i = 0; i < world.scenario().consumers.size(); ++i) {
    const GroupHistory& group = world.history.group(group_with_index(i));
    cluster.groups.push_back(
        {.latencies = {group.end_to_end, group.first_delivery.histogram(), group.time_to_processed.histogram()},
         .lag = lag_sum(View{world}, group_with_index(i), LagKind::unprocessed).value_or(0)});
  }
  return cluster;
}

ClusterLoad load_between(const ClusterLoad& earlier, const ClusterLoad& later) {
  ClusterLoad between;
  for (const auto& [host, load] : later.producers)
    between.producers[host] = load_since(earlier.producers.at(host), load);
  for (std::size_t i = 0; i < later.groups.size(); ++i)
    between.groups.push_back(load_since(earlier.groups[i], later.groups[i]));
  return between;
}

bool has_longer_waits(const ClusterLoad& first, const ClusterLoad& second) {
  for (const auto& [host, load] : first.producers)
    if (waits_much_longer(load, second.producers.at(host), ClientLoad::produce)) return true;
  for (std::size_t i = 0; i < first.groups.size(); ++i)
    if (waits_much_longer(first.groups[i], second.groups[i], ClientLoad::time_to_processed)) return true;
  return false;
}

std::optional<OmittedPeriod> estimate_period(const World& world, ClusterLoad calm, Instant end) {
  OmittedPeriod period{world.now(), end, {}};
  IdMap<TopicId, std::int64_t> written;
  for (const ProducerDriver& driver : world.producers) {
    const std::int64_t records = records_at_rate(world, driver, end - period.begin);
    if (records == 0) continue;
    ClientLoad& load = period.load.producers[driver.host] = std::move(calm.producers.at(driver.host));
    if (load.records == 0) return std::nullopt;
    INVARIANT(driver.topics.size() == 1, "a focused run has no producer with several topics");
    load.records = load.by_topic[driver.topics.front()] = records;
    written[driver.topics.front()] += records;
  }
  for (std::size_t i = 0; i < calm.groups.size(); ++i) {
    ClientLoad& load = period.load.groups.emplace_back(std::move(calm.groups[i]));
    const GroupProgress progress{View{world}, world.scenario().consumers[i].name};
    for (const TopicPartition tp : progress.partitions()) load.by_topic[tp.topic] = written[tp.topic];
    for (const auto& [topic, records] : load.by_topic) load.records += records;
    for (const LatencyHistogram& latency : load.latencies)
      if (load.records > 0 && latency.count() == 0) return std::nullopt;
  }
  return period;
}

// Copies of a run share the estimate, so each change makes a new one.
void begin_omitted_period(World& world, OmittedPeriod period) {
  OmittedLoad omitted = world.omitted ? *world.omitted : OmittedLoad{};
  INVARIANT(!omitted.is_open, "the last omitted period has ended");
  omitted.periods.push_back(std::make_shared<const OmittedPeriod>(std::move(period)));
  omitted.is_open = true;
  world.omitted = std::make_shared<const OmittedLoad>(std::move(omitted));
}

void end_omitted_period(World& world) {
  if (!world.omitted || !world.omitted->is_open) return;
  world.omitted = std::make_shared<const OmittedLoad>(OmittedLoad{world.omitted->periods, false});
  const OmittedPeriod& period = *world.omitted->periods.back();
  for (const auto& [host, load] : period.load.producers) {
    const std::int64_t records = period.before(world.now(), load.records);
    world.history.add_omitted(host, load.latencies[ClientLoad::produce], records);
    for (std::size_t i = 1; i < load.latencies.size(); ++i)
      if (load.latencies[i].count() > 0) world.splits.part_of(host, i - 1).add_copies(load.latencies[i], records);
  }
  for (std::size_t i = 0; i < period.load.groups.size(); ++i) {
    const ClientLoad& load = period.load.groups[i];
    world.history.add_omitted(group_with_index(i), load.latencies, period.before(world.now(), load.records));
  }
}

}  // namespace kafkasim::sim
