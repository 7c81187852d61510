#include "sim/advice/reruns/measured_period.hpp"

#include <algorithm>

#include "sim/record/result/start_up.hpp"

namespace kafkasim::sim {
namespace {

Instant first_disturbance(const Scenario& scenario, const Result& result) {
  Instant first = kNever;
  for (std::size_t i = 0; i < result.timeline.size(); ++i)
    if (const Verb& verb = scenario.timeline[i].verb(); !verb.only_observes && !verb.harmless)
      first = std::min(first, result.timeline[i].at.value_or(kNever));
  return first;
}

Instant begin_of_wait(const Scenario& scenario, const Result& result, const Symptom& symptom) {
  const Finding& finding = *symptom.finding;
  if (symptom.number > 0) return finding.from;
  const Instant first = first_disturbance(scenario, result);
  const bool is_percentile = finding.scope == Finding::Scope::median || finding.scope == Finding::Scope::p99;
  if (first <= finding.to || (is_percentile && first != kNever)) return first;
  // The table's longest wait covers all records after the start-up, so a rerun must not leave out the early ones.
  const StartUpFigures* start_up = find_figures(result.start_ups, symptom.client);
  if (start_up != nullptr && start_up->kind == StartUpFigures::Kind::none &&
      finding.type() == FindingType::end_to_end_max)
    return kStart;
  // Without a fault, a group's problem is measured from its own begin, so that the start-up cannot take its place.
  const bool is_of_group = find_figures(result.delivery, symptom.client) != nullptr;
  return is_of_group && !is_percentile ? finding.from : kStart;
}

// The longest of the other episodes would hide the effect of a change on the explained one, which is the first part.
Span without_other_episodes(Span period, const Result& result, const Problem& problem, const Finding& explained) {
  const std::vector<Finding>& findings = findings_of(result, problem);
  Span own = problem.parts.front().span;
  for (const std::size_t index : problem.parts.front().findings)
    own = envelope({own, {findings[index].from, findings[index].to}});
  for (const ProblemPart& episode : problem.parts)
    for (const std::size_t index : episode.findings) {
      const Finding& other = findings[index];
      if (other.entries == explained.entries) continue;
      if (other.to <= own.begin) period.begin = own.begin;
      if (other.from >= own.end) period.end = std::min(period.end, other.from);
    }
  return period;
}

}  // namespace

Span measured_period(const Scenario& scenario, const Result& result, const Symptom& symptom) {
  if (!symptom.finding) return {kStart, kNever};
  const Finding& finding = *symptom.finding;
  const bool is_peak = symptom.kind == SymptomKind::lag && finding.scope == Finding::Scope::maximum;
  const Span period{is_time(symptom.kind) || is_peak ? begin_of_wait(scenario, result, symptom) : kStart, kNever};
  if (symptom.number > 0) return {period.begin, later(finding.to, 1s)};
  if (symptom.expectation) return period;
  // The times without a controller have no episodes, and a metric can miss the longest one.
  if (symptom.kind == SymptomKind::controller && result.controller_outages.size() > 1)
    return {finding.from, later(finding.to, 1s)};
  const Problem* problem = problem_of(result, symptom);
  if (problem == nullptr || problem->is_sum || problem->parts.size() < 2) return period;
  return without_other_episodes(period, result, *problem, finding);
}

}  // namespace kafkasim::sim
