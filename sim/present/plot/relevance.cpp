#include "sim/present/plot/relevance.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "core/base/stable_order.hpp"

namespace kafkasim::sim {
namespace {

// The points that a quantity gets for each sign of relevance.
constexpr double kShown = 4, kExpected = 2, kExpectedZero = 0.5, kMaxForLines = 7, kDiffers = 2;
constexpr double kShownWinsTies = 0.25;
constexpr double kFindingOfRecords = 5, kFindingOfDelay = 3;
constexpr double kMinShare = 0.6;            // of the highest score
constexpr double kMinRecordsForRates = 200;  // with fewer records, rates and latencies are noise

// The lists of words are separated by blanks.
struct Topic {
  QuantityPlot (*quantity)(const std::vector<RunData>&);
  std::string_view metrics;
  std::string_view producer_problems, group_problems;  // kinds of findings
  double finding = kFindingOfDelay;
  bool needs_traffic = false;
  double base = 0;  // the points for having any data
};

// Equal scores keep this order.
constexpr Topic kTopics[] = {
    // This quantity has data only if output is duplicated or missing.
    {pipeline_output, "effects", "", "", 0, false, kFindingOfRecords + kMaxForLines},
    {durability,
     "lost duplicated reordered reordered_by_key failed failed_in_log lost_unacked acked in_log indeterminate",
     "lost duplicated reordered failed uncertain", "", kFindingOfRecords},
    {consumer_lag,
     "lag position_lag records_lag current_lag unread committed position burrow rebalance_pause rebalances "
     "paused_partition_seconds messages in_hand",
     "", "lag pause outage"},
    {delivery,
     "delivered processed redelivered skipped processed_again never_processed effects aborted_reads dead_lettered "
     "given_up "
     "processed_out_of_order out_of_order",
     "", "duplicated reordered skipped passed aborted", kFindingOfRecords},
    {produce_latency, "latency batch_records batch_bytes", "latency", "", kFindingOfDelay, true},
    {end_to_end_latency, "end_to_end", "", "latency", kFindingOfDelay, true},
    {percentiles, "", "", "", kFindingOfDelay, true},
    {throughput, "gap unavailable throughput sent not_taken blocked", "outage blocked", "", kFindingOfDelay, true},
    {log_offsets,
     "log_end log_start high_watermark last_stable_offset truncations epochs segments size removed first_dirty "
     "open_transactions isr elr under_replicated under_min_isr",
     "removed retained", "removed retained"},
};

bool is_listed(std::string_view list, std::string_view word) {
  return !word.empty() && (" " + std::string{list} + " ").find(" " + std::string{word} + " ") != std::string::npos;
}

// Returns the names that stand before an opening parenthesis.
std::vector<std::string> calls_in(const std::string& expression) {
  std::vector<std::string> calls;
  std::string word;
  for (const char c : expression) {
    if (c == '(') calls.push_back(word);
    word = (c >= 'a' && c <= 'z') || c == '_' ? word + c : "";
  }
  return calls;
}

// Each metric counts once, with the highest weight that a line gives it.
double score_of_lines(const Topic& topic, const std::vector<RunData>& runs) {
  std::map<std::string, double> weights;
  const auto add = [&](const std::string& expression, double weight) {
    for (const std::string& call : calls_in(expression))
      if (is_listed(topic.metrics, call)) weights[call] = std::max(weights[call], weight);
  };
  for (const RunData& run : runs) {
    const JsonValue shown = run.result["shown_values"];
    for (const std::string& label : shown.keys()) add(shown[label]["expression"].string(), kShown);
    for (const JsonValue& line : run.result["expectations"].elements()) {
      const std::string text = line["text"].string();
      // A line about a single replica is as specific as a line of `show`.
      const bool replica = text.find(" on broker ") != std::string::npos;
      add(text, replica ? kShown : line["value"].string() == "0" ? kExpectedZero : kExpected);
    }
  }
  double score = 0;
  bool shown = false;
  for (const auto& [metric, weight] : weights) {
    score += weight;
    shown = shown || weight == kShown;
  }
  return std::min(score, kMaxForLines) + (shown ? kShownWinsTies : 0);
}

bool has_finding(const Topic& topic, const RunData& run) {
  const std::vector<JsonValue> findings = run.result["findings"].elements();
  return std::any_of(findings.begin(), findings.end(), [&](const JsonValue& finding) {
    const std::string client = finding["of"].string(), problem = finding["harm"].string();
    const bool consumes =
        run.result["delivery"][client] || run.result["effects"][client] || run.result["queues"]["consumers"][client];
    return is_listed(consumes ? topic.group_problems : topic.producer_problems, problem.substr(0, problem.find(' ')));
  });
}

// The runs differ if a curve is missing from one of them, or if the peaks of their curves differ by a fifth.
bool runs_differ(const QuantityPlot& quantity) {
  const auto peak = [](const Panel& panel) { return highest(std::vector<Panel>{panel}); };
  const Panel& first = quantity.panels.front();
  return std::any_of(quantity.panels.begin(), quantity.panels.end(), [&](const Panel& panel) {
    return panel.curves.size() != first.curves.size() || std::abs(peak(panel) - peak(first)) > peak(first) / 5;
  });
}

}  // namespace

std::vector<std::string> expressions_of(const RunData& run) {
  std::vector<std::string> expressions;
  const JsonValue shown = run.result["shown_values"];
  for (const std::string& label : shown.keys()) expressions.push_back(shown[label]["expression"].string());
  for (const JsonValue& line : run.result["expectations"].elements()) expressions.push_back(line["text"].string());
  return expressions;
}

std::vector<QuantityPlot> named_quantities(const std::vector<RunData>& runs) {
  std::vector<QuantityPlot> quantities;
  for (const std::string& name : runs.front().plots)
    for (const Topic& topic : kTopics)
      if (QuantityPlot quantity = topic.quantity(runs); quantity.name == name && !quantity.panels.empty())
        quantities.push_back(with_labels(std::move(quantity), runs.front()));
  return quantities;
}

std::vector<QuantityPlot> relevant_quantities(const std::vector<RunData>& runs) {
  const bool traffic = std::any_of(runs.begin(), runs.end(), [](const RunData& run) {
    return number_of(run.result["records"]["total"]["sent"]) >= kMinRecordsForRates;
  });
  if (std::vector<QuantityPlot> named = named_quantities(runs); !named.empty()) return named;
  std::vector<QuantityPlot> candidates;
  std::vector<std::pair<double, std::size_t>> scores;  // with the index of the candidate
  for (const Topic& topic : kTopics) {
    QuantityPlot quantity = with_labels(topic.quantity(runs), runs.front());
    const double lines = score_of_lines(topic, runs);
    if (quantity.panels.empty() || (topic.needs_traffic && !traffic && lines < kShown)) continue;
    const bool found =
        std::any_of(runs.begin(), runs.end(), [&](const RunData& run) { return has_finding(topic, run); });
    scores.emplace_back(topic.base + lines + (found ? topic.finding : 0) + (runs_differ(quantity) ? kDiffers : 0),
                        candidates.size());
    candidates.push_back(std::move(quantity));
  }
  stable_order(scores, [](const auto& a, const auto& b) { return a.first > b.first; });
  std::vector<QuantityPlot> quantities;
  for (const auto& [score, index] : scores)
    if (score >= kMinShare * scores.front().first) quantities.push_back(std::move(candidates[index]));
  return quantities;
}

}  // namespace kafkasim::sim
