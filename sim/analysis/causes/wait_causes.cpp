// The cause that a chain of waits shows. The deepest state that names a cause wins. Ordinary transport names one only
// if no state above it does.
#include <algorithm>

#include "core/protocol/catalogue.hpp"
#include "core/protocol/metadata_records.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

struct WaitRule {
  WaitKind kind;
  Cause cause;
  bool transport = false;
};

constexpr WaitRule kWaitRules[] = {
    {WaitKind::topic_missing, Cause::topic_missing},
    {WaitKind::linger, Cause::linger_for_a_full_batch},
    {WaitKind::in_flight_limit, Cause::one_round_trip_at_a_time},
    {WaitKind::rejected, Cause::leader_changed},
    {WaitKind::not_started, Cause::reader_came_late},
    {WaitKind::no_members, Cause::client_not_running},
    {WaitKind::partition_unknown, Cause::partition_not_seen},
    {WaitKind::session, Cause::dead_member_until_session_ends},
    {WaitKind::static_session, Cause::static_member_away},
    {WaitKind::heartbeat, Cause::heard_with_the_next_heartbeat},
    {WaitKind::initial_delay, Cause::initial_rebalance_delay},
    {WaitKind::listener, Cause::listener_takes_long},
    {WaitKind::processing, Cause::reader_too_slow},
    {WaitKind::retrying_record, Cause::failing_record},
    {WaitKind::between_polls, Cause::few_records_per_poll},
    {WaitKind::committing, Cause::commit_for_each_record},
    {WaitKind::paused, Cause::paused_by_the_application},
    {WaitKind::pending_offsets, Cause::pending_offsets},
    {WaitKind::fetch_min_bytes, Cause::fetch_waits_for_bytes},
    {WaitKind::fetch_wait, Cause::fetch_waits_for_bytes},
    {WaitKind::fetch_size, Cause::small_fetches},
    {WaitKind::follower_high_watermark, Cause::follower_high_watermark},
    {WaitKind::transaction, Cause::open_transaction},
    {WaitKind::hanging_transaction, Cause::hanging_transaction},
    {WaitKind::stale_leader, Cause::former_leader},
    {WaitKind::failover, Cause::leader_dead_until_session_ends},
    {WaitKind::no_leader, Cause::last_in_sync_replica_away},

    {WaitKind::min_isr, Cause::min_isr_not_met},
    {WaitKind::follower, Cause::isr_waits_for_the_slowest},
    {WaitKind::fetch_backoff, Cause::follower_paused_at_a_new_leader},
    {WaitKind::replica_fetch_wait, Cause::isr_waits_for_the_slowest},
    {WaitKind::bandwidth, Cause::full_links},
    {WaitKind::disk, Cause::slow_disk},
    {WaitKind::cold_read, Cause::page_cache_miss},
    {WaitKind::starting, Cause::broker_starting, true},
    {WaitKind::network, Cause::far_away, true},
    {WaitKind::request_queue, Cause::busy_broker, true},
    {WaitKind::dead_connection, Cause::leader_silent_not_reset, true},
};

// These states stay the cause, whatever they wait for, unless the controller is missing.
constexpr WaitKind kBindingWaits[] = {WaitKind::min_isr, WaitKind::pending_offsets, WaitKind::follower_high_watermark,
                                      WaitKind::stale_leader};
// These are the cause if everything below them is healthy and no link or disk is saturated.
constexpr WaitKind kRoundTripWaits[] = {WaitKind::in_flight_limit, WaitKind::committing, WaitKind::fetch_size};

bool has_host(WaitKind kind) {
  using enum WaitKind;
  return kind != topic_missing && kind != not_started && kind != no_members && kind != partition_unknown &&
         kind != initial_delay && kind != pending_offsets && kind != no_leader;
}

class ChainAnalysis {
 public:
  ChainAnalysis(const Analyzer& run, const WaitChain& chain, Instant at) : run_{run}, chain_{chain}, at_{at} {
    if (const Wait& last = run.wait(chain.back()); last.kind == WaitKind::impaired)
      fault_ = &run.facts.impairments[static_cast<std::size_t>(last.impairment)];
  }

