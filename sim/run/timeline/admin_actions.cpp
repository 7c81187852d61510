// An operator's actions: requests through the admin tool.
#include <algorithm>
#include <optional>
#include <set>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/timeline/throttle_requests.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/admin_verbs.hpp"

namespace kafkasim::sim {
namespace {

// Number -1: all partitions that the topic has now.
std::vector<TopicPartition> ids_of(const World& world, const std::vector<AssignedPartition>& named) {
  std::vector<TopicPartition> all;
  for (const AssignedPartition& wanted : named) {
    const TopicId topic = View{world}.topic(wanted.topic);
    if (wanted.partition >= 0) all.push_back({topic, wanted.partition});
    if (wanted.partition >= 0) continue;
    for (const TopicPartition tp : View{world}.partitions(topic)) all.push_back(tp);
  }
  return all;
}

std::vector<AssignedPartition> read_by(const GroupSpec& group) {
  std::vector<AssignedPartition> all = group.assign;
  for (const std::string& topic : group.topics) all.push_back({topic, -1});
  return all;
}

// Kafka's tool keeps inside the log; its admin client sets what it is told.
Offset within_log(const core::Partition& leader, std::int64_t offset) {
  return std::clamp(Offset{offset}, leader.log().log_start(), leader.high_watermark());
}

// What the tool would have been told by the leader: it looks offsets up before it commits them.
Offset looked_up(const World& world, const SeekTarget& call, TopicPartition tp) {
  const core::Partition* leader = View{world}.leader_replica(tp);
  if (leader == nullptr) return Offset{call.offset};
  if (call.to == SeekTarget::To::offset) return within_log(*leader, call.offset);
  if (call.to == SeekTarget::To::beginning) return leader->log().log_start();
  if (call.to == SeekTarget::To::end) return leader->high_watermark();
  const Instant time = call.time.from_now ? world.now() + call.time.time : kStart + call.time.time;
  const Offset found = leader->list_offset({tp, LeaderEpoch{}, OffsetSpec::timestamp, time}, false).offset;
  return found.known() ? found : leader->high_watermark();
}

OffsetCommitRequest reset_request(const World& world, const verbs::ResetOffsets& reset) {
  const SeekTarget& call = reset.target;
  OffsetCommitRequest request{
      .group = View{world}.group(reset.group), .generation = {}, .member_id = {}, .partitions = {}};
  for (const auto& [named, offset] : call.offsets) {
    const TopicPartition tp{View{world}.topic(named.topic), named.partition};
    request.partitions.push_back({tp, Offset{offset}, {}});
  }
  if (!call.offsets.empty()) return request;
  const auto& groups = world.scenario().consumers;
  const auto group =
      std::find_if(groups.begin(), groups.end(), [&](const GroupSpec& one) { return one.name == reset.group; });
  INVARIANT(group != groups.end(), "check knows each group");
  for (const TopicPartition tp : ids_of(world, call.partitions.empty() ? read_by(*group) : call.partitions))
    request.partitions.push_back({tp, looked_up(world, call, tp), {}});
  return request;
}

std::vector<std::vector<BrokerId>> ids_of(const std::vector<std::vector<int>>& assignment) {
  std::vector<std::vector<BrokerId>> ids;
  for (const auto& replicas : assignment) {
    ids.emplace_back();
    for (const int id : replicas) ids.back().push_back(BrokerId{id});
  }
  return ids;
}

// For each transactional id, what a new producer of it would begin with.
std::vector<Request> fences(const World& world, std::size_t index) {
  constexpr Duration kTimeout = 30s;  // request.timeout.ms of the tool
  const View view{world};
  std::set<TransactionalId> ids;
  for (const HostIndex host : world.timeline.entries[index].hosts)
    if (const ProducerDriver* driver = view.producer_driver(host))
      ids.insert(view.transactional_id(view.scenario().producers[driver->spec].transactional_id));
  std::vector<Request> requests;
  for (const TransactionalId id : ids)
    if (id.known()) requests.emplace_back(InitProducerIdRequest{id, kTimeout, {}, {}});
  return requests;
}

// A marker alone. Whose transaction it ends, and in which epoch, the leader would have told (DescribeProducers).
std::optional<Request> marker(const World& world, const verbs::AbortTransaction& action) {
  const View view{world};
  const TopicPartition tp = ids_of(world, action.partitions).front();
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr) return std::nullopt;
  const core::ProducerState& producers = leader->log().producers();
  const auto& open = producers.open();
  const auto found = action.offset < 0 ? open.begin() : open.find(Offset{action.offset});
  if (found == open.end()) return std::nullopt;
  const core::ProducerEntry& known = producers.entries().at(found->second);
  const CoordinatorEpoch coordinator{std::max(0, known.coordinator_epoch.value())};
  return WriteTxnMarkersRequest{{{found->second, known.epoch, coordinator, false, 0, {tp}}}};
}

// False: the answers are still to come.
bool ask(World& world, std::size_t index, std::vector<Request> requests) {
  const auto tool =
      std::find_if(world.hosts.begin(), world.hosts.end(), [](const Host& host) { return host.role == Role::admin; });
  INVARIANT(tool != world.hosts.end(), "a scenario with operator's actions has the operator's tool");
  if (requests.empty()) return true;  // of a topic that is not there
  world.timeline.entries[index].unanswered += static_cast<std::int64_t>(requests.size());
  call_process(world, *tool, [&](auto& program, Turn& turn) {
    if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Admin>)
      for (Request& request : requests) program.call(static_cast<std::int32_t>(index), std::move(request), turn);
  });
  return false;
}

}  // namespace

