// Converts the requests and responses of a consumer and its coordinator from and to the JSON of the cases.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/protocol/message.hpp"
#include "tests/golden/member_script.hpp"

namespace kafkasim::golden {
namespace {

std::string instance(const std::string& id) { return id.empty() ? "" : " as " + id; }
std::string instance(const Json& request) { return instance(request.value("group_instance_id", "")); }

// The first error code at any depth of a response.
ErrorCode error_in(const Json& recorded) {
  ErrorCode error = ErrorCode::NONE;
  if (recorded.is_object() && recorded.contains("error"))
    error = parse_error_code(recorded.at("error").get<std::string>()).value_or(error);
  if (recorded.is_structured())
    for (const Json& part : recorded)
      if (error == ErrorCode::NONE) error = error_in(part);
  return error;
}

// Collects the objects with this key at any depth, each with its topic. Partitions are nested in topics, and topics in
// groups.
void collect(const Json& recorded, const std::string& key, std::vector<std::pair<std::string, Json>>& found,
             const std::string& topic = {}) {
  if (recorded.is_object() && recorded.contains(key)) return found.emplace_back(topic, recorded), void();
  if (!recorded.is_structured()) return;
  const std::string below = recorded.is_object() ? recorded.value("name", topic) : topic;
  for (const Json& part : recorded) collect(part, key, found, below);
}

}  // namespace

std::string MemberScript::describe(const Request& request) const {
  const std::string api{api_name(request)};
  if (const auto* join = get_if<JoinGroupRequest>(&request)) {
    std::vector<std::string> wanted;
    for (const TopicId id : join->subscription) wanted.push_back(catalogue_->topic(id));
    std::ranges::sort(wanted);
    const std::string owned = names(join->details.owned);
    return fmt::format("{} {}{}: {}", api, join->member_id, instance(join->group_instance_id), fmt::join(wanted, ",")) +
           (owned.empty() ? "" : " owned:" + owned.substr(1));
  }
  if (const auto* sync = get_if<SyncGroupRequest>(&request))
    return fmt::format("{} {}{} in {}", api, sync->member_id, instance(sync->group_instance_id),
                       sync->generation.value());
  if (const auto* beat = get_if<HeartbeatRequest>(&request))
    return fmt::format("{} {}{} in {}", api, beat->member_id, instance(beat->group_instance_id),
                       beat->generation.value());
  if (const auto* leave = get_if<LeaveGroupRequest>(&request)) return api + " " + leave->members.at(0).member_id;
  if (const auto* commit = get_if<OffsetCommitRequest>(&request)) {
    std::string text = fmt::format("{} {}{} in {}:", api, commit->member_id, instance(commit->group_instance_id),
                                   commit->generation.value());
    for (const auto& part : commit->partitions)
      text += fmt::format(" {}={}", catalogue_->name(part.partition), part.offset.value());
    return text;
  }
  if (const auto* fetch = get_if<OffsetFetchRequest>(&request)) return api + ":" + names(fetch->partitions);
  return api;
}

std::string MemberScript::describe(const std::string& api, const Json& request) {
  const std::string prefix = api + " " + request.value("member_id", "") + instance(request);
  const std::string generation = " in " + std::to_string(request.value("generation_id", -1));
  if (api == "JoinGroup") {
    std::string metadata = request.at("protocols").at(0).at("metadata").get<std::string>();
    return prefix + ": " + metadata;
  }
  if (api == "SyncGroup" || api == "Heartbeat") return prefix + generation;
  if (api == "LeaveGroup") return api + " " + request.at("members").at(0).at("member_id").get<std::string>();
  std::string partitions;
  if (api == "OffsetFetch") {
    std::vector<std::pair<std::string, Json>> topics;
    collect(request, "partition_indexes", topics);
    for (const auto& [unused, topic] : topics)
      for (const Json& index : topic.at("partition_indexes"))
        partitions += " " + topic.at("name").get<std::string>() + "-" + index.dump();
    return api + ":" + partitions;
  }
  std::vector<std::pair<std::string, Json>> offsets;
  collect(request, "partition_index", offsets);
  for (const auto& [topic, part] : offsets)
    partitions +=
        fmt::format(" {}-{}={}", topic, part.at("partition_index").dump(), part.at("committed_offset").dump());
  return fmt::format("{} in {}:{}", prefix, request.value("generation_id_or_member_epoch", -1), partitions);
}

Response MemberScript::response(const std::string& api, const Json& recorded) {
  const ErrorCode error = error_in(recorded);
  if (api == "FindCoordinator") {
    const Json found = recorded.value("coordinators", Json::array());
    return FindCoordinatorResponse{error, BrokerId{found.empty() ? 1 : found.at(0).value("node_id", 0) + 1}};
  }
  if (api == "JoinGroup") {
    JoinGroupResponse joined;
    joined.error = error;
    joined.generation = Generation{recorded.value("generation_id", -1)};
    joined.protocol = strategy_;
    joined.leader = recorded.value("leader", "");
    joined.member_id = recorded.value("member_id", "");
    joined.skip_assignment = recorded.value("skip_assignment", false);
    for (const Json& member : recorded.value("members", Json::array())) {
      const std::string metadata = member.at("metadata").get<std::string>();
      JoinGroupResponse::Member& entry = joined.members.emplace_back();
      entry.member_id = member.at("member_id").get<std::string>();
      entry.subscription = topics(metadata.substr(0, metadata.find(' ')));
    }
    return joined;
  }
  if (api == "SyncGroup") {
    const std::string assignment = recorded.value("assignment", "");
    return SyncGroupResponse{error, assignment == "(none)" ? Assignment{} : partitions(assignment)};
  }
  if (api == "Heartbeat") return HeartbeatResponse{error};
  if (api == "LeaveGroup") return LeaveGroupResponse{error, {error}};
  if (api == "OffsetCommit") return OffsetCommitResponse{error};
  OffsetFetchResponse fetched{error, {}};
  std::vector<std::pair<std::string, Json>> offsets;
  collect(recorded, "committed_offset", offsets);
  for (const auto& [topic, part] : offsets) {
    const std::int64_t epoch = part.value("committed_leader_epoch", -1);
    fetched.partitions.push_back({partition(topic + "-" + part.at("partition_index").dump()),
                                  offset(part.at("committed_offset")),
                                  epoch < 0 ? LeaderEpoch{} : LeaderEpoch{static_cast<std::int32_t>(epoch)}});
  }
  return fetched;
}

Response MemberScript::metadata() const {
  MetadataResponse reply;
  for (std::int32_t id = 1; id <= 6; ++id) reply.brokers.push_back(BrokerId{id});
  for (const auto& [tp, leader] : leaders_) reply.partitions.push_back({tp, ErrorCode::NONE, leader.id, leader.epoch});
  return reply;
}

TopicId MemberScript::topic(const std::string& name) {
  const auto found = std::ranges::find(catalogue_->topics, name);
  const auto index = static_cast<std::int32_t>(found - catalogue_->topics.begin());
  if (found == catalogue_->topics.end()) catalogue_->topics.push_back(name);
  return TopicId{index};
}

std::vector<TopicId> MemberScript::topics(const std::string& names) {
  std::vector<TopicId> result;
  for (std::size_t position = 0; position < names.size();) {
    const std::size_t end = std::min(names.find(',', position), names.size());
    result.push_back(topic(names.substr(position, end - position)));
    position = end + 1;
  }
  std::ranges::sort(result);
  return result;
}

std::vector<TopicId> MemberScript::subscription(const Json& names) {
  return topics(fmt::to_string(fmt::join(names.get<std::vector<std::string>>(), ",")));
}

TopicPartition MemberScript::partition(const std::string& name) {
  const std::size_t dash = name.rfind('-');
  return {topic(name.substr(0, dash)), std::stoi(name.substr(dash + 1))};
}

std::vector<TopicPartition> MemberScript::partitions(const std::string& names) {
  std::vector<TopicPartition> result;
  for (std::size_t position = 0; position < names.size();) {
    const std::size_t end = std::min(names.find(',', position), names.size());
    result.push_back(partition(names.substr(position, end - position)));
    position = end + 1;
  }
  return result;
}

std::vector<OffsetCommitRequest::Partition> MemberScript::offsets(const Json& by_partition) {
  std::vector<OffsetCommitRequest::Partition> result;
  for (const auto& [name, position] : by_partition.items())
    result.push_back({partition(name), offset(position.at("offset")), {}});
  return result;
}

std::string MemberScript::names(const std::vector<TopicPartition>& partitions) const {
  std::string text;
  for (const TopicPartition tp : partitions) text += " " + catalogue_->name(tp);
  return text;
}

}  // namespace kafkasim::golden
