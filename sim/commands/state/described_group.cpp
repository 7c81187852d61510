#include "sim/commands/state/described_group.hpp"

#include <algorithm>
#include <utility>

#include "core/base/stable_order.hpp"
#include "core/group/coordinator.hpp"
#include "core/replication/partition.hpp"
#include "sim/commands/state/beliefs.hpp"
#include "sim/common/text/message.hpp"
#include "sim/run/check/burrow.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

constexpr const char* kStateWords[] = {"Empty", "PreparingRebalance", "CompletingRebalance", "Stable", "Dead"};

class Describer {
 public:
  Describer(const View& view, const std::string& group) : view_{view}, id_{view.group(group)} {
    told_.at = view.now();
    told_.name = group;
  }

  DescribedGroup describe() {
    find_coordinator();
    if (const GroupHistory* history = view_.history().group(told_.name))
      if (const auto status = burrow_status(view_.history(), *history, view_.now()))
        told_.burrow = std::string{name(*status)};
    const core::GroupCoordinator* coordinator = view_.coordinator(id_);
    const core::ClassicGroup* group = coordinator == nullptr ? nullptr : coordinator->group(id_);
    if (coordinator != nullptr && !answers_)
      told_.remark = say("state.group.unreachable", {{"broker", told_.coordinator}});
    else if (coordinator == nullptr)
      told_.remark = say("state.group.no-coordinator");
    else if (group == nullptr || group->state() == core::GroupState::dead)
      told_.remark = say("state.group.unknown", {{"group", told_.name}});
    else
      describe(*group, coordinator->committed(id_));
    return std::move(told_);
  }

 private:
  void find_coordinator() {
    const TopicId offsets = view_.names().offsets_topic;
    const std::int32_t count = view_.metadata().partition_count(offsets);
    if (count == 0) return;
    const PartitionRegistration* kept =
        view_.metadata().partition({offsets, core::GroupCoordinator::partition_for(told_.name, count)});
    if (kept == nullptr || !kept->leader.known()) return;
    told_.coordinator = "broker " + std::to_string(kept->leader.value());
    const Host* host = view_.broker_host(kept->leader);
    answers_ = host == nullptr || (!host->frozen && !is_cut_off(view_, *host));
  }

  void describe(const core::ClassicGroup& group, const core::CommittedOffsets& committed) {
    told_.state = kStateWords[static_cast<std::size_t>(group.state())];
    if (group.state() == core::GroupState::stable) told_.assignor = group.protocol();
    if (group.state() == core::GroupState::empty)
      told_.remark = say("state.group.empty", {{"group", told_.name}});
    else if (group.state() != core::GroupState::stable)
      told_.remark = say("state.group.rebalancing", {{"group", told_.name}});

    // While a group rebalances its coordinator tells what members had before.
    std::vector<std::pair<const core::GroupMember*, Assignment>> members;
    for (const auto& [member_id, member] : group.members()) members.emplace_back(&member, member.assignment);
    for (auto& [member, owned] : members) add_member(*member, owned);
    stable_order(members, [](const auto& a, const auto& b) { return a.second.size() > b.second.size(); });
    std::vector<TopicPartition> assigned;
    for (auto& [member, owned] : members) {
      by_name(owned);
      for (const TopicPartition tp : owned) add_partition(tp, committed, member);
      assigned.insert(assigned.end(), owned.begin(), owned.end());
    }
    std::vector<TopicPartition> others;
    for (const auto& [tp, offset] : committed)
      if (std::find(assigned.begin(), assigned.end(), tp) == assigned.end()) others.push_back(tp);
    by_name(others);
    for (const TopicPartition tp : others) add_partition(tp, committed, nullptr);
  }

  void by_name(std::vector<TopicPartition>& partitions) const {
    std::sort(partitions.begin(), partitions.end(), [this](TopicPartition a, TopicPartition b) {
      return std::pair{view_.names().topic(a.topic), a.partition} <
             std::pair{view_.names().topic(b.topic), b.partition};
    });
  }

  void add_member(const core::GroupMember& member, std::vector<TopicPartition> owned) {
    DescribedMember one{member.id, member.instance_id, member.client, member.client, {}};
    by_name(owned);
    for (const TopicPartition tp : owned) one.partitions.push_back(view_.names().name(tp));
    told_.members.push_back(std::move(one));
  }

  // `member`: null when nobody owns it.
  void add_partition(TopicPartition tp, const core::CommittedOffsets& committed, const core::GroupMember* member) {
    DescribedPartition one;
    one.topic = view_.names().topic(tp.topic);
    one.partition = tp.partition;
    if (const auto at = committed.find(tp); at != committed.end()) one.committed = at->second.offset.value();
    if (const core::Partition* leader = view_.leader_replica(tp)) one.log_end = leader->high_watermark().value();
    if (member != nullptr) {
      one.member = member->id;
      one.host = one.client = member->client;
    }
    if (const GroupHistory* history = view_.history().group(told_.name))
      one.burrow = std::string{name(burrow_status(view_.history(), *history, tp, view_.now()))};
    told_.partitions.push_back(std::move(one));
  }

  const View& view_;
  GroupId id_;
  DescribedGroup told_;
  bool answers_ = true;  // its coordinator
};

// Looks when the first event after the instant is due.
class Caller : public EventObserver {
 public:
  Caller(Instant at, const std::string& group) : at_{at}, group_{group} {}

  void executing(const World& world, std::uint64_t, const Event& event) override {
    if (event.at <= at_ || answer_) return;
    const View view{world, at_};
    answer_ = Describer{view, group_}.describe();
  }
  void noted(const World&, HostIndex, const Note&) override {}
  const std::optional<DescribedGroup>& answer() const { return answer_; }

 private:
  Instant at_;
  const std::string& group_;
  std::optional<DescribedGroup> answer_;
};

}  // namespace

std::optional<std::int64_t> DescribedPartition::lag() const {
  return committed && log_end ? std::optional{*log_end - *committed} : std::nullopt;
}

std::optional<DescribedGroup> group_at(std::shared_ptr<const Scenario> scenario, Instant at, const std::string& group) {
  Simulation simulation{std::move(scenario)};
  Caller caller{at, group};
  simulation.observe(&caller);
  while (!caller.answer() && simulation.step()) {
  }
  simulation.observe(nullptr);
  return caller.answer();
}

}  // namespace kafkasim::sim
