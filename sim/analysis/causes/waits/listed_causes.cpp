#include "sim/analysis/causes/waits/listed_causes.hpp"

#include <algorithm>

#include "core/protocol/catalogue.hpp"
#include "core/protocol/metadata_records.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/analysis/causes/waits/wait_rules.hpp"
#include "sim/record/facts/control_facts.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace listed_causes {

ListedCause worded(Cause id, FindingStep sentence, TopicPartition tp) {
  sentence.cause = id;
  return {ListedCause::Kind::worded, std::move(sentence), tp};
}

ListedCause unworded(ListedCause::Kind kind, Cause id, const Wait* state) {
  ListedCause cause{.kind = kind, .state = state};
  cause.step.cause = id;
  return cause;
}

// --- Words that several sentences share

// The condition of a host that has this fault. `peer` names the machines from which a network partition separates it.
Message condition(const Impairment& fault, std::string_view peer = {}) {
  if (fault.kind == ImpairmentKind::partitioned)
    return {"cause.isolated", {{"peer", peer.empty() ? Message{} : Message{peer}}}};
  if (fault.kind == ImpairmentKind::power_lost) return {"cause.without-power"};
  return {fault.kind == ImpairmentKind::frozen ? "cause.frozen" : "cause.down"};
}

// A graceful shutdown can itself wait for a long time, for example for a last commit.
Message condition_of_stop(const FactIndex& index, const Impairment& fault) {
  for (const ProcessFact& fact : index.facts.processes)
    if (fault.kind == ImpairmentKind::shut_down && fact.host == fault.host && fact.stamp >= fault.begin &&
        fact.phase == ProcessFact::Phase::down)
      return fact.stamp.at - fault.begin.at > 1s ? Message{"cause.closing"} : condition(fault);
  return condition(fault);
}

Message about(const FactIndex& index, std::string_view id, TopicPartition tp,
              std::initializer_list<MessageArgument> arguments) {
  Message sentence{id, arguments};
  sentence.set({"partition", index.name(tp)});
  if (tp.topic == index.view.names().offsets_topic) sentence.set({"role", Message{"cause.group-coordinator"}});
  if (tp.topic == index.view.names().transactions_topic) sentence.set({"role", Message{"cause.txn-coordinator"}});
  return sentence;
}

// A timeout can end a wait before its fault has had its consequence.
Instant last_consequence(Chain chain) { return later(std::max(chain.until, chain.fault->end.at), 1s); }

bool has_role(const PartitionRegistration& state, BrokerId broker, bool as_leader) {
  return as_leader ? state.leader == broker : std::ranges::contains(state.isr, broker);
}

// The change that takes the leadership from a broker, or else its place in the ISR, because of the chain's fault. It
// can be a little before the sample, because the brokers learn of it later.
const PartitionFact* removal_of(Chain chain, TopicPartition tp, HostIndex host, bool as_leader) {
  const BrokerId broker = chain.analyzer.index.host_fact(host).broker;
  const PartitionFact* removal = nullptr;
  for (const PartitionFact& fact : chain.analyzer.index.partition_facts(tp).changes) {
    if (fact.stamp.at > last_consequence(chain) || (removal != nullptr && fact.stamp.at > chain.at)) break;
    if (has_role(fact.change.after, broker, as_leader))
      removal = nullptr;
    else if (has_role(fact.change.before, broker, as_leader))
      removal = &fact;
  }
  return removal;
}

// The time at which the deletion of the topic ends that role instead, during the chain's fault. kNever without one.
Instant deletion_of_role(Chain chain, TopicPartition tp, HostIndex host, bool as_leader) {
  const FactIndex& index = chain.analyzer.index;
  const PartitionFact* removal = removal_of(chain, tp, host, as_leader);
  const Instant end = std::min(chain.fault->end.at, removal != nullptr ? removal->stamp.at : kNever);
  // The broker can have the same role in a new topic of that name.
  const PartitionRegistration* state = index.registration(tp, chain.at);
  const Instant begin =
      state != nullptr && has_role(*state, index.host_fact(host).broker, as_leader) ? chain.at : chain.fault->begin.at;
  for (const DeletionFact& fact : index.partition_facts(tp).deletions)
    if (begin < fact.stamp.at && fact.stamp.at < end && fact.decision &&
        index.facts.decisions[*fact.decision].decided.decision == Decision::topic_deleted)
      return fact.stamp.at;
  return kNever;
}

// --- Partitions

