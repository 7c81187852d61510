#include "sim/analysis/causes/analysis.hpp"

#include <algorithm>

#include "core/base/stable_order.hpp"
#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/older_replication.hpp"
#include "sim/analysis/causes/operations/security.hpp"
#include "sim/analysis/causes/operations/store_counts.hpp"
#include "sim/analysis/causes/share_groups.hpp"
#include "sim/analysis/causes/step_order.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/record/result/alert_figures.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// The protocol of the deciding member, or else that of the affected group.
std::string_view client_variant(const FactIndex& index, const Finding& finding) {
  for (const GroupSpec& group : index.view.scenario().consumers)
    if (group.name == finding.client && group.prototype.config.heartbeats_between_records) return kBusyVariant;
  const std::optional<HostIndex> host = finding.explanation.host;
  if (host && index.host_fact(*host).kind == HostFact::Kind::consumer) return index.variant_of(*host, finding.from);
  for (const ProducerSpec& producer : index.view.scenario().producers)
    if (producer.name == finding.client && producer.config.client.is_librdkafka()) return kLibrdkafkaVariant;
  const GroupHistory* group = index.view.history().group(finding.client);
  if (group == nullptr) return {};
  if (index.view.share_history(group->name) != nullptr) return kShareVariant;
  bool consumer_protocol = false;
  for (const Rebalance& rebalance : group->rebalances)
    if (rebalance.begin <= finding.to) consumer_protocol = rebalance.first_epoch.known();
  return consumer_protocol ? kConsumerProtocolVariant : "";
}

// The stops after which a restart failed. The clause of that restart already names them.
std::set<std::size_t> repeated_stops(const FactIndex& index, const Explanation& explanation) {
  std::set<std::size_t> stops;
  for (const std::size_t impairment : explanation.impairments)
    if (const ImpairmentId stop = index.facts.impairments[impairment].cause;
        stop && is_process_outage(index.facts.impairments[*stop].kind))
      stops.insert(*stop);
  return stops;
}

// If several entries stop one process, they make one impairment. The entry that ends last decides its length, unless
// it follows the finding. Only the first one ends the process, which is what loses, duplicates or reorders records.
std::size_t deciding_entry(const FactIndex& index, const Finding& finding, const Impairment& fault) {
  const bool of_records = finding.kind == SymptomKind::lost || finding.kind == SymptomKind::duplicated ||
                          finding.kind == SymptomKind::reordered;
  if (of_records && ends_process(fault.kind) && !finding.explanation.is_sampled) return *fault.entry;
  const Instant until = std::min(fault.end.at, std::max(finding.to, finding.stamp.at));
  const std::vector<EntryState>& states = index.view.timeline().entries;
  const std::vector<Entry>& entries = index.view.scenario().timeline;
  std::size_t lasting = *fault.entry;
  for (std::size_t i = 0; is_process_outage(fault.kind) && i < states.size(); ++i)
    if (&entries[i].verb() == &entries[*fault.entry].verb() && states[i].applied_at >= fault.begin.at &&
        states[i].applied_at < until && states[i].ended > states[lasting].ended &&
        std::ranges::contains(states[i].hosts, fault.host))
      lasting = i;
  return lasting;
}

