#include "sim/analysis/story/reactions.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/analysis/story/narration.hpp"
#include "sim/analysis/story/reaction_causes.hpp"
#include "sim/record/result/result.hpp"
#include "sim/record/result/steps/step.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kLateSwitchDelay = 2s;  // after the election

class ReactionList {
 public:
  ReactionList(const FactIndex& index, const Result& result)
      : index_{index}, facts_{index.facts}, result_{result}, causes_{index} {}

  std::vector<ClusterReaction> list() && {
    for (const auto& [tp, partition] : facts_.partitions)
      if (!index_.view.names().is_internal(tp.topic)) add_partition(tp, partition.changes);
    add_full_isrs();
    add_controllers();
    for (std::size_t group = 0; group < facts_.groups.size(); ++group) {
      const std::string& name = index_.group_spec(static_cast<std::int32_t>(group)).name;
      add_coordinators(name, facts_.groups[group].offsets_partition);
      if (const GroupFigures* figures = find_figures(result_.groups, name))
        add_rebalances(name, facts_.groups[group], *figures);
    }
    add_client_failures();
    for (const Finding& finding : result_.findings)
      if (finding.weight > 0 && finding.to != kNever &&
          (finding.kind == SymptomKind::lost || finding.kind == SymptomKind::outage))
        for (const TopicPartition tp : finding.partitions) add_late_switch(finding, tp);
    stable_order(found_, [](const ClusterReaction& a, const ClusterReaction& b) { return a.at < b.at; });
    return merged_partitions();
  }

 private:
  const std::string& name_of(HostIndex host) const { return index_.host_fact(host).name; }
  std::string name_of(BrokerId broker) const { return broker.known() ? name_of(index_.host_of(broker)) : ""; }
  Decision kind_of(DecisionId id) const { return id ? facts_.decisions[*id].decided.decision : Decision::none; }

  bool has_decision(const PartitionFact& fact, Decision wanted) const {
    return std::ranges::any_of(fact.decisions, [&](std::size_t id) { return kind_of(id) == wanted; });
  }

  ReactionCause fault_of_leader(const PartitionFact& fact) const {
    const BrokerId former = fact.change.before.leader;
    return former.known() ? causes_.fault_of(index_.host_of(former), fact.decisions) : ReactionCause{};
  }

  // The controller can elect a broker that is down but not yet fenced.
  bool is_down(BrokerId broker, Instant at) const {
    const ImpairmentId outage = index_.outage_of(index_.host_of(broker), at, at);
    return outage && ends_process(facts_.impairments[*outage].kind) &&
           facts_.impairments[*outage].kind != ImpairmentKind::shut_down;
  }

  // `offline` is the latest change that left the partition without a leader, or null.
  ReactionKind kind_of_election(const PartitionFact& fact, const PartitionFact* offline) const {
    const BrokerId leader = fact.change.after.leader;
    if (!leader.known()) return ReactionKind::no_leader;
    // Kafka counts the election of the last known leader as unclean, even if unclean elections are disabled.
    if (offline != nullptr && offline->change.before.leader == leader) return ReactionKind::leader_returns;
    if (has_decision(fact, Decision::preferred_election)) return ReactionKind::preferred_election;
    if (fact.change.unclean) return ReactionKind::unclean_election;
    return is_down(leader, fact.stamp.at) ? ReactionKind::no_leader : ReactionKind::election;
  }

  ReactionCause cause_of_election(const PartitionFact& fact, const PartitionFact* offline) const {
    const PartitionChanged& change = fact.change;
    if (has_decision(fact, Decision::requested_election))
      return causes_.election_request(change.partition, change.unclean, fact.stamp.at);
    if (offline != nullptr && change.after.leader.known() &&
        (has_decision(fact, Decision::broker_unfenced) || has_decision(fact, Decision::broker_registered)))
      return causes_.return_of(index_.host_of(change.after.leader), offline->stamp.at, fact.stamp.at);
    const ReactionCause fault = fault_of_leader(fact);
    return !fault && has_decision(fact, Decision::reassignment_completed)
               ? causes_.reassignment_request(change.partition, fact.stamp.at)
               : fault;
  }

