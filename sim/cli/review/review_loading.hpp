// Loads the designs of `review` and of `--fault`, and runs them with a progress line.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>

#include "sim/advice/review/review.hpp"
#include "sim/cli/review/review_command.hpp"
#include "sim/present/terminal/progress.hpp"

namespace kafkasim::sim {

/// Loads one file of the command, with the command's changes and its `--fault`. Returns nothing after it has printed
/// errors. Throws OutputError if the file lacks that fault, unless `may_lack_fault` is set.
std::optional<Review> load_reviewed_file(const std::string& file, const ReviewOptions& options,
                                         const Terminal& terminal, bool may_lack_fault = false);

/// Throws OutputError if the review has several designs. `subject` needs one, as in "--fix repairs".
void require_one_design(const Review& review, const std::string& subject);

JudgeHost host_with_progress(std::size_t jobs, Progress& progress);

/// Prints the notes on the scale, and the warnings. The arguments must outlive the listener.
ReviewListener listener_with_notes(const ReviewOptions& options, const Terminal& terminal, Progress& progress);

/// Runs the review with that listener. After the warnings, it calls `rows_are_known` if there is one.
ReviewOutcome review_with_progress(Review pending, const ReviewOptions& options, const Terminal& terminal,
                                   const std::function<void(const Review&)>& rows_are_known = {});

}  // namespace kafkasim::sim