// The changes around a time in which a partition has no leader, or else too small an ISR.
struct Unavailability {
  const PartitionFact *first = nullptr, *last = nullptr;
  Instant end = kNever;
};

Unavailability unavailability(const FactIndex& index, TopicPartition tp, Instant at, bool of_leader) {
  Unavailability found;
  for (const PartitionFact& fact : index.partition_facts(tp).changes) {
    const PartitionRegistration& after = fact.change.after;
    const bool holds = of_leader ? !after.leader.known() : after.leader.known() && std::ssize(after.isr) < fact.min_isr;
    if (fact.stamp.at > at && (!holds || found.first == nullptr)) {
      found.end = fact.stamp.at;
      break;
    }
    found = holds ? Unavailability{found.first != nullptr ? found.first : &fact, &fact} : Unavailability{};
  }
  return found;
}

ListedCause only_replica(const FactIndex& index, TopicPartition tp, Instant at) {
  const PartitionRegistration* partition = index.served_registration(tp, at);
  if (partition == nullptr || partition->replicas.size() != 1) return {};
  const HostIndex broker = index.host_of(partition->replicas.front());
  // The partition stays offline until the broker has started and registered.
  const ImpairmentId outage = index.outage_of(broker, at - 30s, at);
  if (!outage) return {};
  const Impairment& fault = index.facts.impairments[*outage];
  // A broker with a bad disk halts again at each start.
  Span down{fault.begin.at, fault.end.at};
  const auto is_halt = [&](const Impairment& other) {
    return other.kind == ImpairmentKind::halted && other.host == broker;
  };
  const std::vector<Impairment>& faults = index.facts.impairments;
  for (auto other = faults.rbegin(); is_halt(fault) && other != faults.rend(); ++other)
    if (is_halt(*other) && other->begin.at < down.begin && down.begin <= later(other->end.at, 1s))
      down.begin = other->begin.at;
  for (auto other = faults.begin(); is_halt(fault) && other != faults.end(); ++other)
    if (is_halt(*other) && down.end <= other->begin.at && other->begin.at <= later(down.end, 1s))
      down.end = other->end.at;
  return worded(Cause::only_one_copy,
                about(index, "cause.only-replica", tp,
                      {{"host", index.name(broker)},
                       {"condition", condition_of_stop(index, fault)},
                       {"from", down.begin},
                       {"to", down.end}}),
                tp);
}

ListedCause no_leader(const Analyzer& analyzer, TopicPartition tp, Instant at) {
  const FactIndex& index = analyzer.index;
  const Unavailability offline = unavailability(index, tp, at, true);
  if (offline.first == nullptr) return {};
  if (ListedCause single = only_replica(index, tp, at); single.step) return single;
  std::vector<HostIndex> last_in_sync;
  for (const BrokerId id : offline.first->change.before.isr) last_in_sync.push_back(index.host_of(id));
  return worded(unavailable_replicas(analyzer, tp, at, false).cause,
                about(index, "cause.no-leader", tp,
                      {{"from", offline.first->stamp.at}, {"to", offline.end}, {"last", index.names(last_in_sync)}}),
                tp);
}

// The error with which a leader rejected the batches of the producer in that time.
Message rejection(const FactIndex& index, HostIndex producer, TopicPartition tp, Span during) {
  for (const ErrorCode error : {ErrorCode::NOT_ENOUGH_REPLICAS, ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND})
    for (const FailureFact& failure : index.facts.failures)
      if (failure.host == producer && failure.broker_error == error && failure.stamp.at <= during.end &&
          failure.last >= during.begin && std::ranges::contains(failure.partitions, tp))
        return {
            "cause.rejected",
            {{"error", name(error)}, {"at", failure.stamp.at > later(during.begin, 5s) ? failure.stamp.at : kNever}}};
  return {};
}

ListedCause below_min_isr(const FactIndex& index, const Wait& root, TopicPartition tp, Instant at) {
  const Unavailability small = unavailability(index, tp, at, false);
  if (small.first == nullptr || alters_settings(index)) return {};
  std::vector<HostIndex> missing;
  for (const BrokerId id : small.first->change.after.replicas) {
    bool was_in_isr = false;
    for (const PartitionFact* fact = small.first; fact <= small.last; ++fact)
      was_in_isr = was_in_isr || std::ranges::contains(fact->change.after.isr, id);
    if (!was_in_isr) missing.push_back(index.host_of(id));
  }
  std::ranges::sort(missing);
  const Span span{small.first->stamp.at, small.end};
  const MessageArgument minimum{"minimum", index.describe_min_isr(tp, small.first->min_isr)};
  const Message effect = root.kind == WaitKind::consume ? Message{} : rejection(index, root.host, tp, span);
  ListedCause cause = worded(
      Cause::min_isr_not_met,
      about(index, "cause.min-isr", tp,
            {{"missing", index.names(missing)}, minimum, {"from", span.begin}, {"to", span.end}, {"effect", effect}}),
      tp);
  cause.repeated = about(index, "cause.repeated-min-isr", tp, {minimum});
  return cause;
}

