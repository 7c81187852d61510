// Explains consumer lag: records that wait to be consumed, and offsets that wait to be committed.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/analysis/causes/waits/wait_steps.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// The times in which the backlog that a group has at `at` built up. Small backlogs beside a large one are left out.
std::vector<WeightedWait> waits_of_backlog(const Analyzer& analyzer, std::int32_t group, Instant at) {
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  std::vector<WeightedWait> backlogs;
  std::int64_t largest = 0;
  const bool share = analyzer.index.group_spec(group).share();
  for (const WaitRoot* root : analyzer.roots(WaitKind::consume, group)) {
    const auto next = std::ranges::partition_point(
        root->backlog, [&](const Backlog& backlog) { return samples[backlog.sample].at <= at; });
    if (next == root->backlog.begin()) continue;
    const Backlog& last = *std::prev(next);
    if (!last.has_record) continue;
    if (last.sample + 1 < samples.size() && samples[last.sample + 1].at <= at) continue;
    // A backlog is older than its oldest record if the group has consumed meanwhile.
    auto first = std::prev(next);
    while (first != root->backlog.begin() && std::prev(first)->sample + 1 == first->sample &&
           std::prev(first)->records * (share ? 4 : 10) > last.records)
      --first;
    // The oldest record of a share group holds back no other record.
    const Instant from =
        share ? samples[first->sample].at : std::min(samples[first->sample].at, samples[last.sample].at - last.age);
    backlogs.push_back({{root, std::max(kStart, from - 1ns), at}, static_cast<double>(last.records + 1)});
    largest = std::max(largest, last.records);
  }
  std::erase_if(backlogs, [&](const WeightedWait& wait) { return wait.weight * 4 < static_cast<double>(largest); });
  return backlogs;
}

// A finding on lag that has the time and the explanation of a typical one of these waits.
Finding lag_finding(const Analyzer& analyzer, const std::string& group, const std::vector<WeightedWait>& waits,
                    Instant at) {
  Finding finding{.kind = SymptomKind::lag, .client = group, .symptom = {}, .stamp = {at, 0}, .from = at, .to = at};
  if (waits.empty()) return finding;
  auto [wait, explanation] = explain_typical_wait(analyzer, waits);
  finding.stamp.at = finding.from = wait.window.from;
  finding.to = wait.window.to;
  finding.explanation = std::move(explanation);
  return finding;
}

// The records that the `preload` of their topics put into the partitions for which the group waited.
std::int64_t preloaded_records(const Analyzer& analyzer, std::int32_t group) {
  std::map<std::string, std::int64_t> per_partition;
  for (const TopicSpec& topic : analyzer.index.view.scenario().topics)
    if (topic.preload) per_partition[topic.name] = topic.preload->records;
  std::int64_t records = 0;
  for (const WaitRoot* root : analyzer.roots(WaitKind::consume, group))
    records += per_partition[analyzer.index.view.names().topic(analyzer.wait(root->wait).partition.topic)];
  return records;
}

// The group did not cause a backlog that was preloaded. `explanation` tells at most why that backlog lasted.
void blame_preload(std::int64_t records, bool lasted, Instant until, Explanation& explanation) {
  Message preload{"reason.preloaded", {{"records", records}}};
  if (lasted) preload.set({"until", until});
  if (!lasted || explanation.empty()) explanation = {.cause = Cause::reader_came_late};
  explanation.steps.insert(explanation.steps.begin(), FindingStep{StepKind::premise, preload});
  explanation.steps.front().cause = Cause::reader_came_late;
}

// For the samples with a backlog: the number of the sample, the records and the oldest age.
using BacklogTotals = std::vector<std::pair<std::uint32_t, std::pair<std::int64_t, Duration>>>;

BacklogTotals backlog_totals(const WaitFacts& waits, std::int32_t group) {
  constexpr std::uint32_t kNoBacklog = ~0U;
  BacklogTotals totals(waits.samples.size(), {kNoBacklog, {}});
  for (const WaitRoot& root : waits.roots) {
    if (waits.waits[root.wait].kind != WaitKind::consume || waits.waits[root.wait].group != group) continue;
    for (const Backlog& backlog : root.backlog) {
      auto& [sample, total] = totals[backlog.sample];
      sample = backlog.sample;
      total.first += backlog.records;
      if (backlog.records > 0 && backlog.age > total.second) total.second = backlog.age;
    }
  }
  std::erase_if(totals, [](const auto& total) { return total.first == kNoBacklog; });
  return totals;
}

