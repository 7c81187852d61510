// What a group's application never processed, processed again, or received or processed out of order.
#include <algorithm>

#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/metrics/names.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

void find_unprocessed(Analyzer& run, const GroupSpec& group, const GroupHistory& history) {
  for (const Unworked& records : history.unworked()) {
    Finding finding{.harm = Harm::skipped,
                    .of = group.name,
                    .symptom = {"finding.never-processed", {{"group", group.name}}},
                    .amount = records.records,
                    .stamp = {records.at, 0},
                    .partitions = {records.partition},
                    .why = {.cause = Cause::committed_before_processing, .host = records.member},
                    .weight = 96};
    Analyzer::cite(finding.why, {group.prototype.commit == CommitMode::automatic &&
                                         group.prototype.config.enable_auto_commit && !group.used_by_timeline
                                     ? "reason.auto-commit"
                                     : "reason.committed-first"});
    run.cite(finding.why, run.index.outage_of(records.member, records.at - 1ns, records.at));
    run.add(std::move(finding));
  }
}

// One finding for an act of the application in all partitions. Its amount is 0 if there was none.
Finding act_finding(const GroupSpec& group, const GroupHistory& history, WorkAct act, Harm harm, std::string_view id) {
  Finding finding{.harm = harm, .of = group.name, .symptom = {id, {{"group", group.name}}}, .to = kStart, .weight = 92};
  for (const auto& [kind, incident] : history.work) {
    if (kind.first != act) continue;
    finding.amount += incident.records;
    finding.part += incident.distinct;
    finding.stamp = std::min(finding.stamp, Stamp{incident.first, incident.event});
    finding.to = std::max(finding.to, incident.last);
    finding.partitions.push_back(kind.second);
  }
  return finding;
}

void find_given_up(Analyzer& run, const GroupSpec& group, const GroupHistory& history) {
  Finding finding = act_finding(group, history, WorkAct::given_up, Harm::skipped, "finding.given-up");
  const bool repeated = finding.amount > finding.part;
  finding.why.cause = Cause::given_up_by_the_application;
  Analyzer::cite(finding.why, {"reason.attempts-failed", {{"attempts", group.prototype.failure.retries + 1}}});
  if (repeated) {
    Analyzer::cite(finding.why, {"reason.skipped-again", {{"times", finding.amount}}});
    for (const Finding& redelivery : run.findings)
      if (redelivery.harm == Harm::duplicated && redelivery.of == group.name && redelivery.from >= finding.stamp.at) {
        finding.why.cause = Cause::unknown;
        finding.why.append(redelivery.why);
        break;
      }
  }
  finding.amount = history.abandoned();
  run.add(std::move(finding));
}

void find_overtaken(Analyzer& run, const GroupSpec& group, const GroupHistory& history) {
  Finding finding = act_finding(group, history, WorkAct::overtaken, Harm::reordered, "finding.processed-out-of-order");
  const WorkerSpec& workers = group.prototype.workers;
  if (act_finding(group, history, WorkAct::sent_on, Harm::reordered, "finding.given-up").amount > 0) {
    finding.why.cause = Cause::tried_again_later;
    Analyzer::cite(finding.why, {"reason.retry-topic"});
  } else if (workers.threads > 1 && workers.order == WorkerSpec::Order::none) {
    finding.why.cause = Cause::threads_without_order;
    Analyzer::cite(finding.why, {"reason.threads", {{"threads", workers.threads}}});
  }
  run.add(std::move(finding));
}

// The partition of one of the group's topics that was added last before `at`.
const PartitionFact* added_partition(const Analyzer& run, const GroupHistory& history, Instant at) {
  for (const auto& [tp, delivered] : history.partitions) {
    const std::vector<PartitionFact>& changes = run.index.of(tp).changes;
    if (changes.empty() || !changes.front().change.before.replicas.empty() || changes.front().stamp.at > at) continue;
    if (run.index.registration({tp.topic, 0}, changes.front().stamp.at - 1ns) != nullptr) return &changes.front();
  }
  return nullptr;
}

