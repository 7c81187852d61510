#include "sim/present/page_data/diagram/asked_metrics.hpp"

#include "sim/common/text/number_format.hpp"
#include "sim/record/result/result.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim::page {
namespace {

// The metrics of the scenario language, the values of Problem::metric that they concern, and the row of the summary's
// table that has their figure. The lists are separated by spaces.
constexpr struct {
  std::string_view functions, problems, row;
} kAskedMetrics[] = {
    {"lost", "lost", "lost"},
    {"failed lost_unacked", "failed failed_in_log indeterminate", "failed"},
    {"not_taken blocked", "not_taken blocked", "blocked"},
    {"duplicated", "duplicated", "duplicated"},
    {"reordered", "reordered", "reordered"},
    {"split_keys", "split_keys", "split_keys"},
    {"gap", "outage delivery_gap", "outage"},
    {"latency", "median_latency max_latency", "median_latency"},
    {"end_to_end first_delivery", "median_end_to_end max_end_to_end", "median_end_to_end"},
    {"time_to_processed", "max_time_to_processed", ""},
    {"rebalances", "pause", "rebalances"},
    {"rebalance_pause paused_partition_seconds", "pause", "pause"},
    {"redelivered processed_again", "redelivered processed_again", "redelivered"},
    {"skipped never_processed given_up", "skipped never_processed given_up before_start deleted_before_start", ""},
    {"out_of_order processed_out_of_order", "out_of_key_order processed_out_of_order reordered", "out_of_key_order"},
    {"lag position_lag backlog", "unread max_end_to_end max_time_to_processed", "max_backlog"},
    {"unread", "unread", "unread"},
    {"delivered processed committed first_offset", "redelivered processed_again skipped never_processed unread", ""},
    {"effects", "twice missing unfounded", "twice"},
};

std::vector<std::string_view> listed_words(std::string_view list) {
  std::vector<std::string_view> words;
  for (std::size_t begin = 0; begin < list.size(); begin += words.back().size() + 1)
    words.push_back(list.substr(begin, list.find(' ', begin) - begin));
  return words;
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

AskedMetrics::AskedMetrics(const Result& result) : result_{result} {
  for (const ShownValue& shown : result.shown) expressions_ += " " + shown.expression;
  for (const AskedResult& question : result.asked)
    for (const AnswerResult& answer : question.answers)
      for (const auto& [expression, value] : answer.figures) expressions_ += " " + expression;
}

bool AskedMetrics::uses(std::string_view function) const {
  const std::string call = std::string{function} + "(";
  return expressions_.find(" " + call) != std::string::npos || expressions_.find("(" + call) != std::string::npos;
}

bool AskedMetrics::concern(const Problem& problem) const {
  for (const auto& metric : kAskedMetrics)
    for (const std::string_view function : listed_words(metric.functions))
      for (const std::string_view measured : listed_words(metric.problems))
        if (measured == id_of(problem.figure) && uses(function)) return true;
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
         {{"label", shown.label}, figure_value(shown.label, shown.measured, shown.dimension, shown.value)}});
  }
  if (!result_.shown.empty() || expressions_.empty()) return figures;
  const std::vector<Measurement> rows = measurements_of(result_);
  for (const auto& metric : kAskedMetrics) {
    bool is_asked = false;
    for (const std::string_view function : listed_words(metric.functions)) is_asked = is_asked || uses(function);
    for (const Measurement& row : rows) {
      if (!is_asked || row.type->id != metric.row || row.level == RowLevel::hidden || !row.value.is_number()) continue;
      if (stated != nullptr && id_of(stated->figure) == metric.row && stated->client == row.client) continue;
      if (stated != nullptr && concern(*stated) && row.value.number == 0) continue;  // a wrong answer is about it
      figures.push_back({"diagram.figure",
                         {{"label", row.label()},
                          {"client", row.client},
                          figure_value("", row.value, row.dimension(), std::to_string(row.value.number))}});
    }
  }
  return figures;
}

}  // namespace kafkasim::sim::page
