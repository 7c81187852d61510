#include "sim/present/plot/key_metrics.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstdint>
#include <limits>
#include <set>

#include <fmt/format.h>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/files/figure_lines.hpp"
#include "sim/present/plot/axis.hpp"
#include "sim/present/plot/slide.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kNoValue = std::numeric_limits<double>::quiet_NaN();
constexpr std::uint64_t kNotRecoveredBits = 0x7ff8'0000'0000'0001;  // another NaN

// Splits an expression at the blanks outside parentheses and brackets.
std::vector<std::string> top_level_words(const std::string& expression) {
  std::vector<std::string> words(1);
  int depth = 0;
  for (const char c : expression) {
    depth += c == '(' || c == '[' ? 1 : c == ')' || c == ']' ? -1 : 0;
    if (c == ' ' && depth == 0)
      words.emplace_back();
    else
      words.back() += c;
  }
  return words;
}

// Returns the measured side of "A == B" or "A between B and C", or "" for any other expression.
std::string measured_side(const std::string& expression) {
  const std::vector<std::string> words = top_level_words(expression);
  const bool comparison = words.size() == 3 && words[1].find_first_of("=<>") != std::string::npos;
  const bool range = words.size() == 5 && words[1] == "between";
  return (comparison || range) && words[0].ends_with(')') && !words[2].contains('(') ? words[0] : "";
}

std::vector<std::string> expectation_lines(const RunData& run) {
  std::vector<std::string> lines;
  const double end = number_of(run.result["simulated_s"]);
  std::set<std::string> shown;
  for (const std::string& label : run.result["shown_values"].keys())
    shown.insert(run.result["shown_values"][label]["expression"].string());
  for (const JsonValue& expectation : run.result["expectations"].elements()) {
    const std::string side = measured_side(expectation["text"].string());
    const double at = number_of(expectation["at_s"]);
    if (side.empty() || std::isnan(at) || (at >= end && shown.contains(side))) continue;
    const std::string line = side + (at < end ? " at " + short_seconds(at) : "") + ": " + expectation["value"].string();
    if (!std::ranges::contains(lines, line)) lines.push_back(line);
  }
  return lines;
}

// Returns the figure that an expression such as "max(lag(billing))" measures, or null. A metric can have one figure for
// producers and another for groups, and `figures` tells the clients apart.
const FigureRow* measured_figure(const std::string& expression, std::span<const FigureValue> figures) {
  const std::string call = expression.substr(expression.starts_with("max(") ? 4 : 0);
  if (std::ranges::count(call, '(') != 1) return nullptr;
  const std::size_t open = call.find('(');
  const std::string metric = call.substr(0, open),
                    client = call.substr(open + 1, call.find_first_of(",)", open) - open - 1);
  for (const FigureRow& row : figure_rows())
    if (row.source.name == metric && !row.source.word.empty() &&
        call.ends_with(" " + std::string{row.source.word} + ")"))
      return &row;
  for (const FigureValue& value : figures)
    if (value.client == client) return figure_of_metric(metric, value.role);
  const FigureRow* row = figure_of_metric(metric, ClientRole::producer);
  return row == figure_of_metric(metric, ClientRole::group) ? row : nullptr;
}

ComparedMetric summary_metric(const FigureLine& line) {
  const bool is_time = row_of(line.figure).is_time();
  ComparedMetric metric{line.label, is_time ? "s" : "",         {},         false, line.differs,
                        "",         figure_colour(line.figure), line.figure};
  for (const std::int64_t amount : line.amounts)
    metric.values.push_back(amount == FigureLine::kNotMeasured ? kNoValue
                                                               : static_cast<double>(amount) / (is_time ? 1e9 : 1));
  return metric;
}

// Leaves out a metric that is 0 in all runs, and a figure that a line of `show` has already.
void add_distinct(ComparedMetric metric, std::vector<ComparedMetric>& metrics) {
  for (const double value : metric.values)
    if (value < 0) return;
  for (const ComparedMetric& other : metrics)
    if (!metric.shown && other.shown && other.values == metric.values) return;
  if (highest_number(metric.values) > 0) metrics.push_back(std::move(metric));
}

// "latency(checkout, p99)" becomes "latency(, p99)".
std::string without_client(std::string expression) {
  const std::size_t begin = expression.rfind('(') + 1;
  return expression.erase(begin, expression.find_first_of(",)", begin) - begin);
}

}  // namespace

int figure_colour(Figure figure) {
  const FigureRow& row = row_of(figure);
  if (!row.why) return Hue::neutral;
  if (row.section == TableSection::latency) return Hue::latency;
  if (row.section == TableSection::lag) return Hue::in_log;
  if (row.harm == Harm::risk && row.section == TableSection::durability) return Hue::at_risk;
  using enum SymptomKind;
  if (row.why == failed || row.why == uncertain) return Hue::failed;
  if (row.why == reordered || row.why == split) return Hue::reordered;
  if (row.why == pause) return Hue::pause;
  if (row.harm == Harm::wait) return row.has_role(ClientRole::group) ? Hue::in_log : Hue::write_outage;
  return row.why == duplicated || row.harm == Harm::repeated_work ? Hue::repeated : Hue::lost;
}

Figure figure_of_expression(const std::string& expression) {
  const FigureRow* row = measured_figure(expression, {});
  return row == nullptr ? Figure::none : row->figure;
}

int metric_colour(const std::string& expression) {
  const Figure figure = figure_of_expression(expression);
  return figure == Figure::none ? Hue::neutral : figure_colour(figure);
}

