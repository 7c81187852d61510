// Records each host over time: its actual state, the hosts that it cannot reach, and the periods in which its
// heartbeats were overdue.
#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct Host;
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

class HostTracker {
 public:
  explicit HostTracker(const World& world);

  /// Samples the processes, the links and the active faults after the event at `at`.
  void update(const World& world, Instant at);
  /// Records that the controller has handled a heartbeat of this broker, or a coordinator a request of this member.
  void on_heartbeat(HostIndex host, Instant at);
  /// The run has skipped this idle time. Heartbeats that were on time before it have continued.
  void on_skip(Instant from, Instant to);
  /// Only the heartbeats of such a member keep its session alive, and not its commits.
  bool uses_consumer_protocol(HostIndex host) const { return hosts_[host].consumer_protocol; }
  void on_fencing(BrokerId broker, bool fenced, Instant at) { fencings_.push_back({at, broker, fenced}); }
  /// True until the timeline injects the first fault.
  bool fault_free() const { return fault_free_; }

  /// Writes the keys `machines`, `silences`, `patience`, `fenced` and `cuts`.
  void write(JsonWriter& json, const World& world, Instant end) const;

 private:
  void follow_protocol(const World& world, const Host& host);
  struct HostRecord {
    std::vector<std::pair<Instant, std::string_view>> states;
    bool consumer_protocol = false;  // the latest process has group.protocol=consumer
    Duration session_timeout{};      // 0 if the host has no session
    Duration max_interval{};         // the longest time between two heartbeats in normal operation
    Instant last_heartbeat = kNever;
    std::vector<std::pair<Instant, Instant>> heartbeat_gaps;
  };
  struct Fencing {
    Instant at{};
    BrokerId broker;
    bool fenced = false;
  };
  using BlockedLinks = std::vector<std::pair<HostIndex, HostIndex>>;  // sender and receiver

  std::vector<HostRecord> hosts_;                     // by host
  std::vector<Fencing> fencings_;
  std::vector<std::pair<Instant, BlockedLinks>> blocked_links_;
  bool fault_free_ = true;
};

}  // namespace kafkasim::sim::page
