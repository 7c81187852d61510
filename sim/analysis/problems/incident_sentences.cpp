// Completes the incidents for result.json and the report: their events, their sentences and their problems.
#include <algorithm>

#include "sim/analysis/problems/problem_ranks.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/incident.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

bool cites_entry(const Result& result, const Incident& incident, const StoryLine& line) {
  for (const ExplainedWait& wait : incident.waits)
    for (const std::size_t entry : wait.finding.entries)
      if (result.timeline[entry].at == line.at) return true;
  return false;
}

bool has_figure(const Incident& incident, const Problem& problem) {
  for (const IncidentFigure& figure : incident.figures)
    if (figure_of(figure.measure) == problem.figure && figure.client == problem.client &&
        figure.time.count() == problem.total)
      return true;
  return false;
}

}  // namespace

void complete_incidents(Result& result) {
  std::vector<const StoryLine*> entries;
  for (const StoryLine& line : result.story)
    if (line.is_entry && line.kind != StoryKind::good && line.type() != ClauseType::note) entries.push_back(&line);
  auto next = entries.begin();  // no event belongs to two incidents
  for (Incident& incident : result.incidents) {
    incident.rank = incident_rank(incident);
    if (incident.of_start_up) continue;
    // A member that joins starts a rebalance only with the next heartbeat.
    for (; next != entries.end() && (*next)->at <= incident.span.end; ++next)
      if (const Duration lead = incident.span.begin - (*next)->at;
          (lead >= -1s && lead <= 3s) || cites_entry(result, incident, **next))
        incident.events.push_back({(*next)->at, (*next)->message()});
    for (ExplainedWait& wait : incident.waits) wait.sentences = wait_states(wait.finding);
    for (std::size_t i = 0; i < result.problems.size(); ++i)
      if (has_figure(incident, result.problems[i])) incident.measured_problems.push_back(i);
  }
}

}  // namespace kafkasim::sim
