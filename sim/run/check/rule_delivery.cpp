// Rules: a group is handed each record below its position, in order; what is above is unread.
#include <algorithm>

#include "core/log/log.hpp"
#include "sim/run/check/share_groups.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/progress.hpp"

namespace kafkasim::sim {
namespace {

// Offsets that the final log may hold, although the replica that served the group had no record to return there.
IntervalSet not_owed(const PartitionHistory& partition, const core::Log& log, bool read_committed) {
  IntervalSet offsets = partition.compacted;
  if (!read_committed || partition.aborted.empty()) return offsets;
  for (const Batch& batch : log.batches()) {
    const auto aborted = partition.aborted.find(batch.leader_epoch);
    if (aborted != partition.aborted.end() && aborted->second.contains(batch.base_offset.value()))
      offsets.insert(batch.base_offset.value(), batch.next_offset().value());
  }
  return offsets;
}

// The offsets whose records in the final log the group has received. A consumer without leader epochs can continue
// above records that an election has replaced (C-25).
IntervalSet received_offsets(const View& view, const DeliveredPartition& delivered, const core::Log& log) {
  IntervalSet offsets = delivered.handed_out;
  if (view.scenario().rules.clients_use_leader_epochs || delivered.reached.empty()) return offsets;
  const IntervalSet replaced = replaced_offsets(delivered, log, std::prev(delivered.reached.end())->first);
  for (const auto& [first, end] : replaced.intervals()) offsets.erase(first, end);
  return offsets;
}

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
      const Offset stands = GroupProgress{view, spec.name}.position(tp);
      const std::int64_t position = stands.known() ? stands.value() : 0;
      const auto found = group.partitions.find(tp);
      static const IntervalSet kNothing;
      const IntervalSet& handed_out = found == group.partitions.end() ? kNothing : found->second.handed_out;
      const auto began = group.began.find(tp);
      std::int64_t from_offset = began == group.began.end() ? position : began->second;
      if (!handed_out.empty()) from_offset = std::min(from_offset, handed_out.intervals().begin()->first);
      const bool read_committed = spec.prototype.config.read_committed;
      const IntervalSet excused = not_owed(view.history().partition(tp), *log, read_committed);
      const auto count = [&](Instant when, std::int64_t begin, std::int64_t end) {
        at.skipped.add(when, records_in(*log, begin, end, read_committed));
      };
      const auto owed = [&](std::int64_t begin, std::int64_t end) {
        if (records_in(*log, begin, end, read_committed) > 0) each_jumped(group, tp, begin, end, view.now(), count);
      };
      const IntervalSet received = handed_out.empty() ? kNothing : received_offsets(view, found->second, *log);
      each_gap(received, from_offset, std::min(position, log->log_end().value()),
               [&](std::int64_t from, std::int64_t to) { each_gap(excused, from, to, owed); });
      at.unread = GroupProgress{view, spec.name}.unread(tp);
    }
    for (const auto member : {&DeliveryVerdict::skipped, &DeliveryVerdict::out_of_order})
      result.all.*member = DatedCount::sum([&](auto&& visit) {
        for (const auto& [tp, part] : result.by_partition) visit(part.*member);
      });
    for (const auto& [tp, part] : result.by_partition) result.all.unread += part.unread;
  }
}

}  // namespace kafkasim::sim
