// Finds where a run has done or checked something other than its file says.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// Fails each expectation that is true only because of its time scope, its statistic or a list, and sets its `miss`.
/// It sets Result::warnings to the true statements on another count than the harm. missed_harm.cpp defines it.
void fail_missed_harms(const View& view, const Verdict& verdict, Result& result);

/// Completes Result::warnings, in the order of the file. Call it after add_coverage(): a stopped or focused run gets
/// only those that still apply.
void add_warnings(const View& view, Result& result);

/// The warnings that the file shows without a run.
std::vector<RunWarning> predicted_warnings(const Scenario& scenario);

/// Adds the conditions that do not mean what they seem to, in any run. expectation_forms.cpp defines it.
void warn_of_forms(const Scenario& scenario, std::vector<RunWarning>& warnings);

/// A condition whose time scope, statistic or list keeps it from checking what it says.
struct MisleadingForm {
  RunWarning warning;
  std::string meant{};  // the condition that decides whether it misses a harm; if empty, it always does
};
/// `entry` is the timeline entry that checks the line, or null. expectation_forms.cpp defines it.
std::optional<MisleadingForm> misleading_form(const Scenario& scenario, const ExpectLine& line, const Entry* entry);

/// A line of the top-level `expect` or of `show` that is true although the run has a harm.
struct HiddenHarm {
  RunWarning warning;
  std::optional<Outcome> own{};  // of the suggested form, if the harm is that of the expectation's own metric
  std::string text{};            // of the line
};
/// hidden_harm.cpp defines it.
std::vector<HiddenHarm> hidden_harms(const View& view, const Verdict& verdict, const Result& result);

/// Adds the times that are too short because the traffic ended first. cut_off_times.cpp defines it.
void warn_of_cut_off_times(const View& view, const Verdict& verdict, std::vector<RunWarning>& warnings);

/// The text of a condition, cut into three parts. The last two are empty or begin with a space.
struct ConditionParts {
  std::string left, bound, scope;  // "lost(p)", " == 0" and " after kill"
};
ConditionParts parts_of_condition(const std::string& text);

}  // namespace kafkasim::sim
