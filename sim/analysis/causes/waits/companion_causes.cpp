// The facts beyond a chain of waits: what has led to its cause, why that cause lasted, or what replaces it.
#include <algorithm>
#include <set>
#include <utility>

#include "core/protocol/metadata_records.hpp"
#include "sim/analysis/causes/operations/quotas.hpp"
#include "sim/analysis/causes/operations/schemas.hpp"
#include "sim/analysis/causes/waits/listed_causes.hpp"
#include "sim/analysis/causes/waits/wait_rules.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace listed_causes {

Explanation decided(const Analyzer& analyzer, Cause cause, DecisionId decision) {
  if (!decision) return {};
  Explanation explanation{.cause = cause};
  analyzer.cite_decision(explanation, decision);
  return explanation;
}

// The replication throttle, if the chain ends in the idle fetcher of a replica outside the ISR.
DecisionId follower_throttle(Chain facts) {
  constexpr Duration kReportInterval = 11s;  // a broker repeats its report while the throttle applies
  const Wait* follower = facts.find(WaitKind::follower);
  const WaitKind last = facts.analyzer.wait(facts.chain.back()).kind;
  if (follower == nullptr || (follower->observed == 0 && facts.find(WaitKind::min_isr) == nullptr) ||
      (last != WaitKind::replica_fetch_wait && last != WaitKind::fetch_backoff))
    return std::nullopt;
  for (const std::size_t id : facts.analyzer.decisions_about(follower->peer)) {
    const DecisionFact& fact = facts.analyzer.facts.decisions[id];
    const Decision kind = fact.decided.decision;
    if ((kind == Decision::leader_throttled || kind == Decision::follower_throttled) &&
        fact.decided.partition == follower->partition && fact.stamp.at <= facts.at + 1s &&
        std::max(fact.stamp.at, fact.last) + kReportInterval >= facts.at)
      return id;
  }
  return std::nullopt;
}

// A starting broker gets this decision when it tries to register.
DecisionId rejected_software(Chain facts) {
  if (facts.fault == nullptr) return std::nullopt;
  const FactIndex& index = facts.analyzer.index;
  const HostIndex host = facts.fault->host;
  const Wait* starting = facts.find(WaitKind::starting);
  if (starting == nullptr || starting->host != host) return too_old_at(index, host, facts.at);
  Instant process_end = index.facts.end.at;
  for (const StartFact& start : index.facts.starts)
    if (start.host == host && start.stamp.at > facts.at) process_end = std::min(process_end, start.stamp.at - 1ns);
  return too_old_at(index, host, process_end);
}

// The time of a slow record also passes during a freeze. Until it ends, the records of a member without worker threads
// would wait just as long without the freeze.
Explanation slow_record_during_freeze(Chain facts) {
  const Impairment* fault = facts.fault;
  if (fault == nullptr || fault->kind != ImpairmentKind::frozen || facts.find(WaitKind::rebalance) != nullptr)
    return {};
  const FactIndex& index = facts.analyzer.index;
  const Wait& root = facts.analyzer.wait(facts.chain.front());
  const ConsumerDriver* driver = index.view.consumer_driver(fault->host);
  if (root.kind != WaitKind::consume || driver == nullptr || std::cmp_not_equal(driver->group, root.group) ||
      driver->member.workers.threads > 0 || driver->member.share)
    return {};
  const SlowWork slow = slow_work(index, {fault->host}, facts.at, facts.at);
  if (slow.attempts == 0) return {};
  Explanation explanation{
      .cause = Cause::slow_record, .host = slow.consumer, .partition = slow.longest->record.partition};
  cite_slow_work(index, slow, explanation);
  return explanation;
}

// A running librdkafka member can end its membership without telling the coordinator (L-37, L-46).
Explanation silent_end_of_membership(Chain facts) {
  const Analyzer& analyzer = facts.analyzer;
  const Wait* session = facts.find(WaitKind::session);
  if (session == nullptr) session = facts.find(WaitKind::static_session);
  if (session == nullptr || facts.fault != nullptr || !analyzer.index.uses_librdkafka(session->host)) return {};
  DecisionId latest;
  for (const std::size_t id : analyzer.decisions_about(session->host)) {
    const DecisionFact& fact = analyzer.facts.decisions[id];
    const Decision kind = fact.decided.decision;
    if ((kind == Decision::client_session_expired || kind == Decision::poll_interval_exceeded) &&
        fact.stamp.at <= facts.at)
      latest = id;
  }
  Explanation explanation = decided(analyzer, cause_of(analyzer.facts, latest), latest);
  if (latest)
    Analyzer::cite(explanation,
                   {explanation.cause == Cause::client_session_expired ? "reason.new-member-id" : "reason.no-leave"});
  return explanation;
}

