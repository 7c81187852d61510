#include "tests/chaos/incident_property.hpp"

#include <algorithm>
#include <map>

#include "sim/common/text/number_format.hpp"
#include "sim/present/terminal/summary_text.hpp"
#include "sim/record/recorder/flow/flow.hpp"
#include "sim/record/result/incident.hpp"
#include "tests/chaos/properties.hpp"

namespace kafkasim::chaos {
namespace {

using sim::WaitMeasure;

class IncidentCheck {
 public:
  IncidentCheck(const sim::Result& result, ExplanationCheck& check) : result_{result}, check_{check} {}

  void run() {
    maxima_equal_the_metrics();
    for (const auto& [partition, figures] : result_.partitions)
      for (const sim::Span& window : figures.windows)
        if (!result_.outside) is_contained(window, "the outage of " + partition);
    for (const auto& [group, figures] : result_.groups)
      for (const sim::ListedPause& pause : figures.pauses)
        if (!is_scripted(group)) is_contained(pause.span, "the pause of " + group + " in " + pause.partition);
    if (result_.flows && !result_.mirror && !result_.outside)
      for (const sim::Flow& flow : result_.flows->clients) late_records_have_an_incident(flow);
    longest_waits_are_printed();
  }

 private:
  void require(bool holds, const std::string& problem) {
    check_.compared.emplace_back("incidents");
    if (!holds) check_.problems.push_back(violation("incidents", problem));
  }

  bool is_scripted(const std::string& client) const {
    const sim::DeliveryFigures* group = find_figures(result_.delivery, client);
    return group != nullptr && group->is_scripted;
  }

  void has_maximum(WaitMeasure measure, const std::string& client, Duration metric, bool is_of_instance = false) {
    Duration longest{};
    for (const sim::Incident& incident : result_.incidents)
      for (const sim::IncidentFigure& figure : incident.figures)
        if (figure.measure == measure && sim::matches_client(client, figure.client))
          longest = std::max(longest, figure.time);
    // The figure of a delivery can be rounded like the table's, and that of a producer covers all its instances.
    const bool is_equal = longest >= metric && (is_of_instance || longest - metric <= metric / 1000);
    require(metric < result_.shortest_incident || is_equal,
            std::string{id_of(figure_of(measure))} + " of " + client + " is " + sim::short_duration(metric) +
                ", and in the incidents " + sim::short_duration(longest));
  }

  void maxima_equal_the_metrics() {
    for (const auto& [producer, figures] : result_.records) {
      if (figures.outside) continue;
      const bool is_instance = producer.find('/') != std::string::npos;
      has_maximum(WaitMeasure::write_outage, producer, Duration{figures["outage"]}, is_instance);
      if (const sim::LatencyFigures* latency = find_figures(result_.produce_latency, producer))
        has_maximum(WaitMeasure::acknowledgement, producer, latency->max, is_instance);
    }
    for (const auto& [group, figures] : result_.delivery) {
      if (figures.is_scripted) continue;
      has_maximum(WaitMeasure::delivery, group, find_figures(result_.first_delivery, group)->max);
      has_maximum(WaitMeasure::delivery_gap, group, figures.waited);
      if (const sim::GroupFigures* members = find_figures(result_.groups, group))
        has_maximum(WaitMeasure::pause, group, members->longest_pause());
    }
  }

  // The meter of a partition joins the waits of several producers, so most of its window is enough.
  void is_contained(sim::Span wait, const std::string& what) {
    const Duration length = wait.end - wait.begin;
    if (length < result_.shortest_incident) return;
    Duration covered{};
    for (const sim::Incident& incident : result_.incidents)
      covered += std::max(Duration{}, shared_time(incident.span, wait));
    require(2 * covered >= length, "no incident has " + what + " from " + sim::instant_text(wait.begin));
  }

  // The flow recorder rounds its latencies.
  void late_records_have_an_incident(const sim::Flow& flow) {
    const WaitMeasure measure = flow.is_group ? WaitMeasure::delivery : WaitMeasure::acknowledgement;
    for (const sim::LatencyRow& row : flow.latency) {
      if (row.slowest_arrived == sim::kNeverArrives) continue;  // none of its records has arrived
      const Duration least = row.slowest_arrived / 10 * 9;
      if (least < result_.shortest_incident || is_scripted(flow.name)) continue;
      bool found = false;
      for (const sim::Incident& incident : result_.incidents)
        for (const sim::IncidentFigure& figure : incident.figures)
          found = found || (figure.measure == measure && figure.client == flow.name && figure.time >= least &&
                            shared_time(incident.span, {row.from, row.to}) >= Duration{});
      require(found, "no incident has the late records of " + flow.name + " from " + sim::instant_text(row.from));
    }
  }

  // Result has the longest outage and the longest pause of each client. The other waits can follow from those.
  void longest_waits_are_printed() {
    const std::string text = sim::result_text({result_}, {.columns = 1000, .all_figures = true});
    std::map<std::pair<std::string, sim::WaitMeasure>, Duration> longest;
    for (const sim::Incident& incident : result_.incidents)
      for (const sim::IncidentFigure& figure : incident.figures)
        if (!incident.of_start_up && !figure.is_minor &&
            (figure.measure == sim::WaitMeasure::write_outage || figure.measure == sim::WaitMeasure::pause)) {
          Duration& time = longest[{figure.client, figure.measure}];
          time = std::max(time, figure.time);
        }
    for (const auto& [key, time] : longest)
      require(text.find(" " + sim::short_duration(time)) != std::string::npos, "Result lacks a wait of " + key.first);
  }

  const sim::Result& result_;
  ExplanationCheck& check_;
};

}  // namespace

void check_incidents(const sim::Result& result, ExplanationCheck& check) { IncidentCheck{result, check}.run(); }

}  // namespace kafkasim::chaos
