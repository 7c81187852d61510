// A setting is described as it was set. tests/serve/admin_answers.txt has the same for a real broker.
#include "sim/scenario/schema/kafka_settings.hpp"
#include "tests/sim/serve/gateway/script.hpp"

namespace kafkasim::sim::wire::settings_test {
namespace {

constexpr int kTopic = 2, kBroker = 4, kAlter = 33, kIncremental = 44;
constexpr int kFromTopic = 1, kFromBroker = 2, kFromAllBrokers = 3, kFromFile = 4, kFromDefault = 5;

using Described = std::pair<std::string, std::int64_t>;  // the value and its source

Described describe(Script& script, int type, const std::string& resource, std::string_view setting) {
  const Data* response = script.ask(32, 4, [&](Data& request) {
    request.add("resources").set("type", type).set_text("name", resource).push_text("keys", std::string{setting});
  });
  const Data& found = *(*(*response)["resources"].begin())["configs"].begin();
  return {found["value"].null() ? "null" : found["value"].text(), found["source"].number()};
}

// Without a value, it deletes the setting.
ErrorCode alter(Script& script, int type, const std::string& resource, std::string_view setting,
                const std::optional<std::string>& value, int key = kIncremental) {
  const auto fill = [&](Data& request) {
    Data& change = request.add("resources").set("type", type).set_text("name", resource).add("configs");
    change.set_text("name", std::string{setting});
    value ? change.set_text("value", *value) : change.set("operation", 1);
  };
  const Data* response = script.ask(key, 1, fill);
  // A broker with fewer network threads can close the connection before it answers.
  if (response == nullptr && setting == "num.network.threads") response = script.ask(key, 1, fill);
  REQUIRE(response != nullptr);
  return static_cast<ErrorCode>((*(*response)["resources"].begin())["error"].number());
}

// Valid values that are not the default.
std::vector<std::string> other_values(const KafkaSetting& setting) {
  if (setting.name.ends_with(".throttled.replicas")) return {"*", "0:1,1:2"};
  std::vector<std::string> values;
  for (const char* text : {"true", "false", "compact", "delete,compact", "LogAppendTime", "zstd", "uncompressed", "*",
                           "0:1,1:2", "0.123456789", "1.0E-4", "-1", "2", "5", "3000000", "9223372036854775807"}) {
    const bool fits = (setting.type == SettingType::number) == (std::string_view{text}.contains('.'));
    if (fits && text != setting.fallback && check_setting(setting, text).empty()) values.emplace_back(text);
    if (setting.valid.empty() && values.size() == 3) break;
  }
  return values;
}

}  // namespace

TEST_CASE("every topic setting is described as a client has set it, and as its default after that", "[serve]") {
  Script script;
  for (const KafkaSetting& setting : kafka_settings()) {
    if (setting.section != Section::topic || setting.name.starts_with("internal.")) continue;
    if (setting.name == "remote.storage.enable") continue;  // the cluster has no tiered storage
    if (setting.is_hidden_in(kDefaultRelease)) {
      CHECK(alter(script, kTopic, "t", setting.name, std::string{setting.fallback}) == ErrorCode::INVALID_CONFIG);
      continue;
    }
    const Described before = describe(script, kTopic, "t", setting.name);
    CAPTURE(setting.name);
    CHECK(before.first == setting.fallback);
    CHECK(!other_values(setting).empty());
    for (const std::string& value : other_values(setting)) {
      CHECK(alter(script, kTopic, "t", setting.name, value) == ErrorCode::NONE);
      CHECK(describe(script, kTopic, "t", setting.name) == Described{value, kFromTopic});
    }
    alter(script, kTopic, "t", setting.name, std::nullopt);
    CHECK(describe(script, kTopic, "t", setting.name) == before);
  }
}

TEST_CASE("every dynamic broker setting is described as a client has set it, and as its default after that",
          "[serve]") {
  Script script;
  for (const KafkaSetting& setting : kafka_settings()) {
    if (setting.section != Section::broker || !is_modelled(Section::broker, setting.name)) continue;
    if (!setting.details.dynamic || setting.name == "min.insync.replicas") continue;  // it has rules of its own
    const Described before = describe(script, kBroker, "1", setting.name);
    CAPTURE(setting.name);
    CHECK(before ==
          Described{setting.fallback == "null" ? "null" : parsed_text(setting, setting.fallback), kFromDefault});
    for (const std::string& value : other_values(setting))
      if (alter(script, kBroker, "1", setting.name, value) == ErrorCode::NONE) {  // a thread pool can at most double
        CHECK(describe(script, kBroker, "1", setting.name) == Described{value, kFromBroker});
        alter(script, kBroker, "1", setting.name, std::nullopt);
      }
    CHECK(describe(script, kBroker, "1", setting.name) == before);
  }
}

TEST_CASE("the settings of a scenario are described in Kafka's units, with their sources", "[serve]") {
  Script script{R"(cluster: { config: { log.cleanup.policy: compact, log.retention.hours: 2, num.partitions: 4,
  group.consumer.assignors: range, replica.lag.time.max.ms: 10s, min.insync.replicas: 2 } }
timeline:
  - { at: 0s, alter_config: t, set: { min.cleanable.dirty.ratio: 0.25, message.timestamp.type: LogAppendTime,
      flush.ms: 9223372036854775807, leader.replication.throttled.replicas: "0:1,0:2" } })"};
  script.client.wait(1s);
  struct Row {
    int type;
    const char* setting;
    Described expected;
  };
  for (const Row& row :
       {Row{kTopic, "cleanup.policy", {"compact", kFromFile}},
        Row{kTopic, "retention.ms", {"7200000", kFromDefault}},  // as in Kafka
        Row{kTopic, "min.insync.replicas", {"2", kFromAllBrokers}},
        Row{kTopic, "min.cleanable.dirty.ratio", {"0.25", kFromTopic}},
        Row{kTopic, "message.timestamp.type", {"LogAppendTime", kFromTopic}},
        Row{kTopic, "flush.ms", {"9223372036854775807", kFromTopic}},
        Row{kTopic, "leader.replication.throttled.replicas", {"0:1,0:2", kFromTopic}},
        Row{kBroker, "log.retention.hours", {"2", kFromFile}}, Row{kBroker, "log.retention.ms", {"null", kFromDefault}},
        Row{kBroker, "num.partitions", {"4", kFromFile}},
        Row{kBroker, "group.consumer.assignors", {"range", kFromFile}},
        Row{kBroker, "replica.lag.time.max.ms", {"10000", kFromFile}},
        Row{kBroker, "advertised.listeners", {"PLAINTEXT://127.0.0.1:9092", kFromFile}}}) {
    INFO(row.setting);
    CHECK(describe(script, row.type, row.type == kTopic ? "t" : "1", row.setting) == row.expected);
  }
}

