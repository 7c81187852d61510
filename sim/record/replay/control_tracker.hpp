// Records what each node believes about the control plane: the role of a voter, and the controller of a broker.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct Facts;
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

/// It records nothing for one dedicated KRaft controller.
class ControlTracker {
 public:
  /// It samples at least once in each `interval`.
  ControlTracker(const World& world, Duration interval);

  /// Samples the state after the event at `at`, if a sample is due or the state has `changed`.
  void update(const World& world, Instant at, bool changed) {
    if (enabled_ && (changed || at >= next_)) sample(world, at);
  }
  /// Writes the key `control`.
  void write(JsonWriter& json, const World& world, const Facts& facts) const;

 private:
  struct NodeState {
    std::string_view role{};  // of a voter; in ZooKeeper mode "controller" or empty
    std::int64_t epoch = 0;
    std::optional<HostIndex> believed{};  // the controller of a broker, or the leader of a dedicated controller
    friend bool operator==(const NodeState&, const NodeState&) = default;
  };
  struct NodeStep {
    Instant at{};
    NodeState state{};
    std::int64_t log_end = 0;
  };

  void sample(const World& world, Instant at);

  bool enabled_;
  Duration interval_;
  Instant next_ = kStart;
  std::vector<std::vector<NodeStep>> nodes_;  // by host
};

}  // namespace kafkasim::sim::page
