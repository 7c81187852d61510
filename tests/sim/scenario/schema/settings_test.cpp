// Kafka's settings: the table of real names against the members they set.
#include "core/protocol/topic_settings.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/setting_path.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {

namespace {

/// Sets every modelled setting of a section to Kafka's default.
template <class Config>
Config with_all_defaults(Section section, Config config) {
  for (const KafkaSetting& setting : kafka_settings()) {
    if (setting.section != section || !is_modelled(section, setting.name)) continue;
    if (setting.fallback == "null") continue;  // another setting stands in for it
    INFO(setting.name);
    CHECK(check_setting(setting, setting.fallback).empty());
    CHECK(apply_setting(config, setting.name, setting.fallback).empty());
  }
  return config;
}

}  // namespace

TEST_CASE("a path leads to its setting, whatever the names in it are", "[scenario]") {
  struct Row {
    std::string_view path, name, setting;
    Section section;
  };
  const Row rows[] = {
      {"cluster.config.num.io.threads", "", "num.io.threads", Section::broker},
      {"topics.orders.config.retention.ms", "orders", "retention.ms", Section::topic},
      {"topics.app.config.events.config.retention.ms", "app.config.events", "retention.ms", Section::topic},
      {"topics.config.config.segment.ms", "config", "segment.ms", Section::topic},
      {"producers.config.config.acks", "config", "acks", Section::producer},
      {"consumers.g.config.session.timeout.ms", "g", "session.timeout.ms", Section::consumer},
  };
  for (const Row& row : rows) {
    INFO(row.path);
    const std::optional<SettingPath> parts = setting_path(row.path);
    REQUIRE(parts);
    CHECK(parts->name == row.name);
    CHECK(parts->setting == row.setting);
    CHECK(parts->section == row.section);
  }
  CHECK_FALSE(setting_path("topics.app.config.events.partitions"));
}

TEST_CASE("the defaults of the configuration structs are those of Kafka 4.3", "[scenario]") {
  CHECK(with_all_defaults(Section::broker, BrokerConfig{}) == BrokerConfig{});
  CHECK(with_all_defaults(Section::topic, TopicConfig{}) == TopicConfig{});
  CHECK(with_all_defaults(Section::producer, ProducerConfig{}) == ProducerConfig{});
  CHECK(with_all_defaults(Section::consumer, ConsumerConfig{}) == ConsumerConfig{});
}

TEST_CASE("every setting reaches its own member", "[scenario]") {
  for (const KafkaSetting& setting : kafka_settings()) {
    const bool number = setting.type != SettingType::boolean && setting.type != SettingType::string &&
                        setting.type != SettingType::list && setting.type != SettingType::number;
    if (!number || !is_modelled(setting.section, setting.name)) continue;
    if (setting.fallback == "null") continue;  // another setting stands in for it
    if (setting.name == "num.partitions" || setting.name == "default.replication.factor") continue;  // read with topics
    INFO(setting.name);
    BrokerConfig broker;
    TopicConfig topic;
    ProducerConfig producer;
    ConsumerConfig consumer;
    const std::string_view other = "17";
    apply_setting(broker, setting.name, other);
    apply_setting(topic, setting.name, other);
    apply_setting(producer, setting.name, other);
    apply_setting(consumer, setting.name, other);
    if (setting.section == Section::broker) CHECK_FALSE(broker == BrokerConfig{});
    if (setting.section == Section::topic) CHECK_FALSE(topic == TopicConfig{});
    if (setting.section == Section::producer) CHECK_FALSE(producer == ProducerConfig{});
    if (setting.section == Section::consumer) CHECK_FALSE(consumer == ConsumerConfig{});
  }
}

// Without its members, alter_config would silently ignore the setting.
TEST_CASE("the row of every modelled topic setting names its members", "[scenario]") {
  for (const KafkaSetting& setting : modelled_topic_settings()) {
    INFO(setting.name);
    CHECK(setting.details.member.of<TopicConfig>().is_set() != (setting.details.copy_for_topic != nullptr));
  }
}

TEST_CASE("a setting inherits only from a broker setting that exists", "[scenario]") {
  for (const KafkaSetting& setting : kafka_settings()) {
    INFO(setting.name);
    CHECK((setting.details.inherits.empty() || find_setting(Section::broker, setting.details.inherits) != nullptr));
  }
}