// Whether the process of a client has had this error by that time, and has not restarted since.
bool still_fails(Chain facts, const FailureFact& failure) {
  if (!failure.permanent || failure.stamp.at > facts.at) return false;
  for (const StartFact& start : facts.analyzer.facts.starts)
    if (start.host == facts.analyzer.index.host_fact(failure.host).process && start.stamp > failure.stamp &&
        start.stamp.at <= facts.at)
      return false;
  return true;
}

bool has_process_at(const FactIndex& index, HostIndex host, Instant at) {
  bool runs = false;
  for (const ProcessFact& fact : index.facts.processes)
    if (fact.host == host && fact.stamp.at <= at) runs = fact.phase != ProcessFact::Phase::down;
  return runs;
}

// The error from which a client of the chain cannot recover. A group also waits because of the error of its last
// member.
const FailureFact* fatal_error_of(Chain facts) {
  const FactIndex& index = facts.analyzer.index;
  const FailureFact* of_group = nullptr;
  std::set<HostIndex> failed;
  for (const FailureFact& failure : index.facts.failures) {
    if (!still_fails(facts, failure)) continue;
    for (const WaitId id : facts.chain)
      if (const Wait& wait = facts.analyzer.wait(id); has_host(wait.kind) && wait.host == failure.host) return &failure;
    const HostFact& client = index.host_fact(failure.host);
    if (client.kind != HostFact::Kind::consumer || client.spec != facts.root().group) continue;
    of_group = &failure;
    failed.insert(failure.host);
  }
  for (const HostFact& host : index.facts.hosts)
    if (host.kind == HostFact::Kind::consumer && host.spec == facts.root().group && !failed.contains(host.process) &&
        has_process_at(index, host.process, facts.at))
      return nullptr;
  return of_group;
}

Explanation unrecoverable_error(Chain facts) {
  const Analyzer& analyzer = facts.analyzer;
  const FailureFact* failure = facts.fault == nullptr ? fatal_error_of(facts) : nullptr;
  if (failure == nullptr) return {};
  Explanation explanation{.cause = Cause::fatal_client_error, .host = failure->host};
  Analyzer::cite(
      explanation,
      {"cause.fatal-error",
       {{"host", analyzer.index.name(failure->host)}, {"exception", failure->exception}, {"at", failure->stamp.at}}},
      failure->stamp);
  explanation.append(explain_lost_group(analyzer, *failure));
  return explanation;
}

Explanation uncaught_exception(const Analyzer& analyzer, const FailureFact& failure, Instant exit) {
  Explanation explanation{.host = failure.host};
  Analyzer::cite(explanation, {"reason.uncaught", {{"exception", failure.exception}}}, failure.stamp);
  if (is_schema_error(failure.error)) {
    explanation.append(explain_schema_failure(analyzer, failure.host, exit));
  } else if (failure.error == ErrorCode::CORRUPT_MESSAGE) {
    analyzer.cite_damage(explanation, failure);
  } else {
    const Cause rejection = cause_of(analyzer.facts, failure.rejection);
    const bool not_admitted = rejection == Cause::group_is_full || rejection == Cause::instance_id_not_released ||
                              rejection == Cause::migration_not_allowed;
    explanation.cause = not_admitted ? rejection : Cause::reader_ended;
    analyzer.cite_decision(explanation, failure.rejection ? failure.rejection : failure.decision);
  }
  return explanation;
}

Explanation reason_for_exit(const Analyzer& analyzer, const Impairment& exit) {
  for (auto failure = analyzer.facts.failures.rbegin(); failure != analyzer.facts.failures.rend(); ++failure)
    if (failure->host == exit.host && failure->fatal && failure->stamp.at <= exit.begin.at)
      return uncaught_exception(analyzer, *failure, exit.begin.at);
  const FindingStep record = failing_record(analyzer, exit.host);
  if (!record) return {};
  return {.cause = Cause::ended_by_a_record, .steps = {record}, .host = exit.host};
}

