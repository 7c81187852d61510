// Rules: a group is handed each record below its position, in order; what is above is unread.
#include <algorithm>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/check/history.hpp"
#include "sim/verdict/positions.hpp"
#include "sim/verdict/verdict.hpp"

namespace kafkasim::sim {
void judge_delivery(const View& view, Verdict& verdict) {
  for (const GroupSpec& spec : view.scenario().consumers) {
    const GroupHistory& group = *view.history().group(spec.name);
    GroupVerdict& result = verdict.groups[spec.name];
    for (const auto& [tp, handed] : group.partitions) result.by_partition[tp].out_of_order = handed.out_of_order;
    for (const TopicPartition tp : partitions_read(view, spec)) {
      const core::Partition* leader = view.leader_replica(tp);
      if (leader == nullptr) continue;
      DeliveryVerdict& at = result.by_partition[tp];
      const Offset stands = position_of(view, spec.name, tp);
      const std::int64_t position = stands.known() ? stands.value() : 0;
      const auto found = group.partitions.find(tp);
      static const IntervalSet kNothing;
      const IntervalSet& handed_out = found == group.partitions.end() ? kNothing : found->second.handed_out;
      const auto began = group.began.find(tp);
      std::int64_t from_offset = began == group.began.end() ? position : began->second;
      if (!handed_out.empty()) from_offset = std::min(from_offset, handed_out.intervals().begin()->first);
      each_gap(handed_out, from_offset, std::min(position, leader->log().log_end().value()),
               [&](std::int64_t from, std::int64_t to) {
                 at.skipped.add(view.now(), records_in(leader->log(), from, to, spec.prototype.config.read_committed));
               });
      at.unread = unread_of(view, spec.name, tp);
    }
    for (const auto member : {&DeliveryVerdict::skipped, &DeliveryVerdict::out_of_order})
      result.all.*member = DatedCount::sum([&](auto&& visit) {
        for (const auto& [tp, part] : result.by_partition) visit(part.*member);
      });
    for (const auto& [tp, part] : result.by_partition) result.all.unread += part.unread;
  }
}

}  // namespace kafkasim::sim
