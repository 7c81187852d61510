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
    if (kind == session && wait_.consumer_protocol && facts_.has_fault(ImpairmentKind::shut_down))
      Analyzer::cite(found_, {"reason.leave-not-stored"});
    if (facts_.abandoned) Analyzer::cite(found_, {"reason.never-ended"});
    if (kind == unreadable_record) add_schema();
    if (kind == share_lock_limit && wait_.observed > 0) add_large_polls();
    if (kind == produce_quota || kind == fetch_quota || kind == request_quota)
      Analyzer::cite(found_, describe_shared_quota(index_, wait_));
    if (kind == bandwidth) add_reassignment();
    if (kind == listener) add_revocation_timeout();
    if (kind == heartbeat) add_second_round();
    if (kind == retrying_record) add_failed_send();
    if (facts_.is_busy()) add_busy_member();
    return found_;
  }

 private:
  const GroupFacts& group() const { return analyzer_.facts.groups[static_cast<std::size_t>(wait_.group)]; }

  void add_replicas() {
    found_ = unavailable_replicas(analyzer_, wait_.partition, at_, wait_.kind == WaitKind::failover);
    if (wait_.kind == WaitKind::no_leader && facts_.fault != nullptr && facts_.fault->entry &&
        index_.view.scenario().timeline[*facts_.fault->entry].is<verbs::RemoveBroker>())
      Analyzer::cite(found_, {"reason.not-reassigned", {{"partition", index_.name(wait_.partition)}}});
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

  void add_schema() {
    found_.cause = Cause::schema_unreadable;
    found_.append(explain_schema_failure(analyzer_, wait_.host, at_));
  }

  void add_large_polls() {
    Analyzer::cite(found_,
                   {"reason.share.large-polls",
                    {{"records", wait_.observed}, {"members", (wait_.limit + wait_.observed - 1) / wait_.observed}}});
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
      if (on_link(registration->leader) || std::ranges::any_of(registration->adding, on_link))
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
          analyzer_.facts.decisions[*rebalance.member_reason].decided.decision == Decision::rejoin_after_revoking)
        found_.cause = Cause::two_step_hand_over;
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
      return;
    }
  }

  bool has_rejoined(Instant removed) const {
    const GroupHistory* members =
        index_.view.history().group(index_.group_spec(index_.host_fact(wait_.host).spec).name);
    const auto member = members->members.find(wait_.host);
    return member != members->members.end() &&
           std::ranges::any_of(member->second.joins,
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

Explanation unavailable_replicas(const Analyzer& analyzer, TopicPartition tp, Instant at, bool has_leader) {
  const FactIndex& index = analyzer.index;
  const PartitionRegistration* partition = index.served_registration(tp, at);
  const auto outage_of = [&](BrokerId id) { return index.outage_of(index.host_of(id), at, at); };
  const auto is_down = [&](BrokerId id) {
    // While the partition has a leader, a replica that is only cut off from others may still take over.
    const ImpairmentId outage = outage_of(id);
    return outage && (!has_leader || ends_process(analyzer.facts.impairments[*outage].kind));
  };
  if (partition != nullptr && partition->replicas.size() == 1) return {.cause = Cause::only_one_copy};
  if (partition == nullptr || !std::ranges::all_of(partition->replicas, is_down))
    return {.cause = has_leader ? Cause::unknown : Cause::last_in_sync_replica_away};
  const auto began = [&](BrokerId id) { return analyzer.facts.impairments[*outage_of(id)].begin.at; };
  // A replica that stopped after the last eligible one was already out of sync, so it could not have led anyway.
  Instant last = Instant::min();
  for (const auto* eligible : {&partition->isr, &partition->elr, &partition->last_known_elr})
    for (const BrokerId id : *eligible)
      if (outage_of(id)) last = std::max(last, began(id));
  Explanation explanation{.cause = Cause::all_replicas_away};
  for (const BrokerId id : partition->replicas)
    if (last == Instant::min() || began(id) <= last) analyzer.cite(explanation, outage_of(id));
  return explanation;
}

}  // namespace kafkasim::sim
