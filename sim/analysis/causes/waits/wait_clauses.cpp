// Turns a chain of waits into clauses: its states from the application down, and then the facts that belong to them.
#include <algorithm>
#include <utility>

#include "core/protocol/metadata_records.hpp"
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

bool is_link_cut(const FactIndex& index, HostIndex a, HostIndex b, Instant at) {
  for (const Impairment& fault : index.facts.impairments)
    if (fault.kind == ImpairmentKind::partitioned && fault.begin.at <= at && at < fault.end.at)
      for (const std::pair<HostIndex, HostIndex>& link : {std::pair{a, b}, std::pair{b, a}})
        if (std::binary_search(fault.links.begin(), fault.links.end(), link)) return true;
  return false;
}

std::string_view condition_at(const FactIndex& index, HostIndex host, Instant at) {
  const ImpairmentId outage = index.outage_of(host, at, at);
  return outage ? condition_of(index.facts.impairments[*outage].kind) : "";
}

// A leader that does not serve. The clause says whether it was down or frozen, or which hosts could not reach it.
FindingStep failed_leader(const Analyzer& analyzer, const Wait& wait, Instant at) {
  const FactIndex& index = analyzer.index;
  FindingStep step = analyzer.step_of(wait);
  if (const std::string_view condition = condition_at(index, wait.host, at); !condition.empty()) {
    step.clause.set({"condition", condition});
    return step;
  }
  std::vector<Message> cut;
  const auto add = [&](const std::vector<HostIndex>& hosts, std::string_view every, std::string_view some) {
    std::size_t count = 0;
    for (const HostIndex host : hosts) count += is_link_cut(index, wait.host, host, at) ? 1U : 0U;
    if (count > 0) cut.push_back({count == hosts.size() ? every : some, {{"count", count}}});
  };
  std::vector<HostIndex> followers, clients;
  if (const PartitionRegistration* partition = index.served_registration(wait.partition, at))
    for (const BrokerId id : partition->replicas)
      if (index.host_of(id) != wait.host) followers.push_back(index.host_of(id));
  for (const HostFact& host : index.facts.hosts)
    if (host.kind == HostFact::Kind::producer || host.kind == HostFact::Kind::consumer) clients.push_back(host.process);
  add(followers, "observed.followers", "observed.some-followers");
  add(clients, "observed.clients", "observed.some-clients");
  step.clause.set({"cut", cut});
  if (!cut.empty()) return step;
  step.kind = StepKind::state;  // no event says when it serves again
  step.clause.set({"idle", Message{"observed.not-serving"}});
  return step;
}

// A follower in the leader's ISR. The controller may have removed it already.
FindingStep awaited_follower(const ChainFacts& facts, const Wait& wait) {
  const FactIndex& index = facts.analyzer.index;
  const PartitionRegistration* partition = index.served_registration(wait.partition, facts.at);
  if (partition != nullptr && !index.partition_facts(wait.partition).changes.empty() &&
      std::count(partition->isr.begin(), partition->isr.end(), index.host_fact(wait.peer).broker) == 0)
    return {StepKind::state,
            {"wait.removed-follower", {{"partition", index.name(wait.partition)}, {"peer", index.name(wait.peer)}}},
            {},
            {wait.peer}};
  FindingStep step = facts.analyzer.step_of(wait);
  const std::string_view condition = condition_at(index, wait.peer, facts.at);
  step.peer_has_fault = !condition.empty() || is_link_cut(index, wait.host, wait.peer, facts.at);
  if (condition.empty() && step.peer_has_fault) step.clause.set({"cut", Message{"observed.leader"}});
  step.clause.set({"condition", condition});
  return step;
}

bool is_rebalancing_at(const GroupFacts& group, Instant at) {
  for (const RebalanceFact& rebalance : group.rebalances)
    if (rebalance.begin.at <= at && at < rebalance.end.at) return true;
  return false;
}

bool ends_with_transaction_timeout(const ChainFacts& facts, HostIndex producer) {
  for (const AbortFact& abort : facts.analyzer.index.producer_facts(producer).aborts)
    if (abort.by == AbortFact::By::timeout && abort.last >= facts.at && abort.stamp.at <= later(facts.until, 1s))
      return true;
  return false;
}