// The larger one of the two samples around a time. `totals` is not empty.
BacklogTotals::const_iterator sample_near(const WaitFacts& waits, const BacklogTotals& totals, Instant at) {
  const auto next =
      std::ranges::partition_point(totals, [&](const auto& total) { return waits.samples[total.first].at <= at; });
  if (next == totals.begin()) return next;
  return next != totals.end() && next->second.first > std::prev(next)->second.first ? next : std::prev(next);
}

// Whether the maximum consumer lag belongs to the peak of the backlog, whose oldest record has this age. The lag misses
// a peak before the first commit, and it can have its maximum in another incident.
bool lag_covers(const LagFigures& lag, Duration age) {
  return lag.peak_committed_lag * 2 >= lag.peak_lag && lag.peak_committed_lag > 0 &&
         std::chrono::abs(lag.peak_committed_lag_at - lag.peak_lag_at) <= std::max<Duration>(age, 10s);
}

const std::vector<OffsetsFact>& final_offsets(const GroupFacts& group, Finding::Scope scope) {
  return scope == Finding::Scope::end_of_run || group.at_end_of_traffic.empty() ? group.at_end
                                                                                : group.at_end_of_traffic;
}

std::int64_t final_consumer_lag(const LagFigures& lag, Finding::Scope scope) {
  return (scope == Finding::Scope::end_of_run ? lag.at_end : lag.with_traffic).value_or(0);
}

// The records that a group read again, because it went back to its committed offsets at about one time.
struct Rewind {
  Stamp stamp{};
  std::int64_t records = 0;
};

Rewind rewind_at(const GroupFacts& group, Instant at) {
  Rewind rewind;
  for (const PositionFact& position : group.positions)
    if (position.source == PositionFact::Source::committed && position.redelivered > 0 &&
        std::chrono::abs(position.stamp.at - at) <= 250ms) {
      rewind.stamp = std::min(rewind.stamp, position.stamp);
      rewind.records += position.redelivered;
    }
  return rewind;
}

void find_peak_lag(Analyzer& analyzer, std::int32_t group, const LagFigures& lag) {
  constexpr Duration kNotable = 5s;
  const BacklogTotals totals = backlog_totals(analyzer.facts.waits, group);
  if (totals.empty() || lag.peak_lag == 0) return;
  const auto peak = sample_near(analyzer.facts.waits, totals, lag.peak_lag_at);
  const std::int64_t records = lag.peak_lag;
  const Duration age = peak->second.second;
  const Instant at = analyzer.facts.waits.samples[peak->first].at;
  const std::string& name = analyzer.index.group_spec(group).name;
  // Records that are read again have not waited since their send(). The rest of the backlog was there before them.
  const Rewind rewind = rewind_at(analyzer.facts.groups[static_cast<std::size_t>(group)], lag.peak_lag_at);
  const bool went_back = 5 * rewind.records >= records;
  std::vector<WeightedWait> waits = waits_of_backlog(analyzer, group, went_back ? rewind.stamp.at - 100ms : at);
  if (went_back) std::erase_if(waits, [](const WeightedWait& wait) { return wait.window.to - wait.window.from < 1s; });
  Finding finding = lag_finding(analyzer, name, waits, at);
  if (went_back) {
    finding.to = std::max(finding.to, at);
    Analyzer::cite(finding.explanation, {"reason.went-back", {{"at", rewind.stamp.at}, {"records", rewind.records}}},
                   rewind.stamp);
  }
  // The samples have only the records that poll() has not returned, so their waits do not explain such a backlog.
  if (const WorkerSpec& workers = analyzer.index.group_spec(group).prototype.workers;
      workers.threads > 0 && !went_back && records > 2 * workers.threads + 10 && 4 * peak->second.first < records) {
    finding.explanation = {.cause = Cause::waited_after_delivery, .steps = {{"reason.held-for-workers"}}};
    finding.from = finding.to = lag.peak_lag_at;
  }
  // A backlog from before the group started is explained by the time that the group needs for it.
  if (finding.explanation.cause == Cause::reader_came_late ||
      finding.explanation.cause == Cause::share_assignment_delay ||
      finding.explanation.cause == Cause::initial_rebalance_delay || at - kStart < 1s) {
    const auto drained = std::find_if(peak, totals.end(),
                                      [&](const auto& total) { return total.second.first * 10 < peak->second.first; });
    const Instant until =
        analyzer.facts.waits.samples[drained == totals.end() ? totals.rbegin()->first : drained->first].at;
    for (WeightedWait& wait : waits) wait.window = {wait.window.root, at, until};
    // A later fault makes the backlog last longer, but it adds nothing to its peak.
    const Finding draining = until - at >= 2 * kNotable ? lag_finding(analyzer, name, waits, at) : Finding{};
    const bool lasted = until - at >= 2 * kNotable && draining.explanation.impairments.empty();
    if (lasted) finding = draining;
    if (const std::int64_t preloaded = preloaded_records(analyzer, group);
        preloaded > 0 && preloaded <= records && 2 * preloaded >= records)
      blame_preload(preloaded, lasted, until, finding.explanation);
  }
  finding.scope = Finding::Scope::maximum;
  finding.stamp = {lag.peak_lag_at, 0};
  const bool measured = lag_covers(lag, age);
  finding.amount = finding.part = records;
  finding.symptom = {FindingType::max_backlog, {{"group", name}}};
  if (measured) finding.symptom = {FindingType::max_lag, {{"group", name}, {"count", lag.peak_committed_lag}}};
  const auto report_consumer_lag = [&](Span span) {
    finding.symptom = {FindingType::peak_lag, {{"group", name}}};
    finding.amount = lag.peak_committed_lag;
    finding.from = span.begin;
    finding.stamp.at = finding.to = span.end;
  };
  if (lag.peak_committed_lag > 4 * records && !analyzer.index.group_spec(group).share()) {
    finding.explanation = {.cause = Cause::not_yet_committed, .steps = {{"reason.between-commits"}}};
    report_consumer_lag({lag.peak_committed_lag_at, lag.peak_committed_lag_at});
  }
  const Instant end = analyzer.facts.end.at;
  if (const SlowAttempt* slowest =
          2 * lag.peak_committed_lag > 3 * records
              ? explain_blocked_commits(analyzer, group, lag.peak_committed_lag, kStart, end, finding.explanation)
              : nullptr)
    report_consumer_lag({slowest->begin, std::min(slowest->end(), end)});
  const Cause cause = finding.explanation.cause;
  const bool expected = cause == Cause::reader_came_late || cause == Cause::initial_rebalance_delay ||
                        cause == Cause::share_assignment_delay || cause == Cause::worked_through_first ||
                        cause == Cause::not_yet_committed;
  finding.weight = expected || finding.amount < 10 || std::max(age, finding.to - finding.from) < kNotable ? 0 : 86;
  analyzer.add(std::move(finding));
}

