// Describes one key of a scenario file. sim/scenario/schema/option_table.hpp has the table of all keys.
#pragma once

#include <cstdint>
#include <limits>
#include <string_view>

namespace kafkasim::sim {

/// The type of a key's value.
enum class ValueKind : std::uint8_t {
  text,
  boolean,
  count,  // a whole number
  duration,
  added_duration,  // with a sign, such as +0.5ms
  draw,            // a duration or LOW..HIGH
  size,
  bandwidth,
  throughput,
  share,  // 5%, 1/3: an exact ratio from 0 to 1
  duration_distribution,
  offset_distribution,  // signed durations
  size_distribution,
  rate,
  key_model,
  partition_choice,
  words,    // one of the values in Option::words
  name,     // of a topic, client, id
  names,    // one name or a list
  targets,  // one target or a list
  condition,
  lines,      // of an expectation: one or a list
  section,    // a map with the keys below `path`
  named,      // a map from the user's names (or numbers) to sections
  entries,    // a list of sections
  config,     // Kafka's settings of the section that Option::words names
  free_form,  // read by its own reader; Option::words shows the form
};

/// What a key describes. `review --fix` changes only the design.
enum class KeyRole : std::uint8_t { design, load };

/// What a scale model of `review` does with a key. One record of such a model stands for k records.
enum class ScaleRule : std::uint8_t {
  prevents,    // a design with this key runs at full size; a new key is safe with this default
  same,        // the value stays, and the keys below it have their own rules
  ignored,     // the key and all below it do not change a run
  divided,     // a rate or a number of records, which is divided by k
  multiplied,  // a size or a time of one record, which is multiplied by k
};

/// One key. The parts of a path are separated by `/`, because keys contain dots. `*` stands for a name that the user
/// chose. `timeline/*/VERB` is a verb, and `timeline/*/VERB/PARAMETER` is another key of an entry with that verb.
struct Option {
  std::string_view path;
  ValueKind kind = ValueKind::text;
  std::string_view fallback{};  // the default, as a scenario would write it
  std::string_view doc{};
  std::string_view example{};  // a YAML value; for a verb, a whole timeline entry
  std::string_view words{};    // values separated by blanks; the section of `config`; the form of `free_form`
  std::int64_t low = 0;        // the smallest valid number (durations in ns, sizes in bytes)
  std::int64_t high = std::numeric_limits<std::int64_t>::max();
  bool modelled = true;  // false: the key is known, and using it is an error
  KeyRole role = KeyRole::design;
  ScaleRule scaling = ScaleRule::prevents;  // option_table() takes it from scale_rules.cpp

  std::string_view key() const { return path.substr(path.rfind('/') + 1); }
};

}  // namespace kafkasim::sim
