#include "sim/advice/review/target_choice.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "sim/advice/review/zone_outage.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The begins of three runs lie at different phases of the heartbeats (2 s, 3 s) and of the automatic commits (5 s).
constexpr Duration kBeginDistance = 1700ms;
constexpr std::size_t kBeginCount = 3;
// A rate that is doubled for 20 s adds no record if the sends are farther apart.
constexpr Duration kMaxIntervalToDouble = 20s;
// A record that comes this soon after the begin still finds the failed broker as its leader.
constexpr Duration kShortestFailover = 5s;

bool is_coordinator_topic(const std::string& topic) { return topic.starts_with("__"); }

class TargetChooser {
 public:
  TargetChooser(const Design& design, const ReviewFault& fault, std::span<const Baseline> cycle)
      : design_{design}, fault_{fault}, cycle_{cycle}, work_{cycle.back().work} {}

  FaultTargets choose() {
    chosen_.plan.not_applicable = missing_part();
    if (!chosen_.plan.not_applicable.empty()) return chosen_;
    switch (fault_.meets) {
      case ReviewFault::Subject::leader:
      case ReviewFault::Subject::rack:
        add_leader();
        break;
      case ReviewFault::Subject::member:
        for (const std::string& group : work_.groups) add_member(group);
        break;
      case ReviewFault::Subject::producer:
        add_producers();
        break;
    }
    if (!chosen_.targets.empty() || !chosen_.plan.untested.empty()) chosen_.plan.not_applicable.clear();
    return chosen_;
  }

 private:
  using Picks = std::map<std::string, int>;  // how often the earlier runs had each topic, machine or partition

  bool needs(const char* part) const { return std::ranges::contains(fault_.needs, part); }

  // The reason why the design cannot have this fault, or "".
  std::string missing_part() const {
    const ClusterSpec& cluster = design_.scenario->cluster;
    if (fault_.is_removed) return "the scenario removes it";
    if (needs("brokers") && cluster.brokers < 2) return "the cluster has one broker";
    if (needs("quorum") && cluster.controllers < 2 && cluster.zookeeper == 0) return "the cluster has one controller";
    if (needs("racks") && cluster.racks.empty()) return "the brokers have no racks";
    if (fault_.meets == ReviewFault::Subject::member && work_.groups.empty()) return "there is no group or pipeline";
    const auto is_replicated = [](const ObservedWork& partition) {
      return partition.replicas.size() > 1 && !is_coordinator_topic(partition.owner);
    };
    const bool has_records = std::ranges::any_of(
        work_.partitions, [](const ObservedWork& work) { return !is_coordinator_topic(work.owner); });
    if (needs("replicas") && has_records && std::ranges::none_of(work_.partitions, is_replicated))
      return "each partition has one replica";
    return "";
  }

  void note_untested(std::string reason) {
    if (chosen_.plan.untested.empty()) chosen_.plan.untested = std::move(reason);
  }

  // With a backlog, a group writes those records under the fault that it would have written before the begin.
  int depth_of(const ObservedWork& work) const {
    const auto found = design_.writers.of_topics.find(work.owner);
    return fault_.backlog && found != design_.writers.of_topics.end() ? found->second : 0;
  }

  // The begin with which the fault meets a record of this work in that run of the cycle.
  std::optional<Instant> begin_for(const ObservedWork& work, std::size_t run) const {
    const Instant earliest = design_.begin + kBeginDistance * static_cast<std::int64_t>(run % kBeginCount);
    const int depth = depth_of(work);
    const Duration offset = depth == 0 ? fault_.after : kWriterBacklog * (1 - depth) - kWriterBacklog / 4;
    const std::optional<Instant> moment = work.first_moment(earliest + offset);
    return moment ? std::optional{*moment - offset} : std::nullopt;
  }

  // A broker or a rack.
  const std::string& machine_of(const ObservedWork& partition) const {
    return fault_.meets == ReviewFault::Subject::rack ? partition.rack : partition.broker;
  }

  bool can_affect(const ObservedWork& partition) const { return !needs("replicas") || partition.replicas.size() > 1; }

  // Whether the fault of `target`, or of the zone, does the same to another partition while that has a record.
  bool also_affects(const ObservedWork& target, const std::string& zone, Instant begin,
                    const ObservedWork& partition) const {
    const auto has_record = [&](Duration from, Duration to) {
      return partition.first_moment(begin + from).value_or(kNever) <= begin + to;
    };
    if (!zone.empty()) return has_replica_in(work_, partition, zone) && has_record({}, kShortestFailover);
    if (!fault_.backlog) return partition.broker == target.broker && has_record({}, kShortestFailover);
    // Its other replicas shut down too, so the target's leader becomes its last one.
    const bool has_one_replica_left =
        partition.replicas.contains(target.broker) && std::ranges::includes(target.replicas, partition.replicas);
    const int depth = depth_of(partition);
    const Duration end_of_backlog = kWriterBacklog * (1 - depth);
    return has_one_replica_left && (depth == 0 ? has_record(*fault_.backlog, fault_.after)
                                               : has_record(end_of_backlog - kWriterBacklog / 2, end_of_backlog));
  }

