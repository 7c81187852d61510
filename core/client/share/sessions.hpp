// A share consumer's sessions with the brokers: it sends ShareFetch and ShareAcknowledge requests (R5.73).
#pragma once

#include <cstdint>
#include <deque>
#include <set>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/client/share/held_records.hpp"
#include "core/client/share/membership.hpp"
#include "core/client/share/network.hpp"

namespace kafkasim::core::share {

/// A session has one request in flight. No fetch is sent to any broker while a commit has no result. take_completed()
/// returns every acknowledgement in the end, with success or an error.
class Sessions {
 public:
  enum class CommitKind : std::uint8_t { asynchronous, synchronous, close };

  /// Fetches until a response has records. The fetches carry the acknowledgements.
  void fetch(const Acknowledgements& acknowledgements);
  /// Sends the acknowledgements in ShareAcknowledge requests, and retries until `deadline`. With CommitKind::close, it
  /// also closes all sessions.
  void commit(CommitKind kind, Acknowledgements acknowledgements, Instant deadline, const Network& network);

  /// Sends the requests that are due.
  void run(const Membership& member, const Network& network);
  /// When run() must be called if nothing else happens, as of its last call.
  Instant next_deadline() const { return wake_at_; }
  /// Adds the records to `records`. Returns the error of a partition that poll() must throw, or NONE.
  ErrorCode on_response(NodeId node, const ShareFetchResponse& response, HeldRecords& records, const Network& network);
  void on_response(NodeId node, const ShareAcknowledgeResponse& response, const Network& network);

  bool has_completed() const { return !completed_.empty(); }
  std::vector<ShareAcknowledgementsCompleted> take_completed() { return std::exchange(completed_, {}); }
  /// Whether such a commit has no result yet.
  bool has_commit(CommitKind kind) const;
  bool has_acknowledgements() const;

  struct Commit {
    CommitKind kind = CommitKind::asynchronous;
    AcknowledgementsByPartition acknowledgements;
    Instant deadline = kNever;
    Instant retry_at = Instant::min();
    std::int32_t attempts = 0;
    friend bool operator==(const Commit&, const Commit&) = default;
    FIELDS(kind, acknowledgements, deadline, retry_at, attempts)
  };
  struct Session {
    std::int32_t epoch = kInitialShareEpoch;  // of the next request
    std::set<TopicPartition> partitions;
    bool busy = false;
    AcknowledgementsByPartition for_next_fetch, in_fetch;
    std::deque<Commit> commits;  // the first one is sent next, or is in flight
    friend bool operator==(const Session&, const Session&) = default;
    FIELDS(epoch, partitions, busy, for_next_fetch, in_fetch, commits)
  };
  friend bool operator==(const Sessions&, const Sessions&) = default;
  FIELDS(sessions_, wants_records_, record_source_, rotation_, wake_at_, completed_)

 private:
  void send_commit(NodeId node, Session& session, const Membership& member, const Network& network);
  void send_fetches(const Membership& member, const Network& network);
  void send_fetch(NodeId node, std::set<TopicPartition> partitions, const Membership& member, const Network& network);
  void fail_if_moved(NodeId node, AcknowledgementsByPartition& acknowledgements, CommitKind kind,
                     const Network& network);
  /// These two remove what they complete from `acknowledgements`.
  void complete(AcknowledgementsByPartition& acknowledgements, TopicPartition partition, ErrorCode error,
                CommitKind kind);
  void complete_all(AcknowledgementsByPartition& acknowledgements, ErrorCode error, CommitKind kind);

  IdMap<NodeId, Session> sessions_;
  bool wants_records_ = false;
  // With share.acquire.mode=record_limit, the consumer fetches records from one broker at a time, and they take turns.
  NodeId record_source_;
  std::size_t rotation_ = 0;
  Instant wake_at_ = kNever;
  std::vector<ShareAcknowledgementsCompleted> completed_;  // empty between turns
};

}  // namespace kafkasim::core::share
