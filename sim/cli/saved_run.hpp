// The files that `run --out` saves next to a result, so that `kafkasim run DIR` can repeat the run.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/api/load.hpp"
#include "sim/cli/command_line.hpp"

namespace kafkasim::sim {

struct SavedRun {
  std::vector<std::string> files;    // the saved scenarios, relative to the directory
  std::vector<std::string> written;  // the saved scenarios and their data files
  Overrides overrides;               // adapted to the saved files
  std::string rules;                 // StoredScenario::rules as JSON, or ""
  bool has_journal = false;
};

/// Copies the scenarios and their data files into `folder`. `texts` has the content of each of `options.files`.
SavedRun save_scenarios(const RunOptions& options, const std::vector<std::string>& texts,
                        const std::filesystem::path& folder);
/// Writes run.json with the program version, scenarios, settings and seed. `runs` lists the folders of the runs in
/// order.
void save_run(const RunOptions& options, const SavedRun& saved, const std::vector<std::string>& runs,
              const std::filesystem::path& folder);

/// Marks the files of a result directory as inputs, so that no output replaces them. Its pictures and its report are
/// not inputs.
void note_result_files(const std::filesystem::path& directory);
/// Whether this version of the program has saved a run in the directory, so that a rerun gives the same result.
bool is_repeatable(const std::filesystem::path& directory);

/// If `options.files` names a result directory, replaces it with the scenarios that are saved there. The saved seed and
/// settings apply, and the given options override them. Throws OutputError if the directory has no saved run.
RunOptions with_saved_run(RunOptions options, const Terminal& terminal);

/// Ends each variant where its run in this result.json was stopped, and removes the variants that had not started.
void repeat_stops(const std::filesystem::path& result, std::vector<ScenarioPtr>& variants);

}  // namespace kafkasim::sim
