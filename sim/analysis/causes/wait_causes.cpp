// Finds the cause that a chain of waits shows. The deepest state that names a cause wins. Ordinary transport names a
// cause only if no state above it does.
#include <algorithm>
#include <utility>

#include "core/protocol/catalogue.hpp"
#include "core/protocol/metadata_records.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/operations/quotas.hpp"
#include "sim/analysis/causes/operations/schemas.hpp"
#include "sim/analysis/causes/prefetch_order.hpp"
#include "sim/analysis/causes/slow_records.hpp"
#include "sim/analysis/causes/wait_rules.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// These states stay the cause, whatever they wait for, unless the controller is missing.
constexpr WaitKind kBindingWaits[] = {
    WaitKind::min_isr,      WaitKind::pending_offsets,  WaitKind::follower_high_watermark,
    WaitKind::stale_leader, WaitKind::share_lock_limit, WaitKind::share_held_batch,
    WaitKind::share_lock};
// These states are the cause if everything below them is healthy and no link or disk is saturated.
constexpr WaitKind kRoundTripWaits[] = {WaitKind::in_flight_limit, WaitKind::committing, WaitKind::fetch_size};

class ChainAnalysis {
 public:
  ChainAnalysis(const Analyzer& analyzer, WaitChain chain, Instant at, Instant until)
      : analyzer_{analyzer}, chain_{std::move(chain)}, at_{at}, until_{until} {
    if (const Wait& last = analyzer.wait(chain_.back()); last.kind == WaitKind::impaired)
      fault_ = &analyzer.facts.impairments[static_cast<std::size_t>(last.impairment)];
    skip_unneeded_controller();
    skip_unneeded_crash();
  }

  Explanation explain() {
    if (const SlowWork slow = slow_record_during_freeze(); slow.attempts > 0) {
      explanation_ = {.cause = Cause::slow_record, .host = slow.consumer, .partition = slow.longest->record.partition};
      cite_slow_work(analyzer_.index, slow, explanation_);
      choose_lead_and_detail();
      return explanation_;
    }
    throttle_ = follower_throttle();
    for (const WaitId id : chain_) {
      const Wait& wait = analyzer_.wait(id);
      if (wait.kind == WaitKind::impaired)
        analyzer_.cite(explanation_, static_cast<std::size_t>(wait.impairment));
      else if (const SlowWork slow = slow_record_of(wait); slow.attempts > 0)
        cite_slow_work(analyzer_.index, slow, explanation_);
      else if (is_worth_citing(wait))
        Analyzer::cite(explanation_, describe(wait));
    }
    analyzer_.cite(explanation_, leader_fault_);
    if (abandoned_) Analyzer::cite(explanation_, {"reason.never-ended"});
    if (const Wait* deciding = deciding_state()) {
      const WaitRule* rule = wait_rule(deciding->kind);
      explanation_.cause = rule != nullptr                          ? rule->cause
                           : deciding->kind == WaitKind::controller ? Cause::controller_down
                                                                    : control_cause(deciding->kind);
      if (has_host(deciding->kind))
        explanation_.host = deciding->kind == WaitKind::follower ? deciding->peer : deciding->host;
      explanation_.partition = deciding->partition;
      if (deciding == control_state()) explanation_.partition = last_partition();
      explanation_.lead = describe(*deciding).id();
      refine(*deciding);
    }
    if (throttle_) explanation_.cause = Cause::reassignment_throttled;
    analyzer_.cite_decision(explanation_, throttle_);
    const Cause of_state = explanation_.cause;
    if (fault_ != nullptr) blame_fault();
    if (fault_ == nullptr) explain_load(analyzer_, chain_, explanation_);
    if (explanation_.cause != of_state) explanation_.lead = {};
    if (const DecisionId too_old = outdated_software()) {
      explanation_.cause = Cause::version_too_old;
      analyzer_.cite_decision(explanation_, too_old);
    }
    cite_abandoned_membership();
    cite_permanent_failure();
    if (fault_ != nullptr && find(WaitKind::retransmission) && fault_->end.at <= at_)
      Analyzer::cite(explanation_, {"reason.healed", {{"at", fault_->end.at}}}, fault_->end);
    const Wait* coordinator = find(WaitKind::coordinator);
    if (coordinator != nullptr && coordinator->error == ErrorCode::UNKNOWN_TOPIC_OR_PARTITION)
      cite_deleted_input(analyzer_, explanation_, coordinator->host, at_);
    if (coordinator != nullptr && coordinator->error != ErrorCode::NONE && explanation_.cause == Cause::unknown)
      explanation_.cause = Cause::coordinator_unavailable;
    choose_lead_and_detail();
    return explanation_;
  }

