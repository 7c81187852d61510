// A consumer application that tracks each record. Its state is in sim/run/history/processing_state.hpp.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

// --- the poll loop (record_loop.cpp) --------------------------------------------------------------------------------

/// Sets up a new process of the member: its threads, and the producer that forwards records.
void init_record_work(World& world, ConsumerDriver& driver);
/// If the application stores its own offsets with its results, seeks to them.
void seek_own_offsets(World& world, const ConsumerDriver& driver);
/// The process has ended. Records its unfinished records as dropped, and schedules a restart if one is configured.
void end_record_work(World& world, Host& host, ConsumerDriver& driver);
/// Removes the records of retry topics that are not due yet from `polled`, as if poll() had not returned them.
void defer_records_not_due(World& world, ConsumerDriver& driver, PollReturned& polled);
/// Queues the polled records for the threads.
void enqueue_polled(World& world, ConsumerDriver& driver, const PollReturned& polled);
/// Whether there is work to do before the next poll.
inline bool has_work(const ConsumerDriver& driver) { return !driver.to_process.empty() || driver.work.work_pending; }
/// Seeks back to the records that were deferred, and pauses their partitions.
void seek_back(World& world, ConsumerDriver& driver);
/// Starts the threads on the queued records. Without `workers`, the loop waits until all records are finished.
void begin_work(World& world, ConsumerDriver& driver);
/// With `heartbeats: between_records`, sends the heartbeat if it is due. Returns true if the loop waits for the
/// response, after which begin_work() continues it.
bool heartbeat_if_due(World& world, ConsumerDriver& driver);
/// KJ-2: the member has been told to stop, and does not process the rest of its poll.
bool closes_between_records(const ConsumerDriver& driver);
/// Pauses and resumes partitions as needed. Returns how long poll() may block.
Duration before_poll(World& world, ConsumerDriver& driver, Duration timeout);
/// Discards all unprocessed records, because a CommitFailedException has left the loop over them.
void drop_work(World& world, ConsumerDriver& driver);
/// All polled records are finished. The loop commits and polls again.
void finish_poll_round(World& world, ConsumerDriver& driver);
/// Commits each partition up to its first unfinished record, with commitSync() if `wait` is set. Returns false if there
/// is nothing new to commit.
bool commit_processed(World& world, ConsumerDriver& driver, bool wait);

// --- the threads (record_threads.cpp) -------------------------------------------------------------------------------

/// Handles the timer of the threads. It ignores a stale event, which has an old `number`.
void on_thread_timer(World& world, ConsumerDriver& driver, std::uint32_t number);
/// Gives the first record of a poll() the current processing time, if the loop still spends `process.poll`.
void reschedule_first_attempt(World& world, ConsumerDriver& driver);
/// Each idle thread takes its next record.
void start_idle_threads(World& world, ConsumerDriver& driver);
/// Handles the result of sending a record that a member has forwarded to a retry or dead letter topic. `number` is the
/// index of that record at `sender`.
void on_forward_result(World& world, const ProducerDriver& sender, std::int64_t number, ErrorCode error);

// --- the identity of records (record_origins.cpp) -------------------------------------------------------------------

/// The records of a range that poll() has returned, each with its origin. `is_own_copy` is as in History.
std::vector<UnprocessedRecord> records_of(const World& world, const PolledRecords& range, bool is_own_copy = false);
/// Returns nullopt for a null key.
std::optional<std::string> key_of(const World& world, const RecordOrigin& record);
/// The properties by which `on.failure` and `slow.records` select the record.
RecordIdentity identity_of(const World& world, const RecordOrigin& record);
/// Sends a copy of the record to `topic`, as the next record of `sender`.
void forward_record(World& world, ProducerDriver& sender, const RecordOrigin& record, TopicId topic);

// --- failures and deduplication (record_failures.cpp) ---------------------------------------------------------------

/// Call this once for each attempt to process a record. Returns its processing time: that of `slow.records` if the
/// record is slow, or else a sample of `driver.process`.
Duration begin_attempt(World& world, ConsumerDriver& driver, const RecordOrigin& record);
/// Whether an attempt to process this record fails now.
bool fails(const World& world, const ConsumerDriver& driver, const RecordOrigin& record);
/// The backoff before the same thread tries a record again, after `failures` failed attempts.
Duration retry_backoff(const FailureSpec& failure, std::int32_t failures);
/// The retry or dead letter topic for a record that has used up its attempts in `from`; unknown if there is none.
TopicId next_topic(const World& world, const FailureSpec& failure, TopicId from);
/// How long a record waits in this retry topic before the next attempt.
Duration retry_delay(const World& world, const FailureSpec& failure, TopicId topic);
/// Whether the group deduplicates and has marked this record as processed.
bool is_duplicate(const World& world, const ConsumerDriver& driver, const UnprocessedRecord& record);
void mark_processed(World& world, const ConsumerDriver& driver, const UnprocessedRecord& record);

}  // namespace kafkasim::sim
