// Checks with the transaction coordinator before the first batch of a transaction is appended to a partition (KIP-890;
// Kafka's AddPartitionsToTxnManager).
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/broker/replica/replica_manager.hpp"
#include "core/broker/transaction/broker_sender.hpp"

namespace kafkasim::core {

/// Holds a Produce or TxnOffsetCommit request until the transaction coordinator has confirmed that the partitions are
/// in the transaction, or has added them for a client of transaction.version 2. All verifications that wait for one
/// coordinator share a request, and only one request to it is in flight.
class TransactionVerifier {
 public:
  TransactionVerifier();

  /// A client's request and the verification result for each of its partitions.
  struct HeldRequest {
    RequestToken from;
    Request request;
    std::vector<ReplicaManager::Verified> verified;
    Instant since{};  // the time of the first attempt
    friend bool operator==(const HeldRequest&, const HeldRequest&) = default;
    FIELDS(from, request, verified, since)
  };
  /// The transaction and the partitions to verify.
  struct Verification {
    AddPartitionsToTxnRequest::Transaction transaction;
    BrokerId coordinator;  // unknown: no coordinator is available
  };

  /// Verifies the partitions that have a guard from ReplicaManager::begin_verification() in `held.verified`. The others
  /// need no check. `verification` must list exactly the guarded partitions, in the same order. The request comes back
  /// through take_ready() or take_retries(), possibly at once.
  void verify(HeldRequest&& held, Verification&& verification, Turn& turn);
  /// Whether take_ready() and take_retries() have nothing to return.
  bool settled() const { return ready_.empty() && retries_.empty(); }
  /// Returns the requests whose verification has succeeded or failed.
  std::vector<HeldRequest> take_ready() { return std::exchange(ready_, {}); }
  /// Returns the requests to verify again with new guards, because the previous transaction was still completing.
  std::vector<HeldRequest> take_retries() { return std::exchange(retries_, {}); }

  /// Whether this is one of the verifier's connections. The broker passes only their events to the functions below.
  bool owns(ChannelId channel) const { return sender_.owns(channel); }
  void on_connected(ChannelId channel, Turn& turn) { sender_.on_connected(channel, turn); }
  void on_disconnected(ChannelId channel, bool refused, Turn& turn);
  /// `response` may be null only if it matches no request in flight.
  void on_response(ChannelId channel, Correlation correlation, const AddPartitionsToTxnResponse* response, Turn& turn);
  void on_timer(TimerKey key, Turn& turn);

  friend bool operator==(const TransactionVerifier&, const TransactionVerifier&) = default;
  FIELDS(sender_, pending_, waiting_, in_flight_, backing_off_, ready_, retries_, next_)

 private:
  struct Pending {
    HeldRequest held;
    AddPartitionsToTxnRequest::Transaction transaction;
    friend bool operator==(const Pending&, const Pending&) = default;
    FIELDS(held, transaction)
  };
  using Numbers = std::vector<std::uint64_t>;  // keys of `pending_`
  /// Ends a verification. Its request becomes ready, or backs off for a retry.
  void settle(std::uint64_t number, ErrorCode error, Turn& turn);
  void settle(std::uint64_t number, const std::vector<AddPartitionsToTxnResponse::Partition>& results, Turn& turn);
  void send(BrokerId coordinator, Turn& turn);
  void fail_requests(const std::vector<std::int64_t>& tags, Turn& turn);
  void arm(Turn& turn) const;

  BrokerSender sender_;
  std::map<std::uint64_t, Pending> pending_;
  IdMap<BrokerId, Numbers> waiting_;                          // by coordinator: not sent yet
  IdMap<BrokerId, Numbers> in_flight_;                        // by coordinator: in the order of the request
  std::vector<std::pair<Instant, HeldRequest>> backing_off_;  // with the time of the retry
  std::vector<HeldRequest> ready_;                            // not taken yet; empty between turns
  std::vector<HeldRequest> retries_;
  std::uint64_t next_ = 1;
};

}  // namespace kafkasim::core
