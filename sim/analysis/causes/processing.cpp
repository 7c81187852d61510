// Finds records that a group's application processed late or never, and aborted records that it received.
#include "sim/analysis/causes/processing.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/group_id_mistakes.hpp"
#include "sim/analysis/causes/operations/schemas.hpp"
#include "sim/run/check/dropped_records.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// When the first commit that passed the records was replicated. kNever if the history no longer has that commit.
Instant time_of_commit(const GroupHistory& history, const Unworked& records) {
  const auto& dropped = history.partitions.at(records.partition).dropped;
  const auto range = std::ranges::find_if(dropped, [&](const auto& entry) {
    return entry.second.member == records.member && entry.second.at == records.at;
  });
  const auto window = history.commits.find(records.partition);
  if (range == dropped.end() || window == history.commits.end()) return kNever;
  const CommitWindow& commits = window->second;
  const auto passed =
      std::ranges::find_if(commits, [&](const TrackedCommit& commit) { return commit.offset.value() > range->first; });
  if (passed == commits.end() || (passed == commits.begin() && commits.size() == kBurrowWindowSize)) return kNever;
  return passed->at;
}

// librdkafka commits its stored offsets on a timer, in close() and after a revocation. A revocation needs a poll(), so
// it can commit unprocessed records only if worker threads have them.
Message describe_stored_commit(const FactIndex& index, const GroupHistory& history, const Unworked& records) {
  const Instant at = time_of_commit(history, records);
  const ImpairmentId outage = index.outage_of(records.member, records.at - 1ns, records.at);
  if (!outage || at > records.at) return {"reason.offset-stored"};
  const Impairment& stop = index.facts.impairments[*outage];
  if (stop.kind == ImpairmentKind::exited && at > stop.begin.at) return {"reason.offset-stored.close"};
  if (ends_process(stop.kind) && at <= stop.begin.at &&
      index.view.consumer_driver(records.member)->member.workers.threads == 0)
    return {"reason.offset-stored.timer", {{"at", at}}};
  return {"reason.offset-stored"};
}

// The later offset reset or seek that has moved the group past the records, or null.
const PositionJump* jump_past(const GroupHistory& history, const Unworked& records) {
  for (const auto& [first, dropped] : history.partitions.at(records.partition).dropped)
    if (const PositionJump* jump = history.jump_over(records.partition, first); dropped.at == records.at)
      return jump != nullptr && jump->at >= records.at ? jump : nullptr;
  return nullptr;
}

// Why the group does not receive records again that no commit covers. Returns nullopt if a commit covers them.
std::optional<Explanation> explain_uncommitted(const View& view, const GroupHistory& history, const Unworked& records) {
  const TopicPartition tp = records.partition;
  const Offset stored = GroupProgress{view, history.name}.committed(tp);
  // A member may not learn that its commit was stored. Only an admin client commits beyond the group's position.
  const bool is_reset = history.standing.contains(tp) && stored.value() > history.standing.at(tp).next &&
                        stored.value() > history.partitions.at(tp).handed_out.end_value();
  const Offset told = history.committed.contains(tp) ? history.committed.at(tp) : Offset{};
  const Offset committed = is_reset ? told : std::max(stored, told);
  for (const auto& [first, dropped] : history.partitions.at(tp).dropped) {
    if (dropped.member != records.member || dropped.at != records.at) continue;
    if (committed.value() > first) break;
    if (is_removed_offset(view, tp, first)) return Explanation{.steps = {{"position.removed-unprocessed"}}};
    if ((stored.known() && !is_reset) || history.failed_over) return Explanation{};
    return Explanation{.steps = {{"position.passed-unprocessed"}}};
  }
  return std::nullopt;
}

// The only way in which a member with worker threads commits unfinished records. Unknown if it has none, or several.
Cause cause_of_worker_commit(const GroupSpec& group, const MemberSpec& member) {
  const bool commits_positions = member.on_revoked.commits || (member.on_lost && member.on_lost->commits);
  const bool commits_finished = member.commit == CommitMode::sync || member.commit == CommitMode::async;
  if (member.workers.threads == 0 || group.used_by_timeline) return Cause::unknown;
  if (member.commits_own_records() && !commits_positions) return Cause::committed_past_unfinished;
  return commits_finished && commits_positions ? Cause::committed_unfinished_on_revocation : Cause::unknown;
}

bool calls_close(ImpairmentKind kind) { return kind == ImpairmentKind::shut_down || kind == ImpairmentKind::exited; }

