// Produce.
#include <algorithm>
#include <memory>

#include "core/base/id_map.hpp"
#include "core/protocol/record_size.hpp"
#include "sim/run/world/world.hpp"
#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {
namespace {

struct ProducedPart {
  Attempt attempt;
  ErrorCode error = ErrorCode::NONE;
  Offset base_offset{};
  Instant replied = kNever;
  ErrorCode injected = ErrorCode::NONE;  // it replaces a success
};
using ProducedParts = IdMap<TopicPartition, ProducedPart>;

// The brokers see only this description of the batch.
Batch describe_batch(const Shared& shared, const RecordBatch& produced, std::size_t size) {
  const BatchHeader& header = produced.header;
  Batch batch;
  batch.set_records(static_cast<std::int32_t>(produced.records.size()));
  batch.size_bytes = static_cast<std::int32_t>(size);
  batch.codec = header.codec;
  if (header.codec != Codec::none)
    batch.size_before_compression = kBatchHeaderBytes + static_cast<std::int32_t>(produced.record_bytes);
  if (header.producer_id >= 0) {
    batch.producer_id = ProducerId{header.producer_id};
    batch.producer_epoch = ProducerEpoch{header.producer_epoch};
    batch.base_sequence = header.base_sequence;
  }
  batch.transactional = header.transactional;
  constexpr std::int64_t kNoTimestamp = -1;
  RecordTimesRuns times;
  RecordKeys keys;
  keys.reserve(produced.records.size());
  for (const Record& record : produced.records) {
    const Instant time =
        record.timestamp == kNoTimestamp ? shared.world.now() : shared.simulated_time(record.timestamp);
    batch.max_timestamp = times.empty() ? time : std::max(batch.max_timestamp, time);
    if (times.empty() || times.back().first != time) times.push_back({0, time, {}});
    ++times.back().count;
    const std::int32_t body = 3 + static_cast<std::int32_t>(record.content.size());
    keys.push_back({record.key ? key_hash(*record.key) : kNoKey, varint_bytes(body) + body, record.tombstone});
    batch.lacks_keys = batch.lacks_keys || !record.key;
  }
  batch.times = RecordTimesPtr{std::move(times)};
  batch.keys = RecordKeysPtr{std::move(keys)};
  return batch;
}

ErrorCode add_produced_batch(Call& call, TopicPartition tp, std::string_view bytes, ProduceRequest& request,
                             ProducedParts& parts) {
  constexpr int kFirstWithZstd = 7;
  if (call.is_internal(tp.topic)) return ErrorCode::INVALID_TOPIC_EXCEPTION;
  if (call.metadata().partition(tp) == nullptr) return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  const RecordBatch produced = read_batch(bytes, static_cast<std::size_t>(call.shared.journal.limits.batch_bytes));
  if (produced.header.codec == Codec::zstd && call.version < kFirstWithZstd) return kUnsupportedCompressionType;
  if (produced.header.transactional && !request.transactional_id.known())
    return ErrorCode::TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
  Batch batch = describe_batch(call.shared, produced, bytes.size());
  // The broker verifies a transactional request for one producer.
  const auto producer_of = [](const Batch& its_batch) {
    return its_batch.transactional ? std::pair{its_batch.producer_id, its_batch.producer_epoch}
                                   : std::pair<ProducerId, ProducerEpoch>{};
  };
  if (!request.partitions.empty() && producer_of(request.partitions.front().batch) != producer_of(batch))
    return ErrorCode::INVALID_RECORD;
  if (const Codec codec = call.metadata().topics.at(tp.topic).compression;
      codec != Codec::producer && codec != batch.codec)
    call.shared.warn("the topic " + call.world().plan->names->topic(tp.topic) +
                     " has a compression.type, but real consumers get the batches as their producer compressed them");
  Attempt& attempt =
      parts[tp].attempt = {call.sender.application, call.sender.connection, call.broker, request.acks, tp};
  if (batch.transactional) attempt.transactional_id = request.transactional_id;
  call.shared.records.sent(attempt, bytes, call.input->position + (bytes.data() - call.input->bytes.data()), produced);
  batch.payload = attempt.payload;
  const ErrorCode injected = parts[tp].injected =
      request.acks == Acks::none ? ErrorCode::NONE : call.injected_error(call.world().plan->names->topic(tp.topic));
  if (injected != ErrorCode::NONE && injected != ErrorCode::REQUEST_TIMED_OUT &&
      injected != ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND)
    return parts[tp].error = injected;
  request.partitions.push_back({tp, std::move(batch)});
  return ErrorCode::NONE;
}

void answer_produce(Call& call, const ProduceResponse::Partition& part, const core::Broker& broker, Data& answer) {
  constexpr int kFirstWithStorageError = 4, kFirstWithAbortable = 11;
  ErrorCode error = transaction_error(part.error, call.version, Layout::kNoVersion, kFirstWithAbortable);
  if (error == ErrorCode::KAFKA_STORAGE_ERROR && call.version < kFirstWithStorageError)
    error = ErrorCode::NOT_LEADER_OR_FOLLOWER;
  answer.set("error", error)
      .set("base_offset", part.base_offset.value())
      .set("log_start", part.log_start_offset.value());
  for (const OffsetRun& run : part.record_errors ? *part.record_errors : OffsetRuns{})
    for (std::int32_t index = run.first; index < run.end(); ++index) answer.add("record_errors").set("index", index);
  add_leader_hint(call, answer, part.current_leader);
  const core::Partition* replica = broker.partition(part.partition);
  if (error != ErrorCode::NONE || replica == nullptr || !replica->log().config().log_append_time) return;
  if (const Batch* batch = replica->log().batch_at(part.base_offset))
    answer.set("append_time", call.shared.unix_ms(batch->max_timestamp));
}

}  // namespace

