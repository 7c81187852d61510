// Records partition changes, leaders, and the offsets that replicas lose.
#include <algorithm>

#include "sim/record/recorder/fact_state.hpp"
#include "sim/run/check/divergence.hpp"

namespace kafkasim::sim {

FactState::PartitionState* FactState::add_partition(TopicPartition tp, BrokerId leader) {
  if (tp.topic == view().names().offsets_topic || tp.topic == view().names().transactions_topic) {
    const auto used_by_group = [tp](const GroupFacts& group) { return group.offsets_partition == tp; };
    const auto used_by_producer = [tp](const auto& entry) { return entry.second == tp; };
    if (std::ranges::none_of(facts_.groups, used_by_group) &&
        std::ranges::none_of(facts_.transaction_partitions, used_by_producer))
      return nullptr;
  }
  PartitionState& state = partitions_[tp];
  state.facts = &facts_.partitions[tp];
  state.leader = leader;
  return &state;
}

// `decided` is the latest decision of the series `id`.
void FactState::follow_replica_decision(std::size_t id, const Decided& decided) {
  const DecisionFact& fact = facts_.decisions[id];
  PartitionState& state = *partition(decided.partition);
  if (decided.payload.client >= 0) {
    if (BatchTrail& batch = trail(decided.payload); !batch.attempts.empty()) batch.attempts.back().rejection = id;
  } else if (decided.decision == Decision::not_enough_replicas) {
    if (fact.subject) hosts_[*fact.subject].process.write_rejection = id;
  } else if (decided.decision == Decision::follower_lagged) {
    std::vector<std::size_t>& proposal = state.lagged[fact.host];
    if (!proposal.empty() && facts_.decisions[proposal.back()].stamp != now_) proposal.clear();
    proposal.push_back(id);
  } else if (decided.decision == Decision::deleted_by_age || decided.decision == Decision::deleted_by_size ||
             decided.decision == Decision::deleted_by_request) {
    state.deletions[fact.host] = id;
  } else if (decided.decision == Decision::rolled_by_age || decided.decision == Decision::rolled_by_compaction_lag) {
    state.rolls[{fact.host, Offset{decided.observed}}] = id;
  } else if (decided.decision == Decision::compacted_superseded || decided.decision == Decision::compacted_aborted ||
             decided.decision == Decision::compacted_tombstones || decided.decision == Decision::compacted_keyless) {
    compacted_now_[decided.decision] = decided.observed;
  }
}

void FactState::on(HostIndex /*origin*/, const BrokerFencing& note) {
  facts_.fencings.push_back({now_, host_of(note.broker), note.fenced, controller_decision_});
}

void FactState::on(HostIndex /*origin*/, const PartitionChanged& note) {
  PartitionState* state = add_partition(note.partition, note.after.leader);
  if (state == nullptr) return;
  PartitionFact& fact = state->facts->changes.emplace_back(PartitionFact{now_, note});
  if (note.before.replicas.empty()) return;
  const auto& topics = view().metadata().topics;
  if (const auto topic = topics.find(note.partition.topic); topic != topics.end())
    fact.allows_unclean_election = topic->second.unclean_leader_election_enable;
  if (note.after.leader.known())
    if (const core::Partition* leader = view().replica(note.partition, note.after.leader))
      fact.min_isr = leader->effective_min_isr();
  for (const BrokerId member : note.after.isr) {
    const core::Log* log = view().log(note.partition, member);
    if (log == nullptr || member == note.after.leader || std::ranges::contains(note.before.isr, member)) continue;
    fact.joined = member;
    fact.joined_log_end = log->log_end();
  }
  if (world().scenario().rules.has_unsafe_replication())
    for (const BrokerId member : note.before.isr)
      if (const core::Partition* replica = view().replica(note.partition, member))
        record_divergence(note.partition, note.before.leader, member, replica->high_watermark());
  if (decision_of(controller_decision_) == Decision::isr_altered) {
    const std::vector<BrokerId>& isr = note.after.isr;
    for (const std::size_t id : std::exchange(state->lagged[host_of(note.before.leader)], {}))
      if (isr.size() < note.before.isr.size() && !std::ranges::contains(isr, facts_.decisions[id].decided.broker))
        fact.decisions.push_back(id);
  }
  if (fact.decisions.empty() && controller_decision_) fact.decisions.push_back(*controller_decision_);
  if (completed_reassignment_) fact.decisions.push_back(*std::exchange(completed_reassignment_, std::nullopt));
}

void FactState::on(HostIndex origin, const BecameLeader& note) {
  PartitionState* state = partition(note.partition);
  if (state == nullptr) return;
  state->facts->terms.push_back({now_, origin, note.epoch, note.epoch_start});
  const core::Log* log = view().log(note.partition, host(origin).node);
  if (log == nullptr) return;
  state->facts->terms.back().last_epoch = log->last_batch_epoch();
  // Each replica applies retention by itself, so the new leader can lack records that the old one had.
  if (log->log_start() > state->log_start && state->deletions.contains(origin)) {
    add_deletion(origin, {note.partition, log->log_start(), true, {}}, *state);
    count_removed(note.partition, state->facts->deletions.back().records);
  }
  state->log_start = log->log_start();
}

void FactState::on(HostIndex origin, const LogTruncated& note) {
  const core::Partition* replica = view().replica(note.partition, host(origin).node);
  add_loss(note.partition, {LogLoss::Kind::truncated,
                            now_,
                            origin,
                            note.to,
                            note.from,
                            note.last_epoch,
                            replica == nullptr ? BrokerId{} : replica->leader(),
                            {},
                            note.to_high_watermark});
}

// Compares the offsets below `to`, if the follower follows that leader and has completed its truncation.
void FactState::record_divergence(TopicPartition tp, BrokerId leader, BrokerId follower, Offset to) {
  using State = core::InitialTruncation::State;
  PartitionState* state = partition(tp);
  const core::Partition* replica = view().replica(tp, follower);
  if (state == nullptr || replica == nullptr || !leader.known() || replica->leader() != leader) return;
  const core::InitialTruncation& truncation = replica->initial_truncation();
  if (truncation.state == State::none || truncation.state == State::pending) return;
  std::vector<DivergenceFact>& facts = state->facts->divergences;
  const auto found = compare_replicas(view(), tp, leader, follower, facts.empty() ? Offset{0} : facts.back().end, to);
  if (!found) return;
  using enum DivergenceFact::Truncation;
  facts.push_back({truncation.state == State::to_high_watermark ? to_high_watermark : to_epoch_end, now_,
                   host_of(leader), host_of(follower), found->first(), found->end(), found->leader_epoch,
                   found->follower_epoch, truncation.truncated_in});
}

// A divergence shows when a follower appends after a record that its leader does not have.
void FactState::check_fetched_records(HostIndex origin, const LogAppended& note) {
  const BrokerId follower = host(origin).node;
  const core::Partition* replica = view().replica(note.partition, follower);
  if (replica == nullptr || !replica->can_fetch() || note.from == Offset{0}) return;
  if (compare_replicas(view(), note.partition, replica->leader(), follower, note.from - 1, note.from))
    record_divergence(note.partition, replica->leader(), follower, note.from);
}

void FactState::record_final_divergences(TopicPartition tp) {
  if (!world().scenario().rules.has_unsafe_replication()) return;
  for (const Divergence& divergence : divergences(view(), tp))
    record_divergence(tp, divergence.leader, divergence.follower, divergence.end());
}

void FactState::on(HostIndex origin, const DamageFound& note) {
  const ImpairmentId damage = impairments_.damage_of(origin, note.partition);
  if (note.fatal) impairments_.load_failed(origin, damage);
  add_loss(note.partition,
           {LogLoss::Kind::damaged, now_, origin, note.to, note.from, note.last_epoch, BrokerId{}, damage});
}

void FactState::on(HostIndex origin, const ReplicaDeleted& note) {
  if (note.topic_deleted) {  // the leader may have accepted records since the controller deleted the topic
    const PartitionState* state = partition(note.partition);
    if (state != nullptr && !state->facts->deletions.empty())
      count_removed(note.partition, state->facts->deletions.back().records);
    return;
  }
  add_loss(note.partition,
           {LogLoss::Kind::replica_deleted, now_, origin, note.log_start, note.log_end, note.last_epoch});
}

// No process sees the data that a power loss or `lose_data` destroys, so the logs are compared before and after the
// event.
// Reads the state after the event of `now_`.
void FactState::follow_served_metadata() {
  std::vector<OutdatedMetadata>& times = facts_.outdated_metadata;
  const MetadataImage& served = view().served_metadata();
  const bool is_outdated = &served != &view().metadata(), is_open = !times.empty() && times.back().to == kNever;
  if (is_open && is_outdated && times.back().image.end == served.end) return;
  if (is_open) times.back().to = now_.at;
  if (is_outdated) times.push_back({now_.at, kNever, served});
}

void FactState::snapshot_logs() {
  for (const auto& [tp, registration] : view().metadata().partitions)
    for (const BrokerId replica : partition(tp) == nullptr ? std::vector<BrokerId>{} : registration.replicas)
      if (const core::Log* log = view().log(tp, replica))
        logs_before_.push_back({tp, host_of(replica), log->log_start(), log->log_end(), log->last_batch_epoch()});
}

void FactState::compare_logs() {
  for (const LogSnapshot& before : std::exchange(logs_before_, {})) {
    const core::Log* log = view().log(before.partition, host(before.broker).node);
    const Offset kept = log == nullptr ? before.start : std::max(before.start, log->log_end());
    if (kept >= before.end) continue;
    if (const ImpairmentId damage = impairments_.damage_of(before.broker, before.partition);
        damage && facts_.impairments[*damage].begin.event == now_.event) {
      add_loss(before.partition,
               {LogLoss::Kind::damaged, now_, before.broker, kept, before.end, before.last_epoch, BrokerId{}, damage});
      continue;
    }
    const ImpairmentId wipe = impairments_.find(before.broker, ImpairmentKind::data_lost, now_.at);
    const bool wiped = wipe && facts_.impairments[*wipe].begin.event == now_.event;
    add_loss(before.partition, {wiped ? LogLoss::Kind::data_lost : LogLoss::Kind::power_lost, now_, before.broker, kept,
                                before.end, before.last_epoch, BrokerId{},
                                wiped ? wipe : impairments_.find(before.broker, ImpairmentKind::power_lost, now_.at)});
  }
}

void FactState::add_loss(TopicPartition tp, const LogLoss& loss) {
  PartitionState* state = partition(tp);
  if (state == nullptr || loss.from >= loss.to) return;
  state->facts->losses.push_back(loss);
  if (loss.kind != LogLoss::Kind::replica_deleted) keep_lost_batches(tp, loss);
}

}  // namespace kafkasim::sim
