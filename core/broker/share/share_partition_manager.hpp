// The share-partitions that a broker leads, the share sessions, and the ShareFetch and ShareAcknowledge requests that
// wait for records or for a write (R5.65, R5.68).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/broker/share/share_context.hpp"
#include "core/broker/share/state_persister.hpp"
#include "core/share/share_partition.hpp"

namespace kafkasim::core {

class SharePartitionManager {
 public:
  void on_fetch(RequestToken from, const ShareFetchRequest& request, const ShareContext& context);
  void on_acknowledge(RequestToken from, const ShareAcknowledgeRequest& request, const ShareContext& context);
  /// Ends the sessions of the connection, which releases their records.
  void on_connection_closed(std::uint32_t connection, const ShareContext& context);

  /// The results of the calls that this class has submitted.
  void on_state_read(const StatePersister::Completed& completed, const ShareContext& context);
  void on_state_written(const StatePersister::Completed& completed, const ShareContext& context);

  /// Completes the waiting fetches that can now acquire records of the partition, oldest first.
  void retry_fetches(TopicPartition tp, const ShareContext& context);
  /// The broker no longer leads the partition, so it forgets the acquisitions.
  void resign(TopicPartition tp) { partitions_.erase(tp); }
  void on_timer(const ShareContext& context);
  Instant next_deadline() const;

  /// Null unless the share-partition is loaded.
  const SharePartition* find(SharePartitionKey key) const;

  struct Entry {
    std::uint64_t read = 0;               // the number of the call that loads it
    std::optional<SharePartition> state;  // no value while it is loading
    Instant lock_check = kNever;          // no lock expires earlier; the time of its element in lock_checks_
    friend bool operator==(const Entry&, const Entry&) = default;
    FIELDS(read, state, lock_check)
  };
  using SessionKey = std::pair<GroupId, std::string>;  // with the member id
  struct Session {
    std::uint32_t connection = 0;
    std::int32_t next_epoch = 1;
    std::set<TopicPartition> partitions{};
    friend bool operator==(const Session&, const Session&) = default;
    FIELDS(connection, next_epoch, partitions)
  };
  /// The response is sent when the request neither waits for records nor for writes.
  struct PendingRequest {
    RequestToken from;
    ShareSessionHeader session;
    std::optional<ShareFetchRequest> fetch{};  // only its limits; no value for a ShareAcknowledge
    std::vector<TopicPartition> awaited{};     // in the order in which records are acquired
    Instant deadline = kNever;                 // kNever unless it waits for records
    std::int32_t writes = 0;
    ErrorCode error = ErrorCode::NONE;
    IdMap<TopicPartition, ShareFetchResponse::Partition> results{};
    ShareFetchResponse::Partition& result(TopicPartition tp) { return results.emplace(tp, {tp}).first->second; }
    friend bool operator==(const PendingRequest&, const PendingRequest&) = default;
    FIELDS(from, session, fetch, awaited, deadline, writes, error, results)
  };
  friend bool operator==(const SharePartitionManager&, const SharePartitionManager&) = default;
  FIELDS(partitions_, sessions_, requests_, writers_, lock_checks_, next_number_)
  NOT_STATE(fetches_, group_fetches_, fetch_deadlines_)  // they follow from requests_

 private:
  // share_partition_manager.cpp: share-partitions, their locks and their writes.
  Entry* find_entry(SharePartitionKey key);
  SharePartition* find_loaded(SharePartitionKey key);
  ErrorCode load(SharePartitionKey key, const ShareContext& context);
  void schedule_lock_check(SharePartitionKey key);
  void acknowledge(std::uint64_t number, const std::vector<PartitionAcknowledgements>& partitions,
                   const ShareContext& context);
  void close_session(const SessionKey& key, ShareCause cause, const ShareContext& context);

  // share_requests.cpp: sessions, waiting and responses.
  ErrorCode update_session(RequestToken from, const ShareFetchRequest& request, const ShareContext& context);
  ErrorCode continue_session(const ShareSessionHeader& header);
  void await_records(std::uint64_t number, const ShareContext& context);
  std::int64_t acquirable_bytes(SharePartitionKey key, const ShareContext& context);
  bool has_min_bytes(const PendingRequest& request, const ShareContext& context);
  /// A change of one share-partition concerns only the fetches of its group.
  void retry_group_fetches(SharePartitionKey key, const ShareContext& context);
  template <class Key>
  void retry_each(const std::set<std::pair<Key, std::uint64_t>>& waiting, Key key, TopicPartition tp,
                  const ShareContext& context);
  void complete_fetch(std::uint64_t number, const ShareContext& context);
  void stop_waiting(std::uint64_t number);
  void respond_if_complete(std::uint64_t number, const ShareContext& context);

  IdMap<TopicPartition, IdMap<GroupId, Entry>> partitions_;
  std::map<SessionKey, Session> sessions_;
  std::map<std::uint64_t, PendingRequest> requests_;  // by number
  std::map<std::uint64_t, std::uint64_t> writers_;    // the request that waits for each write
  std::set<std::pair<Instant, SharePartitionKey>> lock_checks_;
  std::uint64_t next_number_ = 1;                                        // for requests, reads and writes
  std::set<std::pair<TopicPartition, std::uint64_t>> fetches_;           // the requests that wait for each partition
  std::set<std::pair<SharePartitionKey, std::uint64_t>> group_fetches_;  // the requests of each share-partition
  std::set<std::pair<Instant, std::uint64_t>> fetch_deadlines_;
};

}  // namespace kafkasim::core
