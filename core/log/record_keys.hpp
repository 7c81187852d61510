// The record keys of any batch. A client's batch carries its keys; those of a coordinator's batch are derived from its
// records.
#pragma once

#include <cstddef>

#include "core/base/invariant.hpp"
#include "core/protocol/batch.hpp"
#include "core/protocol/record_key.hpp"

namespace kafkasim::core {

/// Returns one key for each record of the batch, in order. The records of a client's batch without keys get kNoKey.
RecordKeysPtr keys_of(const Batch& batch);

/// Calls visit(number, delta, key) for each record. `number` is its index among the records that the batch still holds,
/// and `delta` is its offset minus the base offset.
template <class Visit>
void each_record(const Batch& batch, Visit&& visit) {
  const RecordKeysPtr keys = keys_of(batch);
  INVARIANT(static_cast<std::int32_t>(keys->size()) == batch.record_count, "each record is told of");
  std::size_t number = 0;
  for (const OffsetRun& run : batch.runs())
    for (std::int32_t delta = run.first; delta < run.end(); ++delta, ++number) visit(number, delta, (*keys)[number]);
}

}  // namespace kafkasim::core
