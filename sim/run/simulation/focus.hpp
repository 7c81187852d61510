// `run --focus`: the producers send nothing while the cluster is healthy and no fault is near.
//
// Only the load is left out. The clock, the timers and the heartbeats go on, so each event keeps its time.
// load_estimate.hpp estimates the records that are left out.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct ClusterLoad;
struct World;

class Focus {
 public:
  /// Call it between two events. It may pause the load. Returns the time before which no further call is needed.
  Instant follow(World& world);

  const std::vector<LoadPause>& pauses() const { return pauses_; }

 private:
  // A few seconds of samples. A backlog is that of one group, or the unacknowledged records of all producers.
  struct Window {
    int samples = 0;
    std::int64_t sent = 0, changes = 0;  // at its start
    std::vector<std::int64_t> ends;      // at its start, of each partition of each group
    std::vector<std::int64_t> smallest;  // of each backlog
  };

  bool is_calm(const World& world);
  bool has_steady_waits() const;

  Window window_;
  std::vector<std::int64_t> earlier_smallest_;  // of the last window; empty unless that was calm
  // The load so far, at the edges of the last calm windows in a row. The last two windows are the sample for a pause.
  std::vector<std::shared_ptr<const ClusterLoad>> edges_;
  std::vector<LoadPause> pauses_;
  Instant changed_at_ = kStart;  // the end of the last window that was not calm
};

}  // namespace kafkasim::sim
