// Redacts the values of unmodelled Kafka settings. These settings do not affect a run and may hold passwords
// (`sasl.jaas.config`), so only their names are ever shown or saved.
#pragma once

#include <string>
#include <string_view>

#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Whether a scenario key or a --set path ends with an unmodelled Kafka setting.
bool is_unmodelled_key(std::string_view key);

/// Removes the values of unmodelled settings from a tree. Returns whether it found any. `is_config` says that `node` is
/// itself a `config:` map.
bool redact_values(Node& node, bool is_config = false);

/// Whether the value of this key or path is private as a whole, because it may be an unmodelled or misspelled setting.
bool hides_value(std::string_view key);

/// Stores the source line in the diagnostic, without the values of unmodelled or unknown settings.
void attach_source_line(Diagnostic& diagnostic, std::string_view line);

/// Returns a line or a part of one without the values of unmodelled or unknown settings.
std::string redacted_text(std::string_view text);

/// Whether `text` contains an unmodelled setting with a value, even in a comment.
bool mentions_unmodelled(std::string_view text);

}  // namespace kafkasim::sim
