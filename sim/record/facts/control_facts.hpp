// The facts of the control plane: the active controllers, and the times in which no controller could work.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/protocol/quorum_notes.hpp"
#include "core/protocol/zookeeper_notes.hpp"
#include "sim/record/facts/waits.hpp"

namespace kafkasim::sim {

/// The reason why no controller can commit a change of the metadata.
struct ControlBlock {
  /// `controller` if the only controller does not run. Otherwise no_majority, controller_election, zookeeper_down,
  /// controller_session, controller_loading, or no_session while the controller reconnects to ZooKeeper. The last one
  /// has `observed` 1 if no broker has a session.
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
  std::int32_t split_votes = 0;           // epochs since the previous term that had several candidates and no leader
  std::optional<QuorumReason> trigger{};  // fetch_timeout, leader_resigned or higher_epoch: what began the election
  Stamp resigned{};                       // known if its process gave up the role
  bool lost_majority = false;             // it resigned because too few voters fetched from it
  /// Known if its process still held the role when the next controller became active. It is the time at which that
  /// process learned of its successor or ended, or else the end of the run.
  Stamp stale_until{};
};

/// An event of ZooKeeper mode that concerns a broker.
struct ZooKeeperFact {
  Stamp stamp{};
  HostIndex broker = 0;  // of `event.broker`
  ZooKeeperEvent event{};
};

/// The active controller fenced a running broker that sent its heartbeats to a replaced controller.
struct MisdirectedBroker {
  Instant fenced{};
  HostIndex broker = 0, controller = 0;
};

struct ControlFacts {
  bool single = true;  // one dedicated KRaft controller
  bool zookeeper = false;
  std::vector<HostIndex> servers;           // the voters, or the ZooKeeper servers
  std::vector<ControllerFact> controllers;  // the first one is active at time 0
  std::vector<ControlOutage> outages;
  Instant zookeeper_recovered = kStart;  // the last time at which ZooKeeper regained its majority
  std::vector<ZooKeeperFact> zookeeper_events;
  std::vector<MisdirectedBroker> misdirected;
  std::map<std::size_t, Instant> admin_returns;  // by timeline entry: when its admin call had its result
};

}  // namespace kafkasim::sim
