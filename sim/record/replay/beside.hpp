// Queues beside the cluster and their consumers over time: what is still there, what is done.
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

struct Detail;

class Beside {
 public:
  Beside(const World& world, Duration rest);

  /// An event that touched clients is over.
  void look(const World& world, Instant at);

  /// Key `beside`; nothing where a scenario has Kafka alone.
  void write(JsonWriter& json, const Detail& detail) const;

 private:
  struct Lane {
    std::string who;
    std::string_view what;
    Curve curve;
  };
  std::vector<Lane> queues_;  // as in Scenario::queues
  std::vector<Lane> groups_;  // as in Scenario::receivers
};

}  // namespace kafkasim::sim::page
