// A steady run does not show how fast the clients catch up. That speed can depend on round trips, batch headers and
// compression, which differ in a scale model. So two short runs at full size give the clients a backlog, and a model
// must need the same time for it.
#pragma once

#include <string>
#include <vector>

#include "sim/advice/review/scale/control_run.hpp"

namespace kafkasim::sim {

class BacklogControls {
 public:
  /// Runs the controls at full size. The arguments must outlive the object.
  BacklogControls(const ReviewSource& source, const Design& design, const ControlRun& steady, const JudgeHost& host);

  /// Repeats the controls in the model. Names a client whose recovery differs, or returns an empty text.
  std::string difference_in(const ScaleModel& model) const;

 private:
  struct Control {
    ReviewedRun run;         // at full size
    Duration rest_of_run{};  // from the begin of the backlog to the end of the traffic
  };

  ReviewedRun run(FaultPlan plan, const ScaleModel& model) const;

  const ReviewSource& source_;
  const Design& design_;
  const JudgeHost& host_;
  std::vector<Control> controls_;
};

}  // namespace kafkasim::sim
