// The alert rules of the section `monitoring`.
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/alert_state.hpp"

namespace kafkasim::sim {
namespace {

Value alert_is_firing(const Asked& asked) {
  return Value::boolean(asked.view.alerts()->rules[static_cast<std::size_t>(*asked.subject.number)].is_firing());
}

Value alerts_fired(const Asked& asked) {
  std::int64_t count = 0;
  if (const Alerts* alerts = asked.view.alerts())
    for (const AlertState& rule : alerts->rules)
      for (const AlertPeriod& period : rule.periods) count += period.firing != kNever ? 1 : 0;
  return Value::integer(count);
}

constexpr Name kAlertNames[] = {
    {"firing", "alert", Measure::state, Dimension::flag, domain::timeline,
     "True while this alert of the section `monitoring` is firing. It changes only when the rules are evaluated.",
     alert_is_firing},
    {"alerts_fired", "", Measure::counter, Dimension::count, domain::timeline,
     "The number of times that an alert has started to fire, over all rules.", alerts_fired},
};

}  // namespace

std::span<const Name> alert_names() { return kAlertNames; }

}  // namespace kafkasim::sim
