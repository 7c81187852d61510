#include "sim/advice/review/usual_harms.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/advice/judge/measured_text.hpp"
#include "sim/advice/review/design/goal_conditions.hpp"

namespace kafkasim::sim {
namespace {

// The count of a rare harm varies by chance, so it must be well above the expected count. For example, with 8 usual
// duplicates and a record ratio of 1, the expected count is 9, and the limit is 2 * 9 + 4 * 3 = 30.
// The amounts are those that the runs have counted, so they are in the records of a scale model if there is one.
bool is_clearly_more(std::int64_t amount, std::int64_t usual_amount, double record_ratio) {
  if (usual_amount == 0) return amount > 0;
  constexpr double kLeastIncrease = 2;  // as a multiple of the expected count
  constexpr double kStandardDeviations = 4;
  // The usual count may be low by chance, so the estimate adds one record.
  const double expected = (static_cast<double>(usual_amount) + 1) * record_ratio;
  // The standard deviation of a Poisson distribution is the square root of its mean.
  const double poisson_margin = kStandardDeviations * std::sqrt(expected);
  return static_cast<double>(amount) > kLeastIncrease * expected + poisson_margin;
}

// The part of the harm that is due to the fault. It is 0 if the usual harms explain the whole amount.
std::int64_t amount_added_by_fault(const FigureValue& harm, const ReviewedRun& usual, double record_ratio) {
  std::int64_t added = harm.amount;
  for (const ReviewedHarm& usual_harm : usual.harms) {
    if (usual_harm.value.figure != harm.figure || usual_harm.value.client != harm.client) continue;
    // More records overtake a retried one while a group catches up, but the cause remains the retry topic.
    if (harm.figure == Figure::out_of_key_order) return 0;
    if (!is_clearly_more(added / harm.scale, usual_harm.value.amount / harm.scale, record_ratio)) return 0;
    added -= std::llround(static_cast<double>(usual_harm.value.amount) * record_ratio);
  }
  return added;
}

// A metric of a condition is compared through the figure that measures the same amount. A metric without such a figure,
// or whose figure is 0 in the usual run, allows no comparison and counts as raised.
bool may_be_raised_by_fault(const Expression& metric, const ReviewedRun& usual, double record_ratio,
                            const ReviewedRun& run) {
  const FigureRow* row = figure_of_metric(metric.text);
  if (row == nullptr) return true;
  const std::string client = metric_subject(metric);
  const std::int64_t usual_amount = amount_of(usual.outcome.figures, row->figure, client);
  if (usual_amount == 0) return true;
  const std::int64_t scale = run.scale.factor_of_client(client);
  return is_clearly_more(amount_of(run.outcome.figures, row->figure, client) / scale, usual_amount / scale,
                         record_ratio);
}

// Whether `failure`, which is one of `run`, only repeats a failure of the usual run.
bool is_usual_failure(const FailedCondition& failure, const ReviewedRun& usual, double record_ratio,
                      const ReviewedRun& run) {
  const bool fails_without_fault = std::ranges::any_of(usual.outcome.failures, [&](const FailedCondition& other) {
    return other.goal == failure.goal && other.condition == failure.condition;
  });
  const std::vector<Expression> metrics = metrics_of(failure.parsed.get());
  if (!fails_without_fault || !are_about_records(metrics)) return false;
  return std::ranges::none_of(
      metrics, [&](const Expression& metric) { return may_be_raised_by_fault(metric, usual, record_ratio, run); });
}

}  // namespace

double acked_record_ratio(const ReviewedRun& run, const ReviewedRun& usual) {
  const std::int64_t records = amount_of(run.outcome.figures, Figure::acked);
  const std::int64_t usual_records = std::max<std::int64_t>(1, amount_of(usual.outcome.figures, Figure::acked));
  return static_cast<double>(records) / static_cast<double>(usual_records);
}

void remove_usual_alerts(const ReviewedRun& usual, ReviewedRun& run) {
  std::erase_if(run.outcome.alerts, [&](const RaisedAlert& alert) {
    return std::ranges::contains(usual.outcome.alerts, alert.name, &RaisedAlert::name);
  });
}

void remove_usual_harms(const ReviewedRun& usual, double record_ratio, ReviewedRun& run) {
  for (ReviewedHarm& harm : run.harms) harm.value.amount = amount_added_by_fault(harm.value, usual, record_ratio);
  std::erase_if(run.harms, [](const ReviewedHarm& harm) { return harm.value.amount == 0; });
  std::erase_if(run.outcome.failures,
                [&](const FailedCondition& failure) { return is_usual_failure(failure, usual, record_ratio, run); });
}

}  // namespace kafkasim::sim
