// Records the facts of the control plane while a simulation runs.
#pragma once

#include <set>
#include <vector>

#include "core/base/id_map.hpp"
#include "sim/record/facts/control_facts.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

/// It can begin to observe at any point of a run, and it never influences the run.
class ControlRecorder : public EventObserver {
 public:
  explicit ControlRecorder(const World& world);

  bool watches(std::size_t note_kind) const override;
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex origin, const Note& note) override;

  /// The facts up to the previous event.
  const ControlFacts& facts() const { return facts_; }
  /// Returns the facts. Call it once, after the last event.
  ControlFacts finish(const World& world);

 private:
  void inspect(const World& world);
  void inspect_admin_calls(const World& world);
  void add_controller(const World& world, const ControllerChanged& note);
  void add_unnoticed_outage(const World& world, Instant fetch_timed_out);
  void follow_voter(HostIndex origin, const QuorumRoleChanged& note);
  void follow_fencing(const World& world, const BrokerFencing& note);
  void follow_zookeeper(const World& world, HostIndex origin, const ZooKeeperEvent& note);
  void resign(HostIndex host, bool lost_majority);

  ControlFacts facts_;
  Stamp now_{};                       // the latest event
  bool changed_ = false;              // that event had a note about the control plane
  bool blocked_ = false;              // the last outage has not ended
  bool deposed_ = false;              // the controller of this term was working when it learned of a higher epoch
  std::vector<std::size_t> zombies_;  // in ControlFacts::controllers
  IdMap<HostIndex, QuorumReason> triggers_;            // why each voter last gave up on the controller of this term
  IdMap<HostIndex, Instant> unexplained_timeouts_;     // a voter's last fetch timeout, if no outage was in progress
  std::set<std::int32_t> split_epochs_;                // in this term
};

}  // namespace kafkasim::sim
