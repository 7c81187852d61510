#include "sim/state/described_group.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/stable_order.hpp"
#include "core/group/coordinator.hpp"
#include "core/replication/partition.hpp"
#include "sim/common/text/message.hpp"
#include "sim/run/check/burrow.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/progress/group_view.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/view.hpp"
#include "sim/state/beliefs.hpp"

namespace kafkasim::sim {
namespace {

// The ids of the scenario's groups, and of the groups that the real applications of a recorded run use.
std::map<std::string, GroupId> group_ids(const View& view) {
  std::map<std::string, GroupId> ids;
  if (const OutsideHistory* outside = view.outside()) {
    for (const auto& [id, outline] : outside->outlines) ids[view.names().group(id)] = id;
    for (const auto& [id, group] : outside->groups) ids[view.names().group(id)] = id;
  }
  for (const GroupSpec& group : view.scenario().consumers) ids[group.name] = view.group(group.name);
  return ids;
}

class Describer {
 public:
  Describer(const View& view, const std::string& group) : view_{view}, id_{group_ids(view).at(group)} {
    description_.at = view.now();
    description_.name = group;
  }

  DescribedGroup describe() {
    find_coordinator();
    if (const GroupHistory* history = view_.history().group(description_.name))
      if (const auto status = burrow_status(view_.history(), *history, view_.now()))
        description_.burrow = std::string{name(*status)};
    const core::GroupCoordinator* coordinator = view_.coordinator(id_);
    const auto group = coordinator == nullptr ? std::nullopt : coordinator->describe(view_.current_id(id_));
    if (coordinator != nullptr && !coordinator_reachable_)
      description_.remark = say("state.group.unreachable", {{"broker", description_.coordinator}});
    else if (coordinator == nullptr || !has_loaded(*coordinator))
      description_.remark = say("state.group.no-coordinator");
    else if (!group || group->state == GroupStateChanged::State::dead)
      description_.remark = say("state.group.unknown", {{"group", description_.name}});
    else
      describe(*group, coordinator->committed(view_.current_id(id_)));
    return std::move(description_);
  }

 private:
  bool has_loaded(const core::GroupCoordinator& coordinator) const {
    const std::int32_t shard = view_.offsets_partition(id_).partition;
    return coordinator.leads(shard) && !coordinator.loading(shard);
  }

  void find_coordinator() {
    const TopicId offsets = view_.names().offsets_topic;
    const std::int32_t count = view_.metadata().partition_count(offsets);
    if (count == 0) return;
    const PartitionRegistration* registration =
        view_.served_partition({offsets, core::GroupCoordinator::partition_for(description_.name, count)});
    if (registration == nullptr || !registration->leader.known()) return;
    description_.coordinator = "broker " + std::to_string(registration->leader.value());
    const Host* host = view_.broker_host(registration->leader);
    coordinator_reachable_ = host == nullptr || (!host->frozen && !is_cut_off(view_, *host));
  }

  void describe(const core::GroupDescription& group, const core::CommittedOffsets& committed) {
    description_.state = state_name(group.state);
    description_.consumer_protocol = group.type == GroupType::consumer;
    description_.epoch = group.epoch;
    description_.assignment_epoch = group.assignment_epoch;
    if (group.state == GroupStateChanged::State::stable || description_.consumer_protocol)
      description_.assignor = group.assignor;
    if (group.state == GroupStateChanged::State::empty)
      description_.remark = say("state.group.empty", {{"group", description_.name}});
    else if (is_rebalancing(group.state))
      description_.remark = say("state.group.rebalancing", {{"group", description_.name}});

    // During a classic rebalance, the coordinator reports the previous assignment. A consumer group omits the
    // partitions that are pending revocation.
    std::vector<std::pair<const core::MemberDescription*, Assignment>> members;
    for (const core::MemberDescription& member : group.member_descriptions)
      members.emplace_back(&member, member.assigned);
    for (auto& [member, owned] : members) add_member(*member, owned);
    stable_order(members, [](const auto& a, const auto& b) { return a.second.size() > b.second.size(); });
    std::vector<TopicPartition> assigned;
    for (auto& [member, owned] : members) {
      sort_by_name(owned);
      for (const TopicPartition tp : owned) add_partition(tp, committed, member);
      assigned.append_range(owned);
    }
    std::vector<TopicPartition> others;
    for (const auto& [tp, offset] : committed)
      if (!std::ranges::contains(assigned, tp)) others.push_back(tp);
    sort_by_name(others);
    for (const TopicPartition tp : others) add_partition(tp, committed, nullptr);
  }

