// The state of a blocking call of the application thread, and of the requests that such calls wait for
// (ClassicKafkaConsumer, ConsumerCoordinator).
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/tagged_union.hpp"
#include "core/client/consumer/fetcher.hpp"
#include "core/protocol/effects.hpp"
#include "core/protocol/group_messages.hpp"

namespace kafkasim::core::consumer {

/// The timeout of KafkaConsumer.close() without arguments (C-47).
inline constexpr Duration kCloseTimeout = 30s;

/// The group coordinator, and the FindCoordinator request that looks it up. In this file, "lookup" always means
/// FindCoordinator. Lookups are numbered from 1.
struct CoordinatorLookup {
  BrokerId coordinator;                     // unknown: not found yet
  std::int64_t last_id = 0;                 // the id of the latest request
  std::int64_t current = 0;                 // the id of the lookup in use (findCoordinatorFuture); 0: none
  std::optional<ErrorCode> current_result;  // empty while that lookup is in flight
  friend bool operator==(const CoordinatorLookup&, const CoordinatorLookup&) = default;
  FIELDS(coordinator, last_id, current, current_result)
};

/// An asynchronous or automatic commit that waits for a lookup (ConsumerCoordinator.commitOffsetsAsync).
struct WaitingCommit {
  std::int64_t lookup = 0;  // the id of the lookup that it waits for; 0: the network thread sends it
  CommitPurpose purpose = CommitPurpose::none;
  std::int32_t call = -1;  // the application's id for its commitAsync(); -1 for an automatic commit
  std::vector<OffsetCommitRequest::Partition> offsets;
  friend bool operator==(const WaitingCommit&, const WaitingCommit&) = default;
  FIELDS(lookup, purpose, call, offsets)
};

/// The progress of the consumer call, such as poll(), that the application thread is blocked in.
struct ApplicationCall {
  enum class Kind : std::uint8_t { none, poll, commit_sync, offsets_for_times, close, heartbeat } kind = Kind::none;
  enum class Stage : std::uint8_t {
    begin,               // the start of an iteration
    coordinator,         // ensureCoordinatorReady
    topics,              // a subscription by pattern: waiting for fresh metadata
    membership,          // ensureActiveGroup: the next step of joining the group
    committed,           // fetchCommittedOffsets
    positions,           // updateFetchPositions
    fetch,               // pollForFetches: collect, send
    await,               // pollForFetches: waiting for the network
    commit,              // commitOffsetsSync: about to send
    commit_reply,        // commitOffsetsSync: waiting
    leave,               // close: the partitions are revoked, but the member has not left yet
    drain,               // close: requests to the coordinator
    sessions,            // close: fetch sessions
    list_offsets,        // offsetsForTimes: about to send
    list_offsets_reply,  // offsetsForTimes: waiting
    list_offsets_stale,  // offsetsForTimes: waiting for new metadata
  } stage = Stage::begin;
  Instant deadline = kNever;             // when the call times out
  Instant wake = kNever;                 // the end of stage `await`
  Instant sleep_until = Instant::min();  // Timer.sleep: the thread reads no response before this time
  std::int32_t id = -1;                  // the application's id for this call, which CallReturned repeats
  std::int32_t attempts = 0;             // commitOffsetsSync: the attempts so far; only the latest one is awaited
  bool woken = false;                    // stage `await`: a network event has occurred
  // ensureCoordinatorReady
  enum class LookupStep : std::uint8_t { start, reply, asleep, metadata } lookup_step = LookupStep::start;
  std::int64_t awaited_lookup = 0;         // the id of the lookup; 0: none
  std::optional<ErrorCode> lookup_result;  // empty while that lookup is in flight
  std::int32_t lookup_attempts = 0;        // the failed lookups, which determine the backoff
  bool refresh_after_sleep = false;        // the lookup failed, so a metadata update follows the backoff
  std::int64_t awaited_metadata = 0;       // the call waits for a metadata version above this one
  // fetchCommittedOffsets
  std::int32_t committed_attempts = 0;
  // commitOffsetsSync
  std::vector<OffsetCommitRequest::Partition> offsets;
  std::optional<Thrown> commit_result;  // an empty Thrown means success
  // updateFetchPositions. Unlike all other members, this one keeps its value from one call to the next.
  bool has_all_positions = false;  // cachedSubscriptionHasAllFetchPositions
  // offsetsForTimes
  Instant timestamp{};                                   // the record timestamp to search for
  std::vector<TopicPartition> wanted;                    // the partitions without a result yet
  std::vector<std::pair<TopicPartition, Offset>> found;  // the offset is unknown if no record is that recent
  // offsetsForTimes and close
  std::int32_t requests_in_flight = 0;  // ListOffsets requests, or the fetches that close the fetch sessions

  friend bool operator==(const ApplicationCall&, const ApplicationCall&) = default;
  FIELDS(kind, stage, deadline, wake, sleep_until, id, attempts, woken, lookup_step, awaited_lookup, lookup_result,
         lookup_attempts, refresh_after_sleep, awaited_metadata, committed_attempts, offsets, commit_result,
         has_all_positions, timestamp, wanted, found, requests_in_flight)
};

/// An OffsetFetch for these partitions in this generation, in flight or completed (PendingCommittedOffsetRequest).
struct PendingOffsetFetch {
  std::int64_t id = 0;  // a response with another id is ignored
  Generation generation;
  std::vector<TopicPartition> partitions;
  bool in_flight = false;
  std::optional<TaggedUnion<ErrorCode, OffsetFetchResponse>> result;  // an ErrorCode if the request itself failed
  friend bool operator==(const PendingOffsetFetch&, const PendingOffsetFetch&) = default;
  FIELDS(id, generation, partitions, in_flight, result)
};

}  // namespace kafkasim::core::consumer
