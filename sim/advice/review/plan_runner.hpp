// Loads and simulates one plan of a row, and judges the run by the goals of the design. A row is one design under one
// fault. A plan (FaultPlan) has the changes of the scenario that inject the fault.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>

#include "sim/advice/review/baseline.hpp"

namespace kafkasim::sim {

/// The row and the seed to run.
struct RowRequest {
  const ReviewSource& source;
  const Design& design;
  std::size_t fault = 0;  // in Design::faults
  std::uint64_t seed = 1;
  /// The search for a fix has proposed this design. If the design cannot run, the run is marked as not tested, and
  /// nothing is thrown.
  bool is_trial = false;
  ScaleModel scale{};

  const ReviewFault& requested_fault() const { return design.faults[fault]; }
};

/// The design's scenario with the changes of the plan, at the scale of the request. The plan has the values of the full
/// size. Throws OutputError if that scenario has an error.
Scenario load_plan(const RowRequest& request, const FaultPlan& plan);

class PlanRunner {
 public:
  /// The arguments must outlive the runner.
  PlanRunner(const RowRequest& request, const JudgeHost& host) : request_{request}, host_{host} {}

  const RowRequest& request() const { return request_; }

  /// A design can harm records without a fault, as `baseline` shows. Later runs report only the harms that they add to
  /// these usual harms. `baseline` must outlive the runner.
  void ignore_usual_harms(const Baseline& baseline) { baseline_ = &baseline; }
  /// `cold_start` is a run without the timeline. Later runs do not report the records that a group has skipped there
  /// because they were written before the group started.
  void ignore_records_skipped_in(ReviewedRun cold_start);

  /// A plan without changes is not run. Throws OutputError if the plan cannot run, except with RowRequest::is_trial.
  ReviewedRun run(FaultPlan plan, EventObserver* observer = nullptr) const;

 private:
  void judge(const Scenario& scenario, ReviewedRun& reviewed) const;

  const RowRequest& request_;
  const JudgeHost& host_;
  const Baseline* baseline_ = nullptr;
  std::optional<ReviewedRun> cold_start_;
};

/// Calls `simulate`. If an invariant breaks, the InvariantViolation is thrown again with the command that repeats the
/// run. If a client does not start, the function throws an OutputError with the command that shows the cause.
void with_replay_command(const RowRequest& request, const std::function<void()>& simulate);

}  // namespace kafkasim::sim
