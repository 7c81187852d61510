// The waits of rebalances and of partitions without an owner.
#include <algorithm>

#include "sim/record/recorder/waits/wait_reader.hpp"

namespace kafkasim::sim {
namespace {

bool is_open(const Host& host, const ConsumerDriver& driver) {
  return host.consumer() != nullptr && driver.step != ConsumerDriver::Step::closing;
}

// Whether the process that runs on the member's host is the one that the coordinator knows under this id.
bool is_same_process(const core::Consumer& consumer, const core::GroupMember& member) {
  // librdkafka abandons its member id when it loses its partitions, and joins with a new one.
  if (consumer.librdkafka() != nullptr && !member.is_static() && !consumer.member_id().empty())
    return consumer.member_id() == member.id;
  if (consumer.member_id() == member.id || consumer.group_metadata().member_id == member.id) return true;
  // A static member learns its id only from the JoinGroup response.
  return member.is_static() && consumer.protocol() == GroupProtocol::classic &&
         consumer.member_state() == core::consumer::MemberState::preparing_rebalance;
}

}  // namespace

const core::GroupCoordinator* WaitReader::running_coordinator(const Group& group) const {
  const Host* leader = group.id.known() ? leader_of(group.offsets_partition) : nullptr;
  return leader == nullptr || !runs(*leader) ? nullptr : &leader->broker()->coordinator();
}

// Null unless a running coordinator has the group as a classic group.
const core::ClassicGroup* WaitReader::classic_group(const Group& group) const {
  const core::GroupCoordinator* coordinator = running_coordinator(group);
  return coordinator == nullptr ? nullptr : coordinator->group(group.id);
}

// A removed member keeps its partitions until it polls again or reaches the coordinator. If it cannot consume them
// either, their records wait for the rebalance that gives them a new owner.
bool WaitReader::is_being_replaced(const Group& group, const ConsumerDriver& owner, BrokerId source) {
  const core::ClassicGroup* state = group.rebalancing_since == kNever ? nullptr : classic_group(group);
  const core::Consumer& consumer = *host_at(owner.host).consumer();
  if (state == nullptr || state->member(consumer.member_id()) != nullptr) return false;
  if (source.known() && network_partition_between(owner.host, broker_of(source).index)) return true;
  const auto busy = activity(owner);
  const ConsumerConfig& config = consumer.config();
  return busy && (config.heartbeats_between_records || now_ - busy->second >= config.max_poll_interval);
}

void WaitReader::expand_unowned(const Wait& wait) {
  const Group& group = groups_[static_cast<std::size_t>(wait.group)];
  bool started = false;
  std::optional<HostIndex> running;
  for (const std::size_t index : group.members) {
    const ConsumerDriver& driver = world_->consumers[index];
    const Host& host = host_at(driver.host);
    started = started || host.up() || host.generation > 0;

    if (is_open(host, driver) && !host.frozen) running = host.index;
    if (running) break;
    ++work_;
  }
  // The session of a frozen member matters only if another member could take its partitions over.
  if (!running) return add(Wait{.kind = started ? WaitKind::no_members : WaitKind::not_started, .group = wait.group});
  if (group.consumer_protocol) return expand_moving_partition(wait);
  if (group.rebalancing_since != kNever) return add(Wait{.kind = WaitKind::rebalance, .group = wait.group});
  const core::ClassicGroup* state = classic_group(group);
  if (state != nullptr && state->state() == core::GroupState::stable && expand_stable_group(wait, *state)) return;
  // Without a coordinator, the partitions of a stopped member wait for that member too.
  if (const std::optional<HostIndex> last = group.partitions.at(wait.partition).last_owner;
      state == nullptr && last && !runs(host_at(*last)) && !host_at(*last).stop_begun)
    blame_process(host_at(*last));
  if (const std::optional<HostIndex> member = joining_member(group))
    add(Wait{.kind = WaitKind::rejoin,
             .host = *member,
             .group = wait.group,
             .consumer_protocol = host_at(*member).consumer()->protocol() == GroupProtocol::consumer});
  else if (state == nullptr && group.id.known())
    add(coordinator_of(*running));
}

// The first member to join starts the rebalance, so one that is inside poll() is preferred.
std::optional<HostIndex> WaitReader::joining_member(const Group& group) const {
  std::optional<HostIndex> found;
  for (const std::size_t index : group.members) {
    const ConsumerDriver& driver = world_->consumers[index];
    const Host& host = host_at(driver.host);
    if (!is_open(host, driver) || host.frozen || !host.consumer()->subscribed()) continue;
    if (host.consumer()->membership_settled() && host.consumer()->join_step() == core::consumer::JoinStep::none)
      continue;
    if (driver.step == ConsumerDriver::Step::polling) return host.index;
    if (!found) found = host.index;
  }
  return found;
}

// Returns false if the assignment does not explain why the partition has no owner.
bool WaitReader::expand_stable_group(const Wait& wait, const core::ClassicGroup& state) {
  work_ += std::ssize(state.members()) / 4;
  bool subscribed = false;
  for (const auto& [id, member] : state.members()) {
    if (std::ranges::contains(member.assignment, wait.partition)) {
      add_member(wait.group, member);
      return true;
    }
    const auto& topics = member.subscription;
    subscribed = subscribed || std::ranges::contains(topics, wait.partition.topic);
  }
  for (const std::size_t index : groups_[static_cast<std::size_t>(wait.group)].members) {
    const ConsumerDriver& driver = world_->consumers[index];
    const core::Consumer* consumer = host_at(driver.host).consumer();
    // The group's leader notices new partitions. Any member that subscribes by pattern notices new topics.
    if (consumer == nullptr || !consumer->subscribed()) continue;
    if (subscribed ? consumer->member_id() != state.leader() : driver.member.pattern.empty()) continue;
    if (consumer->metadata().partition_count(wait.partition.topic) > wait.partition.partition) continue;
    add(Wait{.kind = WaitKind::partition_unknown,
             .group = wait.group,
             .partition = wait.partition,
             .limit = consumer->config().client.metadata_max_age.count()});
    return true;
  }
  // If no other member subscribes to the topic, the partition waits for the return of its last owner.
  const std::optional<HostIndex> last =
      groups_[static_cast<std::size_t>(wait.group)].partitions.at(wait.partition).last_owner;
  if (subscribed || !last || runs(host_at(*last))) return false;
  add(Wait{.kind = WaitKind::no_members, .host = *last, .group = wait.group, .observed = 1});
  return true;
}

// If `observed` is set, other members run, but do not subscribe to the topic of the member `host`.
void WaitReader::expand_no_members(const Wait& wait) {
  for (const std::size_t index : groups_[static_cast<std::size_t>(wait.group)].members)
    if (const HostIndex member = world_->consumers[index].host; wait.observed == 0 || member == wait.host)
      blame_process(host_at(member));
}

void WaitReader::expand_rebalance(const Wait& wait) {
  const Group& group = groups_[static_cast<std::size_t>(wait.group)];
  if (group.consumer_protocol) return expand_unreconciled_group(wait);
  const core::ClassicGroup* state = classic_group(group);
  if (state == nullptr) {
    for (const std::size_t index : group.members)
      if (const Host& host = host_at(world_->consumers[index].host); runs(host)) return add(coordinator_of(host.index));
    return;
  }
  const Host& coordinator = *leader_of(group.offsets_partition);
  if (state->in_initial_delay())
    return add(Wait{.kind = WaitKind::initial_delay,
                    .group = wait.group,
                    .limit = coordinator.broker()->replicas().config().group_initial_rebalance_delay.count()});
  if (state->state() == core::GroupState::preparing_rebalance) {
    for (const auto& [id, member] : state->members())
      if (!member.join.waiting) add_member(wait.group, member);
  } else if (const core::GroupMember* leader = state->member(state->leader())) {
    // The group waits for the leader's assignment, and then for the coordinator to write it.
    if (leader->sync.waiting)
      add(replication(coordinator, group.offsets_partition));
    else
      add_member(wait.group, *leader);
  }
}

// The coordinator waits for this member to act.
void WaitReader::add_member(std::int32_t group, const core::GroupMember& member) {
  const auto named = members_by_name_.find(member.client);
  if (named == members_by_name_.end()) return;
  const Host& host = host_at(named->second);
  const HostIndex coordinator = leader_of(groups_[static_cast<std::size_t>(group)].offsets_partition)->index;
  if (!runs(host) || !is_same_process(*host.consumer(), member) || network_partition_between(host.index, coordinator))
    add(Wait{.kind = member.is_static() ? WaitKind::static_session : WaitKind::session,
             .host = host.index,
             .group = group,
             .limit = member.session_timeout.count()});
  else if (member_at(host.index).step == ConsumerDriver::Step::closing)
    blame_process(host);
  else
    add(Wait{.kind = WaitKind::rejoin, .host = host.index, .group = group});
}

void WaitReader::expand_session(const Wait& wait) {
  const Host& host = host_at(wait.host);
  const HostIndex coordinator = leader_of(groups_[static_cast<std::size_t>(wait.group)].offsets_partition)->index;
  if (!runs(host))
    blame_process(host);
  else if (!blame(network_partition_between(wait.host, coordinator)))
    blame(last_stop(wait.host, now_ - 2 * Duration{wait.limit}));  // a new process runs on its host
}

void WaitReader::expand_rejoin(const Wait& wait) {
  const ConsumerDriver& driver = member_at(wait.host);
  const core::Consumer& consumer = *host_at(wait.host).consumer();
  if (consumer.protocol() == GroupProtocol::consumer) return expand_membership(wait);
  const Duration interval = consumer.config().heartbeat_interval;
  const bool uninformed = consumer.membership_settled() && consumer.join_step() == core::consumer::JoinStep::none;
  if (const auto busy = activity(driver)) {
    // Work that ends before the next heartbeat does not delay a member that has not heard of the rebalance.
    const bool ends_late = !driver.finish.empty() && driver.finish.back().second - now_ > interval;
    const bool sleeps =
        impairments_->find(wait.host, ImpairmentKind::sleeping, ImpairmentTracker::kInForce).has_value();
    if (!uninformed || ends_late || sleeps || now_ - busy->second > interval) return add(busy->first);
  }
  const Group& group = groups_[static_cast<std::size_t>(wait.group)];
  const Host* coordinator = leader_of(group.offsets_partition);
  if (uninformed && coordinator != nullptr && consumer.coordinator() == coordinator->node) {
    if (group.rebalancing_since != kNever || group.consumer_protocol)
      add(Wait{.kind = WaitKind::heartbeat,
               .host = wait.host,
               .group = wait.group,
               .limit = interval.count(),
               .consumer_protocol = group.consumer_protocol});
    return;
  }
  add(coordinator_of(wait.host));
}

}  // namespace kafkasim::sim
