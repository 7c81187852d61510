// A test bench for the transaction coordinator. The test sends a producer's requests, advances time, and can delay the
// writes to the transaction log.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "core/transaction/coordinator.hpp"
#include "tests/support/choices.hpp"

namespace kafkasim::core::transaction_bench {

inline constexpr TransactionalId kTransfers{0};
inline constexpr TopicPartition kOrders{TopicId{0}, 0};
inline constexpr TopicPartition kStock{TopicId{0}, 1};

/// Allocates the producer ids 1000, 1001 and so on.
class SequentialIds final : public ProducerIdSource {
 public:
  InitProducerIdResponse claim(Turn&) override { return {ErrorCode::NONE, ProducerId{next_++}, ProducerEpoch{0}}; }

 private:
  std::int64_t next_ = 1000;
};

/// A coordinator with one transactional id, "transfers", and its producer. Both use transaction.version `version`.
class Bench {
 public:
  explicit Bench(std::int32_t version, BrokerConfig config = {})
      : coordinator{catalogue(), with_version(std::move(config), version)}, version_{version} {
    turn([&](Turn& t) { coordinator.start(false, t); });
    load();
  }

  /// Calls `step` with a Turn, then processes the resulting log writes, timers and responses.
  template <class Step>
  void turn(Step&& step) {
    LowestChoices choices;
    Outbox out;
    Turn t{now, now, choices, out};
    step(t);
    process_writes(t);
    for (const Effect& effect : out.effects()) {
      if (const auto* timer = get_if<SetTimer>(&effect)) timer_ = timer->at;
      if (const auto* reply = get_if<SendReply>(&effect)) replies_[reply->to.connection] = reply->response;
    }
  }
  /// Fires every timer up to `at`.
  void until(Duration at) {
    while (timer_ <= kStart + at) {
      now = std::max(now, std::exchange(timer_, kNever));
      turn([&](Turn& t) { coordinator.on_timer(ids_, t); });
    }
    now = kStart + at;
  }

  // --- Producer requests. Each returns a ticket for response_error(). ------------------------------------------------

  /// Sends InitProducerId. `epoch` is the producer's current epoch after an error, or -1 for a new producer.
  std::uint32_t init(int epoch = -1) {
    InitProducerIdRequest request{kTransfers, 60s, {}, {}};
    if (epoch >= 0) {
      request.producer_id = producer_;
      request.producer_epoch = ProducerEpoch{static_cast<std::int16_t>(epoch)};
    }
    const std::uint32_t ticket =
        send_request([&](RequestToken to, Turn& t) { coordinator.on_init_producer_id(to, request, ids_, t); });
    if (const auto* response = reply<InitProducerIdResponse>(ticket);
        response != nullptr && response->producer_id.known()) {
      producer_ = response->producer_id;
      epoch_ = response->producer_epoch;
    }
    return ticket;
  }
  std::uint32_t add(std::vector<TopicPartition> partitions) {
    MetadataImage image;
    for (const TopicPartition tp : partitions) image.partitions[tp] = PartitionRegistration{};
    const AddPartitionsToTxnRequest request{{{kTransfers, producer_, epoch_, false, std::move(partitions)}},
                                            version_ >= 2};
    return send_request([&](RequestToken to, Turn& t) { coordinator.on_add_partitions(to, request, image, t); });
  }
  /// Calls init() and add().
  void begin(std::vector<TopicPartition> partitions) {
    init();
    add(std::move(partitions));
  }
  std::uint32_t end(bool commit) {
    const EndTxnRequest request{kTransfers, producer_, epoch_, commit, version_ >= 2};
    return send_request([&](RequestToken to, Turn& t) { coordinator.on_end_txn(to, request, ids_, t); });
  }
  /// The name of the response's error code, or "" if there is no response yet.
  std::string response_error(std::uint32_t ticket) const {
    if (!replies_.contains(ticket)) return "";
    if (const auto* response = reply<InitProducerIdResponse>(ticket)) return std::string{name(response->error)};
    if (const auto* added = reply<AddPartitionsToTxnResponse>(ticket))
      return std::string{name(added->transactions.at(0).partitions.at(0).error)};
    return std::string{name(get<EndTxnResponse>(replies_.at(ticket)).error)};
  }

