// The requests of the consumer protocol (KIP-848).
#include <algorithm>

#include <fmt/format.h>

#include "core/group/consumer/consumer_group.hpp"
#include "sim/run/history/group_terms.hpp"
#include "sim/run/world/world.hpp"
#include "sim/serve/gateway/broker_pattern.hpp"
#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {
namespace {

// Returns false if the pattern is invalid.
bool match_topic_names(const Call& call, Shared::Pattern& known) {
  known.topics = call.shared.names.topics().size();
  std::vector<TopicId>& matching = known.pattern.matching;
  matching.clear();
  BrokerPattern compiled{call, known.pattern.text};
  for (const auto& [name, id] : call.shared.names.topics())
    if (compiled.matches(name)) matching.push_back(id);
  std::ranges::sort(matching);
  return compiled.is_valid();
}

// The coordinator has no regex engine and no authorizer, so the request carries the matching topics, with an unknown id
// for each hidden one. It carries them again when names or ACLs have changed. Returns false if the pattern is invalid.
bool add_pattern(Call& call, ConsumerGroupHeartbeatRequest& request) {
  const std::pair member{request.group, request.member_id};
  if (request.member_epoch <= kJoinEpoch) call.shared.patterns.erase(member);  // a join states the whole subscription
  if (!call.in["regex"].null()) call.shared.patterns[member] = {{call.in["regex"].text(), {}}, 0};
  const auto known = call.shared.patterns.find(member);
  if (known == call.shared.patterns.end()) return true;
  const bool has_new_names = known->second.topics != call.shared.names.topics().size();
  if (has_new_names && !match_topic_names(call, known->second)) {
    call.shared.patterns.erase(known);
    return false;
  }
  kafkasim::TopicPattern visible = known->second.pattern;
  for (TopicId& topic : visible.matching)
    if (call.rules().checks_all_permissions && !call.may_see(topic)) topic = {};
  if (!has_new_names && visible.matching == known->second.sent) return true;
  known->second.sent = visible.matching;
  request.pattern = std::move(visible);
  return true;
}

bool has_denied_topic(const Call& call, const core::GroupDescription& group) {
  for (const core::MemberDescription& member : group.member_descriptions)
    for (const Assignment* partitions : {&member.assigned, &member.target})
      for (const TopicPartition tp : *partitions)
        if (call.authorize(tp.topic) != ErrorCode::NONE) return true;
  return false;
}

void describe_consumer_group(Call& call, const core::GroupCoordinator& coordinator, GroupId id, Data& answer) {
  const core::GroupDescription group = *coordinator.describe(id);
  if (call.rules().checks_all_permissions && has_denied_topic(call, group))
    return set_error(answer, ErrorCode::TOPIC_AUTHORIZATION_FAILED,
                     "The client may not describe a topic of the group.");
  if (call.in["operations"].flag())
    answer.set("operations", authorized_operations(call, AclResource::Type::group, answer["group"].view()));
  answer.set_text("state", std::string{state_name(group.state)}).set_text("assignor", group.assignor);
  answer.set("epoch", group.epoch).set("assignment_epoch", group.assignment_epoch);
  for (const core::MemberDescription& member : group.member_descriptions) {
    Data& described = answer.add("members").set_text("member", member.id).set("member_epoch", member.epoch);
    described.set_text("client_id", member.client).set_text("client_host", std::string{kClientHost});
    described.set("type", member.protocol == GroupType::consumer ? 1 : 0);
    if (!member.instance_id.empty()) described.set_text("instance", member.instance_id);
    const ConsumerMemberMetadata& stated = *coordinator.consumer_group(id)->member(member.id)->metadata;
    if (!stated.rack.empty()) described.set_text("rack", stated.rack);
    described.set_text("regex", stated.pattern.text);
    for (const TopicId topic : stated.topics)
      described.push_text("subscription", call.world().plan->names->topic(topic));
    call.add_topics(described.edit("assignment"), member.assigned);
    call.add_topics(described.edit("target"), member.target);
  }
}

}  // namespace

