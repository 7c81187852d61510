// Finds records that a group received or processed out of order.
#include <algorithm>

#include "sim/analysis/causes/processing.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/expect/metric_uses.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

// Whether the first late record of each partition was finished by a member that had lost the partition by then.
bool is_finished_by_former_owners(const GroupHistory& history) {
  bool found = false;
  for (const auto& [key, incident] : history.work) {
    if (key.first != WorkAct::overtaken) continue;
    const Takeover* last = nullptr;
    for (const Takeover& takeover : history.takeovers)
      if (takeover.partition == key.second && takeover.assigned <= incident.first) last = &takeover;
    if (last == nullptr || last->member == incident.member) return false;
    found = true;
  }
  return found;
}

// Names the design of the application that lets it finish a higher offset first, if it has one.
void explain_by_application(const GroupSpec& group, const GroupHistory& history, Explanation& explanation) {
  const WorkerSpec& workers = group.prototype.workers;
  if (action_finding(group, history, WorkAct::sent_on, SymptomKind::reordered, FindingType::given_up).amount > 0) {
    explanation.cause = Cause::tried_again_later;
    Analyzer::cite(explanation, {"reason.retry-topic"});
  } else if (workers.threads > 1 && workers.order == WorkerSpec::Order::none) {
    explanation.cause = Cause::threads_without_order;
    Analyzer::cite(explanation, {"reason.threads", {{"threads", workers.threads}}});
  } else if (workers.threads > 0 && is_finished_by_former_owners(history)) {
    explanation.cause = Cause::workers_of_former_owner;
    Analyzer::cite(explanation, {"reason.former-owner"});
  }
}

// A group that skips records and later goes back to them processes them late, for the reason for which it goes back.
void explain_by_position(const Analyzer& analyzer, const GroupHistory& history, Finding& finding) {
  const Finding* last = nullptr;
  for (const auto& [key, incident] : history.work) {
    if (key.first != WorkAct::overtaken) continue;
    if (history.jump_over(key.second, incident.offset.value()) == nullptr) return;
    for (const Finding& other : analyzer.findings)
      if (other.kind == SymptomKind::duplicated && other.client == history.name &&
          std::ranges::contains(other.partitions, key.second) && other.stamp.at <= incident.first &&
          (last == nullptr || last->stamp < other.stamp))
        last = &other;
  }
  if (last != nullptr && has_property(last->explanation.cause, CauseProperty::moves_position))
    finding.explanation = last->explanation;
}

// The partition of one of the group's topics that was added last before `at`.
const PartitionFact* added_partition(const Analyzer& analyzer, const GroupHistory& history, Instant at) {
  for (const auto& [tp, delivered] : history.partitions)
    if (const PartitionFact* added = partition_addition(analyzer, tp, at)) return added;
  return nullptr;
}

// If a custom partitioner has spread a key over partitions that the group reads, makes that the cause.
bool blame_salting(const Analyzer& analyzer, const GroupHistory& history, Explanation& explanation) {
  for (const auto& [host, verdict] : analyzer.index.verdict.producers) {
    const auto is_read = [&](const auto& entry) { return history.partitions.contains(entry.first); };
    if (verdict.split_keys == 0 || std::ranges::none_of(verdict.by_partition, is_read)) continue;
    blame_spread_keys(analyzer, host, explanation);
  }
  return explanation.cause == Cause::key_salted;
}

void explain_by_split_keys(const Analyzer& analyzer, const GroupHistory& history, Finding& finding) {
  if (blame_salting(analyzer, history, finding.explanation)) return;
  finding.explanation.cause = Cause::order_only_within_a_partition;
  Analyzer::cite(finding.explanation, {"reason.split-keys"});
  if (const PartitionFact* added = added_partition(analyzer, history, finding.stamp.at))
    return blame_added_partition(analyzer, *added, finding.explanation);
  for (const Finding& split : analyzer.findings) {
    const Explanation& of_producer = split.explanation;
    if (split.kind != SymptomKind::split || of_producer.cause != Cause::key_salted || !of_producer.host) continue;
    for (const auto& [tp, counts] : analyzer.index.view.history().producer(*of_producer.host)->by_partition)
      if (std::ranges::contains(finding.partitions, tp)) return void(finding.explanation = of_producer);
  }
}

// The findings on records that are out of order in the logs that the group reads.
std::vector<const Finding*> reordered_in_logs(const Analyzer& analyzer, const GroupHistory& history) {
  std::vector<const Finding*> found;
  for (const Finding& other : analyzer.findings)
    if (other.kind == SymptomKind::reordered && !other.partitions.empty() &&
        history.partitions.contains(other.partitions.front()) &&
        analyzer.index.view.history().group(other.client) == nullptr)
      found.push_back(&other);
  return found;
}

