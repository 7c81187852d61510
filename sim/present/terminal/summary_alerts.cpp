// The paragraph of the summary that says which alerts fired, and how long clients had been affected by then.
#include <algorithm>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/style.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/result/alert_figures.hpp"

namespace kafkasim::sim {
namespace {

Message alert_overview(const Result& result) {
  const MonitoringFigures& figures = *result.monitoring;
  if (figures.alerts.empty() || figures.alerts.front().firing == kNever) {
    Message text{"summary.alerts.none"};
    if (figures.first_affected != kNever)
      text = {"summary.alerts.none-affected", {{"time", figures.affected}, {"since", figures.first_affected}}};
    if (result.total.failed > 0) text.set({"failed", result.total.failed});
    if (result.total.lost > 0) text.set({"lost", result.total.lost});
    return text;
  }
  const AlertFigures& first = figures.alerts.front();
  if (first.affected == Duration{}) return {"summary.alerts.first", {{"name", first.name}, {"at", first.firing}}};
  return {"summary.alerts.first-affected",
          {{"name", first.name},
           {"at", first.firing},
           {"time", first.affected},
           {"delay", first.firing - figures.first_affected}}};
}

// One line for each rule: its first period, in the order of MonitoringFigures::alerts.
std::vector<Message> alert_lines(const std::vector<AlertFigures>& alerts) {
  std::vector<Message> lines;
  std::vector<std::string_view> shown;
  for (const AlertFigures& alert : alerts) {
    if (std::find(shown.begin(), shown.end(), alert.name) != shown.end()) continue;
    shown.push_back(alert.name);
    const bool fired = alert.firing != kNever, open = alert.end == kNever;
    const char* id = open ? "summary.alert.pending" : "summary.alert.reset";
    if (fired) id = open ? "summary.alert.firing" : "summary.alert.resolved";
    lines.push_back({id,
                     {{"name", alert.name},
                      {"subject", alert.subject},
                      {"pending", alert.pending},
                      {"firing", alert.firing},
                      {"end", alert.end}}});
    const auto periods = std::count_if(alerts.begin(), alerts.end(), [&](const AlertFigures& other) {
      return other.name == alert.name && (other.firing != kNever) == fired;
    });
    if (periods > 1) lines.back().set({"more", periods - 1});
  }
  return lines;
}

}  // namespace

std::string alerts_text(const std::vector<Result>& variants, const TextOptions& options) {
  std::string text;
  const auto add = [&](const Message& message, std::size_t indent, Colour colour) {
    for (std::size_t row = 0; const std::string& line : wrap(message.text(), options.columns - indent - 2))
      text += std::string(indent + (row++ == 0 ? 0 : 2), ' ') + Style{options.coloured}(colour, line) + "\n";
  };
  for (const Result& result : variants) {
    if (!result.monitoring) continue;
    add({"summary.alerts.heading",
         {{"variant", variants.size() > 1 ? result.variant : ""},
          {"rules", result.monitoring->rules},
          {"every", result.monitoring->every}}},
        2, Colour::bold);
    add(alert_overview(result), 4, Colour::plain);
    for (const Message& line : alert_lines(result.monitoring->alerts)) add(line, 4, Colour::plain);
  }
  return text;
}

}  // namespace kafkasim::sim
