// The requests of the classic group protocol, and those that list, describe and delete groups.
#include <algorithm>
#include <ranges>

#include "sim/common/util/strings.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/world/world.hpp"
#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr std::string_view kConsumerType = "consumer";

// Returns an unknown id, and sets the error, if the client cannot be a member of the request's group.
GroupId member_group(Call& call) {
  const std::string_view name = call.in["group"].view();
  const GroupId group = name.empty() ? GroupId{} : call.own_group(name);
  if (!group.known()) call.out.set("error", name.empty() ? kInvalidGroupId : ErrorCode::GROUP_AUTHORIZATION_FAILED);
  return group;
}

// Other protocol types have other bytes, and the coordinator forwards bytes that are invalid.
std::optional<Data> read_embedded(const Layout& layout, std::string_view bytes) {
  constexpr int kNewestVersion = 3;
  try {
    ByteReader reader{bytes};
    return Data::read(layout, reader, {std::clamp(static_cast<int>(reader.integer(2)), 0, kNewestVersion), false});
  } catch (const BadInput&) {
    return std::nullopt;
  }
}

void read_subscription(Call& call, std::string_view bytes, JoinGroupRequest& request) {
  const std::optional<Data> subscription = read_embedded(subscription_layout(), bytes);
  if (!subscription) return;
  request.subscription = subscribed_topics(call, (*subscription)["subscription"]);
  request.subscription_generation = Generation{std::max((*subscription)["generation"].int32(), -1)};
  request.details.owned = call.partitions_in(*subscription);
  request.details.rack = (*subscription)["rack"].text();
}

std::string metadata_for(const SubscriptionDetails& details, const std::string& protocol) {
  return details.bytes && details.bytes->contains(protocol) ? details.bytes->at(protocol) : "";
}

// The coordinator of a consumer group assigns the partitions of its classic members itself.
std::string write_assignment(Call& call, Assignment partitions) {
  std::ranges::sort(partitions);
  Data assignment{assignment_layout()};
  call.add_topics(assignment, partitions);
  std::string bytes(2, '\0');
  assignment.write(bytes, {});
  return bytes;
}

void answer_join(Call& call, const JoinGroupResponse& response) {
  Data& out = call.out.set("error", response.error).set("generation", response.generation.value());
  out.set_text("leader", response.leader).set_text("member", response.member_id);
  if (response.error != ErrorCode::NONE) return;
  out.set_text("protocol_type", call.in["protocol_type"].text()).set_text("protocol", response.protocol);
  out.set("skip_assignment", response.skip_assignment);
  for (const JoinGroupResponse::Member& member : response.members) {
    Data& answer = out.add("members").set_text("member", member.member_id);
    answer.set_text("metadata", metadata_for(member.details, response.protocol));
    if (!member.group_instance_id.empty()) answer.set_text("instance", member.group_instance_id);
  }
}

void describe_classic_group(const core::ClassicGroup& group, Data& answer) {
  const bool stable = group.state() == core::GroupState::stable;
  answer.set_text("state", std::string{state_name(group.state())}).set_text("protocol_type", group.protocol_type());
  if (stable) answer.set_text("protocol", group.protocol());
  for (const auto& [id, member] : group.members()) {
    Data& described = answer.add("members").set_text("member", id);
    described.set_text("client_id", member.client).set_text("client_host", std::string{kClientHost});
    if (member.is_static()) described.set_text("instance", member.instance_id);
    if (stable) described.set_text("metadata", metadata_for(member.details, group.protocol()));
    if (stable && member.assignment_bytes) described.set_text("assignment", *member.assignment_bytes);
  }
}

bool passes_filter(const Data& filter, std::string_view value) {
  const auto is_value = [&](const Data& wanted) { return lower_case(wanted.view()) == lower_case(value); };
  return filter.size() == 0 || std::ranges::any_of(filter, is_value);
}

}  // namespace

std::vector<TopicId> subscribed_topics(Call& call, const Data& names) {
  std::set<TopicId> topics;
  for (const Data& name : names) topics.insert(call.shared.names.topic(name.view()));
  topics.erase(TopicId{});
  return {std::from_range, topics};
}

