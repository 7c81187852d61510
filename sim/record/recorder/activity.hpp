// Says what an application is doing: the activity of a group member outside of poll(), or the call of a producer.
#pragma once

#include <optional>
#include <utility>

#include "sim/record/facts/waits.hpp"
#include "sim/run/world/producer_driver.hpp"

namespace kafkasim::sim {

struct ConsumerDriver;
struct DistributionSpec;
struct World;

/// The state of a client that waits for the schema registry, and its start. Empty if the client does not wait.
std::optional<std::pair<Wait, Instant>> schema_lookup_of(const World& world, HostIndex client);
/// The state of a member whose poll() keeps throwing at a record. Empty for any other member.
std::optional<Wait> unreadable_record_of(const World& world, HostIndex member);

/// Returns the member's state (processing, retrying_record, between_polls, listener or committing) and its start. For
/// between_polls and listener the start is the last call of poll(). Empty if the member is inside poll() or close(), or
/// does not run.
std::optional<std::pair<Wait, Instant>> activity_of(const World& world, HostIndex member);

/// This overload omits Wait::limit and Wait::observed of `processing`, which can be costly to compute.
std::optional<std::pair<Wait, Instant>> activity_of(const World& world, const ConsumerDriver& driver);

/// The mean of a distribution of durations. It is an estimate for log-normal and Pareto distributions.
Duration mean_time(const DistributionSpec& spec);

/// The blocking call that a producer's method is. Returns nothing for a method that does not block.
std::optional<BlockingCall> blocking_call(ProducerMethod method);

/// The constant processing time with which the member has planned its current record; 0 if the time varies.
Duration planned_record_time(const ConsumerDriver& driver, Instant now);

}  // namespace kafkasim::sim
