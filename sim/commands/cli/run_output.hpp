// The directory of `run --out` while runs go on: who writes where, what is kept at the end.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/commands/cli/command_line.hpp"
#include "sim/commands/cli/kept_run.hpp"
#include "sim/commands/cli/load.hpp"
#include "sim/present/files/result_directory.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

class RunOutput {
 public:
  /// Refuses what cannot end well before anything is run (OutputError).
  RunOutput(const RunOptions& options, const std::vector<std::vector<ScenarioPtr>>& files,
            const std::vector<std::string>& texts);

  /// Folder of a run below the directory: "", "acks-1", "crash.acks-1.seed-7": what tells it from the others.
  std::string name(const Scenario* scenario, std::optional<std::uint64_t> seed) const;
  /// Makes it, where it is not in anybody's way.
  std::filesystem::path folder(const std::string& name) const { return directory_.folder(name); }
  void finished(const std::string& name) { finished_.push_back(name); }

  /// Everything is done. Returns what the user should know; "" = nothing.
  std::string publish(const std::vector<Result>& results);
  /// Of an interrupted command: finished runs are kept unless an earlier result would have to go for them. Returns what
  /// became of them.
  std::string publish_finished(const std::vector<Result>& results);
  /// A message that names files by the places they were meant for.
  std::string in_place(const std::string& message) const { return directory_.with_final_paths(message); }

 private:
  void choose_names(const std::vector<std::vector<ScenarioPtr>>& files);

  const RunOptions& options_;
  ResultDirectory directory_;
  KeptRun kept_;
  std::map<const Scenario*, std::string> names_;  // for look-ups only: the order means nothing
  std::vector<std::string> finished_;
};

}  // namespace kafkasim::sim