ListedCause offline_partition(Chain chain) {
  if (const Wait* wait = chain.find(WaitKind::no_leader)) return no_leader(chain.analyzer, wait->partition, chain.at);
  const Wait* wait = chain.find(WaitKind::min_isr);
  if (wait == nullptr) return {};
  const ListedCause recorded = below_min_isr(chain.analyzer.index, chain.root(), wait->partition, chain.at);
  // The ISR has no recorded period if it was too small from the start, or if the minimum changes.
  return recorded.step ? recorded : worded(Cause::min_isr_not_met, chain.analyzer.step_of(*wait), wait->partition);
}

// --- Brokers and controllers

// The time at which a controller began the session of a broker again, after the broker had failed. kNever without one.
Instant session_restart(Chain chain, Duration session, Instant failure, Instant removal) {
  const ControlFacts& control = chain.analyzer.index.control();
  Instant restart = control.zookeeper ? control.zookeeper_recovered : kStart;
  for (const ControlOutage& outage : control.outages)
    if (!control.zookeeper && outage.end.at <= chain.at) restart = outage.end.at;
  const bool has_whole_session = removal - restart >= session - 100ms;
  return restart > failure && restart <= chain.at && has_whole_session ? restart : kNever;
}

ListedCause missing_controller(Chain chain) {
  const ControlOutage* outage = chain.analyzer.index.control_outage_before(chain.at);
  if (outage == nullptr || chain.find(WaitKind::controller) == nullptr || chain.find(WaitKind::stale_leader) != nullptr)
    return {};
  Message task;
  const FactIndex& index = chain.analyzer.index;
  if (const Wait* change = chain.find(WaitKind::isr_change); change != nullptr && change->observed == 0)
    task = {"cause.to-remove", {{"host", index.name(change->peer)}}};
  if (const Wait* failover = chain.find(WaitKind::failover))
    task = about(index, "cause.to-replace", failover->partition, {{"host", index.name(failover->host)}});
  const Wait* state = chain.control_state();
  return worded(state != nullptr ? control_cause(state->kind) : Cause::controller_down,
                {"cause.no-controller", {{"from", outage->begin().at}, {"to", outage->end.at}, {"task", task}}});
}

ListedCause failed_leader(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  const Wait* wait = chain.find(WaitKind::failover);
  if (wait == nullptr || chain.fault == nullptr || !is_host_outage(chain.fault->kind)) return {};
  // A failed restart continues the outage before it.
  const bool is_restart = chain.fault->cause && is_host_outage(chain.fault_kind());
  const Impairment& fault = is_restart ? index.facts.impairments[*chain.fault->cause] : *chain.fault;
  if (fault.host != chain.fault->host) return {};
  if (ListedCause single = only_replica(index, wait->partition, chain.at); single.step) return single;
  const MessageArgument host{"host", index.name(wait->host)};
  const Instant deleted = deletion_of_role(chain, wait->partition, wait->host, true);
  const PartitionFact* removal = deleted != kNever ? nullptr : removal_of(chain, wait->partition, wait->host, true);
  if (removal != nullptr && removal->stamp.at < fault.begin.at) return {};
  const DecisionId expiry = removal == nullptr ? std::nullopt
                                               : chain.decision(wait->host, {Decision::broker_session_expired},
                                                                removal->stamp.at - 1s, removal->stamp.at);
  if (const Instant restart = removal != nullptr && (expiry || ends_process(fault.kind))
                                  ? session_restart(chain, Duration{wait->limit}, fault.begin.at, removal->stamp.at)
                                  : kNever;
      restart != kNever)
    return worded(Cause::broker_session_restarted,
                  about(index, index.mode_id("cause.new-session"), wait->partition,
                        {host, {"restart", restart}, {"at", removal->stamp.at}}),
                  wait->partition);
  if (is_restart) return {};
  // A failover cannot help while all replicas are down.
  const bool lacks_successor = chain.is_state(WaitKind::failover) && chain.details.cause == Cause::all_replicas_away;
  if (removal == nullptr || (removal->stamp.at > fault.end.at && !ends_process(fault.kind) && !expiry))
    return worded(lacks_successor ? Cause::all_replicas_away : Cause::leader_silent,
                  about(index, "cause.leader-kept", wait->partition,
                        {host,
                         {"condition", condition(fault)},
                         {"from", fault.begin.at},
                         {"to", fault.end.at},
                         {"deleted", deleted}}),
                  wait->partition);
  // A new controller loads its state from ZooKeeper before it elects a leader.
  const bool is_late = expiry && later(index.facts.decisions[*expiry].stamp.at, 50ms) < removal->stamp.at;
  const bool restarts = ends_process(fault.kind) && later(fault.end.at, 500ms) < removal->stamp.at;
  return worded(lacks_successor ? Cause::all_replicas_away : Cause::leader_dead_until_session_ends,
                about(index, "cause.leader", wait->partition,
                      {host,
                       {"condition", restarts ? Message{"cause.restarting"} : condition(fault)},
                       {"expiry", expiry ? Message{is_late ? "cause.earlier-expiry" : "cause.expiry"} : Message{}},
                       {"at", removal->stamp.at}}),
                wait->partition);
}