 private:
  // A working controller does nothing until the leader's session expires. If the leader returns or the wait ends before
  // that, the chain ends in the leader's own fault.
  void skip_unneeded_controller() {
    const auto failover = std::find_if(chain_.begin(), chain_.end(),
                                       [&](WaitId id) { return analyzer_.wait(id).kind == WaitKind::failover; });
    if (chain_.end() - failover < 2) return;
    const Wait& wait = analyzer_.wait(*failover);
    const WaitKind next = analyzer_.wait(failover[1]).kind;
    const ImpairmentId outage = analyzer_.index.outage_of(wait.host, at_, at_);
    if (!outage || (next != WaitKind::controller && next != WaitKind::fresh_session)) return;
    const Impairment& fault = analyzer_.facts.impairments[*outage];
    const Instant back = ends_process(fault.kind) ? until_ : std::min(until_, fault.end.at);
    if (fault.kind == ImpairmentKind::shut_down || back - fault.begin.at >= Duration{wait.limit}) return;
    chain_.erase(failover + 1, chain_.end());
    leader_fault_ = outage;
    fault_ = &fault;
  }

  // A transaction that the timeline begins and never ends stays open whether or not its producer runs.
  void skip_unneeded_crash() {
    if (fault_ == nullptr || chain_.size() < 2) return;
    const Wait& holder = analyzer_.wait(chain_[chain_.size() - 2]);
    if (holder.kind != WaitKind::transaction || analyzer_.index.host_fact(holder.host).kind != HostFact::Kind::producer)
      return;
    const ProducerSpec& spec = analyzer_.index.producer_spec(holder.host);
    const std::vector<Entry>& timeline = analyzer_.index.view.scenario().timeline;
    const auto ends_it = [&](const Entry& entry) {
      const EntryState& state =
          analyzer_.index.view.timeline().entries[static_cast<std::size_t>(&entry - timeline.data())];
      return (entry.is<verbs::Commit>() || entry.is<verbs::Abort>()) && state.applied_at >= fault_->begin.at &&
             (state.hosts.empty() || std::count(state.hosts.begin(), state.hosts.end(), holder.host) > 0);
    };
    if (spec.transaction || !spec.pipeline.empty() || std::any_of(timeline.begin(), timeline.end(), ends_it)) return;
    chain_.pop_back();
    fault_ = nullptr;
    abandoned_ = true;
  }

  // The deciding state leads, or else the deepest one. The detail is the deepest of the others.
  void choose_lead_and_detail() {
    std::vector<std::string_view> states;
    for (const Message& clause : explanation_.reasons)
      if (!names_fault(clause) && clause.id() != "reason.healed") states.push_back(clause.id());
    if (states.empty()) return;
    if (std::count(states.begin(), states.end(), explanation_.lead) == 0) {
      const auto deepest = std::find_if(explanation_.reasons.rbegin(), explanation_.reasons.rend(), is_state);
      explanation_.lead = deepest == explanation_.reasons.rend() ? states.back() : deepest->id();
    }
    std::erase(states, explanation_.lead);
    if (std::count(states.begin(), states.end(), explanation_.detail) == 0)
      explanation_.detail = states.empty() ? "" : states.back();
  }

  const Wait* find(WaitKind kind) const {
    for (const WaitId id : chain_)
      if (analyzer_.wait(id).kind == kind) return &analyzer_.wait(id);
    return nullptr;
  }

  // The state of the control plane that the chain ends in, if any.
  const Wait* control_state() const {
    for (const WaitId id : chain_)
      if (control_cause(analyzer_.wait(id).kind) != Cause::unknown) return &analyzer_.wait(id);
    return nullptr;
  }

  TopicPartition last_partition() const {
    for (auto id = chain_.rbegin(); id != chain_.rend(); ++id)
      if (analyzer_.wait(*id).partition.topic.known()) return analyzer_.wait(*id).partition;
    return {};
  }

  // The replication throttle, if the chain ends in the idle fetcher of a replica outside the ISR.
  DecisionId follower_throttle() const {
    constexpr Duration kReportInterval = 11s;  // a broker repeats its report while the throttle applies
    const Wait* follower = find(WaitKind::follower);
    if (follower == nullptr || (follower->observed == 0 && !find(WaitKind::min_isr)) ||
        !is_fetcher_pause(analyzer_.wait(chain_.back())))
      return std::nullopt;
    for (const std::size_t id : analyzer_.decisions_about(follower->peer)) {
      const DecisionFact& fact = analyzer_.facts.decisions[id];
      const Decision kind = fact.decided.decision;
      if ((kind == Decision::leader_throttled || kind == Decision::follower_throttled) &&
          fact.decided.partition == follower->partition && fact.stamp.at <= at_ + 1s &&
          std::max(fact.stamp.at, fact.last) + kReportInterval >= at_)
        return id;
    }
    return std::nullopt;
  }

