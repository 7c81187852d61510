// Reads the output that the user's processes have left in the log of a run.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace kafkasim::sim::apptest {

/// The lines are not empty, and are safe to print.
struct RunLog {
  std::vector<std::string> application, check;  // the last lines of each
  std::string error;                            // the first one of `serve` itself

  /// The application has probably tried to ask for a password.
  bool mentions_terminal() const;
};

RunLog read_run_log(const std::filesystem::path& file);
/// The last few lines as one short text.
std::string last_words(const std::vector<std::string>& lines);

}  // namespace kafkasim::sim::apptest
