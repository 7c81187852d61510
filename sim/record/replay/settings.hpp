// Writes the modelled settings of a run to page.json, so that the report can show how two runs differ.
#pragma once

namespace kafkasim::sim {
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

/// Writes the key `settings`.
void write_settings(JsonWriter& json, const World& world);

}  // namespace kafkasim::sim::page
