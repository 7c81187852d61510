// Completes the waits of all findings: it adds what only other findings show, and confines each state to its wait.
#include <algorithm>
#include <utility>

#include "core/protocol/metadata_records.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/waits/wait_rules.hpp"

namespace kafkasim::sim {
namespace wait_completion {

// The samples show a state of the control plane only while the wait needs the controller. Its phases are recorded.
void take_recorded_control_times(const Analyzer& analyzer, FindingStep& step) {
  if (!step.state || control_cause(*step.state) == Cause::unknown || !step.continuous || step.times.size() != 1) return;
  const Instant middle = step.times[0].begin + (step.times[0].end - step.times[0].begin) / 2;
  const ControlOutage* outage = analyzer.index.control_outage_before(middle);
  Span own{kNever, kNever};
  for (std::size_t i = 0; outage != nullptr && i < outage->phases.size(); ++i) {
    const ControlOutage::Phase& phase = outage->phases[i];
    const bool matches = analyzer.step_of(phase.block.wait).clause == step.clause;
    if (phase.begin.at <= middle)
      own.begin = matches ? std::min(own.begin, phase.begin.at) : kNever;
    else if (!matches)
      own.end = std::min(own.end, phase.begin.at);
  }
  if (own.begin == kNever) return;
  step.kind = StepKind::recorded_state;
  step.observe({{own.begin, std::min({own.end, outage->end.at, analyzer.facts.end.at})}});
}

// A state that is shortened visibly no longer has its own times.
void confine(FindingStep& step, Span wait) {
  std::vector<Span> times;
  bool is_cut = false;
  for (const Span& span : step.times) {
    const Span part{std::max(span.begin, wait.begin), std::min(span.end, wait.end)};
    is_cut = is_cut || instant_text(part.begin) != instant_text(span.begin) ||
             instant_text(part.end) != instant_text(span.end);
    if (part.begin <= part.end) times.push_back(part);
  }
  if (times.empty()) return;  // the checker rejects it
  if (is_cut && step.is(StepKind::recorded_state)) step.kind = StepKind::state;
  step.observe(std::move(times), step.continuous);
}

// A broker serves the requests of a connection in order. So a partition also waits for the followers of others.
FindingStep shared_connection(const Analyzer& analyzer, const Finding& outage, const FindingStep& state) {
  const PartitionRegistration* partition =
      analyzer.index.served_registration(outage.partitions.front(), state.times.front().begin);
  if (partition == nullptr || !partition->leader.known()) return {};
  const HostIndex follower = state.hosts.front(), leader = analyzer.index.host_of(partition->leader);
  if (std::count(partition->isr.begin(), partition->isr.end(), analyzer.index.host_fact(follower).broker) > 0)
    return {};
  for (const BrokerId broker : partition->isr)  // the partition can have a fault of its own
    if (analyzer.index.outage_of(analyzer.index.host_of(broker), outage.from, outage.to)) return {};
  return {"reason.shared-connection",
          {{"partition", analyzer.index.name(outage.partitions.front())},
           {"broker", analyzer.index.name(follower)},
           {"leader", analyzer.index.name(leader)}}};
}

// The state in which a write outage waits for one follower, or null.
const FindingStep* awaited_follower(const Finding& finding) {
  if (finding.type() != FindingType::write_outage && finding.type() != FindingType::write_outage_to_end) return nullptr;
  const FindingStep* lead = finding.explanation.find(FindingStep::Emphasis::lead);
  const bool is_in_isr = lead != nullptr && lead->peer_has_fault && lead->is_observed();
  return is_in_isr && lead->hosts.size() == 1 && !finding.partitions.empty() ? lead : nullptr;
}

// The summary shows one outage for all partitions, so each outage with that follower names the bystanders.
void cite_shared_connections(const Analyzer& analyzer, const std::vector<Finding*>& findings) {
  struct Bystanders {
    std::string client;
    HostIndex follower;
    Span span;
    FindingStep step;
    bool concerns(const Finding& outage, const FindingStep& state) const {
      return client == outage.client && follower == state.hosts.front() && outage.from < span.end &&
             span.begin < outage.to;
    }
  };
  std::vector<Bystanders> found;
  for (const Finding& outage : analyzer.findings) {
    const FindingStep* state = awaited_follower(outage);
    const FindingStep step = state == nullptr ? FindingStep{} : shared_connection(analyzer, outage, *state);
    const auto takes_it = [&](Bystanders& known) { return known.concerns(outage, *state) && known.step.absorb(step); };
    if (step && std::none_of(found.rbegin(), found.rend(), takes_it))
      found.push_back({outage.client, state->hosts.front(), {outage.from, outage.to}, step});
  }
  for (Finding* outage : findings)
    for (const Bystanders& bystanders : found)
      if (const FindingStep* state = awaited_follower(*outage);
          state != nullptr && bystanders.concerns(*outage, *state))
        outage->explanation.add(bystanders.step);
}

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
          !wait->explanation.steps.empty())
        wait->explanation.add(preload);
  }
}

}  // namespace wait_completion

void complete_waits(const Analyzer& analyzer, const std::vector<Finding*>& findings) {
  wait_completion::cite_shared_connections(analyzer, findings);
  wait_completion::cite_preloads(analyzer, findings);
  for (Finding* const wait : findings) {
    Finding& finding = *wait;
    if (finding.type() == FindingType::processed_late) {
      wait_completion::cite_redelivery(analyzer, finding);
      wait_completion::cite_busy_owner(analyzer, finding);
    }
    // The waits before a failover to a second cluster have other times than their findings.
    if ((!is_time(finding.kind) && finding.kind != SymptomKind::lag) || analyzer.index.view.mirror() != nullptr)
      continue;
    for (FindingStep& step : finding.explanation.steps) {
      if (!step.is_observed()) continue;
      wait_completion::take_recorded_control_times(analyzer, step);
      wait_completion::confine(step, {finding.from, finding.to});
    }
  }
}

}  // namespace kafkasim::sim
