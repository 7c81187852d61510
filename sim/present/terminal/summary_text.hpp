// The verdict on the terminal: what happened, what it cost, which expectations held.
#pragma once

#include <string>
#include <vector>

#include "sim/present/terminal/command_text.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

struct TextOptions {
  bool coloured = false;
  std::size_t columns = 110;
  std::vector<SuggestedCommand> next{};
  bool whole_story = false;  // lesser events too
  bool all_figures = false;  // also the details, and each of many clients
  bool lesson = false;       // the short form, which ends with the answer; only for a lesson whose checks all hold
  bool unicode = false;      // the charts may use block characters
};

/// Of one scenario: one result, or one for each of its variants (the story is told once, figures stand side by side).
std::string summary_text(const std::vector<Result>& variants, const TextOptions& options);

/// One line, then the expectations that fail, with the place where they stand.
std::string quiet_text(const Result& result, const TextOptions& options);

/// The measurements over all seeds, and the expectations that fail. seeds_text.cpp defines it.
std::string seeds_text(const std::vector<Result>& results, const TextOptions& options, bool with_warnings = true);

/// Commands to try, below each other; what has no room beside `label` goes on in the next row, to be pasted as it is.
std::string commands_text(const Message& label, const std::vector<SuggestedCommand>& commands,
                          const TextOptions& options);

/// The symptom of a finding, and below it the reason. Each line is indented by at least `indent`.
std::string finding_paragraph(const Finding& finding, std::size_t indent, std::size_t columns);

// --- parts ----------------------------------------------------------------------------------------------------------

/// summary_story.cpp
std::string story_text(const std::vector<Result>& variants, const TextOptions& options);
/// summary_charts.cpp: consumer lag and end-to-end latency over time, if the results have their series.
std::string charts_text(const std::vector<Result>& variants, const TextOptions& options);
/// summary_alerts.cpp
std::string alerts_text(const std::vector<Result>& variants, const TextOptions& options);
/// summary_assignment.cpp: who reads what at the end, where groups are the subject.
std::string assignment_table_text(const std::vector<Result>& variants, const TextOptions& options);
/// summary_result.cpp
std::string result_text(const std::vector<Result>& variants, const TextOptions& options);
/// summary_table.cpp
std::string table_text(const std::vector<Result>& variants, const TextOptions& options);

/// The expectations of one run, with their values.
std::string run_expectations_text(Result result, const TextOptions& options);
/// Shortens a name at its start, because the names of variants often differ only at their end.
std::string cut_start(const std::string& name, std::size_t columns);

/// The line that mentions `start: warm`, if one of the runs needs it.
std::string warm_start_text(const std::vector<Result>& results, const TextOptions& options);

}  // namespace kafkasim::sim