TEST_CASE("AlterConfigs replaces all settings, and invalid changes are refused", "[serve]") {
  Script script;
  for (const char* setting : {"retention.ms", "segment.jitter.ms"}) alter(script, kTopic, "t", setting, "5");
  CHECK(alter(script, kTopic, "t", "segment.ms", "7", kAlter) == ErrorCode::NONE);
  CHECK(describe(script, kTopic, "t", "segment.ms") == Described{"7", kFromTopic});
  for (const char* setting : {"retention.ms", "segment.jitter.ms"})
    CHECK(describe(script, kTopic, "t", setting).second == kFromDefault);
  CHECK(alter(script, kTopic, "t", "retention.ms", "5s") == ErrorCode::INVALID_CONFIG);
  CHECK(alter(script, kBroker, "1", "num.partitions", "2") == ErrorCode::INVALID_REQUEST);
  CHECK(alter(script, kBroker, "", "min.insync.replicas", std::nullopt) == ErrorCode::INVALID_CONFIG);
}

TEST_CASE("the settings of a topic must fit together", "[serve]") {
  Script script;
  CHECK(alter(script, kTopic, "t", "remote.storage.enable", "TRUE") == ErrorCode::INVALID_CONFIG);
  CHECK(alter(script, kTopic, "t", "min.compaction.lag.ms", "2000") == ErrorCode::NONE);
  CHECK(alter(script, kTopic, "t", "max.compaction.lag.ms", "1000") == ErrorCode::INVALID_CONFIG);
  CHECK(alter(script, kTopic, "t", "max.compaction.lag.ms", "1000", kAlter) ==
        ErrorCode::NONE);  // it deletes the other
}

TEST_CASE("a group has its own settings, within the broker's limits", "[serve]") {
  constexpr int kGroup = 32, kFromGroup = 8;
  constexpr const char* kSession = "consumer.session.timeout.ms";
  Script script;
  for (const char* invalid : {"44999", "60001", "soon"})
    CHECK(alter(script, kGroup, "g", kSession, invalid) == ErrorCode::INVALID_CONFIG);
  CHECK(alter(script, kGroup, "g", "retention.ms", "1") == ErrorCode::INVALID_CONFIG);
  CHECK(alter(script, kGroup, "", kSession, "50000") == ErrorCode::INVALID_REQUEST);
  REQUIRE(alter(script, kGroup, "g", kSession, "50000") == ErrorCode::NONE);
  REQUIRE(alter(script, kGroup, "g", "consumer.heartbeat.interval.ms", "7000") == ErrorCode::NONE);
  CHECK(describe(script, kGroup, "g", kSession) == Described{"50000", kFromGroup});
  const Data* joined = script.ask(68, 1, [](Data& request) {
    request.set_text("group", "g")
        .set_text("member", "m")
        .set("rebalance_timeout", 1000)
        .push_text("subscription", "t");
    request.edit("topics");
  });
  CHECK((*joined)["interval"].number() == 7000);
  REQUIRE(alter(script, kGroup, "g", kSession, std::nullopt) == ErrorCode::NONE);
  CHECK(describe(script, kGroup, "g", kSession) == Described{"45000", kFromDefault});
}

}  // namespace kafkasim::sim::wire::settings_test
