// The paragraph of the summary that says which alerts fired, and how long clients had been affected by then.
#include <algorithm>
#include <map>
#include <tuple>

#include "sim/common/text/number_format.hpp"
#include "sim/common/util/strings.hpp"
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
    if (result.total["failed"] > 0) text.set({"failed", result.total["failed"]});
    if (result.total["lost"] > 0) text.set({"lost", result.total["lost"]});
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

// The first period of one series, and the number of its later periods that also fired, or also did not fire.
struct SeriesSummary {
  const AlertFigures* first;
  std::int64_t more = 0;
  auto times() const { return std::tuple{first->pending, first->firing, first->end, more}; }
};

// One line for the series that have the same times.
Message series_line(const SeriesSummary& summary, std::vector<std::string> subjects) {
  constexpr std::size_t kMaxSubjects = 3;
  const AlertFigures& alert = *summary.first;
  const bool open = alert.end == kNever;
  const char* id = open ? "summary.alert.pending" : "summary.alert.reset";
  if (alert.firing != kNever) id = open ? "summary.alert.firing" : "summary.alert.resolved";
  if (const std::size_t count = subjects.size(); count > kMaxSubjects) {
    subjects.resize(kMaxSubjects - 1);
    subjects.push_back(say("summary.alert.more-subjects", {{"count", count - subjects.size()}}));
  }
  std::erase(subjects, "");
  Message line{id,
               {{"name", alert.name},
                {"subject", joined(subjects, "; ")},
                {"pending", alert.pending},
                {"firing", alert.firing},
                {"end", alert.end}}};
  if (summary.more > 0) line.set({"more", summary.more});
  return line;
}

void add_rule_lines(const std::vector<AlertFigures>& alerts, const std::string& rule, std::vector<Message>& lines) {
  constexpr std::size_t kMaxLines = 3;
  std::vector<SeriesSummary> series;
  std::map<std::string, std::size_t> positions;
  for (const AlertFigures& alert : alerts) {
    if (alert.name != rule) continue;
    const auto [position, fresh] = positions.try_emplace(alert.subject, series.size());
    if (fresh)
      series.push_back({&alert});
    else if (SeriesSummary& known = series[position->second];
             (known.first->firing == kNever) == (alert.firing == kNever))
      ++known.more;
  }
  for (std::size_t shown = 0; shown < kMaxLines && !series.empty(); ++shown) {
    const SeriesSummary next = series.front();
    std::vector<std::string> subjects;
    for (const SeriesSummary& other : series)
      if (other.times() == next.times()) subjects.push_back(other.first->subject);
    std::erase_if(series, [&next](const SeriesSummary& other) { return other.times() == next.times(); });
    lines.push_back(series_line(next, std::move(subjects)));
  }
  if (!series.empty()) lines.push_back({"summary.alert.more-series", {{"name", rule}, {"count", series.size()}}});
}

// The rules and their series are in the order of MonitoringFigures::alerts.
std::vector<Message> alert_lines(const std::vector<AlertFigures>& alerts) {
  std::vector<Message> lines;
  std::vector<std::string> shown;
  for (const AlertFigures& alert : alerts) {
    if (std::ranges::contains(shown, alert.name)) continue;
    shown.push_back(alert.name);
    add_rule_lines(alerts, alert.name, lines);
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
