#include "sim/web/engine/comparison_json.hpp"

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

// The records that a group has not read at the end are a part of its lag, and their number depends on the time of its
// last poll. They therefore count only if the peak of the lag changes in the same direction. Returns these groups.
std::vector<std::string> judge_unread_by_lag(std::vector<FigureValue>& before, std::vector<FigureValue>& after) {
  const std::vector<FigureChange> changes = compare_figures(before, after).changes;
  std::vector<std::string> lagging;
  for (const FigureChange& unread : changes) {
    const auto is_of_group = [&](const FigureValue& value, Figure figure) {
      return value.figure == figure && value.client == unread.after.client;
    };
    const auto is_lag = [&](const FigureValue& value) { return is_of_group(value, Figure::peak_lag); };
    const auto lag_before = std::ranges::find_if(before, is_lag), lag_after = std::ranges::find_if(after, is_lag);
    if (unread.after.figure != Figure::unread || lag_before == before.end() || lag_after == after.end()) continue;
    auto amounts = std::pair{lag_before->amount, lag_after->amount};
    if (!unread.is_worse()) std::swap(amounts.first, amounts.second);
    if (is_clearly_worse(SymptomKind::lag, false, amounts.first, amounts.second)) {
      lagging.push_back(unread.after.client);
      continue;
    }
    // The latency of the run with more unread records lacks the slowest ones, so a lower one proves nothing.
    const std::vector<FigureValue> fewer = unread.is_worse() ? before : after;
    const std::vector<FigureValue> more = unread.is_worse() ? after : before;
    const auto is_misleading = [&](const FigureValue& value) {
      const FigureRow& row = row_of(value.figure);
      return is_of_group(value, Figure::unread) ||
             (value.client == unread.after.client && row.section == TableSection::latency &&
              highest_amount(more, value.figure) < highest_amount(fewer, value.figure));
    };
    std::erase_if(before, is_misleading);
    std::erase_if(after, is_misleading);
  }
  return lagging;
}

// The changes in the order in which a verdict names them. The peak of the lag takes the place of the unread records of
// these groups.
std::vector<FigureChange> with_lag_for_unread(const FigureComparison& comparison,
                                              const std::vector<std::string>& groups) {
  std::vector<FigureChange> changes = comparison.changes;
  for (const std::string& group : groups) {
    const auto place_of = [&](Figure figure) {
      return std::ranges::find_if(changes, [&](const FigureChange& change) {
        return change.after.figure == figure && change.after.client == group;
      });
    };
    const auto unread = place_of(Figure::unread), lag = place_of(Figure::peak_lag);
    if (unread == changes.end() || lag == changes.end()) continue;
    *unread = *lag;
    changes.erase(lag);
  }
  // A slow consumer also polls less often.
  const auto is_about = [](Figure figure) {
    return [figure](const FigureChange& change) { return change.after.figure == figure; };
  };
  const auto gap = std::ranges::find_if(changes, is_about(Figure::delivery_gap));
  const auto lag = std::find_if(gap, changes.end(), is_about(Figure::peak_lag));
  if (lag != changes.end()) std::rotate(gap, lag, lag + 1);
  return changes;
}

void write_changes(JsonWriter& json, const std::vector<FigureChange>& changes) {
  json.begin_array();
  for (const FigureChange& change : changes) {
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

std::string comparison_json(Result before, Result after, const EarlierRun& earlier_run) {
  std::vector<Result> runs;
  runs.push_back(std::move(before));
  runs.push_back(std::move(after));
  JsonWriter json{JsonWriter::Style::one_line};
  json.begin_object();
  json.key("traffic").begin_array();
  for (const Result& run : runs) json.raw(traffic_seconds(run));
  json.end_array();
  if (earlier_run.own_duration)
    json.key("earlier_duration").raw(page::time_json(kStart + *earlier_run.own_duration).text);
  if (!earlier_run.page.empty())
    json.key("earlier_run").raw(earlier_run.page.substr(0, earlier_run.page.find_last_not_of('\n') + 1));
  const std::vector<FigureValue> earlier = figure_values(runs.front()), later = figure_values(runs.back());
  const bool misses_more = omits_improvements(compare_figures(earlier, later), compare_figures(later, earlier));
  std::vector<FigureValue> judged_earlier = earlier, judged_later = later;
  const std::vector<std::string> lagging = judge_unread_by_lag(judged_earlier, judged_later);
  const FigureComparison comparison = compare_figures(judged_earlier, judged_later);
  json.field("trend", name(comparison.trend));
  write_changes(json.key("changes"), with_lag_for_unread(comparison, lagging));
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
