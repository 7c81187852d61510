// Fetch, ListOffsets and OffsetForLeaderEpoch.
#include <algorithm>
#include <memory>

#include "core/base/id_map.hpp"
#include "sim/run/world/world.hpp"
#include "sim/serve/gateway/fetched_records.hpp"

namespace kafkasim::sim::wire {
namespace {

struct FetchedPart {
  std::int64_t offset = 0, max_bytes = 0;
  std::int32_t incarnation = 0;
  std::set<GroupId> groups;
  bool answered = false;
  std::vector<FetchedRange> ranges{};
  std::vector<FetchedRange> uncommitted{};  // of transactions, with read_uncommitted
};
using FetchedParts = IdMap<TopicPartition, FetchedPart>;

LeaderEpoch epoch_of(const Data& epoch) { return LeaderEpoch{std::max(epoch.int32(), -1)}; }

void reject_replicas(const Call& call) {
  if (call.in["replica"].number() >= 0)
    throw BadInput{"a client cannot send " + std::string{call.api.name} + " as a replica"};
}

// A client ignores the records below its offset, markers, and the aborted records that the response lists.
void add_fetched_ranges(const Batch& batch, std::int64_t offset, std::vector<FetchedRange>& ranges) {
  for (const OffsetRun& run : batch.runs())
    append_range(ranges, {batch.leader_epoch, std::max(offset, batch.base_offset.value() + run.first),
                          batch.base_offset.value() + run.end()});
}

void count_received(const Call& call, const FetchedParts& parts) {
  OutsideApplication& application = call.application();
  const std::int64_t before = application.received;
  for (const auto& [tp, part] : parts) {
    if (std::int64_t& position = application.positions[{tp, part.incarnation}];
        !part.ranges.empty() && part.ranges.back().end > position) {
      position = part.ranges.back().end;
      application.last_new_record = call.world().now();
    }
    if (part.answered)
      call.shared.groups.fetched(call.sender, part.groups, {tp, part.incarnation}, part.offset, part.ranges);
    for (const FetchedRange& range : part.ranges) application.received += range.end - range.begin;
    for (const FetchedRange& range : part.uncommitted)
      application.uncommitted[{tp, part.incarnation}][range.epoch].insert(range.begin, range.end);
  }
  if (application.received > before) {
    application.last_work = call.world().now();
    application.first_received = std::min(application.first_received, application.last_work);
  }
  call.world().touched |= domain::consumers;
}

ErrorCode fetch_error(const FetchResponse::Partition& part, int version) {
  constexpr int kFirstWithStorageError = 6, kFirstWithZstd = 10, kFirstWithIds = 13;
  if (part.error == ErrorCode::KAFKA_STORAGE_ERROR && version < kFirstWithStorageError)
    return ErrorCode::NOT_LEADER_OR_FOLLOWER;
  if (part.error == ErrorCode::UNKNOWN_TOPIC_ID && version < kFirstWithIds)
    return ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
  const auto is_zstd = [](const Batch& batch) { return batch.codec == Codec::zstd && batch.times; };
  return version < kFirstWithZstd && std::ranges::any_of(part.records, is_zstd) ? kUnsupportedCompressionType
                                                                                : part.error;
}

// A broker cuts its log at the size limit, so the records can end with the beginning of the next batch.
// `remaining_bytes` is what the whole response can still take.
void append_partial_batch(const Call& call, const FetchResponse::Partition& part, const core::Log& log,
                          std::int64_t max_bytes, std::int64_t& remaining_bytes, std::string& bytes) {
  const std::int64_t missing = std::min(max_bytes - std::ssize(bytes), remaining_bytes);
  if (!call.rules().sends_partial_batches || bytes.empty() || missing <= 0) return;
  const std::size_t index = log.batches().first_above(part.records.back().next_offset());
  const Offset end = call.in["isolation"].flag() ? part.last_stable_offset : part.high_watermark;
  if (index == log.batches().size() || log.batches()[index].base_offset >= end) return;
  std::string next;
  append_fetched_batch(call.shared, part.partition, log.batches()[index], log.config().log_append_time, next);
  if (std::ssize(next) <= missing) return;  // it is in the next segment
  bytes.append(next, 0, static_cast<std::size_t>(missing));
  remaining_bytes -= missing;
}

void answer_fetch(Call& call, const FetchResponse::Partition& part, const core::Broker& broker, Data& answer,
                  FetchedPart& fetched, std::int64_t& remaining_bytes) {
  const ErrorCode error = fetch_error(part, call.version);
  answer.set("error", error).set("high_watermark", part.high_watermark.value());
  answer.set("last_stable", part.last_stable_offset.value()).set("log_start", part.log_start_offset.value());
  answer.set("read_replica", part.preferred_read_replica.value());
  if (const std::optional<EpochEndOffset>& diverging = part.diverging_epoch)
    answer.edit("diverging").set("epoch", diverging->epoch.value()).set("end", diverging->end_offset.value());
  add_leader_hint(call, answer, part.current_leader);
  const core::Partition* replica = broker.partition(part.partition);
  if (error != ErrorCode::NONE || replica == nullptr) return;
  const bool read_committed = call.in["isolation"].flag();
  if (read_committed) answer.edit("aborted");
  for (const AbortedTransaction& aborted : part.aborted_transactions)
    answer.add("aborted")
        .set("producer_id", aborted.producer_id.value())
        .set("first_offset", aborted.first_offset.value());
  fetched.answered = true;
  std::string bytes;
  for (const Batch& batch : part.records) {
    if (std::ssize(bytes) > part.records.size_bytes()) break;  // batches that are written again are not compressed
    append_fetched_batch(call.shared, part.partition, batch, replica->log().config().log_append_time, bytes);
    if (batch.kind != Batch::Kind::data || (read_committed && replica->log().was_aborted(batch))) continue;
    add_fetched_ranges(batch, fetched.offset, fetched.ranges);
    if (batch.transactional && !read_committed) add_fetched_ranges(batch, fetched.offset, fetched.uncommitted);
  }
  append_partial_batch(call, part, replica->log(), fetched.max_bytes, remaining_bytes, bytes);
  answer.set_text("records", std::move(bytes));
}

// Timestamps with a special meaning in ListOffsets. -2 is the earliest offset; those below -4 concern tiered storage.
constexpr std::int64_t kLatest = -1, kMaxTimestamp = -3, kEarliestLocal = -4;

bool is_known_timestamp(std::int64_t timestamp, int version) {
  constexpr int kFirstVersions[] = {1, 1, 7, 8, 9, 11};  // of -1, -2 and so on
  return timestamp >= 0 || (timestamp >= -std::ssize(kFirstVersions) && version >= kFirstVersions[-timestamp - 1]);
}

void answer_newest_record(const Call& call, const core::Log& log, Data& answer) {
  const Batch* newest = nullptr;
  for (const Batch& batch : log.batches())
    if (batch.record_count > 0 && (newest == nullptr || batch.max_timestamp > newest->max_timestamp)) newest = &batch;
  answer.set("offset", -1).set("epoch", -1);
  if (newest == nullptr) return;
  for (const OffsetRun& run : newest->runs())
    for (std::int32_t delta = run.first; delta < run.end(); ++delta) {
      if (newest->timestamp(delta) != newest->max_timestamp) continue;
      answer.set("offset", (newest->base_offset + delta).value()).set("epoch", newest->leader_epoch.value());
      answer.set("timestamp", call.shared.unix_ms(newest->max_timestamp));
      return;
    }
}

void answer_list_offsets(const Call& call, const ListOffsetsResponse::Partition& part, std::int64_t timestamp,
                         const core::Broker& broker, Data& answer) {
  constexpr int kFirstWithOffsetNotAvailable = 5;
  const bool is_unknown = part.error == ErrorCode::OFFSET_NOT_AVAILABLE && call.version < kFirstWithOffsetNotAvailable;
  answer.set("error", is_unknown ? ErrorCode::LEADER_NOT_AVAILABLE : part.error);
  if (part.error != ErrorCode::NONE || !part.offset.known() || timestamp < kEarliestLocal) return;
  answer.set("offset", part.offset.value()).set("epoch", part.leader_epoch.value());
  const core::Log& log = broker.partition(part.partition)->log();
  if (timestamp == kMaxTimestamp) answer_newest_record(call, log, answer);
  if (const Batch* batch = timestamp < 0 ? nullptr : log.batch_at(part.offset))
    answer.set("timestamp",
               call.shared.unix_ms(batch->timestamp(static_cast<std::int32_t>(part.offset - batch->base_offset))));
}

}  // namespace

// The response has the session id 0, so each request names all its partitions.
void fetch(Call& call) {
  reject_replicas(call);
  FetchRequest request;
  request.max_wait = duration_of(call.in["max_wait"]);
  request.min_bytes = std::max(call.in["min_bytes"].int32(), 0);
  request.max_bytes = std::max(call.in["max_bytes"].int32(), 0);
  request.read_committed = call.in["isolation"].flag();
  if (!call.in["rack"].view().empty()) request.rack_id = SharedValue{call.in["rack"].text()};
  request.incarnations = call.metadata().incarnations;
  const auto parts = std::make_shared<FetchedParts>();
  const Call::Answers answers =
      call.each_partition(call.in, call.out, [&](TopicPartition tp, const Data& asked, Data&) {
        if (call.is_internal(tp.topic)) {
          call.shared.warn("real clients cannot read the internal topic " + call.world().plan->names->topic(tp.topic));
          return ErrorCode::TOPIC_AUTHORIZATION_FAILED;
        }
        const std::int64_t offset = asked["offset"].number();
        if (offset < 0) return ErrorCode::OFFSET_OUT_OF_RANGE;
        request.partitions.push_back({tp, Offset{offset}, epoch_of(asked["current_epoch"]),
                                      epoch_of(asked["last_epoch"]), Offset{},
                                      std::max(asked["max_bytes"].int32(), 0)});
        std::int64_t& position = call.application().positions[{tp, request.incarnations.of(tp.topic)}];
        position = std::max(position, offset);
        call.application().last_fetch = call.world().now();
        call.shared.groups.owners().fetches(call.sender, tp);
        (*parts)[tp] = {offset, asked["max_bytes"].number(), request.incarnations.of(tp.topic),
                        call.shared.groups.readers(call.sender, call.broker, tp)};
        return ErrorCode::NONE;
      });
  if (request.partitions.empty()) return;
  if (call.injected != ErrorCode::NONE) request.min_bytes = 0;  // an error ends the wait
  call.ask(std::move(request), [&call, answers, parts](const FetchResponse& response, const core::Broker& broker) {
    if (response.partitions.empty() && call.injected == ErrorCode::NONE)
      call.out = Data{call.api.response};  // it is throttled
    std::int64_t remaining_bytes = call.in["max_bytes"].number();
    for (const FetchResponse::Partition& part : response.partitions) remaining_bytes -= part.records.size_bytes();
    for (const FetchResponse::Partition& part : response.partitions)
      answer_fetch(call, part, broker, *answers.at(part.partition), parts->at(part.partition), remaining_bytes);
  });
  call.delivered = [&call, parts] { count_received(call, *parts); };
}

void list_offsets(Call& call) {
  ListOffsetsRequest request{.partitions = {}, .replica_id = {}, .read_committed = call.in["isolation"].flag()};
  IdMap<TopicPartition, std::int64_t> timestamps;
  const Call::Answers answers =
      call.each_partition(call.in, call.out, [&](TopicPartition tp, const Data& asked, Data&) {
        const std::int64_t timestamp = timestamps[tp] = asked["timestamp"].number();
        if (call.rules().validates_requests && !is_known_timestamp(timestamp, call.version))
          return ErrorCode::UNSUPPORTED_VERSION;
        const OffsetSpec spec = timestamp >= 0         ? OffsetSpec::timestamp
                                : timestamp == kLatest ? OffsetSpec::latest
                                                       : OffsetSpec::earliest;
        request.partitions.push_back(
            {tp, epoch_of(asked["current_epoch"]), spec, call.shared.simulated_time(timestamp)});
        return ErrorCode::NONE;
      });
  call.ask(std::move(request),
           [&call, answers, timestamps](const ListOffsetsResponse& response, const core::Broker& broker) {
             for (const ListOffsetsResponse::Partition& part : response.partitions)
               answer_list_offsets(call, part, timestamps.at(part.partition), broker, *answers.at(part.partition));
           });
}

void offset_for_leader_epoch(Call& call) {
  OffsetForLeaderEpochRequest request;
  const Call::Answers answers =
      call.each_partition(call.in, call.out, [&](TopicPartition tp, const Data& asked, Data&) {
        request.partitions.push_back({tp, epoch_of(asked["current_epoch"]), epoch_of(asked["epoch"])});
        return ErrorCode::NONE;
      });
  const auto fill = [answers](const OffsetForLeaderEpochResponse& response, const core::Broker&) {
    for (const OffsetForLeaderEpochResponse::Partition& part : response.partitions)
      answers.at(part.partition)
          ->set("error", part.error)
          .set("epoch", part.end.epoch.value())
          .set("end", part.end.end_offset.value());
  };
  if (!call.rules().checks_all_permissions || !call.has_cluster_substitute()) return call.ask(std::move(request), fill);
  // The broker's own check would ask for the permission on each topic.
  call.at_broker([fill, request](const core::Broker& broker) {
    fill(broker.replicas().offsets_for_leader_epochs(request), broker);
  });
}

}  // namespace kafkasim::sim::wire
