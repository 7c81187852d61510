#include "sim/record/replay/beside.hpp"

#include <cstddef>

#include "sim/record/replay/write.hpp"
#include "sim/run/queues/queue_steps.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {

Beside::Beside(const World& world, Duration rest) {
  for (const QueueSpec& queue : world.scenario().queues) queues_.push_back({queue.name, "messages", Curve{rest}});
  for (const QueueGroupSpec& group : world.scenario().receivers)
    groups_.push_back({group.name, "processed", Curve{rest}});
  look(world, kStart);
}

void Beside::look(const World& world, Instant at) {
  const QueueRoom& room = world.queues;
  for (std::size_t i = 0; i < queues_.size(); ++i) queues_[i].curve.add(at, queues::messages_in(room.servers[i], at));
  for (std::size_t i = 0; i < groups_.size(); ++i) groups_[i].curve.add(at, room.groups[i].processed);
}

void Beside::write(JsonWriter& json, const Detail& detail) const {
  if (queues_.empty()) return;
  json.key("beside").begin_array();
  for (const std::vector<Lane>* lanes : {&queues_, &groups_})
    for (const Lane& lane : *lanes) {
      if (lane.curve.most() == 0) continue;  // a service keeps nothing
      json.begin_object();
      write_text(json, "who", lane.who);
      write_text(json, "what", lane.what);
      write_count(json, "most", lane.curve.most());
      write_curve(json.key("curve"), lane.curve, detail.tolerance(lane.curve.most()), detail.end);
      json.end_object();
    }
  json.end_array();
}

}  // namespace kafkasim::sim::page
