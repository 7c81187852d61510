#include "sim/run/simulation/pipeline_gc.hpp"

#include <algorithm>

#include "sim/run/workload/drivers.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

OutputBatch::OutputBatch(World& world, TopicPartition tp, PayloadId id) : world_{world}, topic_{tp.topic} {
  const Payload* payload = world.history.payload(id);
  const ProducerDriver* sender = payload == nullptr ? nullptr : producer_driver(world, *world.history.producer_of(id));
  if (sender == nullptr || world.scenario().producers[sender->spec].pipeline.empty()) return;
  producer_ = sender->host;
  member_ = *sender->member;
  acked_ = payload->done;
  for (const RecordRun& run : payload->runs)
    for (std::int64_t number = run.first; number < run.first + run.count; ++number)
      outputs_.emplace_back(number, sender->sent_on.at(number));
}

bool OutputBatch::must_stay() const {
  // The application sends a failed record again under the same index, so that two batches can hold it.
  if (!outputs_.empty() && world_.history.producer(producer_)->counts.failed > 0) return true;
  return std::ranges::any_of(outputs_, [this](const auto& output) {
    const RecordOrigin& input = output.second;
    const PartitionHistory& partition = world_.history.partition(input.partition);
    return partition.read_and_lost.contains(input.offset.value()) || partition.has_aborted(input.epoch, input.offset) ||
           world_.history.inputs_of(member_, topic_, input.partition).has_several_outputs(input.offset);
  });
}

void OutputBatch::forget() {
  for (const auto& [number, input] : outputs_) {
    world_.history.inputs_of(member_, topic_, input.partition).retire_output(input.offset, acked_);
    ProducerDriver& sender = *producer_driver(world_, producer_);
    if (sender.forwarded.contains(number)) continue;
    sender.given.erase(number);
    sender.sent_on.erase(number);
  }
}

StoreUpdates::StoreUpdates(World& world, std::span<const EmptiedBatch> batches) : world_{world} {
  if (!world.state_stores) return;
  for (const EmptiedBatch& batch : batches) {
    const Payload* payload = world.history.payload(batch.payload);
    const ProducerDriver* sender = producer_driver(world, *world.history.producer_of(batch.payload));
    if (payload == nullptr || sender == nullptr || world.scenario().producers[sender->spec].pipeline.empty()) continue;
    for (const RecordRun& run : payload->runs) {
      batches_.push_back(batch.payload);
      runs_.push_back(run);
    }
  }
}

void StoreUpdates::forget_unknown() {
  for (std::size_t i = 0; i < batches_.size(); ++i) {
    if (world_.history.payload(batches_[i]) != nullptr) continue;
    ProducerDriver& sender = *producer_driver(world_, *world_.history.producer_of(batches_[i]));
    for (std::int32_t n = 0; n < runs_[i].count; ++n) sender.given.erase(runs_[i].first + n);
  }
}

}  // namespace kafkasim::sim
