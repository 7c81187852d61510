// A scenario in which one machine crashes, and nothing else strikes: as a run takes it, and as a file.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// A scenario as somebody asked for it.
struct ExploredFile {
  std::string path;
  std::string text;
  std::vector<std::string> sets;  // PATH=VALUE
  std::string variant;            // "" = the file has none
  std::uint64_t seed = 1;
  bool each_record = false;  // applications wake after each of their records
};

struct OneCrash {
  std::string target;  // "broker 2", "biller/1"
  Duration at{};       // since the start
  Duration lasts{};
};

/// The file with its variant and settings laid over it. Of its timeline stays what comes before the first fault, as
/// everything behind that is about it.
class StruckScenario {
 public:
  /// The file is legal (it has been read before).
  explicit StruckScenario(const ExploredFile& file);

  /// Without any crash.
  std::shared_ptr<const Scenario> calm() const;
  /// The crash is the last entry of the timeline.
  std::shared_ptr<const Scenario> with(const OneCrash& crash) const;
  /// The same as a file of its own, in which these lines are expected. Settings that are not modelled have no values
  /// there: they may be passwords.
  std::string text(const OneCrash& crash, const std::string& name, const std::vector<std::string>& expect) const;
  /// Faults of the file's own timeline were left out.
  bool left_out() const { return left_out_; }

 private:
  std::shared_ptr<const Scenario> read(const Node& root) const;

  std::string path_;
  bool each_record_;
  Node root_;
  bool left_out_ = false;
};

}  // namespace kafkasim::sim
