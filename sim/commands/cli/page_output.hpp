// The page that `run --report` writes, and what a kept result says for its page.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "sim/commands/cli/command_line.hpp"
#include "sim/present/page/page_file.hpp"

namespace kafkasim::sim {

/// A file that stands there whole or not at all. Only an earlier page gives way to it.
class PageOutput {
 public:
  /// Refuses before anything is run what could not end well (OutputError).
  explicit PageOutput(std::filesystem::path file);
  void write(const std::string& html) const;

 private:
  std::filesystem::path file_;
};

/// The scenarios of a run as a page shows them, without private values. `texts`: of options.files, as they were read.
std::vector<PageSource> page_sources(const RunOptions& options, const std::vector<std::string>& texts);

}  // namespace kafkasim::sim