ListedCause failed_follower(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  const Wait* wait = chain.find(WaitKind::follower);
  if (wait == nullptr || wait->observed != 0 || chain.fault == nullptr || chain.find(WaitKind::min_isr) != nullptr)
    return {};
  const Impairment& fault = *chain.fault;
  const MessageArgument host{"host", index.name(wait->peer)};
  // A fault of the leader or its link is not the follower's.
  if (fault.kind != ImpairmentKind::partitioned && fault.host != wait->peer) return {};
  constexpr Cause kId = Cause::isr_waits_for_the_slowest;
  if (!is_host_outage(fault.kind))
    return worded(
        fault.kind == ImpairmentKind::slow_disk ? Cause::slow_disk : kId,
        about(index, "cause.slow-follower", wait->partition, {host, {"fault", index.describe(chain.fault_id())}}),
        wait->partition);
  // A leader that cannot reach the controller cannot change its ISR, but the fault is then not the follower's.
  if (const Wait* controller = chain.find(WaitKind::controller);
      controller != nullptr && controller->host == wait->host)
    return !chain.is_cut_from_controller(wait->host) ? ListedCause{}
                                                     : worded(Cause::controller_down,
                                                              about(index, "cause.isr-not-changed", wait->partition,
                                                                    {host, {"leader", index.name(wait->host)}}),
                                                              wait->partition);
  const Instant deleted = deletion_of_role(chain, wait->partition, wait->peer, false);
  const PartitionFact* removal = deleted != kNever ? nullptr : removal_of(chain, wait->partition, wait->peer, false);
  if (removal != nullptr && removal->stamp.at < fault.begin.at) return {};  // only the leader counts it
  const MessageArgument state{"condition", condition(fault, "cause.from-leader")};
  if (removal != nullptr && (removal->stamp.at <= fault.end.at || ends_process(fault.kind)))
    return worded(kId, about(index, "cause.follower", wait->partition, {host, state, {"at", removal->stamp.at}}),
                  wait->partition);
  return worded(kId,
                about(index, "cause.follower-kept", wait->partition,
                      {host, state, {"from", fault.begin.at}, {"to", fault.end.at}, {"deleted", deleted}}),
                wait->partition);
}

// The client gets no response from the former leader.
ListedCause silent_former_leader(Chain chain, const Wait& wait) {
  const FactIndex& index = chain.analyzer.index;
  const Wait* request = chain.find(WaitKind::request);
  if (request == nullptr || request->peer != wait.peer || !is_host_outage(chain.fault->kind)) return {};
  const MessageArgument host{"host", index.name(wait.host)}, peer{"peer", index.name(wait.peer)};
  for (const DisconnectFact& loss : index.facts.disconnects)
    if (loss.client == wait.host && loss.broker == wait.peer && loss.request_timeout > Duration{} &&
        loss.stamp.at >= chain.at && loss.stamp.at - loss.request_timeout <= chain.at &&
        loss.stamp.at <= later(chain.until, 1s))
      return worded(Cause::leader_silent_not_reset,
                    about(index, "cause.request-timeout", wait.partition,
                          {host, peer, {"time", loss.request_timeout}, {"at", loss.stamp.at}}));
  // The host of a process that has ended resets the connection at once, unless it has no power.
  if (ends_process(chain.fault->kind) && chain.fault->kind != ImpairmentKind::power_lost) return {};
  return worded(Cause::leader_silent_not_reset,
                about(index, "cause.no-response", wait.partition,
                      {host, peer, {"condition", condition(*chain.fault)}, {"to", chain.fault->end.at}}));
}