  Explanation explain() {
    for (const WaitId id : chain_) {
      const Wait& wait = run_.wait(id);
      if (wait.kind == WaitKind::impaired)
        run_.cite(why_, static_cast<std::size_t>(wait.impairment));
      else if (worth_telling(wait))
        Analyzer::cite(why_, describe(wait));
    }
    if (const Wait* deciding = deciding_state()) {
      why_.cause = deciding->kind == WaitKind::controller ? Cause::controller_down : rule_for(deciding->kind)->cause;
      if (has_host(deciding->kind)) why_.host = deciding->kind == WaitKind::follower ? deciding->peer : deciding->host;
      why_.partition = deciding->partition;
      refine(*deciding);
    }
    if (fault_ != nullptr) blame_fault();
    if (fault_ != nullptr && find(WaitKind::retransmission) && fault_->end.at <= at_)
      Analyzer::cite(why_, {"reason.healed", {{"at", fault_->end.at}}}, fault_->end);
    if (const Wait* coordinator = find(WaitKind::coordinator);
        coordinator != nullptr && coordinator->error != ErrorCode::NONE && why_.cause == Cause::unknown)
      why_.cause = Cause::coordinator_unavailable;
    return why_;
  }

 private:
  static const WaitRule* rule_for(WaitKind kind) {
    for (const WaitRule& rule : kWaitRules)
      if (rule.kind == kind) return &rule;
    return nullptr;
  }

  const Wait* find(WaitKind kind) const {
    for (const WaitId id : chain_)
      if (run_.wait(id).kind == kind) return &run_.wait(id);
    return nullptr;
  }

  Message describe(Wait wait) const {
    if (wait.kind == WaitKind::controller && find(WaitKind::failover)) return {"reason.controller-unavailable"};
    if (wait.kind == WaitKind::follower && find(WaitKind::min_isr))
      return {"reason.not-rejoined", {{"broker", run_.index.name(wait.peer)}}};
    if (wait.kind == WaitKind::transaction && fault_ == nullptr)
      wait.limit = 0;  // its producer ends it, not the timeout
    return run_.index.describe(wait);
  }

  // A broker also waits for a healthy controller, for example until its previous session has expired.
  bool lacks_controller() const {
    return fault_ != nullptr &&
           (run_.index.node(fault_->host).kind == HostFact::Kind::controller || !fault_->links.empty());
  }

  bool worth_telling(const Wait& wait) const {
    constexpr Duration kLocal = 2ms;
    if (wait.kind == WaitKind::controller) return lacks_controller();
    if (wait.kind == WaitKind::metadata) return !find(WaitKind::no_leader) && !find(WaitKind::failover);
    return wait.kind != WaitKind::network || Duration{wait.limit} >= kLocal || !find(WaitKind::follower);
  }

  const Wait* deciding_state() const {
    if (const Wait* controller = find(WaitKind::controller);
        controller != nullptr && lacks_controller() && !find(WaitKind::stale_leader))
      return controller;
    for (const WaitKind kind : kBindingWaits)
      if (const Wait* binding = find(kind)) return binding;
    const bool healthy = fault_ == nullptr && !find(WaitKind::disk) && !find(WaitKind::cold_read) &&
                         !find(WaitKind::bandwidth) && !find(WaitKind::fetch_backoff);
    for (const WaitKind kind : kRoundTripWaits)
      if (const Wait* limit = find(kind); limit != nullptr && healthy) return limit;
    for (const bool transport : {false, true})
      for (auto id = chain_.rbegin(); id != chain_.rend(); ++id)
        if (const WaitRule* rule = rule_for(run_.wait(*id).kind); rule != nullptr && rule->transport == transport)
          return &run_.wait(*id);
    return nullptr;
  }