  void add_partition(TopicPartition tp, const std::vector<PartitionFact>& changes) {
    const PartitionFact* offline = nullptr;
    std::size_t full_size = 0;
    bool is_shrunk = false;
    for (const PartitionFact& fact : changes) {
      const PartitionRegistration &before = fact.change.before, &after = fact.change.after;
      const Instant at = fact.stamp.at;
      const bool is_planned = before.replicas.empty() || has_decision(fact, Decision::reassignment_completed) ||
                              has_decision(fact, Decision::reassignment_cancelled);
      if (before.replicas.empty()) {
        offline = nullptr;
      } else if (before.leader != after.leader) {
        found_.push_back({kind_of_election(fact, offline),
                          at,
                          cause_of_election(fact, offline),
                          name_of(after.leader),
                          name_of(before.leader),
                          "",
                          {index_.name(tp)}});
        offline = after.leader.known() ? nullptr : &fact;
      }
      if (has_decision(fact, Decision::reassignment_completed))
        found_.push_back(
            {ReactionKind::reassigned, at, causes_.reassignment_request(tp, at), "", "", "", {index_.name(tp)}});
      if (is_planned || full_size == 0) full_size = (is_planned ? after : before).isr.size();
      const bool shrinks = !is_planned && add_isr_shrinks(fact);
      const bool is_short = after.isr.size() < full_size;
      if (is_shrunk ? !is_short : is_short && shrinks && full_size > 1) {
        is_shrunk = !is_shrunk;
        shrunk_isrs_[at] += is_shrunk ? 1 : -1;
      }
    }
  }

  // Returns whether a broker has left the ISR.
  bool add_isr_shrinks(const PartitionFact& fact) {
    const std::size_t known = found_.size();
    for (const BrokerId broker : fact.change.before.isr)
      if (!std::ranges::contains(fact.change.after.isr, broker))
        found_.push_back({ReactionKind::isr_shrink,
                          fact.stamp.at,
                          causes_.fault_of(index_.host_of(broker), fact.decisions),
                          name_of(broker),
                          "",
                          "",
                          {index_.name(fact.change.partition)}});
    return found_.size() > known;
  }

  // The cluster is back in sync when every ISR that shrank has its size again.
  void add_full_isrs() {
    std::int64_t shrunk = 0;
    for (const auto& [at, difference] : shrunk_isrs_) {
      shrunk += difference;
      INVARIANT(shrunk >= 0, "only an ISR that has shrunk gets its size again");
      if (shrunk == 0 && difference < 0) found_.push_back({ReactionKind::in_sync, at});
    }
  }

  void add_controllers() {
    const std::vector<ControllerFact>& terms = index_.control().controllers;
    for (std::size_t i = 1; i < terms.size(); ++i)
      if (terms[i].host != terms[i - 1].host)
        found_.push_back({ReactionKind::controller, terms[i].stamp.at,
                          causes_.fault(takeover_fault(index_, terms[i - 1], terms[i])), name_of(terms[i].host),
                          name_of(terms[i - 1].host)});
  }

  void add_coordinators(const std::string& group, TopicPartition offsets) {
    BrokerId former;
    for (const PartitionFact& fact : index_.partition_facts(offsets).changes) {
      if (fact.change.before.leader.known()) former = fact.change.before.leader;
      if (const BrokerId leader = fact.change.after.leader; leader.known() && former.known() && leader != former)
        found_.push_back(
            {ReactionKind::coordinator, fact.stamp.at, fault_of_leader(fact), name_of(leader), name_of(former), group});
    }
  }

  // `since` is the start of the previous rebalance that the member triggered.
  ReactionCause cause_of_trigger(const RebalanceFact& rebalance, std::size_t id, Instant since) const {
    const DecisionFact& trigger = facts_.decisions[id];
    const HostIndex member = *trigger.subject;
    const Instant at = trigger.stamp.at;
    if (trigger.decided.decision == Decision::member_joined) {
      // After a restart, the group can still wait for the session of the member's former process to expire.
      const ReactionCause fault = causes_.fault_of(member, rebalance.removed);
      return fault ? fault : causes_.return_of(member, since, at);
    }
    if (trigger.impairment) return causes_.fault(trigger.impairment);
    const DecisionId own = id == rebalance.trigger ? rebalance.member_reason : std::nullopt;
    if (kind_of(own) == Decision::poll_interval_exceeded) return causes_.fault(facts_.decisions[*own].impairment);
    if (trigger.decided.decision == Decision::member_left)
      return causes_.call_of(member, verbs::Unsubscribe::kVerb, since, at);
    if (trigger.decided.decision == Decision::member_subscription_changed ||
        kind_of(own) == Decision::rejoin_for_subscription)
      return causes_.call_of(member, verbs::Subscribe::kVerb, since, at);
    return {};
  }