// Some states have other words in some chains.
FindingStep state_clause(const ChainFacts& facts, Wait wait) {
  const FactIndex& index = facts.analyzer.index;
  const auto has = [&](WaitKind kind) { return facts.find(kind) != nullptr; };
  if (wait.kind == WaitKind::failover && has_unreported_disk_fault(facts))
    return {
        StepKind::state,
        {"reason.offline-not-reported", {{"partition", index.name(wait.partition)}, {"broker", index.name(wait.host)}}},
        {},
        {wait.host}};
  if (wait.kind == WaitKind::failover) return failed_leader(facts.analyzer, wait, facts.at);
  if (wait.kind == WaitKind::controller && has(WaitKind::failover))
    return {StepKind::state, {"reason.controller-unavailable"}};
  if (wait.kind == WaitKind::follower && has(WaitKind::min_isr))
    return {StepKind::minor_state, {"reason.not-rejoined", {{"broker", index.name(wait.peer)}}}, {}, {wait.peer}};
  if (wait.kind == WaitKind::follower && !facts.throttle.steps.empty())
    return {
        StepKind::state,
        {"reason.recently-caught-up", {{"partition", index.name(wait.partition)}, {"broker", index.name(wait.peer)}}},
        {},
        {wait.peer}};
  if (wait.kind == WaitKind::follower && wait.observed == 0) return awaited_follower(facts, wait);
  // Without a rebalance, the coordinator does not wait for the member.
  if (wait.kind == WaitKind::revocation &&
      !is_rebalancing_at(index.facts.groups[static_cast<std::size_t>(wait.group)], facts.at))
    return {StepKind::state, {"wait.own-revocation", {{"host", index.name(wait.host)}}}, {}, {wait.host}};
  if (wait.kind == WaitKind::rejoin && !wait.consumer_protocol && !has(WaitKind::rebalance))
    return {StepKind::state, {"reason.not-joined", {{"host", index.name(wait.host)}}}, {}, {wait.host}};
  // The coordinator ends a transaction without its producer.
  if (wait.kind == WaitKind::coordinator && has(WaitKind::transaction) && !has(WaitKind::call))
    return {StepKind::state, {"reason.transaction-not-ended", {{"partition", index.name(wait.partition)}}}};
  if (wait.kind == WaitKind::transaction && facts.fault == nullptr && !facts.abandoned &&
      !ends_with_transaction_timeout(facts, wait.host))
    wait.limit = 0;  // its producer ends it, not the timeout
  return facts.analyzer.step_of(wait);
}

// Whether a member has to join without a rebalance although it is no newcomer: it works, or it has missed its poll().
bool has_been_member(const ChainFacts& facts, const Wait& rejoin) {
  for (const WaitKind kind : {WaitKind::listener, WaitKind::committing, WaitKind::processing})
    if (facts.find(kind) != nullptr) return true;
  return facts.is_busy() && facts.decision(rejoin.host, {Decision::poll_interval_exceeded}, kStart, facts.at);
}

bool is_worth_citing(const ChainFacts& facts, const Wait& wait) {
  constexpr Duration kLocal = 2ms;
  const auto has = [&](WaitKind kind) { return facts.find(kind) != nullptr; };
  if (is_fetcher_pause(wait)) return facts.throttle.steps.empty();
  if (wait.kind == WaitKind::rejoin && !wait.consumer_protocol && !has(WaitKind::rebalance))
    return !has_been_member(facts, wait);
  if (wait.kind == WaitKind::controller) return facts.lacks_controller() && facts.control_state() == nullptr;
  if (wait.kind == WaitKind::processing) return !has(WaitKind::call);  // it is blocked in a call of its producer
  if (wait.kind == WaitKind::metadata) return !has(WaitKind::no_leader) && !has(WaitKind::failover);
  return wait.kind != WaitKind::network || Duration{wait.limit} >= kLocal || !has(WaitKind::follower);
}

// The state that stands for the fault at the end of the chain. `is_alone` says that the chain has no other clause.
FindingStep state_of_fault(const ChainFacts& facts, bool is_alone) {
  const FactIndex& index = facts.analyzer.index;
  const Wait& last = facts.analyzer.wait(facts.chain[facts.chain.size() - 2]);
  const bool is_cut = facts.fault->kind == ImpairmentKind::partitioned;
  if (last.kind == WaitKind::request && is_cut && !index.host_fact(last.host).is_server() &&
      !facts.is_state(WaitKind::stale_leader))
    return {StepKind::recorded_state,
            {"wait.unreachable", {{"cut", index.name(last.host)}, {"peer", index.name(last.peer)}}},
            {},
            {last.host, last.peer}};
  if (!is_alone) return {};
  const std::string host = index.name(facts.fault->host);
  if (facts.has_client_fault() && facts.fault->kind == ImpairmentKind::frozen)
    return {StepKind::state,
            {"wait.stopped-client", {{"host", host}, {"condition", condition_of(facts.fault->kind)}}},
            {},
            {facts.fault->host}};
  if (facts.has_client_fault() && facts.fault->kind == ImpairmentKind::shut_down)
    return {StepKind::state, {"wait.closing-client", {{"host", host}}}, {}, {facts.fault->host}};
  if (const Wait* request = facts.find(WaitKind::request); request != nullptr && blocks_messages(facts.fault_kind()))
    return {StepKind::state,
            {"reason.request", {{"host", index.name(request->host)}, {"peer", index.name(request->peer)}}},
            {},
            {request->host, request->peer}};
  if (!is_cut || !last.partition.topic.known()) return {};
  return {StepKind::state, {"wait.unreachable-leader", {{"partition", index.name(last.partition)}}}};
}