// The history has recorded where the later record of each key was stored.
void find_key_order(Analyzer& analyzer, const GroupSpec& group, const GroupHistory& history) {
  using enum WorkAct;
  for (const WorkAct act : {after_other_topic, after_other_partition, after_lower_offset, after_higher_offset}) {
    Finding finding = action_finding(group, history, act, SymptomKind::reordered, FindingType::out_of_key_order);
    if (finding.amount == 0) continue;
    Explanation& explanation = finding.explanation;
    if (act == after_other_topic) {
      explanation = {.cause = Cause::order_only_within_a_partition, .steps = {{"reason.key-in-topics"}}};
    } else if (act == after_other_partition) {
      explain_by_split_keys(analyzer, history, finding);
    } else if (act == after_higher_offset) {
      Analyzer::cite(explanation, {"reason.higher-offset-first"});
      explain_by_application(group, history, explanation);
    } else if (const auto stored = reordered_in_logs(analyzer, history); !stored.empty()) {
      // The producer's findings have the details. This one takes their cause if they agree on it.
      const Explanation& first = stored.front()->explanation;
      const auto agrees = [&](const Finding* other) { return other->explanation.cause == first.cause; };
      if (std::ranges::all_of(stored, agrees)) explanation = {.cause = first.cause, .host = first.host};
      Analyzer::cite(explanation, {StepKind::outcome, {"reason.stored-out-of-order"}});
    }
    analyzer.add(std::move(finding));
  }
}

// The order of all deliveries is a problem only if the scenario asks about it. The run has then kept them.
void find_delivery_order(Analyzer& analyzer, const GroupSpec& group, const GroupHistory& history, bool by_key) {
  if (history.deliveries.empty()) return;
  Subject subject;
  subject.group = group.name;
  subject.word = by_key ? "key" : "producer";
  std::map<Instant, std::int64_t> dates;
  for (MetricUse& use : metric_uses(analyzer.index.view.scenario())) {
    std::erase(use.text, ' ');
    if (use.text != "out_of_order(" + group.name + "," + subject.word + ")") continue;
    use.name->dates({analyzer.index.view, subject, &analyzer.index.verdict}, dates);
    break;
  }
  Finding finding{.kind = SymptomKind::reordered,
                  .client = group.name,
                  .symptom = {by_key ? FindingType::key_order : FindingType::producer_order, {{"group", group.name}}},
                  .weight = by_key ? 92 : 45};
  for (const auto& [at, records] : dates) finding.amount += records;
  if (finding.amount <= history.redelivered) return;  // a redelivered record comes after later ones, too
  finding.stamp = {dates.begin()->first, 0};
  finding.to = dates.rbegin()->first;
  bool split = false;  // the records of one producer, or of one of its keys, are in several partitions of the group
  for (const auto& [producer, verdict] : analyzer.index.verdict.producers) {
    const auto& written = analyzer.index.view.history().producer(producer)->by_partition;
    const auto partitions =
        std::ranges::count_if(written, [&](const auto& entry) { return history.partitions.contains(entry.first); });
    split = split || (partitions > 1 && (!by_key || verdict.split_keys > 0));
  }
  if (by_key && finding.amount == history.out_of_key_order.total()) finding.weight = 0;  // it has a finding already
  if (split && by_key) {
    explain_by_split_keys(analyzer, history, finding);
  } else if (split) {
    finding.explanation.cause = Cause::order_only_within_a_partition;
    Analyzer::cite(finding.explanation, {"reason.several-partitions", {{"partitions", history.partitions.size()}}});
  } else if (const auto stored = reordered_in_logs(analyzer, history); !stored.empty()) {
    Analyzer::cite(finding.explanation, {StepKind::outcome, {"reason.stored-out-of-order"}});
    finding.explanation.append(stored.front()->explanation);
    finding.weight = 0;
  }
  analyzer.add(std::move(finding));
}

}  // namespace

void find_consumer_order(Analyzer& analyzer, const GroupSpec& group, const GroupHistory& history) {
  Finding by_offset =
      action_finding(group, history, WorkAct::overtaken, SymptomKind::reordered, FindingType::processed_out_of_order);
  explain_by_application(group, history, by_offset.explanation);
  if (by_offset.explanation.cause == Cause::unknown) explain_by_position(analyzer, history, by_offset);
  by_offset.symptom.set({"keyless", !history.has_keys});
  const bool is_covered = history.out_of_key_order.total() <= by_offset.amount;
  analyzer.add(std::move(by_offset));
  if (!is_covered) find_key_order(analyzer, group, history);
  for (const bool by_key : {true, false}) find_delivery_order(analyzer, group, history, by_key);
}

}  // namespace kafkasim::sim
