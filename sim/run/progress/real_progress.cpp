// The members of GroupProgress for the groups of real applications.
#include <algorithm>

#include "core/log/log.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/progress/progress.hpp"

namespace kafkasim::sim {
namespace {

const OutsideReading& reading_of(const View& view, GroupId group, TopicPartition tp) {
  static const OutsideReading kNone;
  const auto history = view.outside()->groups.find(group);
  if (history == view.outside()->groups.end()) return kNone;
  const auto reading = history->second.partitions.find({tp, view.incarnations().of(tp.topic)});
  return reading == history->second.partitions.end() ? kNone : reading->second;
}

// The fetched records without a witness line that the current consumer has got, or will get.
std::int64_t pending_records(const OutsideReading& reading, std::int64_t below) {
  const std::int64_t from = reading.resumptions.empty() ? 0 : reading.resumptions.back().offset;
  return count_offsets(reading.fetched, from, below) - count_offsets(reading.processed, from, below);
}

}  // namespace

std::int64_t GroupProgress::waiting(TopicPartition tp) const {
  const OutsideOutline& outline = view_.outside()->outlines.at(id_);
  const auto first = outline.first_offsets.find(tp);
  const core::Log* log = authoritative_log(view_, tp);
  if (log == nullptr || first == outline.first_offsets.end()) return 0;
  const OutsideReading& reading = reading_of(view_, id_, tp);
  const std::int64_t reached = outline.seen == SeenStep::committed ? committed(tp).value() : reading.position;
  const std::int64_t end = log->log_end().value();
  const std::int64_t from =
      std::clamp(reached < 0 ? first->second : reached, std::min(log->log_start().value(), end), end);
  const std::int64_t records = records_in(*log, from, end, true);
  if (outline.seen != SeenStep::processed) return records;
  return std::max<std::int64_t>(0, records - count_offsets(reading.processed, from, end)) +
         pending_records(reading, from);
}

}  // namespace kafkasim::sim
