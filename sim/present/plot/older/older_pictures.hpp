// Converts the results of releases that wrote no series/pictures.json. It reads their page.json.
#pragma once

#include "sim/present/plot/run_data.hpp"

namespace kafkasim::sim {

/// The run's series/pictures.json, or the same format from older data. That data has no keys, deliveries or listeners.
JsonValue stored_pictures(const RunData& run);

}  // namespace kafkasim::sim