  // --- The transaction log, the partitions and leadership ------------------------------------------------------------

  /// If false, writes are held until answer_log() is called.
  bool logs_at_once = true;
  std::size_t held() const { return held_.size(); }
  /// Completes the oldest held write with `error`.
  void answer_log(ErrorCode error) {
    const PendingWrite write = held_.front();
    held_.erase(held_.begin());
    turn([&](Turn& t) { complete_write(write, error, t); });
  }
  /// Delivers a partition's response to the newest marker. Returns whether the marker must be resent.
  bool answer_marker(TopicPartition partition, ErrorCode error = ErrorCode::NONE) {
    for (PendingMarker& marker : coordinator.take_markers()) order = std::move(marker);
    bool needs_retry = false;
    turn([&](Turn& t) { needs_retry = coordinator.on_marker(order, partition, error, t); });
    return needs_retry;
  }
  /// Moves the leadership of the `__transaction_state` partition to another broker.
  void resign() {
    turn([&](Turn& t) { coordinator.on_resigned(0, t); });
  }
  /// Makes this broker the leader and loads the committed records.
  void load() {
    const LeaderEpoch epoch{++leader_epoch_};
    turn([&](Turn& t) {
      coordinator.on_elected(0, epoch, t);
      coordinator.load(0, epoch, log_, t);
    });
  }

  TransactionCoordinator coordinator;
  Instant now = kStart;
  PendingMarker order;  // the newest marker that answer_marker() saw
  /// The state, producer id and epoch, such as "Ongoing 1000/0", or "unknown" if the coordinator does not have the id.
  std::string state() const {
    const TransactionMetadata* const metadata = coordinator.transaction(kTransfers);
    if (metadata == nullptr) return "unknown";
    return fmt::format("{} {}/{}", name(metadata->current().state), metadata->current().producer_id.value(),
                       metadata->current().producer_epoch.value());
  }

 private:
  static BrokerConfig with_version(BrokerConfig config, std::int32_t version) {
    config.transaction_state_log_num_partitions = 1;
    config.transaction_version = version;
    return config;
  }
  static CataloguePtr catalogue() {
    return std::make_shared<const Catalogue>(
        Catalogue{{"orders", "__transaction_state"}, {}, {}, {"transfers"}, TopicId{1}});
  }

  template <class ResponseType>
  const ResponseType* reply(std::uint32_t ticket) const {
    const auto found = replies_.find(ticket);
    return found == replies_.end() ? nullptr : get_if<ResponseType>(&found->second);
  }
  template <class Call>
  std::uint32_t send_request(Call&& call) {
    const std::uint32_t ticket = next_ticket_++;
    turn([&](Turn& t) { call(RequestToken{ticket, 0}, t); });
    return ticket;
  }
  void complete_write(const PendingWrite& write, ErrorCode error, Turn& t) {
    if (error == ErrorCode::NONE) log_.push_back(write.records);
    coordinator.on_write_done(write.token, error, t);
  }
  void process_writes(Turn& t) {
    for (auto writes = coordinator.take_writes(); !writes.empty(); writes = coordinator.take_writes())
      for (PendingWrite& write : writes) {
        if (logs_at_once)
          complete_write(write, ErrorCode::NONE, t);
        else
          held_.push_back(std::move(write));
      }
  }

  std::int32_t version_;
  SequentialIds ids_;
  ProducerId producer_;
  ProducerEpoch epoch_;
  std::int32_t leader_epoch_ = 0;
  Instant timer_ = kNever;
  std::uint32_t next_ticket_ = 1;
  std::map<std::uint32_t, Response> replies_;
  std::vector<PendingWrite> held_;
  std::vector<RecordContentsPtr> log_;
};

}  // namespace kafkasim::core::transaction_bench
