// Updates a fetch position from a broker's response: the end offset of a leader epoch (KIP-320) or an offset lookup
// (SubscriptionState.maybeCompleteValidation, maybeSeekUnvalidated).
#pragma once

#include "core/client/consumer/subscription_state.hpp"
#include "core/protocol/config.hpp"
#include "core/protocol/data_messages.hpp"

namespace kafkasim::core::consumer {

enum class ValidationResult : std::uint8_t {
  ignored,     // the partition no longer awaits validation, or its position has moved
  valid,       // fetching continues at the position
  moved_back,  // the log is shorter, so the position moved back to the end of the epoch
  reset,       // the leader does not know the epoch, so auto.offset.reset applies
  truncated    // there is no reset policy, so the application gets an exception
};

/// Applies an OffsetForLeaderEpoch response. `requested` is the position that the request was sent for.
ValidationResult complete_validation(SubscriptionState& subscriptions, TopicPartition tp,
                                     const FetchPosition& requested, const EpochEndOffset& end, OffsetReset policy);

/// Seeks to `found`, the offset that `spec` resolved to. Returns false if the partition no longer awaits this reset.
bool complete_reset(SubscriptionState& subscriptions, TopicPartition tp, OffsetSpec spec, const FetchPosition& found);

}  // namespace kafkasim::core::consumer
