// Tests whether each record is processed exactly once, wherever a crash occurs. The simulation is copied at every event
// of one round of work, and each copy continues with one machine crashed.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/experiments/crash_points/crash_points.hpp"
#include "sim/experiments/crash_points/harms.hpp"
#include "sim/experiments/explore/crash_scenario.hpp"
#include "sim/record/result/problem.hpp"

namespace kafkasim::sim {

struct ExplorePlan {
  ExploredFile file;
  std::string worker;    // a pipeline, or a consumer group
  Duration downtime{};   // a crashed process restarts after this time
  std::size_t jobs = 1;  // threads; the outcome is the same for any number
  /// Reports progress in the caller's thread. Returns false to stop. It may be empty.
  std::function<bool(std::size_t done, std::size_t total)> go_on;
};

struct CrashResult {
  CrashPoint point;
  CrashSpec spec;
  ProcessingOutcome outcome;
  bool harmful = false;  // a harm has a higher count than without a crash
};

/// The crash with the most records of one kind of harm, and what the analysis finds in its run.
struct ExampleCrash {
  SymptomKind kind = SymptomKind::duplicated;
  std::size_t crash = 0;           // an index into Exploration::crashes
  std::optional<Problem> problem;  // unset if the analysis has no finding of this kind for the harmed client
};

/// The result of exploring one variant.
struct Exploration {
  std::string scenario;
  std::string variant;
  std::uint64_t seed = 1;
  std::string worker;
  PipelineSpec pipeline;                // used only if the worker is a pipeline
  std::optional<CommitMode> commits{};  // set only if the worker is a consumer group
  Deduplicate deduplicate = Deduplicate::none;
  std::vector<Message> inputs;  // of the round: "offsets 10 to 19 of orders-0"
  std::int64_t records = 0;     // the input records of the round
  Duration downtime{};
  bool faults_removed = false;  // whether faults were removed from the scenario's timeline
  ProcessingOutcome baseline;   // the outcome without a crash
  CrashPoints path;
  std::vector<CrashResult> crashes;  // in order of time
  std::vector<ExampleCrash> examples;

  /// The number of harmful crashes.
  std::size_t harmful_count() const;
  Message phase(WorkPhase work_phase) const { return phase_message(work_phase, !commits); }
  /// The text of a scenario file that reproduces this crash and expects its outcome.
  std::string scenario_text(const CrashScenario& file, const CrashResult& crash) const;
};

/// Returns nothing after an interrupt, or if the worker finished no round of work. Only the second case sets `problem`,
/// to a message for the user.
std::optional<Exploration> explore(const ExplorePlan& plan, std::string& problem);

/// Formats a table of the outcomes by phase and machine, and then the harmful crash points. `files` has the name of the
/// scenario file for each harmful crash, or is empty if no files were written.
std::string exploration_text(const Exploration& found, const std::vector<std::string>& files, std::size_t columns,
                             bool coloured);
/// For each exploration, `scenarios` has the scenario text of each harmful crash.
std::string exploration_json(const std::vector<Exploration>& found,
                             const std::vector<std::vector<std::string>>& scenarios);

}  // namespace kafkasim::sim