  // The first of these decisions about a host from `since` on.
  DecisionId decision(HostIndex host, std::initializer_list<Decision> kinds, Instant since, Instant until) const {
    for (const std::size_t id : run_.decisions_about(host)) {
      const DecisionFact& fact = run_.facts.decisions[id];
      const bool wanted = std::find(kinds.begin(), kinds.end(), fact.decided.decision) != kinds.end();
      if (wanted && std::max(fact.stamp.at, fact.last) >= since && fact.stamp.at <= until) return id;
    }
    return std::nullopt;
  }

  void refine(const Wait& wait) {
    switch (wait.kind) {
      case WaitKind::topic_missing:
        if (wait.partition.topic == run_.index.view.names().offsets_topic) why_.cause = Cause::no_offsets_topic;
        if (wait.partition.topic == run_.index.view.names().transactions_topic)
          why_.cause = Cause::no_transactions_topic;
        return;
      case WaitKind::failover:
      case WaitKind::no_leader:
        return refine_leadership(wait);
      case WaitKind::stale_leader:
        if (!find(WaitKind::controller) && (fault_ != nullptr || find(WaitKind::dead_connection)))
          why_.cause = Cause::leader_silent_not_reset;
        return;
      case WaitKind::rejected:
        return refine_rejection(wait);
      case WaitKind::session:
      case WaitKind::static_session:
        return refine_session(wait);
      case WaitKind::bandwidth:
        return cite_reassignment(wait);
      case WaitKind::heartbeat:
        return refine_heartbeat(wait);
      case WaitKind::processing:
      case WaitKind::between_polls:
      case WaitKind::retrying_record:
        return refine_application(wait);
      default:
        return;
    }
  }

  void refine_leadership(const Wait& wait) {
    const PartitionRegistration* partition = run_.index.registration(wait.partition, at_);
    if (partition == nullptr) return;
    const auto down = [&](BrokerId id) { return run_.index.outage_of(run_.index.host_of(id), at_, at_).has_value(); };
    if (partition->replicas.size() == 1) {
      why_.cause = Cause::only_one_copy;
      Analyzer::cite(why_, {"reason.one-replica", {{"partition", run_.index.name(wait.partition)}}});
    } else if (wait.kind == WaitKind::no_leader &&
               std::all_of(partition->replicas.begin(), partition->replicas.end(), down)) {
      why_.cause = Cause::all_replicas_away;
      for (const BrokerId id : partition->replicas)
        run_.cite(why_, run_.index.outage_of(run_.index.host_of(id), at_, at_));
      Analyzer::cite(why_, {"reason.all-replicas-down"});
    } else if (wait.kind == WaitKind::failover && fault_ != nullptr) {
      const Instant back = later(fault_->end.at, Duration{wait.limit});
      if (!decision(wait.host, {Decision::broker_session_expired, Decision::broker_restarted}, fault_->begin.at,
                    back) &&
          fault_->end.known())
        why_.cause = Cause::leader_silent;
    }
  }

  void refine_rejection(const Wait& wait) {
    if (wait.error != ErrorCode::NOT_LEADER_OR_FOLLOWER) why_.cause = Cause::unknown;
    for (const FailureFact& failure : run_.facts.failures) {
      if (failure.host != wait.host || failure.answer != wait.error || !failure.rejection) continue;
      if (failure.stamp.at > at_ + 1s || failure.last < at_ - 2s) continue;
      why_.cause = cause_of(run_.facts, failure.rejection);
      if (why_.cause == Cause::record_too_large) why_.cause = Cause::batch_too_large;
      return run_.cite_decision(why_, failure.rejection);
    }
  }

  // A reassignment that is in progress on either end of a saturated link.
  void cite_reassignment(const Wait& wait) {
    for (const auto& [tp, partition] : run_.facts.partitions) {
      const PartitionRegistration* then = partition.changes.empty() ? nullptr : run_.index.registration(tp, at_);
      if (then == nullptr || then->adding.empty() || !then->leader.known()) continue;
      const auto on_link = [&](BrokerId broker) {
        return run_.index.host_of(broker) == wait.host || run_.index.host_of(broker) == wait.peer;
      };
      if (on_link(then->leader) || std::any_of(then->adding.begin(), then->adding.end(), on_link))
        return Analyzer::cite(why_, {"reason.reassignment", {{"partition", run_.index.name(tp)}}});
    }
  }

