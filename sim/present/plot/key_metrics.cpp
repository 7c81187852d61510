#include "sim/present/plot/key_metrics.hpp"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <limits>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/axis.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kNoValue = std::numeric_limits<double>::quiet_NaN();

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
  return (comparison || range) && words[0].ends_with(')') && words[2].find('(') == std::string::npos ? words[0] : "";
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
    if (std::find(lines.begin(), lines.end(), line) == lines.end()) lines.push_back(line);
  }
  return lines;
}

// A metric of the summary: the sum or the maximum of a field over the members of an object in result.json.
struct SummaryMetric {
  const char *label, *unit, *section, *subsection, *field;
  bool sum;
  double factor = 1;
  const char* after_start_up = nullptr;  // the field of that section that replaces it
};

constexpr SummaryMetric kSummaryMetrics[] = {
    {"lost", "records", "records", nullptr, "lost", true},
    {"failed", "records", "records", nullptr, "failed", true},
    {"duplicated", "records", "records", nullptr, "duplicated", true},
    {"duplicate output", "records", "effects", nullptr, "twice", true},
    {"missing output", "records", "effects", nullptr, "missing", true},
    {"skipped", "records", "delivery", nullptr, "skipped", true},
    {"redelivered", "records", "delivery", nullptr, "redelivered", true},
    {"longest write outage", "s", "partitions", nullptr, "unavailable_s", false},
    {"reordered", "records", "records", nullptr, "reordered", true},
    {"produce latency p99", "s", "latency", "produce", "p99_ms", false, 1e-3},
    {"median produce latency", "s", "latency", "produce", "p50_ms", false, 1e-3},
    {"end-to-end latency p99", "s", "latency", "end_to_end", "p99_ms", false, 1e-3, "p99_ms"},
    {"max consumer lag", "records", "lag", nullptr, "max", false, 1, "max_lag"},
    {"acknowledged", "records", "records", nullptr, "acked", true},
    {"delivered", "records", "delivery", nullptr, "delivered", true},
};

double summary_value(const SummaryMetric& metric, const JsonValue& result, bool with_start_up) {
  const JsonValue section =
      metric.subsection == nullptr ? result[metric.section] : result[metric.section][metric.subsection];
  if (std::string_view{metric.section} == "records") return number_of(section["total"][metric.field]);
  double value = kNoValue;
  for (const std::string& member : section.keys()) {
    const JsonValue after = result["after_start_up"][member];
    const bool is_whole = with_start_up || metric.after_start_up == nullptr || !after;
    const double part =
        number_of(is_whole ? section[member][metric.field] : after[metric.after_start_up]) * metric.factor;
    value = metric.sum ? std::fmax(value, 0) + std::fmax(part, 0) : std::fmax(value, part);
  }
  return value;
}

}  // namespace

std::string value_text(double value, const std::string& unit) {
  if (std::isnan(value)) return "none";
  if (unit == "s") return value == 0 ? "0" : short_seconds(value);
  if (unit == "B") return size_text(std::llround(value));
  if (unit == "%") return value_text(value, "") + " %";
  if (unit == "records/s") return value_text(value, "") + "/s";
  if (value >= 100 || value == std::round(value)) return grouped(std::llround(value));
  char text[32];
  std::snprintf(text, sizeof text, "%.3g", value);
  return text;
}

std::vector<std::vector<std::string>> measured_lines(const std::vector<RunData>& runs) {
  std::vector<std::vector<std::string>> expected, lines;
  for (const RunData& run : runs) expected.push_back(expectation_lines(run));
  // Lines that differ between the runs come first. A value of 0 usually only confirms that nothing happened.
  const auto rank = [&](const std::string& line) {
    const bool common = std::all_of(expected.begin(), expected.end(), [&](const std::vector<std::string>& other) {
      return std::find(other.begin(), other.end(), line) != other.end();
    });
    return !common ? 0 : line.ends_with(": 0") ? 2 : 1;
  };
  for (std::size_t r = 0; r < runs.size(); ++r) {
    std::vector<std::string>& own = lines.emplace_back();
    const JsonValue shown = runs[r].result["shown"];
    for (const std::string& label : shown.keys()) own.push_back(label + ": " + shown[label].text());
    std::vector<std::string> ranked = expected[r];
    stable_order(ranked, [&](const std::string& a, const std::string& b) { return rank(a) < rank(b); });
    for (const std::string& line : ranked)
      if (std::find(own.begin(), own.end(), line) == own.end()) own.push_back(line);
  }
  return lines;
}

std::vector<ComparedMetric> compared_metrics(const std::vector<RunData>& runs) {
  std::vector<ComparedMetric> metrics;
  const JsonValue shown = runs.front().result["shown_values"];
  for (const std::string& label : shown.keys()) {
    const JsonValue unit = shown[label]["unit"];
    metrics.push_back({label, unit.string(), {}, true});
    for (const RunData& run : runs)
      metrics.back().values.push_back(number_of(run.result["shown_values"][label]["value"]));
  }
  // The produce latency comes last, unless the scenario's lines ask about it.
  const std::vector<std::string> lines = expressions_of(runs.front());
  std::vector<SummaryMetric> summary{std::begin(kSummaryMetrics), std::end(kSummaryMetrics)};
  const auto is_latency = [](const SummaryMetric& metric) {
    return metric.subsection != nullptr && std::string_view{metric.subsection} == "produce";
  };
  if (std::none_of(lines.begin(), lines.end(), [](const std::string& line) { return line.starts_with("latency("); }))
    stable_order(summary, [&](const auto& a, const auto& b) { return !is_latency(a) && is_latency(b); });
  for (const SummaryMetric& metric : summary) {
    metrics.push_back({metric.label, metric.unit, {}});
    for (const RunData& run : runs) {
      const double value = metrics.back().values.emplace_back(summary_value(metric, run.result, false));
      if (std::abs(value - summary_value(metric, run.result, true)) > 0)
        metrics.back().label = std::string{metric.label} + " after start-up";
    }
  }
  std::vector<ComparedMetric> distinct;
  for (ComparedMetric& metric : metrics) {
    double low = kNoValue, high = kNoValue;
    for (const double value : metric.values) {
      low = std::fmin(low, value);
      high = std::fmax(high, value);
    }
    metric.differs = high - low > (metric.shown ? 0 : high / 20);
    const bool repeated = std::any_of(distinct.begin(), distinct.end(), [&](const ComparedMetric& other) {
      return !metric.shown && other.shown && other.values == metric.values;
    });
    if (high > 0 && low >= 0 && !repeated) distinct.push_back(std::move(metric));
  }
  stable_order(distinct, [](const ComparedMetric& a, const ComparedMetric& b) { return a.differs && !b.differs; });
  return distinct;
}

}  // namespace kafkasim::sim
