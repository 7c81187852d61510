#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {

// A fault among these sentences would be read as the cause. The timeline has the faults.
std::vector<Message> record_history(const Finding& finding) {
  std::vector<Message> reasons = timed_reasons(finding.explanation);
  std::erase_if(reasons, names_fault);
  return reasons;
}

}  // namespace kafkasim::sim
