// Finds the bottleneck of a member that is busy all the time. All rates are measured.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/share_groups.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// Records between two points of the group's progress.
struct GroupLoad {
  Duration span{};
  std::int64_t written = 0, consumed = 0, backlog = 0;  // in the member's partitions; the mean backlog
  std::int64_t written_to_all = 0, busiest = 0;
  TopicPartition busiest_partition{};
  std::vector<TopicPartition> owned{};
  std::set<HostIndex> owners{};
  std::int64_t partitions = 0;

  Rate rate(std::int64_t records) const { return {records * 1'000'000 / std::max<std::int64_t>(1, span / 1ms)}; }
};

// Adds a partition's progress between two times. The member must have kept the partition and not moved back in it.
void add_partition(GroupLoad& load, const ReadProgress& progress, HostIndex member, Instant from, Instant to) {
  const auto by_time = [&](Instant at) {
    return std::ranges::partition_point(progress.points, [&](const ProgressPoint& point) { return point.at <= at; });
  };
  const auto end = by_time(to), first = by_time(from);
  if (end - first < 2) return;
  const ProgressPoint& last = *std::prev(end);
  const std::int64_t written = last.log_end - first->log_end;
  load.span = std::max(load.span, last.at - first->at);
  load.written_to_all += written;
  ++load.partitions;
  if (last.owner) load.owners.insert(*last.owner);
  if (last.owner != member) return;
  load.owned.push_back(progress.partition);
  load.written += written;
  load.consumed += last.position - first->position;
  std::int64_t backlog = 0;
  for (auto point = first; point != end; ++point) backlog += point->log_end - point->position;
  load.backlog += backlog / (end - first);
  if (written <= load.busiest) return;
  load.busiest = written;
  load.busiest_partition = progress.partition;
}

// The start of the last period in which the member kept its partitions and had a position in them.
Instant steady_since(const WaitFacts& waits, std::int32_t group, HostIndex member, Instant from, Instant to) {
  for (const ReadProgress& progress : waits.progress) {
    if (progress.group != group) continue;
    const ProgressPoint* previous = nullptr;
    const auto first =
        std::ranges::partition_point(progress.points, [&](const ProgressPoint& point) { return point.at <= from; });
    for (auto next = first; next != progress.points.end() && next->at <= to; ++next) {
      const ProgressPoint& point = *next;
      const bool changed = previous != nullptr && (previous->owner != point.owner || previous->position < 0 ||
                                                   point.position < previous->position);
      if (changed && (point.owner == member || previous->owner == member)) from = std::max(from, point.at - 1ns);
      previous = &point;
    }
  }
  return from;
}

// Whether the difference is more than the variation of a member that keeps up.
bool falls_behind(std::int64_t written, std::int64_t processed) {
  constexpr std::int64_t kFewRecords = 20;
  return processed > 0 && written - processed > std::max(kFewRecords, written / 20);
}

// Equally frequent keys are hot only if they cannot use all partitions, or if one of them is too much for a member.
bool has_hot_key(const KeySpec& key, const GroupLoad& load) {
  if (key.kind != KeySpec::Kind::uniform && key.kind != KeySpec::Kind::sequence) return key.kind != KeySpec::Kind::none;
  return key.keys < load.partitions || load.written_to_all / key.keys > load.consumed;
}

// Why one partition gets much more than the others. Returns nothing if it does not, or only by the chance of hashing.
std::optional<Cause> cause_of_skew(const FactIndex& index, const GroupLoad& load, std::int64_t members) {
  const std::int64_t others = load.partitions - 1;
  const std::int64_t written_to_others = load.written_to_all - load.busiest;
  // One member cannot keep up with the busiest partition, but it can with each of the others on average.
  if (load.busiest <= load.consumed || written_to_others >= load.consumed * others) return std::nullopt;
  if (2 * load.busiest * others <= 3 * written_to_others) return std::nullopt;
  const std::string& topic = index.view.names().topic(load.busiest_partition.topic);
  std::optional<Cause> cause;
  for (const ProducerSpec& producer : index.view.scenario().producers) {
    if (!std::ranges::contains(producer.topics, topic)) continue;
    const PartitionChoice::Kind choice = producer.partition.kind;
    if (choice == PartitionChoice::Kind::round_robin) continue;
    if (choice != PartitionChoice::Kind::fixed && has_hot_key(producer.key, load)) return Cause::hot_key;
    if (choice != PartitionChoice::Kind::partitioner)
      cause = Cause::reader_too_slow;  // the application chooses the partition, so more partitions do not help
    else if (!cause && producer.key.kind == KeySpec::Kind::none && members > 1)
      cause = Cause::sticky_partitioner;
  }
  return cause;
}

void name_bottleneck(const FactIndex& index, const GroupLoad& load, std::int64_t members, Explanation& explanation) {
  if (const std::optional<Cause> cause = cause_of_skew(index, load, members)) {
    explanation.cause = *cause;
    explanation.partition = load.busiest_partition;
    explanation.steps.push_back({"reason.hot-partition",
                                 {{"partition", index.name(load.busiest_partition)},
                                  {"rate", load.rate(load.busiest)},
                                  {"total", load.rate(load.written_to_all)}}});
  } else if (std::ssize(load.owners) >= load.partitions) {
    explanation.cause = Cause::too_few_partitions;
    explanation.steps.push_back({"reason.one-consumer-each", {{"partitions", load.partitions}}});
    if (members > load.partitions) explanation.steps.back().clause.set({"idle", members - load.partitions});
  } else if (members > 1 && load.written_to_all * 50 <= load.consumed * members * 51 &&
             load.written * members * 10 > load.written_to_all * 11) {
    explanation.cause = Cause::uneven_assignment;
    explanation.steps.push_back({"reason.uneven",
                                 {{"owned", load.owned.size()},
                                  {"partitions", load.partitions},
                                  {"members", members},
                                  {"total", load.rate(load.written_to_all)}}});
  }
}

}  // namespace

