// The file of the HTML report that `run --report` writes, and the scenario sources that the report shows.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/cli/command_line.hpp"
#include "sim/cli/output/output_file.hpp"
#include "sim/present/page/page_file.hpp"

namespace kafkasim::sim {

/// The report overwrites an existing file only if that file is empty or an earlier report. Throws OutputError if the
/// report cannot be written there. Warns if the name has the extension of another format.
OutputFile page_output(const std::filesystem::path& file, const char* option, const Terminal& terminal);

/// The scenarios of a run without their private values. `texts` has the content of each of `options.files`.
std::vector<PageSource> page_sources(const RunOptions& options, const std::vector<std::string>& texts);

}  // namespace kafkasim::sim
