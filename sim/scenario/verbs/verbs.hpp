// The table that maps the name of each timeline verb to the function that reads an entry with that verb.
// sim/scenario/model/verb_definition.hpp describes the verbs themselves.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct Context;
struct Field;
class SectionReader;

/// The input of a verb's read() function.
struct ActionReader {
  Context& context;
  const SectionReader& section;  // all keys of the entry
  const Field& head;             // the verb's key and its value
  const std::vector<GroupSpec>& groups;
  Entry& entry;
};

struct VerbReader {
  const Verb* verb;
  /// Gives the entry a new action of this verb, and reads the action's parameters if `in` is not null.
  void (*create)(Entry& entry, ActionReader* in);
};

/// One row for each verb, in the order of kAllVerbs.
std::span<const VerbReader> verb_readers();

/// Returns null if no modelled verb has this name.
const VerbReader* find_verb(std::string_view name);

}  // namespace kafkasim::sim
