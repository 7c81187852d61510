// Calls that the timeline makes on a member: poll, commit, seek, pause, subscribe.
#include <algorithm>

#include "core/client/consumer/librdkafka/errors.hpp"
#include "sim/run/host/runtime.hpp"
#include "sim/run/workload/consumer_steps.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/poll_schedule.hpp"
#include "sim/run/workload/share_calls.hpp"
#include "sim/run/world/observer.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

using Step = ConsumerDriver::Step;

constexpr std::string_view kIllegalState = "IllegalStateException";

// What a call for a partition that is not assigned throws.
std::string_view not_assigned(World& world, const ConsumerDriver& driver) {
  const bool librdkafka = consumer_of(world, driver).config().client.is_librdkafka();
  return librdkafka ? core::consumer::librdkafka_error::kUnknownPartition : kIllegalState;
}

TopicPartition partition_id(const World& world, const AssignedPartition& named) {
  return {View{world}.topic(named.topic), named.partition};
}

std::optional<std::vector<OffsetCommitRequest::Partition>> given_offsets(const World& world,
                                                                         const verbs::Commit& call) {
  if (call.offsets.empty()) return std::nullopt;
  std::vector<OffsetCommitRequest::Partition> offsets;
  for (const auto& [named, offset] : call.offsets)
    offsets.push_back({partition_id(world, named), Offset{offset}, LeaderEpoch{}});
  return offsets;
}

// A call that does not block: the application goes on at once.
void goes_on(World& world, ConsumerDriver& driver, std::string_view exception) {
  driver.step = Step::waiting;
  call_over(world, driver, exception);
  wake_member(world, driver, world.now());
}

void commit_call(World& world, ConsumerDriver& driver, std::size_t entry, const verbs::Commit& call) {
  const std::int32_t number = driver.next_call++;
  auto offsets = given_offsets(world, call);
  if (!call.async) {
    driver.step = Step::calling;
    driver.awaited_call = number;
    call_consumer(world, driver, [&](core::Consumer& consumer, Turn& turn) {
      consumer.commit_sync(number, std::move(offsets), turn);
    });
    return;
  }
  driver.unheard.emplace(number, entry);
  driver.calling.reset();
  call_consumer(world, driver,
                [&](core::Consumer& consumer, Turn& turn) { consumer.commit_async(number, std::move(offsets), turn); });
  goes_on(world, driver, {});
  world.hooks().call_made(world, entry);
}

std::vector<TopicPartition> seeked(World& world, const ConsumerDriver& driver,
                                   const std::vector<AssignedPartition>& names) {
  if (names.empty()) return consumer_of(world, driver).assignment();
  std::vector<TopicPartition> partitions;
  for (const AssignedPartition& named : names) partitions.push_back(partition_id(world, named));
  return partitions;
}

// A call waits for the end of a poll(), so only the call itself shows whether it finds a partition.
void note_missing_assignment(World& world, const ConsumerDriver& driver) {
  EntryState& entry = world.timeline.entries[driver.calling.value()];
  if (entry.runs != 1 || !consumer_of(world, driver).assignment().empty()) return;
  if (entry.miss.obstacle == EntryObstacle::none) entry.miss = {EntryObstacle::no_partition, world.now()};
  if (entry.miss.obstacle == EntryObstacle::no_partition) entry.miss.hosts.push_back(driver.host);
  if (entry.miss.hosts.size() == entry.hosts.size()) entry.idle_runs = 1;
}

void seek_call(World& world, ConsumerDriver& driver, const SeekTarget& call) {
  note_missing_assignment(world, driver);
  const std::vector<TopicPartition> partitions = seeked(world, driver, call.partitions);
  if (call.to == SeekTarget::To::time && call.offsets.empty()) {
    const std::int32_t number = driver.next_call++;
    driver.step = Step::calling;
    driver.awaited_call = number;
    const Instant time = call.time.from_now ? world.now() + call.time.time : kStart + call.time.time;
    call_consumer(world, driver,
                  [&](core::Consumer& consumer, Turn& turn) { consumer.seek_to_time(number, partitions, time, turn); });
    return;
  }
  bool assigned = !call.offsets.empty() || !partitions.empty() || call.to != SeekTarget::To::offset;
  call_consumer(world, driver, [&](core::Consumer& consumer, Turn& turn) {
    for (const auto& [named, offset] : call.offsets)
      assigned = assigned && consumer.seek(partition_id(world, named), Offset{offset}, turn);
    if (!call.offsets.empty()) return;
    for (const TopicPartition tp : partitions) {
      if (call.to == SeekTarget::To::offset) assigned = assigned && consumer.seek(tp, Offset{call.offset}, turn);
      if (call.to == SeekTarget::To::beginning) assigned = assigned && consumer.seek_to(tp, OffsetSpec::earliest);
      if (call.to == SeekTarget::To::end) assigned = assigned && consumer.seek_to(tp, OffsetSpec::latest);
    }
  });
  goes_on(world, driver, assigned ? std::string_view{} : not_assigned(world, driver));
}

