// Turns a chain of waits into clauses: its states from the application down, and then the facts that belong to them.
#include <algorithm>
#include <utility>

#include "sim/analysis/causes/waits/chain_facts.hpp"
#include "sim/analysis/causes/waits/wait_rules.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// The broker keeps its session, so no timeout ends the wait (KIP-858).
bool has_unreported_disk_fault(const ChainFacts& facts) {
  const FactIndex& index = facts.analyzer.index;
  const Impairment* fault = facts.fault;
  return fault != nullptr && (fault->kind == ImpairmentKind::disk_failed || fault->kind == ImpairmentKind::disk_full) &&
         !index.control().zookeeper && !index.view.scenario().rules.kraft_reports_log_dirs &&
         !index.outage_of(fault->host, facts.at, facts.at);
}

// A leader that does not serve. The clause says whether it was down or frozen.
Message failed_leader(const ChainFacts& facts, const Wait& wait) {
  const FactIndex& index = facts.analyzer.index;
  if (has_unreported_disk_fault(facts))
    return {"reason.offline-not-reported",
            {{"partition", index.name(wait.partition)}, {"broker", index.name(wait.host)}}};
  Message clause = index.describe(wait);
  if (const ImpairmentId outage = index.outage_of(wait.host, facts.at, facts.at))
    clause.set({"condition", condition_of(index.facts.impairments[*outage].kind)});
  return clause;
}

// Some states have other words in some chains.
Message state_clause(const ChainFacts& facts, Wait wait) {
  const FactIndex& index = facts.analyzer.index;
  const auto has = [&](WaitKind kind) { return facts.find(kind) != nullptr; };
  if (wait.kind == WaitKind::failover) return failed_leader(facts, wait);
  if (wait.kind == WaitKind::controller && has(WaitKind::failover)) return {"reason.controller-unavailable"};
  if (wait.kind == WaitKind::follower && has(WaitKind::min_isr))
    return {"reason.not-rejoined", {{"broker", index.name(wait.peer)}}};
  if (wait.kind == WaitKind::follower && !facts.throttle.reasons.empty())
    return {"reason.recently-caught-up",
            {{"partition", index.name(wait.partition)}, {"broker", index.name(wait.peer)}}};
  // Without a rebalance, the coordinator does not wait for the member.
  if (wait.kind == WaitKind::rejoin && !wait.consumer_protocol && !has(WaitKind::rebalance))
    return {"reason.not-joined", {{"host", index.name(wait.host)}}};
  // The coordinator ends a transaction without its producer.
  if (wait.kind == WaitKind::coordinator && has(WaitKind::transaction) && !has(WaitKind::call))
    return {"reason.transaction-not-ended", {{"partition", index.name(wait.partition)}}};
  if (wait.kind == WaitKind::transaction && facts.fault == nullptr && !facts.abandoned)
    wait.limit = 0;  // its producer ends it, not the timeout
  return facts.analyzer.clause_of(wait);
}

bool is_worth_citing(const ChainFacts& facts, const Wait& wait) {
  constexpr Duration kLocal = 2ms;
  const auto has = [&](WaitKind kind) { return facts.find(kind) != nullptr; };
  if (is_fetcher_pause(wait)) return facts.throttle.reasons.empty();
  if (wait.kind == WaitKind::controller) return facts.lacks_controller() && facts.control_state() == nullptr;
  if (wait.kind == WaitKind::processing) return !has(WaitKind::call);  // it is blocked in a call of its producer
  if (wait.kind == WaitKind::metadata) return !has(WaitKind::no_leader) && !has(WaitKind::failover);
  return wait.kind != WaitKind::network || Duration{wait.limit} >= kLocal || !has(WaitKind::follower);
}

// A chain that shows only a stopped server gets the request that waits for it.
void add_unanswered_request(const ChainFacts& facts, Explanation& explanation) {
  const Wait* request = facts.find(WaitKind::request);
  if (request == nullptr || facts.fault == nullptr || facts.has_client_fault() ||
      !is_process_outage(facts.fault_kind()) || explanation.reasons.size() != 1)
    return;
  const FactIndex& index = facts.analyzer.index;
  explanation.reasons.insert(
      explanation.reasons.begin(),
      Message{"reason.request", {{"host", index.name(request->host)}, {"peer", index.name(request->peer)}}});
}

// The host and the partition of the state, and its clause as the lead.
void locate(const ChainFacts& facts, Explanation& explanation) {
  const Wait& state = *facts.state;
  if (has_host(state.kind)) explanation.host = state.kind == WaitKind::follower ? state.peer : state.host;
  explanation.partition = state.partition;
  if (&state == facts.control_state())
    for (const WaitId id : facts.chain)
      if (const TopicPartition tp = facts.analyzer.wait(id).partition; tp.topic.known()) explanation.partition = tp;
  explanation.lead = state_clause(facts, state).id();
  // The group waits for a busy member.
  if (!facts.is_busy() || (!facts.reconciles() && facts.find(WaitKind::rebalance) == nullptr)) return;
  const Wait* rejoin = facts.find(WaitKind::rejoin);
  if (const Wait* member = rejoin != nullptr ? rejoin : facts.find(WaitKind::revocation))
    explanation.detail = std::exchange(explanation.lead, state_clause(facts, *member).id());
}

}  // namespace

Explanation clauses_of(const ChainFacts& facts) {
  const Analyzer& analyzer = facts.analyzer;
  Explanation explanation;
  for (const WaitId id : facts.chain) {
    const Wait& wait = analyzer.wait(id);
    if (wait.kind == WaitKind::impaired)
      analyzer.cite(explanation, static_cast<std::size_t>(wait.impairment));
    else if (const SlowWork slow = facts.slow_record_of(wait); slow.attempts > 0)
      cite_slow_work(analyzer.index, slow, explanation);
    else if (is_worth_citing(facts, wait))
      Analyzer::cite(explanation, state_clause(facts, wait));
  }
  analyzer.cite(explanation, facts.leader_fault);
  add_unanswered_request(facts, explanation);
  if (facts.abandoned) Analyzer::cite(explanation, {"reason.never-ended"});
  if (facts.state != nullptr) locate(facts, explanation);
  if (facts.has_fault(ImpairmentKind::exited)) explanation.host = facts.fault->host;
  for (const Explanation* more : {&facts.details, &facts.throttle, &facts.exit, &facts.outdated_software,
                                  &facts.ended_membership, &facts.deleted_input})
    explanation.append(*more);
  if (const Impairment* fault = facts.fault;
      fault != nullptr && facts.find(WaitKind::retransmission) != nullptr && fault->end.at <= facts.at)
    Analyzer::cite(explanation, {"reason.healed", {{"at", fault->end.at}}}, fault->end);
  explanation.cause = Cause::unknown;
  return explanation;
}

}  // namespace kafkasim::sim
