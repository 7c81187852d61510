// Samples the wait-for graph while a run is recorded.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <memory>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

#include "sim/record/facts/waits.hpp"

namespace kafkasim {
struct Note;
}

namespace kafkasim::sim {

class ImpairmentTracker;
class WaitReader;
struct ControlFacts;
struct Event;
struct Impairment;
struct World;

/// Samples are about 20 ms apart, at irregular times. They are closer after a change, such as an election, a rebalance
/// or the first wait for a fault. They are further apart in a run that is long or has many partitions, which bounds
/// their cost and memory.
class WaitSampler {
 public:
  /// The tracker and the facts must outlive the sampler.
  WaitSampler(const World& world, const ImpairmentTracker& impairments, const ControlFacts& control, WaitFacts& facts);
  ~WaitSampler();

  bool watches(std::size_t note_kind) const;
  /// Call it before every event, after ImpairmentTracker::before().
  void before(const World& world, Stamp stamp, const Event& event);
  void noted(const World& world, HostIndex origin, const Note& note);
  /// Call it after ImpairmentTracker::finish().
  void finish(const World& world);

 private:
  struct Hash {
    std::size_t operator()(const Wait& wait) const;
  };
  struct Vertex {
    std::size_t visited = 0;  // the number of samples when it was last expanded
    bool on_path = false;
    std::optional<std::size_t> root{};                    // in WaitFacts::roots
    std::vector<std::pair<WaitId, std::size_t>> edges{};  // the target, and the edge in WaitFacts::edges
  };

  void sample(const World& world, Stamp stamp);
  bool can_afford_extra(Stamp stamp) const;
  void sample_densely(Stamp stamp);
  void plan_regular(const World& world, Stamp stamp);
  void plan_extra(Stamp stamp);
  void note_delay_by(const Impairment& fault);
  WaitId intern(const Wait& wait);
  void visit(WaitId id);
  void link(WaitId from, WaitId to);

  WaitFacts* facts_;
  const ImpairmentTracker* impairments_;
  std::set<std::size_t> delaying_entries_;  // the timeline entries whose fault has caused a sampled wait
  std::unique_ptr<WaitReader> reader_;
  std::unordered_map<Wait, WaitId, Hash> ids_;
  std::vector<Vertex> vertices_;
  std::vector<Wait> targets_;  // of the vertices on the current path

  Instant last_ = kStart, next_progress_ = kStart, last_send_ = kStart;
  // Extra samples are added to the regular ones. A change therefore moves no sample that is far from it.
  Instant next_regular_ = kStart + 20ms, next_extra_ = kNever;
  Instant last_change_ = kNever;  // the latest change that gets extra samples
  Duration tick_ = 20ms;
  std::uint64_t busy_from_ = std::numeric_limits<std::uint64_t>::max();  // this event is due for an extra sample
  std::uint64_t extra_noise_ = 0;
  std::int64_t last_roots_ = 0;
  std::int64_t mean_work_ = 0, mean_roots_ = 0;    // of recent samples, times 16
  std::int64_t extra_work_ = 0, extra_roots_ = 0;  // of all extra samples
};

}  // namespace kafkasim::sim
