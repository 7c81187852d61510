// Applies the verbs that change the behaviour of an application or make it call its client.
#include <utility>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/queues/queue_runtime.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/timeline/verb_actions.hpp"
#include "sim/run/workload/drivers.hpp"
#include "sim/run/workload/poll_schedule.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

// Starts the new members of one group. Their hosts were built at the start of the run, with the next free numbers.
// If the entry names several groups, it has no overrides, and each member gets the settings of its group.
void join_group(World& world, const Entry& entry, const Target& target, EntryState& state) {
  const auto& join = entry.get<verbs::Join>();
  int left = join.members;
  for (ConsumerDriver& driver : world.consumers) {
    if (left == 0) break;
    Host& host = world.hosts[driver.host];
    const GroupSpec& group = world.scenario().consumers[driver.group];
    if (!driver.joins_later || group.name != target.name) continue;
    driver.joins_later = false;
    const int number = driver.member.number;
    driver.member = entry.targets.size() == 1 ? join.member : group.prototype;
    driver.member.number = number;
    driver.process = distribution_of(driver.member.process);
    driver.next_process.reset();
    driver.process_poll = distribution_of(driver.member.process_poll);
    state.hosts.push_back(host.index);
    start_process(world, host);
    --left;
  }
  INVARIANT(left == 0, "a host was built for every member that joins");
}

template <class Visitor>
void for_each_member(World& world, std::size_t index, Visitor&& visit) {
  for_each_target(world, index, [&](Host& host) {
    if (ConsumerDriver* driver = consumer_driver(world, host.index)) visit(*driver);
  });
}

// Each producer first sends the records that are already due.
template <class Visitor>
void for_each_producer(World& world, std::size_t index, Visitor&& visit) {
  for_each_target(world, index, [&](Host& host) {
    ProducerDriver* const driver = producer_driver(world, host.index);
    if (driver == nullptr) return;
    settle_sends(world, *driver);
    visit(*driver);
  });
}

// If several entries of the verb `Type` are in force on a host, the latest one determines its rate or processing time.
// For each host where that latest fault has ended, this calls `restore(host, action)` with the action that is the
// latest now. The action is null if the value from the client's definition applies again.
template <class Type, class Restore>
void restore_previous(const World& world, std::size_t index, const std::vector<FaultOn>& ended, Restore&& restore) {
  const auto& entries = world.scenario().timeline;
  for (const FaultOn& ended_fault : ended) {
    std::pair<Instant, std::size_t> latest{kStart, 0};
    const Type* previous = nullptr;
    for (std::size_t i = 0; i < entries.size(); ++i)
      for (const FaultOn& fault : world.timeline.entries[i].in_force)
        if (entries[i].is<Type>() && fault.host == ended_fault.host && std::pair{fault.since, i} >= latest) {
          latest = {fault.since, i};
          previous = &entries[i].get<Type>();
        }
    if (previous == nullptr || latest < std::pair{ended_fault.since, index}) restore(ended_fault.host, previous);
  }
}

// Returns false if a call has not returned yet.
bool call_producers(World& world, std::size_t index, ProducerMethod method) {
  EntryState& state = world.timeline.entries[index];
  for_each_producer(world, index, [&](const ProducerDriver&) { ++state.unanswered; });
  for_each_producer(world, index, [&](ProducerDriver& driver) { ask_producer(world, driver, method, index); });
  return state.unanswered == 0;
}

}  // namespace

bool verbs::Slow::apply(World& world, std::size_t index) const {
  const Distribution time = distribution_of(process);
  for_each_member(world, index, [&](ConsumerDriver& driver) { set_process(world, driver, time, per_poll); });
  for_each_target(world, index, [&](const Host& host) { queues::set_process(world, host.index, &time); });
  return true;
}

bool verbs::Sleep::apply(World& world, std::size_t index) {
  const Duration span = draw_instant(world, index, *world.scenario().timeline[index].lasts);
  for_each_member(world, index, [&](ConsumerDriver& driver) { sleep_between_polls(world, driver, span); });
  return true;
}

