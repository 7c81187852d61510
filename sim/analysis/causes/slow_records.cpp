#include "sim/analysis/causes/slow_records.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// The time at which the attempt finished, or at which its process was killed.
Instant end_of_attempt(const FactIndex& index, HostIndex consumer, const SlowAttempt& attempt) {
  Instant end = attempt.end();
  while (const ImpairmentId outage = index.outage_of(consumer, attempt.begin, end - 1ns)) {
    const Impairment& fault = index.facts.impairments[*outage];
    const bool killed = fault.kind == ImpairmentKind::crashed || fault.kind == ImpairmentKind::power_lost;
    if (!killed || fault.begin.at < attempt.begin || fault.begin.at >= end) break;
    end = fault.begin.at;
  }
  return end;
}

// Calls `visit(attempt, end)` for each attempt of the consumer that was in progress between two times.
template <class Visit>
void each_slow_attempt(const FactIndex& index, HostIndex consumer, Instant from, Instant to, const Visit& visit) {
  const auto& consumers = index.view.slow_records().consumers;
  const auto found = consumers.find(consumer);
  if (found == consumers.end()) return;
  const std::vector<SlowAttempt>& attempts = found->second.attempts;
  auto attempt = std::ranges::partition_point(
      attempts, [&](const SlowAttempt& earlier) { return earlier.begin + found->second.longest <= from; });
  for (; attempt != attempts.end() && attempt->begin <= to; ++attempt)
    if (attempt->end() > from)
      if (const Instant end = end_of_attempt(index, consumer, *attempt); end > from) visit(*attempt, end);
}

// The first point at or after a time, or the last point.
const ProgressPoint& progress_at(const ReadProgress& progress, Instant at) {
  const auto next =
      std::ranges::partition_point(progress.points, [&](const ProgressPoint& point) { return point.at < at; });
  return next == progress.points.end() ? progress.points.back() : *next;
}

bool blames_usual_speed(Cause cause) {
  using enum Cause;
  return cause == reader_too_slow || cause == too_few_partitions || cause == uneven_assignment || cause == hot_key ||
         cause == sticky_partitioner || cause == worked_through_first;
}

}  // namespace

SlowWork slow_work(const FactIndex& index, const std::vector<HostIndex>& consumers, Instant from, Instant to) {
  SlowWork work;
  std::set<std::pair<std::string_view, std::int64_t>> records;
  for (const HostIndex consumer : consumers)
    each_slow_attempt(index, consumer, from, to, [&](const SlowAttempt& attempt, Instant end) {
      if (work.attempts++ == 0) work.key = attempt.record.key.value_or("");
      if (attempt.record.key != work.key) work.key.clear();
      if (work.first == nullptr || attempt.begin < work.first->begin) work.first = &attempt;
      if (work.longest == nullptr || attempt.time > work.longest->time ||
          (attempt.time == work.longest->time && attempt.begin < work.longest->begin)) {
        work.longest = &attempt;
        work.consumer = consumer;
      }
      const Duration time = std::min(end, to) - std::max(attempt.begin, from);
      work.time += time;
      work.excess += std::max(time - attempt.usual, Duration{});
      work.last = std::max(work.last, attempt.begin);
      records.emplace(attempt.record.source, attempt.record.number);
    });
  work.records = std::ssize(records);
  return work;
}

std::vector<HostIndex> slow_consumers(const FactIndex& index, const std::string& group) {
  const auto& groups = index.view.slow_records().groups;
  const auto found = groups.find(group);
  return found == groups.end() ? std::vector<HostIndex>{} : found->second.consumers;
}

Message describe_record(const FactIndex& index, const RecordIdentity& record) {
  const std::string key = record.key.value_or("");
  if (!record.partition.topic.known())
    return {"slow.message", {{"number", record.number}, {"producer", record.source}, {"key", key}}};
  return {"story.record",
          {{"offset", record.offset.value()}, {"partition", index.name(record.partition)}, {"key", key}}};
}

static FindingStep slow_work_step(const FactIndex& index, const SlowWork& work) {
  const bool is_message = !work.longest->record.partition.topic.known();
  const std::string_view singular = is_message ? "slow.one-message" : "slow.one-record";
  const std::string_view plural = is_message ? "slow.messages" : "slow.records";
  const Message clause{work.records == 1 ? singular : plural,
                       {{"host", index.name(work.consumer)},
                        {"record", describe_record(index, work.longest->record)},
                        {"records", work.records},
                        {"key", work.key},
                        {"time", work.longest->time}}};
  return {StepKind::slow_work, clause, {work.longest->begin, work.longest->event}, {work.consumer}};
}

