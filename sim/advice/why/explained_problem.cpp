#include "sim/advice/why/explained_problem.hpp"

#include "sim/analysis/problems/problems.hpp"

namespace kafkasim::sim {
namespace {

// A problem stands for its largest finding. A sum also stands for its other findings, unless the symptom is about only
// one instance of the problem's client.
bool problem_stands_for(const Result& result, const Problem& problem, const Symptom& symptom, const Finding* finding) {
  const bool stands_for_all = problem.is_sum && problem.client == symptom.client;
  for (const std::size_t index : problem.findings) {
    const bool is_largest = index == problem.findings.front();
    if (&findings_of(result, problem)[index] == finding && (is_largest || stands_for_all)) return true;
  }
  return false;
}

Problem with_only_episode(Problem problem, const ProblemPart& episode) {
  problem.parts = {episode};
  problem.total = episode.amount;
  problem.statement = episode.statement;  // names the time of the episode, because the reruns measure only that time
  return problem;
}

}  // namespace

const Problem* listed_problem(const Result& result, const Symptom& symptom, const Finding* finding) {
  if (const Problem* problem = problem_of(result, symptom)) return problem;
  if (symptom.number != 0) return nullptr;  // the user asks about one wait, as in `why outage:2`
  for (const Problem& problem : result.problems)
    if (problem_stands_for(result, problem, symptom, finding)) return &problem;
  return nullptr;
}

std::optional<Problem> explained_problem(const Result& result, const Problem* listed, const Finding* finding) {
  if (listed != nullptr) {
    if (listed->is_sum || listed->parts.empty()) return *listed;
    return with_only_episode(*listed, listed->parts.front());
  }
  if (finding == nullptr) return std::nullopt;
  for (const Problem& problem : result.problems) {
    if (problem.is_sum) continue;
    for (const ProblemPart& episode : problem.parts) {
      const Finding& largest = findings_of(result, problem)[episode.findings.front()];
      if (&largest == finding) return with_only_episode(problem, episode);
    }
  }
  return single_problem(result, *finding);
}

}  // namespace kafkasim::sim
