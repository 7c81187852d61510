// The states of the machines, the links and the control plane over time, as the facts of a finished run give them.
#pragma once

namespace kafkasim::sim {
struct Facts;
class JsonWriter;
class View;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

/// Writes the keys `machines`, `cuts` and `fenced`.
void write_machine_states(JsonWriter& json, const View& view, const Facts& facts);

/// Writes the key `states` of `control`.
void write_controller_states(JsonWriter& json, const View& view, const Facts& facts);

}  // namespace kafkasim::sim::page
