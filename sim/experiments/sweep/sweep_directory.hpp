// The directory of `sweep --out` and `merge --out`. The process may be killed at any point: the directory then still
// has every finished run, and the same command continues. sweep.json lists the hash of each file that was written
// whole, so a file that the user added or changed is never replaced. summary.csv or boundary.csv comes last.
#pragma once

#include <filesystem>
#include <functional>
#include <iosfwd>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/experiments/sweep/run_store.hpp"
#include "sim/experiments/sweep/sweep_summary.hpp"

namespace kafkasim::sim {

/// All functions throw OutputError.
class SweepDirectory {
 public:
  /// Creates and locks the directory, and checks that it can take this sweep. It changes no file. The arguments must
  /// outlive the object.
  SweepDirectory(std::filesystem::path path, const SweepDefinition& sweep, const std::vector<SweepInput>& inputs);

  /// Visits the runs of the sweep that the directory already has, until `visit` returns false. It changes no file, and
  /// it also works without a lock, for a dry run.
  static void visit_runs(const std::filesystem::path& path, const SweepDefinition& sweep,
                         const std::function<bool(const RunRecord&)>& visit);
  /// The checks of the constructor.
  static void check(const std::filesystem::path& path, const SweepDefinition& sweep,
                    const std::vector<SweepInput>& inputs);

  /// Writes sweep.json and the scenario, and returns the store with the runs that the directory already has.
  RunStore& begin();
  /// Sorts the runs and writes the CSV files. The store must have all runs.
  void finish(const SweepSummary& summary);

 private:
  struct Lock {
    int descriptor = -1;
    Lock() = default;
    Lock(const Lock&) = delete;
    Lock& operator=(const Lock&) = delete;
    ~Lock();
  };

  /// Writes a temporary file for publish().
  std::filesystem::path prepare(const std::string& name, const std::function<void(std::ostream&)>& write) const;
  void publish(const std::string& name) const;
  void write_manifest() const;
  void set_unused_runs_aside() const;

  std::filesystem::path path_;
  const SweepDefinition& sweep_;
  const std::vector<SweepInput>& inputs_;
  Lock lock_;
  std::map<std::string, std::string> hashes_;  // by file name
  std::optional<RunStore> store_;
};

}  // namespace kafkasim::sim
