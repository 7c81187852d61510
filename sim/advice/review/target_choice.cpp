// The chooser first checks that the design can have the fault. It then adds the targets of the kind that
// ReviewFault::meets names, each with the values of its placeholders. An "instance" is one member of a group, or one
// instance of a producer.
#include "sim/advice/review/target_choice.hpp"

#include <algorithm>
#include <compare>
#include <cstdint>
#include <optional>
#include <set>
#include <utility>

#include "sim/advice/review/fault_timing.hpp"
#include "sim/advice/review/leader_choice.hpp"
#include "sim/advice/review/zone_outage.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

class TargetChooser {
 public:
  TargetChooser(const Design& design, const ReviewFault& fault, std::span<const Baseline> cycle)
      : design_{design}, fault_{fault}, cycle_{cycle}, this_run_{cycle.size() - 1}, work_{cycle.back().work} {}

  FaultTargets choose() {
    if (const std::optional<std::string> reason = why_not_applicable()) {
      chosen_.plan.not_applicable = *reason;
      return chosen_;
    }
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
    return chosen_;
  }

 private:
  using Need = ReviewFault::Need;
  /// Either ObservedRun::members or ObservedRun::producers.
  using InstanceList = std::vector<ObservedWork> ObservedRun::*;

  /// The instance with the lowest rank is picked. The members are compared in order, and false is lower than true.
  struct InstanceRank {
    bool was_application_picked = false;
    std::size_t picks = 0;             // how many earlier runs have picked the instance
    std::int64_t negated_records = 0;  // so that the busiest instance comes first

    auto operator<=>(const InstanceRank&) const = default;
  };

  std::optional<std::string> why_not_applicable() const {
    const ClusterSpec& cluster = design_.scenario->cluster;
    const bool has_one_controller = cluster.controllers < 2 && cluster.zookeeper == 0;
    if (fault_.is_removed) return "the scenario removes it";
    if (fault_.has_need(Need::brokers) && cluster.brokers < 2) return "the cluster has one broker";
    if (fault_.has_need(Need::quorum) && has_one_controller) return "the cluster has one controller";
    if (fault_.has_need(Need::racks) && cluster.racks.empty()) return "the brokers have no racks";
    if (fault_.meets == ReviewFault::Subject::member && work_.groups.empty()) return "there is no group or pipeline";
    if (fault_.has_need(Need::replicas) && has_only_unreplicated_records()) return "each partition has one replica";
    return std::nullopt;
  }

  // Whether the design's own topics have records, but only in partitions with one replica.
  bool has_only_unreplicated_records() const {
    bool has_records = false;
    for (const ObservedWork& partition : work_.partitions) {
      if (partition.is_internal()) continue;
      if (partition.replicas.size() > 1) return false;
      has_records = true;
    }
    return has_records;
  }

  // The plan keeps the first reason.
  void note_untested(std::string reason) {
    if (chosen_.plan.untested.empty()) chosen_.plan.untested = std::move(reason);
  }

  void add_leader() {
    const std::optional<ChosenLeader> leader = choose_fault_leader(design_, fault_, cycle_);
    if (!leader) return note_untested("no leader got a record");
    chosen_.plan.affected_topics = leader->affected_topics;
    if (fault_.may_miss_topics) chosen_.plan.topics_to_affect = topics_to_affect();

    const ObservedWork& partition = *leader->partition;
    // A scenario can name a partition of an internal topic only if it declares that topic.
    const std::string leader_text = partition.is_internal() ? partition.leader : "leader of " + partition.name;
    FaultTarget target{.begin = leader->begin, .work = &partition};
    target.placeholders["$leader"] = scalar_node(leader_text);
    target.placeholders["$followers"] = scalar_node("followers of " + partition.name);
    if (fault_.meets == ReviewFault::Subject::rack) {
      const ZoneOutage outage = zone_outage(design_.scenario->cluster, work_, leader->zone, this_run_);
      target.placeholders["$zone"] = list_of(outage.machines);
      chosen_.plan.assumption = outage.assumption;
    }
    chosen_.targets.push_back(std::move(target));
  }

  // The topics that the runs of the row must affect together.
  std::set<std::string> topics_to_affect() const {
    std::set<std::string> topics;
    for (const ObservedWork& partition : work_.partitions)
      if (!partition.is_internal() && has_replicas_for_fault(partition, fault_)) topics.insert(partition.owner);
    return topics;
  }

  static Node list_of(const std::vector<std::string>& names) {
    Node list;
    list.kind = Node::Kind::list;
    for (const std::string& name : names) list.items.push_back(scalar_node(name));
    return list;
  }