void add_leader_hint(Call& call, Data& partition, const CurrentLeader& leader) {
  if (!leader.leader_id.known()) return;
  partition.edit("leader").set("id", leader.leader_id.value()).set("epoch", leader.leader_epoch.value());
  const Data& endpoints = call.out["endpoints"];
  if (std::ranges::none_of(endpoints,
                           [&](const Data& node) { return node["node"].number() == leader.leader_id.value(); }))
    call.describe_broker(call.out.add("endpoints"), leader.leader_id);
}

void produce(Call& call) {
  constexpr int kFirstThatAddsPartitions = 12;
  const std::int64_t acks = call.in["acks"].number();
  ProduceRequest request{.acks = static_cast<Acks>(acks),
                         .timeout = duration_of(call.in["timeout"]),
                         .partitions = {},
                         .transactional_id = own_transactional_id(call),
                         .adds_partitions = call.version >= kFirstThatAddsPartitions};
  const auto parts = std::make_shared<ProducedParts>();
  const Call::Answers answers =
      call.each_partition(call.in, call.out, [&](TopicPartition tp, const Data& asked, Data& answer) {
        if (acks < -1 || acks > 1) return ErrorCode::INVALID_REQUIRED_ACKS;
        try {
          return add_produced_batch(call, tp, asked["records"].view(), request, *parts);
        } catch (const BadBatch& bad) {
          call.shared.warn("a batch for " + call.world().plan->names->name(tp) + " is rejected: " + bad.what());
          answer.set_text("message", bad.what());
          return bad.error;
        }
      });
  call.silent = acks == 0;
  for (const Data& topic : call.out["topics"])
    for (const Data& partition : topic["partitions"]) call.closes = call.closes || partition["error"].flag();  // R2.38
  RecordLedger& records = call.shared.records;
  call.delivered = [&records, parts] {
    for (const auto& [tp, part] : *parts)
      if (part.error == ErrorCode::NONE)
        records.acknowledged(part.attempt, part.base_offset, part.replied);
      else
        records.failed(part.attempt, part.error, part.error == part.injected);
  };
  call.aborted = [&records, parts] {
    for (const auto& [tp, part] : *parts) records.failed(part.attempt, ErrorCode::NETWORK_EXCEPTION);
  };
  if (request.partitions.empty()) return;
  if (!request.partitions.front().batch.transactional) request.transactional_id = {};
  call.ask(std::move(request), [&call, answers, parts](const ProduceResponse& response, const core::Broker& broker) {
    for (ProduceResponse::Partition part : response.partitions) {
      ProducedPart& produced = parts->at(part.partition);
      if (part.error == ErrorCode::NONE) part.error = produced.injected;
      produced.error = part.error;
      produced.base_offset = part.base_offset;
      produced.replied = call.world().now();
      answer_produce(call, part, broker, *answers.at(part.partition));
    }
  });
}

}  // namespace kafkasim::sim::wire
