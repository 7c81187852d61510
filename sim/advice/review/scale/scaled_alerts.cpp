#include "sim/advice/review/scale/scaled_alerts.hpp"

#include <memory>
#include <optional>

#include "sim/advice/review/scale/scalable_keys.hpp"
#include "sim/advice/review/scale/scale_model.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"

namespace kafkasim::sim {
namespace {

// How an alert depends on the scale.
struct AlertScaling {
  bool is_possible = true;
  std::optional<std::int64_t> records{};  // its bound, if that is a number of records
  std::size_t column = 0;                 // of that bound in the condition of a custom rule
};

AlertScaling scaling_of_condition(const std::string& condition) {
  // The records of a model's partition can be almost a second apart.
  constexpr Duration kShortestTime = 2s;
  const std::shared_ptr<const Line> line = shared_line(condition);
  if (model_judgement_of(line.get()) == ModelJudgement::exact) return {};
  if (!line) return {.is_possible = false};
  const Comparison& comparison = line->comparison;
  const bool is_lower_bound = (comparison.op == Operator::greater || comparison.op == Operator::greater_equal) &&
                              !comparison.negated && comparison.left.kind == Expression::Kind::name &&
                              comparison.right.kind == Expression::Kind::literal;
  if (!is_lower_bound) return {.is_possible = false};
  const std::string& metric = comparison.left.text;
  const Value& bound = comparison.right.value;
  if (metric == "committed_time_lag") return {.is_possible = Duration{bound.number} >= kShortestTime};
  if (has_word("lag committed_lag stable_lag position_lag", metric) || are_about_records({comparison.left}))
    return {.records = bound.number / bound.divisor, .column = comparison.right.column};
  return {.is_possible = false};
}

AlertScaling scaling_of_alert(const AlertSpec& alert) {
  if (alert.kind == AlertKind::custom) return scaling_of_condition(alert.condition);
  const bool counts_records = alert.kind == AlertKind::partition_lag || alert.kind == AlertKind::group_lag;
  return counts_records ? AlertScaling{.records = alert.threshold} : AlertScaling{};
}

}  // namespace

std::string alert_that_limits(const Scenario& scenario, std::int64_t factor) {
  constexpr std::int64_t kLeastModelRecords = 10;
  if (!scenario.monitoring) return "";
  for (const AlertSpec& alert : scenario.monitoring->alerts) {
    const AlertScaling scaling = scaling_of_alert(alert);
    if (!scaling.is_possible) return alert.name;
    // One rule has one bound, and clients that exchange no records can have different factors.
    if (scaling.records && (*scaling.records / factor < kLeastModelRecords || connected_clients(scenario).size() > 1))
      return alert.name;
  }
  return "";
}

void scale_alerts(Scenario& scenario, std::int64_t factor) {
  if (!scenario.monitoring || factor == 1) return;
  auto monitoring = std::make_shared<MonitoringSpec>(*scenario.monitoring);
  for (AlertSpec& alert : monitoring->alerts) {
    const AlertScaling scaling = scaling_of_alert(alert);
    INVARIANT(scaling.is_possible, "a model can judge each alert");
    if (!scaling.records) continue;
    const std::int64_t bound = count_in_model(*scaling.records, factor);
    if (alert.kind == AlertKind::custom)
      alert.condition = alert.condition.substr(0, scaling.column) + std::to_string(bound);
    else
      alert.threshold = bound;
  }
  scenario.monitoring = std::move(monitoring);
}

}  // namespace kafkasim::sim
