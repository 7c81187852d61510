// Finds where a run has done or checked something other than its file says.
#pragma once

#include <string>
#include <vector>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// Sets Result::warnings. Call it after add_coverage(): a stopped or focused run gets only those that still apply.
void add_warnings(const View& view, const Verdict& verdict, Result& result);

/// The warnings about the timeline, the clients and the expectations of a complete run, in the order of the file.
/// Without the figures in `lag`, a limit on the final lag gets its warning whatever the peak was.
std::vector<RunWarning> run_warnings(const View& view, const Verdict& verdict, const Named<LagFigures>& lag);

/// Those of run_warnings() that the file shows without a run.
std::vector<RunWarning> predicted_warnings(const Scenario& scenario);

/// Adds the conditions that do not mean what they seem to, in any run. expectation_forms.cpp defines it.
void warn_of_forms(const Scenario& scenario, std::vector<RunWarning>& warnings);
/// Adds the expectations that pass although the run has their harm. hidden_harm.cpp defines it.
void warn_of_hidden_harm(const View& view, const Verdict& verdict, const Named<LagFigures>& lag,
                         std::vector<RunWarning>& warnings);

/// The text of a condition, cut into three parts. The last two are empty or begin with a space.
struct ConditionParts {
  std::string left, bound, scope;  // "lost(p)", " == 0" and " after kill"
};
ConditionParts parts_of_condition(const std::string& text);

}  // namespace kafkasim::sim
