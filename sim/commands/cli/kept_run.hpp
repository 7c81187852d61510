// What `run --out` keeps beside a result so that it can be run again: `kafkasim run DIR`.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/commands/cli/command_line.hpp"

namespace kafkasim::sim {

struct KeptRun {
  std::vector<std::string> files;             // kept scenarios, relative to the directory
  std::vector<std::string> written;           // these and what they read
  std::vector<std::string> sets;              // as --set must say them now
  std::vector<std::filesystem::path> inputs;  // everything the run reads
};

/// Copies the scenarios and what they read into `folder`. `texts`: of options.files, as they were read.
KeptRun keep_scenarios(const RunOptions& options, const std::vector<std::string>& texts,
                       const std::filesystem::path& folder);
/// Writes run.json: program, scenarios, settings and seed. `runs`: the folders of the single runs, in their order.
void keep_run(const RunOptions& options, const KeptRun& kept, const std::vector<std::string>& runs,
              const std::filesystem::path& folder);

/// A directory in place of a file stands for what was run to fill it: it becomes its scenarios, with the seed and the
/// settings of then before those given now. Throws OutputError when nothing was kept there.
RunOptions with_kept_runs(RunOptions options, const Terminal& terminal);

}  // namespace kafkasim::sim
