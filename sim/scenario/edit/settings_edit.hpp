// Writes changed settings into the text of a valid scenario. Only the lines of these settings change.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/scenario/change/overrides.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

/// Where a setting is written. A place that would not give the variant that value is replaced by the next one.
enum class EditScope : std::uint8_t {
  all_variants,
  own_variant,
  without_variants,  // the variant becomes the scenario, and the key `variants` becomes a comment
};

/// The text from which `scenario` was read with `overrides`, with these, the seed and `edits`
/// written into it. An invalid path throws OutputError.
std::string with_settings(const Scenario& scenario, const std::string& text, const Overrides& overrides,
                          const std::vector<Change>& edits, EditScope scope);

/// Turns the expectations, questions and other statements about a run into comments if they have one of these errors.
/// They can name a part that an edit has removed.
std::string without_invalid_statements(const std::string& text, const std::vector<Diagnostic>& findings);

}  // namespace kafkasim::sim
