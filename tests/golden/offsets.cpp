// offsets.jsonl: offset commits, fetches and expiry at a group coordinator (R5.17-R5.19). The recorded tests set the
// state of a group directly. The script reaches that state through requests.
#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>

#include <fmt/format.h>

#include "core/group/coordinator.hpp"
#include "tests/golden/compare.hpp"
#include "tests/support/choices.hpp"

namespace kafkasim::golden {
namespace {

constexpr const char* kHelper = "helper";  // a member that keeps a group in PreparingRebalance

Duration offset_millis(const Json& value) { return std::chrono::milliseconds{integer(value)}; }

// "bar-0-1" is partition 1 of bar-0.
std::pair<std::string, std::int32_t> parts_of(const std::string& partition) {
  const std::size_t dash = partition.rfind('-');
  return {partition.substr(0, dash), std::stoi(partition.substr(dash + 1))};
}

/// Every group and topic that a case names.
struct Names {
  std::vector<std::string> groups, topics;

  explicit Names(const Json& value) { collect(value); }
  static std::int32_t number(std::vector<std::string>& names, const std::string& name) {
    const auto found = std::ranges::find(names, name);
    if (found != names.end()) return static_cast<std::int32_t>(found - names.begin());
    names.push_back(name);
    return static_cast<std::int32_t>(names.size()) - 1;
  }
  TopicPartition partition(const std::string& text) {
    const auto [topic, index] = parts_of(text);
    return {TopicId{number(topics, topic)}, index};
  }

 private:
  void collect(const Json& value) {
    if (value.is_object())
      for (const auto& [key, inner] : value.items()) {
        if (key == "group" && inner.is_string()) number(groups, inner.get<std::string>());
        if (key == "partition") partition(inner.get<std::string>());
        if (key == "partitions" && inner.is_object())
          for (const auto& [name, unused] : inner.items()) partition(name);
        if (key == "partitions" && inner.is_array())
          for (const Json& name : inner) partition(name.get<std::string>());
        if (key == "protocols" && inner.is_array())
          for (const Json& protocol : inner) number(topics, subscription(protocol.get<std::string>()));
        collect(inner);
      }
    if (value.is_array())
      for (const Json& inner : value) collect(inner);
  }

 public:
  static std::string subscription(const std::string& protocol) { return protocol.substr(protocol.find('=') + 1); }
};

class OffsetScript {
 public:
  explicit OffsetScript(const Json& golden_case)
      : names_{golden_case},
        coordinator_{std::make_shared<const Catalogue>(Catalogue{names_.topics, names_.groups, {}}),
                     config_of(golden_case)} {
    GroupRecords log;
    for (const Json& step : golden_case.at("steps"))
      if (step.at("op") == "set_state")
        for (const Json& group : step.at("groups")) add_group(group, log);
    turn([&](Turn& now) {
      coordinator_.on_elected(0, LeaderEpoch{0}, now);
      coordinator_.load(0, LeaderEpoch{0}, {RecordContentsPtr{std::move(log)}}, now);
    });
  }

  void advance(Duration by) { now_ += by; }

  /// Rejoins members to move the group from the loaded state to the recorded state.
  void reach_state(const Json& group) {
    const std::string state = group.at("state").get<std::string>();
    if (state == "PreparingRebalance") join(group, kHelper);
    if (state == "CompletingRebalance")
      for (const Json& member : group.at("members")) join(group, member.at("id").get<std::string>());
  }

  Json commit(const Json& step) {
    OffsetCommitRequest request{group(step), generation(step), step.value("member", std::string{}), offsets(step)};
    request.group_instance_id = step.value("instance", std::string{});
    run_and_commit([&](Turn& now) { coordinator_.on_offset_commit({}, request, now); });
    return error_of<OffsetCommitResponse>();
  }