bool verbs::Elect::apply(World& world, std::size_t index) const {
  return ask(world, index, {ElectLeadersRequest{unclean, ids_of(world, partitions)}});
}

bool verbs::CreateTopic::apply(World& world, std::size_t index) const {
  const TopicId id = View{world}.topic(topic.name);
  return ask(world, index,
             {CreateTopicsRequest{id, topic.config, topic.partitions, topic.replication_factor,
                                  ids_of(topic.assignment), topic.invalid_config}});
}

bool verbs::AddPartitions::apply(World& world, std::size_t index) const {
  const TopicId id = View{world}.topic(topic.name);
  return ask(world, index, {CreatePartitionsRequest{id, topic.partitions, ids_of(topic.assignment)}});
}

bool verbs::AlterConfig::apply(World& world, std::size_t index) const {
  if (broker)
    return ask(world, index,
               {IncrementalAlterConfigsRequest{.topic = {},
                                               .set = {},
                                               .invalid_config = topic.invalid_config,
                                               .broker = BrokerId{*broker},
                                               .set_on_brokers = set_on_brokers}});
  if (!group.empty())
    return ask(world, index,
               {IncrementalAlterConfigsRequest{.topic = {},
                                               .set = {},
                                               .invalid_config = topic.invalid_config,
                                               .group = View{world}.group(group),
                                               .set_on_group = set_on_group}});
  const TopicId id = View{world}.topic(topic.name);
  return ask(world, index, {IncrementalAlterConfigsRequest{id, topic.config, topic.invalid_config}});
}

// Kafka's tool sets the throttle before it starts a reassignment, and removes it after it has cancelled one.
bool verbs::Reassign::apply(World& world, std::size_t index) const {
  const MetadataImage& image = View{world}.metadata();
  AlterPartitionReassignmentsRequest move{ids_of(world, partitions), {}};
  for (const int id : replicas) move.replicas.push_back(BrokerId{id});
  std::vector<Request> requests;
  if (throttle)
    requests = *throttle == kUnlimited ? unthrottle_requests(image, move) : throttle_requests(image, move, *throttle);
  if (!throttle || !replicas.empty()) requests.emplace_back(move);
  if (!throttle && replicas.empty() && is_throttled(image, move))
    for (Request& request : unthrottle_requests(image, move)) requests.push_back(std::move(request));
  return ask(world, index, std::move(requests));
}

