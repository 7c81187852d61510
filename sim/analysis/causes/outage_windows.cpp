#include "sim/analysis/causes/outage_windows.hpp"

#include "core/base/stable_order.hpp"
#include "sim/record/result/symptom_kind.hpp"
#include "sim/run/check/outages.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

std::vector<OutageWindow> outage_windows(const View& view, std::string_view client) {
  std::vector<OutageWindow> windows;
  const auto add = [&](HostIndex producer, TopicPartition tp, const GapMeter& meter) {
    for (const GapMeter::Window& window : meter.windows(view.now()))
      windows.push_back({producer, tp, window.begin, window.end});
  };
  if (const GroupHistory* group = view.history().group(client))
    for (const auto& [tp, meter] : group->gap_by_partition) add(0, tp, meter);
  else
    for (const auto& [host, history] : view.history().producers())
      if (matches_client(view.history().host_name(host), client))
        for (const auto& [tp, meter] : history.gap_by_partition) add(host, tp, outages_of(view, host, tp));
  stable_order(windows, [](const OutageWindow& a, const OutageWindow& b) { return a.begin < b.begin; });
  return windows;
}

}  // namespace kafkasim::sim