  // A rebalance has one cause: that of the first member whose join or removal has one.
  ReactionCause cause_of_rebalance(const RebalanceFact& rebalance) {
    std::vector<std::size_t> triggers = rebalance.removed;
    triggers.append_range(rebalance.later_triggers);
    if (rebalance.trigger) triggers.push_back(*rebalance.trigger);
    std::ranges::sort(triggers);
    ReactionCause cause;
    for (const std::size_t id : triggers)
      if (const std::optional<HostIndex> member = facts_.decisions[id].subject) {
        const Instant since = std::exchange(last_triggers_[*member], rebalance.begin.at);
        if (!cause) cause = cause_of_trigger(rebalance, id, since);
      }
    return cause;
  }

  // The time at which the rebalance is complete and its partitions have their consumers.
  static Instant completion_of(const RebalanceFigures& rebalance) {
    Instant end = rebalance.span.end;
    for (const auto& [partition, pause] : rebalance.pauses)
      if (pause.end != kNever && rebalance.members > 0) end = std::max(end, pause.end);
    return end == kNever ? rebalance.span.begin : end;
  }

  void add_rebalances(const std::string& group, const GroupFacts& facts, const GroupFigures& figures) {
    const StartUpFigures* start_up = find_figures(result_.start_ups, group);
    const Instant start_up_end = start_up != nullptr && start_up->is_separate() ? start_up->end : kStart;
    bool has_first_round = false;  // the last element of found_ is the previous rebalance
    auto next = facts.rebalances.begin();
    for (std::size_t i = 1; i < figures.rebalances.size(); ++i) {
      const RebalanceFigures& rebalance = figures.rebalances[i];
      while (next != facts.rebalances.end() && next->begin.at < rebalance.span.begin) ++next;
      // The facts lack the rebalances of a former coordinator, which can remove all members from its outdated group.
      const RebalanceFact* fact =
          next != facts.rebalances.end() && next->begin.at == rebalance.span.begin ? &*next++ : nullptr;
      const ReactionKind kind = rebalance.span.end == kNever ? ReactionKind::unfinished_rebalance
                                : rebalance.members == 0     ? ReactionKind::empty_group
                                                             : ReactionKind::rebalance;
      if (kind == ReactionKind::empty_group && (fact == nullptr || fact->members > 0)) continue;
      // The second round of a cooperative rebalance completes the first.
      const bool continues = fact != nullptr && kind_of(fact->member_reason) == Decision::rejoin_after_revoking;
      if (continues && has_first_round) {
        found_.back().kind = kind;
        found_.back().at = completion_of(rebalance);
        continue;
      }
      const ReactionCause cause = fact == nullptr ? ReactionCause{} : cause_of_rebalance(*fact);
      has_first_round = cause || (!continues && rebalance.span.begin >= start_up_end);
      if (!has_first_round) continue;
      // An unfinished rebalance has the time of its start, unless a later removal is its first known cause.
      const Instant at = std::max(completion_of(rebalance), cause ? cause.at : kStart);
      found_.push_back({kind, at, cause, "", "", group});
    }
  }

  void add_client_failures() {
    for (const auto& [producer, facts] : facts_.producers)
      for (const AbortFact& abort : facts.aborts)
        if (abort.by != AbortFact::By::producer && abort.by != AbortFact::By::admin_marker)
          found_.push_back({ReactionKind::transaction_abort, abort.stamp.at, {}, name_of(producer)});
    for (const FailureFact& failure : facts_.failures)
      if (const HostFact& host = index_.host_fact(failure.host); failure.fatal)
        found_.push_back({ReactionKind::client_stops,
                          failure.last,
                          {},
                          host.name,
                          "",
                          host.kind == HostFact::Kind::consumer ? index_.group_spec(host.spec).name : host.name});
  }

