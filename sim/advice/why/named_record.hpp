// Finds the record that a user names, and whether that record was lost.
#pragma once

#include <optional>
#include <string>

#include "sim/api/load.hpp"
#include "sim/record/recorder/trail/trail.hpp"

namespace kafkasim::sim {

/// Resolves a producer with a record number, "checkout#4711", or a partition with an offset, "orders-0@42". The second
/// form needs a run, and gives nothing if no record was ever stored at that offset. Throws OutputError for any other
/// text.
std::optional<RecordName> record_named(const ScenarioPtr& scenario, const std::string& text);

/// Runs the scenario, and returns whether the record was acknowledged and then lost.
bool was_lost(const ScenarioPtr& scenario, const RecordName& record);

}  // namespace kafkasim::sim