  void refine_session(const Wait& wait) {
    if (fault_ == nullptr) return;
    const LeaderTerm* latest = nullptr;
    for (const LeaderTerm& term :
         run_.index.of(run_.facts.groups[static_cast<std::size_t>(wait.group)].offsets_partition).terms)
      if (term.stamp > fault_->begin && term.stamp.at <= at_) latest = &term;
    if (latest != nullptr)
      Analyzer::cite(why_, {"reason.session-restarted", {{"at", latest->stamp.at}}}, latest->stamp);
  }

  void refine_heartbeat(const Wait& wait) {
    for (const RebalanceFact& rebalance : run_.facts.groups[static_cast<std::size_t>(wait.group)].rebalances)
      if (rebalance.begin.at <= at_ && at_ <= rebalance.end.at && rebalance.motive &&
          run_.facts.decisions[*rebalance.motive].decided.decision == Decision::rejoin_after_revoking) {
        why_.cause = Cause::two_step_hand_over;
        run_.cite_decision(why_, rebalance.motive);
      }
  }

  // A busy member matters differently if the group waits for it, or has removed it.
  void refine_application(const Wait& wait) {
    if (wait.kind == WaitKind::between_polls && (wait.limit == 0 || fault_ != nullptr)) why_.cause = Cause::not_polling;
    if (wait.kind == WaitKind::processing && fault_ != nullptr) why_.cause = Cause::member_slowed;
    if (wait.kind == WaitKind::retrying_record) cite_failed_send(wait);
    if (find(WaitKind::rebalance)) why_.cause = Cause::busy_member_holds_the_rebalance;
    for (const std::size_t id : run_.decisions_about(wait.host)) {
      const DecisionFact& fact = run_.facts.decisions[id];
      const Cause cause = cause_of(run_.facts, id);
      if (!fact.activity || fact.activity_since > at_ || cause == Cause::unknown) continue;
      if (fact.stamp.at < at_ && !still_out(wait.host, fact.stamp.at)) continue;
      if (fact.stamp.at >= at_ && !find(WaitKind::rebalance) && cause != Cause::poll_interval_exceeded) continue;
      why_.cause = cause;
      why_.evidence.insert(fact.stamp.event);
      const Message described = run_.index.describe_decision(id);
      const MessageArgument* parts = described.find("parts");
      return Analyzer::cite(why_, parts == nullptr ? described : parts->messages.front());
    }
  }

  // The member cannot send the record to a retry or dead letter topic. `peer` is then its producer.
  void cite_failed_send(const Wait& wait) {
    if (run_.index.node(wait.peer).process != wait.host || wait.peer == wait.host) return;
    const FailureFact* latest = nullptr;
    for (const FailureFact& failure : run_.facts.failures)
      if (failure.host == wait.peer && failure.stamp.at <= at_ && !failure.exception.empty()) latest = &failure;
    if (latest == nullptr) return;
    Analyzer::cite(why_, {"reason.forward-fails", {{"exception", latest->exception}}}, latest->stamp);
    run_.cite_decision(why_, latest->rejection ? latest->rejection : latest->decision);
  }

  bool still_out(HostIndex member, Instant removed) const {
    const GroupHistory* group =
        run_.index.view.history().group(run_.index.group_spec(run_.index.node(member).spec).name);
    const auto history = group->members.find(member);
    if (history == group->members.end()) return true;
    return std::none_of(history->second.joins.begin(), history->second.joins.end(),
                        [&](const JoinTurn& join) { return join.at > removed && join.at <= at_; });
  }

