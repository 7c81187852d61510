#include "sim/record/result/share_figures.hpp"

#include <algorithm>

#include "sim/run/check/share_groups.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {

ShareGroupFigures share_figures(const View& view, const GroupSpec& group, DeliveryFigures& delivery) {
  ShareGroupFigures figures;
  if (const auto state = share_group_of(view, group.name)) {
    figures.epoch = state->epoch;
    figures.members = std::ssize(state->members);
  }
  for (const Host* host : share_members(view, group.name)) {
    if (host->share_consumer() == nullptr) continue;
    std::vector<std::string>& names = figures.assignment.emplace_back(host->name, std::vector<std::string>{}).second;
    for (const TopicPartition tp : host->share_consumer()->assignment()) names.push_back(view.names().name(tp));
  }
  const GroupHistory& history = *view.history().group(group.name);
  // Records without keys have no order to keep.
  const auto has_key = [](const auto& latest) { return !latest.first.second.empty(); };
  constexpr DeliveryFigures::Key kOrder{"processed_out_of_order"};
  if (std::ranges::none_of(history.latest_done, has_key)) delivery.values[kOrder.row].reset();
  for (const auto& [tp, partition] : view.share_history(group.name)->partitions) {
    const std::int64_t acquired =
        share_partition_of(view, group.name, tp).value_or(core::SharePartitionView{}).acquired;
    figures.partitions.emplace_back(view.names().name(tp),
                                    SharePartitionFigures{partition.start_offset(), acquired, partition.archived.size(),
                                                          GroupProgress{view, group.name}.lag(LagKind::committed, tp)});
  }
  return figures;
}

}  // namespace kafkasim::sim
