// Compression and record headers: sizes, splits, CPU time, and what the headers of forwarded records say.
#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {
namespace {

CompressionWork codec_work_of(const Asked& asked, HostIndex host) {
  const auto& by_host = asked.view.history().compression();
  const auto found = by_host.find(host);
  return found == by_host.end() ? CompressionWork{} : found->second;
}

template <class Number>
Number sum_of_producers(const Asked& asked, Number CompressionWork::*member) {
  Number sum{};
  for (const HostIndex host : producers_of(asked)) sum += codec_work_of(asked, host).*member;
  return sum;
}

Value compression_ratio(const Asked& asked) {
  const std::int64_t before = sum_of_producers(asked, &CompressionWork::uncompressed_bytes);
  if (before == 0) return Value::none();
  return Value::share(sum_of_producers(asked, &CompressionWork::compressed_bytes), before);
}

Value produced_bytes(const Asked& asked) {
  std::int64_t sum = 0;
  for (const HostIndex host : producers_of(asked))
    for (const auto& [size, count] : asked.view.history().producer(host)->batch_bytes) sum += size * count;
  return Value::integer(sum);
}

Value batch_splits(const Asked& asked) {
  std::int64_t sum = 0;
  for (const HostIndex host : producers_of(asked)) sum += asked.view.history().producer(host)->splits;
  return Value::integer(sum);
}

Value recompressed_batches(const Asked& asked) {
  return Value::integer(sum_of_producers(asked, &CompressionWork::recompressed));
}

Value producer_codec_time(const Asked& asked) {
  return Value::duration(sum_of_producers(asked, &CompressionWork::cpu));
}

Value group_codec_time(const Asked& asked) {
  Duration sum{};
  for (const ConsumerDriver& member : asked.view.members(asked.view.group(asked.subject.group)))
    sum += codec_work_of(asked, member.host).cpu;
  return Value::duration(sum);
}

Value broker_codec_time(const Asked& asked) {
  const Host* broker = asked.view.find(asked.subject.process);
  return broker == nullptr ? Value::none() : Value::duration(codec_work_of(asked, broker->index).cpu);
}

// The origin of a record that a consumer has sent to a retry topic or a dead letter topic, or null.
const RecordOrigin* forwarded_origin(const View& view, const Batch& batch, std::int32_t delta) {
  const Payload* payload = view.history().payload(batch.payload);
  const auto host = view.history().producer_of(batch.payload);
  if (payload == nullptr || !host || view.producer_driver(*host) == nullptr) return nullptr;
  const ProducerDriver& sender = *view.producer_driver(*host);
  if (!view.scenario().producers[sender.spec].pipeline.empty()) return nullptr;
  const auto found = sender.sent_on.find(History::record(*payload, delta).first);
  return found == sender.sent_on.end() ? nullptr : &found->second;
}

Value error_headers(const Asked& asked) {
  std::vector<Value> records;
  for (const TopicPartition tp : partitions_of(asked)) {
    const core::Partition* leader = asked.view.leader_replica(tp);
    if (leader == nullptr) return Value::none();
    for (const Batch& batch : leader->log().batches())
      for (const OffsetRun& run : batch.runs())
        for (std::int32_t delta = run.first; delta < run.end(); ++delta)
          if (const RecordOrigin* origin = forwarded_origin(asked.view, batch, delta))
            append_item(records, Value::list({Value::word(asked.view.names().name(origin->partition)),
                                              Value::integer(origin->offset.value()), Value::integer(origin->failures),
                                              Value::word("ListenerExecutionFailedException")}));
  }
  return Value::list(std::move(records));
}

constexpr Name kCompressionMetrics[] = {
    {"compression_ratio", "P", Measure::statistic, Dimension::share, domain::producers,
     "The size of the producer's compressed batches as a percentage of their uncompressed size. Lower is better, as "
     "with Kafka's compression-rate-avg. It is `none` if no batch was compressed.",
     compression_ratio},
    {"produced_bytes", "P", Measure::counter, Dimension::size, domain::producers,
     "The total size of the batches that the producer sent, after compression. Retries do not count.", produced_bytes},
    {"batch_splits", "P?", Measure::counter, Dimension::count, domain::producers,
     "The number of batches that the producer split after MESSAGE_TOO_LARGE.", batch_splits},
    {"recompressed", "P?", Measure::counter, Dimension::count, domain::producers,
     "The number of the producer's batches that a leader rewrote with the compression.type of the topic.",
     recompressed_batches},
    {"cpu", "P", Measure::counter, Dimension::duration, domain::producers,
     "The CPU time that the producer spent on compression.", producer_codec_time},
    {"cpu", "G", Measure::counter, Dimension::duration, domain::consumers,
     "The CPU time that the group's members spent on decompression.", group_codec_time},
    {"compression_cpu", "broker", Measure::counter, Dimension::duration, domain::brokers,
     "The time that the broker's I/O threads spent to decompress batches for validation, and to recompress them.",
     broker_codec_time},
    {"error_headers", "tp", Measure::state, Dimension::list, domain::logs,
     "The headers of the records in a retry topic or a dead letter topic. Each record is a list of its original "
     "partition, its original offset, its failed attempts so far and the exception. It is `none` without a leader.",
     error_headers, nullptr, Past::records},
};

}  // namespace

std::span<const Name> compression_names() { return kCompressionMetrics; }

}  // namespace kafkasim::sim
