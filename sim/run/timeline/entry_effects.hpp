// Records whether each run of a timeline entry changes anything. Nothing here alters the course of a simulation.
#pragma once

#include <cstddef>

namespace kafkasim::sim {

class View;
struct World;

/// Applies the entry's action like apply_action(), and updates `runs`, `idle_runs` and `miss` of its state.
bool apply_and_record(World& world, std::size_t index);
/// Call it just before the entry's fault ends. Later activity of its targets is no effect of that fault.
void close_miss(World& world, std::size_t index);
/// Call it before the settle phase repairs anything.
void record_traffic_end(World& world);

/// Whether the entry's `miss` holds. A fault on an idle process gets its effect when that process becomes active.
bool has_miss(const View& view, std::size_t index);
/// Whether the entry has run, and none of its runs has changed anything so far. The result of a call does not matter.
bool changed_nothing(const View& view, std::size_t index);

}  // namespace kafkasim::sim
