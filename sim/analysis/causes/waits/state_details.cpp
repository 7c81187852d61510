// Looks up the events and constants that belong to the state of a wait. Some of them stand for a more exact cause.
#include <algorithm>

#include "core/protocol/metadata_records.hpp"
#include "sim/analysis/causes/operations/quotas.hpp"
#include "sim/analysis/causes/operations/schemas.hpp"
#include "sim/analysis/causes/prefetch_order.hpp"
#include "sim/analysis/causes/waits/chain_facts.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

class StateDetails {
 public:
  explicit StateDetails(const ChainFacts& facts)
      : facts_{facts}, analyzer_{facts.analyzer}, index_{facts.analyzer.index}, wait_{*facts.state}, at_{facts.at} {}

  Explanation find() {
    using enum WaitKind;
    const WaitKind kind = wait_.kind;
    if (kind == topic_missing) cite_topic_deletion(analyzer_, found_, wait_.partition, at_);
    if (kind == failover || kind == no_leader) add_replicas();
    if (kind == rejected) add_rejection();
    if (kind == session || kind == static_session) add_session();
    if (kind == unreadable_record) add_schema();
    if (kind == share_lock_limit && wait_.observed > 0) add_large_polls();
    if (kind == produce_quota || kind == fetch_quota || kind == request_quota)
      Analyzer::cite(found_, describe_shared_quota(index_, wait_));
    if (kind == bandwidth) add_reassignment();
    if (kind == listener) add_revocation_timeout();
    if (kind == heartbeat) add_second_round();
    if (kind == retrying_record) add_failed_send();
    if (facts_.is_busy()) add_busy_member();
    if (kind == processing && facts_.has_fault(ImpairmentKind::slow_processing) && facts_.fault->end.at <= at_)
      Analyzer::cite(found_, {"reason.polled-while-slow", {{"at", facts_.fault->end.at}}});
    return found_;
  }

 private:
  const GroupFacts& group() const { return analyzer_.facts.groups[static_cast<std::size_t>(wait_.group)]; }

  void add_replicas() {
    const PartitionRegistration* partition = index_.served_registration(wait_.partition, at_);
    if (partition == nullptr) return;
    const auto outage_of = [&](BrokerId id) { return index_.outage_of(index_.host_of(id), at_, at_); };
    const auto is_down = [&](BrokerId id) {
      // While the partition has a leader, a replica that is only cut off from others may still take over.
      const ImpairmentId outage = outage_of(id);
      return outage && (wait_.kind == WaitKind::no_leader || ends_process(analyzer_.facts.impairments[*outage].kind));
    };
    if (partition->replicas.size() == 1) {
      found_.cause = Cause::only_one_copy;
      Analyzer::cite(found_, {"reason.one-replica", {{"partition", index_.name(wait_.partition)}}});
    } else if (std::all_of(partition->replicas.begin(), partition->replicas.end(), is_down)) {
      found_.cause = Cause::all_replicas_away;
      const auto began = [&](BrokerId id) { return analyzer_.facts.impairments[*outage_of(id)].begin.at; };
      // A replica that stopped after the last eligible one was already out of sync, so it could not have led anyway.
      Instant last = Instant::min();
      for (const auto* eligible : {&partition->isr, &partition->elr, &partition->last_known_elr})
        for (const BrokerId id : *eligible)
          if (outage_of(id)) last = std::max(last, began(id));
      for (const BrokerId id : partition->replicas)
        if (last == Instant::min() || began(id) <= last) analyzer_.cite(found_, outage_of(id));
      Analyzer::cite(found_, {"reason.all-replicas-down"});
    } else if (wait_.kind == WaitKind::no_leader) {
      add_last_isr();
    }
    if (wait_.kind == WaitKind::no_leader && facts_.fault != nullptr && facts_.fault->entry &&
        index_.view.scenario().timeline[*facts_.fault->entry].is<verbs::RemoveBroker>())
      Analyzer::cite(found_, {"reason.not-reassigned", {{"partition", index_.name(wait_.partition)}}});
  }

