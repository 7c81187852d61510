// Manages the directory of `run --out`. It assigns a folder to each run, and publishes the results at the end.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/api/load.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/cli/saved_run.hpp"
#include "sim/present/files/result_directory.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

class RunOutput {
 public:
  /// `files` has the variants of each of `options.files`, and `texts` has their content. `options` must outlive this
  /// object. Throws OutputError if the results cannot be written to the directory, so that the command fails before it
  /// runs anything.
  RunOutput(const RunOptions& options, const std::vector<std::vector<ScenarioPtr>>& files,
            const std::vector<std::string>& texts);

  /// The folder name of a run, such as "", "acks-1" or "crash.acks-1.seed-7". It has only the parts in which runs
  /// differ.
  std::string name(const Scenario* scenario, std::optional<std::uint64_t> seed) const;
  /// Creates the folder in a temporary location, and returns its path.
  std::filesystem::path folder(const std::string& name) const { return directory_.folder(name); }
  /// Records that the run in this folder is complete. Call it in the order of the runs.
  void mark_finished(const std::string& name) { finished_.push_back(name); }

  /// Publishes the results of all runs. Returns notices for the user, or "" if there are none.
  std::string publish(const std::vector<Result>& results);
  /// Publishes the finished runs of an interrupted command, unless they would replace an earlier result. Returns a
  /// notice that says what happened to them.
  std::string publish_finished(const std::vector<Result>& results);
  /// Replaces the temporary paths in a message with the final ones.
  std::string with_final_paths(const std::string& message) const { return directory_.with_final_paths(message); }

 private:
  void choose_names(const std::vector<std::vector<ScenarioPtr>>& files);

  const RunOptions& options_;
  ResultDirectory directory_;
  SavedRun saved_;
  std::map<const Scenario*, std::string> names_;  // only for lookups, because the order of pointers is arbitrary
  std::vector<std::string> finished_;
};

}  // namespace kafkasim::sim
