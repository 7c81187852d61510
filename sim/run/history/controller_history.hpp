// Which node was the active controller at which time, in KRaft mode and in ZooKeeper mode.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

/// The time in which one process was the active controller of one epoch.
struct ControllerTerm {
  BrokerId node;
  HostIndex host = 0;
  std::int32_t epoch = 0;
  Instant begin{};
  Instant end = kNever;  // it resigned, its process ended, or the leader of a higher epoch took over

  friend bool operator==(const ControllerTerm&, const ControllerTerm&) = default;
  FIELDS(node, host, epoch, begin, end)
};

class ControllerHistory {
 public:
  /// Begins a term and ends the previous one. A repeated report of the current term has no effect. Neither has the
  /// report of a lower epoch, which comes from a leader that has already been replaced.
  void activated(const ControllerTerm& term);
  /// Ends the current term if it belongs to this host.
  void deactivated(HostIndex host, Instant now);
  /// Time 0 of a warm start: only the current term stays, and it begins now.
  void forget_warm_up();

  /// In order of time. The first term is that of time 0.
  const std::vector<ControllerTerm>& terms() const { return terms_; }
  /// Unknown between two terms.
  BrokerId active() const { return terms_.empty() || terms_.back().end != kNever ? BrokerId{} : terms_.back().node; }

  friend bool operator==(const ControllerHistory&, const ControllerHistory&) = default;
  FIELDS(terms_)

 private:
  std::vector<ControllerTerm> terms_;
};

}  // namespace kafkasim::sim
