// Converts between the texts of the modelled settings and the members that hold their values.
#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "core/broker/channels.hpp"
#include "core/group/assignor/assignor.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/iso_duration.hpp"
#include "sim/scenario/literals/java_double.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/scenario/schema/librdkafka_settings.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/schema/share_settings.hpp"

namespace kafkasim::sim {

namespace {

/// In nanoseconds: Kafka names it in the setting.
std::int64_t unit_of(std::string_view name) {
  return name.ends_with(".minutes") ? 60'000'000'000 : name.ends_with(".seconds") ? 1'000'000'000 : 1'000'000;
}

/// The longest time that is stored for a setting. Backoffs and periods are doubled and added to the current time, so
/// they need room below the end of the clock. Kafka itself limits linger.ms to 32 bits.
Duration longest_stored(std::string_view name) {
  constexpr Duration kTenYears = 3650 * 24h;
  if (name == "linger.ms") return std::chrono::milliseconds{std::numeric_limits<std::int32_t>::max()};
  const bool grows = name.find("backoff") != std::string_view::npos || name.starts_with("socket.connection.setup.");
  const bool period = name == "leader.imbalance.check.interval.seconds" || name == "replica.lag.time.max.ms" ||
                      name == "unclean.leader.election.interval.ms" || name.ends_with(".check.interval.ms");
  return grows || period ? kTenYears : kNever.time_since_epoch();
}

/// Why the simulator cannot run with this number; empty if it can.
std::string unusable_number(Section section, std::string_view name, std::string_view text) {
  const KafkaSetting* setting = find_setting(section, name);
  if (setting == nullptr || !is_modelled(section, name)) return {};
  const std::optional<std::int64_t> number = setting_number(*setting, text);
  if (!number) return {};
  if ((name == "socket.receive.buffer.bytes" || name == "send.buffer.bytes") && *number < 1 && *number != -1)
    return "'" + std::string(name) + "' must be at least 1, or -1 for the system default: Java rejects other sizes";
  if (const std::optional<std::int64_t> least = setting->details.least; least && *number < *least)
    return "'" + std::string(name) + "' must be at least " + std::to_string(*least) + " in the simulator";
  return {};
}

/// librdkafka also accepts `t` and `1`.
bool allows(std::string_view text) { return text.starts_with('t') || text.starts_with('T') || text == "1"; }

/// The list has passed Kafka's validator: `*`, or entries such as `0:1`. An entry without both numbers is ignored.
ThrottledReplicas throttled_replicas(std::string_view text) {
  ThrottledReplicas replicas{.all = trimmed(text) == "*"};
  for (const std::string& entry : list_items(text)) {
    const std::size_t colon = entry.find(':');
    if (colon == std::string_view::npos) continue;
    const auto partition = read_integer(entry.substr(0, colon)), broker = read_integer(entry.substr(colon + 1));
    if (partition && broker && std::in_range<std::int32_t>(std::max(*partition, *broker)))
      replicas.brokers[static_cast<std::int32_t>(*partition)].push_back(BrokerId{static_cast<std::int32_t>(*broker)});
  }
  return replicas;
}

Duration time_of(const KafkaSetting& setting, std::int64_t number) {
  if (number < 0) return setting.details.negative_is_endless ? kNever.time_since_epoch() : Duration{};
  // Kafka's clients compare whole milliseconds, so they do not rebootstrap twice within one.
  if (number == 0 && setting.name == "metadata.recovery.rebootstrap.trigger.ms") return 1ms;
  const std::int64_t unit = unit_of(setting.name);
  const Duration longest = longest_stored(setting.name);
  return number > longest.count() / unit ? longest : Duration{number * unit};
}

/// Returns false if the setting's row names no member of `Config`.
template <class Config>
bool store_if_bound(Config& config, Section section, std::string_view name, std::string_view text) {
  const KafkaSetting* setting = find_setting(section, name);
  if (setting == nullptr) return false;
  const MemberOf<Config>& member = setting->details.member.of<Config>();
  const std::int64_t number = setting_number(*setting, text).value_or(0);
  if (member.flag != nullptr) config.*member.flag = text.starts_with('t') || text.starts_with('T');
  if (member.int32 != nullptr) config.*member.int32 = static_cast<std::int32_t>(number);
  if (member.int64 != nullptr) config.*member.int64 = number;
  if (member.time != nullptr) config.*member.time = time_of(*setting, number);
  return member.is_set();
}

template <class Config>
std::string setting_text(const Config& config, const KafkaSetting& setting) {
  const MemberOf<Config>& member = setting.details.member.of<Config>();
  if (member.flag != nullptr) return config.*member.flag ? "true" : "false";
  if (member.int32 != nullptr) return std::to_string(config.*member.int32);
  if (member.int64 != nullptr) return config.*member.int64 == kUnlimited ? "-1" : std::to_string(config.*member.int64);
  const Duration span = config.*member.time;
  return span == kNever.time_since_epoch() ? "-1" : std::to_string(span.count() / unit_of(setting.name));
}

/// Adds the settings of the section whose rows name a member of `Config`.
template <class Config>
void add_values(SettingValues& values, const Config& config, Section section) {
  for (const KafkaSetting& setting : section == Section::broker  ? modelled_broker_settings()
                                     : section == Section::topic ? modelled_topic_settings()
                                                                 : modelled_client_settings())
    if (setting.section == section && setting.details.member.of<Config>().is_set() &&
        !setting.name.starts_with("internal."))
      values.emplace_back(setting.name, setting_text(config, setting));
}

// Unlike list_items(), it keeps an empty item, as Kafka does.
std::vector<std::string> setting_items(std::string_view text) {
  std::vector<std::string> items;
  for (const std::string_view item : split_at(text, ",")) items.emplace_back(trimmed(item));
  return items;
}

/// Of a share from 0 to 1.
std::int32_t millionths(std::string_view text) {
  return static_cast<std::int32_t>(std::lround(read_java_double(text).value_or(0) * 1e6));
}

/// Kafka takes it in any case.
bool is_none(std::string_view text) { return text.size() == 4 && (text.front() == 'n' || text.front() == 'N'); }

std::string recovery_strategy(const ClientConfig& config) { return config.rebootstrap ? "rebootstrap" : "none"; }

/// Kafka takes class names; people write the assignors' own names.
std::string assignor(std::string_view text) {
  constexpr std::string_view kPackage = "org.apache.kafka.clients.consumer.";
  if (text.starts_with(kPackage)) text.remove_prefix(kPackage.size());
  if (text == "RangeAssignor") return "range";
  if (text == "RoundRobinAssignor") return "roundrobin";
  if (text == "StickyAssignor") return "sticky";
  if (text == "CooperativeStickyAssignor") return "cooperative-sticky";
  return std::string(text);
}

std::string apply_strategy(ConsumerConfig& config, std::string_view text) {
  std::vector<std::string> names;
  for (const std::string& part : setting_items(text)) names.push_back(assignor(part));
  if (names.empty()) return "needs at least one assignor";
  for (const std::string& name : names)
    if (core::find_assignor(name) == nullptr)
      return "unknown assignor '" + name + "'; the assignors are range, roundrobin, sticky and cooperative-sticky";
  config.partition_assignment_strategy = names;
  return {};
}

/// In the order of SecurityProtocol.
/// The text has passed Kafka's validator. Clients accept it in any case.
void add_security_protocol(SettingValues& values, std::string_view name, SecurityProtocol protocol) {
  if (protocol != SecurityProtocol::plaintext)
    values.emplace_back(name, kSecurityProtocols[static_cast<std::size_t>(protocol)]);
}

/// Adds the compression.type of a topic or broker, unless it is the default.
void add_stored_codec(SettingValues& values, Codec codec) {
  if (codec != Codec::producer)
    values.emplace_back("compression.type", codec == Codec::none ? "uncompressed" : name(codec));
}

/// In the order of MigrationPolicy.
constexpr std::string_view kMigrationPolicies[] = {"bidirectional", "upgrade", "downgrade", "disabled"};

std::string apply_server_assignors(BrokerConfig& config, std::string_view text) {
  std::vector<std::string> names = setting_items(text);
  if (names.empty()) return "needs at least one assignor";
  for (std::string& name : names) {
    if (name == "org.apache.kafka.coordinator.group.assignor.UniformAssignor") name = "uniform";
    if (name == "org.apache.kafka.coordinator.group.assignor.RangeAssignor") name = "range";
    if (name != "uniform" && name != "range")
      return not_modelled("the assignor '" + name + "'") + "; the server-side assignors are uniform and range";
  }
  config.group_consumer_assignors = names;
  return {};
}

/// The broker settings of the consumer protocol that are not numbers.
std::string apply_group_protocol_setting(BrokerConfig& config, std::string_view name, std::string_view text) {
  if (name == "group.consumer.assignors") return apply_server_assignors(config, text);
  if (name == "group.consumer.migration.policy")
    for (std::size_t i = 0; i < std::size(kMigrationPolicies); ++i)
      if (lower_case(text) == kMigrationPolicies[i])
        config.group_consumer_migration_policy = static_cast<MigrationPolicy>(i);
  if (name != "group.coordinator.rebalance.protocols") return {};
  const std::vector<std::string> protocols = setting_items(text);
  if (std::find(protocols.begin(), protocols.end(), "classic") == protocols.end())
    return "the list must contain classic: brokers refuse to start without it";
  config.group_consumer_enable = std::find(protocols.begin(), protocols.end(), "consumer") != protocols.end();
  return {};
}

/// Replaces the settings of the classic protocol by those of the consumer protocol.
void use_consumer_protocol_values(SettingValues& values, const ConsumerConfig& config) {
  std::erase_if(values, [](const auto& value) {
    return value.first == "session.timeout.ms" || value.first == "heartbeat.interval.ms" ||
           value.first == "partition.assignment.strategy";
  });
  values.emplace_back("group.protocol", "consumer");
  if (!config.group_remote_assignor.empty()) values.emplace_back("group.remote.assignor", config.group_remote_assignor);
  for (const KafkaSetting& setting : modelled_client_settings())
    if (const auto time = setting.details.member.of<ConsumerGroupConfig>().time;
        time != nullptr && config.group.*time >= Duration{})
      values.emplace_back(setting.name, setting_text(config.group, setting));
}

}  // namespace

SecurityProtocol security_protocol_of(std::string_view text) {
  for (std::size_t i = 0; i < std::size(kSecurityProtocols); ++i)
    if (lower_case(trimmed(text)) == lower_case(kSecurityProtocols[i])) return static_cast<SecurityProtocol>(i);
  return SecurityProtocol::plaintext;
}

bool is_modelled(Section section, std::string_view name) { return !setting_doc(section, name).empty(); }

std::string_view setting_doc(Section section, std::string_view name) {
  if (is_librdkafka(section)) return librdkafka_setting_doc(role_of(section), name);
  const KafkaSetting* setting = find_setting(section, name);
  return setting == nullptr ? std::string_view{} : setting->details.doc;
}

std::string apply_setting(BrokerConfig& config, std::string_view name, std::string_view text) {
  if (std::string problem = unusable_number(Section::broker, name, text); !problem.empty()) return problem;
  const auto in_ms = [&](std::int64_t unit) {
    const auto value = read_integer(text);
    return !value || *value < 0 ? std::int64_t{-1} : *value * unit;
  };
  const auto count = [&] { return static_cast<std::int32_t>(read_integer(text).value_or(0)); };
  if (name == "security.inter.broker.protocol") config.inter_broker_protocol = security_protocol_of(text);
  if (name == "num.partitions") config.num_partitions = count();
  if (name == "default.replication.factor") config.default_replication_factor = count();
  if (name == "log.retention.minutes") config.log_retention_ms = in_ms(60'000);
  if (name == "log.retention.hours") config.log_retention_ms = in_ms(3'600'000);
  if (name == "log.roll.hours") config.log_roll_ms = in_ms(3'600'000);
  if (name == "log.message.timestamp.type") config.log_append_time = text == "LogAppendTime";
  if (name == "compression.type") config.compression = codec_named(lower_case(text)).value_or(Codec::producer);
  if (name == "log.cleanup.policy") {
    config.log_deletes = text.find("delete") != std::string_view::npos;
    config.log_compacts = text.find("compact") != std::string_view::npos;
  }
  if (name == "replica.selector.class") {
    config.rack_aware_selector = text == kRackAwareSelector;
    if (!config.rack_aware_selector && !text.empty() && text != "null")
      return not_modelled("replica.selector.class '" + std::string(text) + "'") + "; the only supported class is " +
             std::string(kRackAwareSelector);
  }
  if (name == "log.cleaner.min.cleanable.ratio") config.log_cleaner_min_cleanable_ratio = millionths(text);
  if (name == "log.cleaner.io.max.bytes.per.second") {
    constexpr double kAll = 9e18;
    const double most = read_java_double(text).value_or(kAll);
    config.log_cleaner_io_max_bytes = most < kAll ? static_cast<std::int64_t>(std::max(most, 0.0)) : kUnlimited;
  }
  if (std::string problem = apply_group_protocol_setting(config, name, text); !problem.empty()) return problem;
  store_if_bound(config.share, Section::broker, name, text);
  store_if_bound(config, Section::broker, name, text);
  if (name == "num.replica.fetchers" && config.num_replica_fetchers > core::kMaxFetchers)
    return not_modelled("more than " + std::to_string(core::kMaxFetchers) + " fetcher threads");
  return {};
}

std::string apply_setting(TopicConfig& config, std::string_view name, std::string_view text) {
  if (name == "leader.replication.throttled.replicas") config.leader_throttled = throttled_replicas(text);
  if (name == "follower.replication.throttled.replicas") config.follower_throttled = throttled_replicas(text);
  if (name == "message.timestamp.type") config.log_append_time = text == "LogAppendTime";
  if (name == "compression.type") config.compression = codec_named(lower_case(text)).value_or(Codec::producer);
  if (name == "min.cleanable.dirty.ratio") config.min_cleanable_dirty_ratio = millionths(text);
  if (name == "cleanup.policy") {
    config.deletes = text.find("delete") != std::string_view::npos;
    config.compacts = text.find("compact") != std::string_view::npos;
  }
  store_if_bound(config, Section::topic, name, text);
  return {};
}

std::string apply_java_setting(ProducerConfig& config, std::string_view name, std::string_view text) {
  if (std::string problem = unusable_number(Section::producer, name, text); !problem.empty()) return problem;
  if (name == "metadata.recovery.strategy") config.client.rebootstrap = !is_none(text);
  if (name == "security.protocol") config.client.security_protocol = security_protocol_of(text);
  if (name == "allow.auto.create.topics") config.client.allow_auto_create_topics = allows(text);  // librdkafka
  if (name == "compression.type") config.compression = codec_named(lower_case(text)).value_or(Codec::none);
  if (name == "acks") config.acks = text == "0" ? Acks::none : text == "1" ? Acks::leader : Acks::all;
  if (name == "partitioner.class" && text != kRoundRobinPartitioner)  // the reader of producers sees to it
    return not_modelled("partitioner.class '" + std::string(text) + "'") + "; the only supported class is " +
           std::string(kRoundRobinPartitioner);
  // Which one it is, the world knows: it numbers them all.
  if (name == "transactional.id" && text != "null") config.transactional_id = TransactionalId{0};
  if (!store_if_bound(config, Section::producer, name, text))
    store_if_bound(config.client, Section::producer, name, text);
  return {};
}

std::string apply_java_setting(ConsumerConfig& config, std::string_view name, std::string_view text) {
  if (std::string problem = unusable_number(Section::consumer, name, text); !problem.empty()) return problem;
  if (name == "auto.offset.reset") {
    constexpr std::string_view kByDuration = "by_duration:";
    if (text.starts_with(kByDuration)) {
      const std::optional<Duration> back = read_iso_duration(text.substr(kByDuration.size()));
      if (!back) return "'" + std::string(text) + "' needs a duration after the colon, such as PT1H, PT30M or P7D";
      config.auto_offset_reset = OffsetReset::by_duration;
      config.auto_offset_reset_duration = *back;
    } else if (text != "earliest" && text != "latest" && text != "none") {
      return "'" + std::string(text) +
             "' is not valid; write earliest, latest, none or a value such as by_duration:PT1H";
    } else {
      config.auto_offset_reset = text == "earliest" ? OffsetReset::earliest
                                 : text == "latest" ? OffsetReset::latest
                                                    : OffsetReset::none;
    }
  }
  apply_share_setting(config.share, name, text);
  if (name == "allow.auto.create.topics") config.client.allow_auto_create_topics = allows(text);
  if (name == "isolation.level") config.read_committed = text == "read_committed";
  if (name == "metadata.recovery.strategy") config.client.rebootstrap = !is_none(text);
  if (name == "security.protocol") config.client.security_protocol = security_protocol_of(text);
  if (name == "partition.assignment.strategy") return apply_strategy(config, text);
  if (name == "group.protocol")
    config.group_protocol = lower_case(text) == "consumer" ? GroupProtocol::consumer : GroupProtocol::classic;
  if (name == "group.remote.assignor") config.group_remote_assignor = text == "null" ? "" : text;
  if (store_if_bound(config.group, Section::group, name, text)) return {};
  if (name == "group.instance.id" && text.empty()) return "the value must not be empty: the client refuses to start";
  if (name == "group.instance.id") config.group_instance_id = text == "null" ? "" : text;
  if (name == "client.rack") config.client_rack = text == "null" ? "" : text;
  if (!store_if_bound(config, Section::consumer, name, text))
    store_if_bound(config.client, Section::consumer, name, text);
  return {};
}

SettingValues setting_values(const BrokerConfig& config) {
  SettingValues values;
  if (config.rack_aware_selector) values.emplace_back("replica.selector.class", kRackAwareSelector);
  add_values(values, config, Section::broker);
  add_security_protocol(values, "security.inter.broker.protocol", config.inter_broker_protocol);
  add_stored_codec(values, config.compression);
  if (config.group_consumer_migration_policy != MigrationPolicy::bidirectional)
    values.emplace_back("group.consumer.migration.policy",
                        kMigrationPolicies[static_cast<std::size_t>(config.group_consumer_migration_policy)]);
  return without_newer_settings(std::move(values), config.rules.release, Section::broker);
}

SettingValues setting_values(const ShareBrokerConfig& config) {
  SettingValues values;
  add_values(values, config, Section::broker);
  return values;
}

SettingValues setting_values(const TopicConfig& config) {
  SettingValues values;
  add_values(values, config, Section::topic);
  add_stored_codec(values, config.compression);
  return values;
}

SettingValues other_setting_values(const TopicConfig& config) {
  const auto replicas_text = [](const ThrottledReplicas& replicas) {
    std::vector<std::string> items;
    if (replicas.all) items.emplace_back("*");
    for (const auto& [partition, brokers] : replicas.brokers)
      for (const BrokerId broker : brokers) items.push_back(fmt::format("{}:{}", partition, broker.value()));
    return joined(items, ",");
  };
  const char* policy = !config.compacts ? config.deletes ? "delete" : ""
                       : config.deletes ? "compact,delete"
                                        : "compact";
  return {
      {"cleanup.policy", policy},
      {"compression.type", config.compression == Codec::none ? "uncompressed" : std::string{name(config.compression)}},
      {"message.timestamp.type", config.log_append_time ? "LogAppendTime" : "CreateTime"},
      {"min.cleanable.dirty.ratio", std::to_string(config.min_cleanable_dirty_ratio) + "e-6"},
      {"leader.replication.throttled.replicas", replicas_text(config.leader_throttled)},
      {"follower.replication.throttled.replicas", replicas_text(config.follower_throttled)}};
}

SettingValues java_setting_values(const ProducerConfig& config) {
  SettingValues values{{"acks", config.acks == Acks::all ? "all" : config.acks == Acks::leader ? "1" : "0"}};
  values.emplace_back("metadata.recovery.strategy", recovery_strategy(config.client));
  add_values(values, config, Section::producer);
  if (config.compression != Codec::none) values.emplace_back("compression.type", name(config.compression));
  add_values(values, config.client, Section::producer);
  add_security_protocol(values, "security.protocol", config.client.security_protocol);
  return values;
}

SettingValues java_setting_values(const ConsumerConfig& config) {
  SettingValues values{{"auto.offset.reset", config.auto_offset_reset == OffsetReset::earliest ? "earliest"
                                             : config.auto_offset_reset == OffsetReset::latest ? "latest"
                                             : config.auto_offset_reset == OffsetReset::none
                                                 ? "none"
                                                 : "by_duration:" + iso_duration(config.auto_offset_reset_duration)},
                       {"isolation.level", config.read_committed ? "read_committed" : "read_uncommitted"},
                       {"metadata.recovery.strategy", recovery_strategy(config.client)}};
  values.emplace_back("partition.assignment.strategy", joined(config.partition_assignment_strategy, ","));
  if (!config.group_instance_id.empty()) values.emplace_back("group.instance.id", config.group_instance_id);
  if (!config.client_rack.empty()) values.emplace_back("client.rack", config.client_rack);
  add_values(values, config, Section::consumer);
  add_values(values, config.client, Section::consumer);
  add_security_protocol(values, "security.protocol", config.client.security_protocol);
  if (config.group_protocol == GroupProtocol::consumer) use_consumer_protocol_values(values, config);
  return values;
}

std::string apply_setting(ProducerConfig& config, std::string_view name, std::string_view text) {
  return config.client.is_librdkafka() ? apply_librdkafka_setting(config, name, text)
                                       : apply_java_setting(config, name, text);
}

SettingValues setting_values(const ProducerConfig& config) {
  return config.client.is_librdkafka()
             ? librdkafka_setting_values(config)
             : without_newer_settings(java_setting_values(config), config.client.rules.release, Section::producer);
}

std::string apply_setting(ConsumerConfig& config, std::string_view name, std::string_view text) {
  return config.client.is_librdkafka() ? apply_librdkafka_setting(config, name, text)
                                       : apply_java_setting(config, name, text);
}

SettingValues setting_values(const ConsumerConfig& config) {
  return config.client.is_librdkafka()
             ? librdkafka_setting_values(config)
             : without_newer_settings(java_setting_values(config), config.client.rules.release, Section::consumer);
}

}  // namespace kafkasim::sim
