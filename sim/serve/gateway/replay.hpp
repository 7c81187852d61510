// Connects a scenario with a journal.
#pragma once

#include <memory>
#include <set>

#include "core/protocol/record_key.hpp"
#include "sim/run/history/deliveries/outside_groups.hpp"
#include "sim/serve/gateway/names.hpp"
#include "sim/serve/wire/journal.hpp"

namespace kafkasim::sim {
struct Scenario;
}

namespace kafkasim::sim::wire {

class Outlet;

/// What a run knows only at its end, and its replay from the start.
struct Hindsight {
  AddedNames names;
  std::set<KeyHash> repeated;  // see RecordLedger::wrong_guesses()
  IdMap<GroupId, OutsideOutline> groups;
};

/// A served run, from which each simulation makes the same run again.
struct Replay {
  std::shared_ptr<const Journal> journal;
  Hindsight hindsight;
};

/// Returns the scenario with the journal as its applications. The outlet must outlive its simulations.
std::shared_ptr<const Scenario> with_journal(const Scenario& scenario, Replay replay, Outlet* outlet = nullptr);

/// Runs the journal once, without observers, for its hindsight.
Replay prepare_replay(const Scenario& scenario, std::shared_ptr<const Journal> journal);

}  // namespace kafkasim::sim::wire
