#include "sim/run/host/codec_costs.hpp"

#include <algorithm>

#include "core/replication/partition.hpp"

namespace kafkasim::sim {
namespace {

Duration time_to_decompress(const Batch& batch) {
  return decompression_time(batch.codec, batch.payload_kind, batch.uncompressed_bytes());
}

template <class Fetched>
Duration time_to_decompress_all(const Fetched* response) {
  Duration time{};
  if (response != nullptr)
    for (const auto& part : response->partitions)
      for (const Batch& batch : part.records) time += time_to_decompress(batch);
  return time;
}

CompressionWork& occupy_codec(World& world, Host& client, Duration time) {
  const Instant from = std::max(world.now(), client.codec_busy_until), to = from + time;
  client.codec_busy_until = to;
  client.load.codec += time;
  CompressionWork& work = world.history.compression_of(client.index);
  work.cpu += time;
  CodecPeriod* const last = work.busy.empty() ? nullptr : &work.busy.back();
  if (last != nullptr && last->cpu + time >= (to - last->from) / 10 * 9)
    *last = {last->from, to, last->cpu + time};
  else if (last != nullptr && last->to - last->from < CodecPeriod::kShortest)
    *last = {from, to, time};
  else
    work.busy.push_back({from, to, time});
  world.touched |= domain::producers | domain::consumers;
  return work;
}

}  // namespace

void charge_compression(World& world, Host& producer, const BatchClosed& batch) {
  CompressionWork& work = occupy_codec(world, producer, batch.compression_time);
  work.uncompressed_bytes += batch.uncompressed_bytes;
  work.compressed_bytes += batch.size_bytes;
}

Instant compressed_at(World& world, const Host& producer, const Request& request) {
  const auto* produce = get_if<ProduceRequest>(&request);
  if (produce != nullptr && producer.codec_busy_until > world.now())
    for (const ProduceRequest::Partition& part : produce->partitions)
      world.splits.compressed(part.batch.payload, producer.codec_busy_until, world.history);
  return producer.codec_busy_until;
}

Duration charge_validation(World& world, const Host& broker, HostIndex client, const Request& request) {
  const auto* produce = get_if<ProduceRequest>(&request);
  if (produce == nullptr || broker.broker() == nullptr) return {};
  CompressionWork& sent = world.history.compression_of(client);
  ++sent.requests;
  Duration total{};
  for (const ProduceRequest::Partition& part : produce->partitions) {
    const core::Partition* replica = broker.broker()->partition(part.partition);
    if (replica == nullptr || !replica->is_leader()) continue;
    const Batch& batch = part.batch;
    const TopicConfig& topic = replica->log().config();
    if (batch.size_bytes > topic.max_message_bytes) continue;  // the leader rejects it before it reads the records
    Duration time = time_to_decompress(batch);
    if (batch.needs_recompression(topic.compression)) {
      time += compression_time(topic.compression, batch.payload_kind, batch.uncompressed_bytes());
      ++sent.recompressed;
      sent.at_leaders += time;
      world.history.compression_of(broker.index).at_leaders += time;  // a broker has the sum over all producers
    }
    total += time;
  }
  world.history.compression_of(broker.index).cpu += total;
  world.touched |= domain::producers | domain::brokers;
  return total;
}

Duration charge_decompression(World& world, Host& consumer, const Response& response) {
  const Duration time = time_to_decompress_all(get_if<FetchResponse>(&response)) +
                        time_to_decompress_all(get_if<ShareFetchResponse>(&response));
  return time == Duration{} ? time : occupy_codec(world, consumer, time).busy.back().to - world.now();
}

}  // namespace kafkasim::sim
