#include "sim/scenario/yaml/invalid_definitions.hpp"

#include <algorithm>
#include <tuple>

#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {
namespace {

class ErrorPlaces {
 public:
  explicit ErrorPlaces(const std::vector<Diagnostic>& diagnostics) {
    for (const Diagnostic& diagnostic : diagnostics)
      if (diagnostic.severity == Diagnostic::Severity::error)
        places_.emplace(diagnostic.place.file, diagnostic.place.line, diagnostic.place.column);
  }

  bool at(const Place& place) const { return places_.contains({place.file, place.line, place.column}); }
  bool within(const Field& field) const { return at(field.place) || within(field.value); }
  bool within(const Node& node) const {
    return at(node.place) || std::ranges::any_of(node.fields, [this](const Field& field) { return within(field); }) ||
           std::ranges::any_of(node.items, [this](const Node& item) { return within(item); });
  }

 private:
  std::set<std::tuple<std::string, int, int>> places_;
};

}  // namespace

void InvalidDefinitions::add(const Node& root, const std::vector<Diagnostic>& diagnostics) {
  const ErrorPlaces errors{diagnostics};
  for (const Field& section : root.fields) {
    if (section.key == "expect" || section.key == "show" || section.key == "ask" || section.key == "challenge" ||
        !errors.within(section))
      continue;
    if (section.key == "cluster") names_.insert("broker");
    const bool defines_names = section.key != "cluster" && section.key != "variants";
    if (errors.at(section.place) || (section.key == "timeline") != section.value.is_list()) {
      if (errors.at(section.place) || errors.at(section.value.place)) add_below(section.value);
    } else if (defines_names) {
      for (const Field& definition : section.value.fields)
        if (errors.within(definition)) names_.insert(definition.key), add_below(definition.value);
      for (const Node& entry : section.value.items)
        if (errors.within(entry)) add_below(entry);
    }
  }
}

// A definition can also define other names: a pipeline names its group, and an entry has an id or creates a topic.
void InvalidDefinitions::add_below(const Node& node) {
  for (const Field& field : node.fields) {
    const bool defines = field.key == "id" || field.key == "group" || field.key == "create_topic" ||
                         field.key == "add_partitions" || field.key == "join";
    if (defines && field.value.is_text()) names_.insert(field.value.text);
    if (field.value.is_map()) names_.insert(field.key);
    add_below(field.value);
  }
  for (const Node& item : node.items) add_below(item);
}

bool InvalidDefinitions::covers(std::string_view word) const {
  return covers_everything_ || names_.contains(word) || names_.contains(word.substr(0, word.find_last_of("-/.")));
}

}  // namespace kafkasim::sim
