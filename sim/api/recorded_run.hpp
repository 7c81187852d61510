// One run from beginning to end, with everything that watches it.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/record/recorder/file_choice.hpp"
#include "sim/record/result/result.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

class EventObserver;
class StoredRun;
class View;
struct Facts;
struct RecordPicture;

/// The Unix time of 2026-01-01T00:00:00Z. The date is fixed, so that equal runs write equal files.
inline constexpr std::int64_t kDefaultStartDate = 1'767'225'600;

struct RunWatch {
  std::optional<std::filesystem::path> folder;  // an existing one for events, series and latencies; none: not written
  FileChoice files{};                           // of that folder
  std::int64_t start_date = kDefaultStartDate;  // of the samples in the OpenMetrics file of that folder
  std::ostream* log = nullptr;
  std::string log_level = "warn";
  EventObserver* observer = nullptr;  // one more that sees every event
  bool story = true;  // false: nobody will read it; without files and page, parts of latency are left out, too
  bool flows = false;           // the result gets its flows, even if nothing draws them
  std::string* page = nullptr;  // gets what the run's page is drawn from
  StoredRun* stored = nullptr;  // with `page`: gets the files that the charts are made from
  std::vector<RecordPicture>* pictures = nullptr;  // gets those of a run with few records
  /// What went wrong in a run and why, for its page: JSON. Whoever has no story to tell is not asked.
  std::function<std::string(const Scenario&, const Result&)> causes;
  /// Called between the analysis and the checker of its claims, so that a test can add a false one.
  std::function<void(Result&)> edit_findings{};
  /// Called after that, so that a test can ask the checker about other claims.
  std::function<void(const View&, const Facts&, const Result&)> read_findings{};
  /// Now and then: events so far and simulated time. False stops the run.
  std::function<bool(std::uint64_t, Instant)> go_on;
  /// After Ctrl-C or --timeout, the run settles briefly and returns a partial result.
  bool keeps_partial = false;
};

/// The result; nothing when it was stopped. Throws InvariantViolation (seed, simulated time and event added to its
/// text) and OutputError.
std::optional<Result> run_recorded(std::shared_ptr<const Scenario> scenario, const RunWatch& watch);

}  // namespace kafkasim::sim
