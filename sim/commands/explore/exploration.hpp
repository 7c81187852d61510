// Is each record done exactly once, wherever a crash comes? A run is left at every event of one round of work, and goes
// on with one machine crashed there.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/commands/explore/struck_scenario.hpp"
#include "sim/commands/explore/work_path.hpp"
#include "sim/record/result/finding.hpp"

namespace kafkasim::sim {

struct ExplorePlan {
  ExploredFile file;
  std::string worker;                                           // a pipeline, or a consumer group
  Duration lasts{};                                             // a crashed process is started again after it
  std::size_t jobs = 1;                                         // threads; the outcome is the same for any number
  std::function<bool(std::size_t done, std::size_t of)> go_on;  // in the calling thread; false: stop
};

/// What became of the input by the end of a run.
struct Effects {
  std::int64_t twice = 0;    // records that were done more than once
  std::int64_t missing = 0;  // ... and that never will be
};

struct TriedCrash {
  CrashPoint point;
  Effects effects;
  bool harmful = false;  // there is more of it than without any crash
};

/// The crash with the most records of one harmful outcome, and what the analysis finds in its run.
struct ExampleCrash {
  SymptomKind kind = SymptomKind::duplicated;  // or skipped
  std::size_t crash = 0;                       // in Exploration::crashes
  std::optional<Finding> finding;              // none: the analysis has no finding of this kind for the worker
};

struct Exploration {
  std::string scenario;
  std::string variant;
  std::uint64_t seed = 1;
  std::string worker;
  PipelineSpec promise;                 // of a pipeline
  std::optional<CommitMode> commits{};  // of a group that writes nothing
  Deduplicate deduplicate = Deduplicate::none;
  std::vector<Message> inputs;  // of the round: "offsets 10 to 19 of orders-0"
  std::int64_t records = 0;
  Duration lasts{};
  bool left_out = false;  // faults of the file's own timeline
  Effects calm;           // without any crash
  WorkPath path;
  std::vector<TriedCrash> crashes;  // in order of time
  std::vector<ExampleCrash> examples;

  std::size_t harmful() const;
  Message phase(WorkPhase which) const { return phase_message(which, !commits); }
  /// A file in which this crash happens, and its outcome is expected.
  std::string scenario_text(const StruckScenario& file, const TriedCrash& crash) const;
};

/// None: it was stopped, or the pipeline finished no round of work (then `problem` says so).
std::optional<Exploration> explore(const ExplorePlan& plan, std::string& problem);

/// For people: what each machine's crash does in each phase of the work, then the points that do harm. `files`: names
/// of their scenario files, one for each harmful crash; empty: there are none.
std::string exploration_text(const Exploration& found, const std::vector<std::string>& files, std::size_t columns,
                             bool coloured);
/// `scenarios`: a text for each harmful crash.
std::string exploration_json(const std::vector<Exploration>& found,
                             const std::vector<std::vector<std::string>>& scenarios);

}  // namespace kafkasim::sim
