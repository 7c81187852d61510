// The waits of the records and the blocking calls of producers.
#include <algorithm>
#include <tuple>

#include "core/client/librdkafka_producer/librdkafka_producer.hpp"
#include "sim/record/recorder/activity.hpp"
#include "sim/record/recorder/waits/wait_reader.hpp"

namespace kafkasim::sim {
namespace {

Instant first_send(const core::ProducerBatch& batch) { return batch.runs.front().handed_over; }

// The time at which a batch that has never been sent became ready to send.
Instant ready_time(const core::ProducerBatch& batch, Duration linger) {
  const Instant lingered = later(batch.created, linger);
  const RecordRun& last = batch.runs.back();
  return batch.full() ? std::clamp(last.timestamp(last.count - 1), batch.created, lingered) : lingered;
}

}  // namespace

void WaitReader::read_producers() {
  pending_.clear();
  for (const ProducerDriver& driver : world_->producers) {
    const core::Producer* producer = host_at(driver.host).producer();
    if (producer != nullptr) read_batches(driver.host, *producer);
    if (producer != nullptr && driver.blocked) read_call(driver, *producer);
  }
  work_ += std::ssize(pending_);
  // The parts of a split batch have the same number. Those in flight come first.
  const auto order = [](const Pending& pending) {
    return std::tuple{pending.partition, pending.host, pending.oldest->number, !pending.node.known(),
                      pending.oldest->serial};
  };
  std::ranges::sort(pending_, [&](const Pending& a, const Pending& b) { return order(a) < order(b); });
  std::size_t kept = 0;
  for (const Pending& pending : pending_) {
    if (kept > 0 && pending_[kept - 1].partition == pending.partition && pending_[kept - 1].host == pending.host) {
      pending_[kept - 1].unwritten = std::min(pending_[kept - 1].unwritten, pending.unwritten);
      continue;
    }
    roots_.push_back({{.kind = WaitKind::produce, .host = pending.host, .partition = pending.partition},
                      first_send(*pending.oldest)});
    pending_[kept++] = pending;
  }
  pending_.resize(kept);
}

// Collects all batches in flight, and in each queue the batches up to the first one that no leader has appended.
void WaitReader::read_batches(HostIndex host, const core::Producer& producer) {
  const auto collect = [&](const core::ProducerBatch& batch, NodeId node) {
    if (batch.done || batch.refused || batch.runs.empty()) return false;
    bool written = batch.serial != 0;
    if (written) {
      const auto& latest = world_->history.partition(batch.partition).latest;
      const auto found = latest.find(host_at(host).node.value());
      written = found != latest.end() && batch.serial <= found->second;
    }
    pending_.push_back({batch.partition, host, &batch, node, written ? kNever : first_send(batch)});
    return !written;
  };
  for (const core::Producer::SentRequest& sent : producer.requests())
    for (const core::ProducerBatch& batch : sent.batches) collect(batch, sent.node);
  const auto collect_until_unwritten = [&](const auto& batches, NodeId node = {}) {
    for (const core::ProducerBatch& batch : batches)
      if (collect(batch, node)) return;
  };
  producer.accumulator().each_queue(collect_until_unwritten);
  const core::LibrdkafkaProducer* librdkafka = producer.librdkafka();
  if (librdkafka == nullptr) return;
  for (const auto& [node, broker] : librdkafka->brokers()) {
    for (const core::ProducerBatch& batch : broker.in_flight) collect(batch, node);
    for (const core::ProducerBatch& batch : broker.built) collect(batch, NodeId{});
  }
  for (const auto& [tp, partition] : librdkafka->partitions()) collect_until_unwritten(partition.queue);
  for (const auto& [id, topic] : librdkafka->topics())
    if (!topic.unassigned.empty())
      roots_.push_back(
          {{.kind = WaitKind::produce, .host = host, .partition = {id, -1}}, topic.unassigned.front().run.handed_over});
}

void WaitReader::read_call(const ProducerDriver& driver, const core::Producer& producer) {
  const std::optional<Wait> call = call_of(driver);
  if (!call) return;
  const Instant since = driver.calling ? std::max(driver.able_from, driver.blocked_since) : driver.blocked_since;
  roots_.push_back({*call, since});
  if (!producer.waits_for_metadata()) return;
  const auto& send = *producer.blocked_send();
  roots_.push_back({{.kind = WaitKind::produce, .host = driver.host, .partition = {send.topic, -1}}, since});
}

std::optional<Wait> WaitReader::call_of(const ProducerDriver& driver) const {
  const core::Producer* producer = host_at(driver.host).producer();
  if (producer == nullptr || !driver.blocked) return std::nullopt;
  std::optional<BlockingCall> call;
  if (driver.transaction.stands_until != kNever) call = BlockingCall::open_transaction;
  if (producer->blocked() || schema_lookup_of(*world_, driver.host)) call = BlockingCall::send;
  if (driver.calling) call = blocking_call(driver.calling->call);
  if (!call) return std::nullopt;
  return Wait{.kind = WaitKind::call, .host = driver.host, .limit = static_cast<std::int64_t>(*call)};
}

void WaitReader::add_pending(HostIndex host) {
  for (const Pending& pending : pending_)
    if (pending.host == host) add(Wait{.kind = WaitKind::produce, .host = host, .partition = pending.partition});
  if (const core::LibrdkafkaProducer* librdkafka = host_at(host).producer()->librdkafka())
    for (const auto& [id, topic] : librdkafka->topics())
      if (!topic.unassigned.empty()) add(Wait{.kind = WaitKind::produce, .host = host, .partition = {id, -1}});
}

void WaitReader::expand_call(const Wait& wait) {
  const Host& host = host_at(wait.host);
  const auto call = static_cast<BlockingCall>(wait.limit);
  if (host.frozen) {
    blame_process(host);
  } else if (call == BlockingCall::commit_sync) {
    add(coordinator_of(wait.host));
  } else if (const auto lookup = schema_lookup_of(*world_, wait.host)) {
    add(lookup->first);
  } else if (host.producer()->waits_for_metadata()) {
    add(Wait{.kind = WaitKind::metadata, .host = wait.host, .partition = {host.producer()->blocked_send()->topic, -1}});
  } else if (call != BlockingCall::send && call != BlockingCall::flush && host.producer()->transactions().busy()) {
    add(coordinator_of(wait.host));
  } else if (call != BlockingCall::open_transaction) {
    add_pending(wait.host);
  }
}

void WaitReader::expand_produce(const Wait& wait) {
  const Host& host = host_at(wait.host);
  if (host.frozen) return static_cast<void>(blame_process(host));
  if (wait.partition.partition < 0)
    return add(Wait{.kind = WaitKind::metadata, .host = wait.host, .partition = wait.partition});
  const core::Producer& producer = *host.producer();
  const auto key = [](const Pending& entry) { return std::pair{entry.partition, entry.host}; };
  const Pending& pending = *std::ranges::lower_bound(pending_, std::pair{wait.partition, wait.host}, {}, key);
  const NodeId node = pending.node.known() ? pending.node : producer.believed_leader(wait.partition).id;
  if (!node.known()) return add(Wait{.kind = WaitKind::metadata, .host = wait.host, .partition = wait.partition});

  const core::ProducerBatch& batch = *pending.oldest;
  const bool queued = !pending.node.known();
  const bool ignores_linger = (producer.blocked() && producer.librdkafka() == nullptr) ||
                              world_->producers[clients_[wait.host].driver].calling || host.stop_begun;
  if (queued && batch.attempts == 0 && !ignores_linger && now_ < ready_time(batch, producer.config().linger))
    return add(Wait{.kind = WaitKind::linger, .host = wait.host, .limit = producer.config().linger.count()});
  if (queued && add(rejection(wait, batch, node))) return;

  // Without acks=all, a broker that believes that it leads acknowledges records whatever the controller has decided.
  const bool replicated = producer.config().acks == Acks::all;
  const Host& broker = broker_of(node);
  if (replicated || leading(broker, wait.partition) == nullptr || network_partition_between(wait.host, broker.index)) {
    if (add(outage(wait.host, wait.partition, replicated))) return;
    if (std::optional<Wait> stale = stale_leader(wait.host, wait.partition, node, producer.network().channel(node))) {
      // `observed` is 1 if the producer knows the new leader, and only an earlier request is at the former one.
      stale->observed = producer.believed_leader(wait.partition).id == leader_of(wait.partition)->node &&
                                stale->kind == WaitKind::stale_leader
                            ? 1
                            : 0;
      return add(*stale);
    }
  }
  if (queued)
    expand_queued(wait, producer, batch);
  else
    expand_connection(wait, producer, node);
}

// The error with which a running broker rejected the batch, unless the producer has learned of a new leader since.
std::optional<Wait> WaitReader::rejection(const Wait& wait, const core::ProducerBatch& batch, BrokerId leader) const {
  const auto& retried = clients_[wait.host].retried;
  const auto found = retried.find(wait.partition);
  if (batch.attempts == batch.attempts_at_leader_change || found == retried.end()) return std::nullopt;
  const auto [serial, error] = found->second;
  if (serial != batch.serial || is_unanswered(error) || !runs(broker_of(leader)) || !batch.backing_off(now_))
    return std::nullopt;
  return Wait{.kind = WaitKind::rejected,
              .host = wait.host,
              .peer = broker_of(leader).index,
              .partition = wait.partition,
              .error = error};
}

// The oldest batch is queued, and its leader serves.
void WaitReader::expand_queued(const Wait& wait, const core::Producer& producer, const core::ProducerBatch& batch) {
  const NodeId node = producer.believed_leader(wait.partition).id;
  const HostIndex peer = broker_of(node).index;
  if (producer.is_breaker_open(wait.partition, now_))
    return add(Wait{.kind = WaitKind::circuit_breaker, .host = wait.host, .partition = wait.partition});
  if (producer.transactions().busy()) return add(coordinator_of(wait.host));
  if (producer.config().enable_idempotence && !producer.producer_id().known()) {
    if (!producer.transactions().enabled()) add(Wait{.kind = WaitKind::producer_id, .host = wait.host});
    return;
  }
  if (batch.backing_off(now_) && !network_partition_between(wait.host, peer))
    return add(Wait{.kind = WaitKind::retry_backoff,
                    .host = wait.host,
                    .peer = peer,
                    .partition = wait.partition,
                    .limit = producer.config().client.retry_backoff.count()});
  if (!producer.network().connected(node) || producer.network().in_flight(node) > 0 ||
      throttle(request(wait.host, node, producer.network().channel(node))))
    expand_connection(wait, producer, node);
}

// The partition's records wait for the connection to their leader.
void WaitReader::expand_connection(const Wait& wait, const core::Producer& producer, NodeId node) {
  Wait next = request(wait.host, node, producer.network().channel(node));
  if (throttle(next)) return add(next);
  const core::ProducerBatch* head = producer.head(wait.partition);
  const auto connection = producer.network().connections().find(node);
  if (head != nullptr && head->serial == 0 && connection != producer.network().connections().end()) {
    const RingBuffer<core::InFlight>& in_flight = connection->second.in_flight;
    const std::int32_t limit = producer.config().max_in_flight;
    if (std::ssize(in_flight) >= limit && ready_time(*head, producer.config().linger) < in_flight.front().sent) {
      next.kind = WaitKind::in_flight_limit;
      next.limit = limit;
    } else if (!in_flight.empty() && producer.librdkafka() != nullptr &&
               producer.librdkafka()->awaits_responses(wait.partition) &&
               ready_time(*head, producer.config().linger) < in_flight.back().sent) {
      next.kind = WaitKind::in_flight_limit;  // without a limit: the window of the idempotent producer
    }
  }
  add(next);
}

// This function also expands retry_backoff.
void WaitReader::expand_rejected(const Wait& wait) {
  const core::Producer& producer = *host_at(wait.host).producer();
  if (wait.kind == WaitKind::retry_backoff) {
    const Instant since = producer.head(wait.partition)->last_attempt;
    if (!blame(impairments_->on_link(wait.host, wait.peer, ImpairmentKind::messages_dropped, since)))
      blame(impairments_->on_link(wait.peer, wait.host, ImpairmentKind::messages_dropped, since));
    return;
  }
  const Host& broker = host_at(wait.peer);
  const core::Partition* replica = leading(broker, wait.partition);
  const bool too_few =
      wait.error == ErrorCode::NOT_ENOUGH_REPLICAS || wait.error == ErrorCode::NOT_ENOUGH_REPLICAS_AFTER_APPEND;
  if (replica == nullptr) {
    if (!add(outage(wait.host, wait.partition, true)))
      add(stale_leader(wait.host, wait.partition, broker.node, producer.network().channel(broker.node)));
  } else if (too_few && replica->under_min_isr()) {
    expand_replication({.kind = WaitKind::replication, .host = wait.peer, .partition = wait.partition});
  } else if (producer.transactions().enabled() && (too_few || wait.error == ErrorCode::CONCURRENT_TRANSACTIONS)) {
    // The leader could not verify the transaction with its coordinator.
    add(Wait{.kind = WaitKind::coordinator, .host = wait.host, .partition = state_partition(wait.host)});
  }
}

void WaitReader::expand_metadata(const Wait& wait) {
  const Host& host = host_at(wait.host);
  TopicPartition tp = wait.partition;
  if (tp.partition < 0) {
    const auto& send = host.producer()->blocked_send();
    const core::PartitionChoice choice = send ? send->choice : core::PartitionChoice::keyless();
    const bool named = choice.kind == core::PartitionChoice::Kind::partition;
    if (named) tp.partition = static_cast<std::int32_t>(choice.value);
    if (metadata_->partition({tp.topic, std::max(tp.partition, 0)}) == nullptr)
      return add(Wait{.kind = WaitKind::topic_missing, .partition = tp});
  } else if (add(outage(wait.host, tp, false))) {
    return;
  }
  const core::Consumer* consumer = host.consumer();
  add_lookup(wait.host,
             consumer != nullptr ? consumer->network(core::consumer::Link::data) : host.producer()->network(),
             kApi<MetadataRequest>);
}

void WaitReader::expand_producer_id(const Wait& wait) {
  const core::NetworkClient& network = host_at(wait.host).producer()->network();
  const std::size_t before = targets_->size();
  add_lookup(wait.host, network, kApi<InitProducerIdRequest>);
  if (targets_->size() > before || clients_[wait.host].error != ErrorCode::COORDINATOR_LOAD_IN_PROGRESS) return;
  // The broker has no block of producer ids left.
  for (const auto& [node, connection] : network.connections())
    if (network.connected(node) && lacks_controller(broker_of(node).index))
      add(Wait{.kind = WaitKind::controller, .host = broker_of(node).index});
}

}  // namespace kafkasim::sim
