// A transaction coordinator on a bench: a producer's requests and time by hand, and a log that takes writes at once or
// when told.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/transaction/coordinator.hpp"

namespace kafkasim::core::transaction_bench {

inline constexpr TransactionalId kTransfers{0};
inline constexpr TopicPartition kOrders{TopicId{0}, 0};
inline constexpr TopicPartition kStock{TopicId{0}, 1};

/// Hands out 1000, 1001, ...
class Ids final : public ProducerIdSource {
 public:
  InitProducerIdResponse claim(Turn&) override { return {ErrorCode::NONE, ProducerId{next_++}, ProducerEpoch{0}}; }

 private:
  std::int64_t next_ = 1000;
};

class LowestChoice final : public Choices {
 public:
  std::uint64_t below(Choice, std::uint64_t) override { return 0; }
};

/// One transactional id, "transfers", and the producer that uses it. `version`: transaction.version of both.
class Bench {
 public:
  explicit Bench(std::int32_t version, BrokerConfig config = {})
      : coordinator{catalogue(), with(config, version)}, version_{version} {
    turn([&](Turn& t) { coordinator.start(false, t); });
    load();
  }

  template <class Step>
  void turn(Step&& step) {
    LowestChoice choices;
    Outbox out;
    Turn t{now, now, choices, out};
    step(t);
    settle(t);
    for (const Effect& effect : out.effects()) {
      if (const auto* timer = std::get_if<SetTimer>(&effect)) timer_ = timer->at;
      if (const auto* reply = std::get_if<SendReply>(&effect)) replies_[reply->to.connection] = reply->response;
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

  // --- the producer: each returns a ticket for said() ---------------------------------------------------------------

  /// `epoch`: the one that it has, after an error; -1: it begins.
  std::uint32_t init(int epoch = -1) {
    InitProducerIdRequest request{kTransfers, 60s, {}, {}};
    if (epoch >= 0) {
      request.producer_id = producer_;
      request.producer_epoch = ProducerEpoch{static_cast<std::int16_t>(epoch)};
    }
    const std::uint32_t ticket =
        ask([&](RequestToken to, Turn& t) { coordinator.on_init_producer_id(to, request, ids_, t); });
    if (const auto* given = reply<InitProducerIdResponse>(ticket); given != nullptr && given->producer_id.known()) {
      producer_ = given->producer_id;
      epoch_ = given->producer_epoch;
    }
    return ticket;
  }
  std::uint32_t add(std::vector<TopicPartition> partitions) {
    MetadataImage image;
    for (const TopicPartition tp : partitions) image.partitions[tp] = PartitionRegistration{};
    const AddPartitionsToTxnRequest request{{{kTransfers, producer_, epoch_, false, std::move(partitions)}},
                                            version_ >= 2};
    return ask([&](RequestToken to, Turn& t) { coordinator.on_add_partitions(to, request, image, t); });
  }
  /// init() and add().
  void begin(std::vector<TopicPartition> partitions) {
    init();
    add(std::move(partitions));
  }
  std::uint32_t end(bool commit) {
    const EndTxnRequest request{kTransfers, producer_, epoch_, commit, version_ >= 2};
    return ask([&](RequestToken to, Turn& t) { coordinator.on_end_txn(to, request, ids_, t); });
  }
  /// "" = no answer yet; "NONE", or the error's name.
  std::string said(std::uint32_t ticket) const {
    if (!replies_.contains(ticket)) return "";
    if (const auto* given = reply<InitProducerIdResponse>(ticket)) return std::string{name(given->error)};
    if (const auto* added = reply<AddPartitionsToTxnResponse>(ticket))
      return std::string{name(added->transactions.at(0).partitions.at(0).error)};
    return std::string{name(std::get<EndTxnResponse>(replies_.at(ticket)).error)};
  }

  // --- its surroundings ---------------------------------------------------------------------------------------------

  /// Off: writes are held until answer_log().
  bool logs_at_once = true;
  std::size_t held() const { return held_.size(); }
  /// Of the oldest write that is held.
  void answer_log(ErrorCode error) {
    const PendingWrite write = held_.front();
    held_.erase(held_.begin());
    turn([&](Turn& t) { done(write, error, t); });
  }
  /// A partition has answered the newest marker.
  bool marked(TopicPartition partition, ErrorCode error = ErrorCode::NONE) {
    for (PendingMarker& one : coordinator.take_markers()) order = std::move(one);
    bool again = false;
    turn([&](Turn& t) { again = coordinator.on_marker(order, partition, error, t); });
    return again;
  }
  /// Another broker leads the partition of `__transaction_state` ...
  void resign() {
    turn([&](Turn& t) { coordinator.on_resigned(0, t); });
  }
  /// ... and this one again: it reads what was logged.
  void load() {
    const LeaderEpoch epoch{++leader_epoch_};
    turn([&](Turn& t) {
      coordinator.on_elected(0, epoch, t);
      coordinator.load(0, epoch, log_, t);
    });
  }

  TransactionCoordinator coordinator;
  Instant now = kStart;
  PendingMarker order;  // the newest marker that marked() saw
  /// "Ongoing 1000/0": state, producer id and epoch; "unknown": the coordinator knows nothing of it.
  std::string state() const {
    const TransactionMetadata* const known = coordinator.transaction(kTransfers);
    if (known == nullptr) return "unknown";
    return std::string{name(known->current().state)} + " " + std::to_string(known->current().producer_id.value()) +
           "/" + std::to_string(known->current().producer_epoch.value());
  }

 private:
  static BrokerConfig with(BrokerConfig config, std::int32_t version) {
    config.transaction_state_log_num_partitions = 1;
    config.transaction_version = version;
    return config;
  }
  static CataloguePtr catalogue() {
    return std::make_shared<const Catalogue>(
        Catalogue{{"orders", "__transaction_state"}, {}, {}, {"transfers"}, TopicId{1}});
  }

  template <class Answer>
  const Answer* reply(std::uint32_t ticket) const {
    const auto found = replies_.find(ticket);
    return found == replies_.end() ? nullptr : std::get_if<Answer>(&found->second);
  }
  template <class Call>
  std::uint32_t ask(Call&& call) {
    const std::uint32_t ticket = next_ticket_++;
    turn([&](Turn& t) { call(RequestToken{ticket, 0}, t); });
    return ticket;
  }
  void done(const PendingWrite& write, ErrorCode error, Turn& t) {
    if (error == ErrorCode::NONE) log_.push_back(write.records);
    coordinator.on_write_done(write.token, error, t);
  }
  void settle(Turn& t) {
    for (auto writes = coordinator.take_writes(); !writes.empty(); writes = coordinator.take_writes())
      for (PendingWrite& write : writes) {
        if (logs_at_once)
          done(write, ErrorCode::NONE, t);
        else
          held_.push_back(std::move(write));
      }
  }

  std::int32_t version_;
  Ids ids_;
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
