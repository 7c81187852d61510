#include "sim/present/plot/other_harm.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/present/files/figure_lines.hpp"
#include "sim/present/plot/seed_bands.hpp"

namespace kafkasim::sim {
namespace {

bool is_stated(const std::vector<Panel>& panels, Figure figure, std::int64_t amount) {
  for (const Panel& panel : panels)
    for (const FigureValue& stated : panel.stated)
      if (stated.figure == figure && stated.amount == amount) return true;
  return false;
}

// The missing or wrong records of the chosen clients. It is 0 if the panels state the total or each client's count, and
// if another figure reports the same records.
std::int64_t unstated_harm(const FigureRow& row, const RunData& run, const SlideOptions& options,
                           const std::vector<Panel>& panels) {
  if (row.kind != RowKind::problem || row.harm > Harm::wrong_data) return 0;
  std::int64_t total = 0;
  bool states_each = true;
  for (const FigureValue& value : run.figures) {
    if (value.amount == 0 || !value.in_summary || !options.includes_instance_of(value.client)) continue;
    if (const FigureRow& other = row_of(value.figure); !row.is_problem() && other.is_problem() && other.why == row.why)
      return 0;
    if (value.figure != row.figure) continue;
    total += value.amount;
    states_each = states_each && is_stated(panels, row.figure, value.amount);
  }
  return states_each || is_stated(panels, row.figure, total) ? 0 : total;
}

// The largest count of each harm, and the number of the variant's seeds that have it.
void add_harm_of_seeds(const std::vector<RunData>& runs, const std::string& variant, const SlideOptions& options,
                       std::vector<std::string>& harms) {
  for (const FigureRow& row : figure_rows()) {
    std::int64_t largest = 0;
    std::size_t seeds = 0, harmed = 0;
    for (const RunData& run : runs) {
      if (run.variant != variant) continue;
      const std::int64_t total = unstated_harm(row, run, options, {});
      largest = std::max(largest, total);
      harmed += total > 0 ? 1 : 0;
      ++seeds;
    }
    if (harmed > 0)
      harms.push_back(
          fmt::format("{}: up to {} in {} of {} seeds", row.label, amount_text(row.figure, largest), harmed, seeds));
  }
}

}  // namespace

std::vector<Caption> other_harm(const std::vector<RunData>& runs, const SlideOptions& options,
                                const std::vector<Panel>& panels) {
  if (options.from || options.to) return {};
  const bool has_seeds = has_several_seeds(runs);
  std::vector<std::string> harms;
  for (const RunData& run : runs) {
    const std::size_t first = harms.size();
    if (!has_seeds) {
      for (const FigureRow& row : figure_rows())
        if (const std::int64_t total = unstated_harm(row, run, options, panels); total > 0)
          harms.push_back(labelled_count(row.figure, total, run.figures));
    } else if (run.result["seed"].text() == runs.front().result["seed"].text()) {
      add_harm_of_seeds(runs, run.variant, options, harms);
    }
    if (harms.size() == first) continue;
    const std::string name = has_seeds ? run.variant : name_of(runs, run);
    if (!name.empty()) harms[first].insert(0, name + ": ");
  }
  constexpr std::size_t kMaxHarms = 6;
  std::vector<Caption> captions;
  for (std::size_t i = 0; i < std::min(harms.size(), kMaxHarms); ++i) captions.push_back({harms[i], Hue::lost});
  if (harms.size() > kMaxHarms)
    captions.push_back({"and " + std::to_string(harms.size() - kMaxHarms) + " more", Hue::lost});
  return captions;
}

}  // namespace kafkasim::sim
