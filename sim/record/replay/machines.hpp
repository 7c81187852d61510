// What each machine is in truth, whom it cannot reach, and when those that watch it heard nothing of it.
#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

class Machines {
 public:
  explicit Machines(const World& world);

  /// Whatever the event of that instant has changed about processes, links and faults.
  void look(const World& world, Instant at);
  /// Whoever watches `who` (the controller a broker, a coordinator a member) has served a sign of life.
  void heard(HostIndex who, Instant at);
  void fenced(BrokerId broker, bool yes, Instant at) { fenced_.push_back({at, broker, yes}); }
  /// No fault of the timeline has struck yet.
  bool calm() const { return calm_; }

  /// When a timeline entry was in force, and for whom: more than once if it strikes again and again.
  struct Strike {
    Instant from{}, to = kNever;
    std::vector<HostIndex> who;
  };
  const std::vector<Strike>& strikes(std::size_t entry) const { return strikes_[entry]; }

  /// Keys of a run: machines, silences, patience, fenced, cuts.
  void write(JsonWriter& json, const World& world, Instant end) const;

 private:
  struct Machine {
    std::vector<std::pair<Instant, std::string_view>> states;
    Duration patience{};  // of those who watch it; 0: nobody does
    Duration usual{};     // longest time between two signs of life while all is well
    Instant last = kNever;
    std::vector<std::pair<Instant, Instant>> silences;
  };
  struct Fenced {
    Instant at{};
    BrokerId broker;
    bool yes = false;
  };
  using Ways = std::vector<std::pair<HostIndex, HostIndex>>;  // from, to: nothing arrives

  std::vector<Machine> machines_;             // by host
  std::vector<std::vector<Strike>> strikes_;  // by entry
  std::vector<Fenced> fenced_;
  std::vector<std::pair<Instant, Ways>> cuts_;
  bool calm_ = true;
};

}  // namespace kafkasim::sim::page
