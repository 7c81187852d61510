#include "core/broker/replica/replica_manager.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/protocol/topic_settings.hpp"

namespace kafkasim::core {

namespace {

constexpr TimerKey kProducerExpiryTimer{TimerKind::log_retention, 1};
constexpr TimerKey kIsrTimer{TimerKind::isr_check, 0};
constexpr TimerKey kHighWatermarkTimer{TimerKind::high_watermark_checkpoint, 0};
constexpr TimerKey kRecoveryPointTimer{TimerKind::high_watermark_checkpoint, 1};

}  // namespace

ReplicaManager::ReplicaManager(BrokerId self, const BrokerConfig& config, const Rules& rules, CataloguePtr catalogue,
                               NodeId controller, LogDir disk)
    : self_{self},
      config_{config},
      rules_{rules},
      catalogue_{std::move(catalogue)},
      disk_{std::move(disk)},
      alter_{self, controller} {}

void ReplicaManager::replay(const std::vector<MetadataRecord>& records) {
  for (const MetadataRecord& record : records) disk_.metadata.replay(record);
}

std::vector<TopicPartition> ReplicaManager::assigned() const {
  std::vector<TopicPartition> here;
  for (const auto& [tp, registration] : image().partitions) {
    if (std::ranges::contains(registration.replicas, self_)) here.push_back(tp);
  }
  return here;
}

std::vector<ReplicaManager::Transition> ReplicaManager::apply(const std::vector<TopicPartition>& changed, Turn& turn) {
  std::vector<Transition> transitions;
  if (!changed.empty()) ++unrest_;
  for (const TopicPartition tp : changed) {
    if (std::ranges::contains(image().partitions.at(tp).replicas, self_) || !disk_.replicas.contains(tp)) continue;
    remove(tp, turn);
    transitions.push_back({tp, Partition::Role::none, {}, false});
  }
  // The table of partitions grows in linear time only in ascending order, so the stored logs are opened first.
  for (const TopicPartition tp : changed)
    if (disk_.replicas.contains(tp) && !disk_.offline(tp) &&
        std::ranges::contains(image().partitions.at(tp).replicas, self_))
      hosted(tp, turn);
  for (const bool leading : {true, false}) {
    for (const TopicPartition tp : changed) {
      const PartitionRegistration* registration = image().partition(tp);
      INVARIANT(registration != nullptr, "a changed partition is in the image");
      if (!std::ranges::contains(registration->replicas, self_) || (registration->leader == self_) != leading) continue;
      if (disk_.offline(tp)) continue;
      Partition& partition = hosted(tp, turn);
      disturb(tp, turn);
      const MetadataChange change = partition.apply(*registration, settings(tp.topic), view(turn));
      if (change.ignored) continue;
      if (change.leader_epoch_grew) {
        if (leading) {
          turn.out.note(BecameLeader{tp, partition.leader_epoch(), partition.epoch_start_offset()});
        } else {
          turn.out.note(BecameFollower{tp, partition.leader_epoch(), partition.leader()});
        }
      }
      if (!rules_.truncates_on_fetch()) settle_step(partition, partition.truncate_without_leader(), turn);
      if (change.hw_moved) on_high_watermark(partition, turn);
      if (change.leader_epoch_grew || !leading) recheck_all(tp, turn);
      transitions.push_back({tp, partition.role(), partition.leader(), change.leader_epoch_grew});
    }
  }
  arm_retention(true, turn);
  wake_cleaner(turn);
  return transitions;
}

/// A reassignment has given the partition to others (stopReplicas).
void ReplicaManager::remove(TopicPartition tp, Turn& turn) {
  const Log& log = partitions_.contains(tp) ? partitions_.at(tp).log() : disk_.replicas.at(tp).log;
  const bool topic_deleted = disk_.replicas.at(tp).incarnation < image().incarnations.of(tp.topic);
  const ReplicaDeleted deleted{tp, log.log_start(), log.log_end(), log.last_batch_epoch(), topic_deleted};
  if (partitions_.contains(tp)) {
    disturb(tp, turn);
    partitions_.erase(tp);
  }
  disk_.remove(tp);
  flushed_at_.erase(tp);
  caught_up_.erase(tp);
  turn.out.note(deleted);
  recheck_all(tp, turn);
}

void ReplicaManager::remove_strays(Turn& turn) {
  std::vector<TopicPartition> strays;
  for (const auto& [tp, stored] : disk_.replicas) {
    const PartitionRegistration* registration = image().partition(tp);
    if (registration != nullptr && !std::ranges::contains(registration->replicas, self_)) strays.push_back(tp);
  }
  for (const TopicPartition tp : strays) remove(tp, turn);
}

// OP-2.
std::vector<TopicPartition> ReplicaManager::remove_deleted_topics(Turn& turn) {
  std::vector<TopicPartition> deleted;
  for (const auto& [topic, incarnation] : image().incarnations)
    for (auto at = disk_.replicas.lower_bound({topic, 0}); at != disk_.replicas.end() && at->first.topic == topic; ++at)
      if (at->second.incarnation < incarnation) deleted.push_back(at->first);
  if (!deleted.empty()) ++unrest_;
  for (const TopicPartition tp : deleted) remove(tp, turn);
  return deleted;
}

/// Parked requests are looked at again (R2.43).
void ReplicaManager::recheck_all(TopicPartition tp, Turn& turn) {
  recheck_produces(tp, turn);
  recheck_fetches(tp, turn);
  recheck_deletes(tp, turn);
}

void ReplicaManager::start(bool formed, Turn& turn) {
  // Kafka's scheduler runs a task whose period is 0 ms only once, at the start, when it has nothing to do.
  const auto schedule = [&](TimerKey key, Duration period) {
    if (period < 1ms) return;
    const auto span = static_cast<std::uint64_t>(nanoseconds(period));
    const Duration first =
        formed ? Duration{static_cast<std::int64_t>(turn.choices.below(Choice::timer_phase, span))} : period;
    turn.out.timer(key, later(turn.now, first));
  };
  schedule(kIsrTimer, config_.replica_lag_time_max / 2);
  schedule(kHighWatermarkTimer, config_.replica_high_watermark_checkpoint_interval);
  schedule(kRecoveryPointTimer, config_.log_flush_offset_checkpoint_interval);
  schedule(kProducerExpiryTimer, config_.producer_id_expiration_check_interval);
  start_flusher(formed, turn);
  if (!formed) cleaner_.since = turn.now;
  if (!formed) arm_retention(false, turn);
}

void ReplicaManager::on_timer(TimerKey key, Turn& turn) {
  if (key == kIsrTimer) {
    check_isr(turn);
    arm_retention(true, turn);  // the records of an idle broker become old without any other event
    turn.out.timer(kIsrTimer, later(turn.now, config_.replica_lag_time_max / 2));
  } else if (key == kHighWatermarkTimer) {
    check_dirs(turn);
    checkpoint_high_watermarks();
    turn.out.timer(kHighWatermarkTimer, later(turn.now, config_.replica_high_watermark_checkpoint_interval));
  } else if (key == kRecoveryPointTimer) {
    for (const auto& [tp, partition] : partitions_) disk_.checkpoint_recovery_point(tp, partition.log().flushed_end());
    turn.out.timer(kRecoveryPointTimer, later(turn.now, config_.log_flush_offset_checkpoint_interval));
  } else if (key == kProducerExpiryTimer) {
    for (auto& [tp, partition] : partitions_)
      partition.log().expire_producers(turn.wall, config_.producer_id_expiration);
    turn.out.timer(kProducerExpiryTimer, later(turn.now, config_.producer_id_expiration_check_interval));
  } else if (key == kFlushTimer) {
    flush_old_records(turn);
  } else if (key == kCleanerTimer) {
    clean_logs(turn);
  } else if (key.kind == TimerKind::log_retention) {
    delete_old_segments(false, turn);
  } else if (key.kind == TimerKind::produce_purgatory) {
    for (ParkedProduce& produce : produces_.expire(turn)) {
      for (ParkedProduce::Part& part : produce.partitions) {
        if (!part.done) part.error = ErrorCode::REQUEST_TIMED_OUT;
      }
      answer_produce(produce, turn);
    }
  } else if (key.kind == TimerKind::fetch_purgatory) {
    for (const ParkedFetch& fetch : fetches_.expire(turn)) answer_fetch(fetch, turn);
  } else if (key.kind == TimerKind::delete_purgatory) {
    for (const ParkedDelete& request : deletes_.expire(turn)) answer_delete(request, turn);
  } else {
    INVARIANT(key.kind == TimerKind::alter_partition, "every timer has an owner");
    alter_.on_retry_timer(turn);
  }
}

void ReplicaManager::on_alter_response(ChannelId channel, Correlation correlation, AlterPartitionResponse&& response,
                                       Turn& turn) {
  const bool refused = response.error != ErrorCode::NONE;  // then again in 50 ms (R2.22)
  on_isr_results(alter_.on_response(channel, correlation, std::move(response), turn), turn);
  if (!refused) alter_.send_pending(turn);
}

void ReplicaManager::on_isr_results(const std::vector<AlterPartitionResponse::Partition>& results, Turn& turn) {
  for (const auto& verdict : results) {
    Partition* partition = find(verdict.partition);
    if (partition == nullptr) continue;  // its directory has failed, or it has other replicas now
    if (verdict.incarnation != image().incarnations.of(verdict.partition.topic)) continue;
    disturb(verdict.partition, turn);
    const AlterOutcome outcome = partition->on_alter_response(verdict, view(turn));
    if (outcome.hw_moved) on_high_watermark(*partition, turn);
    if (outcome.resend) propose_isr(*partition, turn);
  }
}

void ReplicaManager::check_isr(Turn& turn) {
  if (!rules_.idle_follower_stays_in_sync) disturb_all(turn);  // the check needs the fetch times of idle partitions
  for (auto& [tp, partition] : partitions_) {
    if (!partition.is_leader() || !partition.check_isr(view(turn))) continue;
    for (const BrokerId follower : partition.isr())
      if (!std::ranges::contains(partition.pending()->isr, follower))
        turn.out.note(Decided{.decision = Decision::follower_lagged,
                              .partition = tp,
                              .broker = follower,
                              .limit = nanoseconds(partition.settings().replica_lag_time_max)});
    propose_isr(partition, turn);
  }
}

void ReplicaManager::propose_isr(Partition& partition, Turn& turn) {
  auto change = partition.take_alter_request(alter_.epoch());
  if (change) change->incarnation = image().incarnations.of(change->partition.topic);
  if (change && !alter_.submit(*change, turn)) partition.on_alter_refused();
}

void ReplicaManager::checkpoint_high_watermarks() {
  for (const auto& [tp, partition] : partitions_) disk_.checkpoint_high_watermark(tp, partition.high_watermark());
}

Partition& ReplicaManager::hosted(TopicPartition tp, const Turn& turn) {
  if (Partition* known = find(tp)) return *known;
  follow_throttles(tp.topic, turn);
  LogDir::Loaded loaded = disk_.take(tp, topic_config(tp.topic));
  loaded.log.expire_producers(turn.wall, config_.producer_id_expiration);  // snapshots are read without the old ones
  return partitions_.add(tp, Partition{tp, self_, std::move(loaded.log), loaded.high_watermark});
}

ReplicaSettings ReplicaManager::settings(TopicId topic) const {
  return {topic_config(topic), config_.replica_lag_time_max, rules_};
}

TopicConfig ReplicaManager::topic_config(TopicId topic) const { return on_broker(image().topics.at(topic), config_); }

void ReplicaManager::reconfigure(TopicId topic, Turn& turn) {
  follow_throttles(topic, turn);
  for (auto& [tp, partition] : partitions_)
    if (tp.topic == topic) partition.configure(settings(topic));
  wake_cleaner(turn);
}

void ReplicaManager::set(const BrokerConfig& config, Turn& turn) {
  config_ = config;
  for (auto& [tp, partition] : partitions_) partition.configure(settings(tp.topic));
  arm_retention(true, turn);
  wake_cleaner(turn);
}

void ReplicaManager::retire_below(TopicPartition tp, Offset offset) {
  if (Partition* known = find(tp)) known->log().retire_below(offset);
}

void ReplicaManager::close_cleanly(BrokerEpoch epoch, Turn& turn) {
  for (auto& [tp, partition] : partitions_) {
    Log& log = partition.log();
    if (log.flushed_end() < log.log_end()) turn.out.flush(tp, log.log_end());
    log.flush();
  }
  checkpoint_high_watermarks();
  // The marker lies in every directory: one that is missing makes the next start an unclean one.
  const bool all = std::none_of(disk_.dirs.begin(), disk_.dirs.end(), [](const DirState& dir) { return dir.offline; });
  if (all) closed_cleanly_ = epoch;
}

LogDir ReplicaManager::take_disk() && {
  for (auto& [tp, partition] : partitions_) disk_.store(tp, std::move(partition).take_log());
  partitions_.clear();
  if (closed_cleanly_) disk_.write_clean_shutdown(*closed_cleanly_);
  return std::move(disk_);
}

}  // namespace kafkasim::core
