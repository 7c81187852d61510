// The file of the HTML report that `run --report` writes, and the scenario sources that the report shows.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/commands/cli/command_line.hpp"
#include "sim/present/page/page_file.hpp"

namespace kafkasim::sim {

/// Writes the report atomically. It overwrites an existing file only if that file is empty or an earlier report.
class PageOutput {
 public:
  /// Throws OutputError if the report cannot be written there, so that the command fails before it runs anything.
  explicit PageOutput(std::filesystem::path file);
  void write(const std::string& html) const;

 private:
  std::filesystem::path file_;
};

/// The scenarios of a run without their private values. `texts` has the content of each of `options.files`.
std::vector<PageSource> page_sources(const RunOptions& options, const std::vector<std::string>& texts);

}  // namespace kafkasim::sim
