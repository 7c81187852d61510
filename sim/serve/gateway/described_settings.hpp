// The values, sources and synonyms of settings, as DescribeConfigs reports them.
//
// The brokers keep settings as typed values, which do not tell how they were written. So the text that a client or the
// scenario wrote is reported as long as the broker's value agrees with it, and otherwise a text of that value.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "core/base/id_map.hpp"
#include "core/broker/broker.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"
#include "sim/serve/wire/data.hpp"

namespace kafkasim::sim::wire {

class Call;

using SettingMap = std::map<std::string, std::string>;

/// What clients have set, including the settings that are not modelled.
struct WrittenSettings {
  IdMap<TopicId, SettingMap> topics;
  IdMap<BrokerId, SettingMap> brokers;  // those of all brokers have the unknown id
  IdMap<GroupId, SettingMap> groups;    // only those that are not modelled
};

/// Why the value is invalid, or "". A scenario can write a duration for a number of milliseconds, but a client cannot.
std::string value_problem(const KafkaSetting& setting, const std::string& value);
/// The text as Kafka prints it after parsing. It must be valid for the setting.
std::string parsed_text(const KafkaSetting& setting, std::string_view text);
std::string log_dir_path(std::int32_t index);

/// These add to `configs` of `parent`. `request` is a resource of DescribeConfigs, or null for all settings.
void add_topic_settings(const Call& call, const core::Broker& broker, const TopicConfig& config,
                        const SettingMap& written, const Data* request, Data& parent);
void add_group_settings(const Call& call, const core::Broker& broker, const Data& request, Data& parent);
/// `of_all`: only the dynamic defaults of the cluster.
void add_broker_settings(const Call& call, const core::Broker& broker, bool of_all, const Data& request, Data& parent);

/// The value that the topic has now.
std::string current_text(const TopicConfig& config, const SettingMap& written, const KafkaSetting& setting);

}  // namespace kafkasim::sim::wire
