#include "core/replication/partition.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core {

Partition::Partition(TopicPartition tp, BrokerId self, Log log, Offset checkpointed_hw)
    : tp_{tp}, self_{self}, log_{std::move(log)}, hw_{std::clamp(checkpointed_hw, log_.log_start(), log_.log_end())} {
  log_.on_high_watermark(hw_);
}

MetadataChange Partition::apply(const PartitionRegistration& registration, const ReplicaSettings& settings,
                                const View& view) {
  INVARIANT(std::ranges::contains(registration.replicas, self_), "metadata comes to the replicas of a partition");
  MetadataChange change;
  if (registration.partition_epoch < partition_epoch_) {
    change.ignored = true;
    return change;
  }
  INVARIANT(registration.leader_epoch >= leader_epoch_, "a newer partition epoch has no older leader epoch");
  if (role_ == Role::none) configure(settings);
  change.leader_epoch_grew = registration.leader_epoch > leader_epoch_;
  // Metadata can repeat what an AlterPartition response has already said. Kafka then forgets a later expansion, which
  // the controller can still commit after the high watermark has passed the new member. The simulator keeps it.
  if (pending_ && (pending_->kind == PendingIsr::Kind::shrink || pending_->rejected || change.leader_epoch_grew ||
                   registration.partition_epoch > partition_epoch_))
    pending_.reset();
  leader_ = registration.leader;
  leader_epoch_ = registration.leader_epoch;
  partition_epoch_ = registration.partition_epoch;
  replicas_ = registration.replicas;
  if (leader_ == self_)
    lead(registration, change, view);
  else
    follow(change);
  return change;
}

void Partition::configure(const ReplicaSettings& settings) {
  settings_ = settings;
  log_.configure(settings.topic);
}

void Partition::lead(const PartitionRegistration& registration, MetadataChange& change, const View& view) {
  INVARIANT(std::ranges::contains(registration.isr, self_), "the leader is in the ISR");
  change.became_leader = role_ != Role::leader;
  if (change.became_leader) INVARIANT(change.leader_epoch_grew, "leadership begins with an epoch");
  role_ = Role::leader;
  isr_ = registration.isr;
  assign_followers();
  if (change.leader_epoch_grew) {
    epoch_start_ = log_.log_end();
    if (settings_.rules.epoch_start_on_election) log_.assign_epoch_start(leader_epoch_);
    if (!settings_.rules.truncates_on_fetch()) truncation_ = {InitialTruncation::State::none, self_, leader_epoch_};
    reset_followers(change.became_leader, view.now);
  }
  change.hw_moved = maybe_advance_hw(view);
}

void Partition::follow(MetadataChange& change) {
  change.became_follower = role_ != Role::follower;
  role_ = Role::follower;
  epoch_start_ = Offset{};
  isr_.clear();
  followers_.clear();
  if (!change.leader_epoch_grew) return;
  failed_ = false;
  if (!settings_.rules.truncates_on_fetch()) return plan_truncation();
  // Kafka cuts a log without epochs to the high watermark (R2.4).
  INVARIANT(!log_.epochs().empty() || hw_ >= log_.log_end(), "every record has an epoch");
}

void Partition::assign_followers() {
  for (auto at = followers_.begin(); at != followers_.end();)
    at = std::ranges::contains(replicas_, at->first) ? std::next(at) : followers_.erase(at);
  for (const BrokerId replica : replicas_)
    if (replica != self_) followers_.try_emplace(replica);
}

// R2.29: a new leader knows nothing of its followers; a re-elected one keeps where they are.
void Partition::reset_followers(bool new_leader, Instant now) {
  for (auto& [replica, follower] : followers_) {
    const Instant known = std::ranges::contains(isr_, replica) ? now : kLongAgo;
    if (new_leader) {
      follower = FollowerState{};
      follower.last_fetch_leader_log_end = Offset{};
    } else {
      follower.last_fetch_leader_log_end = epoch_start_;
      follower.last_fetch_time = known;
    }
    follower.last_caught_up = known;
  }
}

