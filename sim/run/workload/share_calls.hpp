// The calls of an application on its share consumer. The poll loop and the processing of records are those of other
// consumers, and call these functions for a member of a share group.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

void share_poll(World& world, ConsumerDriver& driver, Duration timeout);
/// commitSync() if `wait` is set, or else commitAsync().
void share_commit(World& world, ConsumerDriver& driver, bool wait);
void share_close(World& world, ConsumerDriver& driver);

/// Records the deliveries of a poll(). Records that it returns again after a renewal are no new deliveries.
void record_share_poll(World& world, ConsumerDriver& driver, const PollReturned& polled);
/// The application has finished a record. In the explicit mode it acknowledges the record with this type.
void acknowledge_record(World& world, ConsumerDriver& driver, const UnprocessedRecord& record, AcknowledgeType type);

/// Makes the call of the timeline entry `driver.calling`.
void make_share_call(World& world, ConsumerDriver& driver);

}  // namespace kafkasim::sim
