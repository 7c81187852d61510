// Follows the impairments of a run while it is recorded.
#pragma once

#include <map>
#include <span>
#include <tuple>
#include <vector>

#include "sim/record/facts/impairment.hpp"

namespace kafkasim::sim {

struct Event;
struct Host;
struct World;

class ImpairmentTracker {
 public:
  /// Appends to `impairments`, which must outlive it.
  ImpairmentTracker(const World& world, std::vector<Impairment>& impairments);

  /// Call it before every event, before any query. It records what the previous event changed.
  void before(const World& world, Stamp stamp, const Event& event);
  /// The current event took a log directory offline.
  void log_dir_failed(const World& world, HostIndex broker, std::int32_t dir);
  void finish(const World& world);

  /// The latest impairment of this kind on the host that was in force at some time since `since`.
  ImpairmentId find(HostIndex host, ImpairmentKind kind, Instant since) const;
  /// The latest time since `since` in which the host's process was shutting down, down or frozen.
  ImpairmentId of_process(HostIndex host, Instant since) const;
  /// What kept `host` from reaching `peer`, or from hearing it, at some time since `since`: the process of `host`, else
  /// a cut, held or dropped messages, else the process of `peer`, else a degraded link, else a disk of `host`.
  /// A slow link counts only if it adds at least 1/500 of the time since `since`.
  ImpairmentId between(HostIndex host, HostIndex peer, Instant since) const;
  /// The same as find() for one direction of a link.
  ImpairmentId on_link(HostIndex from, HostIndex to, ImpairmentKind kind, Instant since) const;
  /// All of this kind that are in force on a direction of a link, or with `from` == `to` on that host.
  std::span<const std::size_t> in_force(HostIndex from, HostIndex to, ImpairmentKind kind) const;
  const Impairment& at(std::size_t id) const { return impairments_->at(id); }

  /// As `since`, it selects only impairments that are still in force.
  static constexpr Instant kInForce = kNever;

 private:
  using Link = std::pair<HostIndex, HostIndex>;
  using Ids = std::vector<std::size_t>;

  /// What was last seen of a host.
  struct Known {
    HostIndex process = 0;                // the host whose process runs it
    std::optional<std::size_t> driver{};  // in World::consumers
    std::uint16_t generation = 0;
    bool up = false, powered = true;
    bool stopping = false;                 // `stops` has the reason why the current process ends
    std::optional<std::size_t> leaving{};  // the entry that told the member to leave after its current call
    Ids stops{};                           // they end when the next process runs
    ImpairmentId frozen{}, slowed{};
    std::vector<ImpairmentId> log_dirs{};
  };
  /// A member that was told to sleep. It begins to sleep before its next poll().
  struct Sleeper {
    HostIndex host = 0;
    std::size_t entry = 0;
    Duration span{};
    ImpairmentId id{};
  };

  // impairment_tracker.cpp: the index
  void look(const World& world);
  std::size_t open(Impairment impairment);
  void close(std::size_t id);
  void close(ImpairmentId& id);
  ImpairmentId latest(ImpairmentId first, ImpairmentId second) const;

  // impairment_hosts.cpp
  void look_at_process(const World& world, const Host& host);
  void open_stop(const World& world, const Host& host);
  void look_at_log_dirs(const World& world, const Host& host);
  void look_at_machine_faults(const World& world, std::size_t entry);
  void look_at_processing(const World& world);
  void look_at_strike(const World& world, std::size_t entry);
  bool still_sleeps(const World& world, Sleeper& sleeper);

  // impairment_links.cpp
  void look_at_links(const World& world, std::size_t entry);
  void keep_links(const World& world, const Impairment& fault);
  void look_at_catches(const World& world, std::size_t entry);

  std::vector<Impairment>* impairments_;
  /// By kind and direction; a host is the direction to itself. First the ended ones by their end, then the others.
  std::map<std::tuple<ImpairmentKind, HostIndex, HostIndex>, Ids> index_;
  std::vector<Known> hosts_;
  std::vector<Ids> of_entry_;         // in force, by timeline entry
  std::vector<std::int64_t> caught_;  // messages, by timeline entry
  std::vector<Sleeper> sleepers_;
  bool traffic_ = true;

  // The latest event.
  Stamp stamp_{kStart, 0};
  std::uint16_t kind_ = 0, target_ = 0;
  std::optional<std::size_t> entry_;  // whose event it is
  std::optional<Link> link_;          // of its packet, while a hold or a drop is in force
};

}  // namespace kafkasim::sim
