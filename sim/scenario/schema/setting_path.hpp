// The path of a Kafka setting in a scenario, as `--set` and variants write it.
#pragma once

#include <optional>
#include <string_view>

#include "core/protocol/settings/kafka_setting.hpp"

namespace kafkasim::sim {

/// The parts of "topics.orders.config.retention.ms". They refer to the text of the path.
struct SettingPath {
  std::string_view owner;    // "topics.orders"
  std::string_view top;      // "topics"
  std::string_view name;     // "orders"; empty for the cluster
  std::string_view setting;  // "retention.ms"
  Section section;           // with Java clients
};

/// Returns nothing if the path does not lead to a setting. A name may contain dots, and also the word "config". A path
/// that begins with "config." has no owner.
std::optional<SettingPath> setting_path(std::string_view path);

}  // namespace kafkasim::sim