// Explains why the committed offsets are behind the positions.
Explanation explain_uncommitted(const Analyzer& analyzer, std::int32_t group, const OffsetsFact& sum, Instant at) {
  Explanation explanation;
  const std::int64_t passed = sum.position - sum.committed - sum.uncommitted - sum.markers;
  if (sum.markers > 0 && sum.markers >= std::max(sum.uncommitted, passed)) {
    explanation.cause = Cause::transaction_markers;
    Analyzer::cite(explanation, {"reason.markers", {{"offsets", sum.markers}}});
    return explanation;
  }
  if (sum.position == sum.committed) return explanation;
  explanation.cause = Cause::not_yet_committed;
  const PositionFact* reset = nullptr;
  for (const PositionFact& position : analyzer.facts.groups[static_cast<std::size_t>(group)].positions)
    if (position.stamp.at <= at && position.skipped + position.deleted > 0) reset = &position;
  if (passed > sum.uncommitted && reset != nullptr) {
    Analyzer::cite(
        explanation,
        {reset->reset == PositionFact::Reset::none ? "reason.moved-without-commit" : "reason.reset-without-commit",
         {{"at", reset->stamp.at}}},
        reset->stamp);
    return explanation;
  }
  const Instant last = sum.last_commit == kStart ? kNever : sum.last_commit;  // a warm start commits before time 0
  Analyzer::cite(explanation,
                 {StepKind::uncommitted, {"reason.uncommitted", {{"records", sum.uncommitted}, {"last", last}}}});
  // A failed commit or a blocked member is a better explanation than the commit interval.
  const std::string& name = analyzer.index.group_spec(group).name;
  const Instant since = sum.last_commit == kNever ? kStart : sum.last_commit;
  for (auto finding = analyzer.findings.rbegin(); finding != analyzer.findings.rend(); ++finding)
    if (finding->client == name && (finding->kind == SymptomKind::errors || finding->kind == SymptomKind::blocked) &&
        finding->to > since && finding->from <= at && finding->explanation.cause != Cause::unknown) {
      // The removals also explain why records are unread.
      if (finding->explanation.cause == Cause::no_heartbeat_in_handler) return finding->explanation;
      explanation.cause = Cause::unknown;
      explanation.append(finding->explanation);
      break;
    }
  return explanation;
}