Span growth_of_backlog(const WaitFacts& waits, std::int32_t group, std::optional<HostIndex> member, Span during,
                       Instant earliest) {
  std::map<Instant, std::int64_t> totals;
  for (const ReadProgress& progress : waits.progress) {
    if (progress.group != group) continue;
    auto point = std::ranges::partition_point(progress.points,
                                              [&](const ProgressPoint& earlier) { return earlier.at < earliest; });
    for (; point != progress.points.end() && point->at <= during.end; ++point)
      if (point->position >= 0 && (!member || point->owner == member))
        totals[point->at] += point->log_end - point->position;
  }
  if (totals.empty()) return {during.end, during.end};
  const auto is_smaller = [](const auto& a, const auto& b) { return a.second < b.second; };
  // The backlog may have peaked earlier, but not before it last was small.
  auto first = totals.upper_bound(during.begin);
  if (first != totals.begin()) --first;
  const std::int64_t small = std::max_element(first, totals.end(), is_smaller)->second / 10;
  while (first != totals.begin() && first->second > small) --first;
  const auto peak = std::max_element(first, totals.end(), is_smaller);
  const std::int64_t lowest = std::min_element(first, std::next(peak), is_smaller)->second;
  auto start = peak;
  while (start->second > lowest + (peak->second - lowest) / 10) --start;
  return {start->first, peak->first};
}

void explain_throughput(const Analyzer& analyzer, Explanation& explanation, Instant from, Instant to) {
  constexpr Duration kMinSpan = 3s;
  const bool is_slowed = explanation.cause == Cause::member_slowed;
  if (!is_slowed && explanation.cause != Cause::reader_too_slow && explanation.cause != Cause::few_records_per_poll)
    return;
  const HostIndex member = *explanation.host;
  const std::int32_t group = analyzer.index.host_fact(member).spec;
  if (analyzer.index.group_spec(group).share()) return explain_share_throughput(analyzer, group, explanation, from, to);
  const ConsumerConfig& config = analyzer.index.group_spec(group).prototype.config;
  // Without a limit on a poll, Java's default is the size from which a backlog counts as large.
  const std::int64_t per_poll = config.polls_by_partition()
                                    ? std::min(config.max_poll_records, ConsumerConfig{}.max_poll_records)
                                    : config.max_poll_records;
  to = std::min(to, analyzer.facts.traffic_end.at);
  const Instant steady = steady_since(analyzer.facts.waits, group, member, std::min(from, to) - 30s, to);
  const Span growth = growth_of_backlog(analyzer.facts.waits, group, member, {from, to}, steady);
  GroupLoad load, whole;
  for (const ReadProgress& progress : analyzer.facts.waits.progress) {
    if (progress.group != group) continue;
    add_partition(load, progress, member, growth.begin - 1ns, growth.end);
    add_partition(whole, progress, member, std::max(steady, std::min(from, to - 5s)), to);
  }
  // A member that spends its time once for each poll advances by a whole poll at a time.
  const bool by_record = explanation.cause != Cause::few_records_per_poll &&
                         analyzer.index.view.consumer_driver(member)->member.process_poll.is_zero();
  // A backlog also grows while a member gets no records.
  const Duration work = mean_time(analyzer.index.view.consumer_driver(member)->member.process) * load.consumed;
  const bool grows = load.span >= kMinSpan &&
                     (!by_record || is_slowed || work == Duration{} || 2 * work >= load.span) &&
                     ((load.consumed > 0 && load.written - load.consumed > per_poll) ||
                      (by_record && falls_behind(load.written, load.consumed)));
  if (!grows) {
    if (is_slowed || whole.backlog > per_poll) return;
    explanation.cause = explanation.cause == Cause::reader_too_slow ? Cause::worked_through_first : Cause::not_polling;
    return;
  }
  explanation.steps.push_back({by_record || load.consumed >= 10 * per_poll ? "reason.rates" : "reason.inflow",
                               {{"member", analyzer.index.name(member)},
                                {"consumed", load.rate(load.consumed)},
                                {"written", load.rate(load.written)},
                                {"from", growth.begin},
                                {"to", growth.end}}});
  explanation.steps.back().rates = FindingStep::Rates::measured;
  explanation.steps.back().rate_period = growth;
  const Message rates = explanation.steps.back().clause;
  explanation.emphasize(rates, FindingStep::Emphasis::detail);
  std::int64_t members = std::ssize(load.owners);
  for (const RebalanceFact& rebalance : analyzer.facts.groups[static_cast<std::size_t>(group)].rebalances)
    if (rebalance.end.at <= to) members = rebalance.members;
  if (explanation.cause == Cause::reader_too_slow) name_bottleneck(analyzer.index, load, members, explanation);
  if (explanation.steps.back().rates == FindingStep::Rates::none) {
    explanation.emphasize(rates);
    explanation.emphasize(explanation.steps.back().clause, FindingStep::Emphasis::detail);
  }
  if (explanation.cause != Cause::reader_too_slow) return;
  for (const FailureFact& failure : analyzer.facts.failures)
    if (cause_of(analyzer.facts, failure.rejection) == Cause::group_is_full &&
        analyzer.index.host_fact(failure.host).spec == group) {
      explanation.cause = Cause::group_is_full;
      return analyzer.cite_decision(explanation, failure.rejection);
    }
}

}  // namespace kafkasim::sim
