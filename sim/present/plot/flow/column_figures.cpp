#include "sim/present/plot/flow/column_figures.hpp"

#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/files/figure_lines.hpp"
#include "sim/present/plot/figures.hpp"
#include "sim/present/plot/flow/wait_panels.hpp"
#include "sim/present/plot/reactions.hpp"
#include "sim/record/result/symptom_kind.hpp"
#include "sim/run/figures/figure_comparison.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostFigures = 3, kFewestFigures = 2;
constexpr double kFigureLine = 1.3;  // lines

// The waits and risks that the short summary prints. The panels have the labels of the last ones already.
constexpr Figure kWaitFigures[] = {Figure::pause,
                                   Figure::outage,
                                   Figure::at_risk,
                                   Figure::pause_sum,
                                   Figure::blocked,
                                   Figure::median_latency_before_fault,
                                   Figure::median_latency,
                                   Figure::median_end_to_end,
                                   Figure::max_time_to_processed,
                                   Figure::peak_lag,
                                   Figure::max_latency};

struct ColumnFigure {
  Figure figure = Figure::none;
  std::vector<std::int64_t> amounts;  // by column; -1 if it has no value
  bool differs = false;
  bool is_sum = false;  // of several clients

  std::int64_t largest() const { return *std::max_element(amounts.begin(), amounts.end()); }
  bool harms_records() const { return row_of(figure).harm < Harm::wait; }
};

// The column of one group has the lost or failed records of the producers only if the group was to receive some.
bool belongs_to_column(const FigureValue& value, const RunData& column) {
  if (column.own_client.empty() || value.client.empty() || matches_client(value.client, column.own_client)) return true;
  if (lists_name(column.other_clients, without_instance(value.client))) return false;
  for (const FlowData& flow : column.flows)
    for (const FlowData::Outcome& outcome : flow.outcomes)
      if (flow.is_group && flow.name == column.own_client && outcome.never_arrives() &&
          outcome.kind == row_of(value.figure).name)
        return true;
  return false;
}

std::vector<FigureValue> values_in(const RunData& column, const SlideOptions& options) {
  std::vector<FigureValue> values = column.figures;
  std::erase_if(values, [&](const FigureValue& value) {
    return !belongs_to_column(value, column) || (!value.client.empty() && !options.includes_instance_of(value.client));
  });
  return values;
}

// Records add up over the clients. Several clients can count the same keys, and the longest wait stands for all.
// A variant without a harm has 0 of it. The column of a client has only the figures of that client.
ColumnFigure column_figure(Figure figure, const std::vector<std::vector<FigureValue>>& columns, bool are_clients) {
  const FigureRow& row = row_of(figure);
  ColumnFigure found{figure, {}};
  bool is_printed = false;
  for (const std::vector<FigureValue>& values : columns) {
    std::int64_t& amount = found.amounts.emplace_back(row.kind == RowKind::problem && !are_clients ? 0 : -1);
    for (const FigureValue& value : values) {
      if (value.figure != figure) continue;
      const bool adds = row.kind == RowKind::problem && figure != Figure::split_keys;
      found.is_sum = found.is_sum || (adds && amount > 0 && value.amount > 0);
      amount = adds ? std::max<std::int64_t>(amount, 0) + value.amount : std::max(amount, value.amount);
      is_printed = is_printed || value.in_summary;
    }
  }
  if (!is_printed) return {figure, {0}};
  for (const std::int64_t amount : found.amounts)
    found.differs =
        found.differs || (amount >= 0 && row.why && is_clearly_worse(*row.why, row.is_time(), amount, found.largest()));
  return found;
}

// Whether the summary would print another figure instead, or none.
bool is_redundant(const ColumnFigure& candidate, const std::vector<ColumnFigure>& chosen, bool has_fault) {
  const std::int64_t shortest_stop = Duration{has_fault ? 100ms : 1000ms}.count();
  const Figure figure = candidate.figure;
  if ((figure == Figure::outage || figure == Figure::blocked) && candidate.largest() < shortest_stop) return true;
  if (figure == Figure::median_latency || figure == Figure::median_end_to_end) return has_fault;
  for (const ColumnFigure& other : chosen) {
    // Two different harms to records can have the same count by chance.
    const bool can_repeat = !candidate.harms_records() || row_of(other.figure).harm == row_of(figure).harm;
    if (can_repeat && other.amounts == candidate.amounts) return true;
    if (other.figure == Figure::outage && figure == Figure::max_latency) return true;
  }
  return false;
}