// The next heartbeat ends this wait, unless the assignment interval has not passed on the coordinator's wall clock.
Explanation wall_clock_of(Chain facts) {
  if (!facts.is_state(WaitKind::target_assignment) && !facts.is_state(WaitKind::share_joining)) return {};
  const Wait& wait = *facts.state;
  const FactIndex& index = facts.analyzer.index;
  const std::vector<Impairment>& impairments = index.facts.impairments;
  const PartitionRegistration* partition =
      index.served_registration(index.facts.groups[static_cast<std::size_t>(wait.group)].offsets_partition, facts.at);
  if (wait.observed == 0 || partition == nullptr || facts.until - facts.at <= 2 * Duration{wait.limit}) return {};
  const auto broker_of = [&](std::size_t id) { return index.host_fact(impairments[id].host).broker; };
  // Each replica may have been the coordinator, and the time of an assignment outlives a failover.
  std::vector<std::size_t> clocks;
  for (std::size_t id = 0; id < impairments.size(); ++id)
    if (impairments[id].kind == ImpairmentKind::wrong_clock && impairments[id].begin.at <= facts.at &&
        std::ranges::contains(partition->replicas, broker_of(id)))
      clocks.push_back(id);
  if (clocks.empty()) return {};
  const auto own =
      std::find_if(clocks.rbegin(), clocks.rend(), [&](std::size_t id) { return broker_of(id) == partition->leader; });
  Explanation explanation{.cause = Cause::assignment_waits_for_wall_clock, .steps = {{"reason.wall-clock"}}};
  facts.analyzer.cite(explanation, own == clocks.rend() ? clocks.back() : *own);
  return explanation;
}

// The sentence on a full disk has no time, so that the brokers with the same largest topic share it.
Explanation unusable_disk(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  if (chain.has_fault(ImpairmentKind::disk_failed)) {
    Explanation failure{.cause = Cause::disk_failed};
    chain.analyzer.cite(failure, chain.fault_id());
    return failure;
  }
  if (!chain.has_fault(ImpairmentKind::disk_full)) return {};
  const Impairment& disk = chain.fault->cause ? index.facts.impairments[*chain.fault->cause] : *chain.fault;
  Message sentence{"cause.disk-full", {{"host", index.name(disk.host)}}};
  if (chain.fault->kind == ImpairmentKind::halted) sentence.set({"effect", Message{"cause.halted"}});
  if (disk.topic_percent > 50) sentence.set({"topic", index.view.names().topic(disk.partition.topic)});
  return {.cause = Cause::disk_full, .steps = {std::move(sentence)}};
}

// These states of a broker delay its return, whatever has stopped it.
Explanation delayed_broker(Chain chain) {
  using enum WaitKind;
  for (const WaitKind kind : {loading_logs, applying_metadata, no_session, former_controller})
    if (chain.is_state(kind)) return {.cause = cause_of_state(chain), .steps = {chain.analyzer.step_of(*chain.state)}};
  return {};
}

// What has led to the chain's state. Its first step is the sentence.
Explanation origin_of(Chain chain) {
  Explanation origin;
  if (const Wait* coordinator = chain.find(WaitKind::coordinator);
      coordinator != nullptr && coordinator->error == ErrorCode::UNKNOWN_TOPIC_OR_PARTITION)
    cite_deleted_input(chain.analyzer, origin, coordinator->host, chain.at);
  const auto lacks_origin = [&] { return origin.cause == Cause::unknown || origin.steps.empty(); };
  if (lacks_origin()) origin = silent_end_of_membership(chain);
  if (lacks_origin()) origin = decided(chain.analyzer, Cause::version_too_old, rejected_software(chain));
  if (lacks_origin()) origin = unusable_disk(chain);
  if (lacks_origin() && chain.has_fault(ImpairmentKind::exited)) origin = reason_for_exit(chain.analyzer, *chain.fault);
  if (lacks_origin()) origin = decided(chain.analyzer, Cause::reassignment_throttled, follower_throttle(chain));
  if (lacks_origin()) origin = delayed_broker(chain);
  return lacks_origin() ? Explanation{} : origin;
}

