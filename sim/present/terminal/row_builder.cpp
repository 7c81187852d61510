#include "sim/present/terminal/row_builder.hpp"

#include <numeric>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/shown_rows.hpp"

namespace kafkasim::sim {
namespace {

// Variants differ if the spread of a count is more than 1/10 of its maximum, or the spread of a time more than 1/2.
constexpr std::int64_t kCountsDiffer = 10;
constexpr std::int64_t kTimesDiffer = 2;

std::string duration_cell(const std::vector<std::int64_t>& values) {
  const auto [minimum, maximum] = std::minmax_element(values.begin(), values.end());
  const std::string low = short_duration(Duration{*minimum}), high = short_duration(Duration{*maximum});
  return low == high ? high : say("summary.cell.range", {{"low", low}, {"high", high}});
}

std::string count_cell(const std::vector<std::int64_t>& values) {
  std::int64_t sum = 0;
  for (const std::int64_t value : values) sum += value;
  if (values.size() < 2 || sum == 0) return grouped(sum);
  const auto [minimum, maximum] = std::minmax_element(values.begin(), values.end());
  return say("summary.cell.total", {{"total", sum}, {"low", *minimum}, {"high", *maximum}});
}

std::vector<std::string_view> metrics_of(const FigureRow& figure) {
  std::vector<std::string_view> names{figure.metric.name, figure.display.related[0], figure.display.related[1]};
  std::erase(names, std::string_view{});
  return names;
}

}  // namespace

bool RowBuilder::differ(const std::vector<std::int64_t>& values, bool durations) {
  const auto [minimum, maximum] = std::minmax_element(values.begin(), values.end());
  return (*maximum - *minimum) * (durations ? kTimesDiffer : kCountsDiffer) > *maximum;
}

bool RowBuilder::has_expectation(const FigureRow& figure, const std::string& client) const {
  for (const Result& result : variants_)
    for (const ExpectationResult& expectation : result.expectations)
      for (const std::string_view name : metrics_of(figure)) {
        const std::size_t position = expectation.text.find(std::string{name} + "(" + client);
        const bool starts_word =
            position == 0 || (position != std::string::npos && expectation.text[position - 1] != '_');
        if (position != std::string::npos && starts_word) return true;
      }
  return false;
}

void RowBuilder::add_values(const std::string& client, std::span<const FigureRow> rows,
                            const std::vector<std::vector<FigureValues>>& values) {
  for (std::size_t row = 0; row < rows.size(); ++row) {
    if (rows[row].display.label == nullptr) continue;
    std::vector<Cell> cells;
    for (const std::vector<FigureValues>& instances : values) {
      std::vector<std::int64_t>& cell = cells.emplace_back(1).front();
      for (const FigureValues& instance : instances)
        if (instance[row] || (rows[row].json != InJson::or_null && !rows[row].display.shows_unknown))
          cell.push_back(instance[row].value_or(0));
    }
    add_cells({rows[row].display.label}, client, cells, rows[row]);
  }
}

void RowBuilder::add_cells(const Message& label, const std::string& client, const std::vector<Cell>& cells,
                           const FigureRow& figure) {
  const FigureDisplay& display = figure.display;
  const bool is_time = figure.unit == FigureUnit::duration;
  MetricRow row{subject_, label};
  std::vector<std::vector<std::int64_t>> sums(cells.front().size());  // by metric and variant
  bool any = false;
  for (const Cell& cell : cells) {
    std::string text;
    for (std::size_t f = 0; f < cell.size(); ++f) {
      sums[f].push_back(std::accumulate(cell[f].begin(), cell[f].end(), std::int64_t{0}));
      any = any || sums[f].back() != 0;
      if (cell[f].empty()) continue;
      text += (f > 0 ? " / " : "") + (is_time ? duration_cell(cell[f]) : count_cell(cell[f]));
    }
    row.cells.push_back(text.empty() ? "-" : text);
  }
  if (!any && display.weight_if_zero == 0) return;
  row.weight = any ? display.weight : display.weight_if_zero;
  row.required = any && figure.closes_sum;
  row.problem = figure.unit == FigureUnit::problem;
  if (display.note != nullptr && (any || !row.problem)) row.note = {display.note};
  const bool differs = std::any_of(sums.begin(), sums.end(),
                                   [&](const std::vector<std::int64_t>& values) { return differ(values, is_time); });
  if (const auto shown = shown_as(variants_, metrics_of(figure), client, sums.front()); shown && sums.size() == 1) {
    rows_[*shown].note = row.note;
    rows_[*shown].problem = row.problem;
    return;
  }
  row.weight += differs ? 20 : 0;
  row.weight += has_expectation(figure, client) ? 25 : 0;
  rows_.push_back(std::move(row));
}

}  // namespace kafkasim::sim
