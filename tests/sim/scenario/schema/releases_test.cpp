// The releases that a scenario can name, and their settings against the recorded defaults of real releases.
#include "sim/scenario/schema/releases.hpp"

#include <fstream>
#include <iterator>
#include <set>
#include <sstream>

#include "core/protocol/topic_settings.hpp"
#include "sim/cli/command_line.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {
namespace {

struct RecordedDefault {
  Release release;
  Section section;
  std::string name;
  std::string value;  // "-": the release lacks the setting
};

std::vector<RecordedDefault> recorded_defaults() {
  std::ifstream file{KAFKASIM_SOURCE_DIR "/tests/sim/scenario/schema/recorded_defaults.txt"};
  std::vector<Release> releases;
  std::vector<RecordedDefault> defaults;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with('#')) continue;
    std::istringstream stream{line};
    const std::vector<std::string> words{std::istream_iterator<std::string>{stream}, {}};
    if (releases.empty()) {
      for (const std::string& word : words) releases.push_back(read_release(word).value());
      continue;
    }
    Section section = Section::broker;
    for (const Section other : {Section::topic, Section::producer, Section::consumer, Section::group})
      if (section_name(other) == words[0]) section = other;
    for (std::size_t i = 0; i < releases.size(); ++i) {
      const std::string& value = words.at(i + 2);
      defaults.push_back({releases[i], section, words[1], value == "=" ? defaults.back().value : value});
    }
  }
  return defaults;
}

template <class Config>
bool already_has(const Config& defaults, const RecordedDefault& recorded) {
  Config changed = defaults;
  apply_setting(changed, recorded.name, recorded.value == "\"\"" ? "" : recorded.value);
  return changed == defaults;
}

bool is_in_effect(const RecordedDefault& recorded) {
  const Rules rules = rules_of(recorded.release);
  if (recorded.section == Section::producer) return already_has(producer_defaults(ClientKind::java, rules), recorded);
  if (recorded.section == Section::consumer) return already_has(consumer_defaults(ClientKind::java, rules), recorded);
  if (recorded.section == Section::topic) return already_has(topic_defaults(broker_defaults(rules)), recorded);
  return already_has(broker_defaults(rules), recorded);
}

JsonValue changes_between(const char* from, const char* to) {
  std::ostringstream out, err;
  const char* const arguments[] = {"kafkasim", "rules", from, to, "--json"};
  REQUIRE(run_command_line(5, arguments, out, err) == 0);
  return JsonValue::parse(out.str())["changes"];
}

}  // namespace

TEST_CASE("a series stands for one of its releases", "[releases]") {
  CHECK(read_release("0.10").value() == Release{0, 10, 2});
  CHECK(read_release("0.10.0").value() == Release{0, 10, 0});
  CHECK(read_release("0.11.0.3").value() == Release{0, 11, 0});
  CHECK(read_release("2.8").value() == Release{2, 8, 2});
  CHECK(read_release("4.3").value() == kDefaultRelease);
  CHECK(read_release("3.9.2").value() == Release{3, 9, 2});
  CHECK(read_release("4.3.1").value() == kDefaultRelease);
  CHECK(read_release("4.3.2").value() == kDefaultRelease);
  CHECK(read_release("3.9.256").value() == Release{3, 9, 2});
  CHECK(read_release("4.4").value() == kNewestRelease);
  CHECK(read_release("4.4.1").value() == kNewestRelease);
  for (const char* text : {"", "4", "0.1", "0.9", "2.9", "0.10.3", "2.8.2.1", "2.8.", "2.-8", "2.08", "4.5", "latest"})
    CHECK_FALSE(read_release(text).has_value());
}

TEST_CASE("a rule is on from its release on", "[releases]") {
  CHECK(rules_of(kDefaultRelease) == Rules{});
  CHECK(broker_defaults({}) == BrokerConfig{});
  CHECK(producer_defaults(ClientKind::java, {}) == ProducerConfig{});
  CHECK(consumer_defaults(ClientKind::java, {}) == ConsumerConfig{});
  CHECK_FALSE(rules_of({2, 0, 0}).isr_join_needs_epoch_start);
  CHECK(rules_of({2, 0, 1}).isr_join_needs_epoch_start);
  CHECK(rules_of({3, 9, 2}).fixed_heartbeat_retry);  // a backport
  CHECK_FALSE(rules_of({3, 9, 1}).fixed_heartbeat_retry);
  CHECK_FALSE(rules_of({4, 0, 0}).fixed_heartbeat_retry);
  for (const NamedRule& rule : named_rules()) {
    INFO(rule.name);
    CHECK(read_release(release_name(rule.since)).has_value());
    CHECK_FALSE(rules_of({0, 10, 0}).*rule.member);
    CHECK(rules_of(kNewestRelease).*rule.member);
  }
}

