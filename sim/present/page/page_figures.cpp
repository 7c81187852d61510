#include "sim/present/page/page_figures.hpp"

#include <algorithm>

#include "sim/common/util/json_writer.hpp"
#include "sim/present/files/stored_figures.hpp"
#include "sim/present/page/page_file.hpp"
#include "sim/record/result/symptom_kind.hpp"
#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxClientLines = 6, kMaxToldChanges = 6;

void write_figure_changes(JsonWriter& json, const FigureComparison& comparison) {
  json.begin_object();
  json.field("trend", name(comparison.trend));
  json.key("figures").begin_array();
  std::size_t told = 0;
  for (const auto& [after, before] : comparison.changes)
    if (after.in_summary && told++ < kMaxToldChanges)
      json.record({{"label", row_of(after.figure).label},
                   {"client", after.client},
                   {"before", amount_text(after.figure, before)},
                   {"after", amount_text(after.figure, after.amount)}});
  json.end_array();
  json.end_object();
}

}  // namespace

PageFigures::PageFigures(const std::vector<PageRun>& runs, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i)
    values_.push_back(stored_figures(JsonValue::parse_with_only(runs[i].data, "measurements")));
  // The latency chart draws the age of the oldest unprocessed record, so its peak always has a row.
  std::vector<std::vector<FigureValue>> listed = values_;
  for (std::vector<FigureValue>& run : listed)
    for (FigureValue& value : run) value.in_summary = value.in_summary || value.figure == Figure::max_time_to_processed;
  lines_ = figure_lines(listed, kMaxClientLines);
}

void PageFigures::write(JsonWriter& json, std::size_t run) const {
  const bool has_estimates =
      std::ranges::any_of(values_[run], [](const FigureValue& value) { return value.is_estimate; });
  json.key("figures").begin_array();
  for (const FigureLine& line : lines_) {
    const FigureRow& row = row_of(line.figure);
    const std::int64_t amount = line.amounts[run];
    const char* const mark = has_estimates && row.is_estimated ? kEstimateMark : "";
    json.record({{"name", row.name},
                 {"label", line.label},
                 {"client", line.client},
                 {"value", amount == FigureLine::kNotMeasured ? "" : mark + amount_text(line.figure, amount)},
                 {"bad", row.kind == RowKind::problem && amount > 0},
                 {"harm", row.why && row.is_problem() && amount > 0 ? name(*row.why) : ""}});
  }
  json.end_array();
  json.key("differing").begin_array();
  for (const std::size_t line : differing_lines(lines_)) json.value(line);
  json.end_array();
  json.key("changes").begin_array();
  for (const std::vector<FigureValue>& other : values_)
    write_figure_changes(json, compare_figures(values_[run], other));
  json.end_array();
}

}  // namespace kafkasim::sim