// Fills in the finding's names, and the message arguments that all symptoms share.
void fill_in_names(const FactIndex& index, Finding& finding) {
  const Explanation& explanation = finding.explanation;
  finding.variant = client_variant(index, finding);
  finding.partition_names = index.names(finding.partitions);
  if (explanation.host) finding.deciding_host = index.host_fact(*explanation.host).name;
  TopicId topic = explanation.partition.topic.known() || finding.partitions.empty() ? explanation.partition.topic
                                                                                    : finding.partitions.front().topic;
  // The topic that has filled a disk can be another one than that of the harm.
  for (const std::size_t impairment : explanation.impairments)
    if (const Impairment& disk =
            index.facts.impairments[index.facts.impairments[impairment].cause.value_or(impairment)];
        explanation.cause == Cause::disk_full && disk.topic_percent > 0)
      topic = disk.partition.topic;
  if (topic.known()) finding.deciding_topic = index.view.names().topic(topic);
  std::set<std::size_t> impairments = repeated_stops(index, explanation);
  impairments.insert_range(explanation.impairments);
  for (const std::size_t impairment : impairments)
    if (const Impairment& fault = index.facts.impairments[impairment]; fault.entry)
      finding.entries.insert(deciding_entry(index, finding, fault));
  if (finding.symptom.find("count") == nullptr) finding.symptom.set({"count", finding.amount});
  finding.symptom.set({"time", Duration{finding.amount}});
  if (finding.part > 0) finding.symptom.set({"part", finding.part});
  finding.symptom.set({"partitions", finding.partition_names});
  finding.symptom.set({"until", finding.to - std::max(finding.from, finding.stamp.at) >= 1s ? finding.to : kNever});
  name_share_groups(index, finding.symptom);
  for (FindingStep& step : finding.explanation.steps) {
    name_share_groups(index, step.clause);
    for (const HostIndex host : step.hosts) step.host_names.push_back(index.name(host));
  }
}

void complete_finding(const FactIndex& index, Finding& finding) {
  finding.explanation.evidence.erase(0);
  for (const std::size_t stop : repeated_stops(index, finding.explanation))
    std::erase_if(finding.explanation.steps,
                  [&](const FindingStep& step) { return step.clause == index.describe(stop); });
  complete_steps(index.facts, finding);
  fill_in_names(index, finding);
}

}  // namespace

void analyze(const FactIndex& index, Result& result) {
  Analyzer analyzer{index, result};
  // A rule may use the findings of the rules before it.
  for (const auto rule : {find_stalls, find_losses, find_failures, find_real_failures, find_duplicates, find_cleanup,
                          find_positions, find_split_keys, find_processing, find_latency, find_lag, find_queue_problems,
                          find_share_problems, find_reassignments, find_divergences})
    rule(analyzer);
  explain_access_failures(analyzer);
  find_failover_problems(analyzer);
  find_pipeline_problems(analyzer, result);
  find_wrong_counts(analyzer);
  result.shortest_unusual_wait = shortest_unusual_wait(analyzer);
  std::vector<Finding*> findings;
  for (Finding& finding : analyzer.findings) findings.push_back(&finding);
  explain_slow_members(analyzer, findings);
  complete_waits(analyzer, findings);
  for (Finding* finding : findings) complete_finding(index, *finding);
  const std::size_t completed = analyzer.findings.size();
  find_real_group_problems(analyzer);
  for (std::size_t i = completed; i < analyzer.findings.size(); ++i) complete_finding(index, analyzer.findings[i]);
  for (Finding& finding : analyzer.findings) add_short_causes(analyzer, finding);
  stable_order(analyzer.findings, [](const Finding& a, const Finding& b) { return a.stamp.at < b.stamp.at; });
  result.findings = std::move(analyzer.findings);
  add_alert_figures(index.view, result);  // again, because the findings have the delivery outages
  result.controller_outages = controller_outages(analyzer);
  for (Finding& finding : result.controller_outages) {
    complete_steps(index.facts, finding);
    fill_in_names(index, finding);
    add_short_causes(analyzer, finding);
    result.longest_controller_outage = std::max(result.longest_controller_outage, Duration{finding.amount});
  }
  for (std::size_t group = 0; group < result.delivery.size(); ++group)
    for (const auto& [tp, partition] : index.facts.partitions)
      if (partition.compaction)
        for (const auto& [reader, records] : partition.compaction->unread)
          if (index.group_spec(reader).name == result.delivery[group].first)
            result.delivery[group].second.set("compacted", result.delivery[group].second["compacted"] + records);
}

}  // namespace kafkasim::sim
