// Combines a topic's own settings with the defaults of a broker, such as log.*, which the broker reads when it starts.
#pragma once

#include <string_view>

#include "core/protocol/config.hpp"

namespace kafkasim {

/// The bit in TopicConfig::own for a Kafka setting name, or 0 if the name is not a topic setting.
std::uint32_t own_bit(std::string_view setting);

/// The settings that a broker uses for a topic without overrides.
TopicConfig topic_defaults(const BrokerConfig& broker);

/// Sets the overrides of `__transaction_state` or `__consumer_offsets`, which do not follow the defaults for other
/// topics.
void configure_internal_topic(TopicConfig& topic, const BrokerConfig& broker, bool is_transaction_log);
/// The settings with which Kafka creates __share_group_state. The share coordinator deletes its records, not retention.
void configure_share_state_topic(TopicConfig& topic, const BrokerConfig& broker);

/// Returns `topic` with the settings that `own` selects copied from `from`.
TopicConfig with_settings(TopicConfig topic, const TopicConfig& from, std::uint32_t own);

/// The effective settings of the topic on this broker.
TopicConfig on_broker(const TopicConfig& topic, const BrokerConfig& broker);

}  // namespace kafkasim
