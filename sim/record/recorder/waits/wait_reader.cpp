// Starts a sample, chooses the rule for each kind of wait, and defines the helpers that all rules share.
#include "sim/record/recorder/waits/wait_reader.hpp"

#include <algorithm>

#include "sim/record/recorder/activity.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

WaitReader::WaitReader(const World& world, const ImpairmentTracker& impairments, const ControlFacts& control)
    : impairments_{&impairments},
      control_{&control},
      clients_(world.hosts.size()),
      groups_(world.scenario().consumers.size()) {
  for (std::size_t i = 0; i < groups_.size(); ++i)
    groups_[i].id = View{world}.group(world.scenario().consumers[i].name);
  for (std::size_t i = 0; i < world.producers.size(); ++i) clients_[world.producers[i].host].driver = i;
  for (std::size_t i = 0; i < world.consumers.size(); ++i) {
    clients_[world.consumers[i].host].driver = i;
    groups_[world.consumers[i].group].members.push_back(i);
    members_by_name_[world.hosts[world.consumers[i].host].name] = world.consumers[i].host;
  }
}

bool WaitReader::watches(std::size_t note_kind) {
  constexpr std::size_t kKinds[] = {kNoteKind<BatchError>,         kNoteKind<ClientError>, kNoteKind<OffsetsCommitted>,
                                    kNoteKind<PartitionsAssigned>, kNoteKind<PositionSet>, kNoteKind<ProducerIdentity>,
                                    kNoteKind<GroupStateChanged>};
  return std::ranges::contains(kKinds, note_kind);
}

void WaitReader::noted(const World& world, HostIndex origin, const Note& note) {
  Client& client = clients_[origin];
  if (const auto* failure = get_if<BatchError>(&note)) {
    const core::Producer* producer = world.hosts[origin].producer();
    const core::ProducerBatch* head = producer == nullptr ? nullptr : producer->head(failure->partition);
    if (head != nullptr && head->serial == failure->payload.serial)
      client.retried[failure->partition] = {head->serial, failure->error};
  } else if (const auto* error = get_if<ClientError>(&note)) {
    constexpr std::string_view kOthers[] = {"Fetch", "ListOffsets", "OffsetForLeaderEpoch", "Metadata"};
    if (std::ranges::contains(kOthers, error->api)) return;
    client.error = error->error;
    client.error_at = world.now();
  } else if (const auto* change = get_if<GroupStateChanged>(&note)) {
    if (change->group.value() >= std::ssize(groups_)) return;  // a group of real clients
    Instant& since = groups_.at(static_cast<std::size_t>(change->group.value())).rebalancing_since;
    since = is_rebalancing(change->state) ? std::min(since, world.now()) : kNever;
  } else if (const auto* identity = get_if<ProducerIdentity>(&note)) {
    producer_ids_[identity->producer_id] = origin;
    client.error = ErrorCode::NONE;
  } else if (watches(note.index())) {
    client.error = ErrorCode::NONE;
  }
}

const std::vector<WaitReader::Root>& WaitReader::read(const World& world, Instant now) {
  world_ = &world;
  metadata_ = &View{world}.metadata();
  controller_ = plane_.emplace(View{world}).controller().index;
  if (!control_->single) block_ = control_block(*world_);
  previous_ = std::exchange(now_, now);
  work_ = 1 + std::ssize(world.producers) / 4 + std::ssize(world.consumers) / 2;
  roots_.clear();
  envelopes_.clear();
  oldest_envelopes_.clear();
  parked_.clear();
  brokers_in_parked_.clear();
  if (metadata_->end != metadata_end_) read_metadata();
  read_producers();
  for (std::int32_t group = 0; group < std::ssize(groups_); ++group)
    world.scenario().consumers[static_cast<std::size_t>(group)].share() ? read_share_group(group) : read_group(group);
  return roots_;
}

// Topics and partitions may have been created.
void WaitReader::read_metadata() {
  const View view{*world_};
  metadata_end_ = metadata_->end;
  offsets_partitions_ = metadata_->partition_count(view.names().offsets_topic);
  state_partitions_ = metadata_->partition_count(view.names().transactions_topic);
  for (std::size_t i = 0; i < groups_.size(); ++i) {
    const GroupSpec& spec = world_->scenario().consumers[i];
    Group& group = groups_[i];
    group.offsets_partition = offsets_partition(group.id);
    for (const AssignedPartition& named : spec.assign)
      if (const TopicPartition tp{view.topic(named.topic), named.partition}; metadata_->partition(tp) != nullptr)
        group.partitions[tp];
    if (!spec.assign.empty()) continue;
    for (const std::string& name : spec.topics) {
      const TopicId topic = view.topic(name);
      const std::int32_t count = metadata_->partition_count(topic);
      for (std::int32_t number = 0; number < count; ++number) group.partitions[{topic, number}];
    }
  }
}

