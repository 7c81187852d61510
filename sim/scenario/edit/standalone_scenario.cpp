#include "sim/scenario/edit/standalone_scenario.hpp"

#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {
namespace {

// A check with a time or an id becomes a note, because other entries and the end of the run can depend on it.
void remove_timeline_checks(Node& timeline) {
  std::erase_if(timeline.items,
                [](const Node& entry) { return entry.fields.size() == 1 && entry.find("expect") != nullptr; });
  for (Node& entry : timeline.items) {
    if (entry.find("expect") == nullptr) continue;
    erase_field(entry, "expect");
    set_field(entry, "note", scalar_node("the original scenario has a check here"));
  }
}

}  // namespace

std::string standalone_scenario(const Scenario& scenario, const std::string& text, const Overrides& overrides,
                                const std::string& name) {
  Node root = tree_of_run(scenario, text, overrides, {});
  set_field(root, "name", scalar_node(name));
  erase_field(root, "step");
  erase_field(root, "labels");
  Node* timeline = root.find("timeline");
  if (timeline == nullptr) return scenario_text(root);
  remove_timeline_checks(*timeline);
  const std::string with_outcomes = scenario_text(root);
  for (Node& entry : timeline->items) erase_field(entry, "gets");
  const std::string without_outcomes = scenario_text(root);
  // The reader accepts some invalid admin requests only if `gets` names their error.
  return load_scenario(scenario.file, without_outcomes).scenarios.empty() ? with_outcomes : without_outcomes;
}

}  // namespace kafkasim::sim
