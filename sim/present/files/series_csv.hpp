// Writes the table of series as the CSV files of the folder series/.
#pragma once

#include <map>
#include <string>

namespace kafkasim::sim {

struct SeriesTable;

/// The last column of a focused run. It is 1 in the rows whose interval has omitted load. No client has such a name.
inline constexpr const char* kLeftOutColumn = "load left out (--focus)";

/// The content of each file by its name: one for each SeriesKind, and extremes.csv.
std::map<std::string, std::string> series_csv(const SeriesTable& table);

}  // namespace kafkasim::sim