void consumer_group_heartbeat(Call& call) {
  const Data& in = call.in;
  ConsumerGroupHeartbeatRequest request;
  for (const char* field : {"group", "instance", "rack"})
    if (!in[field].null() && in[field].view().empty()) {
      call.out.set("error", ErrorCode::INVALID_REQUEST).set_text("message", std::string{field} + " id is empty.");
      return;
    }
  request.group = call.own_group(in["group"].view());
  request.member_id = in["member"].text();
  request.member_epoch = in["member_epoch"].int32();
  if (request.member_id.empty() && call.version == 0 && request.member_epoch == kJoinEpoch)  // before KIP-1082
    request.member_id = fmt::format("member-{}-{}", call.sender.connection, call.correlation);
  if (!request.group.known() || request.member_id.empty() || request.member_epoch < kStaticLeaveEpoch) {
    call.out.set("error", request.group.known() ? ErrorCode::INVALID_REQUEST : ErrorCode::GROUP_AUTHORIZATION_FAILED);
    return;
  }
  if (call.authorize_request() == ErrorCode::TOPIC_AUTHORIZATION_FAILED)  // the broker checks the group
    return void(call.out.set("error", ErrorCode::TOPIC_AUTHORIZATION_FAILED));
  request.client_id = call.sender.client_id;
  request.instance_id = in["instance"].text();
  if (!in["rack"].null()) request.rack = in["rack"].text();
  if (in["rebalance_timeout"].number() >= 0) request.rebalance_timeout = rebalance_timeout_of(in["rebalance_timeout"]);
  if (!in["subscription"].null()) request.topics = subscribed_topics(call, in["subscription"]);
  if (!in["assignor"].null()) request.server_assignor = in["assignor"].text();
  if (!in["topics"].null()) request.owned = call.partitions_in(in);
  if (!add_pattern(call, request)) {
    call.out.set("error", kInvalidRegularExpression).set_text("message", "The pattern is invalid or too complex.");
    return;
  }
  const GroupId group = request.group;
  const MemberId member = request.member_id;
  if (request.member_epoch < kJoinEpoch) call.shared.groups.left(call.sender, group, member);
  if (request.member_epoch == kJoinEpoch) {
    call.shared.groups.joins(call.sender, group, rebalance_timeout_of(in["rebalance_timeout"]));
    call.shared.groups.owners().releases(call.sender, group, member, OutsideOwner::Release::rejoined);
  }
  call.shared.groups.heard_from(call.sender, group, member);
  if (request.owned) call.shared.groups.owns(call.sender, group, member, *request.owned);
  call.ask(std::move(request),
           [&call, group, member](const ConsumerGroupHeartbeatResponse& response, const core::Broker&) {
             call.out.set("error", response.error);
             if (response.error != ErrorCode::NONE) return;
             call.out.set_text("member", member).set("member_epoch", response.member_epoch);
             call.out.set("interval", response.heartbeat_interval / 1ms);
             if (!response.assignment) return;
             call.add_topics(call.out.edit("assignment"), *response.assignment);
             call.delivered = [&call, group, member, partitions = *response.assignment] {
               call.shared.groups.assigned(call.sender, group, member, partitions);
             };
           });
}

void consumer_group_describe(Call& call) {
  call.at_broker([&call](const core::Broker& broker) {
    std::set<std::string_view> seen;
    for (const Data& name : call.in["groups"]) {
      if (!seen.insert(name.view()).second) continue;
      const ErrorCode error = coordinator_error(call, broker, name.view());
      Data& answer = call.out.add("groups").set_text("group", name.text()).set("error", error);
      if (error != ErrorCode::NONE) continue;
      const GroupId id = call.shared.names.find_group(name.view());
      if (id.known() && broker.coordinator().consumer_group(id) != nullptr)
        describe_consumer_group(call, broker.coordinator(), id, answer);
      else
        answer.set("error", ErrorCode::GROUP_ID_NOT_FOUND)
            .set_text("message", "Group " + name.text() + " is not a consumer group.");
    }
  });
}

}  // namespace kafkasim::sim::wire