  void sort_by_name(std::vector<TopicPartition>& partitions) const {
    stable_order(partitions, [this](TopicPartition a, TopicPartition b) {
      return std::pair{view_.names().topic(a.topic), a.partition} <
             std::pair{view_.names().topic(b.topic), b.partition};
    });
  }

  void add_member(const core::MemberDescription& member, std::vector<TopicPartition> owned) {
    DescribedMember described{member.id, member.instance_id, member.listed_client, member.listed_client, {}};
    sort_by_name(owned);
    for (const TopicPartition tp : owned) described.partitions.push_back(view_.names().name(tp));
    described.epoch = member.epoch;
    described.upgraded = member.protocol == GroupType::consumer;
    Assignment target = member.target;
    sort_by_name(target);
    for (const TopicPartition tp : target) described.target.push_back(view_.names().name(tp));
    description_.members.push_back(std::move(described));
  }

  // `member` is null if the partition has no owner.
  void add_partition(TopicPartition tp, const core::CommittedOffsets& committed,
                     const core::MemberDescription* member) {
    DescribedPartition row;
    row.topic = view_.names().topic(tp.topic);
    row.partition = tp.partition;
    if (const auto it = committed.find(tp); it != committed.end()) row.committed = it->second.offset.value();
    if (const core::Partition* leader = view_.leader_replica(tp)) row.log_end = leader->high_watermark().value();
    if (member != nullptr) {
      row.member = member->id;
      row.host = row.client = member->listed_client;
    }
    if (const GroupHistory* history = view_.history().group(description_.name))
      row.burrow = std::string{name(burrow_status(view_.history(), *history, tp, view_.now()))};
    description_.partitions.push_back(std::move(row));
  }

  const View& view_;
  GroupId id_;
  DescribedGroup description_;
  bool coordinator_reachable_ = true;
};

// Describes the group just before the first event after the given time.
class GroupObserver : public EventObserver {
 public:
  GroupObserver(Instant at, const std::string& group) : at_{at}, group_{group} {}

  void executing(const World& world, std::uint64_t, const Event& event) override {
    if (event.at <= at_ || result_) return;
    const View view{world, at_};
    result_ = Describer{view, group_}.describe();
  }
  void noted(const World&, HostIndex, const Note&) override {}
  const std::optional<DescribedGroup>& result() const { return result_; }

 private:
  Instant at_;
  const std::string& group_;
  std::optional<DescribedGroup> result_;
};

}  // namespace

std::optional<std::int64_t> DescribedPartition::lag() const {
  return committed && log_end ? std::optional{*log_end - *committed} : std::nullopt;
}

std::vector<std::string> group_names(std::shared_ptr<const Scenario> scenario) {
  const Simulation simulation{std::move(scenario)};
  std::vector<std::string> names;
  for (const auto& [name, id] : group_ids(simulation.view())) names.push_back(name);
  return names;
}

std::optional<DescribedGroup> group_at(std::shared_ptr<const Scenario> scenario, Instant at, const std::string& group) {
  Simulation simulation{std::move(scenario)};
  GroupObserver observer{at, group};
  simulation.inspect_at(at);
  simulation.observe(&observer);
  while (!observer.result() && simulation.step()) {
  }
  simulation.observe(nullptr);
  return observer.result();
}

}  // namespace kafkasim::sim