  void add_last_isr() {
    const PartitionFact* loss = nullptr;
    for (const PartitionFact& fact : index_.partition_facts(wait_.partition).changes)
      if (fact.stamp.at <= at_ && fact.change.before.leader.known()) loss = &fact;
    if (loss == nullptr) return;
    std::vector<HostIndex> hosts;
    for (const BrokerId id : loss->change.before.isr)
      if (!index_.outage_of(hosts.emplace_back(index_.host_of(id)), at_, at_)) return;
    Message clause{"reason.last-isr-unavailable",
                   {{"brokers", index_.names(hosts)}, {"partition", index_.name(wait_.partition)}}};
    const auto& topics = index_.view.metadata().topics;
    if (const auto topic = topics.find(wait_.partition.topic);
        topic != topics.end() && !topic->second.unclean_leader_election_enable && !alters_settings(index_))
      clause.set({"unclean", "false"});
    Analyzer::cite(found_, clause, loss->stamp);
  }

  // A series of failures keeps only its first decision, which can be about another partition or leader.
  DecisionId own_rejection(std::size_t first) const {
    const std::vector<DecisionFact>& decisions = analyzer_.facts.decisions;
    const DecisionFact& known = decisions[first];
    if (!known.decided.partition.topic.known()) return first;
    DecisionId latest;
    for (const std::size_t id : analyzer_.decisions_about(known.subject.value_or(wait_.peer)))
      if (const DecisionFact& fact = decisions[id]; id >= first && fact.stamp.at <= at_ && fact.host == wait_.peer &&
                                                    fact.decided.decision == known.decided.decision &&
                                                    fact.decided.partition == wait_.partition)
        latest = id;
    return latest;
  }

  void add_rejection() {
    for (const FailureFact& failure : analyzer_.facts.failures) {
      if (failure.host != wait_.host || failure.broker_error != wait_.error || !failure.rejection) continue;
      if (failure.stamp.at > at_ + 1s || failure.last < at_ - 2s) continue;
      const Cause cause = cause_of(analyzer_.facts, failure.rejection);
      found_.cause = cause == Cause::record_too_large ? Cause::batch_too_large : cause;
      return analyzer_.cite_decision(found_, own_rejection(*failure.rejection));
    }
  }

  void add_session() {
    const Impairment* fault = facts_.fault;
    if (fault == nullptr) return;
    if (wait_.consumer_protocol && wait_.kind == WaitKind::session && fault->kind == ImpairmentKind::shut_down)
      Analyzer::cite(found_, {"reason.leave-not-stored"});
    const LeaderTerm* latest = nullptr;
    for (const LeaderTerm& term : index_.partition_facts(group().offsets_partition).terms)
      if (term.stamp > fault->begin && term.stamp.at <= at_) latest = &term;
    // The new coordinator's timer matters only if the old one would have expired during this wait.
    if (latest != nullptr && facts_.until - fault->begin.at > Duration{wait_.limit})
      Analyzer::cite(found_, {"reason.session-restarted", {{"at", latest->stamp.at}}}, latest->stamp);
  }

  void add_schema() {
    found_.cause = Cause::schema_unreadable;
    found_.append(explain_schema_failure(analyzer_, wait_.host, at_));
  }

  void add_large_polls() {
    Analyzer::cite(found_,
                   {"reason.share.large-polls",
                    {{"records", wait_.observed}, {"members", (wait_.limit + wait_.observed - 1) / wait_.observed}}});
    found_.emphasize(found_.steps.back().clause);
  }

  // A reassignment that is in progress on either end of a saturated link.
  void add_reassignment() {
    for (const auto& [tp, partition] : analyzer_.facts.partitions) {
      const PartitionRegistration* registration =
          partition.changes.empty() ? nullptr : index_.served_registration(tp, at_);
      if (registration == nullptr || registration->adding.empty() || !registration->leader.known()) continue;
      const auto on_link = [&](BrokerId broker) {
        return index_.host_of(broker) == wait_.host || index_.host_of(broker) == wait_.peer;
      };
      if (on_link(registration->leader) ||
          std::any_of(registration->adding.begin(), registration->adding.end(), on_link))
        return Analyzer::cite(found_, {"reason.reassignment", {{"partition", index_.name(tp)}}});
    }
  }

  // The coordinator removes a member whose listener outlasts the rebalance timeout.
  void add_revocation_timeout() {
    const DecisionId removal = facts_.decision(wait_.host, {Decision::member_revocation_timed_out}, at_, kNever);
    if (!removal) return;
    const DecisionFact& fact = analyzer_.facts.decisions[*removal];
    if (!fact.activity || fact.activity_since > at_) return;
    found_.cause = Cause::revocation_timed_out;
    analyzer_.cite_decision_alone(found_, *removal);
  }

