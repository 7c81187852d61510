#include "sim/run/history/deliveries/key_order.hpp"

#include <algorithm>
#include <utility>

#include "core/protocol/record_key.hpp"

namespace kafkasim::sim {

KeyOrder::Latest& KeyOrder::slot_of(std::uint64_t hash) {
  const std::size_t mask = slots_.size() - 1;
  auto index = static_cast<std::size_t>(hash >> 32) & mask;
  while (slots_[index].hash != 0 && slots_[index].hash != hash) index = (index + 1) & mask;
  return slots_[index];
}

const KeyOrder::Latest* KeyOrder::add(const RecordOrigin& record, std::string_view key) {
  if (4 * keys_ >= 3 * slots_.size())
    for (const Latest& old : std::exchange(slots_, std::vector<Latest>(std::max<std::size_t>(16, 2 * slots_.size()))))
      if (old.hash != 0) slot_of(old.hash) = old;
  const TopicPartition preloaded = record.source.preloaded;
  std::uint64_t hash = key_hash(key);
  for (const std::int32_t part : {std::int32_t{record.source.producer}, preloaded.topic.value(), preloaded.partition})
    hash = ((hash ^ hash >> 29) + static_cast<std::uint32_t>(part)) * 0x9e37'79b9'7f4a'7c15;
  hash |= 1;
  Latest& latest = slot_of(hash);
  if (latest.number > record.number) return &latest;
  keys_ += latest.hash == 0 ? 1 : 0;
  latest = {hash, record.number, record.partition, record.offset};
  return nullptr;
}

}  // namespace kafkasim::sim