// A consumer without a coordinator sends no automatic commits, so no commit fails. Returns whether that is the cause.
bool blame_missing_coordinator(const Analyzer& analyzer, const GroupFacts& group, Instant at,
                               Explanation& explanation) {
  constexpr Duration kTwoCommitIntervals = 10s;
  if (explanation.cause != Cause::not_yet_committed) return false;
  const PartitionFact* offline = nullptr;
  for (const PartitionFact& fact : analyzer.index.partition_facts(group.offsets_partition).changes)
    if (fact.stamp.at <= at && fact.change.after.leader != fact.change.before.leader)
      offline = fact.change.after.leader.known() ? nullptr : &fact;
  if (offline == nullptr || at - offline->stamp.at < kTwoCommitIntervals) return false;
  if (outdated_at(analyzer.facts.outdated_metadata, at - kTwoCommitIntervals) != nullptr) return false;
  explanation.cause = Cause::coordinator_unavailable;
  Analyzer::cite(explanation, {"reason.no-coordinator", {{"partition", analyzer.index.name(group.offsets_partition)}}},
                 offline->stamp);
  for (const std::size_t decision : offline->decisions) analyzer.cite_decision(explanation, decision);
  return true;
}

void find_final_lag(Analyzer& analyzer, std::int32_t group, Finding::Scope scope, const LagFigures& figures) {
  const std::int64_t lag = final_consumer_lag(figures, scope);
  const GroupFacts& facts = analyzer.facts.groups[static_cast<std::size_t>(group)];
  const bool at_end = scope == Finding::Scope::end_of_run;
  const Instant at = at_end ? analyzer.facts.end.at : std::min(analyzer.facts.traffic_end.at, analyzer.facts.end.at);
  OffsetsFact sum{.position = 0, .committed = 0};
  for (const OffsetsFact& offsets : final_offsets(facts, scope)) {
    sum.unread += offsets.unread;
    if (offsets.committed < 0 || offsets.position < 0) continue;
    sum.position += offsets.high_watermark - offsets.unread;
    sum.committed += offsets.committed;
    sum.uncommitted += offsets.uncommitted;
    sum.markers += offsets.markers;
    if (offsets.committed < offsets.position) sum.last_commit = std::min(sum.last_commit, offsets.last_commit);
  }
  const std::string& name = analyzer.index.group_spec(group).name;
  // Without any commit, the group has no lag and can lack recorded offsets.
  if (const DeliveryFigures* delivery = find_figures(analyzer.result.delivery, name);
      at_end && !figures.measured && sum.unread == 0 && delivery != nullptr)
    sum.unread = (*delivery)["unread"];
  Finding finding = lag_finding(analyzer, name, waits_of_backlog(analyzer, group, at), at);
  const bool share = analyzer.index.group_spec(group).share();  // its lag has no uncommitted part
  if (!share && finding.explanation.cause != Cause::no_heartbeat_in_handler && sum.unread * 2 < lag &&
      (sum.unread * 10 < lag || finding.explanation.cause == Cause::unknown))
    finding.explanation = explain_uncommitted(analyzer, group, sum, at);
  if (sum.unread * 2 < lag) explain_blocked_commits(analyzer, group, lag, at, at, finding.explanation);
  if (blame_missing_coordinator(analyzer, facts, at, finding.explanation) && !at_end) {
    finding.stamp = {at, 0};
    finding.weight = 86;
  }
  finding.scope = scope;
  finding.to = at;
  finding.amount = share ? lag : std::max(lag, sum.unread);
  finding.part = sum.unread;
  finding.symptom = {share              ? FindingType::share_lag
                     : lag < sum.unread ? FindingType::unread
                                        : FindingType::lag,
                     {{"group", name}, {"at", at}}};
  analyzer.add(std::move(finding));
}

}  // namespace

void find_lag(Analyzer& analyzer) {
  for (std::int32_t group = 0; group < std::ssize(analyzer.facts.groups); ++group)
    for (const auto& [name, lag] : analyzer.result.lag) {
      if (name != analyzer.index.group_spec(group).name) continue;
      find_peak_lag(analyzer, group, lag);
      find_final_lag(analyzer, group, Finding::Scope::end_of_traffic, lag);
      find_final_lag(analyzer, group, Finding::Scope::end_of_run, lag);
    }
}

}  // namespace kafkasim::sim
