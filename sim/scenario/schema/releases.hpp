// The Kafka releases that a scenario can name, and the settings and defaults of each.
#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "core/base/rules.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/kafka_settings.hpp"

namespace kafkasim::sim {

inline constexpr Release kFirstReleaseWithKraft{2, 8};
inline constexpr Release kFirstReleaseWithoutZooKeeper{4, 0};
/// An older release runs in ZooKeeper mode by default, with kDefaultZooKeeperServers servers.
inline constexpr Release kKraftIsProductionReady{3, 3};
inline constexpr int kDefaultZooKeeperServers = 3;

/// Reads "2.8", "2.8.2" or "0.11.0.3". Two numbers stand for a bug-fix release of that series, mostly the last.
/// A patch number above the last known one stands for that one.
std::expected<Release, std::string> read_release(std::string_view text);

/// Whether the setting came with a release after `release`.
bool is_newer_setting(Release release, Section section, std::string_view name);

/// The setting with the default and the valid values that it has in `release`.
KafkaSetting setting_in(Release release, const KafkaSetting& setting);

/// The error message "Kafka 2.0.1 has no FEATURE; ...", which names the first release that has the feature.
std::string missing_feature(Release release, std::string_view feature, Release since);

/// The error message if `release` lacks the setting or this value of it. Otherwise the result is empty.
std::string missing_setting(Release release, Section section, std::string_view name, std::string_view value);

/// The default configurations of `rules.release`. They contain the rules. librdkafka has the same defaults with every
/// release of the brokers.
BrokerConfig broker_defaults(const Rules& rules);
ProducerConfig producer_defaults(ClientKind kind, const Rules& rules);
ConsumerConfig consumer_defaults(ClientKind kind, const Rules& rules);

/// Removes the settings that `release` does not have yet.
SettingValues without_newer_settings(SettingValues values, Release release, Section section);

}  // namespace kafkasim::sim
