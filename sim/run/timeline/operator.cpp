// An operator's actions: requests through the admin tool.
#include <algorithm>
#include <optional>
#include <set>

#include "sim/run/host/runtime.hpp"
#include "sim/run/timeline/strikes.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/world/view.hpp"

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
Offset looked_up(const World& world, const CallSpec& call, TopicPartition tp) {
  const core::Partition* leader = View{world}.leader_replica(tp);
  if (leader == nullptr) return Offset{call.offset};
  if (call.to == CallSpec::To::offset) return within_log(*leader, call.offset);
  if (call.to == CallSpec::To::beginning) return leader->log().log_start();
  if (call.to == CallSpec::To::end) return leader->high_watermark();
  const Instant time = call.time.from_now ? world.now() + call.time.time : kStart + call.time.time;
  const Offset found = leader->list_offset({tp, LeaderEpoch{}, OffsetSpec::timestamp, time}, false).offset;
  return found.known() ? found : leader->high_watermark();
}

OffsetCommitRequest reset_request(const World& world, const Entry& entry) {
  const CallSpec& call = entry.call;
  OffsetCommitRequest request{
      .group = View{world}.group(call.group), .generation = {}, .member_id = {}, .partitions = {}};
  for (const auto& [named, offset] : call.offsets) {
    const TopicPartition tp{View{world}.topic(named.topic), named.partition};
    request.partitions.push_back({tp, Offset{offset}, {}});
  }
  if (!call.offsets.empty()) return request;
  const auto& groups = world.scenario().consumers;
  const auto group =
      std::find_if(groups.begin(), groups.end(), [&](const GroupSpec& one) { return one.name == call.group; });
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

Request request_of(const World& world, const Entry& entry) {
  if (entry.verb == Verb::elect) return ElectLeadersRequest{entry.unclean, ids_of(world, entry.partitions)};
  if (entry.verb == Verb::reset_offsets) return reset_request(world, entry);
  if (entry.verb == Verb::reassign) {
    std::vector<BrokerId> replicas;
    for (const int id : entry.replicas) replicas.push_back(BrokerId{id});
    return AlterPartitionReassignmentsRequest{ids_of(world, entry.partitions), std::move(replicas)};
  }
  if (entry.verb == Verb::delete_group) return DeleteGroupsRequest{View{world}.group(entry.call.group)};
  if (entry.broker)
    return IncrementalAlterConfigsRequest{.topic = {},
                                          .set = {},
                                          .invalid_config = entry.topic.invalid_config,
                                          .broker = *entry.broker == 0 ? BrokerId{} : BrokerId{*entry.broker},
                                          .set_on_brokers = entry.set_on_brokers};
  const TopicId topic = View{world}.topic(entry.topic.name);
  const TopicSpec& spec = entry.topic;
  if (entry.verb == Verb::create_topic)
    return CreateTopicsRequest{
        topic, spec.config, spec.partitions, spec.replication_factor, ids_of(spec.assignment), spec.invalid_config};
  if (entry.verb == Verb::add_partitions)
    return CreatePartitionsRequest{topic, spec.partitions, ids_of(spec.assignment)};
  return IncrementalAlterConfigsRequest{topic, spec.config, spec.invalid_config};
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
std::optional<Request> marker(const World& world, const Entry& entry) {
  const View view{world};
  const TopicPartition tp = ids_of(world, entry.partitions).front();
  const core::Partition* leader = view.leader_replica(tp);
  if (leader == nullptr) return std::nullopt;
  const core::ProducerState& producers = leader->log().producers();
  const auto& open = producers.open();
  const auto found = entry.call.offset < 0 ? open.begin() : open.find(Offset{entry.call.offset});
  if (found == open.end()) return std::nullopt;
  const core::ProducerEntry& known = producers.entries().at(found->second);
  const CoordinatorEpoch coordinator{std::max(0, known.coordinator_epoch.value())};
  return WriteTxnMarkersRequest{{{found->second, known.epoch, coordinator, false, 0, {tp}}}};
}

// One for each partition's leader.
std::vector<Request> requests_of(const World& world, const Entry& entry) {
  if (entry.verb != Verb::delete_records) return {request_of(world, entry)};
  std::vector<Request> requests;
  for (const TopicPartition tp : ids_of(world, entry.partitions))
    requests.emplace_back(DeleteRecordsRequest{tp, Offset{entry.call.offset}, ClientConfig{}.request_timeout});
  return requests;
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

bool strikes::ask_controller(World& world, std::size_t index) {
  return ask(world, index, requests_of(world, world.scenario().timeline[index]));
}

bool strikes::fence(World& world, std::size_t index) { return ask(world, index, fences(world, index)); }

bool strikes::abort_transaction(World& world, std::size_t index) {
  std::optional<Request> request = marker(world, world.scenario().timeline[index]);
  if (request) return ask(world, index, {std::move(*request)});
  fail_entry(world, index, "no such open transaction");
  return false;
}

void admin_responded(World& world, std::size_t index, ErrorCode error) {
  EntryState& state = world.timeline.entries[index];
  INVARIANT(state.unanswered > 0, "an answer belongs to a call under way");
  if (error != ErrorCode::NONE)
    state.got = std::string{name(error)};
  else if (state.got.empty())
    state.got = "ok";
  world.touched |= domain::timeline;
  if (--state.unanswered == 0 && state.status == EntryStatus::started) finish(world, index);
}

}  // namespace kafkasim::sim