  // The last acknowledgements of the finding's producer that reach into [from, to], or null. See AckSpan::stale.
  const AckSpan* last_acks(const Finding& finding, TopicPartition tp, Instant from, Instant to, bool stale) const {
    const AckSpan* last = nullptr;
    for (const auto& [host, facts] : facts_.producers)
      if (name_of(host) == finding.client && facts.acks.contains(tp))
        for (const AckSpan& acks : facts.acks.find(tp)->second)
          if (acks.stale == stale && acks.first.at <= to && acks.last >= from) last = &acks;
    return last;
  }

  // The former leader that the producer used until about the end of the finding, if it then wrote to another broker.
  std::optional<HostIndex> left_leader(const Finding& finding, TopicPartition tp) const {
    const Instant shortly_before = finding.to - kLateSwitchDelay;
    const AckSpan* former = nullptr;
    if (finding.kind == SymptomKind::lost) former = last_acks(finding, tp, shortly_before, finding.to, true);
    for (const FindingStep& step : finding.causes)
      if ((step.cause == Cause::former_leader || step.cause == Cause::leader_silent_not_reset) && step.period &&
          step.period->end >= shortly_before)
        former = last_acks(finding, tp, kEarliest, finding.from, false);
    if (former == nullptr) return std::nullopt;
    const AckSpan* next = last_acks(finding, tp, finding.to, finding.to + kLateSwitchDelay, false);
    return next != nullptr && next->broker != former->broker ? std::optional{former->broker} : std::nullopt;
  }

  // A loss shows until when a producer used the former leader. An outage shows only when its writes resumed.
  void add_late_switch(const Finding& finding, TopicPartition tp) {
    const std::optional<HostIndex> former = left_leader(finding, tp);
    if (!former) return;
    const PartitionFact* failover = nullptr;
    BrokerId leader;
    for (const PartitionFact& fact : index_.partition_facts(tp).changes) {
      if (fact.stamp.at > finding.to) break;
      leader = fact.change.after.leader;
      if (fact.change.before.leader == index_.host_fact(*former).broker && fact.change.before.leader != leader)
        failover = &fact;
    }
    if (failover == nullptr || leader == failover->change.before.leader ||
        finding.to - failover->stamp.at < kLateSwitchDelay)
      return;
    if (const ReactionCause fault = fault_of_leader(*failover))
      found_.push_back({finding.kind == SymptomKind::lost ? ReactionKind::producer_switch : ReactionKind::writes_resume,
                        finding.to,
                        fault,
                        name_of(leader),
                        name_of(*former),
                        finding.client,
                        {index_.name(tp)}});
  }

  // Reactions that differ only in their partition become one.
  std::vector<ClusterReaction> merged_partitions() {
    std::vector<ClusterReaction> merged;
    for (ClusterReaction& reaction : found_) {
      INVARIANT(!reaction.cause || reaction.cause.at <= reaction.at, "a reaction does not precede its cause");
      auto known = merged.rbegin();
      while (known != merged.rend() && known->at == reaction.at &&
             (known->kind != reaction.kind || known->cause != reaction.cause || known->host != reaction.host ||
              known->former != reaction.former || known->client != reaction.client))
        ++known;
      if (known == merged.rend() || known->at != reaction.at)
        merged.push_back(std::move(reaction));
      else
        known->partitions.append_range(reaction.partitions);
    }
    return merged;
  }

  const FactIndex& index_;
  const Facts& facts_;
  const Result& result_;
  const ReactionCauses causes_;
  std::vector<ClusterReaction> found_;
  std::map<Instant, std::int64_t> shrunk_isrs_;  // the changes of the number of ISRs that are below their size
  std::map<HostIndex, Instant> last_triggers_;   // by member: the start of the last rebalance that it triggered
};

}  // namespace

std::vector<ClusterReaction> list_reactions(const FactIndex& index, const Result& result) {
  return ReactionList{index, result}.list();
}

}  // namespace kafkasim::sim
