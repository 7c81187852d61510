// Reads the output that the user's processes and `serve` itself have left in a run.
#pragma once

#include <string>
#include <vector>

#include "sim/serve/security/password_mask.hpp"

namespace kafkasim::sim::apptest {

/// The lines are not empty, and are safe to print.
struct RunLog {
  std::vector<std::string> command, worker, check;  // the last lines of each
  std::string error;                                // the first one of `serve` itself

  /// The application has probably tried to ask for a password.
  bool mentions_terminal() const;
};

/// `run` is the path of the run's files without their endings. Each process has written its own file. This function
/// moves them to the end of the file with the ending ".log", and hides the passwords. Throws OutputError.
RunLog collect_run_log(const std::string& run, const wire::PasswordMask& mask);
/// The last few lines as one short text.
std::string last_words(const std::vector<std::string>& lines);

}  // namespace kafkasim::sim::apptest
