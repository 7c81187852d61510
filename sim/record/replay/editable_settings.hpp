// Lists the settings that a user can change in a live report before running the scenario again.
#pragma once

namespace kafkasim::sim {
struct Scenario;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

/// Writes the key `switches`: the path of each setting as --set takes it, and its value in this run.
void write_editable_settings(JsonWriter& json, const Scenario& scenario);

}  // namespace kafkasim::sim::page
