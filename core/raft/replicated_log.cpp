#include "core/raft/replicated_log.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::core {

ReplicatedLog::ReplicatedLog(SharedValue<MetadataImage> snapshot, std::vector<QuorumEntry> entries)
    : snapshot_{std::move(snapshot)}, entries_{std::move(entries)} {}

LogPosition ReplicatedLog::end_of_epoch(std::int32_t epoch) const {
  const auto after =
      std::ranges::partition_point(entries_, [epoch](const QuorumEntry& entry) { return entry.epoch <= epoch; });
  return {after == entries_.begin() ? kFirstQuorumEpoch : std::prev(after)->epoch,
          start() + (after - entries_.begin())};
}

std::vector<LogPosition> ReplicatedLog::epochs() const {
  std::vector<LogPosition> ends{position()};
  while (ends.back().epoch > kFirstQuorumEpoch) ends.push_back(end_of_epoch(ends.back().epoch - 1));
  std::ranges::reverse(ends);
  return ends;
}

std::span<const QuorumEntry> ReplicatedLog::read(std::int64_t from, std::int64_t to) const {
  INVARIANT(start() <= from && from <= to && to <= end(), "a read stays within the metadata log");
  return std::span{entries_}.subspan(static_cast<std::size_t>(from - start()), static_cast<std::size_t>(to - from));
}

void ReplicatedLog::append(QuorumEntry entry) {
  INVARIANT(entry.epoch >= position().epoch, "the epochs of the metadata log never decrease");
  entries_.push_back(std::move(entry));
}

void ReplicatedLog::truncate(std::int64_t to) {
  INVARIANT(start() <= to && to <= end(), "a truncation stays within the metadata log");
  entries_.erase(entries_.begin() + (to - start()), entries_.end());
}

}  // namespace kafkasim::core
