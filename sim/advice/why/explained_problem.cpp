#include "sim/advice/why/explained_problem.hpp"

#include "sim/analysis/problems/problems.hpp"

namespace kafkasim::sim {
namespace {

// A problem always stands for its largest finding. A sum also stands for its smaller findings, but only if the symptom
// is about the same client. A sum for "checkout" does not cover a question about only the instance "checkout/2".
bool problem_stands_for(const Result& result, const Problem& problem, const Symptom& symptom, const Finding* finding) {
  const bool covers_smaller_findings = problem.is_sum && problem.client == symptom.client;
  for (const std::size_t index : problem.findings) {
    const bool is_wanted_finding = &findings_of(result, problem)[index] == finding;
    const bool is_largest = index == problem.findings.front();
    if (is_wanted_finding && (is_largest || covers_smaller_findings)) return true;
  }
  return false;
}

Problem with_only_episode(Problem problem, const ProblemPart& episode) {
  problem.parts = {episode};
  problem.total = episode.amount;
  problem.statement = episode.statement;  // names the time of the episode, because the reruns measure only that time
  return problem;
}

// The episode of a wait whose largest finding is `finding`, as a problem with only that episode.
std::optional<Problem> episode_of_finding(const Result& result, const Finding& finding) {
  for (const Problem& problem : result.problems) {
    if (problem.is_sum) continue;
    for (const ProblemPart& episode : problem.parts) {
      const Finding& largest = findings_of(result, problem)[episode.findings.front()];
      if (&largest == &finding) return with_only_episode(problem, episode);
    }
  }
  return std::nullopt;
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
  if (std::optional<Problem> episode = episode_of_finding(result, *finding)) return episode;
  return single_problem(result, *finding);
}

}  // namespace kafkasim::sim
