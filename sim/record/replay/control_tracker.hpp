// Records the control plane over time: the active controller, each voter's role, and each broker's belief.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/time.hpp"
#include "sim/record/facts/waits.hpp"

namespace kafkasim::sim {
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
  void write(JsonWriter& json, const World& world) const;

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
  struct PlaneState {
    std::optional<HostIndex> active{};
    std::int64_t epoch = 0;
    std::optional<WaitKind> block{};
    friend bool operator==(const PlaneState&, const PlaneState&) = default;
  };

  void sample(const World& world, Instant at);

  bool enabled_;
  Duration interval_;
  Instant next_ = kStart;
  std::vector<std::pair<Instant, PlaneState>> states_;
  std::vector<std::vector<NodeStep>> nodes_;  // by host
};

}  // namespace kafkasim::sim::page