  // The decision that keeps the stopped server out of the cluster. A starting broker gets it when it tries to register.
  DecisionId outdated_software() const {
    if (fault_ == nullptr) return std::nullopt;
    const Wait* starting = find(WaitKind::starting);
    if (starting == nullptr || starting->host != fault_->host) return too_old_at(analyzer_.index, fault_->host, at_);
    Instant process_end = analyzer_.facts.end.at;
    for (const StartFact& start : analyzer_.facts.starts)
      if (start.host == fault_->host && start.stamp.at > at_) process_end = std::min(process_end, start.stamp.at - 1ns);
    return too_old_at(analyzer_.index, fault_->host, process_end);
  }

  // The broker keeps its session, so no timeout ends the wait (KIP-858).
  bool is_unreported_disk_fault() const {
    return fault_ != nullptr &&
           (fault_->kind == ImpairmentKind::disk_failed || fault_->kind == ImpairmentKind::disk_full) &&
           !analyzer_.index.control().zookeeper && !analyzer_.index.view.scenario().rules.kraft_reports_log_dirs &&
           !analyzer_.index.outage_of(fault_->host, at_, at_);
  }

  static bool is_fetcher_pause(const Wait& wait) {
    return wait.kind == WaitKind::replica_fetch_wait || wait.kind == WaitKind::fetch_backoff;
  }

  // The slow record that a member in the state `processing` has at this time.
  SlowWork slow_record_of(const Wait& wait) const {
    return wait.kind == WaitKind::processing ? slow_work(analyzer_.index, {wait.host}, at_, at_) : SlowWork{};
  }

  // The time of a slow record also passes during a freeze. Until it ends, the records of a member without worker
  // threads would wait just as long without the freeze.
  SlowWork slow_record_during_freeze() const {
    if (fault_ == nullptr || fault_->kind != ImpairmentKind::frozen || find(WaitKind::rebalance)) return {};
    const Wait& root = analyzer_.wait(chain_.front());
    const ConsumerDriver* driver = analyzer_.index.view.consumer_driver(fault_->host);
    if (root.kind != WaitKind::consume || driver == nullptr || std::cmp_not_equal(driver->group, root.group) ||
        driver->member.workers.threads > 0 || driver->member.share)
      return {};
    return slow_work(analyzer_.index, {fault_->host}, at_, at_);
  }

  Message describe(Wait wait) const {
    if (wait.kind == WaitKind::controller && find(WaitKind::failover)) return {"reason.controller-unavailable"};
    // The session timeout does not run, or has passed, while no controller works.
    if (wait.kind == WaitKind::failover && control_state() != nullptr)
      return {"reason.not-replaced",
              {{"host", analyzer_.index.name(wait.host)}, {"partition", analyzer_.index.name(wait.partition)}}};
    if (wait.kind == WaitKind::follower && find(WaitKind::min_isr))
      return {"reason.not-rejoined", {{"broker", analyzer_.index.name(wait.peer)}}};
    if (wait.kind == WaitKind::failover && is_unreported_disk_fault())
      return {"reason.offline-not-reported",
              {{"partition", analyzer_.index.name(wait.partition)}, {"broker", analyzer_.index.name(wait.host)}}};
    if (wait.kind == WaitKind::follower && throttle_)
      return {"reason.recently-caught-up",
              {{"partition", analyzer_.index.name(wait.partition)}, {"broker", analyzer_.index.name(wait.peer)}}};
    // Without a rebalance, the coordinator does not wait for the member.
    if (wait.kind == WaitKind::rejoin && !wait.consumer_protocol && !find(WaitKind::rebalance))
      return {"reason.not-joined", {{"host", analyzer_.index.name(wait.host)}}};
    // The coordinator ends a transaction without its producer.
    if (wait.kind == WaitKind::coordinator && find(WaitKind::transaction) && !find(WaitKind::call))
      return {"reason.transaction-not-ended", {{"partition", analyzer_.index.name(wait.partition)}}};
    if (wait.kind == WaitKind::transaction && fault_ == nullptr && !abandoned_)
      wait.limit = 0;  // its producer ends it, not the timeout
    return analyzer_.index.describe(wait);
  }

  // A broker also waits for a healthy controller, for example until its previous session has expired.
  bool lacks_controller() const {
    if (fault_ == nullptr) return false;
    const ControlFacts& control = analyzer_.index.control();
    const bool is_voter =
        !control.zookeeper && std::count(control.servers.begin(), control.servers.end(), fault_->host) > 0;
    return is_voter || !fault_->links.empty();
  }

  bool is_worth_citing(const Wait& wait) const {
    constexpr Duration kLocal = 2ms;
    if (throttle_ && is_fetcher_pause(wait)) return false;
    if (wait.kind == WaitKind::controller) return lacks_controller() && control_state() == nullptr;
    if (wait.kind == WaitKind::processing) return !find(WaitKind::call);  // it is blocked in a call of its producer
    if (wait.kind == WaitKind::metadata) return !find(WaitKind::no_leader) && !find(WaitKind::failover);
    return wait.kind != WaitKind::network || Duration{wait.limit} >= kLocal || !find(WaitKind::follower);
  }

