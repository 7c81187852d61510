// What each verb of the timeline does, and how it is undone. Called with the entry's index; what its targets mean now
// stands in its state.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// Each machine that the entry struck.
template <class Action>
void each_struck(World& world, std::size_t entry, Action&& action) {
  const std::vector<HostIndex> hosts = world.timeline.entries[entry].hosts;  // an action may end entries
  for (const HostIndex host : hosts) action(world.hosts[host]);
}

/// True: done. False: it goes on (a wait, a send, a shutdown).
namespace strikes {

bool crash(World& world, std::size_t entry);
bool power_loss(World& world, std::size_t entry);
bool shutdown(World& world, std::size_t entry);
bool start(World& world, std::size_t entry);
bool restart(World& world, std::size_t entry);
bool freeze(World& world, std::size_t entry);
bool thaw(World& world, std::size_t entry);

bool partition(World& world, std::size_t entry);
bool isolate(World& world, std::size_t entry);
bool cut(World& world, std::size_t entry);
bool degrade(World& world, std::size_t entry);
bool catch_messages(World& world, std::size_t entry);  // hold, drop
bool heal(World& world, std::size_t entry);
bool undo(World& world, std::size_t entry);  // release too

bool disk(World& world, std::size_t entry);
bool clock(World& world, std::size_t entry);
bool lose_data(World& world, std::size_t entry);

bool slow(World& world, std::size_t entry);
bool sleep(World& world, std::size_t entry);
bool rate(World& world, std::size_t entry);
bool join(World& world, std::size_t index);
bool leave(World& world, std::size_t entry);
bool send(World& world, std::size_t index);            // resend too
bool call_producers(World& world, std::size_t index);  // flush, and the calls of transactions
bool commit(World& world, std::size_t index);
bool call(World& world, std::size_t index);  // poll, seek, commit of members
bool ask_controller(World& world, std::size_t entry);
bool fence(World& world, std::size_t entry);
bool abort_transaction(World& world, std::size_t entry);

bool wait(World& world, std::size_t entry);
bool expect(World& world, std::size_t entry);

}  // namespace strikes

/// These faults are over, and no longer in force. What others have put on the same machines stays.
namespace undoes {

using Over = std::vector<FaultOn>;

void stop(World& world, std::size_t entry, const Over& over);  // crash, power_loss, shutdown
void freeze(World& world, std::size_t entry, const Over& over);
void link(World& world, std::size_t entry, const Over& over);
void disk(World& world, std::size_t entry, const Over& over);
void clock(World& world, std::size_t entry, const Over& over);
void slow(World& world, std::size_t entry, const Over& over);
void rate(World& world, std::size_t entry, const Over& over);

}  // namespace undoes

}  // namespace kafkasim::sim