ErrorCode coordinator_error(const Call& call, const core::Broker& broker, std::string_view group) {
  if (call.authorize(AclResource::Type::group, group) != ErrorCode::NONE) return ErrorCode::GROUP_AUTHORIZATION_FAILED;
  const std::int32_t partitions = broker.image().partition_count(call.world().plan->names->offsets_topic);
  if (partitions == 0) return ErrorCode::COORDINATOR_NOT_AVAILABLE;
  const std::int32_t partition = core::GroupCoordinator::partition_for(group, partitions);
  if (!broker.coordinator().leads(partition)) return ErrorCode::NOT_COORDINATOR;
  return broker.coordinator().loading(partition) ? ErrorCode::COORDINATOR_LOAD_IN_PROGRESS : ErrorCode::NONE;
}

void join_group(Call& call) {
  constexpr int kFirstWithKnownMemberId = 4, kFirstWithSkipAssignment = 9;
  const Data& in = call.in;
  JoinGroupRequest request;
  request.group = member_group(call);
  if (!request.group.known()) return;
  request.member_id = in["member"].text();
  request.client_id = call.sender.client_id;
  request.session_timeout = duration_of(in["session_timeout"]);
  request.rebalance_timeout = rebalance_timeout_of(in[call.version == 0 ? "session_timeout" : "rebalance_timeout"]);
  call.shared.groups.joins(call.sender, request.group, request.rebalance_timeout);
  call.application().joins_classic_group = true;
  request.known_member_id_required = call.version >= kFirstWithKnownMemberId;
  request.may_skip_assignment = call.version >= kFirstWithSkipAssignment;
  request.protocol_type = in["protocol_type"].text();
  request.group_instance_id = in["instance"].text();
  std::map<std::string, std::string> bytes;
  for (const Data& protocol : in["protocols"])
    if (bytes.emplace(protocol["name"].text(), protocol["metadata"].text()).second)
      request.protocols.push_back(protocol["name"].text());
  if (request.protocol_type == kConsumerType && !bytes.empty())
    read_subscription(call, bytes.at(request.protocols.front()), request);
  request.details.bytes = SharedValue{std::move(bytes)};
  // Some clients also list their former partitions for an eager assignor. "stream" is the assignor of Kafka Streams.
  const bool is_cooperative = std::ranges::all_of(
      request.protocols, [](const auto& name) { return name == "cooperative-sticky" || name == "stream"; });
  call.shared.groups.owners().releases(call.sender, request.group, request.member_id, OutsideOwner::Release::rejoined,
                                       is_cooperative ? request.details.owned : Assignment{});
  call.ask(std::move(request),
           [&call](const JoinGroupResponse& response, const core::Broker&) { answer_join(call, response); });
}

void sync_group(Call& call) {
  const Data& in = call.in;
  const GroupId group = member_group(call);
  if (!group.known()) return;
  SyncGroupRequest request{group,
                           Generation{in["generation"].int32()},
                           in["member"].text(),
                           {},
                           in["protocol_type"].text(),
                           in["protocol"].text(),
                           in["instance"].text()};
  std::map<MemberId, OpaqueBytes> bytes;
  for (const Data& member : in["assignments"]) {
    bytes[member["member"].text()] = OpaqueBytes{member["assignment"].text()};
    if (const std::optional<Data> assignment = read_embedded(assignment_layout(), member["assignment"].view()))
      request.assignments.emplace_back(member["member"].text(), call.partitions_in(*assignment));
  }
  request.assignment_bytes = SharedValue{std::move(bytes)};
  call.ask(std::move(request), [&call, group](const SyncGroupResponse& response, const core::Broker& broker) {
    call.out.set("error", response.error);
    if (response.error != ErrorCode::NONE) return;
    const core::ClassicGroup* classic = broker.coordinator().group(group);
    call.out.set_text("protocol_type", classic != nullptr ? classic->protocol_type() : std::string{kConsumerType});
    call.out.set_text("protocol", classic != nullptr ? classic->protocol() : call.in["protocol"].text());
    if (response.assignment_bytes)
      call.out.set_text("assignment", *response.assignment_bytes);
    else if (classic == nullptr || !response.assignment.empty())
      call.out.set_text("assignment", write_assignment(call, response.assignment));
    call.delivered = [&call, group, partitions = response.assignment] {
      call.shared.groups.assigned(call.sender, group, call.in["member"].text(), partitions);
    };
  });
}

