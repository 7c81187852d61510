#include "core/log/producer_state.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace kafkasim::core {
namespace {

void begin_epoch(ProducerEntry& producer, ProducerEpoch epoch) {
  if (producer.epoch == epoch) return;
  producer.epoch = epoch;
  producer.batches.clear();
}

inline void remember(ProducerEntry& producer, const BatchMetadata& batch) {
  if (producer.batches.size() < ProducerState::kCachedBatches) return producer.batches.push_back(batch);
  BatchMetadata* const known = producer.batches.data();
  for (std::size_t at = 1; at < ProducerState::kCachedBatches; ++at) known[at - 1] = known[at];
  known[ProducerState::kCachedBatches - 1] = batch;
}

constexpr ProducerEpoch kHighestEpoch{0x7fff};

bool is_marker(const Batch& batch) { return batch.kind == Batch::Kind::control; }
// Offsets that a group coordinator writes for a transaction have a producer id, but no sequence.
bool has_sequence(const Batch& batch) { return batch.base_sequence >= 0; }

}  // namespace

ProducerCheck ProducerState::check(const Batch& batch, const AppendTerms& terms) const {
  if (!batch.idempotent()) return {};
  if (is_marker(batch)) return check_marker(batch, terms);
  const auto* const found = entries_.find(batch.producer_id);
  const ProducerEntry* const entry = found == entries_.end() ? nullptr : &found->second;
  if (entry != nullptr && has_sequence(batch) && batch.producer_epoch == entry->epoch)
    for (const BatchMetadata& known : entry->batches)
      if (known.first_sequence == batch.base_sequence && known.last_sequence == batch.last_sequence())
        return {ErrorCode::NONE, known};
  if (entry != nullptr && batch.producer_epoch < entry->epoch) return {ErrorCode::INVALID_PRODUCER_EPOCH, {}};
  if (batch.transactional && !has_open_transaction(batch.producer_id, batch.producer_epoch) && !verified(batch, terms))
    return {ErrorCode::INVALID_TXN_STATE, {}};
  if (has_sequence(batch)) {
    if (const auto asked = verifying_.find(batch.producer_id); asked != verifying_.end()) {
      const bool late_start =
          terms.wants_sequence_zero && entry == nullptr && batch.base_sequence != 0 && asked->second.bumps_epoch;
      if (late_start || batch.base_sequence > asked->second.lowest_sequence)
        return {ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER, {}, late_start ? 0 : asked->second.lowest_sequence};
    }
    if (entry != nullptr) {  // else (f): any sequence, KIP-360
      const std::int32_t expected =
          batch.producer_epoch > entry->epoch ? 0 : advance_sequence(entry->last_sequence(), 1);
      if (batch.base_sequence != expected) return {ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER, {}, expected};
    } else if (terms.knows_producer && batch.base_sequence != 0) {
      return {ErrorCode::OUT_OF_ORDER_SEQUENCE_NUMBER, {}, 0};
    }
  }
  if (entry != nullptr && entry->transaction_start.known() && !batch.transactional)
    return {ErrorCode::INVALID_TXN_STATE, {}};
  return {};
}

// R4.15. With transaction.version 2 a marker has an epoch of its own; one that comes again finds nothing open.
ProducerCheck ProducerState::check_marker(const Batch& batch, const AppendTerms& terms) const {
  const auto found = entries_.find(batch.producer_id);
  if (found == entries_.end()) return {};
  const ProducerEntry& entry = found->second;
  const bool strict = terms.transaction_version >= 2;
  const bool again = batch.producer_epoch == entry.epoch &&
                     (!entry.transaction_start.known() || batch.producer_epoch == kHighestEpoch);
  if (batch.producer_epoch < entry.epoch || (strict && batch.producer_epoch == entry.epoch && !again))
    return {ErrorCode::INVALID_PRODUCER_EPOCH, {}};
  const auto* const marker = batch.contents ? get_if<TransactionMarker>(&*batch.contents) : nullptr;
  if (marker != nullptr && marker->coordinator_epoch < entry.coordinator_epoch)
    return {ErrorCode::TRANSACTION_COORDINATOR_FENCED, {}};
  return {};
}

bool ProducerState::verified(const Batch& batch, const AppendTerms& terms) const {
  if (!terms.wants_guard) return true;
  const auto asked = verifying_.find(batch.producer_id);
  return asked != verifying_.end() && asked->second.guard == terms.guard;
}