// The client uses a broker that no longer leads the partition.
ListedCause former_leader(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  const Wait* wait = chain.find(WaitKind::stale_leader);
  if (wait == nullptr) return {};
  // The new leader would not accept the records either.
  if (const Wait* records = chain.find(WaitKind::produce))
    if (ListedCause unavailable = unavailable_partition(chain.analyzer, *records, chain.at); unavailable.step)
      return unavailable;
  const MessageArgument host{"host", index.name(wait->host)}, peer{"peer", index.name(wait->peer)};
  // After the network has healed, TCP still has to resend the broker's request to the controller.
  bool is_cut = false;
  for (const HostIndex server : index.control().servers) is_cut = is_cut || chain.cuts_link(wait->peer, server);
  if (chain.find(WaitKind::controller) != nullptr)
    return worded(
        Cause::former_leader,
        about(index, is_cut ? "cause.unaware-leader" : "cause.outdated-leader", wait->partition, {host, peer}),
        wait->partition);
  if (chain.fault != nullptr)
    if (ListedCause silent = silent_former_leader(chain, *wait); silent.step) return silent;
  const bool is_silent = chain.fault != nullptr || chain.find(WaitKind::dead_connection) != nullptr;
  return worded(is_silent ? Cause::leader_silent_not_reset : Cause::leader_changed,
                about(index, "cause.former-leader", wait->partition, {host, peer}));
}

// --- Members

// The last time in a period at which a new coordinator began the session of a member again. kNever without one.
Instant session_renewal(const FactIndex& index, HostIndex member, Stamp from, Instant to) {
  const std::int32_t group = index.host_fact(member).spec;
  Instant renewal = kNever;
  if (index.group_spec(group).share()) return renewal;
  for (const LeaderTerm& term :
       index.partition_facts(index.facts.groups[static_cast<std::size_t>(group)].offsets_partition).terms)
    if (term.stamp > from && term.stamp.at < to) renewal = term.stamp.at;
  return renewal;
}

// The id for a member that the coordinator still counts.
Cause cause_of_session(Chain chain, bool expires) {
  if (chain.find(WaitKind::static_session) != nullptr) return Cause::static_member_away;
  if (chain.find(WaitKind::share_session) != nullptr) return Cause::share_dead_member;
  if (chain.find(WaitKind::session) == nullptr) return cause_of_fault(chain);
  if (ends_process(chain.fault->kind)) return Cause::dead_member_until_session_ends;
  if (expires) return Cause::session_expired_while_alive;
  return chain.fault->kind == ImpairmentKind::frozen ? Cause::client_not_running : Cause::client_cut_off;
}

// A dynamic member gets a new id when it restarts. A static one stays in the group even after a clean shutdown.
ListedCause removed_member(Chain chain, HostIndex member, const DecisionFact& removal, bool is_dynamic) {
  const FactIndex& index = chain.analyzer.index;
  const Impairment& fault = *chain.fault;
  const bool expires = removal.decided.decision == Decision::member_session_expired;
  Message sentence = expires && is_dynamic && ends_process(fault.kind) && fault.end.at < removal.stamp.at
                         ? Message{"cause.new-member-id", {{"restart", fault.end.at}}}
                         : Message{"cause.member",
                                   {{"condition", condition(fault, "cause.from-coordinator")},
                                    {"expiry", expires ? Message{"cause.expiry"} : Message{}}}};
  sentence.set({"host", index.name(member)}).set({"at", removal.stamp.at});
  if (expires) sentence.set({"renewed", session_renewal(index, member, fault.begin, removal.stamp.at)});
  if (chain.find(WaitKind::static_session) != nullptr && fault.kind == ImpairmentKind::shut_down)
    sentence.set({"static", Message{"cause.static"}});
  return worded(cause_of_session(chain, expires), std::move(sentence));
}

