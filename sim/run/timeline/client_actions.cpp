// What the timeline makes applications do.
#include <algorithm>
#include <utility>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/queues/queue_runtime.hpp"
#include "sim/run/timeline/strikes.hpp"
#include "sim/run/timeline/timeline_runner.hpp"
#include "sim/run/workload/drivers.hpp"

namespace kafkasim::sim {
namespace {

// New members take the next free numbers: their hosts were built at time 0 and have waited for this.
// New members of one group. Several groups take each its own settings: none differ then.
void join_group(World& world, const Entry& entry, const Target& target, EntryState& state) {
  int left = entry.members;
  for (ConsumerDriver& driver : world.consumers) {
    if (left == 0) break;
    Host& host = world.hosts[driver.host];
    const GroupSpec& group = world.scenario().consumers[driver.group];
    if (!driver.joins_later || group.name != target.name) continue;
    driver.joins_later = false;
    const int number = driver.member.number;
    driver.member = entry.targets.size() == 1 ? entry.member : group.prototype;
    driver.member.number = number;
    driver.process = distribution_of(driver.member.process);
    driver.process_poll = distribution_of(driver.member.process_poll);
    state.hosts.push_back(host.index);
    start_process(world, host);
    --left;
  }
  INVARIANT(left == 0, "a host was built for every member that joins");
}

template <class Action>
void each_member(World& world, std::size_t entry, Action&& action) {
  each_struck(world, entry, [&](Host& host) {
    if (ConsumerDriver* driver = consumer_driver(world, host.index)) action(*driver);
  });
}

// What was due before comes before.
template <class Action>
void each_producer(World& world, std::size_t entry, Action&& action) {
  each_struck(world, entry, [&](Host& host) {
    ProducerDriver* const driver = producer_driver(world, host.index);
    if (driver == nullptr) return;
    settle_sends(world, *driver);
    action(*driver);
  });
}

// The last of several rates counts, and of several processing times. What was the last one is over: calls
// uncover(machine, the entry that counts now; null: what the scenario says).
template <class Uncover>
void each_uncovered(const World& world, std::size_t entry, const std::vector<FaultOn>& over, Uncover&& uncover) {
  const auto& entries = world.scenario().timeline;
  for (const FaultOn& gone : over) {
    std::pair<Instant, std::size_t> last{kStart, 0};
    const Entry* below = nullptr;
    for (std::size_t i = 0; i < entries.size(); ++i)
      for (const FaultOn& one : world.timeline.entries[i].in_force)
        if (entries[i].verb == entries[entry].verb && one.host == gone.host && std::pair{one.since, i} >= last) {
          last = {one.since, i};
          below = &entries[i];
        }
    if (below == nullptr || last < std::pair{gone.since, entry}) uncover(gone.host, below);
  }
}

}  // namespace

namespace strikes {

bool slow(World& world, std::size_t entry) {
  const Distribution process = distribution_of(world.scenario().timeline[entry].process);
  each_member(world, entry, [&](ConsumerDriver& driver) { set_process(driver, process); });
  each_struck(world, entry, [&](const Host& host) { queues::set_process(world, host.index, &process); });
  return true;
}

bool sleep(World& world, std::size_t entry) {
  const Duration span = draw_instant(world, entry, *world.scenario().timeline[entry].lasts);
  each_member(world, entry, [&](ConsumerDriver& driver) { sleep_between_polls(world, driver, span); });
  return true;
}

bool rate(World& world, std::size_t entry) {
  each_producer(world, entry,
                [&](ProducerDriver& driver) { set_rate(world, driver, world.scenario().timeline[entry].rate); });
  return true;
}

bool join(World& world, std::size_t index) {
  const Entry& entry = world.scenario().timeline[index];
  EntryState& state = world.timeline.entries[index];
  state.hosts.clear();  // it strikes those who join, not those who are there
  for (const Target& target : entry.targets) join_group(world, entry, target, state);
  return true;
}

bool leave(World& world, std::size_t entry) {
  bool anybody = false;
  each_member(world, entry,
              [&](const ConsumerDriver& driver) { anybody |= leave_group(world, world.hosts[driver.host]); });
  if (!anybody) world.timeline.entries[entry].got = "not running";
  return true;
}

bool send(World& world, std::size_t index) {
  const SendSpec& what = world.scenario().timeline[index].send;
  std::int64_t senders = 0;
  bool known = true;
  each_producer(world, index, [&](const ProducerDriver& driver) {
    ++senders;
    known = known && has_sent(driver, what);
  });
  if (!known) {
    fail_entry(world, index, "the producer has not sent this record yet");
    return false;
  }
  EntryState& state = world.timeline.entries[index];
  const std::int64_t around = what.commits ? 2 : 0;  // calls that begin and end their transaction
  state.unanswered += (records_of(what) + around) * senders;
  each_producer(world, index, [&](ProducerDriver& driver) { send_records(world, driver, what, index); });
  return !what.wait || state.unanswered == 0;
}

bool call_producers(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  const Verb call = world.scenario().timeline[index].verb;
  each_producer(world, index, [&](const ProducerDriver&) { ++state.unanswered; });
  each_producer(world, index, [&](ProducerDriver& driver) { ask_producer(world, driver, call, index); });
  return state.unanswered == 0;
}

bool commit(World& world, std::size_t index) {
  call(world, index);
  return call_producers(world, index);
}

bool call(World& world, std::size_t index) {
  EntryState& state = world.timeline.entries[index];
  const bool async = world.scenario().timeline[index].call.async;
  each_member(world, index, [&](const ConsumerDriver&) {
    ++state.unanswered;
    state.unmade += async ? 1 : 0;
  });
  each_member(world, index, [&](ConsumerDriver& driver) { call_member(world, driver, index); });
  return state.unanswered == 0;
}

}  // namespace strikes

namespace undoes {

void slow(World& world, std::size_t entry, const Over& over) {
  each_uncovered(world, entry, over, [&world](HostIndex host, const Entry* below) {
    if (ConsumerDriver* driver = consumer_driver(world, host))
      set_process(*driver, distribution_of(below == nullptr ? driver->member.process : below->process));
    const Distribution process = below == nullptr ? Distribution{} : distribution_of(below->process);
    queues::set_process(world, host, below == nullptr ? nullptr : &process);
  });
}

void rate(World& world, std::size_t entry, const Over& over) {
  each_uncovered(world, entry, over, [&world](HostIndex host, const Entry* below) {
    if (ProducerDriver* driver = producer_driver(world, host))
      set_rate(world, *driver, below == nullptr ? world.scenario().producers[driver->spec].rate : below->rate);
  });
}

}  // namespace undoes

}  // namespace kafkasim::sim
