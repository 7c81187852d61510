// The one table of everything a scenario file may say: feeds the reader and its hints, `--set`, the JSON Schema and the
// tables of the documentation. Kafka's own settings are in core/protocol/settings.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/model/option.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// One way to name machines in a timeline entry. Capitals in `form` are placeholders.
struct TargetForm {
  std::string_view form;
  TargetKind kind;
  std::string_view doc;
  std::string_view example;
};

std::span<const TargetForm> target_forms();

/// All keys in the order in which the documentation shows them.
const std::vector<Option>& option_table();

/// The key of exactly this pattern, or nullptr.
const Option* find_option(std::string_view path);

/// The keys directly below a pattern (`topics/*`); "" = the top level. Those not modelled included.
std::vector<const Option*> options_below(std::string_view path);

/// Verbs of the timeline: `timeline/*/VERB`. Common keys (at, when, id, ...) are marked by words == "common".
bool is_verb(const Option& option);

/// "WHAT is not modelled (see docs/accuracy.md)": the one wording for whatever Kafka or the language has and this
/// lacks.
std::string not_modelled(const std::string& what);

/// JSON Schema (draft-07) of scenario files.
std::string schema();

}  // namespace kafkasim::sim