std::optional<CompletedTransaction> ProducerState::update(const Batch& batch) {
  if (!batch.idempotent()) return std::nullopt;
  INVARIANT(batch.base_offset.known(), "only an appended batch counts");
  const bool marker = is_marker(batch);
  if (marker && batch.record_count == 0) return std::nullopt;  // compaction has taken all that it ended
  if (!verifying_.empty()) {
    // A marker may be that of the transaction before: with an epoch for each, the next one is still being asked about.
    const auto asked = verifying_.find(batch.producer_id);
    const bool next =
        marker && asked != verifying_.end() && asked->second.bumps_epoch && asked->second.epoch == batch.producer_epoch;
    if (asked != verifying_.end() && batch.transactional && !next) verifying_.erase(asked);
  }
  ProducerEntry& entry = entries_[batch.producer_id];
  begin_epoch(entry, batch.producer_epoch);
  entry.last_timestamp = batch.max_timestamp;
  if (marker) return end(batch, entry);
  const std::int32_t last = has_sequence(batch) ? batch.last_sequence() : -1;
  remember(entry, {batch.base_sequence, last, batch.base_offset, batch.last_offset()});
  if (batch.transactional && !entry.transaction_start.known()) {
    entry.transaction_start = batch.base_offset;
    open_.emplace(batch.base_offset, batch.producer_id);
  }
  return std::nullopt;
}

// A marker without a transaction changes nothing for readers.
std::optional<CompletedTransaction> ProducerState::end(const Batch& batch, ProducerEntry& entry) {
  const TransactionMarker marker =
      batch.contents ? get<TransactionMarker>(*batch.contents) : TransactionMarker{true, entry.coordinator_epoch, {}};
  entry.coordinator_epoch = marker.coordinator_epoch;
  if (!entry.transaction_start.known()) return std::nullopt;
  CompletedTransaction done{batch.producer_id, entry.transaction_start, batch.base_offset, !marker.commit, {}};
  open_.erase(entry.transaction_start);
  unreplicated_.emplace(entry.transaction_start, batch.base_offset);
  entry.transaction_start = Offset{};
  done.last_stable_offset = open_.empty() ? batch.base_offset + 1 : open_.begin()->first;
  return done;
}

void ProducerState::drop_replicated(Offset high_watermark) {
  std::erase_if(unreplicated_, [high_watermark](const auto& ended) { return ended.second < high_watermark; });
}

Offset ProducerState::first_transaction() const {
  if (open_.empty()) return unreplicated_.begin()->first;
  if (unreplicated_.empty()) return open_.begin()->first;
  return std::min(open_.begin()->first, unreplicated_.begin()->first);
}

bool ProducerState::has_open_transaction(ProducerId producer, ProducerEpoch epoch) const {
  const auto found = entries_.find(producer);
  return found != entries_.end() && found->second.transaction_start.known() && found->second.epoch == epoch;
}

std::uint64_t ProducerState::begin_verification(const Batch& batch, bool bumps_epoch, Instant now) {
  if (has_open_transaction(batch.producer_id, batch.producer_epoch)) return 0;
  const auto [at, fresh] = verifying_.try_emplace(
      batch.producer_id, Verification{next_guard_, batch.producer_epoch, batch.base_sequence, bumps_epoch, now});
  Verification& asked = at->second;
  if (fresh) {
    ++next_guard_;
  } else if (batch.producer_epoch > asked.epoch) {
    asked.epoch = batch.producer_epoch;
    asked.lowest_sequence = batch.base_sequence;
  } else if (batch.producer_epoch == asked.epoch) {
    asked.lowest_sequence = std::min(asked.lowest_sequence, batch.base_sequence);
  }
  return asked.guard;
}

void ProducerState::absorb(const ProducerState& older, Offset from, Offset to) {
  for (const auto& [id, producer] : older.entries_) {
    const auto told = [&](const BatchMetadata& batch) { return batch.last_offset >= from && batch.last_offset < to; };
    const bool any = std::any_of(producer.batches.begin(), producer.batches.end(), told);
    if (!any && !producer.batches.empty() && !entries_.contains(id)) continue;
    ProducerEntry& entry = entries_[id];
    if (any || producer.batches.empty()) begin_epoch(entry, producer.epoch);
    for (const BatchMetadata& batch : producer.batches)
      if (told(batch)) remember(entry, batch);
    entry.last_timestamp = producer.last_timestamp;
    entry.coordinator_epoch = producer.coordinator_epoch;
    if (entry.transaction_start == producer.transaction_start) continue;
    if (entry.transaction_start.known()) open_.erase(entry.transaction_start);
    entry.transaction_start = producer.transaction_start;
    if (entry.transaction_start.known()) open_.emplace(entry.transaction_start, id);
  }
}

void ProducerState::reload(ProducerEntries entries) {
  entries_ = std::move(entries);
  open_.clear();
  unreplicated_.clear();
  for (const auto& [id, producer] : entries_)
    if (producer.transaction_start.known()) open_.emplace(producer.transaction_start, id);
}

void ProducerState::expire(Instant wall, Duration age) {
  for (auto at = entries_.begin(); at != entries_.end();) {
    const bool old = !at->second.transaction_start.known() && wall - at->second.last_timestamp >= age;
    at = old ? entries_.erase(at) : std::next(at);
  }
  erase_if(verifying_, [&](const auto& asked) { return wall - asked.second.since >= age; });
}

}  // namespace kafkasim::core
