// The properties of a record that compaction needs: its key, its size, and whether it is a tombstone.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/shared_value.hpp"

namespace kafkasim {

/// A key is represented by its hash, as in the offset map of Kafka's cleaner.
using KeyHash = std::uint64_t;
inline constexpr KeyHash kNoKey = 0;

/// The FNV-1a hash of a key. It is never kNoKey.
constexpr KeyHash key_hash(std::string_view key) {
  KeyHash hash = 0xcbf2'9ce4'8422'2325;
  for (const char letter : key) hash = (hash ^ static_cast<std::uint8_t>(letter)) * 0x100'0000'01b3;
  return hash == kNoKey ? 1 : hash;
}

struct RecordKey {
  KeyHash key = kNoKey;
  std::int32_t record_bytes = 0;  // its size as the first record of a batch
  bool tombstone = false;         // its value is null
  friend bool operator==(const RecordKey&, const RecordKey&) = default;
  FIELDS(key, record_bytes, tombstone)
};
using RecordKeys = std::vector<RecordKey>;
using RecordKeysPtr = SharedValue<RecordKeys>;

}  // namespace kafkasim
