// The rows of the summary that show which client writes and reads which schema version.
#pragma once

#include <vector>

#include "sim/present/terminal/metric_rows.hpp"

namespace kafkasim::sim {

/// Appends the rows of a producer or a group under `subject`. They summarize the key events of all its processes, so a
/// client that does not use the schema registry gets none.
void add_schema_rows(const std::vector<Result>& variants, const std::string& client, const Message& subject,
                     std::vector<MetricRow>& rows);

}  // namespace kafkasim::sim
