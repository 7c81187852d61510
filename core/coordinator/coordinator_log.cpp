#include "core/coordinator/coordinator_log.hpp"

#include <algorithm>
#include <iterator>

namespace kafkasim::core {

std::vector<std::pair<std::int32_t, LeaderEpoch>> CoordinatorLog::take_loaded(Instant now) {
  std::vector<std::pair<std::int32_t, LeaderEpoch>> loaded;
  for (auto it = loads_.begin(); it != loads_.end();) {
    if (it->second.done > now) {
      ++it;
      continue;
    }
    loaded.emplace_back(it->first, it->second.epoch);
    it = loads_.erase(it);
  }
  return loaded;
}

Instant CoordinatorLog::next_load() const {
  Instant next = kNever;
  for (const auto& [partition, load] : loads_) next = std::min(next, load.done);
  return next;
}

std::vector<std::uint64_t> CoordinatorLog::take_committed(std::int32_t partition, Offset high_watermark) {
  std::vector<std::uint64_t> done;
  const auto found = waiting_.find(partition);
  if (found == waiting_.end()) return done;
  while (!found->second.empty() && found->second.front().required_offset <= high_watermark) {
    done.push_back(found->second.front().token);
    found->second.pop_front();
  }
  if (found->second.empty()) waiting_.erase(found);
  return done;
}

std::vector<std::uint64_t> CoordinatorLog::take_expired(Instant now) {
  std::vector<std::uint64_t> expired;
  for (auto it = waiting_.begin(); it != waiting_.end();) {
    std::deque<Waiting>& writes = it->second;
    for (const Waiting& write : writes)
      if (write.deadline <= now) expired.push_back(write.token);
    std::erase_if(writes, [now](const Waiting& write) { return write.deadline <= now; });
    it = writes.empty() ? waiting_.erase(it) : std::next(it);
  }
  return expired;
}

Instant CoordinatorLog::next_deadline() const {
  Instant next = kNever;
  for (const auto& [partition, writes] : waiting_)
    for (const Waiting& write : writes) next = std::min(next, write.deadline);
  return next;
}

void CoordinatorLog::begin_load(std::int32_t partition, LeaderEpoch epoch, Instant done) {
  loads_[partition] = {epoch, done};
}

void CoordinatorLog::wait(std::int32_t partition, const Waiting& write) { waiting_[partition].push_back(write); }

void CoordinatorLog::resign(std::int32_t partition) {
  waiting_.erase(partition);
  loads_.erase(partition);
}

}  // namespace kafkasim::core