  // Picks a member of the group `client`, or an instance of the producer `client`. The pick depends on those of the
  // earlier runs of the cycle, so the function repeats those picks. Returns null if no instance has a record in
  // this run.
  const ObservedWork* pick_instance(InstanceList instances, const std::string& client) const {
    std::multiset<std::string> picked_instances;
    std::set<int> picked_applications;
    const auto rank_of = [&](const ObservedWork& instance) {
      return InstanceRank{.was_application_picked = picked_applications.contains(instance.application),
                          .picks = picked_instances.count(instance.name),
                          .negated_records = -instance.records_or_batches};
    };
    const auto best_in = [&](std::size_t run) {
      const ObservedWork* best = nullptr;
      for (const ObservedWork& instance : cycle_[run].work.*instances) {
        if (instance.owner != client || !fault_begin_for(design_, fault_, instance, run)) continue;
        if (best == nullptr || rank_of(instance) < rank_of(*best)) best = &instance;
      }
      return best;
    };
    for (std::size_t earlier_run = 0; earlier_run < this_run_; ++earlier_run) {
      const ObservedWork* picked = best_in(earlier_run);
      if (picked == nullptr) continue;
      picked_instances.insert(picked->name);
      picked_applications.insert(picked->application);
    }
    return best_in(this_run_);
  }

  void add_instance_target(const ObservedWork& instance, std::map<std::string, Node> placeholders) {
    const std::optional<Instant> begin = fault_begin_for(design_, fault_, instance, this_run_);
    INVARIANT(begin.has_value(), "a chosen target has a record");
    chosen_.targets.push_back({.begin = *begin, .placeholders = std::move(placeholders), .work = &instance});
  }

  void add_member(const std::string& group) {
    // The labels and the first comment of standard-faults.yml state these amounts.
    constexpr int kSlowFactor = 10, kStalledFactor = 2;
    constexpr Duration kLeastStalledTime = 1s;

    const ObservedWork* member = pick_instance(&ObservedRun::members, group);
    if (member == nullptr) return note_untested("no member of " + group + " got a record");
    // A plan has the values of the full size.
    const Duration usual_time = member->mean_processing_time / cycle_.back().run.scale.factor_of_client(group);
    if (fault_.has_need(Need::process) && usual_time == Duration{})
      return note_untested(group + " has no processing time; set its key process");
    const Duration stalled_time = std::max<Duration>(kLeastStalledTime, usual_time * kStalledFactor);
    add_instance_target(*member, {{"$group", scalar_node(group)},
                                  {"$member", scalar_node(member->name)},
                                  {"$slow_process", seconds_node(usual_time * kSlowFactor)},
                                  {"$stalled_process", seconds_node(stalled_time)}});
    add_members_of_other_applications(*member);
  }

  void add_members_of_other_applications(const ObservedWork& target) {
    std::set<int> covered_applications{target.application};
    for (const ObservedWork& member : work_.members) {
      if (member.owner != target.owner || covered_applications.contains(member.application)) continue;
      const std::optional<Instant> begin = fault_begin_for(design_, fault_, member, this_run_);
      if (!begin) continue;
      covered_applications.insert(member.application);
      chosen_.other_members.push_back(
          {.begin = *begin, .placeholders = {{"$member", scalar_node(member.name)}}, .work = &member});
    }
  }

  // The text is empty if the producer's rate is not fixed.
  static std::string doubled_rate(const ProducerSpec& producer) { return scenario_rate_text(producer.rate, 2); }

  bool applies_to(const ProducerSpec& producer) const {
    const bool sends_by_itself = producer.rate.kind != RateSpec::Kind::none && !producer.manual_start;
    const bool sends_for_pipeline = !producer.pipeline.empty();
    if (!sends_by_itself && !sends_for_pipeline) return false;
    if (fault_.has_need(Need::rate) && doubled_rate(producer).empty()) return false;
    if (fault_.has_need(Need::acks) && producer.config.acks == Acks::none) return false;
    return true;
  }

  void add_producers() {
    std::set<std::string> names;  // the traffic has an entry for each instance, and a producer gets one target
    for (const ProducerSpec& producer : design_.traffic.producers) {
      const std::string name = without_instance(producer.name);
      if (!applies_to(producer) || names.contains(name)) continue;
      names.insert(name);
      add_producer(name, producer);
    }
    if (names.empty())
      chosen_.plan.not_applicable =
          fault_.has_need(Need::rate) ? "no producer has a fixed rate" : "no producer waits for acknowledgements";
  }

  void add_producer(const std::string& name, const ProducerSpec& producer) {
    // A rate that is doubled for 20 s adds no record if the sends are farther apart.
    constexpr Duration kMaxIntervalToDouble = 20s;

    const ObservedWork* instance = pick_instance(&ObservedRun::producers, name);
    if (instance == nullptr) return note_untested(name + " sent no record");
    if (fault_.has_need(Need::rate)) {
      const Duration interval_while_sending = send_interval(producer) - producer.rate.off;
      if (interval_while_sending >= kMaxIntervalToDouble)
        return note_untested(name + " sends too rarely for this fault");
    }
    add_instance_target(*instance,
                        {{"$producer", scalar_node(name)}, {"$double_rate", scalar_node(doubled_rate(producer))}});
  }

  const Design& design_;
  const ReviewFault& fault_;
  std::span<const Baseline> cycle_;
  std::size_t this_run_;     // the index in `cycle_`
  const ObservedRun& work_;  // of this run's baseline
  FaultTargets chosen_;
};

}  // namespace

FaultTargets choose_fault_targets(const Design& design, const ReviewFault& fault, std::span<const Baseline> cycle) {
  return TargetChooser{design, fault, cycle}.choose();
}

}  // namespace kafkasim::sim
