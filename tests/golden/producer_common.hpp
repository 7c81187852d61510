// Helpers that the adapters of producer.jsonl share.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "tests/golden/compare.hpp"

namespace kafkasim::golden {

inline Duration ms(const Json& value) { return std::chrono::milliseconds{integer(value)}; }
/// The recordings number brokers from 0.
inline BrokerId node_of(std::int64_t id) { return BrokerId{static_cast<std::int32_t>(id) + 1}; }
inline std::int32_t number_of(const std::string& partition) {
  return std::stoi(partition.substr(partition.rfind('-') + 1));
}

/// Size of a record without headers at the beginning of its batch.
inline std::int32_t record_bytes(const Json& append) {
  const auto length = [](std::int64_t value) {
    std::int64_t bytes = 1;
    for (std::int64_t limit = 1 << 6; value >= limit; limit <<= 7) ++bytes;
    return bytes;
  };
  const std::int64_t key = append.value("key_bytes", std::int64_t{0}), value = integer(append.at("value_bytes"));
  const std::int64_t body = 3 + length(key) + key + length(value) + value + 1;  // attributes, time, offset; no headers
  return static_cast<std::int32_t>(length(body) + body);
}

/// The partition numbers in the iteration order of the hash table in which the Java client keeps them.
inline std::vector<std::int32_t> hashed_order(const std::string& topic, std::size_t count) {
  std::uint32_t name = 0;
  for (const char letter : topic) name = 31 * name + static_cast<std::uint8_t>(letter);
  std::size_t slots = 1;
  while (slots * 3 / 4 < count) slots *= 2;
  const auto slot = [&](std::int32_t partition) {
    const std::uint32_t hash = 31 * (31 + static_cast<std::uint32_t>(partition)) + name;
    return (hash ^ (hash >> 16U)) & (slots - 1);
  };
  std::vector<std::int32_t> order(count);
  for (std::size_t i = 0; i < count; ++i) order[i] = static_cast<std::int32_t>(i);
  std::ranges::stable_sort(order, [&](std::int32_t a, std::int32_t b) { return slot(a) < slot(b); });
  return order;
}

/// The events that are nested in `event`.
const Json& nested_events(const Json& event);
/// The partition leaders in the last metadata update of a case.
const Json& leaders_of(const Json& golden_case);

/// Checks a case of kind "sender" (producer_sender.cpp). The case decides when the sender thread runs an iteration.
Verdict judge_sender(const Json& golden_case);
/// Predicates for the "sender" cases that are skipped (producer_sender_cases.cpp). producer.cpp lists the reasons.
bool is_transactional(const Json& golden_case);
bool calls_sender_internals(const Json& golden_case);
bool uses_acks_zero(const Json& golden_case);
bool metadata_changes(const Json& golden_case);
bool has_out_of_order_responses(const Json& golden_case);
bool sends_before_reading(const Json& golden_case);
bool expires_before_others(const Json& golden_case);
bool has_unknown_errors(const Json& golden_case);
bool sends_old_format(const Json& golden_case);
bool disconnects_between_iterations(const Json& golden_case);

}  // namespace kafkasim::golden
