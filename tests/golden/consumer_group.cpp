// consumer-group.jsonl: scripts of heartbeats and timeouts, with the answers of Kafka's GroupMetadataManager.
#include <algorithm>

#include "tests/golden/compare.hpp"
#include "tests/golden/consumer_group_script.hpp"

namespace kafkasim::golden {
namespace {

// A case lists only the changed fields of a consumer group's members.
void update_expected_group(Json& group, const Json& change) {
  if (change.contains("generation")) {
    group = change;
    return;
  }
  Json members = group.contains("group_epoch") ? group.at("members") : Json::object();
  members.merge_patch(change.value("members_changed", Json::object()));
  for (const Json& id : change.value("members_removed", Json::array())) members.erase(id.get<std::string>());
  group = {{"state", change.at("state")},
           {"group_epoch", change.at("group_epoch")},
           {"assignment_epoch", change.at("assignment_epoch")},
           {"members", members}};
}

Json with_keys(const Json& object, std::initializer_list<const char*> keys) {
  Json part = Json::object();
  for (const char* const key : keys)
    if (object.contains(key)) part[key] = object.at(key);
  return part;
}

// The metadata hash has replaced the record ConsumerGroupPartitionMetadata. The order is that of a hash map.
Json comparable_writes(Json writes) {
  const auto replaced = [](const Json& kind) { return kind.get<std::string>().ends_with("PartitionMetadata"); };
  writes.erase(std::remove_if(writes.begin(), writes.end(), replaced), writes.end());
  std::sort(writes.begin(), writes.end());
  return writes;
}

Json comparable_reply(const Json& reply) {
  if (reply.at("error") != "NONE") return with_keys(reply, {"error"});
  if (reply.contains("epoch")) return with_keys(reply, {"error", "member", "epoch", "interval_ms", "assignment"});
  return with_keys(reply, {"error", "member", "generation", "leader", "protocol"});
}

// The simulator's requests cannot tell an empty name from an absent one.
bool has_empty_name(const Json& step) {
  return step.value("instance", Json{}) == "" || step.value("rack", Json{}) == "";
}

class ConsumerGroupJudge {
 public:
  explicit ConsumerGroupJudge(const Json& golden_case)
      : script_{golden_case.at("config")},
        stale_metadata_{golden_case.at("source").get<std::string>().contains("MetadataRefreshed")} {
    for (const Json& step : golden_case.at("steps")) {
      if (step.at("op") == "set_state")
        set_state(step.at("groups").front());
      else if (!has_empty_name(step))
        check(step);
      if (!comparison_.passed()) return;
      ++index_;
    }
    comparison_.same("the log holds the group", true, script_.log_has_same_group());
  }
  const Verdict& verdict() const { return comparison_.verdict(); }

 private:
  void set_state(const Json& group) {
    update_expected_group(group_, group);
    Json stored = group_;
    stored["stale_metadata"] = stale_metadata_;
    script_.set_group(stored);
    loaded_ = true;
  }

  void check(const Json& step) {
    script_.perform(step);
    const std::string where = "step " + std::to_string(index_) + " ";
    const Json expect = step.value("expect", Json::object());
    const Json& reply = expect.contains("replies") ? expect.at("replies").front() : expect;
    if (reply.contains("error"))
      comparison_.same(where + "reply", comparable_reply(reply), comparable_reply(script_.reply()));
    comparison_.same(where + "writes", comparable_writes(expect.value("writes", Json::array())),
                     comparable_writes(script_.writes()));
    if (expect.contains("group")) update_expected_group(group_, expect.at("group"));
    const auto comparable = [](const Json& group) {
      return group.contains("generation") ? with_keys(group, {"state", "generation"}) : group;
    };
    comparison_.same(where + "group", comparable(group_), comparable(script_.group()));
    if (expect.contains("timers")) check_timers(where, expect.at("timers"));
  }

  // A group that a test has built has no timers in Kafka. Here it is loaded, which starts them.
  void check_timers(const std::string& where, const Json& expected) {
    const Json armed = script_.timers();
    Json seen = Json::object();
    for (const auto& [key, at] : armed.items())
      if (!loaded_ || expected.contains(key)) seen[key] = at;
    comparison_.same(where + "timers", expected, seen);
  }

  ConsumerGroupScript script_;
  bool stale_metadata_;  // the case does not record the topic metadata that a test gives a group
  Comparison comparison_;
  Json group_;
  std::size_t index_ = 0;
  bool loaded_ = false;
};

Verdict judge_consumer_group(const Json& golden_case) { return ConsumerGroupJudge{golden_case}.verdict(); }

template <int... kNumbers>
bool has_number(const Json& golden_case) {
  const int number = std::stoi(golden_case.at("id").get<std::string>().substr(2));  // "KG0055"
  return ((number == kNumbers) || ...);
}

}  // namespace

Adapter consumer_group_adapter() {
  return {
      "consumer-group",
      judge_consumer_group,
      {{has_number<66, 111, 125, 211, 220, 223, 226>, "a mock assignor returns another target than Kafka's assignors"},
       {has_number<75, 161>, "starts from a state that no request leads to: no member, or one without a timer"},
       {has_number<116>, "the case does not record the protocols of the classic member that it starts with"},
       {has_number<1>, "in every release, an upgrade stores the topic metadata, so it does not raise the group epoch"},
       {has_number<58>, "in every release, LeaveGroup also removes a member of the consumer protocol"}}};
}

}  // namespace kafkasim::golden
