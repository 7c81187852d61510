// The runs of a cycle must cover different topics and brokers, so the choice of a run depends on the earlier runs. The
// chooser therefore repeats the choices of the cycle in order. For each run, it does these steps:
//   1. It picks the partition with the best rank.
//   2. For a fault of a rack, it chooses the zone that fails.
//   3. It finds the topics that the fault affects, and remembers them and the partition for the later runs.
//
// The "location" of a partition is what fails: the broker that leads it or, for a fault of a rack, that broker's rack.
// The leader of a partition of an internal topic is a coordinator. A coordinator is "due" if the run should make it
// fail. A zone is a rack, and it is "critical" if the quorum, a group or a partition cannot work without it.
#include "sim/advice/review/leader_choice.hpp"

#include <algorithm>
#include <compare>
#include <cstdint>
#include <map>
#include <vector>

#include "sim/advice/review/fault_timing.hpp"
#include "sim/advice/review/zone_outage.hpp"

namespace kafkasim::sim {
namespace {

class FaultLeaderChooser {
 public:
  FaultLeaderChooser(const Design& design, const ReviewFault& fault, std::span<const Baseline> cycle)
      : design_{design}, fault_{fault}, cycle_{cycle}, requested_work_{cycle.back().work} {}

  /// The caller passes the runs of the cycle in order, beginning with 0.
  std::optional<ChosenLeader> choose(std::size_t run) {
    const ObservedWork* partition = best_partition(run);
    if (partition == nullptr) return std::nullopt;
    ChosenLeader chosen{.partition = partition, .begin = fault_begin_for(design_, fault_, *partition, run).value()};
    if (fails_rack()) chosen.zone = failing_zone(*partition, run);
    chosen.affected_topics = affected_topics(chosen, run);
    remember(chosen, run);
    return chosen;
  }

 private:
  /// The partition with the lowest rank is picked. The members are compared in order, and false is lower than true.
  struct Rank {
    bool adds_no_topic = false;  // its topic is internal, or an earlier run has affected that topic
    bool is_outside_critical_zones = false;
    bool is_apart_from_due_coordinators = false;
    bool is_internal = false;
    // These counts make the runs take each topic, location and partition in turn.
    std::size_t picks_of_topic = 0, picks_of_location = 0, picks_of_partition = 0;
    // These amounts are negated, so that the busiest location and partition come first.
    std::int64_t negated_records_of_location = 0, negated_records = 0;

    auto operator<=>(const Rank&) const = default;
  };

  /// What the ranks of one run need to know about the locations.
  struct Locations {
    std::set<std::string> critical_zones{};         // empty unless a rack fails
    std::set<std::string> with_due_coordinator{};   // the locations for which is_due_coordinator() holds
    std::map<std::string, std::int64_t> records{};  // of each location, without those of internal topics
  };

  // A record that comes this soon after the begin still finds the failed broker as its leader.
  static constexpr Duration kShortestFailover = 5s;

  bool fails_rack() const { return fault_.meets == ReviewFault::Subject::rack; }

  // Whether the run is the last one that a row has by default.
  bool is_last_default_run(std::size_t run) const { return run + 1 == design_.default_seed_count; }

  const std::string& location_of(const ObservedWork& partition) const {
    return fails_rack() ? partition.leader_rack : partition.leader;
  }

  // Whether this run should target the leader of this internal partition. The last run does so if no earlier run has
  // targeted a coordinator of that topic. Each run does so if the partition has one replica, despite several brokers.
  // A fault that needs followers never targets a coordinator.
  bool is_due_coordinator(const ObservedWork& partition, std::size_t run) const {
    if (fault_.has_need(ReviewFault::Need::replicas)) return false;
    const bool is_last_chance = is_last_default_run(run) && !picked_names_.contains(partition.owner);
    const bool lacks_followers = partition.replicas.size() == 1 && design_.scenario->cluster.brokers > 1;
    return is_last_chance || lacks_followers;
  }

  Locations locations_in(std::size_t run) const {
    const ObservedRun& work = cycle_[run].work;
    Locations locations;
    if (fails_rack()) locations.critical_zones = critical_zones(*design_.scenario, work);
    for (const ObservedWork& partition : work.partitions) {
      const std::string& location = location_of(partition);
      locations.records[location] += partition.is_internal() ? 0 : partition.records_or_batches;
      if (partition.is_internal() && is_due_coordinator(partition, run))
        locations.with_due_coordinator.insert(location);
    }
    return locations;
  }

  bool is_candidate(const ObservedWork& partition, std::size_t run, const Locations& locations) const {
    if (!fault_begin_for(design_, fault_, partition, run)) return false;
    if (!has_replicas_for_fault(partition, fault_)) return false;
    return !partition.is_internal() || locations.with_due_coordinator.contains(location_of(partition));
  }

  Rank rank_of(const ObservedWork& partition, const Locations& locations) const {
    const std::string& location = location_of(partition);
    return {.adds_no_topic = partition.is_internal() || topics_affected_so_far_.contains(partition.owner),
            .is_outside_critical_zones = !locations.critical_zones.contains(location),
            .is_apart_from_due_coordinators = !locations.with_due_coordinator.contains(location),
            .is_internal = partition.is_internal(),
            .picks_of_topic = picked_names_.count(partition.owner),
            .picks_of_location = picked_locations_.count(location),
            .picks_of_partition = picked_names_.count(partition.name),
            .negated_records_of_location = -locations.records.at(location),
            .negated_records = -partition.records_or_batches};
  }

