// The verbs of the timeline, one row each: how an entry is read and described. sim/run/timeline/verb_actions.hpp
// applies it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

struct Context;
struct Field;
class SectionReader;

/// An entry that is being read: `head` is its verb, `section` what stands beside it.
struct ActionReader {
  Context& context;
  const SectionReader& section;
  const Field& head;
  const std::vector<GroupSpec>& groups;
  Entry& entry;
};

/// What `heal` and the end of the traffic put right: links, disks.
enum class Part : std::uint8_t { none, links, disks };

/// In the story: "crashes", "crash", and of its end "goes on", "go on"; "" = told by what follows, or in its own way.
struct VerbWords {
  const char* one = "";
  const char* several = "";
  const char* end = "";
  const char* end_several = "";
};

struct VerbRow {
  Verb verb;
  std::string_view name;        // in scenario files
  void (*read)(ActionReader&);  // null: there is nothing but targets and `for`
  bool undoable;
  /// Why the run must keep records that everybody has passed (see sim/run/simulation/gc_roots.hpp). Null: it need not.
  std::string (*keeps)(const Entry&, const Scenario&);
  int weight;  // in the story: what is heavier stays when there is no room for all
  VerbWords words{};
  Part part = Part::none;
  bool fault = false;  // marked in plots
};

/// In the order in which messages list them.
std::span<const VerbRow> verb_rows();
const VerbRow& row_of(Verb verb);

}  // namespace kafkasim::sim
