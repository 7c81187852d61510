#include "sim/record/replay/queue_tracker.hpp"

#include <cstddef>

#include "sim/record/replay/json_helpers.hpp"
#include "sim/run/queues/queue_runtime.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {

QueueTracker::QueueTracker(const World& world, Duration min_plateau) {
  for (const QueueSpec& queue : world.scenario().queues)
    queues_.push_back({queue.name, "messages", Curve{min_plateau}});
  for (const QueueGroupSpec& group : world.scenario().receivers)
    groups_.push_back({group.name, "processed", Curve{min_plateau}});
  update(world, kStart);
}

void QueueTracker::update(const World& world, Instant at) {
  const QueueSystems& systems = world.queues;
  for (std::size_t i = 0; i < queues_.size(); ++i)
    queues_[i].curve.add(at, queues::messages_in(systems.servers[i], at));
  for (std::size_t i = 0; i < groups_.size(); ++i) groups_[i].curve.add(at, systems.groups[i].processed);
}

void QueueTracker::write(JsonWriter& json, const Resolution& resolution) const {
  if (queues_.empty()) return;
  json.key("beside").begin_array();
  for (const std::vector<Series>* list : {&queues_, &groups_})
    for (const Series& series : *list) {
      if (series.curve.max() == 0) continue;  // a service stores no messages
      json.begin_object();
      json.fields({{"who", series.name}, {"what", series.metric}, {"most", series.curve.max()}});
      write_curve(json.key("curve"), series.curve, resolution.tolerance(series.curve.max()), resolution.end);
      json.end_object();
    }
  json.end_array();
}

}  // namespace kafkasim::sim::page