TEST_CASE("each release has the settings and defaults that were recorded from it", "[releases]") {
  const std::vector<RecordedDefault> defaults = recorded_defaults();
  REQUIRE(defaults.size() > 4000);
  for (const RecordedDefault& recorded : defaults) {
    INFO(release_name(recorded.release) << " " << recorded.name << " " << recorded.value);
    const KafkaSetting* row = find_in_any_release(recorded.section, recorded.name);
    CHECK((row == nullptr || row->exists_in(recorded.release)) == (recorded.value != "-"));
    if (recorded.value == "-" || recorded.value == "null" || !is_modelled(recorded.section, recorded.name)) continue;
    if (recorded.section == Section::group || recorded.name == "group.id") continue;
    CHECK(is_in_effect(recorded));
    // A rule stands for the old partitioner class, and the assignors have only other names.
    if (recorded.name == "partitioner.class" || recorded.name == "group.consumer.assignors") continue;
    const KafkaSetting setting = setting_in(recorded.release, *find_setting(recorded.section, recorded.name));
    if (setting.type != SettingType::number)
      CHECK((setting.fallback.empty() ? "\"\"" : setting.fallback) == recorded.value);
  }
}

TEST_CASE("an optional feature of 4.4 is refused only if it is turned on", "[releases]") {
  struct Row {
    Section section;
    std::string_view name, off, on;
  };
  for (const Row& row : {Row{Section::producer, "partitioner.rack.aware", "False", "true"},
                         Row{Section::producer, "buffer.memory.allocation.strategy", "FULL", "incremental"},
                         Row{Section::group, "errors.deadletterqueue.topic.name", "", "dlq.orders"},
                         Row{Section::broker, "log.remote.copy.lag.ms", "0", "-1"},
                         Row{Section::topic, "remote.copy.lag.ms", "0s", "1h"},
                         Row{Section::topic, "max.decompressed.message.bytes", "2147483639", "1000"}}) {
    INFO(row.name);
    const KafkaSetting& setting = *find_setting(row.section, row.name);
    CHECK(unmodelled_feature(setting, row.off).empty());
    CHECK_FALSE(unmodelled_feature(setting, row.on).empty());
    CHECK(is_newer_setting(kDefaultRelease, row.section, row.name));
  }
}

TEST_CASE("librdkafka keeps its defaults and follows only the rules of the brokers", "[releases]") {
  ProducerConfig config = producer_defaults(ClientKind::librdkafka, rules_of({2, 0, 1}));
  CHECK(config.client.rules.delivery_timeout);
  CHECK_FALSE(config.client.rules.leader_hints);
  config.client.rules = {};
  CHECK(config == default_producer_config(ClientKind::librdkafka));
}

TEST_CASE("kafkasim rules lists the changes after the older release, up to the newer one", "[releases]") {
  std::set<std::string> changes;
  const JsonValue listed = changes_between("2.1", "2.0");
  for (const JsonValue& change : listed.elements())
    changes.insert(change["kind"].string() + " " + change["name"].string() + " " + change["ticket"].string());
  CHECK(changes.contains("rule delivery_timeout KIP-91"));
  CHECK(changes.contains("default retries KIP-91"));
  CHECK(changes.contains("setting delivery.timeout.ms "));
  CHECK_FALSE(changes.contains("default offsets.retention.minutes KIP-186"));
  CHECK_FALSE(changes.contains("rule member_id_required KIP-394"));
  CHECK(changes_between("2.8", "2.8.2").elements().empty());
  const JsonValue repaired = changes_between("3.1.0", "3.1.1");
  REQUIRE(repaired.elements().size() == 1);
  CHECK(repaired.elements().front()["ticket"].string() == "KAFKA-13598");
}

}  // namespace kafkasim::sim
