// The section `monitoring`: the scrape interval and the alert rules.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "sim/scenario/model/values.hpp"

namespace kafkasim::sim {

/// What a rule tests. `custom` is a condition in the expression language. The others read the exported metrics.
enum class AlertKind : std::uint8_t {
  custom,
  under_replicated,
  under_min_isr,
  offline_partitions,
  offline_directories,
  controller_state,
  disk_space,
  partition_lag,
  no_message,
  scrape_problem,
  certificate,
  topic_replicas,
  group_lag,
  lag_increasing,
};

struct StandardAlert {
  std::string_view name;
  std::string_view collection;
  AlertKind kind;
  Duration lasts;
  std::optional<std::int64_t> threshold{};  // none: the rule has no number that a scenario can change
};

inline constexpr std::string_view kStrimzi = "strimzi", kAwesomeAlerts = "awesome-prometheus-alerts";

inline constexpr StandardAlert kStandardAlerts[] = {
    {"UnderReplicatedPartitions", kStrimzi, AlertKind::under_replicated, 10s, 0},
    {"UnderMinIsrPartitionCount", kStrimzi, AlertKind::under_min_isr, 10s, 0},
    {"OfflinePartitions", kStrimzi, AlertKind::offline_partitions, 10s, 0},
    {"OfflineLogDirectoryCount", kStrimzi, AlertKind::offline_directories, 10s, 0},
    {"AbnormalControllerState", kStrimzi, AlertKind::controller_state, 10s},
    {"KafkaRunningOutOfSpace", kStrimzi, AlertKind::disk_space, 10s, 15},
    {"TooLargeConsumerGroupLag", kStrimzi, AlertKind::partition_lag, 10s, 1000},
    {"NoMessageForTooLong", kStrimzi, AlertKind::no_message, 10s},
    {"ScrapeProblem", kStrimzi, AlertKind::scrape_problem, 3min},
    {"CertificateExpiration", kStrimzi, AlertKind::certificate, 5min},
    {"KafkaTopicsReplicas", kAwesomeAlerts, AlertKind::topic_replicas, 0s, 3},
    {"KafkaConsumerGroupLag", kAwesomeAlerts, AlertKind::group_lag, 1min, 10'000},
    {"KafkaConsumerGroupLagIncreasing", kAwesomeAlerts, AlertKind::lag_increasing, 15min},
};

struct AlertSpec {
  std::string name;
  AlertKind kind = AlertKind::custom;
  Duration lasts{};  // `for`
  std::int64_t threshold = 0;
  std::string condition{};  // of a custom rule, as written
  Place place{};            // of the condition
};

struct MonitoringSpec {
  Duration every = 15s;
  std::optional<Duration> phase;  // the time of the first scrape; none: the random seed selects it
  std::vector<AlertSpec> alerts;
};

}  // namespace kafkasim::sim
