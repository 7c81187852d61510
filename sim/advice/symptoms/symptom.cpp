#include "sim/advice/symptoms/symptom.hpp"

#include <utility>

#include "core/base/lookup.hpp"
#include "sim/analysis/causes/operations/store_counts.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {

std::string written_time(Instant at) {
  const std::int64_t millis = (at - kStart) / 1ms;
  return millis % 1000 == 0 ? std::to_string(millis / 1000) + "s" : std::to_string(millis) + "ms";
}

std::string RerunMetric::scope() const {
  if (!period) return "";
  if (period->end == kNever) return "after " + written_time(period->begin);
  return "from " + written_time(period->begin) + " to " + written_time(period->end);
}

bool is_wrong_count(const Symptom& symptom) { return symptom.scope && is_wrong_count(symptom.kind, *symptom.scope); }

bool is_wrong_count(const Problem& problem) {
  return problem.figure == Figure::overcounted || problem.figure == Figure::undercounted;
}

const Problem* problem_of(const Result& result, const Symptom& symptom) {
  if (symptom.problem.empty()) return nullptr;
  for (const Problem& problem : result.problems)
    if (problem.kind == symptom.kind && problem.client == symptom.client && problem.statement.key() == symptom.problem)
      return &problem;
  return nullptr;
}

const ExpectationResult* expectation_of(const Result& result, const Symptom& symptom) {
  if (!symptom.expectation) return nullptr;
  return find_element(result.expectations,
                      [&](const ExpectationResult& expectation) { return expectation.text == symptom.expected; });
}

std::string expectation_value(const Result& result, const Symptom& symptom) {
  const ExpectationResult* expected = expectation_of(result, symptom);
  if (expected == nullptr) return "";
  return is_count(expected->value) ? grouped(std::stoll(expected->value)) : expected->value;
}

std::optional<FigureValue> highest_value(const Result& result, Figure figure, const std::string& client) {
  std::optional<FigureValue> highest;
  for (FigureValue& value : figure_values(result)) {
    const bool is_of_client = client.empty() || value.client == without_instance(client);
    if (value.figure != figure || !is_of_client) continue;
    if (!highest || value.amount > highest->amount) highest = std::move(value);
  }
  return highest;
}

bool keeps_up(const Result& result, std::string_view group, std::int64_t lag) {
  constexpr Duration kBetweenCommits = 8s;  // auto.commit.interval.ms plus a margin for the commit's response
  // The traffic has `sent / seconds` records per second. Both comparisons multiply by `seconds` to avoid rounding.
  const std::int64_t sent = result.total["sent"];
  const std::int64_t seconds = result.simulated / 1s;
  for (const auto& [name, delivery] : result.delivery) {
    if (name != group) continue;
    const bool over_a_second_is_unread = delivery["unread"] * seconds > sent;
    // A run that is cut off with the traffic leaves the group no time to read the rest.
    if (over_a_second_is_unread && !result.cut_off) return false;
  }
  return lag * seconds <= sent * (kBetweenCommits / 1s);
}

}  // namespace kafkasim::sim
