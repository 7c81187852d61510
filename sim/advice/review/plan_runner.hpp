// Simulates one plan of a row, and judges the run by the goals of the design.
#pragma once

#include <functional>
#include <optional>

#include "sim/advice/review/row_runner.hpp"

namespace kafkasim::sim {

class PlanRunner {
 public:
  /// The arguments must outlive the runner.
  PlanRunner(const RowRequest& request, const JudgeHost& host) : request_{request}, host_{host} {}

  const RowRequest& request() const { return request_; }

  /// Later runs report only the harms that they add to this baseline, which must outlive the runner.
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

/// Calls `simulate`. If an invariant breaks or a client does not start, the exception gets the command that repeats the
/// run. The second case becomes an OutputError.
void with_replay_command(const RowRequest& request, const std::function<void()>& simulate);

}  // namespace kafkasim::sim
