// Finds Kafka's settings, and converts their values from and to text. Their rows are in core/protocol/settings.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/protocol/settings/kafka_setting.hpp"

namespace kafkasim::sim {

std::string_view section_name(Section section);

/// All settings of Kafka itself, by section and name. librdkafka_settings() has the others.
std::span<const KafkaSetting> kafka_settings();

/// The setting, or nullptr when Kafka has none of that name in that section.
const KafkaSetting* find_setting(Section section, std::string_view name);

/// Like find_setting(), but without the settings that are hidden in `release`.
const KafkaSetting* find_visible_setting(Release release, Section section, std::string_view name);

/// Like find_setting(), but it also finds the rows of removed_settings().
const KafkaSetting* find_in_any_release(Section section, std::string_view name);

std::vector<std::string> setting_names(Section section);

/// Where a name is known besides `section` ("a topic setting"); empty: nowhere.
std::optional<Section> other_section(Section section, std::string_view name);

/// What is wrong with `text` as a value of this setting (type, range, words); empty: nothing.
/// Settings in ms or seconds also take durations.
std::string check_setting(const KafkaSetting& setting, std::string_view text);

/// A sentence on what a modelled setting does; empty for those not modelled.
std::string_view setting_doc(Section section, std::string_view name);

bool is_modelled(Section section, std::string_view name);

/// The one value of a producer's partitioner.class that is modelled: records go to the partitions in turn.
inline constexpr std::string_view kRoundRobinPartitioner = "org.apache.kafka.clients.producer.RoundRobinPartitioner";
inline constexpr std::string_view kRackAwareSelector = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

/// By SecurityProtocol.
inline constexpr std::string_view kSecurityProtocols[] = {"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"};
/// An unknown name gives plaintext.
SecurityProtocol security_protocol_of(std::string_view text);

/// Set a modelled setting from a text that check_setting accepted. Returns what is wrong with it all the same
/// (a value that is valid in Kafka and not modelled); empty: done.
std::string apply_setting(BrokerConfig& config, std::string_view name, std::string_view text);
std::string apply_setting(TopicConfig& config, std::string_view name, std::string_view text);
std::string apply_setting(ProducerConfig& config, std::string_view name, std::string_view text);
std::string apply_setting(ConsumerConfig& config, std::string_view name, std::string_view text);

/// The modelled settings as a process has them: name and value, in Kafka's units; "-1" where there is no limit.
using SettingValues = std::vector<std::pair<std::string, std::string>>;
SettingValues setting_values(const BrokerConfig& config);
SettingValues setting_values(const TopicConfig& config);
SettingValues setting_values(const ProducerConfig& config);
SettingValues setting_values(const ConsumerConfig& config);
SettingValues setting_values(const ShareBrokerConfig& config);

/// The settings that setting_values() leaves out for a topic, or omits if they have their default.
SettingValues other_setting_values(const TopicConfig& config);

/// The same for the names of the Java client, whichever library the client uses.
std::string apply_java_setting(ProducerConfig& config, std::string_view name, std::string_view text);
std::string apply_java_setting(ConsumerConfig& config, std::string_view name, std::string_view text);
SettingValues java_setting_values(const ProducerConfig& config);
SettingValues java_setting_values(const ConsumerConfig& config);

/// An integer setting's value from text (a plain number in Kafka's unit, or a duration for `.ms` and `.seconds`).
std::optional<std::int64_t> setting_number(const KafkaSetting& setting, std::string_view text);

}  // namespace kafkasim::sim