void find_unprocessed(Analyzer& analyzer, const GroupSpec& group, const GroupHistory& history) {
  if (group.share()) return;
  for (const Unworked& records : dropped_by_ended_processes(analyzer.index.view, group)) {
    Finding finding{.kind = SymptomKind::skipped,
                    .client = group.name,
                    .symptom = {FindingType::never_processed, {{"group", group.name}}},
                    .amount = records.records,
                    .stamp = {records.at, 0},
                    .partitions = {records.partition},
                    .explanation = {.cause = Cause::committed_before_processing, .host = records.member},
                    .weight = 96};
    const MemberSpec& member = analyzer.index.view.consumer_driver(records.member)->member;
    const ConsumerConfig& config = member.config;
    const bool automatic = config.enable_auto_commit && !group.used_by_timeline;
    if (const PositionJump* jump = jump_past(history, records)) {
      finding.explanation = {.steps = {{"position.passed-unprocessed"}}};
      if (group.has_random_id && !group.used_by_timeline)
        cite_new_group_id(analyzer, records.member, jump->at, finding.explanation);
      analyzer.add(std::move(finding));
      continue;
    }
    if (auto uncommitted = explain_uncommitted(analyzer.index.view, history, records)) {
      finding.explanation = std::move(*uncommitted);
      analyzer.add(std::move(finding));
      continue;
    }
    if (automatic && config.client.is_librdkafka() && config.librdkafka.enable_auto_offset_store) {
      finding.explanation.cause = Cause::offset_stored_before_processing;
      Analyzer::cite(finding.explanation,
                     {StepKind::committed_early, describe_stored_commit(analyzer.index, history, records)});
    } else if (const Cause cause = cause_of_worker_commit(group, member); cause != Cause::unknown) {
      finding.explanation.cause = cause;
      Analyzer::cite(finding.explanation,
                     {StepKind::committed_early,
                      {cause == Cause::committed_past_unfinished ? "reason.own-commit" : "reason.revocation-commit"}});
    } else {
      Analyzer::cite(finding.explanation,
                     {StepKind::committed_early, {automatic ? "reason.auto-commit" : "reason.committed-first"}});
    }
    // Without worker threads, the next poll() follows the processing. Only close() can commit before that.
    const ImpairmentId stop = analyzer.index.outage_of(records.member, records.at - 1ns, records.at);
    Message& commit = finding.explanation.steps.back().clause;
    if (automatic && member.workers.threads > 0)
      commit.set({"threads", member.workers.threads});
    else if (automatic && !config.client.is_librdkafka() && stop && calls_close(analyzer.facts.impairments[*stop].kind))
      commit.set({"call", "close()"});
    analyzer.cite(finding.explanation, stop);
    analyzer.add(std::move(finding));
  }
}

void find_skipped_after_retries(Analyzer& analyzer, const GroupSpec& group, const GroupHistory& history) {
  Finding finding = action_finding(group, history, WorkAct::given_up, SymptomKind::skipped, FindingType::given_up);
  const bool repeated = finding.amount > finding.part;
  finding.explanation.cause = Cause::given_up_by_the_application;
  const FailureSpec& failure = group.prototype.failure;
  Message attempts{"reason.attempts-failed", {{"attempts", failure.retries + 1}}};
  if (failure.retries > 0 && failure.backoff_max == Duration{}) attempts.set({"backoff", failure.backoff});
  Analyzer::cite(finding.explanation, attempts);
  if (const std::optional<DurationRange>& during = failure.records.during)
    Analyzer::cite(finding.explanation,
                   {"reason.failing-period", {{"from", kStart + during->low}, {"to", kStart + during->high}}});
  if (failure.unreadable) finding.explanation = explain_unreadable_records(analyzer, group.name);
  if (repeated) {
    Analyzer::cite(finding.explanation, {"reason.skipped-again", {{"times", finding.amount}}});
    for (const Finding& redelivery : analyzer.findings)
      if (redelivery.kind == SymptomKind::duplicated && redelivery.client == group.name &&
          redelivery.from >= finding.stamp.at) {
        finding.explanation.cause = Cause::unknown;
        finding.explanation.append(redelivery.explanation);
        break;
      }
  }
  finding.amount = analyzer.index.verdict.groups.at(group.name).ledger[Fate::given_up];
  analyzer.add(std::move(finding));
}

// `delivery` is an upper bound of the record's end-to-end latency.
Finding late_processing_finding(const FactIndex& index, const GroupSpec& group, const TimedRecords& record,
                                Duration delivery) {
  Finding finding{.kind = SymptomKind::latency,
                  .client = group.name,
                  .symptom = {FindingType::processed_late, {{"group", group.name}}},
                  .amount = record.latency().count(),
                  .stamp = {record.reached, 0},
                  .from = record.sent,
                  .to = record.reached,
                  .partitions = {record.partition},
                  .explanation = {.host = record.member},
                  .weight = 0};
  const std::string name = index.host_fact(record.producer).name + "#" + std::to_string(record.number);
  finding.explanation.steps = {{"reason.processed-late",
                                {{"record", name},
                                 {"partition", index.name(record.partition)},
                                 {"sent", record.sent},
                                 {"host", index.name(record.member)},
                                 {"at", record.reached}}}};
  if (record.latency() <= delivery + delivery / 2) return finding;
  finding.explanation.cause = Cause::waited_after_delivery;
  Analyzer::cite(finding.explanation, {"reason.delivered-sooner", {{"time", delivery}}});
  if (const WorkerSpec& workers = index.view.consumer_driver(record.member)->member.workers;
      workers.threads > 1 && workers.order != WorkerSpec::Order::none)
    Analyzer::cite(finding.explanation, {"reason.worker-order",
                                         {{"threads", workers.threads},
                                          {"unit", workers.order == WorkerSpec::Order::key ? "key" : "partition"}}});
  return finding;
}

