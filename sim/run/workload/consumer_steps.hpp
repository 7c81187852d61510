// Steps of a consumer's application that several files of this folder share.
#pragma once

#include "sim/run/host/runtime.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

inline core::Consumer& consumer_of(World& world, const ConsumerDriver& driver) {
  return get<core::Consumer>(world.hosts[driver.host].program);
}

template <class Call>
void call_consumer(World& world, const ConsumerDriver& driver, Call&& call) {
  call_process(world, world.hosts[driver.host], [&](auto& program, Turn& turn) {
    if constexpr (std::is_same_v<std::decay_t<decltype(program)>, core::Consumer>) call(program, turn);
  });
}

/// poll(timeout) of the application.
void poll(World& world, ConsumerDriver& driver, Duration timeout);
/// What was worked through is committed as the member's `commit` says. True: the application waits for the answer.
bool commit_polled(World& world, ConsumerDriver& driver);
/// The records of a poll are processed. The application commits as its `commit` says, and polls again.
void commit_and_poll(World& world, ConsumerDriver& driver);
/// Makes the commit in an event of its own. After commitAsync(), the application polls again.
void commit_after_processing(World& world, ConsumerDriver& driver, ConsumerDriver::PlannedCommit commit);
/// commitSync() or commitAsync() of these offsets, or of all positions.
void ask_commit(World& world, ConsumerDriver& driver,
                std::optional<std::vector<OffsetCommitRequest::Partition>> offsets, bool wait);
/// The loop turns: what has to come before the next poll, then that.
void next_poll(World& world, ConsumerDriver& driver);
/// A time of the application's own.
Duration drawn_time(ConsumerDriver& driver, const Distribution& distribution);
/// Whether the application calls librdkafka's store_offsets() after each record (enable.auto.offset.store=false).
bool stores_offsets(const World& world, const ConsumerDriver& driver);
/// Stores the offset that follows a processed record, if the application does that.
void store_offset(World& world, const ConsumerDriver& driver, const OffsetCommitRequest::Partition& next);
/// False: since unsubscribe() there is nothing to poll for: the loop stands still until the member subscribes again.
inline bool reads_something(const core::Consumer& consumer) {
  return consumer.subscribed() || !consumer.assignment().empty();
}
inline bool reads_something(const Host& host) {
  return host.share_consumer() != nullptr ? host.share_consumer()->subscribed() : reads_something(*host.consumer());
}
/// The application's next event.
void wake_member(World& world, ConsumerDriver& driver, Instant at);
/// The first call that the timeline has asked for (member_calls.cpp).
void make_call(World& world, ConsumerDriver& driver);
/// The call that was being made for the timeline, if any, has ended: what it threw, or nothing.
void call_over(World& world, ConsumerDriver& driver, std::string_view exception);
/// The process ended: nobody makes these calls any more.
void calls_lost(World& world, ConsumerDriver& driver);
/// The application event it waited for.
void consumer_event(World& world, ConsumerDriver& driver, std::uint32_t number);
/// Numbers of the application's events: of those that a member's threads wait for the highest bit is set.
constexpr std::uint32_t kWakes = 0xffff;
constexpr std::uint32_t kWorkEvent = 0x8000;
inline std::uint32_t next_wake(const ConsumerDriver& driver) {
  return (driver.wake + 1) & (driver.member.one_by_one() ? kWorkEvent - 1 : kWakes);
}
/// An event while its rebalance listener is at work.
void listen(World& world, ConsumerDriver& driver);
/// Completes `on.assigned: commit`. New partitions have no position while the listener runs, so this commits their
/// positions between two polls, as soon as the consumer knows them.
void commit_assigned_positions(World& world, ConsumerDriver& driver);

}  // namespace kafkasim::sim
