// What a run was set up with, as far as it is modelled: whoever compares two runs sees what differs.
#pragma once

namespace kafkasim::sim {
struct World;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

/// Key `settings`.
void write_settings(JsonWriter& json, const World& world);

}  // namespace kafkasim::sim::page
