#include "sim/analysis/causes/prefetch_order.hpp"

#include <algorithm>

#include "sim/run/world/consumer_driver.hpp"

namespace kafkasim::sim {
namespace {

// The first point from `at` on, and the last one until which the member had the partition with a backlog and the same
// position. They are equal if there are no such points.
std::pair<Instant, Instant> time_without_progress(const std::vector<ProgressPoint>& points, HostIndex member,
                                                  Instant at) {
  const auto first = std::ranges::partition_point(points, [at](const ProgressPoint& point) { return point.at < at; });
  const auto end = std::find_if(first, points.end(), [&](const ProgressPoint& point) {
    return point.owner != member || point.position < 0 || point.position != first->position ||
           point.log_end <= point.position;
  });
  if (end == first) return {};
  return {first->at, (end - 1)->at};
}

// The records that the member's position passed between two points.
std::int64_t records_returned(const std::vector<ProgressPoint>& points, HostIndex member, Instant from, Instant to) {
  const auto point_at = [&](Instant at) {
    return std::ranges::partition_point(points, [at](const ProgressPoint& point) { return point.at < at; });
  };
  const auto first = point_at(from), last = point_at(to);
  if (last == points.end() || first->owner != member || last->owner != member || first->position < 0) return 0;
  return last->position - first->position;
}

}  // namespace

void cite_shared_prefetch_queue(const FactIndex& index, const Wait& root, HostIndex member, Instant at,
                                Explanation& explanation) {
  constexpr Duration kMinWait = 5s;
  if (!index.uses_librdkafka(member)) return;
  const MemberSpec& spec = index.view.consumer_driver(member)->member;
  if (spec.workers.threads > 0) return;  // such an application pauses partitions itself
  const std::vector<ReadProgress>& partitions = index.facts.waits.progress;
  const auto own = std::ranges::find_if(partitions, [&](const ReadProgress& progress) {
    return progress.group == root.group && progress.partition == root.partition;
  });
  if (own == partitions.end()) return;
  const auto [from, to] = time_without_progress(own->points, member, at);
  if (to - from < kMinWait) return;
  std::int64_t others = 0;
  for (const ReadProgress& progress : partitions)
    if (progress.group == root.group) others += records_returned(progress.points, member, from, to);
  if (others > spec.config.max_poll_records)
    Analyzer::cite(explanation,
                   {"reason.shared-prefetch-queue", {{"limit", spec.config.librdkafka.queued_min_messages}}});
}

}  // namespace kafkasim::sim