// The controller replaces only a leader whose session expires, or whose broker reports an offline replica (KIP-858).
FindingStep missing_failover(Chain chain, const ListedCause& cause) {
  const FactIndex& index = chain.analyzer.index;
  if (const Wait* failover = chain.find(WaitKind::failover);
      failover != nullptr && chain.fault != nullptr && !is_host_outage(chain.fault->kind) &&
      !index.control().zookeeper && !index.view.scenario().rules.kraft_reports_log_dirs)
    return {"reason.offline-not-reported",
            {{"partition", index.name(failover->partition)}, {"broker", index.name(failover->host)}}};
  if (!chain.has_fault(ImpairmentKind::partitioned) || index.control_outage_before(chain.at) != nullptr) return {};
  const Wait* replication = chain.find(WaitKind::follower);
  const TopicPartition tp = replication != nullptr ? replication->partition : chain.root().partition;
  const PartitionRegistration* partition = tp.partition < 0 ? nullptr : index.registration(tp, chain.fault->begin.at);
  if (partition == nullptr || !partition->leader.known() || partition->isr.size() < 2) return {};
  const HostIndex leader = index.host_of(partition->leader);
  const auto is_cut = [&](BrokerId id) {
    return id == partition->leader || chain.cuts_link(leader, index.host_of(id));
  };
  const Wait* request = chain.cut_request();
  // Another leader could serve a client that has lost only its link to this one.
  const bool lacks_client = cause.is_plain_fault && replication == nullptr && request != nullptr &&
                            request->peer == leader && std::ranges::none_of(partition->isr, [&](BrokerId id) {
                              return id != partition->leader && chain.cuts_link(request->host, index.host_of(id));
                            });
  // With one follower, the fault can just as well be that of the follower.
  const bool lacks_followers = replication != nullptr && (partition->isr.size() > 2 || chain.fault->host == leader) &&
                               std::ranges::all_of(partition->isr, is_cut);
  if ((!lacks_client && !lacks_followers) || chain.is_cut_from_controller(leader) || chain.at >= chain.fault->end.at)
    return {};
  for (const PartitionFact& fact : index.partition_facts(tp).changes)
    if (fact.stamp > chain.fault->begin && fact.stamp.at <= std::min(chain.until, chain.fault->end.at) &&
        fact.change.after.leader != partition->leader)
      return {};
  FindingStep step = about(index, index.mode_id("cause.no-failover"), tp, {{"host", index.name(leader)}});
  step.cause = Cause::no_failover;
  return step;
}

// An eager rebalance takes all partitions from their members, and then waits for the one that has a fault.
FindingStep join_during_stall(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  const Wait* rebalancing = chain.find(WaitKind::rebalance);
  const Wait* awaited = nullptr;
  for (const WaitKind kind : {WaitKind::session, WaitKind::static_session, WaitKind::rejoin})
    if (awaited == nullptr) awaited = chain.find(kind);
  if (rebalancing == nullptr || awaited == nullptr || chain.fault == nullptr ||
      (awaited->kind == WaitKind::rejoin && chain.fault->host != awaited->host))
    return {};
  const GroupFacts& group = index.facts.groups[static_cast<std::size_t>(rebalancing->group)];
  for (const RebalanceFact& rebalance : group.rebalances) {
    if (rebalance.begin < chain.fault->begin || chain.at < rebalance.begin.at || rebalance.end.at <= chain.at ||
        rebalance.cooperative || rebalance.consumer_protocol || !rebalance.trigger)
      continue;
    const DecisionFact& trigger = index.facts.decisions[*rebalance.trigger];
    const bool joins = trigger.decided.decision == Decision::member_joined;
    std::int32_t members = 0;
    for (const GroupStateFact& state : group.states)
      if (state.at < rebalance.begin.at) members = state.members;
    // No further partition stops unless another member had some. The restart of the awaited member has its own
    // sentence.
    if ((!joins && trigger.decided.decision != Decision::member_left) || members < (joins ? 2 : 3) ||
        !trigger.subject || trigger.subject == awaited->host)
      return {};
    FindingStep step{
        joins ? "cause.join" : "cause.leave",
        {{"host", index.name(*trigger.subject)}, {"at", rebalance.begin.at}, {"peer", index.name(awaited->host)}}};
    step.cause = Cause::join_during_stall;
    return step;
  }
  return {};
}

