// Reads the state of the control plane from a run, in KRaft mode and in ZooKeeper mode.
#pragma once

#include <optional>
#include <vector>

#include "sim/record/facts/control_facts.hpp"
#include "sim/run/history/controller_history.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

struct ClusterSpec;

/// Whether the control plane is one dedicated KRaft controller, which is the default.
bool has_single_controller(const ClusterSpec& cluster);

/// Whether a disk that adds this time to a flush noticeably delays an election. A voter flushes each change of its
/// state.
bool delays_elections(const ClusterSpec& cluster, Duration added_flush_time);

/// It refers to the world, so it is valid only until the next event.
class ControlPlane {
 public:
  explicit ControlPlane(const View& view);

  bool single() const { return single_; }
  bool zookeeper() const { return zookeeper_; }
  /// The KRaft voters, or the ZooKeeper servers.
  const std::vector<const Host*>& servers() const { return servers_; }
  /// The term of the active controller, or else the last term. Null if there has been none.
  const ControllerTerm* last_term() const;
  /// The host of last_term(). It is the first server if there has been no term.
  const Host& controller() const;
  /// Null between two terms. In ZooKeeper mode, it is also null once the controller's session has ended.
  const Host* active() const;

  /// Empty if the active controller can commit changes.
  std::optional<ControlBlock> block() const;
  /// Whether the host has a network path to a ZooKeeper server that runs.
  bool reaches_zookeeper(const Host& host) const;
  /// In ZooKeeper mode: whether the broker has a registration, which can belong to an earlier process.
  bool is_registered(const Host& broker) const;
  /// In ZooKeeper mode: whether the broker's process is registered and connected, and reaches ZooKeeper.
  bool has_session(const Host& broker) const;
  /// The controller to which a running broker sends its heartbeats. In ZooKeeper mode, it is the sender of the last
  /// update. Null if the broker knows none.
  const Host* believed_controller(const Host& broker) const;
  /// The epoch of which the host's process believes itself to be the controller.
  static std::optional<std::int32_t> claimed_epoch(const Host& host);

 private:
  bool linked(const Host& first, const Host& second) const;
  /// The servers that do not run, or that `center` does not reach.
  std::vector<HostIndex> missing_for(const Host& center) const;
  bool is_majority(const std::vector<HostIndex>& missing) const { return missing.size() * 2 < servers_.size(); }
  /// Blames the servers that the best connected server lacks. Empty if it has a majority.
  std::optional<ControlBlock> missing_majority(WaitKind kind) const;
  /// Empty if a broker has a working ZooKeeper session, so that it could become the controller.
  std::optional<ControlBlock> missing_sessions() const;
  std::optional<ControlBlock> quorum_block() const;
  std::optional<ControlBlock> zookeeper_block() const;

  View view_;
  bool single_, zookeeper_;
  std::vector<const Host*> servers_;
};

/// In ZooKeeper mode: the timeout of the broker's session, or else the one that its next session gets.
Duration zookeeper_session_timeout(const World& world, const Host& broker);

/// ControlPlane::block(), with the timeout of a ZooKeeper session that still has the role of the controller.
std::optional<ControlBlock> control_block(const World& world);

}  // namespace kafkasim::sim
