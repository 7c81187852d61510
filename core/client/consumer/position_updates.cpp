#include "core/client/consumer/position_updates.hpp"

namespace kafkasim::core::consumer {

ValidationResult complete_validation(SubscriptionState& subscriptions, TopicPartition tp,
                                     const FetchPosition& requested, const EpochEndOffset& end, OffsetReset policy) {
  PartitionState* partition = subscriptions.find(tp);
  if (partition == nullptr || partition->state != FetchState::await_validation) return ValidationResult::ignored;
  if (partition->position != requested) return ValidationResult::ignored;
  const bool undefined = !end.epoch.known() || !end.end_offset.known();
  if (!undefined && end.end_offset >= requested.offset) {
    partition->state = FetchState::fetching;
    return ValidationResult::valid;
  }
  if (policy == OffsetReset::none) return ValidationResult::truncated;
  if (undefined) {
    subscriptions.request_reset(tp, looked_up(policy));
    return ValidationResult::reset;
  }
  partition->position.offset = end.end_offset;
  partition->position.offset_epoch = end.epoch;
  partition->state = FetchState::fetching;
  return ValidationResult::moved_back;
}

bool complete_reset(SubscriptionState& subscriptions, TopicPartition tp, OffsetSpec spec, const FetchPosition& found) {
  const PartitionState* partition = subscriptions.find(tp);
  const bool wanted =
      partition != nullptr && partition->state == FetchState::await_reset && partition->reset_to == spec;
  if (wanted) subscriptions.seek_unvalidated(tp, found);
  return wanted;
}

}  // namespace kafkasim::core::consumer
