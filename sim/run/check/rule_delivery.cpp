// Rules: a group is handed each record below its position, in order; what is above is unread.
#include "sim/run/check/rule_delivery.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "core/log/log.hpp"
#include "sim/run/check/share_groups.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/progress.hpp"

namespace kafkasim::sim {
namespace {

// Calls visit(when, begin, end) for the parts of [from, to), each with the time at which the group's position passed
// it. `otherwise` is the time for offsets that no jump passed.
template <class Visit>
void each_jumped(const GroupHistory& group, TopicPartition tp, std::int64_t from, std::int64_t to, Instant otherwise,
                 Visit&& visit) {
  IntervalSet dated;
  if (const auto jumps = group.jumps.find(tp); jumps != group.jumps.end())
    for (const PositionJump& jump : jumps->second) {
      const std::int64_t first = std::max(from, jump.from), last = std::min(to, jump.to);
      if (first >= last) continue;
      each_gap(dated, first, last, [&](std::int64_t begin, std::int64_t end) { visit(jump.at, begin, end); });
      dated.insert(first, last);
    }
  each_gap(dated, from, to, [&](std::int64_t begin, std::int64_t end) { visit(otherwise, begin, end); });
}

}  // namespace

IntervalSet skipped_offsets(const View& view, const GroupSpec& spec, TopicPartition tp, const core::Log& log) {
  const GroupHistory& group = *view.history().group(spec.name);
  const Offset stands = GroupProgress{view, spec.name}.position(tp);
  const std::int64_t position = stands.known() ? stands.value() : 0;
  const auto found = group.partitions.find(tp);
  static const IntervalSet kNothing;
  const IntervalSet& handed_out = found == group.partitions.end() ? kNothing : found->second.handed_out;
  const auto began = group.began.find(tp);
  std::int64_t from_offset = began == group.began.end() ? position : began->second;
  if (!handed_out.empty()) from_offset = std::min(from_offset, handed_out.intervals().begin()->first);
  const std::int64_t passed = std::min(position, log.log_end().value());
  IntervalSet offsets = replaced_offsets(view.history(), group, tp, log, 0, passed);
  each_gap(handed_out, from_offset, passed, [&](std::int64_t from, std::int64_t to) { offsets.insert(from, to); });
  IntervalSet skipped;
  for (const auto& [from, to] : offsets.intervals()) {
    const IntervalSet expected = group.expected_offsets(view.history().partition(tp), tp, from, to);
    for (const auto& [begin, end] : expected.intervals()) skipped.insert(begin, end);
  }
  return skipped;
}

std::int64_t records_before_start(const View& view, const GroupSpec& spec, TopicPartition tp, std::int64_t start,
                                  bool only_deleted) {
  const GroupHistory& group = *view.history().group(spec.name);
  const PartitionHistory& partition = view.history().partition(tp);
  if (!only_deleted) return group.visible_offsets(partition, tp, 0, start).size();
  const core::Log* log = authoritative_log(view, tp);
  return log == nullptr ? 0
                        : group.expected_offsets(partition, tp, 0, std::min(start, log->log_start().value())).size();
}

void judge_delivery(const View& view, Verdict& verdict) {
  for (const GroupSpec& spec : view.scenario().consumers) {
    const GroupHistory& group = *view.history().group(spec.name);
    GroupVerdict& result = verdict.groups[spec.name];
    for (const auto& [tp, handed] : group.partitions)
      result.by_partition[tp] = {handed.skipped_earlier, handed.out_of_order};
    if (spec.share()) judge_share_delivery(view, spec, result);
    for (const TopicPartition tp :
         spec.share() ? std::vector<TopicPartition>{} : GroupProgress{view, spec.name}.partitions()) {
      const core::Log* log = authoritative_log(view, tp);
      if (log == nullptr) continue;
      DeliveryVerdict& at = result.by_partition[tp];
      const bool read_committed = !group.has_read_uncommitted;
      const auto count = [&](Instant when, std::int64_t begin, std::int64_t end) {
        at.skipped.add(when, records_in(*log, begin, end, read_committed));
      };
      const IntervalSet skipped = skipped_offsets(view, spec, tp, *log);
      for (const auto& [begin, end] : skipped.intervals())
        if (records_in(*log, begin, end, read_committed) > 0) each_jumped(group, tp, begin, end, view.now(), count);
      at.unread = GroupProgress{view, spec.name}.unread(tp);
    }
    for (const auto member : {&DeliveryVerdict::skipped, &DeliveryVerdict::out_of_order})
      result.all.*member = DatedCount::sum([&](auto&& visit) {
        for (const auto& [tp, part] : result.by_partition) visit(part.*member);
      });
    for (const auto& [tp, part] : result.by_partition) {
      result.all.unread += part.unread;
      const std::int64_t received = group.partitions.contains(tp) ? group.partitions.at(tp).handed_out.size() : 0;
      // After a failover the group reads a second log, whose counts mirror_counts() asserts.
      if (group.failed_over || view.names().is_internal(tp.topic)) continue;
      INVARIANT(received + part.skipped.total() <= view.history().partition(tp).written,
                "a group receives or skips only records that were written");
    }
  }
}

}  // namespace kafkasim::sim