FindingStep slow_activity(const FactIndex& index, HostIndex consumer, Instant from, Instant to) {
  const SlowWork work = slow_work(index, {consumer}, from, to);
  return work.attempts > 0 && 2 * work.time >= to - from ? slow_work_step(index, work) : FindingStep{};
}

void cite_slow_work(const FactIndex& index, const SlowWork& work, Explanation& explanation) {
  Analyzer::cite(explanation, slow_work_step(index, work));
}

void explain_by_slow_records(const Analyzer& analyzer, const std::vector<WaitWindow>& windows,
                             Explanation& explanation) {
  if (!explanation.host || !analyzer.index.view.slow_records().consumers.contains(*explanation.host)) return;
  if (explanation.cause != Cause::slow_record && !blames_usual_speed(explanation.cause)) return;
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  Instant from = kNever, to = kStart;
  Duration delay{};  // the age of the oldest record that waited
  for (const WaitWindow& window : windows) {
    from = std::min(from, window.from);
    to = std::max(to, window.to);
    const std::vector<Backlog>& backlog = window.root->backlog;
    auto entry = std::ranges::partition_point(
        backlog, [&](const Backlog& earlier) { return samples[earlier.sample].at <= window.from; });
    for (; entry != backlog.end() && samples[entry->sample].at <= window.to; ++entry)
      delay = std::max(delay, entry->age);
    // A record can also wait behind the backlog that an earlier slow record has left.
    while (entry != backlog.begin() && std::prev(entry)->age * 2 >= delay && delay > Duration{} &&
           (entry == backlog.end() || std::prev(entry)->sample + 1 == entry->sample ||
            samples[entry->sample].at > window.to))
      --entry;
    if (entry != backlog.end()) from = std::min(from, samples[entry->sample].at - entry->age);
  }
  const SlowWork work = slow_work(analyzer.index, {*explanation.host}, from, to);
  if (work.attempts == 0) return;
  if (explanation.cause == Cause::slow_record) {
    // The chain of waits names only one record.
    if (work.records == 1) return;
    for (FindingStep& cause : explanation.causes)
      if (cause.is(StepKind::slow_work) && cause.is_about(work.consumer))
        cause.clause = slow_work_step(analyzer.index, work).clause;
    if (explanation.causes.empty()) cite_slow_work(analyzer.index, work, explanation);
    return;
  }
  // The delays of slow records add up only if the member does not catch up between them.
  const bool catches_up = explanation.cause == Cause::worked_through_first;
  if (2 * std::min(work.excess, catches_up ? work.longest->time - work.longest->usual : work.excess) < delay) return;
  explanation = {.cause = Cause::slow_record, .host = explanation.host, .partition = work.longest->record.partition};
  cite_slow_work(analyzer.index, work, explanation);
  Analyzer::cite(explanation, {StepKind::delay, {"slow.backlog"}});
}

const SlowAttempt* explain_blocked_commits(const Analyzer& analyzer, std::int32_t group, std::int64_t lag, Instant from,
                                           Instant to, Explanation& explanation) {
  const GroupSpec& spec = analyzer.index.group_spec(group);
  const CommitMode commit = spec.prototype.commit;
  if (spec.prototype.workers.threads == 0 || (commit != CommitMode::sync && commit != CommitMode::async))
    return nullptr;
  const std::vector<HostIndex> consumers = slow_consumers(analyzer.index, spec.name);
  // With `order`, records of the consumer's other partitions can wait for the same thread.
  const bool shares_thread = spec.prototype.workers.order != WorkerSpec::Order::none;
  std::int64_t blocked = 0;  // the records that were written behind a slow record while it was unfinished
  for (const HostIndex consumer : consumers)
    each_slow_attempt(analyzer.index, consumer, from, to, [&](const SlowAttempt& attempt, Instant end) {
      if (2 * blocked >= lag) return;
      for (const ReadProgress& progress : analyzer.facts.waits.progress) {
        if (progress.group != group || progress.points.empty()) continue;
        const ProgressPoint& first = progress_at(progress, attempt.begin);
        if (progress.partition == attempt.record.partition || (shares_thread && first.owner == consumer))
          blocked += progress_at(progress, std::min(end, to)).log_end - first.log_end;
      }
    });
  const SlowWork work = slow_work(analyzer.index, consumers, from, to);
  if (work.attempts == 0 || 2 * blocked < lag) return nullptr;
  explanation = {
      .cause = Cause::slow_record_blocks_commit, .host = work.consumer, .partition = work.longest->record.partition};
  cite_slow_work(analyzer.index, slow_work(analyzer.index, {work.consumer}, from, to), explanation);
  Analyzer::cite(explanation, {StepKind::delay, {"slow.commit-waits"}});
  return work.longest;
}

}  // namespace kafkasim::sim
