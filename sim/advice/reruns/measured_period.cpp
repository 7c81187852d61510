#include "sim/advice/reruns/measured_period.hpp"

#include <algorithm>

#include "sim/record/result/start_up.hpp"

namespace kafkasim::sim {
namespace {

// The time of the first timeline entry that can cause a problem, or kNever if no such entry has fired.
Instant first_disturbance(const Scenario& scenario, const Result& result) {
  Instant first = kNever;
  for (std::size_t i = 0; i < result.timeline.size(); ++i)
    if (const Verb& verb = scenario.timeline[i].verb(); !verb.only_observes && !verb.harmless)
      first = std::min(first, result.timeline[i].at.value_or(kNever));
  return first;
}

// Whether the user has asked about one wait by its number, such as the second outage, and not about the longest wait.
bool is_numbered_wait(const Symptom& symptom) { return symptom.number > 0; }

// The time from which a wait or a peak of the lag is measured.
Instant begin_of_wait(const Scenario& scenario, const Result& result, const Symptom& symptom) {
  const Finding& finding = *symptom.finding;
  if (is_numbered_wait(symptom)) return finding.from;

  const Instant first_fault = first_disturbance(scenario, result);
  const bool is_percentile = finding.scope == Finding::Scope::median || finding.scope == Finding::Scope::p99;
  if (first_fault != kNever && (first_fault <= finding.to || is_percentile)) return first_fault;

  // From here on, no fault precedes the problem.
  // If a group's start-up has no visible effect, the longest wait in the summary covers all records. A rerun must then
  // cover the early records too.
  const StartUpFigures* start_up = find_figures(result.start_ups, symptom.client);
  const bool has_invisible_start_up = start_up != nullptr && start_up->kind == StartUpFigures::Kind::none;
  if (has_invisible_start_up && finding.type() == FindingType::end_to_end_max) return kStart;

  // Any other wait of a group is measured from where it begins, so that the metric does not measure the start-up.
  const bool is_of_group = find_figures(result.delivery, symptom.client) != nullptr;
  return is_of_group && !is_percentile ? finding.from : kStart;
}

// The time that an episode and its findings cover. The episode has indices into `findings`.
Span span_with_findings(const ProblemPart& episode, const std::vector<Finding>& findings) {
  Span span = episode.span;
  for (const std::size_t index : episode.findings) span = envelope({span, {findings[index].from, findings[index].to}});
  return span;
}

// Narrows `period` so that it leaves out the episodes that other faults have caused. The metric is a maximum, so such
// an episode would hide the effect of a change on the explained episode. For example, if the explained outage begins at
// 30 s, and other faults cause outages at 10 s and at 50 s, the period is from 30 s to 50 s.
Span without_other_episodes(Span period, const Result& result, const Problem& problem, const Finding& explained) {
  const std::vector<Finding>& findings = findings_of(result, problem);
  const ProblemPart& explained_episode = problem.parts.front();  // the largest episode comes first
  const Span explained_span = span_with_findings(explained_episode, findings);
  for (const ProblemPart& episode : problem.parts)
    for (const std::size_t index : episode.findings) {
      const Finding& other = findings[index];
      const bool blames_same_faults = other.entries == explained.entries;
      if (blames_same_faults) continue;
      if (other.to <= explained_span.begin) period.begin = explained_span.begin;
      if (other.from >= explained_span.end) period.end = std::min(period.end, other.from);
    }
  return period;
}

}  // namespace

Span measured_period(const Scenario& scenario, const Result& result, const Symptom& symptom) {
  constexpr Duration kMarginAfterWait = 1s;  // the wait can end a little later in a rerun
  if (!symptom.finding) return {.begin = kStart, .end = kNever};
  const Finding& finding = *symptom.finding;
  const bool is_peak_lag = symptom.kind == SymptomKind::lag && finding.scope == Finding::Scope::maximum;
  const Instant begin = is_time(symptom.kind) || is_peak_lag ? begin_of_wait(scenario, result, symptom) : kStart;
  if (is_numbered_wait(symptom)) return {.begin = begin, .end = later(finding.to, kMarginAfterWait)};

  const Span until_end_of_run{.begin = begin, .end = kNever};
  if (symptom.expectation) return until_end_of_run;

  // A result does not list controller outages as episodes, and a metric over several outages can miss the longest one.
  // The period therefore covers only the explained outage.
  if (symptom.kind == SymptomKind::controller && result.controller_outages.size() > 1)
    return {.begin = finding.from, .end = later(finding.to, kMarginAfterWait)};

  const Problem* problem = problem_of(result, symptom);
  const bool is_maximum_of_episodes = problem != nullptr && !problem->is_sum && problem->parts.size() > 1;
  return is_maximum_of_episodes ? without_other_episodes(until_end_of_run, result, *problem, finding)
                                : until_end_of_run;
}

}  // namespace kafkasim::sim
