// Derives scenarios whose only fault is one crash, both for running and as the text of a file.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/experiments/crash_points/covered_record.hpp"
#include "sim/scenario/change/overrides.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// A scenario file with the options from the command line.
struct ExploredFile {
  std::string path;
  std::string text;
  Overrides overrides;
  std::string variant;  // empty if the file has no variants
  std::uint64_t seed = 1;
  bool each_record = false;  // whether applications wake up after each record
};

struct CrashSpec {
  std::string target;  // "broker 2", "biller/1"
  Duration at{};       // since the start of the run
  Duration downtime{};
  std::optional<HeldRecord> held{};    // a record of the target that takes longer
  std::optional<Duration> duration{};  // of the traffic, if that of the file is too short
};

/// A scenario file with its variant and `--set` values applied. The timeline ends before its first fault, because the
/// later entries depend on that fault.
class CrashScenario {
 public:
  /// The file must be valid.
  explicit CrashScenario(const ExploredFile& file);

  std::shared_ptr<const Scenario> without_crash() const;
  /// The crash is the last entry of the timeline.
  std::shared_ptr<const Scenario> with(const CrashSpec& crash) const;
  /// The text of a scenario file with the crash and with these expectations. It omits the values of settings that the
  /// simulator does not model, because they may be passwords.
  std::string text(const CrashSpec& crash, const std::string& name, const std::vector<std::string>& expect) const;
  /// Whether faults were removed from the file's timeline.
  bool faults_removed() const { return faults_removed_; }

 private:
  std::shared_ptr<const Scenario> read(const Node& root) const;

  std::string path_;
  bool each_record_;
  Node root_;
  bool faults_removed_ = false;
};

}  // namespace kafkasim::sim
