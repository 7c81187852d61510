#include "sim/advice/why/second_cause.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "sim/analysis/problems/problems.hpp"

namespace kafkasim::sim {
namespace {

// `fault` is an index into Result::timeline.
bool is_fault_behind_cause(const Result& result, std::size_t fault, const ProblemCause& cause) {
  // A cause can put the role before the name of the host, as in "producer checkout".
  const auto is_same_host = [](const std::string& host, const std::string& name_in_cause) {
    return name_in_cause == host || name_in_cause.ends_with(" " + host);
  };
  const std::vector<std::string>& hosts = result.timeline[fault].hosts;
  const std::vector<std::string> names_in_cause = cause.subject();
  return std::ranges::find_first_of(hosts, names_in_cause, is_same_host) != hosts.end();
}

}  // namespace

bool is_second_cause_refuted(const Result& result, const Answer& answer) {
  const std::vector<ProblemCause>& causes = answer.problem->parts.front().causes;
  const ProblemCause& first_cause = causes.front();
  const ProblemCause& second_cause = causes.back();
  bool has_fault_behind_it = false;
  for (const std::size_t fault : answer.finding.entries) {
    if (!is_fault_behind_cause(result, fault, second_cause)) continue;
    if (!answer.blame.without_effect.contains(fault)) return false;
    // A fault that is behind both causes says nothing about the second cause alone.
    if (is_fault_behind_cause(result, fault, first_cause)) return false;
    has_fault_behind_it = true;
  }
  return has_fault_behind_it;
}

}  // namespace kafkasim::sim
