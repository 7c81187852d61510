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

/// Detects the start and end of each impairment from the state of the world, and finds impairments by host or link.
class ImpairmentTracker {
 public:
  /// Appends to `impairments`, which must outlive the tracker.
  ImpairmentTracker(const World& world, std::vector<Impairment>& impairments);

  /// Call it before every event, before any query. It records the changes of the previous event.
  void before(const World& world, Stamp stamp, const Event& event);
  /// The current event took a log directory offline.
  void log_dir_failed(const World& world, HostIndex broker, std::int32_t dir);
  /// The current event halts a broker, because it cannot load a log with this damage.
  void load_failed(HostIndex broker, ImpairmentId damage) { hosts_[broker].fatal_damage = damage; }
  /// Records the changes of the last event. Call it once, after that event.
  void finish(const World& world);

  /// The latest impairment of this kind on the host that was in force at some time since `since`.
  ImpairmentId find(HostIndex host, ImpairmentKind kind, Instant since) const;
  /// The latest impairment since `since` in which the host's process was shutting down, down or frozen.
  ImpairmentId process_outage(HostIndex host, Instant since) const;
  /// The impairment that kept `host` from reaching or hearing `peer` at some time since `since`. The order of
  /// preference is: the process of `host`; a network partition, or held or dropped messages; the process of `peer`; a
  /// degraded link; a disk of `host`. A slow link counts only if it adds at least 1/500 of the time since `since`.
  ImpairmentId between(HostIndex host, HostIndex peer, Instant since) const;
  /// The latest damage to the broker's log of this partition.
  ImpairmentId damage_of(HostIndex broker, TopicPartition tp) const;
  /// Like find(), for one direction of a link.
  ImpairmentId on_link(HostIndex from, HostIndex to, ImpairmentKind kind, Instant since) const;
  /// The ids of all impairments of this kind that are in force on a direction of a link, or with `from` == `to` on that
  /// host.
  std::span<const std::size_t> in_force(HostIndex from, HostIndex to, ImpairmentKind kind) const;
  const Impairment& at(std::size_t id) const { return impairments_->at(id); }

  /// Pass this as `since` to select only impairments that are still in force.
  static constexpr Instant kInForce = kNever;

 private:
  using Link = std::pair<HostIndex, HostIndex>;
  using Ids = std::vector<std::size_t>;

  /// The state of a host when the tracker last inspected it.
  struct TrackedHost {
    HostIndex process = 0;                // the host whose process runs it
    std::optional<std::size_t> driver{};  // in World::consumers
    std::uint16_t generation = 0;
    bool up = false, powered = true;
    bool stopping = false;                 // `stops` has the reason why the current process ends
    std::optional<std::size_t> leaving{};  // the `leave` entry that takes effect after the current call
    Ids stops{};                           // impairments that end when the next process runs
    ImpairmentId frozen{}, slowed{};
    std::vector<ImpairmentId> log_dirs{};
    ImpairmentId fatal_damage{};
  };
  /// A member that a `sleep` entry applies to. It begins to sleep before its next poll().
  struct Sleeper {
    HostIndex host = 0;
    std::size_t entry = 0;
    Duration span{};
    ImpairmentId id{};
  };

  // impairment_tracker.cpp: the index
  void update(const World& world);
  std::size_t open(Impairment impairment);
  void close(std::size_t id);
  void close(ImpairmentId& id);
  ImpairmentId latest(ImpairmentId first, ImpairmentId second) const;

  // impairment_hosts.cpp
  void update_process(const World& world, const Host& host);
  void open_stop(const World& world, const Host& host);
  void update_log_dirs(const World& world, const Host& host);
  void update_host_faults(const World& world, std::size_t entry);
  void update_processing(const World& world);
  void update_one_time_faults(const World& world, std::size_t entry);
  bool still_sleeps(const World& world, Sleeper& sleeper);

  // impairment_links.cpp
  void update_links(const World& world, std::size_t entry);
  void cover_links(const World& world, const Impairment& fault);
  void update_message_faults(const World& world, std::size_t entry);

  std::vector<Impairment>* impairments_;
  /// Impairments by kind and direction; a host is the direction to itself. Each list has the ended impairments first,
  /// ordered by their end.
  std::map<std::tuple<ImpairmentKind, HostIndex, HostIndex>, Ids> index_;
  std::vector<TrackedHost> hosts_;
  std::vector<Ids> by_entry_;         // in force, by timeline entry
  std::vector<std::int64_t> caught_;  // messages, by timeline entry
  std::vector<Sleeper> sleepers_;
  bool traffic_ = true;  // the run was in Phase::traffic at the last update

  // The latest event.
  Stamp stamp_{kStart, 0};
  std::uint16_t kind_ = 0, target_ = 0;
  std::optional<std::size_t> entry_;  // the timeline entry of the event
  std::optional<Link> link_;          // of its packet, while a hold or a drop is in force
};

}  // namespace kafkasim::sim