  Json transactional_commit(const Json& step) {
    TxnOffsetCommitRequest request{};
    request.group = group(step);
    request.producer_id = producer(step);
    request.producer_epoch = ProducerEpoch{0};
    request.generation = generation(step);
    request.member_id = step.value("member", std::string{});
    request.group_instance_id = step.value("instance", std::string{});
    request.partitions = offsets(step);
    run_and_commit([&](Turn& now) { coordinator_.on_txn_offset_commit({}, request, {}, now); });
    return error_of<TxnOffsetCommitResponse>();
  }

  void end_transaction(const Json& step) {
    const WriteTxnMarkersRequest::Marker marker{
        producer(step), ProducerEpoch{0}, CoordinatorEpoch{0}, step.at("result") == "COMMIT", 0, {}};
    run_and_commit([&](Turn& now) { coordinator_.write_marker(1, 0, marker, now); });
  }

  /// Returns, for each partition, the offset or the error of the whole request.
  Json fetch(const Json& step, const Json& expected) {
    OffsetFetchRequest request{group(step), {}, step.value("member", std::string{}), step.value("epoch", -1)};
    for (const auto& [name, unused] : expected.items()) request.partitions.push_back(names_.partition(name));
    run_and_commit([&](Turn& now) { coordinator_.on_offset_fetch({}, request, now); });
    const auto& response = get<OffsetFetchResponse>(reply_.value());
    Json seen = Json::object();
    for (const auto& [name, unused] : expected.items()) {
      if (response.error != ErrorCode::NONE) seen[name]["error"] = error_text(response.error);
      for (const auto& entry : response.partitions) {
        if (entry.partition != names_.partition(name)) continue;
        seen[name]["offset"] = entry.offset.value();
        if (entry.leader_epoch.known()) seen[name]["leader_epoch"] = entry.leader_epoch.value();
      }
    }
    return seen;
  }

  /// The fields with which a commit to the step's group is accepted, if that is a consumer group with members.
  Json some_member(const Json& step) const {
    const auto known = coordinator_.describe(group(step));
    if (!known || known->type != GroupType::consumer || known->members == 0) return Json::object();
    const core::MemberDescription& member = known->member_descriptions.front();
    return {{"member", member.id}, {"generation", member.epoch}};
  }

  Json fetch_error(const Json& step) {
    fetch(step, Json::object());
    return error_of<OffsetFetchResponse>();
  }

  /// Runs the expiry check. Returns the partitions whose offsets it deleted for the step's group.
  Json sweep(const Json& step) {
    const core::CommittedOffsets before = coordinator_.committed(group(step));
    run_and_commit([&](Turn& now) { coordinator_.on_timer(now); });
    Json expired = Json::array();
    for (const auto& [tp, unused] : before)
      if (!coordinator_.committed(group(step)).contains(tp)) expired.push_back(text(tp));
    std::sort(expired.begin(), expired.end());
    return expired;
  }

  Json committed() const {
    Json result = Json::object();
    for (std::size_t i = 0; i < names_.groups.size(); ++i)
      for (const auto& [tp, entry] : coordinator_.committed(GroupId{static_cast<std::int32_t>(i)})) {
        Json& seen = result[names_.groups[i]][text(tp)];
        seen = {{"offset", entry.offset.value()}, {"commit_ts", nanoseconds(entry.committed_at) / 1'000'000}};
        if (entry.leader_epoch.known()) seen["leader_epoch"] = entry.leader_epoch.value();
      }
    return result;
  }

 private:
  static BrokerConfig config_of(const Json& golden_case) {
    BrokerConfig config;
    config.offsets_topic_num_partitions = 1;
    config.offsets_retention = offset_millis(golden_case.at("config").at("offsets_retention_ms"));
    config.offsets_retention_check_interval = Duration{};  // whenever its timer is called
    config.offsets_commit_timeout = Duration::max();
    config.group_min_session_timeout = Duration{};
    return config;
  }

