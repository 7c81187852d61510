// Records the queue systems that a scenario compares with Kafka: the depth of each queue and the number of messages
// that each group of consumers has processed.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/time.hpp"
#include "sim/record/replay/curve.hpp"

namespace kafkasim::sim {
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

struct Resolution;

class QueueTracker {
 public:
  /// See Curve for `min_plateau`.
  QueueTracker(const World& world, Duration min_plateau);

  /// Samples the counts. Call it after each event that touched a producer or a consumer.
  void update(const World& world, Instant at);

  /// Writes the key `beside`, unless the scenario has no queues.
  void write(JsonWriter& json, const Resolution& resolution) const;

 private:
  struct Series {
    std::string name;
    std::string_view metric;
    Curve curve;
  };
  std::vector<Series> queues_;  // in the order of Scenario::queues
  std::vector<Series> groups_;  // in the order of Scenario::receivers
};

}  // namespace kafkasim::sim::page
