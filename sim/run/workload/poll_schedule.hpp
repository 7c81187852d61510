// When a member finishes each record of a poll(). It plans these times at once, and needs only one event for them. A
// change of its speed and a freeze reschedule the rest. The history learns of the finished records afterwards.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// Call it when a poll() returns records, before the history learns of them.
void before_delivery(World& world, ConsumerDriver& driver, const PollReturned& polled);
/// Plans the polled records, or the next one if each has its own commit.
void begin_processing(World& world, ConsumerDriver& driver);
/// Schedules the member's next event: after its last record, or after each if something waits for that.
void wake_for_records(World& world, ConsumerDriver& driver);

/// Changes the processing time from the next record on, or with `per_poll` from the next poll() on.
void set_process(World& world, ConsumerDriver& driver, const Distribution& process, bool per_poll);
/// The process has resumed from a freeze, in which it has finished at most its current record.
void resume_processing(World& world, ConsumerDriver& driver);

/// Tells the history of records that the member has finished: the first at `first_done`, and the rest `spacing` apart.
void report_processed(World& world, const ConsumerDriver& driver, const PolledRecords& range, Instant first_done,
                      Duration spacing);
/// Reports the next `count` polled records, and removes them from the member.
void count_processed(World& world, ConsumerDriver& driver, std::int64_t count, Instant first_done, Duration spacing);
/// All polled records are finished now.
void count_processed(World& world, ConsumerDriver& driver);
/// Counts the planned records that the member has finished by now.
void count_done(World& world, ConsumerDriver& driver);
/// Call it before a member reports a record that it finishes now. It first counts the earlier records of the other
/// members, if those can have the same keys.
void count_other_members(World& world, const ConsumerDriver& driver);
/// Counts the finished records of a member that crashes or freezes now, or whose run ends.
void interrupted(World& world, ConsumerDriver& driver);

}  // namespace kafkasim::sim
