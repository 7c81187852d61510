// What Prometheus gets from the cluster at one time. A metric is what its process believes, which may not be true.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"

namespace kafkasim::sim {

class View;
struct Host;
struct Scenario;

enum class Family : std::uint8_t {
#define FAMILY(id, name, type, help) id,
#include "sim/run/monitoring/families.inc"
#undef FAMILY
};

/// The value of one series. The members after `value` are its labels.
struct ScrapedSample {
  Family family = Family::up;
  std::int64_t value = 0;
  const Host* host = nullptr;  // null: kafka_exporter
  TopicPartition partition{};  // an unknown topic: none
  GroupId group{};
  std::int32_t directory = -1;  // from 0
};

/// Whether the host is a broker or a controller whose process responds to a scrape.
bool responds_to_scrape(const Host& host);
/// Whether its process has the controller metrics. In ZooKeeper mode, every broker has them.
bool has_controller_metrics(const Host& host);

/// The gauges that follow from the current state. The samples are valid until the next event.
/// sim/record/openmetrics/metrics_recorder.hpp adds the metrics that need the past, such as counters.
std::vector<ScrapedSample> scrape(const View& view);

/// The time of the first scrape. The scenario must have the section `monitoring`.
Instant first_scrape(const Scenario& scenario);

}  // namespace kafkasim::sim