// The order of delivery is kept only if the scenario measures it.
void find_delivery_order(Analyzer& run, const GroupSpec& group, const GroupHistory& history, bool by_key) {
  if (history.deliveries.empty()) return;
  Subject subject;
  subject.group = group.name;
  subject.word = by_key ? "key" : "producer";
  std::map<Instant, std::int64_t> dates;
  for (const Name& metric : member_names())
    if (metric.name == "out_of_order" && metric.signature == "G, " + subject.word)
      metric.dates({run.index.view, subject, &run.index.verdict}, dates);
  Finding finding{.harm = Harm::reordered,
                  .of = group.name,
                  .symptom = {by_key ? "finding.key-order" : "finding.producer-order", {{"group", group.name}}},
                  .weight = by_key ? 92 : 45};
  for (const auto& [at, records] : dates) finding.amount += records;
  if (finding.amount <= history.redelivered) return;  // a redelivered record comes after later ones, too
  finding.stamp = {dates.begin()->first, 0};
  finding.to = dates.rbegin()->first;
  bool split = false;  // the records of one producer, or of one of its keys, lie in several partitions of the group
  for (const auto& [producer, verdict] : run.index.verdict.producers) {
    const auto& written = run.index.view.history().producer(producer)->by_partition;
    const auto partitions = std::count_if(written.begin(), written.end(),
                                          [&](const auto& entry) { return history.partitions.contains(entry.first); });
    split = split || (partitions > 1 && (!by_key || verdict.split_keys > 0));
  }
  const auto stored = std::find_if(run.findings.begin(), run.findings.end(), [&](const Finding& other) {
    return other.harm == Harm::reordered && !other.partitions.empty() &&
           history.partitions.contains(other.partitions.front()) && other.of != group.name;
  });
  if (split) {
    finding.why.cause = Cause::order_only_within_a_partition;
    Analyzer::cite(finding.why, {by_key ? "reason.split-keys" : "reason.several-partitions",
                                 {{"partitions", history.partitions.size()}}});
    if (const PartitionFact* added = by_key ? added_partition(run, history, finding.stamp.at) : nullptr) {
      finding.why.cause = Cause::key_moved_by_new_partitions;
      Analyzer::cite(
          finding.why,
          {"reason.partitions-added",
           {{"topic", run.index.view.names().topic(added->change.partition.topic)}, {"at", added->stamp.at}}},
          added->stamp);
    }
  } else if (stored != run.findings.end()) {
    Analyzer::cite(finding.why, {"reason.stored-out-of-order"});
    finding.why.append(stored->why);
    finding.weight = 0;
  }
  run.add(std::move(finding));
}

void find_aborted_reads(Analyzer& run, const GroupSpec& group, const GroupHistory& history) {
  for (const auto& [tp, delivered] : history.partitions) {
    if (delivered.aborted.total() == 0) continue;
    const bool read_committed = group.prototype.config.read_committed;
    Finding finding{.harm = Harm::aborted,
                    .of = group.name,
                    .symptom = {"finding.aborted-read", {{"group", group.name}}},
                    .amount = delivered.aborted.total(),
                    .stamp = {delivered.aborted.dates().begin()->first, 0},
                    .to = delivered.aborted.dates().rbegin()->first,
                    .partitions = {tp},
                    .weight = read_committed ? 95 : 70};
    if (!read_committed)
      finding.why = {.cause = Cause::aborted_input_was_read, .reasons = {{"reason.read-uncommitted"}}};
    for (const MissedMarkerFact& replica : run.facts.missed_markers)
      if (read_committed && replica.partition == tp) {
        finding.why.cause = Cause::missed_abort_marker;
        Analyzer::cite(finding.why, {replica.compacted ? "reason.marker-compacted" : "reason.marker-missed",
                                     {{"broker", run.index.name(replica.broker)}}});
      }
    run.add(std::move(finding));
  }
}

}  // namespace

void find_processing(Analyzer& run) {
  for (const GroupSpec& group : run.index.view.scenario().consumers) {
    const GroupHistory& history = *run.index.view.history().group(group.name);
    find_unprocessed(run, group, history);
    find_given_up(run, group, history);
    find_overtaken(run, group, history);
    for (const bool by_key : {true, false}) find_delivery_order(run, group, history, by_key);
    find_aborted_reads(run, group, history);
  }
}

}  // namespace kafkasim::sim