bool verbs::Rate::apply(World& world, std::size_t index) const {
  for_each_producer(world, index, [&](ProducerDriver& driver) { set_rate(world, driver, to); });
  return true;
}

bool verbs::Join::apply(World& world, std::size_t index) const {
  const Entry& entry = world.scenario().timeline[index];
  EntryState& state = world.timeline.entries[index];
  state.hosts.clear();  // the entry applies to the new members, not to the existing ones
  if (skipped) return true;
  for (const Target& target : entry.targets) join_group(world, entry, target, state);
  return true;
}

bool verbs::Leave::apply(World& world, std::size_t index) {
  bool any_left = false;
  for_each_member(world, index,
                  [&](const ConsumerDriver& driver) { any_left |= leave_group(world, world.hosts[driver.host]); });
  if (!any_left) world.timeline.entries[index].got = "not running";
  return true;
}

bool verbs::SendRecords::apply(World& world, std::size_t index) const {
  std::int64_t senders = 0;
  bool known = true;
  for_each_producer(world, index, [&](const ProducerDriver& driver) {
    ++senders;
    known = known && has_sent(driver, *this);
  });
  if (!known) {
    fail_entry(world, index, "the producer has not sent this record yet");
    return false;
  }
  EntryState& state = world.timeline.entries[index];
  const std::int64_t transaction_calls = commits ? 2 : 0;  // the calls that begin and end the transaction
  state.unanswered += (record_count() + transaction_calls) * senders;
  for_each_producer(world, index, [&](ProducerDriver& driver) { send_records(world, driver, *this, index); });
  return !wait || state.unanswered == 0;
}

bool verbs::ConsumerCall::apply(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  const auto* commit = world.scenario().timeline[index].get_if<Commit>();
  const bool async = commit != nullptr && commit->async;
  for_each_member(world, index, [&](const ConsumerDriver&) {
    ++state.unanswered;
    state.unmade += async ? 1 : 0;
  });
  for_each_member(world, index, [&](ConsumerDriver& driver) { call_member(world, driver, index); });
  return state.unanswered == 0;
}

// The targets of a commit are consumers or transactional producers.
bool verbs::Commit::apply(World& world, std::size_t index) {
  ConsumerCall::apply(world, index);
  return call_producers(world, index, ProducerMethod::commit_transaction);
}

bool verbs::Flush::apply(World& world, std::size_t index) {
  return call_producers(world, index, ProducerMethod::flush);
}

bool verbs::Begin::apply(World& world, std::size_t index) {
  return call_producers(world, index, ProducerMethod::begin_transaction);
}

bool verbs::Abort::apply(World& world, std::size_t index) {
  return call_producers(world, index, ProducerMethod::abort_transaction);
}

bool verbs::SendOffsets::apply(World& world, std::size_t index) {
  return call_producers(world, index, ProducerMethod::send_offsets);
}

void verbs::Slow::revert(World& world, std::size_t index, const std::vector<FaultOn>& ended) {
  const bool waits_for_poll = world.scenario().timeline[index].get<Slow>().per_poll;
  restore_previous<Slow>(world, index, ended, [&](HostIndex host, const Slow* previous) {
    if (ConsumerDriver* driver = consumer_driver(world, host))
      set_process(world, *driver, distribution_of(previous == nullptr ? driver->member.process : previous->process),
                  waits_for_poll);
    const Distribution time = previous == nullptr ? Distribution{} : distribution_of(previous->process);
    queues::set_process(world, host, previous == nullptr ? nullptr : &time);
  });
}

void verbs::Rate::revert(World& world, std::size_t index, const std::vector<FaultOn>& ended) {
  restore_previous<Rate>(world, index, ended, [&world](HostIndex host, const Rate* previous) {
    if (ProducerDriver* driver = producer_driver(world, host))
      set_rate(world, *driver, previous == nullptr ? world.scenario().producers[driver->spec].rate : previous->to);
  });
}

}  // namespace kafkasim::sim
