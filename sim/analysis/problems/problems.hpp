// Lists the problems of a run. A figure gives each total, and the findings only label its parts.
#pragma once

#include <vector>

#include "sim/record/result/problem.hpp"

namespace kafkasim::sim {

/// The result must have its checked findings. The worst problem comes first.
std::vector<Problem> list_problems(const Result& result);
/// Defined in incident_sentences.cpp: gives the incidents their events, sentences, problems and ranks. The result must
/// have its problems and its story.
void complete_incidents(Result& result);

/// Defined in wait_episodes.cpp: fills the short parts of a wait, and completes its statement.
void add_short_episodes(const Result& result, Problem& problem);
/// Defined in wait_episodes.cpp: sets Problem::is_consequence, and ranks such a wait below its cause.
void mark_consequences(const Result& result, std::vector<Problem>& problems);

/// Defined in record_parts.cpp: adds what only the whole problem shows. That is a last sentence that all parts share,
/// or a last part without findings.
void complete_record_parts(const Result& result, Problem& problem);
/// Defined in record_parts.cpp: makes a problem that no figure measures the sum of its parts, each with one finding.
void add_up_parts(const Result& result, Problem& problem);
/// Defined in record_parts.cpp: how many indeterminate records are in the log. Empty if the figures do not determine
/// it.
Message indeterminate_in_log(const Result& result, const Problem& problem);
/// Defined in short_parts.cpp: gives a problem that is a sum its short parts, and adds to its statement what they omit.
void shorten_problem(const Result& result, Problem& problem);
/// Defined in wait_states.cpp: the states that were observed during a wait, in the order of time.
std::vector<Message> wait_states(const Finding& finding);

}  // namespace kafkasim::sim
