// The result directory of a run that `plot` or `report` makes for its own use.
#pragma once

#include <filesystem>

#include "sim/cli/command_line.hpp"

namespace kafkasim::sim {

/// A temporary folder, which the destructor removes.
class TemporaryResult {
 public:
  TemporaryResult();
  TemporaryResult(const TemporaryResult&) = delete;
  TemporaryResult& operator=(const TemporaryResult&) = delete;
  ~TemporaryResult();

  /// Runs into directory(), without a summary and the OpenMetrics file. Returns an exit status. A failed expectation is
  /// no failure here. If the run is stopped, its message says that no `product` was written.
  int record(RunOptions run, const char* product, const Terminal& terminal) const;
  std::filesystem::path directory() const { return folder_ / "result"; }
  /// A place for other files of the command.
  const std::filesystem::path& folder() const { return folder_; }

 private:
  std::filesystem::path folder_;
};

}  // namespace kafkasim::sim
