// The size of the records in `__transaction_state`, which determines their network and disk cost.
#pragma once

#include <cstdint>

#include "core/protocol/catalogue.hpp"
#include "core/protocol/transaction_records.hpp"

namespace kafkasim::core {

/// The size in bytes of a batch of these records, including its header. It follows Kafka's schemas TransactionLogKey
/// and TransactionLogValue. With `transaction_version` 0 the value has schema version 0; otherwise it has version 1,
/// with compact lengths and tagged fields.
/// The result is an estimate: each compact length counts as one byte, and the framing of each record as 10 bytes.
std::int32_t batch_size(const TransactionRecords& records, const Catalogue& catalogue,
                        std::int32_t transaction_version);

}  // namespace kafkasim::core