// The link on which a limit has its effect, or which keeps a follower out of the ISR.
FindingStep limiting_link(Chain chain, Cause id) {
  if (const Wait* link = chain.find(WaitKind::bandwidth); link != nullptr && id == Cause::min_isr_not_met)
    return limit_of_bytes(chain).step;
  const Wait* link = chain.find(WaitKind::network);
  if (id != Cause::small_fetches || link == nullptr || Duration{link->limit} < 2ms) return {};
  FindingStep step = chain.analyzer.step_of(*link);
  step.cause = chain.fault != nullptr ? Cause::slow_on_the_way : Cause::far_away;
  return step;
}

// The first step of the details that is no fault, if the cause does not state it.
FindingStep detail_of(Chain chain, const ListedCause& cause) {
  if (chain.is_state(WaitKind::rejected)) return {};
  if (cause.step.cause == Cause::poll_interval_exceeded && cause.kind == ListedCause::Kind::worded) return {};
  for (const FindingStep& step : chain.details.steps)
    if (!step.is_fault()) return step;
  return {};
}

ListedCause overriding_fact(Chain chain) {
  for (const auto fact_of : {slow_record_during_freeze, unrecoverable_error, wall_clock_of})
    if (Explanation fact = fact_of(chain); !fact.steps.empty()) {
      ListedCause cause = worded(fact.cause, fact.steps.front());
      fact.steps.erase(fact.steps.begin());
      cause.facts = std::move(fact);
      return cause;
    }
  return {};
}

void add_companion(Chain chain, ListedCause& cause) {
  Explanation origin = origin_of(chain);
  cause.facts.append(chain.details);
  FindingStep remark = missing_failover(chain, cause);
  if (!remark) remark = join_during_stall(chain);
  if (!remark) remark = limiting_link(chain, cause.step.cause);
  // A decision about a busy member, such as its removal, is more exact than its work.
  if (const FindingStep detail = detail_of(chain, cause); detail && origin.steps.empty()) {
    if (chain.details.cause != Cause::unknown && (chain.is_busy() || chain.is_state(WaitKind::listener)))
      origin = {.cause = chain.details.cause, .steps = {detail}};
    else if (!remark)
      remark = detail;
  }
  if (remark.cause == Cause::unknown) remark.cause = origin.steps.empty() ? cause.step.cause : origin.cause;
  cause.companion = remark;
  if (origin.steps.empty()) return;
  FindingStep first = origin.steps.front();
  first.cause = origin.cause;
  // The origin states a failed disk itself. A chain without a sentence gets the last consequence of its origin.
  const bool is_of_disk = origin.cause == Cause::disk_full || origin.cause == Cause::disk_failed;
  const bool lacks_sentence = cause.kind == ListedCause::Kind::none || cause.kind == ListedCause::Kind::round_trip;
  if (lacks_sentence || (is_of_disk && cause.is_plain_fault) || cause.step.clause == first.clause) {
    cause.kind = ListedCause::Kind::worded;
    cause.step = first;
    cause.is_plain_fault = false;
    if (lacks_sentence && origin.steps.size() > 1 && !origin.steps.back().is_fault()) {
      cause.companion = origin.steps.back();
      cause.companion.cause = origin.cause;
    }
  } else {
    cause.companion = first;
    cause.companion_leads = true;
  }
  origin.steps.erase(origin.steps.begin());
  cause.facts.append(origin);
}

}  // namespace listed_causes

FindingStep failing_record(const Analyzer& analyzer, HostIndex member) {
  const HostFact& host_fact = analyzer.index.host_fact(analyzer.index.host_fact(member).process);
  if (host_fact.kind != HostFact::Kind::consumer) return {};
  Message record;
  for (const auto& [key, incident] :
       analyzer.index.view.history().group(analyzer.index.group_spec(host_fact.spec).name)->work) {
    if (key.first != WorkAct::crashed && key.first != WorkAct::closed) continue;
    if (record || incident.distinct > 1) return {StepKind::premise, {"reason.failing-record"}};
    record = {"reason.failing-offset",
              {{"offset", incident.offset.value()}, {"partition", analyzer.index.name(key.second)}}};
  }
  return {StepKind::premise, record};
}

}  // namespace kafkasim::sim
