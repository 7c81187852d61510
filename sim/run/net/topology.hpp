// Who is connected to whom and how far apart: latencies follow from the racks; cuts are counters on ordered pairs.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"

namespace kafkasim::sim {

/// A host's index in the simulation (brokers, controllers, clients; every process has a machine of its own).
using HostIndex = std::uint16_t;

struct TopologySpec {
  struct Host {
    std::string rack;  // "" = the common rack
    bool client = false;
    std::string name{};  // what its draws go by
  };
  std::vector<Host> hosts;
  Duration latency{};        // one way between two machines of a rack
  Duration between_racks{};  // added on the way to another rack
  Duration clients{};        // added on links to clients
};

class Topology {
 public:
  Topology() = default;
  explicit Topology(const TopologySpec& spec);

  std::size_t size() const { return size_; }
  const std::string& name(HostIndex host) const { return names_[host]; }
  /// One-way base latency; 0 to itself.
  Duration latency(HostIndex from, HostIndex to) const {
    if (from == to) return {};
    const Link &first = links_[from], &second = links_[to];
    return first.latency + second.latency + (first.rack == second.rack ? Duration{} : between_racks_);
  }
  /// Can a packet sent by `from` reach `to` now?
  bool reachable(HostIndex from, HostIndex to) const { return cuts_.empty() || cuts_[index(from, to)] == 0; }
  /// Faults add up: a direction carries again when the last cut on it is undone.
  void cut(HostIndex from, HostIndex to);
  void mend(HostIndex from, HostIndex to);

  friend bool operator==(const Topology&, const Topology&) = default;
  FIELDS(size_, names_, links_, between_racks_, cuts_)

 private:
  /// From a host to the switch of its rack.
  struct Link {
    Duration latency{};
    std::size_t rack = 0;
    friend bool operator==(const Link&, const Link&) = default;
    FIELDS(latency, rack)
  };

  std::size_t index(HostIndex from, HostIndex to) const { return std::size_t{from} * size_ + to; }

  std::size_t size_ = 0;
  std::vector<std::string> names_;
  std::vector<Link> links_;
  Duration between_racks_{};
  std::vector<std::uint16_t> cuts_;  // by ordered pair; empty until the first cut
};

}  // namespace kafkasim::sim
