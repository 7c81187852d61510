// The modelled settings of share groups (KIP-932): those of groups and of share consumers.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {

struct MemberSpec;

/// These set a value that check_setting() has accepted, and ignore other names. The last one returns what is wrong
/// with the value all the same, or an empty text.
void apply_share_setting(ShareConsumerConfig& config, std::string_view name, std::string_view text);
std::string apply_share_setting(ShareGroupConfig& config, std::string_view name, std::string_view text);

/// Whether KafkaShareConsumer refuses to start with this consumer setting.
bool is_refused_by_share_consumers(std::string_view name);

/// The settings of a consumer. For a share consumer, those of its group follow, with the broker's values as defaults.
SettingValues member_setting_values(const MemberSpec& member, const ShareBrokerConfig& broker);
/// The settings of a share consumer that has only default values.
SettingValues default_share_member_values(const ShareBrokerConfig& broker);

}  // namespace kafkasim::sim
