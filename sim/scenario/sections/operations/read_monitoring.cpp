#include "sim/scenario/sections/operations/read_monitoring.hpp"

#include <algorithm>
#include <memory>

#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostAlertRules = 100;

AlertSpec alert_of(const StandardAlert& rule) {
  return {std::string{rule.name}, rule.kind, rule.lasts, rule.threshold.value_or(0)};
}

AlertSpec read_alert(Context& context, const Field& field) {
  declare_name(context, field.key, "monitoring alert", field.place);
  const StandardAlert* standard = nullptr;
  std::vector<std::string> names;
  for (const StandardAlert& rule : kStandardAlerts) {
    names.emplace_back(rule.name);
    if (rule.name == field.key) standard = &rule;
  }
  AlertSpec alert = standard != nullptr ? alert_of(*standard) : AlertSpec{field.key};
  const bool has_condition = field.value.is_map() && field.value.find("when") != nullptr;
  if (standard == nullptr && !has_condition) {
    context.error(field.place, in_quotes(field.key) +
                                   " is not a standard alert, so it needs a condition, as in "
                                   "{ when: offline() > 0, for: 1min }" +
                                   hint(field.key, names));
    return alert;
  }
  if (!field.value.is_map()) {
    if (!field.value.is_text() || field.value.text != standard->collection)
      context.error(field.value.place, "write '" + field.key + ": " + std::string{standard->collection} +
                                           "' for the standard rule, or a map such as { for: 1min }");
    return alert;
  }
  const SectionReader section(context, field.value, "monitoring/alerts/*", "monitoring.alerts." + field.key);
  section.read("for", alert.lasts);
  if (const Node* condition = section.text("when")) {
    if (condition->text.empty()) section.error("when", "'when' needs a condition, such as offline() > 0");
    alert.kind = AlertKind::custom;
    alert.condition = condition->text;
    alert.place = condition->place;
  }
  if (section.read("threshold", alert.threshold) && (has_condition || !standard->threshold))
    section.error("threshold", "this rule has no threshold; remove it, or write the limit in a condition under 'when'");
  return alert;
}

}  // namespace

void read_monitoring(Context& context, const SectionReader& top, Scenario& scenario) {
  const Node* node = top.map("monitoring");
  if (node == nullptr) return;
  if (scenario.topics.empty()) top.error("monitoring", "'monitoring' needs a Kafka cluster; add a topic or remove it");
  const SectionReader section(context, *node, "monitoring", "monitoring");
  MonitoringSpec spec;
  section.read("every", spec.every);
  if (section.read("phase", spec.phase) && *spec.phase >= spec.every)
    section.error("phase", "'phase' is the time of the first scrape, and must be less than 'every'");
  if (const Node* alerts = section.map("alerts")) {
    if (alerts->fields.size() > kMostAlertRules)
      section.error("alerts", "a scenario can have at most " + std::to_string(kMostAlertRules) + " alert rules");
    for (const Field& field : alerts->fields) spec.alerts.push_back(read_alert(context, field));
  }
  const std::string collection = section.get<std::string>("collection").value_or("");
  for (const StandardAlert& rule : kStandardAlerts) {
    const auto replaces = [&rule](const AlertSpec& alert) { return alert.name == rule.name; };
    if ((collection == "all" || collection == rule.collection) && std::ranges::none_of(spec.alerts, replaces))
      spec.alerts.push_back(alert_of(rule));
  }
  scenario.monitoring = std::make_shared<const MonitoringSpec>(std::move(spec));
}

}  // namespace kafkasim::sim
