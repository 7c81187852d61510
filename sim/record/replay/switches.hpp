// What a reader of the page may change before he runs it again.
#pragma once

namespace kafkasim::sim {
struct Scenario;
class JsonWriter;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

/// Key `switches`: paths as --set takes them, with their values in this run.
void write_switches(JsonWriter& json, const Scenario& scenario);

}  // namespace kafkasim::sim::page