void state_metric(const ComparedMetric& metric, Panel& panel) {
  constexpr double kLargestCount = 1e15;
  for (const double value : metric.values)
    if (value > 0 && value < kLargestCount)
      panel.stated.push_back({.figure = metric.figure, .amount = std::llround(value)});
}

ComparedMetric shown_metric(const std::vector<RunData>& runs, const std::string& label) {
  const JsonValue line = runs.front().result["shown_values"][label];
  ComparedMetric metric{label, line["unit"].string(), {}, true};
  metric.expression = line["expression"].string();
  if (const FigureRow* row = measured_figure(metric.expression, runs.front().figures)) {
    metric.figure = row->figure;
    metric.colour = figure_colour(row->figure);
  }
  for (const RunData& run : runs) metric.values.push_back(shown_number(run.result["shown_values"][label]));
  return metric;
}

double highest_number(const std::vector<double>& numbers) {
  double high = 0;
  for (const double number : numbers) high = std::fmax(high, number);
  return high;
}

std::vector<std::size_t> worst_indices(const std::vector<double>& scores, std::size_t limit) {
  std::vector<std::size_t> indices;
  for (std::size_t i = 0; i < scores.size(); ++i) indices.push_back(i);
  stable_order(indices, [&](std::size_t a, std::size_t b) { return scores[a] > scores[b]; });
  indices.resize(std::min(indices.size(), limit));
  stable_order(indices, [](std::size_t a, std::size_t b) { return a < b; });
  return indices;
}

std::vector<RunData> worst_runs(const std::vector<RunData>& runs, const std::vector<double>& scores,
                                std::size_t limit) {
  std::vector<RunData> worst;
  for (const std::size_t r : worst_indices(scores, limit)) worst.emplace_back(runs[r]).label = name_of(runs, runs[r]);
  return worst;
}

std::vector<std::size_t> drawn_metrics(const std::vector<ComparedMetric>& metrics, std::size_t limit) {
  std::vector<double> drawn(limit, 1);
  drawn.resize(metrics.size());
  for (std::size_t late = limit; late < metrics.size(); ++late) {
    if (metrics[late].colour == Hue::neutral) continue;
    std::size_t best = late;
    for (std::size_t i = late; i-- > 0;)
      if (drawn[i] > 0 && without_client(metrics[i].expression) == without_client(metrics[late].expression) &&
          highest_number(metrics[i].values) < highest_number(metrics[best].values))
        best = i;
    std::swap(drawn[best], drawn[late]);
  }
  return worst_indices(drawn, limit);
}

double shown_number(const JsonValue& line) {
  const std::string word = line["value"].string();
  if (word == kNotRecoveredText) return std::bit_cast<double>(kNotRecoveredBits);
  return word.empty() ? number_of(line["value"]) : kNoValue;
}

std::string value_text(double value, const std::string& unit) {
  if (std::bit_cast<std::uint64_t>(value) == kNotRecoveredBits) return kNotRecoveredText;
  if (std::isnan(value)) return "none";
  if (unit == "s") return value == 0 ? "0" : short_seconds(value);
  if (unit == "B") return size_text(std::llround(value));
  if (unit == "%") return value_text(value, "") + " %";
  if (unit == "records/s") return value_text(value, "") + "/s";
  if (value >= 100 || value == std::round(value)) return grouped(std::llround(value));
  return fmt::format("{:.3g}", value);
}

std::vector<std::vector<std::string>> measured_lines(const std::vector<RunData>& runs) {
  std::vector<std::vector<std::string>> expected, lines;
  for (const RunData& run : runs) expected.push_back(expectation_lines(run));
  // Lines that differ between the runs come first. A value of 0 usually only confirms that nothing happened.
  const auto rank = [&](const std::string& line) {
    const bool common = std::ranges::all_of(
        expected, [&](const std::vector<std::string>& other) { return std::ranges::contains(other, line); });
    return !common ? 0 : line.ends_with(": 0") ? 2 : 1;
  };
  for (std::size_t r = 0; r < runs.size(); ++r) {
    std::vector<std::string>& own = lines.emplace_back();
    const JsonValue shown = runs[r].result["shown_values"];
    for (const std::string& label : shown.keys()) own.push_back(label + ": " + shown[label]["text"].text());
    std::vector<std::string> ranked = expected[r];
    stable_order(ranked, [&](const std::string& a, const std::string& b) { return rank(a) < rank(b); });
    for (const std::string& line : ranked)
      if (!std::ranges::contains(own, line)) own.push_back(line);
  }
  return lines;
}

std::vector<ComparedMetric> compared_metrics(const std::vector<RunData>& runs) {
  std::vector<ComparedMetric> metrics;
  for (const std::string& label : runs.front().result["shown_values"].keys()) {
    ComparedMetric metric = shown_metric(runs, label);
    for (const double value : metric.values) metric.differs = metric.differs || value < highest_number(metric.values);
    add_distinct(std::move(metric), metrics);
  }
  std::vector<std::vector<FigureValue>> figures;
  for (const RunData& run : runs) figures.push_back(run.figures);
  std::vector<FigureLine> lines = figure_lines(figures, 1);
  // It sums up the other waits, and can lack a number. A line of `show` still draws it.
  std::erase_if(lines, [](const FigureLine& line) { return line.figure == Figure::recovery; });
  for (const std::size_t line : differing_lines(lines)) add_distinct(summary_metric(lines[line]), metrics);
  for (const FigureLine& line : lines)
    if (!line.differs) add_distinct(summary_metric(line), metrics);
  stable_order(metrics, [](const ComparedMetric& a, const ComparedMetric& b) { return a.differs && !b.differs; });
  return metrics;
}

}  // namespace kafkasim::sim
