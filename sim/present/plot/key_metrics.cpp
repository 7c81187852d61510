#include "sim/present/plot/key_metrics.hpp"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <limits>
#include <set>

#include "core/base/stable_order.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/plot/axis.hpp"
#include "sim/present/plot/slide.hpp"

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
  int colour = Hue::neutral;
  double factor = 1;
  const char* after_start_up = nullptr;  // the field of that section that replaces it
};

constexpr SummaryMetric kSummaryMetrics[] = {
    {"lost", "records", "records", nullptr, "lost", true, Hue::lost},
    {"failed", "records", "records", nullptr, "failed", true, Hue::failed},
    {"duplicated", "records", "records", nullptr, "duplicated", true, Hue::repeated},
    {"duplicate output", "records", "effects", nullptr, "twice", true, Hue::repeated},
    {"missing output", "records", "effects", nullptr, "missing", true, Hue::lost},
    {"skipped", "records", "delivery", nullptr, "skipped", true, Hue::lost},
    {"redelivered", "records", "delivery", nullptr, "redelivered", true, Hue::repeated},
    {"longest write outage", "s", "partitions", nullptr, "unavailable_s", false, Hue::write_outage},
    {"reordered", "records", "records", nullptr, "reordered", true, Hue::reordered},
    {"produce latency p99", "s", "latency", "produce", "p99_ms", false, Hue::latency, 1e-3},
    {"median produce latency", "s", "latency", "produce", "p50_ms", false, Hue::latency, 1e-3},
    {"end-to-end latency p99", "s", "latency", "end_to_end", "p99_ms", false, Hue::latency, 1e-3, "p99_ms"},
    {"max committed lag", "records", "lag", nullptr, "max", false, Hue::in_log, 1, "max_lag"},
    {"acknowledged", "records", "records", nullptr, "acked", true},
    {"delivered", "records", "delivery", nullptr, "delivered", true},
};

double summary_value(SummaryMetric metric, const JsonValue& result, bool with_start_up) {
  // Older results have only the latency of all deliveries.
  if (metric.subsection != nullptr && std::string_view{metric.subsection} == "end_to_end" &&
      result["latency"]["first_delivery"]) {
    metric.subsection = "first_delivery";
    metric.after_start_up = "first_delivery_p99_ms";
  }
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

constexpr std::pair<const char*, int> kMetricColours[] = {{"lost(", Hue::lost},
                                                          {"skipped(", Hue::lost},
                                                          {"given_up(", Hue::lost},
                                                          {"lost_unacked(", Hue::lost},
                                                          {"overcounted(", Hue::repeated},
                                                          {"out_of_order(", Hue::reordered},
                                                          {"processed_out_of_order(", Hue::reordered},
                                                          {"failed(", Hue::failed},
                                                          {"duplicated(", Hue::repeated},
                                                          {"redelivered(", Hue::repeated},
                                                          {"reordered(", Hue::reordered},
                                                          {"latency(", Hue::latency},
                                                          {"end_to_end(", Hue::latency},
                                                          {"first_delivery(", Hue::latency},
                                                          {"time_to_processed(", Hue::latency},
                                                          {"blocked(", Hue::in_producer},
                                                          {"unavailable(", Hue::write_outage},
                                                          {"lag(", Hue::in_log},
                                                          {"backlog(", Hue::in_log},
                                                          {"out_of_key_order(", Hue::reordered},
                                                          {"partition_pause(", Hue::pause},
                                                          {"rebalance_pause(", Hue::pause}};

// "latency(checkout, p99)" becomes "latency(, p99)".
std::string without_client(std::string expression) {
  const std::size_t begin = expression.rfind('(') + 1;
  return expression.erase(begin, expression.find_first_of(",)", begin) - begin);
}

}  // namespace

int metric_colour(const std::string& expression, const JsonValue& result) {
  const std::string call = expression.substr(expression.starts_with("max(") ? 4 : 0);
  if (std::count(call.begin(), call.end(), '(') != 1) return Hue::neutral;
  for (const auto& [name, colour] : kMetricColours)
    if (call.starts_with(name)) return colour;
  if (!call.starts_with("gap(") && !call.starts_with("partition_gap(")) return Hue::neutral;
  const std::size_t begin = call.find('(') + 1;
  const std::string client = call.substr(begin, call.find_first_of(",)", begin) - begin);
  return result["delivery"][client] ? Hue::in_log : result["records"][client] ? Hue::write_outage : Hue::neutral;
}

ComparedMetric shown_metric(const std::vector<RunData>& runs, const std::string& label) {
  const JsonValue line = runs.front().result["shown_values"][label];
  ComparedMetric metric{label, line["unit"].string(), {}, true};
  metric.expression = line["expression"].string();
  metric.colour = metric_colour(metric.expression, runs.front().result);
  for (const RunData& run : runs) metric.values.push_back(number_of(run.result["shown_values"][label]["value"]));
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
  for (const std::string& label : runs.front().result["shown_values"].keys())
    metrics.push_back(shown_metric(runs, label));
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
    metrics.back().colour = metric.colour;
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
