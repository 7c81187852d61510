// The approximate size of the records that coordinators write for share groups.
#pragma once

#include <cstdint>

#include "core/protocol/share_records.hpp"

namespace kafkasim::core {

/// The bytes of a batch with these records, including its header.
std::int32_t share_batch_size(const ShareRecords& records);

}  // namespace kafkasim::core
