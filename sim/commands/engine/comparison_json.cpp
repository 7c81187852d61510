#include "sim/commands/engine/comparison_json.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/common/util/json_writer.hpp"
#include "sim/present/terminal/table_layout.hpp"
#include "sim/present/terminal/table_lines.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/run/figures/figure_comparison.hpp"

namespace kafkasim::sim {
namespace {

// The number in a run's line of `show`, if it is a time, or else -1.
std::int64_t shown_time(const Result& result, const std::string& label) {
  for (const ShownValue& shown : result.shown)
    if (shown.label == label && shown.measured.kind == Value::Kind::duration) return shown.measured.number;
  return -1;
}

// compare_figures() decides about a harm. Any other value has changed if its text has, except that a time must differ
// by more than runs vary by chance.
bool has_changed(const TableLine& line, const std::vector<Result>& runs, const FigureComparison& comparison) {
  if (line.cells.front() == line.cells.back()) return false;
  const FigureRow* row = line.kind == RowKind::shown ? nullptr : find_figure(line.label);
  if (row == nullptr || row->harm == Harm::none) {
    const std::int64_t before = shown_time(runs.front(), line.label), after = shown_time(runs.back(), line.label);
    const std::int64_t low = std::min(before, after);
    return low < 0 || is_clearly_worse(SymptomKind::latency, true, low, std::max(before, after));
  }
  for (const FigureChange& change : comparison.changes)
    if (change.after.figure == row->figure) return true;
  return false;
}

std::int64_t highest_amount(const std::vector<FigureValue>& values, Figure figure) {
  std::int64_t highest = 0;
  for (const FigureValue& value : values)
    if (value.figure == figure) highest = std::max(highest, value.amount);
  return highest;
}

// compare_figures() leaves out what improves while more records go missing. The opposite comparison has it as worse.
bool omits_improvements(const FigureComparison& comparison, const FigureComparison& opposite) {
  int omitted = 0;
  for (const FigureChange& change : opposite.changes) omitted += change.is_worse() ? 1 : 0;
  for (const FigureChange& change : comparison.changes) omitted -= change.is_worse() ? 0 : 1;
  return omitted > 0;
}

// Whether a line has a wait, or a harm other than missing records, that is lower than before.
bool looks_better(const TableLine& line, const std::vector<FigureValue>& before,
                  const std::vector<FigureValue>& after) {
  const FigureRow* row = line.kind == RowKind::shown ? nullptr : find_figure(line.label);
  if (row == nullptr || row->harm == Harm::records_missing || line.cells.front() == line.cells.back()) return false;
  return (row->harm != Harm::none || row->is_time()) &&
         highest_amount(after, row->figure) < highest_amount(before, row->figure);
}

void write_changes(JsonWriter& json, const FigureComparison& comparison) {
  json.begin_array();
  for (const FigureChange& change : comparison.changes) {
    const FigureRow& row = row_of(change.after.figure);
    if (!change.after.in_summary) continue;
    json.record({{"name", row.name},
                 {"label", row.label},
                 {"client", change.after.client},
                 {"before", amount_text(row.figure, change.before)},
                 {"after", amount_text(row.figure, change.after.amount)},
                 {"harm", name(row.harm)},
                 {"count", adds_up(row.kind)},
                 {"worse", change.is_worse()}});
  }
  json.end_array();
}

}  // namespace

std::string traffic_seconds(const Result& result) { return page::time_json(kStart + result.traffic).text; }

std::string comparison_json(Result before, Result after) {
  std::vector<Result> runs;
  runs.push_back(std::move(before));
  runs.push_back(std::move(after));
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  json.key("traffic").begin_array();
  for (const Result& run : runs) json.raw(traffic_seconds(run));
  json.end_array();
  const std::vector<FigureValue> earlier = figure_values(runs.front()), later = figure_values(runs.back());
  const FigureComparison comparison = compare_figures(earlier, later);
  const bool misses_more = omits_improvements(comparison, compare_figures(later, earlier));
  json.field("trend", name(comparison.trend));
  write_changes(json.key("changes"), comparison);
  json.key("rows").begin_array();
  for (const TableLine& line : measurement_table(runs, 1, TableRows::standard).lines) {
    json.begin_array();
    json.string(section_title(line.section));
    json.string(line.label);
    for (const std::string& cell : line.cells) json.string(cell);
    json.boolean(has_changed(line, runs, comparison));
    json.boolean(misses_more && looks_better(line, earlier, later));
    json.end_array();
  }
  json.end_array();
  json.end_object();
  return json.take();
}

}  // namespace kafkasim::sim
