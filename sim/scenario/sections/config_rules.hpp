// Combinations of settings that Kafka rejects. The range of a single setting is checked by check_setting.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/sections/context.hpp"

namespace kafkasim::sim {

/// A violated rule and the place of a setting that takes part in it. The text shows no values: they may be private.
struct Violation {
  Place place;
  std::string text;
};

/// Kafka checks some rules only when a broker starts, and some only when a running broker is reconfigured.
enum class BrokerCheck : bool { at_start, while_running };

/// Adds `changed` to the broker settings `all`. Returns the violated rules in which a setting of `changed` takes part.
std::vector<Violation> change_broker(SettingTexts& all, const UserSettings& changed, BrokerCheck when);

/// Like change_broker for a broker that starts. Reports each violation as an error.
void start_broker(Context& context, SettingTexts& all, const UserSettings& changed);

/// Whether `alter_config` may set this broker setting, modelled or not.
bool is_dynamic(std::string_view broker_setting);

/// Why the controller rejects the topic settings `user`. `config` has them applied. It is `complete` unless it stands
/// for a change of a topic whose other settings are known only during the run.
std::optional<Violation> topic_violation(const Context& context, const UserSettings& user, const TopicConfig& config,
                                         bool complete);

/// Warns of settings of single brokers that only the controller reads, or that count only when a topic is created.
void warn_of_cluster_settings(Context& context, const UserSettings& user);

/// P-31: linger.ms plus request.timeout.ms, limited to the largest delivery.timeout.ms.
Duration least_delivery_timeout(const ProducerConfig& config);

/// Checks the settings of each `start` and `restart` together with those that the process already has.
void check_changed_settings(Context& context, const Scenario& scenario);

/// Decides whether the internal topics can be created, and warns if they cannot. The topics must have been read.
void check_internal_topics(Context& context, ClusterSpec& cluster);

}  // namespace kafkasim::sim
