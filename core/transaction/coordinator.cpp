#include "core/transaction/coordinator.hpp"

#include <algorithm>
#include <utility>

namespace kafkasim::core {

TransactionCoordinator::TransactionCoordinator(CataloguePtr catalogue, const BrokerConfig& config)
    : catalogue_{std::move(catalogue)}, config_{config}, partitions_{config.transaction_state_log_num_partitions} {}

void TransactionCoordinator::start(bool started_before_run, Turn& turn) {
  const auto first = [&](Duration period) {
    const auto span = static_cast<std::uint64_t>(nanoseconds(period));
    return later(turn.now, started_before_run
                               ? Duration{static_cast<std::int64_t>(turn.choices.below(Choice::timer_phase, span))}
                               : period);
  };
  abort_at_ = first(config_.transaction_abort_interval);
  expire_at_ = first(config_.transactional_id_expiry_interval);
}

void TransactionCoordinator::on_elected(std::int32_t partition, LeaderEpoch epoch, Turn& turn) {
  on_resigned(partition, turn);
  shards_.elect(partition, epoch);
}

void TransactionCoordinator::load(std::int32_t partition, LeaderEpoch epoch, const std::vector<RecordContentsPtr>& log,
                                  Turn& turn, bool) {
  TransactionShard* const shard = shards_.loading_in(partition, epoch);
  if (shard == nullptr) return;
  for (const RecordContentsPtr& contents : log)
    for (const auto& entry : get<TransactionRecords>(*contents)) {
      if (const auto* tombstone = get_if<TransactionTombstone>(&entry)) {
        shard->transactions.erase(tombstone->transactional_id);
        continue;
      }
      const auto& record = get<TransactionRecord>(entry);
      shard->transactions.insert_or_assign(record.transactional_id, TransactionMetadata{record});
    }
  shard->loading = false;
  std::vector<TransactionalId> decided;
  for (const auto& [id, metadata] : shard->transactions) {
    const TransactionState state = metadata.current().state;
    if (state == TransactionState::prepare_commit || state == TransactionState::prepare_abort) decided.push_back(id);
  }
  for (const TransactionalId id : decided) {
    send_markers(*shard, shard->transactions.at(id), turn);
    complete_if_markers_written({partition, shard, ErrorCode::NONE}, id, turn);
  }
  if (!shard->transactions.empty()) arm(turn);
}

void TransactionCoordinator::on_resigned(std::int32_t partition, Turn& turn) {
  TransactionShard* const shard = shards_.find(partition);
  if (shard == nullptr) return;
  for (const TransactionWrite& pending : std::exchange(shard->writes, {}))
    respond(pending.reply, ErrorCode::NOT_COORDINATOR, pending.records.front(), turn);
  const auto in_shard = [&](TransactionalId id) { return shard->transactions.contains(id); };
  std::erase_if(markers_,
                [&](const PendingMarker& pending_marker) { return in_shard(pending_marker.transactional_id); });
  std::erase_if(unlogged_, in_shard);
  std::erase_if(writes_, [partition](const PendingWrite& write) { return write.partition == partition; });
  shards_.resign(partition);
}

void TransactionCoordinator::on_timer(ProducerIdSource& ids, Turn& turn) {
  armed_ = kNever;
  if (abort_at_ <= turn.now) abort_timed_out(ids, turn);
  if (expire_at_ <= turn.now) expire_unused(turn);
  for (const auto& [partition, shard] : shards_)
    if (!shard.transactions.empty()) return arm(turn);
}

// R4.16: the epoch is bumped first, so that the producer can no longer write.
void TransactionCoordinator::abort_timed_out(ProducerIdSource& ids, Turn& turn) {
  for (auto& [partition, shard] : shards_)
    for (auto& [id, metadata] : shard.transactions) {
      const TransactionRecord& current = metadata.current();
      if (current.state != TransactionState::ongoing || metadata.pending() || shard.loading) continue;
      if (later(current.started, current.timeout) >= turn.wall) continue;
      turn.out.note(Decided{
          .decision = Decision::transaction_timed_out, .transactional_id = id, .limit = nanoseconds(current.timeout)});
      abort({partition, &shard, ErrorCode::NONE}, metadata, TransactionReply{}, true, ids, turn);
    }
}

void TransactionCoordinator::expire_unused(Turn& turn) {
  for (auto& [partition, shard] : shards_) {
    if (shard.loading) continue;
    TransactionWrite transition;
    for (auto& [id, metadata] : shard.transactions) {
      const TransactionRecord& current = metadata.current();
      if (metadata.pending() || !is_valid_transition(current.state, TransactionState::dead)) continue;
      if (later(current.updated, config_.transactional_id_expiration) > turn.wall) continue;
      turn.out.note(Decided{.decision = Decision::transactional_id_expired,
                            .transactional_id = id,
                            .limit = nanoseconds(config_.transactional_id_expiration)});
      transition.records.push_back(metadata.prepare_dead());
    }
    if (!transition.records.empty()) write({partition, &shard, ErrorCode::NONE}, std::move(transition), turn);
  }
}

// The periodic checks keep their schedule, but no timer is set for them while there is no transactional id.
void TransactionCoordinator::arm(Turn& turn) {
  const auto skip_missed = [&](Instant& at, Duration period) {
    if (at <= turn.now) at = later(at, period * ((turn.now - at) / period + 1));
  };
  skip_missed(abort_at_, config_.transaction_abort_interval);
  skip_missed(expire_at_, config_.transactional_id_expiry_interval);
  const Instant next = std::min(abort_at_, expire_at_);
  if (next >= armed_) return;
  armed_ = next;
  turn.out.timer({TimerKind::transaction, 0}, next);
}

const TransactionMetadata* TransactionCoordinator::transaction(TransactionalId id) const {
  const TransactionShard* const shard = shards_.find(partition_for(id));
  if (shard == nullptr) return nullptr;
  const auto found = shard->transactions.find(id);
  return found == shard->transactions.end() ? nullptr : &found->second;
}

bool TransactionCoordinator::leads(std::int32_t partition) const { return shards_.leads(partition); }

bool TransactionCoordinator::loading(std::int32_t partition) const { return shards_.loading(partition); }

}  // namespace kafkasim::core
