// One run from beginning to end, with everything that watches it.
#pragma once

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/record/result/result.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

class EventObserver;
class View;
struct Facts;
struct RecordPicture;
struct Recording;
struct RecordingNeeds;

/// Makes files or a page from all that a run has recorded.
class RecordingWriter {
 public:
  virtual ~RecordingWriter() = default;
  virtual void add_needs(RecordingNeeds& needs) const = 0;
  /// The result has its problems and its story only if it `is_explained`.
  virtual void write(const Recording& recording, const Result& result, bool is_explained) const = 0;
};

struct RunWatch {
  const RecordingWriter* output = nullptr;
  std::ostream* log = nullptr;
  std::string log_level = "warn";
  EventObserver* observer = nullptr;  // one more that sees every event
  bool story = true;   // false: nobody will read it; without an output, parts of latency are left out, too
  bool flows = false;  // the result gets its flows, even if nothing draws them
  std::vector<RecordPicture>* pictures = nullptr;  // gets those of a run with few records
  /// Called between the analysis and the checker of its claims, so that a test can add a false one.
  std::function<void(Result&)> edit_findings{};
  /// Called after that, so that a test can ask the checker about other claims.
  std::function<void(const View&, const Facts&, const Result&)> read_findings{};
  /// Now and then: events so far and simulated time. False stops the run.
  std::function<bool(std::uint64_t, Instant)> go_on{};
  /// After Ctrl-C or --timeout, the run settles briefly and returns a partial result.
  bool keeps_partial = false;
};

/// The result; nothing when it was stopped. Throws InvariantViolation (seed, simulated time and event added to its
/// text) and OutputError.
std::optional<Result> run_scenario(std::shared_ptr<const Scenario> scenario, const RunWatch& watch);

}  // namespace kafkasim::sim
