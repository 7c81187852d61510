// Escapes user-supplied text for CSV files.
#pragma once

#include <string>
#include <string_view>

namespace kafkasim::sim {

/// Returns `text` as one field, quoted if necessary. Control characters are escaped. Text that a spreadsheet would read
/// as a formula gets a leading apostrophe.
std::string csv_field(std::string_view text);

/// Removes the apostrophe that csv_field() added. `field` must already be unquoted.
std::string csv_text(std::string field);

}  // namespace kafkasim::sim