  void add_second_round() {
    for (const RebalanceFact& rebalance : group().rebalances)
      if (rebalance.begin.at <= at_ && at_ <= rebalance.end.at && rebalance.member_reason &&
          analyzer_.facts.decisions[*rebalance.member_reason].decided.decision == Decision::rejoin_after_revoking) {
        found_.cause = Cause::two_step_hand_over;
        analyzer_.cite_decision(found_, rebalance.member_reason);
      }
  }

  // The member cannot send the record to a retry or dead letter topic. `peer` is then its producer.
  void add_failed_send() {
    if (index_.host_fact(wait_.peer).process != wait_.host || wait_.peer == wait_.host) return;
    const FailureFact* latest = nullptr;
    for (const FailureFact& failure : analyzer_.facts.failures)
      if (failure.host == wait_.peer && failure.stamp.at <= at_ && !failure.exception.empty()) latest = &failure;
    if (latest == nullptr) return;
    Analyzer::cite(found_, {"reason.forward-fails", {{"exception", latest->exception}}}, latest->stamp);
    analyzer_.cite_decision(found_, latest->rejection ? latest->rejection : latest->decision);
  }

  // The order of its prefetch queue, and the decision that removes the member while it is busy.
  void add_busy_member() {
    const bool awaited = facts_.reconciles() || facts_.find(WaitKind::rebalance) != nullptr;
    if (const Wait* root = facts_.find(WaitKind::consume);
        root != nullptr && !awaited && wait_.kind == WaitKind::processing)
      cite_shared_prefetch_queue(index_, *root, wait_.host, at_, found_);
    for (const std::size_t id : analyzer_.decisions_about(wait_.host)) {
      const DecisionFact& fact = analyzer_.facts.decisions[id];
      const Cause cause = cause_of(analyzer_.facts, id);
      if (!fact.activity || fact.activity_since > at_ || cause == Cause::unknown) continue;
      if (fact.stamp.at < at_ && has_rejoined(fact.stamp.at)) continue;
      if (fact.stamp.at >= at_ && !awaited && cause != Cause::poll_interval_exceeded && !fact.silent_while_busy)
        continue;
      found_.cause = cause;
      analyzer_.cite_decision_alone(found_, id);
      const DecisionId leave = facts_.decision(wait_.host, {Decision::member_left}, fact.stamp.at, fact.stamp.at + 1s);
      if (leave && fact.decided.decision == Decision::poll_interval_exceeded)
        found_.steps.back().clause.set({"left", analyzer_.facts.decisions[*leave].stamp.at});
      return;
    }
  }

  bool has_rejoined(Instant removed) const {
    const GroupHistory* members =
        index_.view.history().group(index_.group_spec(index_.host_fact(wait_.host).spec).name);
    const auto member = members->members.find(wait_.host);
    return member != members->members.end() &&
           std::any_of(member->second.joins.begin(), member->second.joins.end(),
                       [&](const JoinStepChange& join) { return join.at > removed && join.at <= at_; });
  }

  const ChainFacts& facts_;
  const Analyzer& analyzer_;
  const FactIndex& index_;
  const Wait& wait_;
  Instant at_;
  Explanation found_;
};

}  // namespace

bool alters_settings(const FactIndex& index) {
  for (const Entry& entry : index.view.scenario().timeline)
    if (entry.is<verbs::AlterConfig>()) return true;
  return false;
}

Explanation details_of_state(const ChainFacts& facts) { return StateDetails{facts}.find(); }

// The next heartbeat ends this wait, unless the assignment interval has not passed on the coordinator's wall clock.
Explanation wall_clock_of(const ChainFacts& facts) {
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
        std::count(partition->replicas.begin(), partition->replicas.end(), broker_of(id)) > 0)
      clocks.push_back(id);
  if (clocks.empty()) return {};
  const auto own =
      std::find_if(clocks.rbegin(), clocks.rend(), [&](std::size_t id) { return broker_of(id) == partition->leader; });
  Explanation explanation{.cause = Cause::assignment_waits_for_wall_clock, .steps = {{"reason.wall-clock"}}};
  facts.analyzer.cite(explanation, own == clocks.rend() ? clocks.back() : *own);
  return explanation;
}

}  // namespace kafkasim::sim
