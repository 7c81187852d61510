#include "tests/golden/consumer_group_script.hpp"

#include <algorithm>
#include <chrono>
#include <memory>
#include <sstream>
#include <stdexcept>

#include "core/group/consumer_groups.hpp"
#include "tests/golden/recorded_rules.hpp"

namespace kafkasim::golden {
namespace {

constexpr GroupId kScriptGroup{0};
constexpr std::size_t kMaxScriptTopics = 16;

Duration milliseconds_of(const Json& value) { return std::chrono::milliseconds{value.get<std::int64_t>()}; }

std::string string_of(const Json& object, const char* key) {
  return object.contains(key) && !object.at(key).is_null() ? object.at(key).get<std::string>() : "";
}

Json comma_list(const std::string& text) {
  Json list = Json::array();
  std::istringstream stream{text};
  for (std::string item; std::getline(stream, item, ',');) list.push_back(item);
  return list;
}

// A protocol of a case, such as "range=bar,foo owned:bar-0".
struct ScriptProtocol {
  explicit ScriptProtocol(const std::string& text) : name{text.substr(0, text.find('='))} {
    const std::string rest = text.substr(name.size() + 1);
    topics = comma_list(rest.substr(0, rest.find(' ')));
    const std::size_t colon = rest.find(':');
    owned = comma_list(colon == std::string::npos ? "" : rest.substr(colon + 1));
  }
  std::string name;
  Json topics, owned;
};

BrokerConfig script_config(const Json& given) {
  BrokerConfig config;
  config.rules.release = {4, 0};  // the first release after the recording
  config.offsets_topic_num_partitions = 1;
  config.group_min_session_timeout = Duration{};
  config.offsets_retention_check_interval = Duration::max();
  config.group_consumer_assignment_interval = Duration{};
  config.group_consumer_session_timeout = milliseconds_of(given.at("consumer_session_timeout_ms"));
  config.group_consumer_heartbeat_interval = milliseconds_of(given.at("consumer_heartbeat_interval_ms"));
  // Kafka's tests register a mock under one of these names.
  if (!given.contains("assignors")) config.group_consumer_assignors = {"range", "no-op"};
  if (const Json& size = given.at("classic_group_max_size"); !size.is_null()) config.group_max_size = size.get<int>();
  if (const Json& size = given.at("consumer_group_max_size"); !size.is_null())
    config.group_consumer_max_size = size.get<int>();
  const std::map<std::string, MigrationPolicy> policies{{"bidirectional", MigrationPolicy::bidirectional},
                                                        {"upgrade", MigrationPolicy::upgrade},
                                                        {"downgrade", MigrationPolicy::downgrade},
                                                        {"disabled", MigrationPolicy::disabled}};
  config.group_consumer_migration_policy = policies.at(given.at("migration_policy").get<std::string>());
  return config;
}

std::string record_kind(const GroupRecord& any_record) {
  static constexpr const char* kKinds[] = {"Metadata",
                                           "TargetAssignmentMetadata",
                                           "MemberMetadata",
                                           "TargetAssignmentMember",
                                           "CurrentMemberAssignment",
                                           "RegularExpression"};
  const auto* record = get_if<ConsumerGroupRecord>(&any_record.value);
  if (record == nullptr)
    return holds_alternative<GroupTombstone>(any_record.value) ? "-GroupMetadata" : "GroupMetadata";
  return std::string{record->is_tombstone() ? "-" : ""} + "ConsumerGroup" + kKinds[record->value.index()];
}

}  // namespace

ConsumerGroupScript::ConsumerGroupScript(const Json& config)
    : config_{script_config(config)},
      catalogue_{
          std::make_shared<const Catalogue>(Catalogue{std::vector<std::string>(kMaxScriptTopics, "t"), {"g"}, {}})} {
  restart();
}

void ConsumerGroupScript::restart() {
  coordinator_ = core::GroupCoordinator{catalogue_, config_};
  coordinator_.consumer_groups().rules = kRecordedRules;
  Turn turn{now_, now_, choices_, out_};
  coordinator_.on_elected(0, LeaderEpoch{0}, turn);
  coordinator_.load(0, LeaderEpoch{0}, log_, turn);
  collect(turn);
}

void ConsumerGroupScript::set_group(const Json& group) {
  log_ = {RecordContentsPtr{group.contains("generation") ? GroupRecords{{SharedValue{classic_record(group)}}}
                                                         : consumer_records(group)}};
  restart();
}

GroupRecords ConsumerGroupScript::consumer_records(const Json& group) {
  GroupRecords records;
  core::ConsumerGroup loaded{kScriptGroup};
  const auto add = [&](const std::string& name, auto value) {
    const ConsumerGroupRecord record{kScriptGroup, name, SharedValue{std::move(value)}};
    loaded.apply(record);
    records.push_back({record});
  };
  for (const auto& [id, member] : group.at("members").items()) {
    ConsumerMemberMetadata metadata{.client = "client",
                                    .instance_id = string_of(member, "instance"),
                                    .rebalance_timeout = milliseconds_of(member.at("rebalance_ms")),
                                    .topics = names_.topics(member.at("topics")),
                                    .server_assignor = string_of(member, "assignor")};
    if (member.contains("classic_protocol"))
      metadata.classic = ClassicMemberMetadata{milliseconds_of(member.at("classic_session_ms")), {"range"}};
    add(id, metadata);
    add(id, names_.current(member));
    if (member.contains("target")) add(id, names_.partitions(member.at("target")));
  }
  core::SubscribableTopics topics;
  topics.update(image_);
  const std::uint64_t hash = group.value("stale_metadata", false) ? 0 : loaded.metadata_hash(topics);
  add("", ConsumerGroupEpoch{group.at("group_epoch").get<std::int32_t>(), hash});
  add("", TargetAssignmentEpoch{group.at("assignment_epoch").get<std::int32_t>()});
  return records;
}

GroupMetadataRecord ConsumerGroupScript::classic_record(const Json& group) {
  GroupMetadataRecord record{kScriptGroup,
                             Generation{group.at("generation").get<std::int32_t>()},
                             string_of(group, "protocol"),
                             string_of(group, "leader"),
                             {},
                             string_of(group, "protocol_type")};
  for (const Json& member : group.value("members", Json::array())) {
    const ScriptProtocol protocol{member.at("protocols").front().get<std::string>()};
    record.members.push_back({string_of(member, "id"), "client", milliseconds_of(member.at("session_ms")),
                              milliseconds_of(member.at("rebalance_ms")), names_.topics(protocol.topics),
                              names_.partitions(comma_list(string_of(member, "assignment"))), Generation{},
                              string_of(member, "instance")});
  }
  return record;
}

void ConsumerGroupScript::set_topics(const Json& topics) {
  const std::int64_t end = image_.end;
  image_ = {};
  for (const auto& [name, count] : topics.items()) {
    const TopicId topic = names_.topic(name);
    image_.topics[topic] = {};
    for (std::int32_t number = 0; number < count.get<std::int32_t>(); ++number) image_.partitions[{topic, number}] = {};
  }
  image_.end = end + 1;
}

void ConsumerGroupScript::perform(const Json& step) {
  const std::string op = step.at("op").get<std::string>();
  writes_ = Json::array();
  if (op == "metadata") return set_topics(step.at("topics"));
  if (op == "coordinator_loaded") return restart();
  if (op == "log_append_result") return;
  reply_ = nullptr;
  coordinator_.on_metadata(image_);
  if (op == "advance") {
    const Instant end = now_ + milliseconds_of(step.at("ms"));
    while (timer_ <= end) {
      now_ = std::max(now_, std::exchange(timer_, kNever));
      Turn turn{now_, now_, choices_, out_};
      coordinator_.on_timer(turn);
      collect(turn);
    }
    now_ = end;
    return;
  }
  Turn turn{now_, now_, choices_, out_};
  const Generation generation{step.value("generation", -1)};
  const MemberId member = string_of(step, "member");
  if (op == "consumer_heartbeat") {
    consumer_heartbeat(step, turn);
  } else if (op == "join") {
    join(step, turn);
  } else if (op == "sync") {
    coordinator_.on_sync({},
                         {kScriptGroup,
                          generation,
                          member,
                          {},
                          string_of(step, "protocol_type"),
                          string_of(step, "protocol"),
                          string_of(step, "instance")},
                         turn);
  } else if (op == "heartbeat") {
    coordinator_.on_heartbeat({}, {kScriptGroup, generation, member, string_of(step, "instance")}, turn);
  } else if (op == "leave") {
    LeaveGroupRequest request{kScriptGroup, {}};
    for (const Json& entry : step.at("members"))
      request.members.push_back({string_of(entry, "member"), string_of(entry, "instance")});
    coordinator_.on_leave({}, request, turn);
  } else {
    throw std::runtime_error{"unknown op " + op};
  }
  collect(turn);
}

void ConsumerGroupScript::consumer_heartbeat(const Json& step, Turn& turn) {
  ConsumerGroupHeartbeatRequest request{kScriptGroup, string_of(step, "member"), step.at("epoch").get<std::int32_t>(),
                                        "client", string_of(step, "instance")};
  // The coordinator generated the id in version 0 of the request. The client does so now.
  if (request.member_id.empty()) request.member_id = string_of(step.at("expect"), "member");
  if (step.contains("rebalance_ms")) request.rebalance_timeout = milliseconds_of(step.at("rebalance_ms"));
  if (step.contains("topics")) request.topics = names_.topics(step.at("topics"));
  if (step.contains("assignor")) request.server_assignor = string_of(step, "assignor");
  if (step.contains("owned")) request.owned = names_.partitions(step.at("owned"));
  coordinator_.on_consumer_heartbeat({}, request, image_, turn);
}

void ConsumerGroupScript::join(const Json& step, Turn& turn) {
  JoinGroupRequest request;
  request.group = kScriptGroup;
  request.member_id = string_of(step, "member");
  request.client_id = "#1";  // a generated id then sorts as in the cases
  request.session_timeout = milliseconds_of(step.at("session_ms"));
  request.rebalance_timeout = milliseconds_of(step.at("rebalance_ms"));
  request.known_member_id_required = step.at("version").get<int>() >= 4;
  request.protocol_type = string_of(step, "protocol_type");
  request.group_instance_id = string_of(step, "instance");
  for (const Json& text : step.at("protocols")) {
    const ScriptProtocol protocol{text.get<std::string>()};
    request.protocols.push_back(protocol.name);
    request.subscription = names_.topics(protocol.topics);
    request.details.owned = names_.partitions(protocol.owned);
  }
  coordinator_.on_join({}, std::move(request), turn);
}

void ConsumerGroupScript::collect(Turn& turn) {
  for (const core::PendingWrite& write : coordinator_.take_writes()) {
    log_.push_back(write.records);
    for (const GroupRecord& record : get<GroupRecords>(*write.records)) {
      const auto* consumer = get_if<ConsumerGroupRecord>(&record.value);
      const bool named = consumer != nullptr && !consumer->name.empty();
      writes_.push_back(record_kind(record) + (named ? ":" + case_id(consumer->name) : ""));
    }
    coordinator_.on_write_done(write.token, ErrorCode::NONE, turn);
  }
  for (const Effect& effect : out_.effects()) {
    if (const auto* timer = get_if<SetTimer>(&effect)) timer_ = timer->at;
    if (const auto* sent = get_if<SendReply>(&effect)) reply_ = response_json(sent->response);
  }
  out_.clear();
}

// The coordinator appends a number to the client id.
std::string ConsumerGroupScript::case_id(const MemberId& id) const { return id.starts_with("#1-") ? "#1" : id; }

Json ConsumerGroupScript::response_json(const Response& response) const {
  const auto with_error = [](ErrorCode error) { return Json{{"error", std::string{name(error)}}}; };
  if (const auto* heartbeat = get_if<ConsumerGroupHeartbeatResponse>(&response)) {
    Json seen = with_error(heartbeat->error);
    if (heartbeat->error != ErrorCode::NONE) return seen;
    seen.update({{"member", heartbeat->member_id},
                 {"epoch", heartbeat->member_epoch},
                 {"interval_ms", heartbeat->heartbeat_interval / 1ms}});
    if (heartbeat->assignment) seen["assignment"] = names_.json(*heartbeat->assignment);
    return seen;
  }
  if (const auto* joined = get_if<JoinGroupResponse>(&response)) {
    Json seen = with_error(joined->error);
    if (!joined->member_id.empty()) seen["member"] = case_id(joined->member_id);
    if (joined->error == ErrorCode::NONE)
      seen.update(
          {{"generation", joined->generation.value()}, {"leader", joined->leader}, {"protocol", joined->protocol}});
    return seen;
  }
  if (const auto* synced = get_if<SyncGroupResponse>(&response)) return with_error(synced->error);
  if (const auto* left = get_if<LeaveGroupResponse>(&response)) return with_error(left->error);
  return with_error(get<HeartbeatResponse>(response).error);
}

Json ConsumerGroupScript::member_json(const core::ConsumerGroup& group, const MemberId& id) const {
  const core::ConsumerMember& member = *group.member(id);
  const ConsumerMemberMetadata& metadata = *member.metadata;
  Json seen = names_.json(member.current());
  if (member.current().pending_revocation.empty()) seen.erase("pending_revocation");
  if (member.target_value) seen["target"] = names_.json(member.target());
  Json& topics = seen["topics"] = Json::array();
  for (const TopicId topic : metadata.topics) topics.push_back(names_.name(topic));
  std::sort(topics.begin(), topics.end());
  seen["rebalance_ms"] = metadata.rebalance_timeout / 1ms;
  if (!metadata.instance_id.empty()) seen["instance"] = metadata.instance_id;
  if (!metadata.server_assignor.empty()) seen["assignor"] = metadata.server_assignor;
  if (metadata.classic)
    seen.update({{"classic_protocol", true}, {"classic_session_ms", metadata.classic->session_timeout / 1ms}});
  return seen;
}

Json ConsumerGroupScript::group() const {
  static constexpr const char* kStates[] = {"Empty", "PreparingRebalance", "CompletingRebalance", "Stable",
                                            "Dead",  "Assigning",          "Reconciling"};
  const std::optional<core::GroupDescription> description = coordinator_.describe(kScriptGroup);
  if (!description) return nullptr;
  Json seen = {{"state", kStates[static_cast<std::size_t>(description->state)]}};
  const core::ConsumerGroup* consumer = coordinator_.consumer_group(kScriptGroup);
  if (consumer == nullptr) {
    seen.update({{"generation", description->epoch}, {"protocol", description->assignor}, {"members", Json::array()}});
    for (const auto& member : description->member_descriptions) seen["members"].push_back(case_id(member.id));
    return seen;
  }
  seen.update({{"group_epoch", description->epoch},
               {"assignment_epoch", description->assignment_epoch},
               {"members", Json::object()}});
  for (const auto& entry : consumer->members())
    seen["members"][case_id(entry.first)] = member_json(*consumer, entry.first);
  return seen;
}

Json ConsumerGroupScript::timers() const {
  static constexpr const char* kKinds[] = {"join", "sync", "session", "rebalance", "patterns"};
  Json seen = Json::object();
  for (const auto& [key, at] : coordinator_.deadlines().of(kScriptGroup))
    seen[kKinds[static_cast<std::size_t>(key.kind)] + (key.member.empty() ? "" : ":" + case_id(key.member))] =
        nanoseconds(at) / 1'000'000;
  return seen;
}

bool ConsumerGroupScript::log_has_same_group() const {
  if (coordinator_.consumer_group(kScriptGroup) == nullptr) return true;
  ConsumerGroupScript successor = *this;
  successor.restart();
  return successor.group() == group();
}

}  // namespace kafkasim::golden
