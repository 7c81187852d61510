#include "sim/run/progress/held_records.hpp"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

// Adds the records [from, to) of the range.
void add_held_part(std::vector<PolledRecords>& list, PolledRecords range, std::int64_t from, std::int64_t to) {
  if (from >= to) return;
  range.first = range.first + from;
  range.skip += static_cast<std::int32_t>(from);
  range.count = static_cast<std::int32_t>(to - from);
  list.push_back(std::move(range));
}

}  // namespace

HeldRecords held_records(const View& view, const ConsumerDriver& member) {
  HeldRecords held;
  held.queued.assign_range(member.work.waiting);
  for (const WorkerThread& thread : member.work.threads) held.queued.append_range(thread.queue);
  if (member.to_process.empty()) return held;
  std::int64_t reported = member.done_of_front;
  std::int64_t done = reported + done_before(view.host(member.host), member, view.now(), std::nullopt);
  for (const PolledRecords& range : member.to_process) {
    const std::int64_t finished = std::min<std::int64_t>(done, range.count);
    add_held_part(held.processed, range, std::exchange(reported, 0), finished);
    add_held_part(held.polled, range, finished, range.count);
    done -= finished;
  }
  return held;
}

}  // namespace kafkasim::sim
