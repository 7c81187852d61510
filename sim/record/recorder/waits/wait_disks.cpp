// The waits of requests for a broker's disk or for its threads.
#include <algorithm>

#include "sim/record/recorder/waits/wait_reader.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/scenario/model/machine_verbs.hpp"

namespace kafkasim::sim {
namespace {

template <class Message, class Kind>
const Message* message_in(const Envelope& envelope) {
  const Kind* body = get_if<Kind>(&envelope.body);
  return body == nullptr ? nullptr : get_if<Message>(body);
}

bool reads_from_disk(const Host& broker, const Envelope& envelope) {
  if (const auto* shared = message_in<ShareFetchResponse, Response>(envelope))
    return broker.page_cache.is_off() && !shared->partitions.empty();
  const auto* response = message_in<FetchResponse, Response>(envelope);
  if (response == nullptr || broker.page_cache.holds_all()) return false;
  return std::ranges::any_of(response->partitions, [&](const auto& part) {
    return !part.records.empty() && part.records.front().base_offset < broker.page_cache.cached_from(part.partition);
  });
}

// The first partition to which a broker appends records from this message.
std::optional<TopicPartition> appended_partition(const Envelope& envelope) {
  if (const auto* request = message_in<ProduceRequest, Request>(envelope))
    if (!request->partitions.empty()) return request->partitions.front().partition;
  if (const auto* response = message_in<FetchResponse, Response>(envelope))
    for (const FetchResponse::Partition& part : response->partitions)
      if (!part.records.empty()) return part.partition;
  return std::nullopt;
}

// The smallest flush.messages of the broker's replicas, or 0 if none sets it.
std::int64_t flush_messages_of(const Host& broker) {
  std::int64_t smallest = kUnlimited;
  for (const auto& [tp, replica] : broker.broker()->partitions())
    smallest = std::min(smallest, replica.settings().topic.flush_messages);
  return smallest == kUnlimited ? 0 : smallest;
}

}  // namespace

// The client whose fetch response the broker is reading from its disk.
std::optional<HostIndex> WaitReader::cold_reader(const Host& broker) {
  if (broker.page_cache.holds_all()) return std::nullopt;
  const Connection* first = nullptr;
  for (const Envelope* envelope : envelopes()) {
    const Connection& connection = world_->network.connection(envelope->connection);
    if (connection.server != broker.index || connection.readable_from <= now_ || !reads_from_disk(broker, *envelope))
      continue;
    if (first == nullptr || connection.readable_from < first->readable_from) first = &connection;
  }
  return first == nullptr ? std::nullopt : std::optional{first->client};
}

std::optional<Wait> WaitReader::busy_disk(const Host& broker) {
  if (broker.broker() == nullptr) return std::nullopt;
  const auto busiest = std::ranges::max_element(
      broker.disks, [](const DiskQueue& a, const DiskQueue& b) { return a.busy_until < b.busy_until; });
  if (busiest->busy_until <= now_) return std::nullopt;
  const bool reads = cold_reader(broker).has_value();
  const std::int64_t flush_messages = reads ? 0 : flush_messages_of(broker);
  if (!reads && flush_messages == 0) return std::nullopt;  // no request waits for a flush in the background
  return Wait{.kind = WaitKind::disk,
              .host = broker.index,
              .limit = flush_messages,
              .observed = busiest - broker.disks.begin()};
}

std::optional<Wait> WaitReader::slow_append(const Host& broker, const Envelope& envelope, Duration span) const {
  const std::optional<TopicPartition> tp = appends_at_full_speed(*world_, broker) && !broker.page_cache.is_off()
                                               ? std::nullopt
                                               : appended_partition(envelope);
  if (!tp) return std::nullopt;
  const std::size_t dir = dir_of(broker, *tp);
  const DiskSpec& spec = world_->scenario().cluster.disk;
  const Duration usual = 100us + time_of(envelope.bytes, world_->plan->costs.copy_bytes_per_second);
  const Duration write = 20us + time_of(envelope.bytes, spec.throughput_bytes);
  const bool stalls = spec.stalls && span > usual + 1ms;
  const bool uncached = broker.page_cache.is_off() && broker.disks[dir].busy_until > now_;
  const bool queued = broker.disks[dir].appends_until > now_ + usual;
  if (!stalls && !uncached && !queued && broker.disks[dir].scaled(write) - write < usual) return std::nullopt;
  return Wait{.kind = WaitKind::disk, .host = broker.index, .observed = static_cast<std::int64_t>(dir)};
}

// The network thread has not written the response yet. It waits for the disk, for this response or for another one.
void WaitReader::expand_unwritten_response(const Wait& wait, const Envelope& envelope) {
  const Host& server = host_at(wait.peer);
  const std::optional<Wait> disk = busy_disk(server);
  const bool follows_append =
      message_in<ProduceResponse, Response>(envelope) != nullptr || host_at(wait.host).role == Role::broker;
  if (disk && (disk->limit != 0 ? follows_append : reads_from_disk(server, envelope)))
    add(*disk);
  else
    add(Wait{.kind = WaitKind::request_queue, .host = wait.host, .peer = wait.peer, .channel = wait.channel});
}

void WaitReader::expand_request_queue(const Wait& wait) {
  const Host& server = host_at(wait.peer);
  const Connection& waiting = world_->network.connection(host_at(wait.host).channels.at(wait.channel));
  const Instant thread_free = server.network_threads[waiting.network_thread % server.network_threads.size()];
  if (thread_free > now_ + 100us && add(busy_disk(server))) return;
  if (thread_free > now_ + 10us && waiting.transport != Transport::zero_copy)
    return add(Wait{.kind = waiting.transport == Transport::tls ? WaitKind::encrypting : WaitKind::copying,
                    .host = wait.peer});
  if (appends_at_full_speed(*world_, server) && !server.page_cache.is_off()) return;
  for (const Envelope* envelope : envelopes()) {
    if (envelope->began > now_ || world_->network.connection(envelope->connection).server != wait.peer) continue;
    if (add(slow_append(server, *envelope, now_ - envelope->began))) return;
  }
}

void WaitReader::expand_disk(const Wait& wait) {
  const Host& broker = host_at(wait.host);
  if (const std::optional<HostIndex> reader = wait.limit == 0 ? cold_reader(broker) : std::nullopt)
    add(Wait{.kind = WaitKind::cold_read, .host = wait.host, .peer = *reader});
  // A fault is the reason if it at least doubles the time of the access.
  const Duration usual =
      wait.limit != 0 ? Duration{std::max<std::int64_t>(1000, world_->plan->fsync.quantile(1, 2))} : 1ms;
  ImpairmentId slowest;
  Duration longest = 2 * usual;
  for (const std::size_t id : impairments_->in_force(wait.host, wait.host, ImpairmentKind::slow_disk)) {
    const Impairment& fault = impairments_->at(id);
    const Ratio& factor = world_->scenario().timeline[fault.entry.value()].get<verbs::SlowDisk>().factor;
    const Duration time = usual / factor.denominator * factor.numerator + (wait.limit != 0 ? fault.value : Duration{});
    if ((fault.log_dir >= 0 && fault.log_dir != wait.observed) || time < longest) continue;
    slowest = id;
    longest = time;
  }
  blame(slowest);
}

}  // namespace kafkasim::sim