// Whether the wait ends with the rebalance that gives the partitions of this expired member to the other members.
bool ends_with_takeover(Chain chain, HostIndex member) {
  const FactIndex& index = chain.analyzer.index;
  const DecisionId expiry = chain.decision(member, {Decision::member_session_expired}, chain.at, chain.until);
  if (!expiry) return false;
  const std::vector<RebalanceFact>& rebalances =
      index.facts.groups[static_cast<std::size_t>(index.host_fact(member).spec)].rebalances;
  return std::ranges::any_of(rebalances, [&](const RebalanceFact& rebalance) {
    return rebalance.trigger == expiry && rebalance.members > 0 && rebalance.end.known() &&
           rebalance.end.at <= later(chain.until, 1s) && chain.until <= later(rebalance.end.at, 1s);
  });
}

ListedCause member_session(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  const Impairment* fault = chain.fault;
  const Wait* session = nullptr;
  for (const WaitKind kind : {WaitKind::session, WaitKind::static_session, WaitKind::share_session})
    if (session == nullptr) session = chain.find(kind);
  if (fault == nullptr || !is_host_outage(fault->kind)) return {};
  // The time in which the only member restarts is a part of the wait for its old session.
  if (const DecisionId expiry =
          chain.find(WaitKind::no_members) != nullptr && ends_process(fault->kind)
              ? chain.decision(fault->host, {Decision::member_session_expired}, fault->end.at, chain.until)
              : std::nullopt)
    return removed_member(chain, fault->host, index.facts.decisions[*expiry], true);
  // An isolated owner waits for its brokers. The expiry of its session ends that wait if another member can take over.
  const Wait* request = chain.cut_request();
  const bool is_isolated_owner = session == nullptr && request != nullptr &&
                                 index.host_fact(request->host).kind == HostFact::Kind::consumer &&
                                 (chain.until < fault->end.at || ends_with_takeover(chain, request->host));
  if (session == nullptr && !is_isolated_owner) return {};
  const HostIndex member = session != nullptr ? session->host : request->host;
  const DecisionId removal =
      chain.decision(member, {Decision::member_session_expired, Decision::member_rejoin_timed_out}, chain.at,
                     session != nullptr ? last_consequence(chain) : later(chain.until, 1s));
  if (removal)
    return removed_member(chain, member, index.facts.decisions[*removal],
                          session != nullptr && session->kind == WaitKind::session);
  if (session == nullptr) return {};
  return worded(cause_of_session(chain, false),
                {"cause.member-kept",
                 {{"host", index.name(member)},
                  {"condition", condition(*fault, "cause.from-coordinator")},
                  {"from", fault->begin.at},
                  {"to", fault->end.at},
                  {"renewed", session_renewal(index, member, fault->begin, fault->end.at)}}});
}

ListedCause missed_poll(Chain chain) {
  if (!chain.is_busy() || chain.details.cause != Cause::poll_interval_exceeded) return {};
  for (const std::size_t id : chain.analyzer.decisions_about(chain.state->host))
    for (const FindingStep& step : chain.details.steps)
      if (const DecisionFact& fact = chain.analyzer.facts.decisions[id];
          step.decision == Decision::poll_interval_exceeded && fact.stamp == step.stamp)
        return worded(Cause::poll_interval_exceeded, late_poll(chain.analyzer, fact));
  return {};
}

ListedCause rebalance_step(Chain chain) {
  using enum WaitKind;
  const bool is_awaited = chain.find(rebalance) != nullptr || chain.reconciles();
  for (const WaitKind kind : {listener, initial_delay, heartbeat, member_heartbeat, target_assignment, share_joining})
    if (const Wait* state = chain.find(kind))
      return unworded(ListedCause::Kind::rebalance, cause_of_state(chain), state);
  for (const WaitKind kind : {processing, between_polls, retrying_record, committing})
    if (const Wait* state = chain.find(kind); state != nullptr && is_awaited)
      return unworded(ListedCause::Kind::rebalance, cause_of_state(chain), state);
  return {};
}

ListedCause busy_member(Chain chain) {
  if (!chain.is_state(WaitKind::processing) || chain.find(WaitKind::call) != nullptr) return {};
  Explanation slow;
  if (const SlowWork work = chain.slow_record_of(*chain.state); work.attempts > 0) {
    cite_slow_work(chain.analyzer.index, work, slow);
    return worded(cause_of_state(chain), slow.steps.front());
  }
  return unworded(ListedCause::Kind::busy_member, cause_of_state(chain), chain.state);
}

// --- Clients, links, disks and quotas

