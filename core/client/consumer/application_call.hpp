// The state of a blocking call of the application thread, and of the requests that such calls wait for
// (ClassicKafkaConsumer, ConsumerCoordinator).
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/fields.hpp"
#include "core/client/consumer/fetcher.hpp"
#include "core/protocol/effects.hpp"
#include "core/protocol/group_messages.hpp"

namespace kafkasim::core::consumer {

/// The timeout of KafkaConsumer.close() without arguments (C-47).
inline constexpr Duration kCloseTimeout = 30s;

/// The group coordinator, and the FindCoordinator request that looks it up.
struct CoordinatorLookup {
  BrokerId coordinator;      // unknown: not found yet
  std::int64_t last_id = 0;  // the id of the latest request
  std::int64_t current = 0;  // findCoordinatorFuture; 0: none
  std::optional<ErrorCode> current_result;
  friend bool operator==(const CoordinatorLookup&, const CoordinatorLookup&) = default;
  FIELDS(coordinator, last_id, current, current_result)
};

/// A commitAsync that waits for the coordinator to be found (ConsumerCoordinator.commitOffsetsAsync).
struct WaitingCommit {
  std::int64_t lookup = 0;
  CommitPurpose purpose = CommitPurpose::none;
  std::int32_t call = -1;
  std::vector<OffsetCommitRequest::Partition> offsets;
  friend bool operator==(const WaitingCommit&, const WaitingCommit&) = default;
  FIELDS(lookup, purpose, call, offsets)
};

/// The progress of the consumer call, such as poll(), that the application thread is blocked in.
struct ApplicationCall {
  enum class Kind : std::uint8_t { none, poll, commit_sync, lookup, close } kind = Kind::none;
  enum class Stage : std::uint8_t {
    begin,         // the start of an iteration
    coordinator,   // ensureCoordinatorReady
    topics,        // a subscription by pattern: waiting for fresh metadata
    upkeep,        // the next step of the group membership
    committed,     // fetchCommittedOffsets
    positions,     // updateFetchPositions
    fetch,         // pollForFetches: collect, send
    await,         // pollForFetches: waiting for the network
    commit,        // commitOffsetsSync: about to send
    commit_reply,  // commitOffsetsSync: waiting
    leave,         // close: the partitions are revoked, but the member has not left yet
    drain,         // close: requests to the coordinator
    sessions,      // close: fetch sessions
    lookup,        // offsetsForTimes: about to send
    lookup_reply,  // offsetsForTimes: waiting
    lookup_stale,  // offsetsForTimes: waiting for new metadata
  } stage = Stage::begin;
  Instant deadline = kNever;
  Instant wake = kNever;                 // the end of stage `await`
  Instant sleep_until = Instant::min();  // Timer.sleep: the thread reads nothing before
  std::int32_t number = -1;              // the caller's id for this call
  std::int32_t attempts = 0;
  bool woken = false;  // stage `await`: a network event has occurred
  // ensureCoordinatorReady
  enum class LookupStep : std::uint8_t { start, reply, asleep, metadata } lookup_step = LookupStep::start;
  std::int64_t awaited_lookup = 0;
  std::optional<ErrorCode> lookup_result;
  std::int32_t lookup_attempts = 0;
  bool refresh_after_sleep = false;
  std::int64_t awaited_metadata = 0;  // the call waits for a metadata version above this one
  // fetchCommittedOffsets
  std::int32_t committed_attempts = 0;
  // commitOffsetsSync
  std::vector<OffsetCommitRequest::Partition> offsets;
  std::optional<Thrown> commit_result;  // an empty Thrown means success
  bool all_positions = false;           // cachedSubscriptionHasAllFetchPositions
  // offsetsForTimes
  Instant time{};
  std::vector<TopicPartition> wanted;  // the partitions without a result yet
  std::vector<std::pair<TopicPartition, Offset>> found;
  std::int32_t asked = 0;  // outstanding requests; in close, also those that end fetch sessions

  friend bool operator==(const ApplicationCall&, const ApplicationCall&) = default;
  FIELDS(kind, stage, deadline, wake, sleep_until, number, attempts, woken, lookup_step, awaited_lookup, lookup_result,
         lookup_attempts, refresh_after_sleep, awaited_metadata, committed_attempts, offsets, commit_result,
         all_positions, time, wanted, found, asked)
};

/// An OffsetFetch for these partitions in this generation, in flight or completed (PendingCommittedOffsetRequest).
struct CommittedLookup {
  std::int64_t id = 0;
  Generation generation;
  std::vector<TopicPartition> partitions;
  bool in_flight = false;
  std::optional<std::variant<ErrorCode, OffsetFetchResponse>> result;
  friend bool operator==(const CommittedLookup&, const CommittedLookup&) = default;
  FIELDS(id, generation, partitions, in_flight, result)
};

}  // namespace kafkasim::core::consumer
