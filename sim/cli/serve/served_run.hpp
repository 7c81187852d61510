// Loads the scenario of a run that may come from `kafkasim serve`.
#pragma once

#include <string>
#include <vector>

#include "sim/api/load.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// As load_and_report(). If the options have a journal, the scenario replays it. Throws OutputError if that is invalid.
std::vector<std::vector<ScenarioPtr>> load_run(RunOptions& options, std::optional<std::uint64_t> seed,
                                               const Terminal& terminal, bool& failed, std::vector<std::string>& texts);

/// Warns if a replay is not the run that was served.
void check_replay(const RunOptions& options, const Result& result, const Terminal& terminal);

/// Throws OutputError if the run has a journal. `what` names the command or option that would change the run.
void reject_journal(const RunOptions& options, const std::string& what);

}  // namespace kafkasim::sim
