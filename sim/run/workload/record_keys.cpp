#include "sim/run/workload/record_keys.hpp"

#include <utility>

#include "core/base/invariant.hpp"
#include "core/protocol/record_key.hpp"
#include "sim/run/kernel/random.hpp"
#include "sim/run/workload/drivers.hpp"

namespace kafkasim::sim {

KeyModel preloaded_keys(const Scenario& scenario, const TopicSpec& topic) {
  if (!topic.preload) return {};
  return KeyModel{topic.preload->key, stream(scenario.seed, "topic/" + topic.name + "/preload").word()};
}

void on_request_written(World& world, Host& host, Request& request) {
  if (world.plan->compacted.empty() || host.role != Role::producer) return;
  auto* const produce = get_if<ProduceRequest>(&request);
  if (produce == nullptr) return;
  const ProducerDriver* const driver = producer_driver(world, host.index);
  INVARIANT(driver != nullptr, "an application hands records over");
  for (ProduceRequest::Partition& part : produce->partitions) {
    if (!world.plan->compacts(part.partition.topic)) continue;
    const RecordRuns* runs = world.history.runs_of(part.batch.payload);
    INVARIANT(runs != nullptr, "the records of a batch are fixed before it leaves");
    RecordKeys keys;
    keys.reserve(static_cast<std::size_t>(part.batch.record_count));
    for (const RecordRun& run : *runs)
      for (std::int64_t index = run.first; index < run.first + run.count; ++index) {
        const std::optional<std::string> key = key_of(*driver, index);
        keys.push_back({key ? key_hash(*key) : kNoKey, run.record_bytes, value_bytes(*driver, index) < 0});
      }
    part.batch.keys = RecordKeysPtr{std::move(keys)};
  }
}

}  // namespace kafkasim::sim
