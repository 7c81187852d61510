#include "sim/present/plot/chart/column_figures.hpp"

#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/present/files/figure_lines.hpp"
#include "sim/record/result/symptom_kind.hpp"
#include "sim/run/figures/figure_comparison.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostFigures = 3, kFewestFigures = 2;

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

  std::int64_t largest() const { return *std::ranges::max_element(amounts); }
  bool harms_records() const { return row_of(figure).harm < Harm::wait; }
};

// The column of one group has the lost or failed records of the producers only if the group was to receive some.
bool belongs_to_column(const FigureValue& value, const RunData& column) {
  if (column.own_client.empty() || value.client.empty() || matches_client(value.client, column.own_client)) return true;
  if (std::ranges::contains(column.other_clients, without_instance(value.client))) return false;
  for (const FlowData& flow : column.flows)
    for (const FlowData::Outcome& outcome : flow.outcomes)
      if (flow.is_group && flow.name == column.own_client && outcome.never_arrives() &&
          outcome.kind == row_of(value.figure).name)
        return true;
  return false;
}

// A few sends are always in flight when a run stops at once. They count only if the summary explains them.
bool is_only_in_flight(const FigureValue& value, const RunData& run) {
  if (value.figure != Figure::indeterminate) return false;
  for (const JsonValue& problem : run.result["problems"].elements())
    if (problem["metric"].string() == row_of(value.figure).name && problem["in_summary"].text() == "true") return false;
  return true;
}

std::vector<FigureValue> values_in(const RunData& column, const SlideOptions& options) {
  std::vector<FigureValue> values = column.figures;
  std::erase_if(values, [&](const FigureValue& value) {
    return is_only_in_flight(value, column) || !belongs_to_column(value, column) ||
           (!value.client.empty() && !options.includes_instance_of(value.client));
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

std::vector<ColumnFigure> chosen_figures(std::span<const RunData> columns, const SlideOptions& options,
                                         bool with_waits) {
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
  if (with_waits)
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
  return labelled_amount(of.figure, amount) + (of.figure == Figure::at_risk && amount > 1 ? " records" : "") +
         (of.is_sum && amount > 0 ? " in total" : "");
}

bool reads_the_same(const ColumnFigure& of) {
  return std::ranges::all_of(
      of.amounts, [&](std::int64_t amount) { return figure_text(of, amount) == figure_text(of, of.amounts.front()); });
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

Caption caption_of(const ColumnFigure& figure, std::size_t column, const std::vector<ColumnFigure>& figures) {
  const std::int64_t amount = figure.amounts[column];
  return {figure_text(figure, amount), figure_ink(figure, column, figures),
          amount < 0 ? FigureValue{} : FigureValue{.figure = figure.figure, .amount = amount}};
}

// The fault of a broker raises the question whether records are lost.
bool answers_for_a_loss(const RunData& run) {
  const auto hits_broker = [](const Mark& mark) {
    return mark.fault && !mark.hosts.empty() && mark.hosts.front().starts_with("broker ");
  };
  const auto is_zero_loss = [](const FigureValue& value) { return value.figure == Figure::lost && value.amount == 0; };
  return std::ranges::any_of(run.marks, hits_broker) && std::ranges::any_of(run.figures, is_zero_loss) &&
         std::ranges::none_of(
             run.figures, [](const FigureValue& value) { return value.figure == Figure::lost && value.amount > 0; });
}

}  // namespace

void add_figures(std::span<const RunData> runs, const SlideOptions& options, Chart& chart) {
  if (options.from || options.to) return;  // the figures are those of whole runs
  const std::vector<ColumnFigure> figures = chosen_figures(runs, options, chart.columns.size() > 1);
  // Figures that are equal in all columns would suggest that the columns do not differ.
  const bool has_columns = chart.columns.size() > 1 && !std::ranges::all_of(figures, reads_the_same);
  for (const ColumnFigure& figure : figures) {
    // Several runs need a caption each, so repeated work gets them only if it is the worst harm.
    if (!has_columns && runs.size() > 1 && &figure != figures.data() && row_of(figure.figure).harm > Harm::wrong_data)
      continue;
    const bool is_same = reads_the_same(figure);
    for (std::size_t r = 0; r < (has_columns || !is_same ? runs.size() : 1); ++r) {
      Caption caption = caption_of(figure, r, figures);
      if (row_of(figure.figure).is_estimated && runs[r].result["estimates"] && !caption.text.empty())
        caption.text += " (estimate)";
      if (has_columns) {
        chart.columns[r].figures.push_back(std::move(caption));
      } else if (figure.amounts[r] > 0 || (figure.amounts[r] == 0 && &figure == figures.data())) {
        if (r > 0 && &figure == figures.data() && figure.figure != Figure::lost)
          caption.text = amount_text(figure.figure, figure.amounts[r]);
        if (runs.size() > 1) caption.text += is_same ? " in each" : " (" + name_of(runs, runs[r]) + ")";
        chart.captions.push_back(std::move(caption));
      }
    }
  }
  if (figures.empty() && std::ranges::all_of(runs, answers_for_a_loss))
    chart.captions.push_back({"0 lost", Hue::recovery, {.figure = Figure::lost}});
}

}  // namespace kafkasim::sim
