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

/// Adds `changed` to a broker's `settings`. Returns the violated rules that involve a setting of `changed`.
std::vector<Violation> change_broker(SettingTexts& settings, const UserSettings& changed, BrokerCheck when);

/// Like change_broker for a broker that starts. Reports each violation as an error.
void start_broker(Context& context, SettingTexts& settings, const UserSettings& changed);

/// Whether `alter_config` may set this broker setting, modelled or not.
bool is_dynamic(std::string_view broker_setting);

/// Returns the reason why the controller rejects the topic settings `user`, if any. `config` has them applied.
/// `complete` is false for a change to a topic whose other settings are known only during the run.
std::optional<Violation> topic_violation(const Context& context, const UserSettings& user, const TopicConfig& config,
                                         bool complete);

/// Warns if a single broker has a setting that only the controller reads, or that applies only when a topic is created.
void warn_of_cluster_settings(Context& context, const UserSettings& user);

/// P-31: linger.ms plus request.timeout.ms, limited to the largest delivery.timeout.ms.
Duration least_delivery_timeout(const ProducerConfig& config);

/// The largest max.in.flight.requests.per.connection of an idempotent Java producer, and the sentence that says so.
int most_in_flight_with_idempotence(const ProducerConfig& config);
std::string in_flight_problem(const ProducerConfig& config);

/// Reports a request.timeout.ms that a Java consumer before Kafka 2.0 rejects. `place` is that of the consumer.
void check_consumer_request_timeout(Context& context, const UserSettings& user, const ConsumerConfig& config,
                                    const Place& place);

/// Checks the settings of each `start` and `restart` together with those that the process already has.
void check_changed_settings(Context& context, const Scenario& scenario);

/// Decides whether the internal topics can be created, and warns if they cannot. The topics must have been read.
void check_internal_topics(Context& context, ClusterSpec& cluster);

}  // namespace kafkasim::sim
