// The facts of the control plane: the active controllers, and the times in which no controller could work.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/record/facts/waits.hpp"

namespace kafkasim::sim {

/// The reason why no controller can commit a change of the metadata.
struct ControlBlock {
  /// `controller` if the only controller does not run. Otherwise no_majority, controller_election, zookeeper_down,
  /// controller_session or controller_loading.
  Wait wait{};
  std::vector<HostIndex> missing{};  // the hosts whose failure is the reason
  friend bool operator==(const ControlBlock&, const ControlBlock&) = default;
};

/// A time in which no controller could commit a change.
struct ControlOutage {
  struct Phase {
    Stamp begin{};
    ControlBlock block{};
  };
  std::vector<Phase> phases{};  // at least one
  Stamp end{};                  // unknown if the run ended first

  Stamp begin() const { return phases.front().begin; }
  /// `run_end` stands in for an unknown end.
  Duration length(Instant run_end) const { return std::min(end.at, run_end) - begin().at; }
};

/// A host became the active controller.
struct ControllerFact {
  Stamp stamp{};
  HostIndex host = 0;
  std::int32_t epoch = 0;
  std::int32_t split_votes = 0;  // epochs since the previous term that had several candidates and no leader
  Stamp resigned{};              // known if its process gave up the role
  /// Known if its process still held the role when the next controller became active. It is the time at which that
  /// process learned of its successor or ended, or else the end of the run.
  Stamp stale_until{};
};

/// ZooKeeper ended the session of a broker.
struct SessionExpiryFact {
  Stamp stamp{};
  HostIndex broker = 0;
};

struct ControlFacts {
  bool single = true;  // one dedicated KRaft controller
  bool zookeeper = false;
  std::vector<HostIndex> servers;           // the voters, or the ZooKeeper servers
  std::vector<ControllerFact> controllers;  // the first one is active at time 0
  std::vector<ControlOutage> outages;
  std::vector<SessionExpiryFact> expiries;
};

}  // namespace kafkasim::sim