  std::set<std::string> topics_affected_with(const ObservedWork& target, const std::string& zone,
                                             std::size_t run) const {
    std::set<std::string> topics;
    const Instant begin = begin_for(target, run).value_or(kStart);
    for (const ObservedWork& partition : cycle_[run].work.partitions)
      if (also_affects(target, zone, begin, partition) || (zone.empty() && &partition == &target))
        topics.insert(partition.owner);
    return topics;
  }

  // A topic that no run has affected comes first, and then a zone that the design depends on. After that, the runs take
  // each topic and each machine in turn. The last run targets a coordinator if none has so far, and each run does if a
  // coordinator has no other replica.
  const ObservedWork* pick_partition(std::size_t run, Picks& picks, const std::set<std::string>& affected) const {
    const std::vector<ObservedWork>& partitions = cycle_[run].work.partitions;
    std::set<std::string> coordinators, critical;
    if (fault_.meets == ReviewFault::Subject::rack) critical = critical_zones(*design_.scenario, cycle_[run].work);
    std::map<std::string, std::int64_t> load;
    for (const ObservedWork& partition : partitions) {
      const bool is_due = run + 1 == design_.seeds && picks[partition.owner] == 0;
      const bool is_alone = partition.replicas.size() == 1 && design_.scenario->cluster.brokers > 1;
      if (!is_coordinator_topic(partition.owner))
        load[machine_of(partition)] += partition.records;
      else if ((is_due || is_alone) && !needs("replicas"))
        coordinators.insert(machine_of(partition));
    }
    const auto rank = [&](const ObservedWork& partition) {
      const std::string& machine = machine_of(partition);
      const bool is_internal = is_coordinator_topic(partition.owner);
      return std::tuple{is_internal || affected.contains(partition.owner),
                        !critical.contains(machine),
                        !coordinators.contains(machine),
                        is_internal,
                        picks[partition.owner],
                        picks["on " + machine],
                        picks[partition.name],
                        -load[machine],
                        -partition.records};
    };
    const ObservedWork* best = nullptr;
    for (const ObservedWork& partition : partitions) {
      if (!begin_for(partition, run) || !can_affect(partition)) continue;
      if (is_coordinator_topic(partition.owner) && !coordinators.contains(machine_of(partition))) continue;
      if (best == nullptr || rank(partition) < rank(*best)) best = &partition;
    }
    if (best == nullptr) return nullptr;
    for (const std::string& key : {best->owner, "on " + machine_of(*best), best->name}) ++picks[key];
    for (const ObservedWork& partition : partitions)
      if (is_coordinator_topic(partition.owner) && machine_of(partition) == machine_of(*best)) ++picks[partition.owner];
    return best;
  }

  // A zone that the design depends on may lead no partition. It fails instead of the target's zone, unless the run
  // is needed for the target's topic. A zone that has only voters leaves the other runs to the zones of the brokers.
  std::string failing_zone(const ObservedWork& target, std::size_t run, const std::set<std::string>& affected) const {
    if (fault_.meets != ReviewFault::Subject::rack) return "";
    const std::set<std::string> critical = critical_zones(*design_.scenario, cycle_[run].work);
    std::vector<std::string> zones;
    for (const std::string& zone : critical) {
      const bool is_due = !has_only_voters(work_, zone) || run + 1 == design_.seeds;
      if (is_due && (affected.contains(target.owner) || has_replica_in(work_, target, zone) || run == 0))
        zones.push_back(zone);
    }
    return zones.empty() ? target.rack : zones[run % zones.size()];
  }

  Node zone_machines(const std::string& rack) {
    const ZoneOutage outage = zone_outage(design_.scenario->cluster, work_, rack, cycle_.size() - 1);
    chosen_.plan.assumption = outage.assumption;
    Node machines;
    machines.kind = Node::Kind::list;
    for (const std::string& machine : outage.machines) machines.items.push_back(scalar_node(machine));
    return machines;
  }