// The host and the partition of the state, and its clause as the lead.
void locate(const ChainFacts& facts, Explanation& explanation) {
  const Wait& state = *facts.state;
  if (has_host(state.kind)) explanation.host = state.kind == WaitKind::follower ? state.peer : state.host;
  explanation.partition = state.partition;
  if (&state == facts.control_state())
    for (const WaitId id : facts.chain)
      if (const TopicPartition tp = facts.analyzer.wait(id).partition; tp.topic.known()) explanation.partition = tp;
  const Message own = state_clause(facts, state).clause;
  explanation.emphasize(own);
  // The group waits for a busy member.
  if (!facts.is_busy() || (!facts.reconciles() && facts.find(WaitKind::rebalance) == nullptr)) return;
  const Wait* rejoin = facts.find(WaitKind::rejoin);
  if (const Wait* member = rejoin != nullptr ? rejoin : facts.find(WaitKind::revocation)) {
    explanation.emphasize(own, FindingStep::Emphasis::detail);
    explanation.emphasize(state_clause(facts, *member).clause);
  }
}

}  // namespace

std::optional<Span> recorded_span(const Analyzer& analyzer, const WaitChain& chain, const FindingStep& step,
                                  Instant at) {
  if (step.state == WaitKind::min_isr && alters_settings(analyzer.index)) return std::nullopt;  // it names the minimum
  const Wait* wait = step.state ? nullptr : &analyzer.wait(chain[chain.size() - 2]);  // a request over a cut link
  for (const WaitId id : chain)
    if (analyzer.facts.partitions.contains(analyzer.wait(id).partition) && analyzer.wait(id).kind == step.state)
      wait = &analyzer.wait(id);
  if (wait == nullptr) return std::nullopt;
  const auto holds = [&](Instant time) {
    if (wait->kind == WaitKind::request) return is_link_cut(analyzer.index, wait->host, wait->peer, time);
    const PartitionRegistration* state = analyzer.index.served_registration(wait->partition, time);
    if (state == nullptr) return false;
    if (!state->leader.known()) return wait->kind == WaitKind::no_leader;
    if (wait->kind == WaitKind::min_isr) return std::ssize(state->isr) == wait->observed;
    return wait->kind == WaitKind::failover && analyzer.index.host_of(state->leader) == wait->host &&
           failed_leader(analyzer, *wait, time).clause == step.clause;
  };
  if (!holds(at)) return std::nullopt;
  std::vector<Instant> changes{kStart, kNever};
  for (const PartitionFact& fact : analyzer.index.partition_facts(wait->partition).changes)
    changes.push_back(fact.stamp.at);
  for (const Impairment& fault : analyzer.facts.impairments)
    changes.insert(changes.end(), {fault.begin.at, fault.end.at});
  for (const OutdatedMetadata& time : analyzer.facts.outdated_metadata)
    changes.insert(changes.end(), {time.from, time.to});
  std::sort(changes.begin(), changes.end());
  auto end = std::upper_bound(changes.begin(), changes.end(), at), begin = end;
  while (begin != changes.begin() && holds(*std::prev(begin))) --begin;
  while (*end != kNever && holds(*end)) ++end;
  return Span{std::max(kStart, std::min(*begin, at)), std::min(*end, analyzer.facts.end.at)};
}

Explanation clauses_of(const ChainFacts& facts) {
  const Analyzer& analyzer = facts.analyzer;
  Explanation explanation;
  for (const WaitId id : facts.chain) {
    const Wait& wait = analyzer.wait(id);
    if (wait.kind == WaitKind::impaired) Analyzer::cite(explanation, state_of_fault(facts, explanation.steps.empty()));
    if (wait.kind == WaitKind::impaired)
      analyzer.cite(explanation, static_cast<std::size_t>(wait.impairment));
    else if (const SlowWork slow = facts.slow_record_of(wait); slow.attempts > 0)
      cite_slow_work(analyzer.index, slow, explanation);
    else if (is_worth_citing(facts, wait))
      Analyzer::cite(explanation, state_clause(facts, wait));
  }
  analyzer.cite(explanation, facts.leader_fault);
  if (facts.abandoned) Analyzer::cite(explanation, {"reason.never-ended"});
  if (facts.state != nullptr) locate(facts, explanation);
  if (facts.has_fault(ImpairmentKind::exited)) explanation.host = facts.fault->host;
  for (const Explanation* more : {&facts.details, &facts.throttle, &facts.exit, &facts.outdated_software,
                                  &facts.ended_membership, &facts.deleted_input})
    explanation.append(*more);
  if (const Impairment* fault = facts.fault;
      fault != nullptr && facts.find(WaitKind::retransmission) != nullptr && fault->end.at <= facts.at)
    Analyzer::cite(explanation, {StepKind::fault_end, {"reason.healed", {{"at", fault->end.at}}}}, fault->end);
  explanation.cause = Cause::unknown;
  return explanation;
}

}  // namespace kafkasim::sim