ListedCause open_transaction(Chain chain) {
  if (const Wait* hanging = chain.find(WaitKind::hanging_transaction))
    return worded(Cause::hanging_transaction, chain.analyzer.step_of(*hanging), hanging->partition);
  const Wait* wait = chain.find(WaitKind::transaction);
  if (wait == nullptr) return {};
  const FactIndex& index = chain.analyzer.index;
  // Pending offsets hold back OffsetFetch, whatever the isolation level of the consumer is.
  const Wait* offsets = chain.find(WaitKind::pending_offsets);
  Message sentence = offsets != nullptr
                         ? Message{"cause.pending-offsets", {{"group", index.group_spec(offsets->group).name}}}
                         : about(index, "cause.transaction", wait->partition, {});
  sentence.set({"host", index.name(wait->host)});
  if (chain.fault != nullptr && is_process_outage(chain.fault->kind) && chain.has_client_fault())
    sentence.set({"condition", condition(*chain.fault)});
  for (const AbortFact& abort : index.producer_facts(wait->host).aborts)
    if (abort.by == AbortFact::By::timeout && abort.transactions == 1 && abort.stamp.at >= chain.at &&
        abort.stamp.at <= later(chain.until, 1s))
      sentence.set({"at", abort.stamp.at}).set({"time", abort.timeout});
  ListedCause cause = worded(offsets != nullptr ? Cause::pending_offsets : Cause::open_transaction, std::move(sentence),
                             wait->partition);
  cause.facts.host = wait->host;
  return cause;
}

// A fault on the way of a client, or of the client itself. What TCP adds after its end counts for it too.
ListedCause plain_fault(Chain chain) {
  const FactIndex& index = chain.analyzer.index;
  const Impairment* fault = chain.fault;
  if (fault == nullptr || chain.is_state(WaitKind::processing) ||
      (chain.is_busy() && rebalance_step(chain).state != nullptr))
    return {};
  const Cause id = cause_of_fault(chain);
  const MessageArgument from{"from", fault->begin.at}, to{"to", fault->end.at};
  if (const Wait* request = chain.cut_request())
    return worded(id,
                  {"cause.cut", {{"host", index.name(request->host)}, {"peer", index.name(request->peer)}, from, to}});
  if (is_process_outage(fault->kind) && !fault->cause && fault->kind != ImpairmentKind::exited)
    return worded(id, {chain.find(WaitKind::no_members) != nullptr ? "cause.no-members" : "cause.stopped",
                       {{"host", index.name(fault->host)}, {"condition", condition_of_stop(index, *fault)}, from, to}});
  FindingStep step = index.fault_step(chain.fault_id());
  // Without a flush, a write does not wait for the disk itself.
  if (const Wait* disk = chain.find(WaitKind::disk);
      fault->kind == ImpairmentKind::slow_disk && disk != nullptr && disk->limit > 0)
    step.clause.set({"flush", disk->limit});
  return worded(id, std::move(step));
}

// A setting or the application itself makes the records wait. The sentence is that of the state.
ListedCause configured_wait(Chain chain) {
  using enum WaitKind;
  const Cause id = cause_of_state(chain);
  const Wait& last = chain.analyzer.wait(chain.chain.back());
  if (chain.is_state(in_flight_limit)) return worded(id, queued_batches(chain.analyzer, *chain.state));
  if (chain.state != nullptr && !chain.is_state(network))
    if (const FindingStep& step = chain.analyzer.step_of(*chain.state)) return worded(id, step, chain.state->partition);
  if (const Wait* wait = chain.find(coordinator);
      wait != nullptr && wait->error != ErrorCode::NONE && id == Cause::unknown)
    return worded(Cause::coordinator_unavailable, chain.analyzer.step_of(*wait));
  const bool is_on_its_way = last.kind == network || last.kind == request;
  return unworded(is_on_its_way ? ListedCause::Kind::round_trip : ListedCause::Kind::none, id, &last);
}

// The first one that applies decides.
constexpr ListedCause (*kList[])(Chain) = {overriding_fact, missing_controller, offline_partition, failed_leader,
                                           member_session,  limit_of_bytes,     failed_follower,   retried_batch,
                                           former_leader,   open_transaction,   missed_poll,       fetch_limit,
                                           plain_fault,     rebalance_step,     busy_member,       configured_wait};