std::int32_t Partition::effective_min_isr() const {
  if (!settings_.rules.min_isr_capped_by_replicas) return settings_.topic.min_insync_replicas;
  return std::min(settings_.topic.min_insync_replicas, static_cast<std::int32_t>(replicas_.size()));
}

const std::vector<BrokerId>& Partition::maximal_isr() const {
  return pending_ && pending_->kind == PendingIsr::Kind::expand ? pending_->isr : isr_;
}

bool Partition::in_maximal_isr(BrokerId replica) const {
  if (std::ranges::contains(isr_, replica)) return true;
  return pending_ && pending_->kind == PendingIsr::Kind::expand && std::ranges::contains(pending_->isr, replica);
}

// R2.27. Followers outside the ISR hold the high watermark back too while they could join it.
bool Partition::maybe_advance_hw(const View& view) {
  INVARIANT(is_leader(), "only a leader computes the high watermark");
  if (settings_.rules.hw_needs_min_isr && under_min_isr()) return false;
  // Before KIP-497 the leader holds the partition's lock while it writes the ISR to ZooKeeper.
  if (pending_ && !settings_.rules.hw_counts_maximal_isr) return false;
  Offset next = log_.log_end();
  for (const auto& [replica, follower] : followers_) {
    if (follower.log_end >= next) continue;
    const auto could_join = [&, id = replica, &state = follower] {
      return state.caught_up(log_.log_end(), view.now, settings_.replica_lag_time_max) &&
             (!settings_.rules.isr_shrink_keeps_leader_epoch || isr_eligible(id, state, view.metadata));
    };
    if (in_maximal_isr(replica) || could_join()) next = follower.log_end;
  }
  if (next <= hw_) return false;
  hw_ = next;
  log_.on_high_watermark(hw_);
  return true;
}

// --- what both roles answer ------------------------------------------------------------------------------------------

ListOffsetsResponse::Partition Partition::list_offset(const ListOffsetsRequest::Partition& request, bool from_replica,
                                                      bool read_committed) const {
  const Offset end = read_committed ? last_stable_offset() : hw_;
  const bool behind = hw_ < epoch_start_ && settings_.rules.latest_offset_never_decreases;
  ListOffsetsResponse::Partition answer;
  answer.partition = tp_;
  answer.error = check_access(request.current_leader_epoch, true);
  if (answer.error != ErrorCode::NONE) return answer;
  if (request.spec == OffsetSpec::earliest) {
    answer.offset = log_.log_start();
    answer.leader_epoch = log_.epochs().epoch_at(answer.offset).value_or(LeaderEpoch{});
  } else if (request.spec == OffsetSpec::timestamp) {
    const Offset found = log_.offset_for_time(request.timestamp);
    if (found.known() && found < (from_replica ? log_.log_end() : end)) {
      answer.offset = found;
      answer.leader_epoch = log_.epochs().epoch_at(found).value_or(LeaderEpoch{});
    } else if (!from_replica && behind) {
      answer.error = ErrorCode::OFFSET_NOT_AVAILABLE;  // until the high watermark caught up (R2.30)
    }
  } else if (from_replica) {
    answer.offset = log_.log_end();
    answer.leader_epoch = leader_epoch_;
  } else if (behind) {
    answer.error = ErrorCode::OFFSET_NOT_AVAILABLE;
  } else {
    answer.offset = end;
    answer.leader_epoch = leader_epoch_;
  }
  return answer;
}

OffsetForLeaderEpochResponse::Partition Partition::offset_for_leader_epoch(
    const OffsetForLeaderEpochRequest::Partition& request, bool leader_only) const {
  OffsetForLeaderEpochResponse::Partition answer;
  answer.partition = tp_;
  answer.error = check_access(request.current_leader_epoch, leader_only);
  if (answer.error != ErrorCode::NONE) return answer;
  const EpochCache::Entries& epochs = log_.epochs().entries();
  const bool below_first = !epochs.empty() && request.leader_epoch < epochs.front().epoch;
  if (below_first && !settings_.rules.epoch_start_on_election) return answer;
  answer.end = log_.end_offset_for(request.leader_epoch);
  if (!settings_.rules.truncation_in_rounds) answer.end.epoch = {};
  return answer;
}

}  // namespace kafkasim::core