  void add_leader() {
    Picks picks;
    std::set<std::string> affected;
    const ObservedWork* partition = nullptr;
    std::string zone;
    for (std::size_t run = 0; run < cycle_.size(); ++run) {
      partition = pick_partition(run, picks, affected);
      if (partition == nullptr) continue;
      zone = failing_zone(*partition, run, affected);
      affected.merge(topics_affected_with(*partition, zone, run));
    }
    const std::optional<Instant> begin = partition ? begin_for(*partition, cycle_.size() - 1) : std::nullopt;
    if (!begin) return note_untested("no leader got a record");
    chosen_.plan.affected_topics = topics_affected_with(*partition, zone, cycle_.size() - 1);
    for (const ObservedWork& other : work_.partitions)
      if (fault_.can_spare_topics && !is_coordinator_topic(other.owner) && can_affect(other))
        chosen_.plan.topics.insert(other.owner);
    // A scenario can name a coordinator's partition only if it declares that topic.
    const std::string leader =
        is_coordinator_topic(partition->owner) ? partition->broker : "leader of " + partition->name;
    std::map<std::string, Node> words{{"$leader", scalar_node(leader)},
                                      {"$followers", scalar_node("followers of " + partition->name)}};
    if (fault_.meets == ReviewFault::Subject::rack) words["$zone"] = zone_machines(zone);
    chosen_.targets.push_back({*begin, std::move(words), partition});
  }

  const ObservedWork* pick_instance(std::vector<ObservedWork> ObservedRun::*list, const std::string& client) const {
    Picks picks;
    const ObservedWork* best = nullptr;
    const auto rank = [&](const ObservedWork& work) {
      return std::tuple{picks[std::to_string(work.application)] > 0, picks[work.name], -work.records};
    };
    for (std::size_t run = 0; run < cycle_.size(); ++run) {
      best = nullptr;
      for (const ObservedWork& work : cycle_[run].work.*list)
        if (work.owner == client && begin_for(work, run) && (best == nullptr || rank(work) < rank(*best))) best = &work;
      if (best == nullptr) continue;
      ++picks[best->name];
      ++picks[std::to_string(best->application)];
    }
    return best;
  }

  void add_target(const ObservedWork& work, std::map<std::string, Node> words) {
    const std::optional<Instant> begin = begin_for(work, cycle_.size() - 1);
    INVARIANT(begin.has_value(), "a chosen target has a record");
    chosen_.targets.push_back({*begin, std::move(words), &work});
  }

  void add_member(const std::string& group) {
    const ObservedWork* member = pick_instance(&ObservedRun::members, group);
    if (member == nullptr) return note_untested("no member of " + group + " got a record");
    if (needs("process") && member->process == Duration{})
      return note_untested(group + " has no processing time; set its key process");
    add_target(*member, {{"$group", scalar_node(group)},
                         {"$member", scalar_node(member->name)},
                         {"$slow_process", seconds_node(member->process * 10)},
                         {"$stalled_process", seconds_node(std::max<Duration>(1s, member->process * 2))}});
    std::set<int> applications{member->application};
    for (const ObservedWork& other : work_.members) {
      const std::optional<Instant> begin = other.owner == group ? begin_for(other, cycle_.size() - 1) : std::nullopt;
      if (begin && applications.insert(other.application).second)
        chosen_.other_members.push_back({*begin, {{"$member", scalar_node(other.name)}}, &other});
    }
  }

  void add_producers() {
    std::set<std::string> done;
    chosen_.plan.not_applicable =
        needs("rate") ? "no producer has a fixed rate" : "no producer waits for acknowledgements";
    for (const ProducerSpec& spec : design_.traffic.producers) {
      const std::string name = without_instance(spec.name), rate = rate_text(spec.rate, 2);
      const bool is_active = !spec.pipeline.empty() || (spec.rate.kind != RateSpec::Kind::none && !spec.manual_start);
      if (!is_active || (needs("rate") && rate.empty()) || (needs("acks") && spec.config.acks == Acks::none)) continue;
      if (!done.insert(name).second) continue;
      const ObservedWork* instance = pick_instance(&ObservedRun::producers, name);
      if (instance == nullptr)
        note_untested(name + " sent no record");
      else if (needs("rate") && send_interval(spec) - spec.rate.off >= kMaxIntervalToDouble)
        note_untested(name + " sends too rarely for this fault");
      else
        add_target(*instance, {{"$producer", scalar_node(name)}, {"$double_rate", scalar_node(rate)}});
    }
  }

  const Design& design_;
  const ReviewFault& fault_;
  std::span<const Baseline> cycle_;
  const ObservedRun& work_;
  FaultTargets chosen_;
};

}  // namespace

FaultTargets choose_fault_targets(const Design& design, const ReviewFault& fault, std::span<const Baseline> cycle) {
  return TargetChooser{design, fault, cycle}.choose();
}

}  // namespace kafkasim::sim