  void blame_fault() {
    using enum ImpairmentKind;
    const ImpairmentKind kind = fault_->cause ? run_.facts.impairments[*fault_->cause].kind : fault_->kind;
    const bool weak = why_.cause == Cause::unknown || why_.cause == Cause::far_away ||
                      why_.cause == Cause::one_round_trip_at_a_time || why_.cause == Cause::small_fetches ||
                      why_.cause == Cause::commit_for_each_record || why_.cause == Cause::full_links;
    const bool of_client = run_.index.node(fault_->host).kind > HostFact::Kind::controller;
    if (kind == disk_full) why_.cause = Cause::disk_full;
    if (kind == disk_failed && why_.cause != Cause::only_one_copy) why_.cause = Cause::disk_failed;
    if (kind == exited) return blame_exit();
    if (why_.cause == Cause::dead_member_until_session_ends && kind >= frozen) return blame_silent_member();
    if (kind == slow_link && find(WaitKind::committing)) why_.cause = Cause::commit_for_each_record;
    if (kind == slow_link && why_.cause == Cause::commit_for_each_record) return;
    if (!weak || kind == disk_full || kind == disk_failed) return;
    if (kind == lossy_link) {
      why_.cause = Cause::lossy_link;
    } else if (kind == slow_link || kind == narrow_link) {
      const bool thin = kind == narrow_link && run_.index.node(fault_->host).kind == HostFact::Kind::consumer;
      why_.cause = thin ? Cause::thin_link : Cause::slow_on_the_way;
    } else if (kind <= frozen) {
      why_.cause = of_client ? Cause::client_not_running : Cause::broker_unavailable;
      if (const Wait* request = find(WaitKind::request); request != nullptr && !of_client && why_.reasons.size() == 1)
        why_.reasons.insert(why_.reasons.begin(), Message{"reason.request",
                                                          {{"host", run_.index.name(request->host)},
                                                           {"peer", run_.index.name(request->peer)}}});
    } else if (kind <= messages_dropped) {
      why_.cause = of_client && fault_->links.size() > 2 ? Cause::client_cut_off : Cause::leader_out_of_reach;
    }
    if (find(WaitKind::coordinator) && !of_client && kind <= messages_dropped)
      why_.cause = Cause::coordinator_unavailable;
  }

  void blame_silent_member() {
    const DecisionId expiry =
        decision(*why_.host, {Decision::member_session_expired}, fault_->begin.at, later(fault_->end.at, 10s));
    if (expiry)
      why_.cause = Cause::session_expired_while_alive;
    else
      why_.cause = fault_->kind == ImpairmentKind::frozen ? Cause::client_not_running : Cause::client_cut_off;
  }

  void blame_exit() {
    why_.host = fault_->host;
    for (auto failure = run_.facts.failures.rbegin(); failure != run_.facts.failures.rend(); ++failure) {
      if (failure->host != fault_->host || !failure->fatal || failure->stamp.at > fault_->begin.at) continue;
      const bool full = cause_of(run_.facts, failure->rejection) == Cause::group_is_full;
      why_.cause = full ? Cause::group_is_full : Cause::reader_ended;
      Analyzer::cite(why_, {"reason.uncaught", {{"exception", failure->exception}}}, failure->stamp);
      return run_.cite_decision(why_, failure->rejection ? failure->rejection : failure->decision);
    }
    if (const Message record = failing_record(run_, fault_->host)) {
      why_.cause = Cause::ended_by_a_record;
      Analyzer::cite(why_, record);
    }
  }

  const Analyzer& run_;
  const WaitChain& chain_;
  Instant at_;
  const Impairment* fault_ = nullptr;
  Explanation why_;
};

}  // namespace

Message failing_record(const Analyzer& run, HostIndex member) {
  const HostFact& node = run.index.node(run.index.node(member).process);
  if (node.kind != HostFact::Kind::consumer) return {};
  Message record;
  for (const auto& [kind, incident] : run.index.view.history().group(run.index.group_spec(node.spec).name)->work) {
    if (kind.first != WorkAct::crashed && kind.first != WorkAct::closed) continue;
    if (record || incident.distinct > 1) return {"reason.failing-record"};
    record = {"reason.failing-offset",
              {{"offset", incident.offset.value()}, {"partition", run.index.name(kind.second)}}};
  }
  return record;
}

Explanation explain_chain(const Analyzer& run, const WaitChain& chain, Instant at) {
  return ChainAnalysis{run, chain, at}.explain();
}

}  // namespace kafkasim::sim