  // The members of the recorded consumer groups own no partitions.
  void add_group(const Json& recorded, GroupRecords& log) {
    if (recorded.at("type") == "classic") return log.push_back({SharedValue{record_of(recorded)}});
    const auto add = [&](const std::string& name, auto value) {
      log.push_back({ConsumerGroupRecord{group(recorded), name, SharedValue{std::move(value)}}});
    };
    add("", ConsumerGroupEpoch{recorded.at("group_epoch").get<std::int32_t>()});
    const Json members = recorded.value("members_changed", Json::object());
    for (const auto& [id, member] : members.items()) {
      ConsumerMemberMetadata metadata;
      for (const Json& topic : member.at("topics"))
        metadata.topics.emplace_back(Names::number(names_.topics, topic.get<std::string>()));
      if (member.contains("classic_protocol")) metadata.classic.emplace();
      add(id, metadata);
      add(id, CurrentAssignment{member.at("epoch").get<std::int32_t>()});
    }
  }

  GroupMetadataRecord record_of(const Json& group) {
    const bool completing = group.at("state") == "CompletingRebalance";
    GroupMetadataRecord record{GroupId{Names::number(names_.groups, group.at("group").get<std::string>())},
                               Generation{group.at("generation").get<std::int32_t>() - (completing ? 1 : 0)},
                               group.value("protocol", "range"),
                               group.value("leader", ""),
                               {}};
    record.protocol_type = group.value("protocol_type", "");
    for (const Json& member : group.at("members")) record.members.push_back(member_of(member));
    if (group.at("state") == "PreparingRebalance") {
      GroupMemberRecord helper = record.members.at(0);
      helper.member = kHelper;
      helper.group_instance_id.clear();
      record.members.push_back(std::move(helper));
    }
    return record;
  }

  GroupMemberRecord member_of(const Json& member) {
    GroupMemberRecord record{member.at("id").get<std::string>(),       "client", offset_millis(member.at("session_ms")),
                             offset_millis(member.at("rebalance_ms")), {},       {}};
    for (const Json& protocol : member.at("protocols"))
      record.subscription.push_back(
          TopicId{Names::number(names_.topics, Names::subscription(protocol.get<std::string>()))});
    record.group_instance_id = member.value("instance", std::string{});
    return record;
  }

  void join(const Json& recorded_group, const std::string& member) {
    const core::GroupMember& known = coordinator_.group(group(recorded_group))->members().at(member);
    JoinGroupRequest request;
    request.group = group(recorded_group);
    request.member_id = member;
    request.session_timeout = known.session_timeout;
    request.rebalance_timeout = known.rebalance_timeout;
    request.protocols = known.protocols;
    request.subscription = known.subscription;
    request.subscription_generation = Generation{100};  // A changed subscription forces a rebalance.
    request.group_instance_id = known.instance_id;
    run_and_commit([&](Turn& now) { coordinator_.on_join({}, std::move(request), now); });
  }

  template <class Call>
  void turn(Call&& call) {
    Turn now{now_, now_, choices_, out_};
    call(now);
  }

  /// Runs one turn and commits its log writes immediately.
  template <class Call>
  void run_and_commit(Call&& call) {
    reply_.reset();
    turn(call);
    for (std::vector<core::PendingWrite> writes = coordinator_.take_writes(); !writes.empty();
         writes = coordinator_.take_writes())
      for (const core::PendingWrite& write : writes)
        turn([&](Turn& now) { coordinator_.on_write_done(write.token, ErrorCode::NONE, now); });
    for (const Effect& effect : out_.effects())
      if (const auto* reply = get_if<SendReply>(&effect)) reply_ = reply->response;
    out_.clear();
  }

  template <class ResponseType>
  Json error_of() const {
    return reply_ ? error_text(get<ResponseType>(*reply_).error) : "no answer";
  }

