#include "sim/record/result/outside_figures.hpp"

#include "sim/common/text/number_format.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/progress/lag_sum.hpp"

namespace kafkasim::sim {

void add_outside_figures(const View& view, Result& result) {
  const OutsideHistory* history = view.outside();
  if (history == nullptr) return;
  auto figures = std::make_shared<OutsideFigures>();
  for (const auto& [host, application] : history->applications) {
    OutsideApplicationFigures entry{application, judge_outside_application(view, host), {}};
    for (const auto& [topic, repeats] : application.topics) entry.topic_names.push_back(view.names().topic(topic));
    figures->applications.emplace_back(view.history().host_name(host), std::move(entry));
  }
  for (const auto& [id, group] : history->groups)
    figures->groups.emplace_back(
        printable_line(view.names().group(id)),
        OutsideGroupFigures{judge_outside_group(view, id), lag_sum(view, id, LagKind::committed), group.rebalances,
                            has_uncommitted_records(view, id)});
  figures->has_witness = history->has_witness;
  figures->behind = history->behind;
  result.outside = std::move(figures);
}

}  // namespace kafkasim::sim
