#include "sim/advice/review/fault_timing.hpp"

#include <cstdint>

namespace kafkasim::sim {
namespace {

// Three runs in a row begin at different phases of the heartbeats (2 s, 3 s) and of the automatic commits (5 s).
Instant earliest_begin_of_run(const Design& design, std::size_t run) {
  constexpr Duration kBeginDistance = 1700ms;
  constexpr std::size_t kBeginCount = 3;
  return design.begin + kBeginDistance * static_cast<std::int64_t>(run % kBeginCount);
}

// The time from the begin of the fault to the moment at which `work` must have a record in the run without a fault.
Duration time_to_affected_record(const Design& design, const ReviewFault& fault, const ObservedWork& work) {
  constexpr Duration kMarginInBacklog = kWriterBacklog / 4;  // keeps the record well inside the backlog
  const std::optional<Duration> backlog_end = writer_backlog_end(design, fault, work);
  return backlog_end ? *backlog_end - kMarginInBacklog : fault.after;
}

}  // namespace

std::optional<Instant> fault_begin_for(const Design& design, const ReviewFault& fault, const ObservedWork& work,
                                       std::size_t run) {
  const Duration time_to_record = time_to_affected_record(design, fault, work);
  const std::optional<Instant> moment = work.first_moment(earliest_begin_of_run(design, run) + time_to_record);
  if (!moment) return std::nullopt;
  return *moment - time_to_record;
}

// The depth of a topic is the number of groups that its records have passed. The group that writes a topic of depth 1
// is paused 2 s before the begin, so its backlog is from -2 s to 0 s. At depth 2, the backlog is from -4 s to -2 s.
std::optional<Duration> writer_backlog_end(const Design& design, const ReviewFault& fault,
                                           const ObservedWork& partition) {
  const auto topic = design.writers.of_topics.find(partition.owner);
  if (!fault.backlog || topic == design.writers.of_topics.end()) return std::nullopt;
  const int depth = topic->second;
  if (depth == 0) return std::nullopt;
  const Duration backlog_begin = -kWriterBacklog * depth;
  return backlog_begin + kWriterBacklog;
}

}  // namespace kafkasim::sim