std::vector<ColumnFigure> chosen_figures(std::span<const RunData> columns, const SlideOptions& options) {
  std::vector<std::vector<FigureValue>> values;
  const bool are_clients = !columns.front().own_client.empty();
  bool has_fault = false;
  for (const RunData& column : columns) {
    values.push_back(values_in(column, options));
    for (const Mark& mark : column.marks) has_fault = has_fault || mark.fault;
  }
  std::vector<Figure> figures;
  for (const Harm harm : {Harm::records_missing, Harm::wrong_data, Harm::repeated_work})
    for (const FigureRow& row : figure_rows())
      if (row.harm == harm && (row.is_problem() || row.figure == Figure::processed_again))
        figures.push_back(row.figure);
  if (columns.size() > 1)
    figures.insert(figures.end(), std::begin(kWaitFigures), std::end(kWaitFigures));
  else if (column_figure(Figure::failed, values, are_clients).largest() >
           0)  // the age does not show how long sends fail
    figures.push_back(Figure::outage);
  std::vector<ColumnFigure> candidates;
  for (const Figure figure : figures)
    if (const ColumnFigure found = column_figure(figure, values, are_clients);
        found.largest() > 0 && !is_redundant(found, candidates, has_fault))
      candidates.push_back(found);
  // Missing records always count. Of the others, a difference comes first, and a wait follows two harms to records.
  // The pause is first if it is the summary's first problem.
  const auto rank = [&](const ColumnFigure& of) {
    if (of.figure == Figure::pause && columns.front().has_pause_panel) return 0;
    if (are_clients && row_of(of.figure).harm == Harm::wrong_data) return 0;  // often no other column can have it
    return row_of(of.figure).harm == Harm::records_missing ? 0 : of.differs ? 1 : of.harms_records() ? 2 : 3;
  };
  stable_order(candidates, [&](const ColumnFigure& a, const ColumnFigure& b) { return rank(a) < rank(b); });
  std::vector<ColumnFigure> chosen;
  for (const ColumnFigure& candidate : candidates) {
    bool has_wait = false;
    for (const ColumnFigure& other : chosen) has_wait = has_wait || !other.harms_records();
    const bool is_due = rank(candidate) < 3 || chosen.size() < kFewestFigures || !has_wait;
    if (chosen.size() < kMostFigures && is_due) chosen.push_back(candidate);
  }
  return chosen;
}

std::string figure_text(const ColumnFigure& of, std::int64_t amount) {
  if (amount < 0) return "";
  if (of.figure == Figure::lost) return amount_text(of.figure, amount) + " lost";
  return labelled_amount(of.figure, amount) + (of.is_sum && amount > 0 ? " in total" : "");
}

// Red is harm to records. Only the first figure has green for its best columns, so that one ranking shows. A short wait
// is not green if its column, or one with a like wait, is the worst in another figure.
int figure_ink(const ColumnFigure& figure, std::size_t column, const std::vector<ColumnFigure>& figures) {
  const FigureRow& row = row_of(figure.figure);
  const std::int64_t amount = figure.amounts[column];
  if (row.harm <= Harm::wrong_data && amount > 0) return Hue::lost;
  bool is_best = &figure == figures.data() && figure.differs &&
                 is_clearly_worse(*row.why, row.is_time(), amount, figure.largest());
  for (std::size_t tied = 0; tied < figure.amounts.size() && is_best && !figure.harms_records(); ++tied)
    if (!is_clearly_worse(*row.why, row.is_time(), amount, figure.amounts[tied]))
      for (const ColumnFigure& other : figures)
        is_best = is_best && (!other.differs || other.amounts[tied] < other.largest());
  for (const std::int64_t other : figure.amounts)
    is_best = is_best && (other < 0 || !is_clearly_worse(*row.why, row.is_time(), other, amount));
  return is_best ? Hue::recovery : Palette::black;
}

// If the text of one column is too long, all columns break it before the amount if that is enough.
std::vector<std::string> figure_rows_of(const ColumnFigure& figure, std::size_t column, double width) {
  const std::string text = figure_text(figure, figure.amounts[column]);
  bool fits = true;
  for (const std::int64_t amount : figure.amounts) fits = fits && text_width(figure_text(figure, amount)) <= width;
  const std::size_t colon = text.rfind(": ");
  if (fits || colon == std::string::npos || text_width(text.substr(0, colon + 1)) > width)
    return wrapped_items({text}, width);
  return {text.substr(0, colon + 1), text.substr(colon + 2)};
}

}  // namespace

std::vector<Panel> figure_strips(std::span<const RunData> columns, const SlideOptions& options, bool with_figures,
                                 double width) {
  constexpr double kOverhang = 1, kGap = 2;
  // The figures are those of whole runs.
  const std::vector<ColumnFigure> figures =
      !with_figures || options.from || options.to ? std::vector<ColumnFigure>{} : chosen_figures(columns, options);
  if (columns.size() == 1 && figures.empty()) return {};
  std::vector<Panel> strips(columns.size(), {.rows = {{0, ""}}, .x = Axis{0, width, false, {}}, .framed = false});
  double top = 0, left = 0;
  for (const ColumnFigure& figure : figures) {
    const bool is_bold = &figure == figures.data();
    const double factor = is_bold ? kBoldWidth : 1;
    std::size_t rows = 1;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const std::int64_t amount = figure.amounts[i];
      const std::string text = figure_text(figure, amount);
      if (columns.size() == 1 && left > 0 && left + text_width(text) > width)
        top += std::exchange(left, 0) > 0 ? kFigureLine : 0;
      const std::vector<std::string> lines = figure_rows_of(figure, i, (width + kOverhang) / factor);
      for (std::size_t row = 0; row < lines.size(); ++row)
        strips[i].labels.push_back({left, top + kFigureLine * (static_cast<double>(row) + 0.5), lines[row],
                                    figure_ink(figure, i, figures),
                                    is_bold ? TextLabel::Style::bold : TextLabel::Style::plain});
      rows = std::max(rows, lines.size());
      if (amount >= 0) strips[i].stated.push_back({.figure = figure.figure, .amount = amount});
      if (columns.size() == 1) left += text_width(text) * factor + kGap;
    }
    if (columns.size() > 1) top += kFigureLine * static_cast<double>(rows);
  }
  for (std::size_t i = 0; i < columns.size(); ++i) {
    strips[i].height = columns.size() > 1 ? std::max(top, 0.1) : top + kFigureLine;
    strips[i].title = name_of(columns, columns[i]);
  }
  return strips;
}

}  // namespace kafkasim::sim