// The end-to-end latency hides the time that a record spends in the application.
void find_late_processing(Analyzer& analyzer, const GroupSpec& group, const GroupHistory& history) {
  const TimedRecords* slowest = history.time_to_processed.slowest();
  if (slowest == nullptr) return;
  const Duration delivery = history.first_delivery.histogram().max();
  // If the processing adds almost nothing, the findings on the end-to-end latency explain the expectation.
  const Duration mean = history.first_delivery.histogram().mean();
  if (analyzer.fails_check_of("time_to_processed", group.name) &&
      (slowest->latency() > delivery + delivery / 20 ||
       history.time_to_processed.histogram().mean() > mean + mean / 20)) {
    Finding asked = late_processing_finding(analyzer.index, group, *slowest, delivery);
    asked.only_for = "time_to_processed";
    analyzer.add(std::move(asked));
  }
  const StartUpFigures& later = *find_figures(analyzer.result.start_ups, group.name);
  slowest = history.time_to_processed.peak(later.time_to_processed.max);
  if (slowest == nullptr || slowest->latency() < 1s || !later.has_late_processing() || group.prototype.manual) return;
  const bool is_of_start_up = later.is_separate() && slowest->sent <= later.end;
  Finding finding =
      late_processing_finding(analyzer.index, group, *slowest, is_of_start_up ? delivery : later.latency.max);
  finding.amount = later.time_to_processed.max.count();
  finding.weight = 50;
  if (finding.explanation.cause != Cause::unknown) analyzer.add(std::move(finding));
}

// `records` were received by members with this isolation level.
void add_aborted_reads(Analyzer& analyzer, const GroupSpec& group, TopicPartition tp, const DatedCount& records,
                       bool read_committed) {
  if (records.total() == 0) return;
  Finding finding{.kind = SymptomKind::aborted,
                  .client = group.name,
                  .symptom = {FindingType::aborted_read, {{"group", group.name}}},
                  .amount = records.total(),
                  .stamp = {records.dates().begin()->first, 0},
                  .to = records.dates().rbegin()->first,
                  .partitions = {tp},
                  .weight = read_committed ? 95 : 70};
  if (!read_committed)
    finding.explanation = {.cause = Cause::aborted_input_was_read,
                           .steps = {{group.share() ? "reason.read-uncommitted.share" : "reason.read-uncommitted"}}};
  for (const MissedMarkerFact& replica : analyzer.facts.missed_markers)
    if (read_committed && replica.partition == tp) {
      finding.explanation.cause = Cause::missed_abort_marker;
      Analyzer::cite(finding.explanation, {replica.compacted ? "reason.marker-compacted" : "reason.marker-missed",
                                           {{"broker", analyzer.index.name(replica.broker)}}});
    }
  analyzer.add(std::move(finding));
}

void find_aborted_reads(Analyzer& analyzer, const GroupSpec& group, const GroupHistory& history) {
  for (const auto& [tp, delivered] : history.partitions) {
    add_aborted_reads(analyzer, group, tp, delivered.aborted_read_uncommitted, false);
    add_aborted_reads(analyzer, group, tp, delivered.aborted_read_committed, true);
  }
}

}  // namespace

Finding action_finding(const GroupSpec& group, const GroupHistory& history, WorkAct act, SymptomKind kind,
                       FindingType type) {
  Finding finding{
      .kind = kind, .client = group.name, .symptom = {type, {{"group", group.name}}}, .to = kStart, .weight = 92};
  for (const auto& [key, incident] : history.work) {
    if (key.first != act) continue;
    finding.amount += incident.records;
    finding.part += incident.distinct;
    finding.stamp = std::min(finding.stamp, Stamp{incident.first, incident.event});
    finding.to = std::max(finding.to, incident.last);
    finding.partitions.push_back(key.second);
  }
  return finding;
}

void find_processing(Analyzer& analyzer) {
  for (const GroupSpec& group : analyzer.index.view.scenario().consumers) {
    const GroupHistory& history = *analyzer.index.view.history().group(group.name);
    find_unprocessed(analyzer, group, history);
    find_missed_records(analyzer, group, history);
    find_skipped_after_retries(analyzer, group, history);
    find_consumer_order(analyzer, group, history);
    find_late_processing(analyzer, group, history);
    find_aborted_reads(analyzer, group, history);
  }
}

}  // namespace kafkasim::sim