  const Wait* deciding_state() const {
    if (const Wait* state = control_state(); state != nullptr && !find(WaitKind::stale_leader)) return state;
    // The controller works if only the link of this broker is cut.
    const bool own_link = fault_ != nullptr && find(WaitKind::min_isr) && find(WaitKind::min_isr)->host == fault_->host;
    if (const Wait* controller = find(WaitKind::controller);
        controller != nullptr && lacks_controller() && !own_link && !find(WaitKind::stale_leader))
      return controller;
    if (const Wait* busy = find(WaitKind::applying_metadata)) return busy;
    for (const WaitKind kind : kBindingWaits)
      if (const Wait* binding = find(kind)) return binding;
    for (const WaitKind kind : {WaitKind::produce_quota, WaitKind::fetch_quota, WaitKind::request_quota})
      if (const Wait* throttled = find(kind)) return throttled;
    const bool healthy = fault_ == nullptr && !find(WaitKind::disk) && !find(WaitKind::cold_read) &&
                         !find(WaitKind::bandwidth) && !find(WaitKind::fetch_backoff);
    for (const WaitKind kind : kRoundTripWaits)
      if (const Wait* limit = find(kind); limit != nullptr && healthy) return limit;
    for (const bool transport : {false, true})
      for (auto id = chain_.rbegin(); id != chain_.rend(); ++id)
        if (const WaitRule* rule = wait_rule(analyzer_.wait(*id).kind); rule != nullptr && rule->transport == transport)
          return &analyzer_.wait(*id);
    return nullptr;
  }

  // The first decision of one of these kinds about a host between `since` and `until`.
  DecisionId decision(HostIndex host, std::initializer_list<Decision> kinds, Instant since, Instant until) const {
    for (const std::size_t id : analyzer_.decisions_about(host)) {
      const DecisionFact& fact = analyzer_.facts.decisions[id];
      const bool wanted = std::find(kinds.begin(), kinds.end(), fact.decided.decision) != kinds.end();
      if (wanted && std::max(fact.stamp.at, fact.last) >= since && fact.stamp.at <= until) return id;
    }
    return std::nullopt;
  }