bool verbs::DeleteTopic::apply(World& world, std::size_t index) const {
  return ask(world, index, {DeleteTopicsRequest{View{world}.topic(topic.name)}});
}

bool verbs::Finalize::apply(World& world, std::size_t index) const {
  UpdateFeaturesRequest request{version, {}, std::max(version, kDefaultRelease)};
  for (const Host& host : world.hosts) {
    if (!host.voter) continue;
    const auto own = host.version == kafkasim::Release{} ? broker_settings(world, host).initial_version : host.version;
    if (own < request.oldest_version) request = {version, host.node, own};
  }
  return ask(world, index, {request});
}

bool verbs::AddBroker::apply(World& world, std::size_t index) {
  for_each_target(world, index, [&](Host& host) {
    // A new broker has software that supports the finalized metadata.version.
    const kafkasim::Release finalized = View{world}.metadata().metadata_version;
    if (finalized > broker_settings(world, host).initial_version) host.version = finalized;
    start_process(world, host);
  });
  return false;
}

bool verbs::RemoveBroker::apply(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  Host& host = world.hosts[state.hosts.front()];
  host.in_cluster = host.start_waits = false;
  state.stopping.emplace_back(host.index, host.generation);
  shut_down(world, host);
  world.touched |= domain::hosts;
  return false;
}

void observe_broker_change(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  const Host& host = world.hosts[state.hosts.front()];
  if (world.scenario().timeline[index].is<verbs::AddBroker>()) {
    if (View{world}.metadata().active(host.node)) finish(world, index);
    return;
  }
  if (state.stopping.empty() || host.state != ProcessState::down) return;
  state.stopping.clear();
  // In ZooKeeper mode the registration ends with the broker's session.
  if (world.scenario().cluster.zookeeper > 0)
    finish(world, index);
  else
    ask(world, index, {UnregisterBrokerRequest{host.node}});
}

// Each partition's leader gets its own request.
bool verbs::DeleteRecords::apply(World& world, std::size_t index) const {
  std::vector<Request> requests;
  for (const TopicPartition tp : ids_of(world, partitions))
    requests.emplace_back(DeleteRecordsRequest{tp, Offset{before}, ClientConfig{}.request_timeout});
  return ask(world, index, std::move(requests));
}

bool verbs::ResetOffsets::apply(World& world, std::size_t index) const {
  return ask(world, index, {reset_request(world, *this)});
}

bool verbs::DeleteGroup::apply(World& world, std::size_t index) const {
  return ask(world, index, {DeleteGroupsRequest{View{world}.group(group)}});
}

bool verbs::Fence::apply(World& world, std::size_t index) { return ask(world, index, fences(world, index)); }

bool verbs::AbortTransaction::apply(World& world, std::size_t index) const {
  std::optional<Request> request = marker(world, *this);
  if (request) return ask(world, index, {std::move(*request)});
  fail_entry(world, index, "no such open transaction");
  return false;
}

void admin_responded(World& world, std::size_t index, ErrorCode error) {
  EntryState& state = world.timeline.entries[index];
  INVARIANT(state.unanswered > 0, "an answer belongs to a call under way");
  // The requests for a throttle precede the reassignment, so only the last response shows success.
  const auto* move = world.scenario().timeline[index].get_if<verbs::Reassign>();
  const bool preliminary = move != nullptr && move->throttle && state.unanswered > 1;
  if (error != ErrorCode::NONE)
    state.got = std::string{name(error)};
  else if (state.got.empty() && !preliminary)
    state.got = "ok";
  world.touched |= domain::timeline;
  if (--state.unanswered == 0 && state.status == EntryStatus::started) finish(world, index);
}

}  // namespace kafkasim::sim
