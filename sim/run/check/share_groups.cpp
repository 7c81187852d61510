#include "sim/run/check/share_groups.hpp"

#include <set>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

const core::Broker* running_leader(const View& view, TopicPartition tp) {
  const PartitionRegistration* registration = view.served_partition(tp);
  return registration == nullptr || !registration->leader.known() ? nullptr : view.broker(registration->leader);
}

}  // namespace

std::optional<core::ShareGroupView> share_group_of(const View& view, std::string_view group) {
  const core::Broker* coordinator = running_leader(view, view.offsets_partition(view.group(group)));
  return coordinator == nullptr ? std::nullopt : core::share_group(*coordinator, view.group(group));
}

std::optional<core::SharePartitionView> share_partition_of(const View& view, std::string_view group,
                                                           TopicPartition tp) {
  const core::Broker* leader = running_leader(view, tp);
  return leader == nullptr ? std::nullopt : core::share_partition(*leader, {view.group(group), tp});
}

std::vector<core::ShareRecordsView> share_records_of(const View& view, std::string_view group, TopicPartition tp) {
  const core::Broker* leader = running_leader(view, tp);
  if (leader == nullptr) return {};
  return core::share_records(*leader, {view.group(group), tp});
}

std::vector<const Host*> share_members(const View& view, std::string_view group) {
  std::vector<const Host*> members;
  for (const ConsumerDriver& driver : view.members(view.group(group))) members.push_back(&view.host(driver.host));
  return members;
}

std::int64_t records_at_reused_offsets(const View& view, std::string_view group, TopicPartition tp) {
  const core::Log* log = authoritative_log(view, tp);
  if (log == nullptr) return 0;
  const GroupHistory& history = *view.history().group(group);
  std::int64_t records = 0;
  for (const auto& [first, end] : view.share_history(group)->find(tp)->completed.intervals()) {
    const IntervalSet replaced = replaced_offsets(view.history(), history, tp, *log, first, end);
    for (const auto& [from, to] : replaced.intervals()) {
      const IntervalSet expected = history.expected_offsets(view.history().partition(tp), tp, from, to);
      records += records_at(*log, expected, from, to, history.reads_committed(tp));
    }
  }
  return records;
}

PassedShareRecords passed_share_records(const View& view, std::string_view group, TopicPartition tp) {
  const GroupHistory& history = *view.history().group(group);
  const SharePartitionHistory& partition = *view.share_history(group)->find(tp);
  IntervalSet counted = history.partitions.contains(tp) ? history.partitions.at(tp).handed_out : IntervalSet{};
  const auto count = [&](std::int64_t from, std::int64_t to) {
    const std::int64_t before = counted.size();
    const IntervalSet expected = history.expected_offsets(view.history().partition(tp), tp, from, to);
    for (const auto& [begin, end] : expected.intervals()) counted.insert(begin, end);
    return counted.size() - before;
  };
  PassedShareRecords passed;
  for (const PositionJump& jump : partition.deleted) passed.deleted.add(jump.at, count(jump.from, jump.to));
  for (const ShareIncident& incident : partition.incidents) {
    std::int64_t& records = passed.by_incident.emplace_back();
    if (incident.archived && !incident.cause)
      for (const auto& [begin, end] : incident.offsets.intervals()) records += count(begin, end);
  }
  return passed;
}

std::vector<Message> pending_share_work(const View& view, const GroupSpec& group) {
  std::vector<Message> pending;
  std::set<TopicId> topics;  // of the members that poll by themselves
  for (const Host* host : share_members(view, group.name)) {
    const ConsumerDriver& driver = *view.consumer_driver(host->index);
    const core::ShareConsumer* consumer = host->share_consumer();
    if (consumer == nullptr || consumer->closed() || !consumer->subscribed() || driver.member.manual) continue;
    if (driver.work.busy() || driver.step == ConsumerDriver::Step::closing)
      pending.push_back({"summary.pending.busy", {{"consumer", host->name}}});
    else if (consumer->member_epoch() == 0)
      pending.push_back({"summary.pending.share.not-joined", {{"consumer", host->name}}});
    else if (!consumer->idle())
      pending.push_back({"summary.pending.share.acknowledgements", {{"consumer", host->name}}});
    for (const TopicPartition tp : consumer->assignment()) topics.insert(tp.topic);
    if (group.used_by_timeline) continue;  // the timeline may have changed the subscription
    for (const std::string& name : driver.member.topics) topics.insert(view.topic(name));
  }
  for (const TopicId topic : topics)
    for (const TopicPartition tp : view.partitions(topic))
      if (GroupProgress{view, group.name}.incomplete(tp) > 0)
        pending.push_back(
            {"summary.pending.share.backlog", {{"group", group.name}, {"partition", view.names().name(tp)}}});
  return pending;
}

}  // namespace kafkasim::sim
