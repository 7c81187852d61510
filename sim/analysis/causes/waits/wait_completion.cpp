// Completes the waits of all findings: it adds what only other findings show.
#include <algorithm>
#include <cstdlib>
#include <string>
#include <tuple>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace wait_completion {

// The late record went back to the group, because its first consumer had not processed it.
void cite_redelivery(const Analyzer& analyzer, Finding& finding) {
  const HostIndex member = finding.explanation.host.value_or(0);
  const auto group = static_cast<std::size_t>(analyzer.index.host_fact(member).spec);
  if (finding.explanation.cause != Cause::waited_after_delivery) return;  // it may have had no earlier delivery
  for (const PositionFact& position : analyzer.facts.groups[group].positions)
    if (position.partition == finding.partitions.front() && position.member == member && position.previous &&
        position.previous->member != member && position.redelivered > position.processed &&
        position.previous->stamp.at > finding.from && position.stamp.at <= finding.to)
      return Analyzer::cite(finding.explanation,
                            {"reason.taken-over",
                             {{"previous", analyzer.index.name(position.previous->member)},
                              {"member", analyzer.index.name(member)},
                              {"partition", analyzer.index.name(position.partition)},
                              {"at", position.stamp.at}}},
                            position.stamp);
}

// The late record waited in a member that was removed, because it sent no heartbeat while it was busy.
void cite_busy_owner(const Analyzer& analyzer, Finding& finding) {
  if (finding.explanation.cause != Cause::waited_after_delivery) return;
  const auto group = static_cast<std::size_t>(analyzer.index.host_fact(finding.explanation.host.value_or(0)).spec);
  for (const PositionFact& position : analyzer.facts.groups[group].positions) {
    const DecisionId removal = position.previous ? position.previous->decision : std::nullopt;
    if (position.partition != finding.partitions.front() || !removal || position.redelivered <= position.processed)
      continue;
    const DecisionFact& fact = analyzer.facts.decisions[*removal];
    if (!fact.silent_while_busy || fact.stamp.at <= finding.from || position.stamp.at > finding.to) continue;
    finding.explanation.cause = Cause::no_heartbeat_in_handler;
    return analyzer.cite_decision(finding.explanation, removal);
  }
}

// The records of a group also wait behind a preloaded backlog. The finding on that backlog has the step.
void cite_preloads(const Analyzer& analyzer, const std::vector<Finding*>& findings) {
  for (const Finding& lag : analyzer.findings) {
    if (lag.kind != SymptomKind::lag || lag.scope != Finding::Scope::maximum || lag.explanation.steps.empty()) continue;
    FindingStep preload = lag.explanation.steps.front();
    if (!preload.is(StepKind::premise) || preload.clause.find("records") == nullptr) continue;
    preload.clause.set({"until", kNever});  // that is the end of another wait
    for (Finding* const wait : findings)
      if (wait->type() == FindingType::end_to_end_max && wait->client == lag.client && wait->from < kStart + 1s &&
          !wait->explanation.empty())
        wait->explanation.add(preload);
  }
}

bool reads_from(const Analyzer& analyzer, const std::string& group, const std::string& producer) {
  const GroupSpec* reader = analyzer.index.view.group_spec(group);
  for (const ProducerSpec& writer : analyzer.index.view.scenario().producers)
    if (reader != nullptr && writer.name == producer)
      return std::ranges::find_first_of(writer.topics, reader->topics) != writer.topics.end();
  return false;
}

// A record that waits for the schema registry is in no batch yet, so only its blocked send() has samples.
void explain_by_serializer(const Analyzer& analyzer, Finding& wait) {
  const bool is_outage = wait.type() == FindingType::write_outage;
  if (!is_outage && wait.type() != FindingType::produce_max && wait.type() != FindingType::end_to_end_max) return;
  for (const Finding& call : analyzer.findings) {
    if (call.kind != SymptomKind::blocked || call.explanation.cause != Cause::registry_unavailable ||
        std::abs(call.amount - wait.amount) > wait.amount / 5)
      continue;
    if (call.client != wait.client && !reads_from(analyzer, wait.client, call.client)) continue;
    if (is_outage && (call.to < wait.from || wait.to < call.from)) continue;
    wait.explanation = call.explanation;
    if (!is_outage) std::tie(wait.from, wait.to, wait.weight) = std::tie(call.from, call.to, call.weight);
    return;
  }
}

}  // namespace wait_completion

void complete_waits(const Analyzer& analyzer, const std::vector<Finding*>& findings) {
  wait_completion::cite_preloads(analyzer, findings);
  for (Finding* const wait : findings)
    if (wait->explanation.cause == Cause::unknown) wait_completion::explain_by_serializer(analyzer, *wait);
  for (Finding* const wait : findings)
    if (wait->type() == FindingType::processed_late) {
      wait_completion::cite_redelivery(analyzer, *wait);
      wait_completion::cite_busy_owner(analyzer, *wait);
    }
}

}  // namespace kafkasim::sim
