// The size of the records in `__transaction_state`, which determines their network and disk cost.
#pragma once

#include <cstdint>

#include "core/protocol/catalogue.hpp"
#include "core/protocol/transaction_records.hpp"

namespace kafkasim::core {

/// The size of a batch of these records, including its header. It follows Kafka's schemas TransactionLogKey and
/// TransactionLogValue, whose second version is used from transaction.version 1. Varints count as one byte, and those
/// of the record framing as two.
std::int32_t batch_size(const TransactionRecords& records, const Catalogue& catalogue,
                        std::int32_t transaction_version);

}  // namespace kafkasim::core
