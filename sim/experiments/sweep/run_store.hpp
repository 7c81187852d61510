// The finished runs of a sweep. They are lines in a file, in the order in which they finished. The memory holds only
// the position of each line.
#pragma once

#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sim/experiments/sweep/run_record.hpp"

namespace kafkasim::sim {

/// The functions throw OutputError if the file cannot be read or written. They are not thread-safe.
class RunStore {
 public:
  /// Uses an unnamed temporary file. `sweep` must outlive the store.
  explicit RunStore(const SweepDefinition& sweep);
  /// Continues the file, or creates it. An incomplete last line is removed. Lines that are damaged or belong to another
  /// sweep stay in the file and are ignored.
  RunStore(const SweepDefinition& sweep, const std::filesystem::path& path);

  const SweepDefinition& sweep() const { return sweep_; }
  std::size_t size() const { return size_; }
  bool has(std::size_t run) const { return offsets_[run] >= 0; }
  /// The store must have the run.
  RunRecord get(std::size_t run) const;
  /// Visits the runs in the order of their numbers.
  void for_each(const std::function<void(const RunRecord&)>& visit) const;

  /// Passes the line to the operating system at once, so that it survives the end of the process. A run that the store
  /// already has is not added again. The result is false if that run has another fingerprint.
  bool add(const RunRecord& record);

 private:
  struct Close {
    void operator()(std::FILE* file) const { std::fclose(file); }
  };

  /// Reads up to the next line break. Returns false if the file ends before it.
  bool read_line(std::string& line) const;
  void require(bool success, const char* action) const;

  const SweepDefinition& sweep_;
  std::string name_;
  std::unique_ptr<std::FILE, Close> file_;
  std::vector<std::int64_t> offsets_;  // by run number; -1 if the run is missing
  std::int64_t end_ = 0;
  std::size_t size_ = 0;
};

}  // namespace kafkasim::sim
