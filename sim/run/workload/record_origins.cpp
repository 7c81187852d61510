// Identifies the records that an application receives, and copies them to other topics.
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/producer_steps.hpp"
#include "sim/run/workload/record_lineage.hpp"
#include "sim/run/workload/record_processing.hpp"
#include "sim/run/world/traffic.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

const PreloadSpec& preload_of(const World& world, TopicPartition tp) {
  const auto& preload = world.scenario().topics.at(static_cast<std::size_t>(tp.topic.value())).preload;
  INVARIANT(preload.has_value(), "whatever no producer sent lay there at time 0");
  return *preload;
}

bool is_preloaded(const RecordOrigin& record) { return record.source.preloaded.topic.known(); }

bool is_pipeline(const World& world, const ProducerDriver& producer) {
  return !world.scenario().producers[producer.spec].pipeline.empty();
}

// The key and value of a copy. The value is the explicit text of the record, or its source and number.
GivenText copy_of(const World& world, const RecordOrigin& record) {
  GivenText copy;
  copy.says_key = true;
  copy.key = key_of(world, record);
  const std::string number = "#" + std::to_string(record.number);
  if (is_preloaded(record)) {
    copy.value = world.plan->names->name(record.source.preloaded) + number;
    copy.value_size = preload_of(world, record.source.preloaded).value_size;
    return copy;
  }
  if (world.hosts[record.source.producer].role == Role::outside) {
    copy.value = world.hosts[record.source.producer].name + number;
    return copy;
  }
  const ProducerDriver& producer = *View{world}.producer_driver(record.source.producer);
  const auto given = producer.given.find(record.number);
  copy.value = given == producer.given.end() ? world.hosts[record.source.producer].name + number : given->second.value;
  copy.value_size = value_bytes(producer, record.number);
  copy.header_bytes = header_bytes(producer, record.number);
  return copy;
}

}  // namespace

std::optional<RecordLineage> forwarded_lineage(const View& view, HostIndex sender, std::int64_t number, TopicId topic) {
  const ProducerDriver* driver = view.producer_driver(sender);
  if (driver == nullptr || !driver->member) return std::nullopt;
  const auto input = driver->sent_on.find(number);
  if (input == driver->sent_on.end()) return std::nullopt;
  RecordLineage lineage = input->second.lineage;
  const auto group = static_cast<std::int64_t>(view.consumer_driver(*driver->member)->group);
  lineage.route = index_word(index_word(lineage.route, group), topic.value()) | 1;
  return lineage;
}

std::vector<UnprocessedRecord> records_of(const World& world, const PolledRecords& range, bool is_own_copy) {
  std::vector<UnprocessedRecord> records;
  records.reserve(static_cast<std::size_t>(range.count));
  const RecordSpans spans = world.history.identify(range);
  const RecordSpan* span = spans.data();
  const auto add = [&](RecordSource source, std::int64_t number, Instant sent = kStart) {
    const Offset offset = range.first + std::ssize(records);
    if (offset.value() == span->end_offset()) ++span;
    RecordOrigin origin{source, number, range.partition, offset, 0, range.batch->leader_epoch, sent - kStart};
    origin.lineage = {source, number, origin.sent};
    records.push_back({range.partition, offset, origin, 0, span->id + offset.value() - span->offset});
  };
  const RecordRuns* runs = world.history.runs_of(range.batch->payload);
  if (runs == nullptr) {
    const std::int64_t before =
        (std::int64_t{range.batch->payload.serial} - 1) * preload_of(world, range.partition).batch;
    for (std::int32_t i = 0; i < range.count; ++i) add({0, range.partition}, before + range.skip + i);
    return records;
  }
  const HostIndex host = *world.history.producer_of(range.batch->payload);
  const ProducerDriver* producer = View{world}.producer_driver(host);  // null for a real application
  // The output of a pipeline is a new record. A record in a retry topic keeps its identity.
  const bool keeps_identity = producer != nullptr && !is_pipeline(world, *producer);
  each_part(*runs, range.skip, range.count, [&](const RecordRun& run) {
    for (std::int64_t number = run.first; number < run.first + run.count; ++number) {
      add({host, {}}, number, run.timestamp(static_cast<std::int32_t>(number - run.first)));
      if (producer == nullptr || !producer->member) continue;
      const std::optional<RecordLineage> lineage = forwarded_lineage(View{world}, host, number, range.partition.topic);
      if (!lineage) continue;
      if (keeps_identity) records.back().origin = producer->sent_on.at(number);
      if (!is_own_copy) records.back().origin.lineage = *lineage;
    }
  });
  return records;
}

std::optional<std::string> key_of(const World& world, const RecordOrigin& record) {
  if (!is_preloaded(record)) return key_of(View{world}.producer_driver(record.source.producer), record.number);
  const auto topic = static_cast<std::size_t>(record.source.preloaded.topic.value());
  if (topic >= world.plan->preloaded_keys.size()) return std::nullopt;  // a broker has written the record
  const KeyModel& keys = world.plan->preloaded_keys[topic];
  return keys.keyed() ? std::optional{keys.text(record.number)} : std::nullopt;
}

RecordIdentity identity_of(const World& world, const RecordOrigin& record) {
  const std::string source = is_preloaded(record) ? world.plan->names->name(record.source.preloaded)
                                                  : world.hosts[record.source.producer].name;
  return {source, record.number, key_of(world, record), record.partition, record.offset};
}

void forward_record(World& world, ProducerDriver& sender, const RecordOrigin& record, TopicId topic) {
  const std::int64_t number = sender.next_index++;
  sender.given[number] = copy_of(world, record);
  sender.sent_on[number] = record;
  // The copy keeps the identity of the record, so the pipeline that wrote the record must keep its key and its input.
  ProducerDriver* source = is_preloaded(record) ? nullptr : producer_driver(world, record.source.producer);
  if (source != nullptr && source->sent_on.contains(record.number) && !is_pipeline(world, sender))
    source->forwarded.insert(record.number);
  sender.manual.push_back({.index = number, .topic = topic});
  drive_manual(world, sender);
}

}  // namespace kafkasim::sim