  GroupId group(const Json& step) const {
    const auto at = std::ranges::find(names_.groups, step.at("group").get<std::string>());
    return GroupId{static_cast<std::int32_t>(at - names_.groups.begin())};
  }
  static Generation generation(const Json& step) { return Generation{std::max(-1, step.value("generation", -1))}; }
  static ProducerId producer(const Json& step) {
    const Json& id = step.at("producer_id");
    return ProducerId{id.is_string() ? std::stoll(id.get<std::string>()) : integer(id)};
  }
  std::vector<OffsetCommitRequest::Partition> offsets(const Json& step) {
    std::vector<OffsetCommitRequest::Partition> result;
    for (const auto& [name, entry] : step.at("partitions").items())
      result.push_back(
          {names_.partition(name), offset(entry.at("offset")), LeaderEpoch{entry.value("leader_epoch", -1)}});
    return result;
  }
  std::string text(TopicPartition tp) const {
    return names_.topics.at(static_cast<std::size_t>(tp.topic.value())) + "-" + std::to_string(tp.partition);
  }

  Names names_;
  core::GroupCoordinator coordinator_;
  LowestChoices choices_;
  Outbox out_;
  Instant now_{};
  std::optional<Response> reply_;
};

bool has_oversized_metadata(const Json& golden_case, const Json& step) {
  const Json& limit = golden_case.at("config").at("offset_metadata_max_size");
  const auto partitions = step.find("partitions");
  return partitions != step.end() && partitions->is_object() &&
         std::ranges::any_of(*partitions,
                             [&](const Json& entry) { return entry.value("metadata_length", 0) > limit.get<int>(); });
}

/// Whether the step replays a record with a commit time other than the step's time.
bool written_before(const Json& step) {
  const Json offsets = step.at("expect").value("offsets", Json::object()).value("committed", Json::object());
  const Json group = offsets.value(step.at("group").get<std::string>(), Json::object());
  const Json record = group.value(step.at("partition").get<std::string>(), Json::object());
  return record.value("commit_ts", step.at("t")) != step.at("t");
}
/// OffsetCommit before version 5 can set the retention time of an offset. The Java clients do not use that.
bool has_expiry_time(const Json& step) { return step.dump().contains("expire_ts"); }

/// A case is checked up to the first step that has no counterpart in the simulator.
bool has_counterpart(const Json& golden_case, const Json& step, bool members) {
  static const std::set<std::string> kKnown{"set_state", "commit",     "txn_commit",     "fetch",
                                            "advance",   "log_record", "end_txn_marker", "cleanup_expired_offsets"};
  const std::string op = step.at("op").get<std::string>();
  if (!kKnown.contains(op) || step.contains("retention_ms") || has_oversized_metadata(golden_case, step)) return false;
  if (op == "fetch" && step.contains("as_of_log_offset")) return false;
  if (op == "log_record" && (step.contains("producer_id") || written_before(step))) return false;
  if (op == "commit" && (step.value("version", 0) < 2 || has_expiry_time(step))) return false;
  if (op == "txn_commit" && step.contains("instance")) return false;  // The recorded step omits the instance id.
  return op != "advance" || !members;  // In the recorded tests, sessions of injected members never expire.
}

/// The expected error of a commit, recorded either for the whole request or for each partition.
Json expected_error(const Json& step) {
  const Json& expect = step.at("expect");
  return expect.contains("error") ? expect.at("error") : expect.at("partition_errors").front();
}

/// A request that a consumer group rejected for a reason that does not apply to the clients of 4.3.
bool is_obsolete_rejection(const Json& step) {
  const std::string error = step.value("expect", Json::object()).value("error", "");
  if (error == "UNSUPPORTED_VERSION") return true;  // OffsetCommit before version 9
  // A fetch has no id instead of an empty one. A transactional commit without membership is accepted since 4.0.
  const bool anonymous = step.value("member", "").empty() && step.value("generation", step.value("epoch", -1)) < 0;
  return error == "UNKNOWN_MEMBER_ID" && anonymous && step.at("op") != "commit";
}

Verdict judge_offsets(const Json& golden_case) {
  OffsetScript script{golden_case};
  Comparison comparison;
  bool members = false;
  std::size_t number = 0;
  for (const Json& step : golden_case.at("steps")) {
    if (!has_counterpart(golden_case, step, members) || !comparison.passed()) break;
    if (is_obsolete_rejection(step)) continue;
    const std::string op = step.at("op").get<std::string>();
    const std::string where = fmt::format("step {} ({}) ", number++, op);
    if (op == "set_state")
      for (const Json& group : step.at("groups")) {
        script.reach_state(group);
        members = members || !group.value("members", group.value("members_changed", Json{})).empty();
      }
    if (op == "advance") script.advance(offset_millis(step.at("ms")));
    if (op == "commit" || op == "txn_commit") {
      const Json seen = op == "commit" ? script.commit(step) : script.transactional_commit(step);
      const Json wanted = expected_error(step);
      // Before version 9, clients get a different error code for an unknown group.
      const bool older = op == "commit" && step.value("version", 8) < 9 && wanted == "ILLEGAL_GENERATION" &&
                         seen == "GROUP_ID_NOT_FOUND";
      comparison.same(where, wanted, older ? wanted : seen);
    }
    if (op == "end_txn_marker") script.end_transaction(step);
    if (op == "log_record") {
      Json commit = step;
      commit["partitions"] = {{step.at("partition").get<std::string>(),
                               {{"offset", step.at("offset")}, {"leader_epoch", step.at("leader_epoch")}}}};
      commit.update(script.some_member(step));
      script.commit(commit);
    }
    if (op == "fetch" && step.at("expect").contains("error")) {
      comparison.same(where, step.at("expect").at("error"), script.fetch_error(step));
    } else if (op == "fetch") {
      const Json& expected = step.at("expect").at("partitions");
      const Json seen = script.fetch(step, expected);
      // The simulator always requires stable offsets, and one partition with an open transaction fails the whole
      // request.
      const bool held = !seen.empty() && seen.front().contains("error");
      const bool open = std::ranges::any_of(expected, [](const Json& p) { return p.contains("error"); });
      if (held || open)
        comparison.same(where, open || step.at("require_stable") == false, held);
      else
        comparison.same(where, expected, seen);
    }
    if (op == "cleanup_expired_offsets") {
      Json expired = step.at("expect").value("writes", Json::array());
      std::sort(expired.begin(), expired.end());
      const Json seen = script.sweep(step);
      comparison.same(where, expired.size(), seen.size());
      if (step.at("expect").value("all_expired", false)) break;  // The simulator also deletes the empty group.
    }
    if (step.contains("expect") && step.at("expect").contains("offsets"))
      comparison.same(where + "committed", step.at("expect").at("offsets").value("committed", Json::object()),
                      script.committed());
  }
  return comparison.verdict();
}

template <class Test>
bool any_group(const Json& golden_case, Test&& test) {
  return any_step(golden_case, [&](const Json& step) {
    return step.at("op") == "set_state" && std::ranges::any_of(step.at("groups"), test);
  });
}

bool has_unreachable_state(const Json& golden_case) {
  return any_group(golden_case, [](const Json& group) {
    return group.at("state") == "Dead" || (group.at("state") == "Empty" && !group.value("members", Json{}).empty());
  });
}
bool omits_commit_fields(const Json& golden_case) {
  const Json& id = golden_case.at("id");
  return id == "OF0030" || id == "OF0181" || id == "OF0191" || id == "OF0251";
}
bool nothing_to_judge(const Json& golden_case) {
  const Json& first = golden_case.at("steps").front();
  return first.at("op") != "set_state" && !has_counterpart(golden_case, first, false);
}

}  // namespace

Adapter offsets_adapter() {
  return {"offsets",
          judge_offsets,
          {{has_unreachable_state, "starts from a state set by hand that no request leads to"},
           {omits_commit_fields, "the recorded commit lacks the leader epoch or the metadata that the test sent"},
           {nothing_to_judge,
            "begins with a step that no simulated client takes, such as OffsetDelete, OffsetCommit before "
            "version 2, or a commit with a retention time"}}};
}

}  // namespace kafkasim::golden