TEST_CASE("a name does not change where the setting of a path begins", "[scenario]") {
  struct Row {
    std::string_view path, name, setting;
  };
  for (const Row& row : {Row{"topics.orders.config.retention.ms", "orders", "retention.ms"},
                         {"topics.app.config.events.config.retention.ms", "app.config.events", "retention.ms"},
                         {"topics.config.config.config.segment.ms", "config.config", "segment.ms"},
                         {"topics.app.config.partitions", "", ""},
                         {"producers.config.config.acks", "config", "acks"},
                         {"producers.config.rate", "", ""},
                         {"producers.myconfig.rate", "", ""},
                         {"cluster.config.config.providers", "", "config.providers"}}) {
    INFO(row.path);
    const SettingPath parts = setting_path(row.path).value_or(SettingPath{});
    CHECK(parts.name == row.name);
    CHECK(parts.setting == row.setting);
  }
}

TEST_CASE("numbers and durations", "[scenario]") {
  const KafkaSetting& linger = *find_setting(Section::producer, "linger.ms");
  CHECK(setting_number(linger, "5") == 5);
  CHECK(setting_number(linger, "2s") == 2000);
  CHECK_FALSE(setting_number(linger, "1us"));
  const KafkaSetting& check = *find_setting(Section::broker, "leader.imbalance.check.interval.seconds");
  CHECK(setting_number(check, "5min") == 300);
  CHECK_FALSE(check_setting(check, "0.5s").empty());
  CHECK_FALSE(check_setting(*find_setting(Section::producer, "acks"), "2").empty());
  CHECK_FALSE(check_setting(*find_setting(Section::broker, "num.io.threads"), "0").empty());
  CHECK_FALSE(check_setting(*find_setting(Section::producer, "batch.size"), "016384").empty());
  CHECK(check_setting(*find_setting(Section::consumer, "group.protocol"), "Classic").empty());
  CHECK(find_setting(Section::producer, "session.timeout.ms") == nullptr);
  CHECK(other_section(Section::producer, "session.timeout.ms") == Section::consumer);
}

TEST_CASE("numbers with a point are read as Java reads them", "[scenario]") {
  const KafkaSetting& speed = *find_setting(Section::broker, "log.cleaner.io.max.bytes.per.second");
  for (const std::string_view text :
       {"1.79E308", "1.7976931348623157E308", "1e999", "-1.5", ".5", "5.", "3d", "NaN", "Infinity"}) {
    INFO(text);
    CHECK(check_setting(speed, text).empty());
  }
  for (const std::string_view text : {"", "d", ".", "1e", "1,5", "0x10", "1MB", "1.5.2", "inf"}) {
    INFO(text);
    CHECK_FALSE(check_setting(speed, text).empty());
  }
  const KafkaSetting& jitter = *find_setting(Section::producer, "sasl.login.refresh.window.jitter");
  CHECK(check_setting(jitter, "0.25").empty());
  CHECK(check_setting(jitter, "0.26") == "0.26 is above the largest value 0.25");
  CHECK(check_setting(jitter, "-1e-3") == "-1e-3 is below the smallest value 0.0");
}

TEST_CASE("each word of a list is looked at", "[scenario]") {
  const KafkaSetting& policy = *find_setting(Section::topic, "cleanup.policy");
  CHECK(check_setting(policy, "delete, compact").empty());
  CHECK(check_setting(policy, "compact").empty());
  CHECK_FALSE(check_setting(policy, "delete,compacted").empty());
}

TEST_CASE("every default of Kafka is a value that can be written", "[scenario]") {
  for (const KafkaSetting& setting : kafka_settings()) {
    INFO(setting.name);
    if (setting.fallback != "null" && setting.fallback != "required" && !setting.fallback.empty())
      CHECK(check_setting(setting, setting.fallback).empty());
  }
}

TEST_CASE("the table of settings is complete and has no name twice", "[scenario]") {
  // Kafka 4.4.0's 684, two of its authorizer, three throttle rates, and five of ZooKeeper mode.
  CHECK(kafka_settings().size() == 694);
  std::vector<std::pair<Section, std::string_view>> seen;
  for (const KafkaSetting& setting : kafka_settings()) seen.emplace_back(setting.section, setting.name);
  std::sort(seen.begin(), seen.end());
  CHECK(std::adjacent_find(seen.begin(), seen.end()) == seen.end());
}

TEST_CASE("the option table has no path twice and a parent for every path", "[scenario]") {
  std::vector<std::string_view> paths;
  for (const Option& option : option_table()) {
    INFO(option.path);
    paths.push_back(option.path);
    if (option.modelled && option.path.starts_with("timeline/*/") == false) CHECK_FALSE(option.doc.empty());
    const std::size_t slash = option.path.rfind('/');
    const std::string parent{slash == std::string_view::npos ? std::string_view{} : option.path.substr(0, slash)};
    const bool list_item = parent.ends_with("/*") || parent == "timeline/*";
    if (!parent.empty() && !list_item) CHECK(find_option(parent) != nullptr);
  }
  std::sort(paths.begin(), paths.end());
  CHECK(std::adjacent_find(paths.begin(), paths.end()) == paths.end());
}

}  // namespace kafkasim::sim
