// Records rebalances, and the reasons why members stop consuming.

#include <algorithm>

#include "core/group/assignor/assignor.hpp"
#include "sim/record/recorder/fact_state.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/progress/group_view.hpp"

namespace kafkasim::sim {
namespace {

RebalanceFact* open_rebalance(GroupFacts& group) {
  return group.rebalances.empty() || group.rebalances.back().end.known() ? nullptr : &group.rebalances.back();
}

}  // namespace

std::optional<std::size_t> FactState::group_of(GroupId id) const {
  for (std::size_t group = 0; group < groups_.size(); ++group)
    if (groups_[group].id == id) return group;
  return std::nullopt;
}

// Nothing that the coordinator has for the former id concerns the new process.
void FactState::follow_new_group_id(std::size_t index) {
  GroupState& group = groups_[index];
  if (RebalanceFact* open = open_rebalance(facts_.groups[index])) {
    open->end = now_;
    open->members = 0;
  }
  group.last_decision.reset();
  group.epoch = {};
  group.members = 0;
  group.has_new_id = true;
  for (auto& [tp, consumption] : group.partitions) {
    consumption.has_new_group_id = true;
    consumption.had_commit = false;
    consumption.lowered = consumption.erased = std::nullopt;
  }
}

void FactState::follow_member_decision(std::size_t id, const Decided& decided) {
  const HostIndex member = facts_.decisions[id].host;
  Process& process = hosts_[member].process;
  switch (decided.decision) {
    case Decision::paused_partition_revoked:
      // An application that pauses a partition by itself pauses it again. So does the restore of a state store.
      if (const ConsumerDriver& driver = consumer_driver(member);
          !driver.work.backpressure && !driver.work.paused_until.contains(decided.partition) &&
          !driver.member.pipeline.stateful())
        process.paused.push_back(decided.partition);
      return;
    case Decision::no_committed_offset:
    case Decision::offset_out_of_range:
    case Decision::truncation_detected:
      process.resets[decided.partition] = id;
      return;
    case Decision::rejoin_after_revoking:
      process.member_reason = id;
      process.member_reason_generation = host(member).consumer()->group_metadata().generation;
      return;
    case Decision::client_session_expired:
    case Decision::poll_interval_exceeded:
    case Decision::rejoin_after_removal:
      if (!process.eviction) process.eviction = id;
      process.member_reason = id;
      return;
    default:
      if (!process.member_reason) process.member_reason = id;
  }
}

void FactState::follow_group_decision(std::size_t id) {
  const Decided& decided = facts_.decisions[id].decided;
  const std::size_t index = *group_of(decided.group);
  GroupState& group = groups_[index];
  // A downgrade follows from the previous decision, which stays the trigger of the rebalance.
  if (decided.decision != Decision::group_downgraded) group.last_decision = id;
  if (decided.decision == Decision::committed_offset_lowered) group.partitions[decided.partition].lowered = id;
  if (decided.decision == Decision::offsets_expired || decided.decision == Decision::deleted_topic_offsets_removed)
    group.partitions[decided.partition].erased = id;
  if (decided.decision == Decision::offsets_deleted)
    for (auto& [tp, consumption] : group.partitions) consumption.erased = id;
  if (!removes_member(decided.decision) && !rejects_member(decided.decision)) return;
  RebalanceFact* rebalance = open_rebalance(facts_.groups[index]);
  if (rebalance != nullptr && removes_member(decided.decision)) rebalance->removed.push_back(id);
  if (facts_.decisions[id].subject && concerns_running_process(facts_.decisions[id])) follow_removal(id);
}

void FactState::follow_removal(std::size_t id) {
  const HostIndex member = *facts_.decisions[id].subject;
  Process& process = hosts_[member].process;
  hosts_[member].last_removal = process.removal = id;
  if (decision_of(id) != Decision::member_left) {
    if (!process.eviction) process.eviction = id;
  } else if (!host(member).consumer()->subscribed()) {  // unsubscribe() revokes the partitions before it leaves
    for (auto& [tp, consumption] : groups_[consumer_driver(member).group].partitions)
      if (consumption.stop && consumption.last_consumer == member && !consumption.stop->decision)
        consumption.stop->decision = id;
  }
}

void FactState::on(HostIndex origin, const GroupStateChanged& note) {
  using State = GroupStateChanged::State;
  const auto index = group_of(note.group);
  if (!index || partition(facts_.groups[*index].offsets_partition)->leader != host(origin).node) return;
  GroupFacts& group = facts_.groups[*index];
  GroupState& known = groups_[*index];
  const bool consumer_protocol = note.type == GroupType::consumer;
  group.states.push_back({now_.at, note.state, note.generation, note.members, consumer_protocol});
  const bool starts =
      consumer_protocol ? starts_rebalance(note, known.epoch, known.members) : note.state == State::preparing_rebalance;
  if (RebalanceFact* open = open_rebalance(group)) {
    if (consumer_protocol && note.generation > known.epoch && known.last_decision &&
        known.last_decision != open->trigger && !removes_member(decision_of(known.last_decision)))
      open->later_triggers.push_back(*known.last_decision);
  } else if (starts) {
    RebalanceFact fact{.begin = now_, .trigger = known.last_decision};
    const Decision trigger = decision_of(fact.trigger);
    fact.was_empty = trigger == Decision::member_joined && note.members == 1;
    fact.is_of_new_id = std::exchange(known.has_new_id, false);
    if (const auto member = fact.trigger ? facts_.decisions[*fact.trigger].subject : std::nullopt) {
      const DecisionId member_reason = hosts_[*member].process.member_reason;
      const bool joins = !removes_member(trigger) || facts_.decisions[*fact.trigger].other == member;
      if (joins || decision_of(member_reason) == Decision::poll_interval_exceeded) fact.member_reason = member_reason;
    }
    group.rebalances.push_back(std::move(fact));
  }
  known.epoch = note.generation;
  known.members = note.members;
  RebalanceFact* rebalance = open_rebalance(group);
  if (rebalance == nullptr) return;
  rebalance->consumer_protocol = consumer_protocol;
  const core::Assignor* assignor = core::find_assignor(note.protocol);
  rebalance->cooperative = assignor != nullptr && assignor->cooperative;
  rebalance->generation = note.generation;
  rebalance->members = note.members;
  if (!is_rebalancing(note.state)) rebalance->end = now_;
}

Handover FactState::handover_of(HostIndex member, bool ended) const {
  if (const DecisionId eviction = hosts_[member].process.eviction)
    return {.member = member, .stamp = facts_.decisions[*eviction].stamp, .decision = eviction};
  return {.member = member,
          .stamp = now_,
          .impairment = ended ? impairments_.process_outage(member, now_.at) : std::nullopt};
}

void FactState::stop_consuming(HostIndex member, Consumption& consumption, bool ended) const {
  if (consumption.last_consumer != member || consumption.stop) return;
  consumption.closing = consumer_driver(member).step == ConsumerDriver::Step::closing;
  consumption.stop = handover_of(member, ended || consumption.closing);
}

void FactState::on(HostIndex origin, const PartitionsRevoked& note) {
  for (const TopicPartition tp : note.partitions) {
    stop_consuming(origin, groups_[consumer_driver(origin).group].partitions[tp], false);
    hosts_[origin].process.resets.erase(tp);
  }
}

void FactState::on(HostIndex origin, const PartitionsAssigned& note) {
  const std::size_t index = consumer_driver(origin).group;
  GroupFacts& group = facts_.groups[index];
  Process& process = hosts_[origin].process;
  if (std::exchange(process.member_reason_generation, Generation{}) != note.generation) process.member_reason.reset();
  process.eviction = process.removal = std::nullopt;
  process.rebootstrap = kNever;
  UnpausedFact unpaused{now_, origin, std::exchange(process.paused, {})};
  std::erase_if(unpaused.partitions,
                [&note](TopicPartition tp) { return !std::ranges::contains(note.partitions, tp); });
  if (!unpaused.partitions.empty()) group.unpaused.push_back(std::move(unpaused));
  // A new coordinator loads the last stable generation. That ends a rebalance without a note.
  RebalanceFact* rebalance = open_rebalance(group);
  if (rebalance == nullptr) return;
  const auto summary = group_summary(view(), world().scenario().consumers[index].name);
  if (summary && summary->state == GroupStateChanged::State::stable) rebalance->end = now_;
}

}  // namespace kafkasim::sim
