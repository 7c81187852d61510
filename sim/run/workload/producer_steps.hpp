// Steps of a producer's application that several files of this folder share.
#pragma once

#include <optional>

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// A new process of the producer has started: its loop begins.
void start_producer(World& world, ProducerDriver& driver);
/// Nothing more is handed over, by close() or the end of the traffic: what was due and never taken is counted.
void stop_sending(World& world, ProducerDriver& driver);
/// An error has ended the application's loop, unless that had ended already.
inline void end_loop(ProducerDriver& driver) {
  driver.gave_up = driver.gave_up || !driver.stopped;
  driver.stopped = true;
}
/// Its process is about to end: what it was handed and never sent is counted, and what was never handed over.
void end_producer(World& world, ProducerDriver& driver);
/// The traffic is over: the last records go, no more follow.
void end_traffic(World& world, ProducerDriver& driver);
/// An event_kind::application of the producer.
void producer_event(World& world, ProducerDriver& driver);
/// Hands over what is due and plans the next wake-up.
void drive_producer(World& world, ProducerDriver& driver);
/// What the timeline asked for goes at once, if the application can.
void drive_manual(World& world, ProducerDriver& driver);
/// The process ended: a call under way has nobody left to return to.
void call_lost(World& world, ProducerDriver& driver);
/// A call other than send() and close(); the application can make one.
void call_producer(World& world, ProducerDriver& driver, const ProducerCall& call);
/// sendOffsetsToTransaction() in the name of that member, in whose process the producer lives.
void send_offsets_of(World& world, ProducerDriver& driver, const std::vector<OffsetCommitRequest::Partition>& offsets,
                     const Host& member);
/// The application stood in another call: `rate: max` did nothing meanwhile.
void loop_goes_on(World& world, ProducerDriver& driver);

// --- transactions (producer_transactions.cpp) -----------------------------------------------------------------------

/// initTransactions(), once for each process.
void initialize(World& world, ProducerDriver& driver);
/// How many records the loop can hand over before it begins or ends a transaction; 0: it does so now.
/// `next`: when the next one is due.
std::int64_t records_left_in_transaction(World& world, ProducerDriver& driver, Instant next);
/// When the application stops hanging in its transaction, or kNever if it does not hang. After the traffic, the hang
/// ends early, once each record has its result: an abort before that would fail the unsent records.
Instant end_of_hang(const World& world, const ProducerDriver& driver);
/// It has stood still in a transaction for long enough.
void resume_after_hang(World& world, ProducerDriver& driver);
/// Its transaction is full or old enough, has an error, or is the last one.
void end_transaction_if_due(World& world, ProducerDriver& driver);
/// When it is old enough; kNever: its age does not matter.
Instant end_of_transaction(const World& world, const ProducerDriver& driver);
/// What a call of the loop itself came to.
void loop_call_returned(World& world, ProducerDriver& driver, ProducerMethod call, ErrorCode error);

// --- records without a result (producer_resends.cpp) ----------------------------------------------------------------

/// The application passes the first of these records to send(), and begins to wait for its result.
void await_result(const World& world, ProducerDriver& driver, const HandOver& record);
/// A blocked send() has returned, so the wait for its record begins only now.
void restart_wait(const World& world, ProducerDriver& driver);
/// When the first wait ends; kNever if the application waits for nothing.
Instant next_resend(ProducerDriver& driver);
/// A record whose wait has ended. The caller must send it again.
std::optional<HandOver> take_overdue(World& world, ProducerDriver& driver);

// --- what its records are like (generated_records.cpp) --------------------------------------------------------------

/// Many can be handed over in one call.
bool uniform_records(const ProducerSpec& spec, const ProducerDriver& driver);
/// Where a record goes.
struct Prepared {
  TopicId topic;
  core::PartitionChoice choice;
  bool more = false;  // the next one goes into the same batch
};
/// Sets times, sizes and keys of the run's records, one or as many as are uniform.
Prepared prepare(const World& world, const ProducerDriver& driver, const HandOver& records, RecordRun& run);
Prepared prepare_uniform(const ProducerSpec& spec, const ProducerDriver& driver, RecordRun& run);
/// Lets the producer's custom partitioner choose for the first of the records, unless that names its partition.
void apply_partition_table(const ProducerSpec& spec, ProducerDriver& driver, const HandOver& records, Prepared& to);
/// Of a record of its traffic, as the first of a batch.
std::int32_t generated_bytes(const ProducerDriver& driver, std::int64_t index);

// --- when it acts next (producer_wake.cpp) --------------------------------------------------------------------------

/// The application has something to do at `at`, or sooner.
void wake_producer(World& world, ProducerDriver& driver, Instant at);
/// Its process runs, and it stands in no call.
bool can_send(const World& world, const ProducerDriver& driver);
/// Records may be handed over later than they are due, as long as nobody can tell.
bool hands_over_in_bulk(const World& world, const ProducerDriver& driver);
/// Asked after every step of the producer: each may close a batch or make room.
void plan_wake(World& world, ProducerDriver& driver);

}  // namespace kafkasim::sim
