// Broker settings that can change without a restart (DynamicBrokerConfig, KIP-226).
#pragma once

#include <cstdint>
#include <string_view>

#include "core/base/fields.hpp"
#include "core/base/shared_value.hpp"
#include "core/protocol/config.hpp"

namespace kafkasim {

/// The dynamic settings of one broker or of the whole cluster. `own` selects the members of `values` that are set.
struct DynamicSettings {
  SharedValue<BrokerConfig> values;  // empty if nothing is set
  std::uint32_t own = 0;             // one dynamic_bit() for each setting that is set

  friend bool operator==(const DynamicSettings&, const DynamicSettings&) = default;
  FIELDS(values, own)
};

/// The bit in DynamicSettings::own for a Kafka setting name, or 0 if a change of the setting needs a restart.
std::uint32_t dynamic_bit(std::string_view setting);

/// Returns `config` with the dynamic settings applied.
BrokerConfig with_settings(BrokerConfig config, const DynamicSettings& settings);

/// Combines two sets of settings; `newer` overrides `older`.
DynamicSettings merged(const DynamicSettings& older, const DynamicSettings& newer);

/// Applies cluster-wide broker defaults to the settings that the topic does not override.
TopicConfig with_cluster_defaults(const TopicConfig& topic, const DynamicSettings& cluster_wide);

/// Whether the change is allowed. A thread pool can at most double or halve its size at once (DynamicThreadPool).
bool may_resize(const BrokerConfig& current, const BrokerConfig& next);

}  // namespace kafkasim
