// Steps of an application that looks at its records one by one (see record_work.hpp).
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

// --- the loop (record_loop.cpp)
// ---------------------------------------------------------------------------------------

/// A new process of the member, with its threads and the producer that it sends on with.
void start_work(World& world, ConsumerDriver& driver);
/// Of one that keeps its own: its positions are those that it has written down with its work.
void seek_own_offsets(World& world, const ConsumerDriver& driver);
/// Its process has ended with these records in its hands; a supervisor may start it again.
void end_work(World& world, Host& host, ConsumerDriver& driver);
/// Records of retry topics that are not due yet stay in their partition, as if poll() had not returned them.
void leave_what_is_not_due(World& world, ConsumerDriver& driver, PollReturned& polled);
void take_in(World& world, ConsumerDriver& driver, const PollReturned& polled);
/// There is something to do before the next poll.
inline bool has_work(const ConsumerDriver& driver) { return !driver.to_process.empty() || driver.work.to_begin; }
/// Seeks back to what was left, and pauses its partition.
void put_back(World& world, ConsumerDriver& driver);
/// Hands the records to their threads. Without `workers` the loop waits until they are done.
void begin_work(World& world, ConsumerDriver& driver);
/// Pauses and resumes what is to be; returns for how long poll() may wait.
Duration before_poll(World& world, ConsumerDriver& driver, Duration timeout);
/// CommitFailedException leaves the loop over the records.
void drop_work(World& world, ConsumerDriver& driver);

// --- the threads (record_threads.cpp)
// ---------------------------------------------------------------------------------

/// The event that a thread waited for.
void work_event(World& world, ConsumerDriver& driver, std::uint32_t number);
/// Threads that do nothing take their next record.
void set_to_work(World& world, ConsumerDriver& driver);
/// All is worked through: the loop commits and polls again.
void round_over(World& world, ConsumerDriver& driver);
/// What is done with, up to the first record that is not. False: there is nothing new to commit.
bool commit_done(World& world, ConsumerDriver& driver, bool wait);
/// The answer to a record that a member has sent on.
void sent_on(World& world, const ProducerDriver& sender, std::int64_t number, ErrorCode error);

// --- what records are (record_origins.cpp)
// ----------------------------------------------------------------------------

std::vector<RecordInHand> records_of(const World& world, const PolledRecords& range);
/// None: null.
std::optional<std::string> key_of(const World& world, const RecordOrigin& record);
/// Sends a copy of the record to `topic`, as the sender's next one.
void send_on(World& world, ProducerDriver& sender, const RecordOrigin& record, TopicId topic);

// --- which fail (record_failures.cpp)
// ---------------------------------------------------------------------------------

/// The application cannot work through this record now.
bool fails(const World& world, const ConsumerDriver& driver, const RecordOrigin& record);
/// The time before the next attempt in place.
Duration back_off(const FailureSpec& failure, std::int32_t failures);
/// Where a record goes that has failed there often enough; unknown: nowhere.
TopicId next_topic(const World& world, const FailureSpec& failure, TopicId from);
/// How long a record lies in this topic before it is tried again.
Duration delay_in(const World& world, const FailureSpec& failure, TopicId topic);
/// The group has worked through it and has written that down.
bool is_known(const World& world, const ConsumerDriver& driver, const RecordInHand& record);
void write_down(World& world, const ConsumerDriver& driver, const RecordInHand& record);

}  // namespace kafkasim::sim