void pause_call(World& world, ConsumerDriver& driver, const verbs::FlowControl& call, bool paused) {
  bool assigned = true;
  if (paused) note_missing_assignment(world, driver);
  for (const TopicPartition tp : seeked(world, driver, call.partitions))
    assigned = consumer_of(world, driver).pause(tp, paused) && assigned;
  goes_on(world, driver, assigned ? std::string_view{} : not_assigned(world, driver));
}

void subscribe_call(World& world, ConsumerDriver& driver, const verbs::Subscribe& call) {
  const GroupSpec& group = world.scenario().consumers[driver.group];
  std::vector<TopicId> topics;
  for (const std::string& name : call.topics.empty() ? group.topics : call.topics)
    topics.push_back(View{world}.topic(name));
  bool allowed = false;
  call_consumer(world, driver,
                [&](core::Consumer& consumer, Turn& turn) { allowed = consumer.subscribe(std::move(topics), turn); });
  goes_on(world, driver, allowed ? std::string_view{} : kIllegalState);
}

void unsubscribe_call(World& world, ConsumerDriver& driver) {
  call_consumer(world, driver, [&](core::Consumer& consumer, Turn& turn) { consumer.unsubscribe(turn); });
  driver.to_process.clear();
  driver.done_of_front = 0;
  if (driver.step != Step::listening) goes_on(world, driver, {});  // else after its listener
}

}  // namespace

void call_member(World& world, ConsumerDriver& driver, std::size_t entry) {
  const Host& host = world.hosts[driver.host];
  if (host.state != ProcessState::running && host.state != ProcessState::starting) {
    world.hooks().call_completed(world, entry, "not running");
    return;
  }
  driver.calls.push_back(entry);
  // An application without a loop of its own waits for nothing but this.
  const bool idle = driver.member.manual || (host.up() && !reads_something(host));
  if (idle && driver.step == Step::waiting && !driver.asleep && host.up()) wake_member(world, driver, world.now());
}

void make_call(World& world, ConsumerDriver& driver) {
  INVARIANT(driver.step == Step::waiting, "a call is made between two steps");
  const std::size_t entry = driver.calls.front();
  driver.calls.pop_front();
  driver.calling = entry;
  if (world.observer != nullptr) world.observer->call_began(world, driver.host);
  if (driver.member.share) return make_share_call(world, driver);
  const Entry& asked = world.scenario().timeline[entry];
  if (asked.is<verbs::Poll>()) {
    // Who polls again has worked through what the last poll returned, and commits that first.
    const bool worked = !driver.to_process.empty();
    count_processed(world, driver);
    if (worked && commit_polled(world, driver)) {
      driver.calls.push_front(entry);
      driver.calling.reset();
      return;
    }
    if (!reads_something(consumer_of(world, driver))) return goes_on(world, driver, kIllegalState);
    poll(world, driver, asked.get<verbs::Poll>().timeout);
  } else if (const auto* commit = asked.get_if<verbs::Commit>()) {
    commit_call(world, driver, entry, *commit);
  } else if (const auto* seek = asked.get_if<verbs::Seek>()) {
    seek_call(world, driver, seek->target);
  } else if (asked.is<verbs::Pause, verbs::Resume>()) {
    pause_call(world, driver, asked.get<verbs::FlowControl>(), asked.is<verbs::Pause>());
  } else if (asked.is<verbs::Unsubscribe>()) {
    unsubscribe_call(world, driver);
  } else {
    INVARIANT(asked.is<verbs::Subscribe>(), "every consumer call has a branch here");
    subscribe_call(world, driver, asked.get<verbs::Subscribe>());
  }
}

void call_over(World& world, ConsumerDriver& driver, std::string_view exception) {
  if (!driver.calling) return;
  const std::size_t entry = *driver.calling;
  driver.calling.reset();
  world.hooks().call_completed(world, entry, exception);
}

void calls_lost(World& world, ConsumerDriver& driver) {
  constexpr std::string_view kWhy = "the process ended before the call returned";
  if (driver.calling) world.hooks().call_completed(world, *driver.calling, kWhy);
  driver.calling.reset();
  for (const std::size_t entry : std::exchange(driver.calls, {})) world.hooks().call_completed(world, entry, kWhy);
  for (const auto& [call, entry] : std::exchange(driver.unheard, {})) world.hooks().call_completed(world, entry, kWhy);
}

}  // namespace kafkasim::sim
