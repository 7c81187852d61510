#include "sim/run/progress/start_up_meter.hpp"

#include <algorithm>

#include "sim/run/progress/lag_sum.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {
namespace {

bool timeline_has_acted(const World& world) {
  const std::vector<Entry>& entries = world.scenario().timeline;
  for (std::size_t i = 0; i < entries.size(); ++i)
    if (world.timeline.entries[i].applied_at != kNever &&
        !entries[i].is<verbs::Wait, verbs::Expect, verbs::Note, verbs::Send>())
      return true;
  return false;
}

bool has_failed_member(const GroupHistory& history) {
  for (const auto& [host, member] : history.members)
    if (member.lost > 0 || !member.removals.empty() || !member.exceptions.empty()) return true;
  return !history.work.empty() && history.work.begin()->first.first == WorkAct::failed;
}

bool has_joined_and_reads(const World& world, const ConsumerDriver& driver) {
  const Host& host = world.hosts[driver.host];
  if (!host.up() || driver.step == ConsumerDriver::Step::listening) return false;
  const core::Consumer* consumer = host.consumer();
  if (consumer == nullptr) return host.share_consumer() != nullptr && !host.share_consumer()->assignment().empty();
  for (const TopicPartition tp : consumer->assignment())
    if (consumer->awaits_position(tp)) return false;
  return !world.scenario().consumers[driver.group].assign.empty() || consumer->group_metadata().generation.value() > 0;
}

bool has_formed(const World& world, const StartUpMeter::Group& group, const GroupHistory& history) {
  if (!history.ownerless_since.empty() || (!history.rebalances.empty() && history.rebalances.back().end == kNever))
    return false;
  for (const std::size_t member : group.first_members)
    if (!has_joined_and_reads(world, world.consumers[member])) return false;
  return true;
}

// A group that starts at the end of the log has no backlog, so the limit refers to all records and not to the backlog.
void check_start_up(const World& world, GroupId id, bool is_disturbed, StartUpMeter::Group& group) {
  const GroupHistory& history = world.history.group(id);
  if (history.began.empty()) return;
  const bool was_formed = group.formed != kNever;
  group.is_open =
      !is_disturbed && !has_failed_member(history) && !(was_formed && history.rebalances.size() > group.rebalances);
  if (group.is_open && !was_formed && !has_formed(world, group, history)) return;
  const std::int64_t backlog = lag_sum(View{world}, id, LagKind::unprocessed).value_or(0);
  if (!was_formed) {
    group.formed = world.now();
    group.rebalances = history.rebalances.size();
    group.records = backlog + history.processed;
    for (const auto& [tp, began] : history.began) group.records += began;
  }
  if (group.is_open && backlog * 100 <= group.records) {
    group.is_open = false;
    group.completed = world.now();
    group.latencies.advance(history.first_delivery.histogram());
    group.all_deliveries.advance(history.end_to_end);
    group.time_to_processed.advance(history.time_to_processed.histogram());
    group.time_from_first_send.advance(history.time_from_first_send().histogram());
    for (std::size_t i = 0; i < kGroupLatencies; ++i)
      group.from_due[i].advance(history.latency_from_due(static_cast<GroupLatency>(i)));
  } else if (was_formed) {
    return;
  }
  group.longest_latency = history.first_delivery.histogram().max();
  group.longest_gap = history.gap.longest(world.now());
  for (const auto& [tp, gap] : history.gap_by_partition)
    group.longest_gap = std::max(group.longest_gap, gap.longest(world.now()));
}

}  // namespace

StartUpMeter::StartUpMeter(const World& world) : groups_(world.scenario().consumers.size()) {
  const auto start_of = [&](std::size_t member) {
    return world.consumers[member].member.start.value_or(DurationRange{}).low;
  };
  for (std::size_t i = 0; i < world.consumers.size(); ++i) {
    const ConsumerDriver& driver = world.consumers[i];
    if (driver.joins_later || driver.member.manual_start || driver.member.manual) continue;
    Group& group = groups_[driver.group];
    group.starts_by_default = group.starts_by_default || !driver.member.start;
    group.is_open = !(group.starts_by_default && world.scenario().starts_warm);
    std::vector<std::size_t>& first = group.first_members;
    if (!first.empty() && start_of(i) < start_of(first.front())) first.clear();
    if (first.empty() || start_of(i) == start_of(first.front())) first.push_back(i);
  }
}

void StartUpMeter::check(const World& world, Instant now) {
  next_check_ = kNever;
  const bool is_disturbed = timeline_has_acted(world);
  for (std::size_t i = 0; i < groups_.size(); ++i) {
    if (groups_[i].is_open) check_start_up(world, GroupId{static_cast<std::int32_t>(i)}, is_disturbed, groups_[i]);
    if (groups_[i].is_open) next_check_ = later(now, std::max<Duration>(10ms, (now - kStart) / 500));
  }
}

}  // namespace kafkasim::sim
