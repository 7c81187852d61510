// What a student has done in `learn` and `drill`: one small file in the user's state directory.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim {

/// A file that is damaged, newer or not writable causes one warning. It then stays as it is, and nothing is saved.
class StudentProgress {
 public:
  explicit StudentProgress(const Terminal& terminal);
  void save();
  /// Removes the file, whatever it contains. Throws OutputError if that fails.
  static void reset();

  std::string step;                 // the name of the step at which the course continues; empty for the first one
  std::vector<std::string> done;    // names of steps
  std::vector<std::string> missed;  // questions of the drill, as "LESSON#NUMBER"

 private:
  void stop_saving(const std::string& problem);

  const Terminal& terminal_;
  std::filesystem::path file_;
  bool saves_ = true;
};

}  // namespace kafkasim::sim