void heartbeat(Call& call) {
  const Data& in = call.in;
  const GroupId group = member_group(call);
  if (!group.known()) return;
  call.shared.groups.heard_from(call.sender, group, in["member"].text());
  call.ask(HeartbeatRequest{group, Generation{in["generation"].int32()}, in["member"].text(), in["instance"].text()},
           [&call](const HeartbeatResponse& response, const core::Broker&) { call.out.set("error", response.error); });
}

void leave_group(Call& call) {
  constexpr int kFirstWithList = 3;
  LeaveGroupRequest request{member_group(call), {}};
  if (!request.group.known()) return;
  if (call.version < kFirstWithList) {
    request.members.push_back({call.in["member"].text()});
    call.shared.groups.left(call.sender, request.group, call.in["member"].text());
  }
  std::vector<Data*> answers;
  for (const Data& member : call.in["members"]) {
    request.members.push_back({member["member"].text(), member["instance"].text()});
    call.shared.groups.left(call.sender, request.group, member["member"].text(), member["reason"].view());
    answers.push_back(&call.out.add("members").set_text("member", member["member"].text()));
    if (!member["instance"].null()) answers.back()->set_text("instance", member["instance"].text());
  }
  call.ask(std::move(request), [&call, answers](const LeaveGroupResponse& response, const core::Broker&) {
    const bool of_members = !answers.empty() && response.members.size() == answers.size();
    if (!of_members) call.out.set("error", response.error);
    for (std::size_t i = 0; i < answers.size(); ++i)
      answers[i]->set("error", of_members ? response.members[i] : response.error);
  });
}

void describe_groups(Call& call) {
  constexpr int kFirstWithNotFound = 6;
  call.at_broker([&call](const core::Broker& broker) {
    std::set<std::string_view> seen;
    for (const Data& name : call.in["groups"]) {
      if (!seen.insert(name.view()).second) continue;
      const ErrorCode error = coordinator_error(call, broker, name.view());
      Data& answer = call.out.add("groups").set_text("group", name.text()).set("error", error);
      if (error != ErrorCode::NONE) continue;
      if (call.in["operations"].flag())
        answer.set("operations", authorized_operations(call, AclResource::Type::group, name.view()));
      const GroupId id = call.shared.names.find_group(name.view());
      if (const core::ClassicGroup* group = id.known() ? broker.coordinator().group(id) : nullptr)
        describe_classic_group(*group, answer);
      else if (answer.set_text("state", "Dead"); call.version >= kFirstWithNotFound)
        answer.set("error", ErrorCode::GROUP_ID_NOT_FOUND).set_text("message", "Group " + name.text() + " not found.");
    }
  });
}

void list_groups(Call& call) {
  call.at_broker([&call](const core::Broker& broker) {
    for (std::int32_t i = 0; i < broker.image().partition_count(call.world().plan->names->offsets_topic); ++i)
      if (broker.coordinator().loading(i)) call.out.set("error", ErrorCode::COORDINATOR_LOAD_IN_PROGRESS);
    if (call.out["error"].flag()) return;
    for (const auto& [name, id] : call.shared.names.groups()) {
      const std::optional<core::GroupSummary> summary = broker.coordinator().summary(id);
      if (!summary || !(call.has_cluster_substitute() || call.may_see(AclResource::Type::group, name))) continue;
      const core::ClassicGroup* classic = broker.coordinator().group(id);
      const std::string state{state_name(summary->state)}, type{classic != nullptr ? "classic" : kConsumerType};
      if (!passes_filter(call.in["states"], state) || !passes_filter(call.in["types"], type)) continue;
      Data& answer = call.out.add("groups").set_text("group", name).set_text("state", state).set_text("type", type);
      answer.set_text("protocol_type", classic != nullptr ? classic->protocol_type() : type);
    }
  });
}

void delete_groups(Call& call) {
  for (const Data& name : call.in["groups"]) {
    Data& answer = call.out.add("groups").set_text("group", name.text());
    const GroupId group = call.own_group(name.view());
    answer.set("error", ErrorCode::GROUP_AUTHORIZATION_FAILED);
    if (group.known() && call.authorize(AclResource::Type::group, name.view()) == ErrorCode::NONE)
      call.ask(DeleteGroupsRequest{group}, [&answer](const DeleteGroupsResponse& response, const core::Broker&) {
        answer.set("error", response.error);
      });
  }
}

}  // namespace kafkasim::sim::wire
