#include "sim/present/page_data/diagram/asked_metrics.hpp"

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/record/result/result.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim::page {
namespace {

// Adds the figures that the functions of an expression measure.
void add_asked_figures(const std::string& expression, bool (&asked)[kFigureCount]) {
  for (std::size_t end = expression.find('('); end != std::string::npos; end = expression.find('(', end + 1)) {
    const std::string_view start = std::string_view{expression}.substr(0, end);
    const std::string_view metric = start.substr(start.find_last_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") + 1);
    if (metric.empty()) continue;
    // These offsets have no figure. They say how far a group has read.
    if (metric == "committed" || metric == "first_offset") asked[static_cast<std::size_t>(Figure::delivered)] = true;
    const FigureRow *of_producer = figure_of_metric(metric, ClientRole::producer),
                    *of_group = figure_of_metric(metric, ClientRole::group);
    for (const FigureRow& row : figure_rows())
      if (&row == of_producer || &row == of_group || row.source.name == metric)
        asked[static_cast<std::size_t>(row.figure)] = true;
  }
}

// A plain count, such as the processed records, concerns each count of its clients. A lag and a latency are both about
// slow records.
bool concerns_figure(const FigureRow& asked, const FigureRow& problem) {
  if ((asked.roles & problem.roles) == 0) return false;
  if (!asked.why) return asked.section == TableSection::durability && !problem.is_time();
  if (problem.section == TableSection::latency && asked.section >= TableSection::lag) return true;
  return asked.why == problem.why;
}

// The rows of a table are in parentheses, unless there is only one.
std::string items_text(const Value& value) {
  if (value.kind != Value::Kind::list && value.kind != Value::Kind::set) return to_text(value);
  std::vector<std::string> texts;
  for (const Value& item : value.items) {
    const bool is_row = !item.items.empty() && value.items.size() > 1;
    texts.push_back(is_row ? "(" + items_text(item) + ")" : items_text(item));
  }
  return texts.empty() ? "none" : joined(texts, ", ");
}

// A fraction of 100 or more is rounded, as in the summary. A unit that ends the label is not repeated.
MessageArgument figure_value(const std::string& label, const Value& value, Dimension dimension, std::string text) {
  if (value.kind == Value::Kind::duration) return {"value", Duration{value.number}};
  const bool is_count = value.kind == Value::Kind::integer && value.divisor == 1 &&
                        (dimension == Dimension::count || dimension == Dimension::any);
  if (is_count) return {"value", value.number};
  if (value.kind == Value::Kind::integer && value.number / value.divisor >= 100)
    text = grouped((value.number + value.divisor / 2) / value.divisor);
  const std::string unit = value.is_number() ? unit_suffix(dimension) : "";
  return {"value", label.ends_with(unit) ? text : text + unit};
}

}  // namespace

std::string shown_text(const ShownValue& shown) {
  return shown.value.starts_with('[') && shown.value == to_text(shown.measured) ? items_text(shown.measured)
                                                                                : shown.value;
}

AskedMetrics::AskedMetrics(const Result& result) : result_{result} {
  for (const ShownValue& shown : result.shown) add_asked_figures(shown.expression, asked_);
  for (const AskedResult& question : result.asked)
    for (const AnswerResult& answer : question.answers)
      for (const auto& [expression, value] : answer.figures) add_asked_figures(expression, asked_);
}

bool AskedMetrics::concern(const Problem& problem) const {
  if (problem.figure == Figure::none) return false;
  for (const FigureRow& row : figure_rows())
    if (asked_[static_cast<std::size_t>(row.figure)] && concerns_figure(row, row_of(problem.figure))) return true;
  return false;
}

std::vector<Message> AskedMetrics::figures(const Problem* stated) const {
  std::vector<Message> figures;
  for (const ShownValue& shown : result_.shown) {
    // A later figure can have the same value by chance, and a single one is the scenario's main figure.
    const bool is_stated = &shown == result_.shown.data() && result_.shown.size() > 1 && stated != nullptr &&
                           is_time(stated->kind) && shown.measured == Value::duration(Duration{stated->total});
    if (is_stated || shown.label.empty() || shown.value.empty()) continue;
    figures.push_back(
        {"diagram.figure",
         {{"label", shown.label}, figure_value(shown.label, shown.measured, shown.dimension, shown_text(shown))}});
  }
  if (!result_.shown.empty() || result_.asked.empty()) return figures;
  for (const FigureValue& value : figure_values(result_)) {
    if (!asked_[static_cast<std::size_t>(value.figure)] || !value.in_summary) continue;
    if (stated != nullptr && stated->figure == value.figure && stated->client == value.client) continue;
    if (stated != nullptr && concern(*stated) && value.amount == 0) continue;  // a wrong answer is about it
    figures.push_back({"diagram.figure",
                       {{"label", row_of(value.figure).label},
                        {"client", value.client},
                        {"value", amount_text(value.figure, value.amount)}}});
  }
  return figures;
}

}  // namespace kafkasim::sim::page