  // Returns null if the run has no candidate.
  const ObservedWork* best_partition(std::size_t run) const {
    const Locations locations = locations_in(run);
    const ObservedWork* best = nullptr;
    for (const ObservedWork& partition : cycle_[run].work.partitions) {
      if (!is_candidate(partition, run, locations)) continue;
      if (best == nullptr || rank_of(partition, locations) < rank_of(*best, locations)) best = &partition;
    }
    return best;
  }

  // A critical zone may lead no partition, so such a zone can fail instead of the rack of the target's leader.
  std::string failing_zone(const ObservedWork& target, std::size_t run) const {
    // After the first run, a topic that no run has affected needs a zone with a replica of the target.
    const bool needs_replica_of_target = run > 0 && !topics_affected_so_far_.contains(target.owner);
    std::vector<std::string> zones;
    for (const std::string& zone : critical_zones(*design_.scenario, cycle_[run].work)) {
      // A zone with only voters gets the last run, so that the other runs are left for the zones of the brokers.
      if (has_only_voters(requested_work_, zone) && !is_last_default_run(run)) continue;
      if (needs_replica_of_target && !has_replica_in(requested_work_, target, zone)) continue;
      zones.push_back(zone);
    }
    return zones.empty() ? target.leader_rack : zones[run % zones.size()];
  }

  // A fault with a backlog shuts the target's followers down before its leader fails. It does the same to each
  // partition whose only remaining replica is on that leader.
  bool loses_last_replica(const ObservedWork& partition, const ChosenLeader& chosen) const {
    const ObservedWork& target = *chosen.partition;
    const bool has_one_replica_left =
        partition.replicas.contains(target.leader) && std::ranges::includes(target.replicas, partition.replicas);
    if (!has_one_replica_left) return false;
    // The partition must get a record while it has that one replica. If a paused group writes the partition, a record
    // in the second half of the group's backlog counts.
    if (const std::optional<Duration> backlog_end = writer_backlog_end(design_, fault_, partition)) {
      const Instant end = chosen.begin + *backlog_end;
      return partition.has_moment_between(end - kWriterBacklog / 2, end);
    }
    return partition.has_moment_between(chosen.begin + *fault_.backlog, chosen.begin + fault_.after);
  }

  // Whether the fault affects the partition while the partition has a record.
  bool is_affected(const ObservedWork& partition, const ChosenLeader& chosen) const {
    const bool has_record_before_failover =
        partition.has_moment_between(chosen.begin, chosen.begin + kShortestFailover);
    const bool zone_fails = !chosen.zone.empty();
    if (zone_fails) return has_replica_in(requested_work_, partition, chosen.zone) && has_record_before_failover;
    if (&partition == chosen.partition) return true;
    if (fault_.backlog) return loses_last_replica(partition, chosen);
    return partition.leader == chosen.partition->leader && has_record_before_failover;
  }

  std::set<std::string> affected_topics(const ChosenLeader& chosen, std::size_t run) const {
    std::set<std::string> topics;
    for (const ObservedWork& partition : cycle_[run].work.partitions)
      if (is_affected(partition, chosen)) topics.insert(partition.owner);
    return topics;
  }

  void remember(const ChosenLeader& chosen, std::size_t run) {
    const ObservedWork& target = *chosen.partition;
    picked_names_.insert(target.owner);
    picked_names_.insert(target.name);
    picked_locations_.insert(location_of(target));
    // The coordinators at the target's location fail too, so their topics count as picked.
    for (const ObservedWork& partition : cycle_[run].work.partitions)
      if (partition.is_internal() && location_of(partition) == location_of(target))
        picked_names_.insert(partition.owner);
    topics_affected_so_far_.insert_range(chosen.affected_topics);
  }

  const Design& design_;
  const ReviewFault& fault_;
  std::span<const Baseline> cycle_;
  const ObservedRun& requested_work_;  // of the run whose choice is returned, which is the last one in `cycle_`

  // The choices of the earlier runs:
  std::multiset<std::string> picked_names_;  // of topics and of partitions
  std::multiset<std::string> picked_locations_;
  std::set<std::string> topics_affected_so_far_;
};

}  // namespace

bool has_replicas_for_fault(const ObservedWork& partition, const ReviewFault& fault) {
  return !fault.has_need(ReviewFault::Need::replicas) || partition.replicas.size() > 1;
}

std::optional<ChosenLeader> choose_fault_leader(const Design& design, const ReviewFault& fault,
                                                std::span<const Baseline> cycle) {
  FaultLeaderChooser chooser{design, fault, cycle};
  const std::size_t this_run = cycle.size() - 1;
  for (std::size_t earlier_run = 0; earlier_run < this_run; ++earlier_run) chooser.choose(earlier_run);
  return chooser.choose(this_run);
}

}  // namespace kafkasim::sim