// The host and the partition whose settings a fix can change.
void locate(Chain chain, Explanation& facts) {
  if (chain.has_fault(ImpairmentKind::exited)) facts.host = chain.fault->host;
  const Wait* state = chain.find(WaitKind::fetch_size) != nullptr ? chain.find(WaitKind::fetch_size) : chain.state;
  if (state == nullptr) return;
  if (!facts.host && has_host(state->kind)) facts.host = state->kind == WaitKind::follower ? state->peer : state->host;
  if (facts.partition.topic.known()) return;
  facts.partition = state->partition;
  if (state == chain.control_state())
    for (const WaitId id : chain.chain)
      if (const TopicPartition tp = chain.analyzer.wait(id).partition; tp.topic.known()) facts.partition = tp;
}

}  // namespace listed_causes

ListedCause listed_cause(const ChainFacts& facts) {
  using namespace listed_causes;
  ListedCause cause;
  for (const auto cause_in : kList) {
    cause = cause_in(facts);
    if (cause_in == overriding_fact && cause.step) return cause;
    cause.is_of_one_host = cause_in == failed_leader;
    cause.is_plain_fault = cause_in == plain_fault && facts.find(WaitKind::no_members) == nullptr;
    if (cause.kind != ListedCause::Kind::none) break;
  }
  cause.fault = facts.fault_id();
  if (cause.step && !cause.repeated && facts.fault != nullptr && is_process_outage(facts.fault->kind))
    cause.repeated = {"cause.repeated-stops",
                      {{"host", facts.analyzer.index.name(facts.fault->host)}, {"condition", condition(*facts.fault)}}};
  add_companion(facts, cause);
  if (facts.fault == nullptr) apply_load(facts, cause);
  locate(facts, cause.facts);
  return cause;
}

ListedCause unavailable_partition(const Analyzer& analyzer, const Wait& root, Instant at) {
  const FactIndex& index = analyzer.index;
  const TopicPartition tp = root.partition;
  if (tp.partition < 0 || outdated_at(index.facts.outdated_metadata, at) != nullptr || index.topic_deletion(tp, at))
    return {};
  ListedCause cause = listed_causes::no_leader(analyzer, tp, at);
  if (!cause.step && index.producer_spec(root.host).config.acks == Acks::all)
    cause = listed_causes::below_min_isr(index, root, tp, at);
  cause.facts.partition = tp;
  if (const PartitionRegistration* partition = cause.step ? index.registration(tp, at) : nullptr)
    for (const BrokerId id : partition->replicas)
      if (!partition->leader.known() || !std::ranges::contains(partition->isr, id))
        analyzer.cite(cause.facts, index.outage_of(index.host_of(id), at, at));
  return cause;
}

FindingStep late_poll(const Analyzer& analyzer, const DecisionFact& decision) {
  const FactIndex& index = analyzer.index;
  const HostIndex member = decision.subject.value_or(decision.host);
  const Duration limit{decision.decided.limit};
  Message sentence{"cause.late-poll", {{"host", index.name(member)}, {"limit", limit}}};
  if (decision.decided.two_polls) return sentence.with_template("cause.two-polls");
  if (!decision.activity || decision.activity->kind != WaitKind::processing) return sentence;
  const SlowWork slow = slow_work(index, {member}, decision.activity_since, decision.stamp.at);
  const Duration longest = slow.attempts > 0 ? slow.longest->time : Duration{decision.activity->limit};
  if (longest > limit) return sentence.with_template("cause.long-record").set({"time", longest});
  sentence = sentence.with_template("cause.long-poll");
  if (slow.attempts == 0 && longest > Duration{} && decision.activity->observed == 0) sentence.set({"each", longest});
  return sentence;
}

bool is_heartbeat(const Wait& wait) {
  return wait.kind == WaitKind::heartbeat || wait.kind == WaitKind::member_heartbeat;
}

bool has_heartbeat_timer(const Wait& wait) {
  return is_heartbeat(wait) || wait.kind == WaitKind::target_assignment || wait.kind == WaitKind::share_joining;
}

Message rebalance_part(const FactIndex& index, const Wait& state) {
  if (state.kind == WaitKind::initial_delay) return {"cause.part.initial-delay"};
  if (has_heartbeat_timer(state)) return {"cause.part.heartbeat", {{"interval", Duration{state.limit}}}};
  return {state.kind == WaitKind::listener     ? "cause.part.listener"
          : state.kind == WaitKind::committing ? "cause.part.commit"
                                               : "cause.part.poll",
          {{"host", index.host_fact(state.host).name}}};
}

}  // namespace kafkasim::sim
