#include "sim/why/silences.hpp"

#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/check/history.hpp"
#include "sim/check/outages.hpp"
#include "sim/host/host.hpp"
#include "sim/view.hpp"

namespace kafkasim::sim {

std::vector<Silence> silences_of(const View& view, std::string_view of) {
  std::vector<Silence> all;
  const auto add = [&](HostIndex who, TopicPartition tp, const GapMeter& meter) {
    for (const GapMeter::Window& window : meter.windows(view.now())) all.push_back({who, tp, window.begin, window.end});
  };
  if (const GroupHistory* group = view.history().group(of))
    for (const auto& [tp, meter] : group->gap_by_partition) add(0, tp, meter);
  for (const auto& [host, history] : view.history().producers())
    if (belongs(view.host(host).name, of))
      for (const auto& [tp, meter] : history.gap_by_partition) add(host, tp, outages_of(view, host, tp));
  stable_order(all, [](const Silence& a, const Silence& b) { return a.begin < b.begin; });
  return all;
}

std::int64_t amount(const View& view, const Result& result, const Complaint& complaint) {
  if (complaint.from == kNever) return amount(result, complaint);
  Duration longest{};
  const auto look = [&](Instant begin, Instant end) {
    if (begin < complaint.to && end > complaint.from) longest = std::max(longest, end - begin);
  };
  if (complaint.harm == Harm::outage)
    for (const Silence& one : silences_of(view, complaint.of))
      if (view.names().name(one.partition) == complaint.partition) look(one.begin, one.end);
  for (const auto& [group, figures] : result.groups)
    for (const RebalanceFigures& one : figures.rebalances)
      for (const auto& [partition, pause] : one.pauses)
        if (complaint.harm == Harm::pause && group == complaint.of && partition == complaint.partition)
          look(pause.begin, pause.end);
  return longest.count();
}

}  // namespace kafkasim::sim
