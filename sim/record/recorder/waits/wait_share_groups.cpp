// The waits of the records that a share group has not completed.
#include <algorithm>

#include "core/client/client_metadata.hpp"
#include "sim/record/recorder/waits/wait_reader.hpp"
#include "sim/run/check/share_groups.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/progress/progress.hpp"

namespace kafkasim::sim {
namespace {

const GroupSpec& share_spec(const World& world, std::int32_t group) {
  return world.scenario().consumers[static_cast<std::size_t>(group)];
}

bool lists_partition(const std::vector<TopicPartition>& partitions, TopicPartition tp) {
  return std::ranges::binary_search(partitions, tp);
}

Wait share_wait(WaitKind kind, const Wait& consume, HostIndex host, std::int64_t limit) {
  return {.kind = kind, .host = host, .group = consume.group, .partition = consume.partition, .limit = limit};
}

// The first in-flight record that is not complete; no value if it is available.
std::optional<core::ShareRecordsView> first_acquired(const View& view, const std::string& group, TopicPartition tp) {
  for (core::ShareRecordsView& range : share_records_of(view, group, tp)) {
    if (range.records.state == ShareRecordState::acquired) return std::move(range);
    if (range.records.state == ShareRecordState::available) break;
  }
  return std::nullopt;
}

}  // namespace

bool WaitReader::assignment_waits_for_clock(std::int32_t share_group) const {
  const auto state = share_group_of(View{*world_}, share_spec(*world_, share_group).name);
  return state && state->assignment_epoch < state->epoch && clock_is_before(share_group, state->assigned_at);
}

void WaitReader::read_share_group(std::int32_t number) {
  const View view{*world_};
  Group& group = groups_[static_cast<std::size_t>(number)];
  const GroupSpec& spec = share_spec(*world_, number);
  const ShareGroupHistory& history = *view.share_history(spec.name);
  for (auto& [tp, consumption] : group.partitions) {
    ++work_;
    const SharePartitionHistory* partition = history.find(tp);
    consumption.position = Offset{};
    if (partition != nullptr)
      consumption.position = Offset{partition->start_offset()};
    else if (spec.prototype.share_group.auto_offset_reset == ShareOffsetReset::earliest)
      consumption.position = Offset{0};
    const Instant since = read_backlog(group, tp, consumption);
    const std::int64_t records = consumption.first.known() ? backlog_of(group, tp) : 0;
    if (since != kNever)
      roots_.push_back({{.kind = WaitKind::consume, .group = number, .partition = tp}, since, records});
    // Without a start offset no record waits, but the partition waits for its first assignment.
    else if (!consumption.position.known() && assignment_waits_for_clock(number))
      roots_.push_back({{.kind = WaitKind::consume, .group = number, .partition = tp}, world_->now(), 0, false});
  }
}

void WaitReader::expand_share_consume(const Wait& wait) {
  const Group& group = groups_[static_cast<std::size_t>(wait.group)];
  const Consumption& consumption = group.partitions.at(wait.partition);
  const GroupSpec& spec = share_spec(*world_, wait.group);
  std::vector<const ConsumerDriver*> members;  // those that fetch from the partition
  for (const std::size_t index : group.members) {
    const Host& host = host_at(world_->consumers[index].host);
    if (runs(host) && lists_partition(host.share_consumer()->assignment(), wait.partition))
      members.push_back(&world_->consumers[index]);
  }
  work_ += std::ssize(group.members) / 4;
  if (members.empty()) return expand_share_unassigned(wait);
  if (consumption.pending != nullptr)
    return add(Wait{.kind = WaitKind::produce, .host = consumption.pending->host, .partition = wait.partition});
  if (add(outage(members.front()->host, wait.partition, false))) return;
  const Host& leader = *leader_of(wait.partition);
  // The members that reach the leader take the records, if there are any.
  const auto is_cut = [&](const ConsumerDriver* member) {
    return network_partition_between(member->host, leader.index).has_value();
  };
  if (!std::ranges::all_of(members, is_cut)) std::erase_if(members, is_cut);
  const core::Partition& replica = *leading(leader, wait.partition);
  if (replica.high_watermark() <= consumption.first) {
    if (!add(outage(members.front()->host, wait.partition, true))) add(replication(leader, wait.partition));
    return;
  }
  if (spec.prototype.reads_committed() && consumption.first >= replica.last_stable_offset())
    return static_cast<void>(add(blocking_transaction(wait.partition, replica)));
  if (!add_share_state(wait, leader.index)) expand_share_members(wait, members);
}

void WaitReader::expand_share_unassigned(const Wait& wait) {
  const GroupSpec& spec = share_spec(*world_, wait.group);
  const Group& group = groups_[static_cast<std::size_t>(wait.group)];
  const ShareBrokerConfig& broker = world_->scenario().cluster.config.share;
  bool started = false;
  const ConsumerDriver* running = nullptr;
  for (const std::size_t index : group.members) {
    const Host& host = host_at(world_->consumers[index].host);
    started = started || host.up() || host.generation > 0;
    if (running == nullptr && runs(host) && host.share_consumer()->subscribed()) running = &world_->consumers[index];
  }
  if (running == nullptr)
    return add(Wait{.kind = started ? WaitKind::no_members : WaitKind::not_started, .group = wait.group});
  const core::ShareGroupView state = share_group_of(View{*world_}, spec.name).value_or(core::ShareGroupView{});
  for (const ShareMember* member : state.members) {
    if (!lists_partition(member->target, wait.partition) || !lists_partition(member->assignment, wait.partition))
      continue;
    const Host& host = host_at(members_by_name_.at(member->client_id));
    // A restarted process is another member, so its predecessor stays in the group.
    const auto namesakes = std::ranges::count_if(
        state.members, [&](const ShareMember* other) { return other->client_id == member->client_id; });
    if (!runs(host) || namesakes > 1)
      return add(share_wait(WaitKind::share_session, wait, host.index,
                            spec.prototype.share_group.session_timeout.value_or(broker.session_timeout).count()));
  }
  if (host_at(running->host).share_consumer()->member_epoch() == 0 && add_share_activity(wait, *running)) return;
  Wait joining = share_wait(WaitKind::share_joining, wait, running->host,
                            spec.prototype.share_group.heartbeat_interval.value_or(broker.heartbeat_interval).count());
  joining.observed = assignment_waits_for_clock(wait.group) ? 1 : 0;
  if (joining.observed != 0 || !add_share_state(wait, running->host)) add(joining);
}

// The leader can serve the first waiting record.
void WaitReader::expand_share_members(const Wait& wait, const std::vector<const ConsumerDriver*>& members) {
  const View view{*world_};
  const GroupSpec& spec = share_spec(*world_, wait.group);
  const Host& leader = *leader_of(wait.partition);
  const auto is_idle = [](const ConsumerDriver* member) { return member->step == ConsumerDriver::Step::polling; };
  const auto idle = std::ranges::find_if(members, is_idle);
  const auto held = first_acquired(view, spec.name, wait.partition);
  if (!held) {
    if (idle == members.end()) return static_cast<void>(add_share_activity(wait, *members.front()));
    const HostIndex member = (*idle)->host;
    if (blame(network_partition_between(member, leader.index))) return;
    if (add(throttle(request(member, leader.node, leader.node.value())))) return;
    for (const auto& [channel, id] : host_at(member).channels)
      if (const Connection& connection = world_->network.connection(id);
          connection.server == leader.index && connection.established &&
          connection.server_generation != leader.generation)
        return add(Wait{.kind = WaitKind::dead_connection,
                        .host = member,
                        .peer = leader.index,
                        .limit = (*idle)->member.config.client.request_timeout.count()});
    const BrokerId known = host_at(member).share_consumer()->metadata().leader(wait.partition).id;
    if (!known.known() || known == leader.node) return;
    return add(Wait{
        .kind = WaitKind::stale_leader, .host = member, .peer = broker_of(known).index, .partition = wait.partition});
  }
  const ConsumerDriver& holder = member_at(members_by_name_.at(held->holder));
  // A throttled fetch acquires records that its member never receives.
  const Duration lock = spec.prototype.share_group.record_lock_duration.value_or(
      world_->scenario().cluster.config.share.record_lock_duration);
  if (is_idle(&holder) && add(throttle(request(holder.host, leader.node, leader.node.value()), lock))) return;
  const core::SharePartitionView window = *share_partition_of(view, spec.name, wait.partition);
  const std::int64_t limit = spec.prototype.share_group.partition_max_record_locks.value_or(
      world_->scenario().cluster.config.share.partition_max_record_locks);
  const bool others_idle = idle != members.end() && *idle != &holder;
  const bool blocked = window.end_offset - window.start_offset >= limit &&
                       window.end_offset < leading(leader, wait.partition)->high_watermark();
  if (others_idle && blocked) {
    Wait full = share_wait(WaitKind::share_lock_limit, wait, holder.host, limit);
    // A few members can fill the limit, because each acquires up to max.poll.records.
    const std::int64_t per_poll = holder.member.config.max_poll_records;
    if (holder.step == ConsumerDriver::Step::processing && holder.work.unprocessed > 1 &&
        per_poll * std::ssize(members) > 2 * limit)
      full.observed = per_poll;
    return add(full);
  }
  if (others_idle && runs(host_at(holder.host)) && holder.work.unprocessed > 1)
    return add(share_wait(WaitKind::share_held_batch, wait, holder.host, holder.member.config.max_poll_records));
  // A lock stops no other delivery, so the available records wait for the members that still work.
  const bool stalled = !runs(host_at(holder.host)) || holder.step == ConsumerDriver::Step::waiting ||
                       network_partition_between(holder.host, leader.index);
  if (stalled && !blocked && !others_idle && window.end_offset < leading(leader, wait.partition)->high_watermark())
    for (const ConsumerDriver* member : members)
      if (member != &holder && add_share_activity(wait, *member)) return;
  add_share_holder(wait, holder.host);
}

void WaitReader::add_share_holder(const Wait& wait, HostIndex holder) {
  const ConsumerDriver& driver = member_at(holder);
  // A network partition does not delay the processing of records.
  const bool unhindered =
      runs(host_at(holder)) && (driver.step == ConsumerDriver::Step::processing ||
                                !network_partition_between(holder, leader_of(wait.partition)->index));
  if (unhindered && (driver.step == ConsumerDriver::Step::polling ||
                     (driver.step != ConsumerDriver::Step::waiting && add_share_activity(wait, driver))))
    return;
  const Duration lock = driver.member.share_group.record_lock_duration.value_or(
      world_->scenario().cluster.config.share.record_lock_duration);
  add(share_wait(WaitKind::share_lock, wait, holder, lock.count()));
}

// Returns false if the member is inside poll() or closing.
bool WaitReader::add_share_activity(const Wait& wait, const ConsumerDriver& driver) {
  using DriverStep = ConsumerDriver::Step;
  if (driver.step == DriverStep::processing || driver.step == DriverStep::idle || driver.planned_commit) {
    const bool retries = !driver.work.threads.empty() && !driver.work.threads.front().queue.empty() &&
                         driver.work.threads.front().queue.front().failures > 0;
    add(retries ? Wait{.kind = WaitKind::retrying_record, .host = driver.host} : processing(driver));
  } else if (driver.step == DriverStep::committing || driver.step == DriverStep::calling) {
    add(share_wait(WaitKind::share_commit, wait, driver.host, 0));
  } else if (driver.step == DriverStep::waiting) {
    add(Wait{.kind = WaitKind::between_polls,
             .host = driver.host,
             .limit = driver.member.manual ? 0 : driver.member.poll_every.count()});
  } else {
    return false;
  }
  return true;
}

// Adds the wait for __share_group_state if a fault keeps that partition from accepting writes.
bool WaitReader::add_share_state(const Wait& wait, HostIndex client) {
  const Catalogue& names = *world_->plan->names;
  const std::int32_t count = metadata_->partition_count(names.share_state_topic);
  const TopicPartition tp{
      names.share_state_topic,
      count == 0 ? -1
                 : core::share_state_partition(share_spec(*world_, wait.group).name, names.topic(wait.partition.topic),
                                               wait.partition.partition, count)};
  if (!outage(client, tp, true)) {
    const core::Partition& replica = *leading(*leader_of(tp), tp);
    const auto is_down = [&](BrokerId id) {
      return !runs(broker_of(id)) || network_partition_between(leader_of(tp)->index, broker_of(id).index);
    };
    const bool stuck =
        replica.high_watermark() < replica.log().log_end() && std::ranges::any_of(replica.isr(), is_down);
    if (!stuck && !replica.under_min_isr()) return false;
  }
  add(Wait{.kind = WaitKind::share_state, .host = client, .group = wait.group, .partition = tp});
  return true;
}

void WaitReader::expand_share_wait(const Wait& wait) {
  const Host& host = host_at(wait.host);
  if (wait.kind == WaitKind::share_state) {
    if (!add(outage(wait.host, wait.partition, true))) add(replication(*leader_of(wait.partition), wait.partition));
  } else if (wait.kind == WaitKind::share_joining) {
    const TopicPartition tp = groups_[static_cast<std::size_t>(wait.group)].offsets_partition;
    if (add(outage(wait.host, tp, true)) || blame(network_partition_between(wait.host, leader_of(tp)->index))) return;
    if (leading(*leader_of(tp), tp)->under_min_isr()) add(replication(*leader_of(tp), tp));
  } else if (wait.kind == WaitKind::share_lock_limit || wait.kind == WaitKind::share_held_batch) {
    add_share_holder(wait, wait.host);
  } else if (!runs(host)) {
    blame_process(host);
  } else if (wait.kind == WaitKind::share_session) {
    // A process that shuts down leaves the group, so an earlier process of this host has the session.
    const ImpairmentId stop = last_stop(wait.host, now_ - 2 * Duration{wait.limit});
    if (stop && impairments_->at(*stop).kind != ImpairmentKind::shut_down) blame(stop);
  } else if (!blame(network_partition_between(
                 wait.host, leader_of(wait.partition) == nullptr ? wait.host : leader_of(wait.partition)->index)) &&
             wait.kind == WaitKind::share_lock) {
    add_share_activity(wait, member_at(wait.host));
  }
}

}  // namespace kafkasim::sim