  void refine(const Wait& wait) {
    switch (wait.kind) {
      case WaitKind::topic_missing:
        if (wait.partition.topic == analyzer_.index.view.names().offsets_topic)
          explanation_.cause = Cause::no_offsets_topic;
        if (wait.partition.topic == analyzer_.index.view.names().transactions_topic)
          explanation_.cause = Cause::no_transactions_topic;
        return cite_topic_deletion(analyzer_, explanation_, wait.partition, at_);
      case WaitKind::failover:
      case WaitKind::no_leader:
        return refine_leadership(wait);
      case WaitKind::stale_leader:
        if (find(WaitKind::controller)) return;  // the former leader has not heard of its successor
        explanation_.cause = fault_ != nullptr || find(WaitKind::dead_connection) ? Cause::leader_silent_not_reset
                                                                                  : Cause::leader_changed;
        return;
      case WaitKind::rejected:
        return refine_rejection(wait);
      case WaitKind::session:
      case WaitKind::static_session:
        return refine_session(wait);
      case WaitKind::fetch_wait:
        if (wait.observed > 0) explanation_.cause = Cause::unknown;  // consume(n) waits, and not the broker
        return;
      case WaitKind::unreadable_record:
        return explanation_.append(explain_schema_failure(analyzer_, wait.host, at_));
      case WaitKind::share_lock_limit:
        if (wait.observed == 0) return;
        explanation_.detail = "reason.share.large-polls";
        return Analyzer::cite(explanation_, {explanation_.detail,
                                             {{"records", wait.observed},
                                              {"members", (wait.limit + wait.observed - 1) / wait.observed}}});
      case WaitKind::produce_quota:
      case WaitKind::fetch_quota:
      case WaitKind::request_quota:
        return Analyzer::cite(explanation_, describe_shared_quota(analyzer_.index, wait));
      case WaitKind::target_assignment:
      case WaitKind::share_joining:
        return refine_assignment(wait);
      case WaitKind::bandwidth:
        return cite_reassignment(wait);
      case WaitKind::listener:
        return refine_listener(wait);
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
    const PartitionRegistration* partition = analyzer_.index.registration(wait.partition, at_);
    if (partition == nullptr) return;
    const auto down = [&](BrokerId id) {
      // While the partition has a leader, a replica that is only cut off from others may still take over.
      const ImpairmentId outage = analyzer_.index.outage_of(analyzer_.index.host_of(id), at_, at_);
      return outage && (wait.kind == WaitKind::no_leader || ends_process(analyzer_.facts.impairments[*outage].kind));
    };
    if (partition->replicas.size() == 1) {
      explanation_.cause = Cause::only_one_copy;
      Analyzer::cite(explanation_, {"reason.one-replica", {{"partition", analyzer_.index.name(wait.partition)}}});
    } else if (std::all_of(partition->replicas.begin(), partition->replicas.end(), down)) {
      explanation_.cause = Cause::all_replicas_away;
      const auto outage_of = [&](BrokerId id) {
        return analyzer_.index.outage_of(analyzer_.index.host_of(id), at_, at_);
      };
      const auto began = [&](BrokerId id) { return analyzer_.facts.impairments[*outage_of(id)].begin.at; };
      // A replica that stopped after the last eligible one was already out of sync, so it could not have led anyway.
      Instant last = Instant::min();
      for (const auto* eligible : {&partition->isr, &partition->elr, &partition->last_known_elr})
        for (const BrokerId id : *eligible)
          if (outage_of(id)) last = std::max(last, began(id));
      for (const BrokerId id : partition->replicas)
        if (last == Instant::min() || began(id) <= last) analyzer_.cite(explanation_, outage_of(id));
      Analyzer::cite(explanation_, {"reason.all-replicas-down"});
    } else if (wait.kind == WaitKind::failover && fault_ != nullptr) {
      // The session timeout explains the wait only if the controller replaced the leader before the wait ended.
      const Instant deadline = std::min(later(fault_->end.at, Duration{wait.limit}), later(until_, 1s));
      if (!decision(wait.host, {Decision::broker_session_expired, Decision::broker_restarted}, fault_->begin.at,
                    deadline))
        explanation_.cause = Cause::leader_silent;
    }
    if (wait.kind == WaitKind::no_leader && fault_ != nullptr && fault_->entry &&
        analyzer_.index.view.scenario().timeline[*fault_->entry].is<verbs::RemoveBroker>())
      Analyzer::cite(explanation_, {"reason.not-reassigned", {{"partition", analyzer_.index.name(wait.partition)}}});
  }

  // The next heartbeat ends this wait, unless the assignment interval has not passed on the coordinator's wall clock.
  void refine_assignment(const Wait& wait) {
    const PartitionRegistration* partition = analyzer_.index.registration(
        analyzer_.facts.groups[static_cast<std::size_t>(wait.group)].offsets_partition, at_);
    if (wait.observed == 0 || partition == nullptr || until_ - at_ <= 2 * Duration{wait.limit}) return;
    // Each replica may have been the coordinator, and the time of an assignment outlives a failover.
    const auto& replicas = partition->replicas;
    std::vector<std::size_t> clocks;
    for (std::size_t id = 0; id < analyzer_.facts.impairments.size(); ++id)
      if (const Impairment& fault = analyzer_.facts.impairments[id];
          fault.kind == ImpairmentKind::wrong_clock && fault.begin.at <= at_ &&
          std::count(replicas.begin(), replicas.end(), analyzer_.index.host_fact(fault.host).broker) > 0)
        clocks.push_back(id);
    if (clocks.empty()) return;
    const auto own = std::find_if(clocks.rbegin(), clocks.rend(), [&](std::size_t id) {
      return analyzer_.index.host_fact(analyzer_.facts.impairments[id].host).broker == partition->leader;
    });
    explanation_ = {.cause = Cause::assignment_waits_for_wall_clock, .reasons = {{"reason.wall-clock"}}};
    analyzer_.cite(explanation_, own == clocks.rend() ? clocks.back() : *own);
  }

  void refine_rejection(const Wait& wait) {
    if (wait.error != ErrorCode::NOT_LEADER_OR_FOLLOWER) explanation_.cause = Cause::unknown;
    for (const FailureFact& failure : analyzer_.facts.failures) {
      if (failure.host != wait.host || failure.broker_error != wait.error || !failure.rejection) continue;
      if (failure.stamp.at > at_ + 1s || failure.last < at_ - 2s) continue;
      explanation_.cause = cause_of(analyzer_.facts, failure.rejection);
      if (explanation_.cause == Cause::record_too_large) explanation_.cause = Cause::batch_too_large;
      return analyzer_.cite_decision(explanation_, failure.rejection);
    }
  }

  // Cites a reassignment that is in progress on either end of a saturated link.
  void cite_reassignment(const Wait& wait) {
    for (const auto& [tp, partition] : analyzer_.facts.partitions) {
      const PartitionRegistration* registration =
          partition.changes.empty() ? nullptr : analyzer_.index.registration(tp, at_);
      if (registration == nullptr || registration->adding.empty() || !registration->leader.known()) continue;
      const auto on_link = [&](BrokerId broker) {
        return analyzer_.index.host_of(broker) == wait.host || analyzer_.index.host_of(broker) == wait.peer;
      };
      if (on_link(registration->leader) ||
          std::any_of(registration->adding.begin(), registration->adding.end(), on_link))
        return Analyzer::cite(explanation_, {"reason.reassignment", {{"partition", analyzer_.index.name(tp)}}});
    }
  }

  // A running librdkafka member can end its membership without telling the coordinator (L-37, L-46).
  void cite_abandoned_membership() {
    const Wait* session = find(WaitKind::session) ? find(WaitKind::session) : find(WaitKind::static_session);
    const Wait* wait = session != nullptr ? session : find(WaitKind::rejoin);
    if (wait == nullptr || (session != nullptr && fault_ != nullptr)) return;
    const ConsumerDriver* driver = analyzer_.index.view.consumer_driver(wait->host);
    if (driver == nullptr || !driver->member.config.client.is_librdkafka()) return;
    DecisionId latest;
    for (const std::size_t id : analyzer_.decisions_about(wait->host)) {
      const DecisionFact& fact = analyzer_.facts.decisions[id];
      const bool abandons = fact.decided.decision == Decision::client_session_expired ||
                            (session != nullptr && fact.decided.decision == Decision::poll_interval_exceeded);
      if (abandons && fact.stamp.at <= at_) latest = id;
    }
    if (!latest) return;
    const DecisionFact& fact = analyzer_.facts.decisions[*latest];
    if (session != nullptr) {
      explanation_.cause = cause_of(analyzer_.facts, latest);
      analyzer_.cite_decision(explanation_, latest);
      const bool expired = fact.decided.decision == Decision::client_session_expired;
      return Analyzer::cite(explanation_, {expired ? "reason.new-member-id" : "reason.no-leave"});
    }
    for (const RebalanceFact& rebalance : analyzer_.facts.groups[static_cast<std::size_t>(wait->group)].rebalances)
      if (fact.stamp.at < rebalance.end.at && rebalance.end.at <= at_) return;
    const Message described = analyzer_.index.describe_decision(latest);
    const MessageArgument* parts = described.find("parts");
    explanation_.evidence.insert(fact.stamp.event);
    explanation_.reasons.insert(explanation_.reasons.begin(), parts == nullptr ? described : parts->messages.front());
  }

  // A member that waits for nothing may have had an error from which it cannot recover.
  void cite_permanent_failure() {
    const Wait& last = analyzer_.wait(chain_.back());
    if (fault_ != nullptr || explanation_.cause != Cause::unknown || !has_host(last.kind)) return;
    for (const FailureFact& failure : analyzer_.facts.failures) {
      if (!failure.permanent || failure.host != last.host || failure.stamp.at > at_) continue;
      const ImpairmentId stop = analyzer_.index.outage_of(last.host, failure.stamp.at, at_);
      if (stop && ends_process(analyzer_.facts.impairments[*stop].kind)) continue;
      explanation_ = {.cause = Cause::fatal_client_error, .host = last.host, .lead = "reason.fatal-error"};
      Analyzer::cite(
          explanation_,
          {"reason.fatal-error",
           {{"host", analyzer_.index.name(last.host)}, {"exception", failure.exception}, {"at", failure.stamp.at}}},
          failure.stamp);
      return explanation_.append(explain_lost_group(analyzer_, failure));
    }
  }

  void refine_session(const Wait& wait) {
    if (fault_ == nullptr) return;
    if (wait.consumer_protocol && wait.kind == WaitKind::session && fault_->kind == ImpairmentKind::shut_down)
      Analyzer::cite(explanation_, {"reason.leave-not-stored"});
    const LeaderTerm* latest = nullptr;
    for (const LeaderTerm& term :
         analyzer_.index.partition_facts(analyzer_.facts.groups[static_cast<std::size_t>(wait.group)].offsets_partition)
             .terms)
      if (term.stamp > fault_->begin && term.stamp.at <= at_) latest = &term;
    // The new coordinator's timer matters only if the old one would have expired during this wait.
    if (latest != nullptr && until_ - fault_->begin.at > Duration{wait.limit})
      Analyzer::cite(explanation_, {"reason.session-restarted", {{"at", latest->stamp.at}}}, latest->stamp);
  }

  void refine_heartbeat(const Wait& wait) {
    if (wait.consumer_protocol) explanation_.cause = Cause::assigned_with_the_next_heartbeat;
    for (const RebalanceFact& rebalance : analyzer_.facts.groups[static_cast<std::size_t>(wait.group)].rebalances)
      if (rebalance.begin.at <= at_ && at_ <= rebalance.end.at && rebalance.member_reason &&
          analyzer_.facts.decisions[*rebalance.member_reason].decided.decision == Decision::rejoin_after_revoking) {
        explanation_.cause = Cause::two_step_hand_over;
        analyzer_.cite_decision(explanation_, rebalance.member_reason);
      }
  }

  // The coordinator removes a member whose listener outlasts the rebalance timeout.
  void refine_listener(const Wait& wait) {
    const DecisionId removal = decision(wait.host, {Decision::member_revocation_timed_out}, at_, kNever);
    if (!removal) return;
    const DecisionFact& fact = analyzer_.facts.decisions[*removal];
    if (!fact.activity || fact.activity_since > at_) return;
    explanation_.cause = Cause::revocation_timed_out;
    cite_without_activity(*removal);
  }

  // The chain has the member's activity already.
  void cite_without_activity(std::size_t id) {
    explanation_.evidence.insert(analyzer_.facts.decisions[id].stamp.event);
    const Message described = analyzer_.index.describe_decision(id);
    const MessageArgument* parts = described.find("parts");
    Analyzer::cite(explanation_, parts == nullptr ? described : parts->messages.front());
  }

  // A busy member is a different cause if the group waits for it or has removed it.
  void refine_application(const Wait& wait) {
    if (wait.kind == WaitKind::between_polls && (wait.limit == 0 || fault_ != nullptr))
      explanation_.cause = Cause::not_polling;
    if (wait.kind == WaitKind::processing && fault_ != nullptr)
      explanation_.cause = analyzer_.index.group_spec(analyzer_.index.host_fact(wait.host).spec).share()
                               ? Cause::share_member_slowed
                               : Cause::member_slowed;
    if (slow_record_of(wait).attempts > 0) explanation_.cause = Cause::slow_record;
    if (wait.kind == WaitKind::retrying_record) cite_failed_send(wait);
    const Wait* rejoin = find(WaitKind::rejoin);
    const bool reconciles = find(WaitKind::revocation) || find(WaitKind::reconciliation) ||
                            (rejoin != nullptr && rejoin->consumer_protocol && find(WaitKind::rebalance));
    const bool awaited = reconciles || find(WaitKind::rebalance);
    if (const Wait* root = find(WaitKind::consume); root != nullptr && !awaited && wait.kind == WaitKind::processing)
      cite_shared_prefetch_queue(analyzer_.index, *root, wait.host, at_, explanation_);
    if (awaited) {
      explanation_.cause =
          reconciles ? Cause::busy_member_delays_reconciliation : Cause::busy_member_holds_the_rebalance;
      if (const Wait* member = rejoin != nullptr ? rejoin : find(WaitKind::revocation))
        explanation_.detail = std::exchange(explanation_.lead, describe(*member).id());
    }
    for (const std::size_t id : analyzer_.decisions_about(wait.host)) {
      const DecisionFact& fact = analyzer_.facts.decisions[id];
      const Cause cause = cause_of(analyzer_.facts, id);
      if (!fact.activity || fact.activity_since > at_ || cause == Cause::unknown) continue;
      if (fact.stamp.at < at_ && !has_not_rejoined(wait.host, fact.stamp.at)) continue;
      if (fact.stamp.at >= at_ && !awaited && cause != Cause::poll_interval_exceeded) continue;
      explanation_.cause = cause;
      return cite_without_activity(id);
    }
  }

  // The member cannot send the record to a retry or dead letter topic. `peer` is then its producer.
  void cite_failed_send(const Wait& wait) {
    if (analyzer_.index.host_fact(wait.peer).process != wait.host || wait.peer == wait.host) return;
    const FailureFact* latest = nullptr;
    for (const FailureFact& failure : analyzer_.facts.failures)
      if (failure.host == wait.peer && failure.stamp.at <= at_ && !failure.exception.empty()) latest = &failure;
    if (latest == nullptr) return;
    Analyzer::cite(explanation_, {"reason.forward-fails", {{"exception", latest->exception}}}, latest->stamp);
    analyzer_.cite_decision(explanation_, latest->rejection ? latest->rejection : latest->decision);
  }

  bool has_not_rejoined(HostIndex member, Instant removed) const {
    const GroupHistory* group =
        analyzer_.index.view.history().group(analyzer_.index.group_spec(analyzer_.index.host_fact(member).spec).name);
    const auto history = group->members.find(member);
    if (history == group->members.end()) return true;
    return std::none_of(history->second.joins.begin(), history->second.joins.end(),
                        [&](const JoinStepChange& join) { return join.at > removed && join.at <= at_; });
  }

  void blame_fault() {
    using enum ImpairmentKind;
    const ImpairmentKind kind = fault_->cause ? analyzer_.facts.impairments[*fault_->cause].kind : fault_->kind;
    const bool weak = explanation_.cause == Cause::unknown || explanation_.cause == Cause::far_away ||
                      explanation_.cause == Cause::one_round_trip_at_a_time ||
                      explanation_.cause == Cause::small_fetches ||
                      explanation_.cause == Cause::commit_for_each_record || explanation_.cause == Cause::full_links;
    const bool is_client_fault = !analyzer_.index.host_fact(fault_->host).is_server();
    if (kind == disk_full) explanation_.cause = Cause::disk_full;
    if (kind == disk_failed && explanation_.cause != Cause::only_one_copy) explanation_.cause = Cause::disk_failed;
    if (kind == exited) return blame_exit();
    if (explanation_.cause == Cause::dead_member_until_session_ends && !ends_process(kind))
      return blame_silent_member();
    if (kind == slow_link && find(WaitKind::committing)) explanation_.cause = Cause::commit_for_each_record;
    if (kind == slow_link && explanation_.cause == Cause::commit_for_each_record) return;
    if (!weak || kind == disk_full || kind == disk_failed) return;
    if (kind == lossy_link) {
      explanation_.cause = Cause::lossy_link;
    } else if (kind == slow_link || kind == narrow_link) {
      const bool thin = kind == narrow_link && analyzer_.index.host_fact(fault_->host).kind == HostFact::Kind::consumer;
      explanation_.cause = thin ? Cause::thin_link : Cause::slow_on_the_way;
    } else if (is_process_outage(kind)) {
      explanation_.cause = is_client_fault ? Cause::client_not_running : Cause::broker_unavailable;
      if (const Wait* request = find(WaitKind::request);
          request != nullptr && !is_client_fault && explanation_.reasons.size() == 1)
        explanation_.reasons.insert(
            explanation_.reasons.begin(),
            Message{"reason.request",
                    {{"host", analyzer_.index.name(request->host)}, {"peer", analyzer_.index.name(request->peer)}}});
    } else if (blocks_messages(kind)) {
      explanation_.cause =
          is_client_fault && fault_->links.size() > 2 ? Cause::client_cut_off : Cause::leader_out_of_reach;
    }
    if (find(WaitKind::coordinator) && !is_client_fault && blocks_messages(kind))
      explanation_.cause = Cause::coordinator_unavailable;
  }

  void blame_silent_member() {
    const DecisionId expiry =
        decision(*explanation_.host, {Decision::member_session_expired}, fault_->begin.at, later(fault_->end.at, 10s));
    if (expiry)
      explanation_.cause = Cause::session_expired_while_alive;
    else
      explanation_.cause = fault_->kind == ImpairmentKind::frozen ? Cause::client_not_running : Cause::client_cut_off;
  }

  void blame_exit() {
    explanation_.host = fault_->host;
    for (auto failure = analyzer_.facts.failures.rbegin(); failure != analyzer_.facts.failures.rend(); ++failure) {
      if (failure->host != fault_->host || !failure->fatal || failure->stamp.at > fault_->begin.at) continue;
      const Cause rejection = cause_of(analyzer_.facts, failure->rejection);
      const bool not_admitted = rejection == Cause::group_is_full || rejection == Cause::instance_id_not_released ||
                                rejection == Cause::migration_not_allowed;
      explanation_.cause = not_admitted ? rejection : Cause::reader_ended;
      Analyzer::cite(explanation_, {"reason.uncaught", {{"exception", failure->exception}}}, failure->stamp);
      if (is_schema_error(failure->error)) {
        explanation_.cause = Cause::unknown;
        return explanation_.append(explain_schema_failure(analyzer_, failure->host, fault_->begin.at));
      }
      if (failure->error == ErrorCode::CORRUPT_MESSAGE) return analyzer_.cite_damage(explanation_, *failure);
      return analyzer_.cite_decision(explanation_, failure->rejection ? failure->rejection : failure->decision);
    }
    if (const Message record = failing_record(analyzer_, fault_->host)) {
      explanation_.cause = Cause::ended_by_a_record;
      Analyzer::cite(explanation_, record);
    }
  }

  const Analyzer& analyzer_;
  WaitChain chain_;
  Instant at_, until_;
  DecisionId throttle_;
  bool abandoned_ = false;     // the chain ends in a transaction that nothing will end
  ImpairmentId leader_fault_;  // it takes the place of the chain's end
  const Impairment* fault_ = nullptr;
  Explanation explanation_;
};

}  // namespace

Message failing_record(const Analyzer& analyzer, HostIndex member) {
  const HostFact& host_fact = analyzer.index.host_fact(analyzer.index.host_fact(member).process);
  if (host_fact.kind != HostFact::Kind::consumer) return {};
  Message record;
  for (const auto& [key, incident] :
       analyzer.index.view.history().group(analyzer.index.group_spec(host_fact.spec).name)->work) {
    if (key.first != WorkAct::crashed && key.first != WorkAct::closed) continue;
    if (record || incident.distinct > 1) return {"reason.failing-record"};
    record = {"reason.failing-offset",
              {{"offset", incident.offset.value()}, {"partition", analyzer.index.name(key.second)}}};
  }
  return record;
}

Explanation explain_chain(const Analyzer& analyzer, const WaitChain& chain, Instant at, Instant until) {
  return ChainAnalysis{analyzer, chain, at, until}.explain();
}

}  // namespace kafkasim::sim
