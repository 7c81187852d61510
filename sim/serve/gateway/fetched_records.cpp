#include "sim/serve/gateway/fetched_records.hpp"

#include <deque>

#include "sim/run/workload/record_keys.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::wire {
namespace {

constexpr std::int64_t kRecordOverhead = 7;  // the lengths, deltas and attributes of a small record

std::string marker_content(const TransactionMarker& marker) {
  std::string key, value;
  put_integer(key, marker.commit ? 1 : 0, 4);  // after the version 0
  put_integer(value, 0, 2);
  put_integer(value, marker.coordinator_epoch.value(), 4);
  return record_content(key, value);
}

std::string padded_content(const std::optional<std::string>& key, std::string value, std::int64_t record_bytes) {
  const std::int64_t size = record_bytes - kRecordOverhead - (key ? std::ssize(*key) : 0);
  if (size > std::ssize(value)) value.resize(static_cast<std::size_t>(size), ' ');
  return record_content(key, value);
}

std::string simulated_content(const World& world, const Batch& batch, std::int32_t delta) {
  const ProducerDriver& producer = *View{world}.producer_driver(*world.history.producer_of(batch.payload));
  std::string content;
  each_part(*world.history.runs_of(batch.payload), delta, 1, [&](const RecordRun& run) {
    const std::optional<std::string> key = key_of(producer, run.first);
    const auto given = producer.given.find(run.first);
    if (value_bytes(producer, run.first) < 0)
      content = record_content(key, std::nullopt);
    else if (given != producer.given.end() && given->second.value)
      content = record_content(key, *given->second.value);
    else
      content =
          padded_content(key, world.hosts[producer.host].name + "#" + std::to_string(run.first), run.record_bytes);
  });
  return content;
}

std::string preloaded_content(const Scenario& scenario, TopicPartition tp, const Batch& batch, std::int32_t delta) {
  const TopicSpec& topic = scenario.topics.at(static_cast<std::size_t>(tp.topic.value()));
  const KeyModel keys = preloaded_keys(scenario, topic);
  const std::int64_t number = (std::int64_t{batch.payload.serial} - 1) * topic.preload->batch + delta;
  return padded_content(keys.keyed() ? std::optional{keys.text(number)} : std::nullopt,
                        "preloaded#" + std::to_string(number),
                        (batch.uncompressed_bytes() - kBatchHeaderBytes) / batch.record_count);
}

}  // namespace

void append_fetched_batch(const Shared& shared, TopicPartition tp, const Batch& batch, bool log_append_time,
                          std::string& out) {
  const World& world = shared.world;
  const std::string bytes = shared.records.bytes_of(batch.payload);
  BatchHeader header{.base_offset = batch.base_offset.value(),
                     .leader_epoch = batch.leader_epoch.value(),
                     // The leader removes the times of a real client's records when it stamps their batch.
                     .log_append_time = bytes.empty() ? log_append_time : !batch.times,
                     .transactional = batch.transactional,
                     .control = batch.kind == Batch::Kind::control,
                     .last_offset_delta = batch.last_offset_delta,
                     .max_timestamp = shared.unix_ms(batch.max_timestamp),
                     .producer_id = batch.producer_id.value(),
                     .producer_epoch = batch.producer_epoch.value(),
                     .base_sequence = batch.base_sequence};
  if (!bytes.empty() && batch.record_count == batch.last_offset_delta + 1) return copy_batch(out, bytes, header);

  const RecordBatch produced = bytes.empty() ? RecordBatch{} : shared.records.records_in(bytes);
  std::vector<Record> records;
  std::deque<std::string> contents;
  for (const OffsetRun& run : batch.runs())
    for (std::int32_t delta = run.first; delta < run.end(); ++delta) {
      if (!bytes.empty()) {
        records.push_back(produced.records.at(static_cast<std::size_t>(delta)));
        continue;
      }
      if (header.control)
        contents.push_back(marker_content(get<TransactionMarker>(*batch.contents)));
      else if (world.history.runs_of(batch.payload) != nullptr)
        contents.push_back(simulated_content(world, batch, delta));
      else
        contents.push_back(preloaded_content(world.scenario(), tp, batch, delta));
      records.push_back({delta, shared.unix_ms(batch.timestamp(delta)), contents.back(), {}, false});
    }
  write_batch(out, header, records);
}

}  // namespace kafkasim::sim::wire
