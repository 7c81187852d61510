// Users' text in CSV files.
#pragma once

#include <string>
#include <string_view>

namespace kafkasim::sim {

/// One field, quoted if necessary. Control characters are written out. A text that a spreadsheet would take for a
/// formula gets a leading apostrophe.
std::string csv_field(std::string_view text);

/// Removes that apostrophe from a field that has been unquoted.
std::string csv_text(std::string field);

}  // namespace kafkasim::sim