void WaitReader::expand(const Wait& wait, std::vector<Wait>& targets) {
  targets_ = &targets;
  ++work_;
  switch (wait.kind) {
    using enum WaitKind;
    case produce:
      return expand_produce(wait);
    case consume:
      return world_->scenario().consumers[static_cast<std::size_t>(wait.group)].share() ? expand_share_consume(wait)
                                                                                        : expand_consume(wait);
    case share_joining:
    case share_session:
    case share_state:
    case share_lock:
    case share_lock_limit:
    case share_held_batch:
    case share_commit:
      return expand_share_wait(wait);
    case call:
      return expand_call(wait);
    case metadata:
      return expand_metadata(wait);
    case schema_lookup:  // the client's own restart may have ended when the lookup began
      return static_cast<void>(
          blame(impairments_->between(wait.host, wait.peer, schema_lookup_of(*world_, wait.host)->second + 1ns)));
    case producer_id:
      return expand_producer_id(wait);
    case rejected:
    case retry_backoff:
      return expand_rejected(wait);
    case in_flight_limit:
    case fetch_size:
      return add(Wait{.kind = WaitKind::request, .host = wait.host, .peer = wait.peer, .channel = wait.channel});
    case no_members:
      return expand_no_members(wait);
    case session:
    case static_session:
      return expand_session(wait);
    case rebalance:
      return expand_rebalance(wait);
    case rejoin:
    case revocation:
    case reconciliation:
      return expand_rejoin(wait);
    case member_heartbeat:
      return expand_member_heartbeat(wait);
    case listener:
    case WaitKind::processing:
    case between_polls:
    case committing:
      return expand_application(wait);
    case restoring:
      return expand_restoring(wait);
    case positioning:
      return expand_positioning(wait);
    case pending_offsets:
      return expand_pending_offsets(wait);
    case transaction:
      return expand_transaction(wait);
    case hanging_transaction:
      return expand_hanging_transaction(wait);
    default:
      return expand_cluster_wait(wait);
  }
}

void WaitReader::expand_cluster_wait(const Wait& wait) {
  switch (wait.kind) {
    using enum WaitKind;
    case coordinator:
      return expand_coordinator(wait);
    case WaitKind::stale_leader:
      return expand_stale_leader(wait);
    case failover:
      return expand_failover(wait);
    case no_leader:
      return expand_no_leader(wait);
    case controller:
      return expand_controller(wait);
    case loading_logs:
      return static_cast<void>(blame(last_stop(wait.host, kStart)));
    case damaged_log:
      return static_cast<void>(blame(impairments_->damage_of(wait.host, wait.partition)));
    case starting:
    case previous_session:
      return expand_starting(wait);
    case no_majority:
    case controller_election:
    case zookeeper_down:
    case controller_session:
    case controller_loading:
    case former_controller:
    case no_session:
    case WaitKind::fresh_session:
      return expand_control_state(wait);
    case WaitKind::replication:
      return expand_replication(wait);
    case min_isr:
      return expand_min_isr(wait);
    case follower:
    case follower_high_watermark:
      return expand_follower(wait);
    case isr_change:
      return expand_isr_change(wait);
    case WaitKind::request:
      return expand_request(wait);
    case dead_connection:
      return static_cast<void>(blame(last_stop(wait.peer, kStart)));
    case retransmission:
      return expand_retransmission(wait);
    case network:
      return expand_network(wait);
    case bandwidth:
      return expand_bandwidth(wait);
    case request_queue:
      return expand_request_queue(wait);
    case disk:
      return expand_disk(wait);
    default:
      return;
  }
}

const Host& WaitReader::broker_of(NodeId node) const {
  const Host* broker = View{*world_}.broker_host(core::peer_of(node));
  INVARIANT(broker != nullptr, "a process knows only of brokers that exist");
  return *broker;
}

bool WaitReader::add(const std::optional<Wait>& wait) {
  if (wait) add(*wait);
  return wait.has_value();
}

Wait WaitReader::impaired_by(std::size_t fault) const {
  return {
      .kind = WaitKind::impaired, .host = impairments_->at(fault).host, .impairment = static_cast<std::int32_t>(fault)};
}

bool WaitReader::blame(ImpairmentId id) {
  if (id) add(impaired_by(*id));
  return id.has_value();
}

bool WaitReader::blame_process(const Host& host) {
  if (host.frozen) return blame(impairments_->find(host.index, ImpairmentKind::frozen, ImpairmentTracker::kInForce));
  return blame(impairments_->process_outage(host.index, ImpairmentTracker::kInForce));
}

bool WaitReader::runs(const Host& host) {
  if (host.state != ProcessState::running || host.frozen) return false;
  return !host.stop_begun || host.broker() == nullptr || host.broker()->accepts_clients();
}

ImpairmentId WaitReader::network_partition_between(HostIndex first, HostIndex second) const {
  for (const auto& [from, to] : {std::pair{first, second}, std::pair{second, first}})
    if (!world_->network.topology().reachable(from, to))
      return impairments_->on_link(from, to, ImpairmentKind::partitioned, ImpairmentTracker::kInForce);
  return std::nullopt;
}

ImpairmentId WaitReader::last_stop(HostIndex host, Instant since) const {
  const ImpairmentId id = impairments_->process_outage(host, since);
  return id && impairments_->at(*id).kind == ImpairmentKind::frozen ? std::nullopt : id;
}

}  // namespace kafkasim::sim
