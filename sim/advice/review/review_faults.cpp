#include "sim/advice/review/review_faults.hpp"

#include <algorithm>
#include <cctype>
#include <iterator>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMaxOwnFaults = 100;

ReviewFault::Subject fault_subject(const std::string& word) {
  using enum ReviewFault::Subject;
  for (const auto& [name, subject] : {std::pair{"rack", rack}, {"member", member}, {"producer", producer}})
    if (word == name) return subject;
  INVARIANT(word == "leader", "a standard fault meets a known subject");
  return leader;
}

bool uses_placeholder(const Node& node, std::string_view word) {
  return node.text == word ||
         std::ranges::any_of(node.items, [&](const Node& item) { return uses_placeholder(item, word); }) ||
         std::ranges::any_of(node.fields, [&](const Field& field) { return uses_placeholder(field.value, word); });
}

std::vector<ReviewFault> read_standard_faults() {
  Diagnostics diagnostics;
  const Node root = parse_yaml("standard-faults.yml", standard_faults_text(), diagnostics);
  INVARIANT(!diagnostics.has_errors(), "the standard faults are valid YAML");
  std::vector<ReviewFault> faults{{ReviewFault::Kind::none, std::string{kNoFault}, "No fault", "", "no fault"}};
  for (const Field& field : root.fields) {
    const auto required = [&](const char* key) -> const Node& {
      const Node* value = field.value.find(key);
      INVARIANT(value != nullptr, "a standard fault has each required key");
      return *value;
    };
    ReviewFault fault{ReviewFault::Kind::standard, field.key, required("label").text, required("section").text,
                      required("short").text};
    fault.meets = fault_subject(required("meets").text);
    fault.after = fixed_time(field.value.find("after")).value_or(Duration{});
    if (const Node* needs = field.value.find("needs"))
      for (const Node& need : needs->items) fault.needs.push_back(need.text);
    fault.is_double = field.value.find("double") != nullptr;
    fault.backlog = fixed_time(field.value.find("backlog"));
    fault.tries_each_step = field.value.find("each_step") != nullptr;
    fault.timeline = required("timeline");
    fault.can_spare_topics = uses_placeholder(fault.timeline, "$leader") || uses_placeholder(fault.timeline, "$zone");
    faults.push_back(std::move(fault));
  }
  return faults;
}

// It stands after the other faults of the clients.
void add_bursts(const Node& bursts, std::vector<ReviewFault>& faults) {
  const auto next = std::ranges::find_if(faults, [](const auto& fault) { return fault.is_double; });
  ReviewFault fault{ReviewFault::Kind::standard, "burst", "The other peaks of the load", std::prev(next)->section,
                    "other peaks of the load"};
  fault.timeline = bursts;
  faults.insert(next, std::move(fault));
}

void add_own_fault(const Field& field, std::vector<ReviewFault>& faults, Diagnostics& diagnostics) {
  const std::string name = name_of_label(field.key);
  const auto known = std::ranges::find_if(faults, [&](const auto& fault) { return fault.name == name; });
  const bool is_standard = known != faults.end() && known->kind == ReviewFault::Kind::standard;
  if (field.value.kind == Node::Kind::nothing) {
    std::vector<std::string> names;
    for (const ReviewFault& fault : faults)
      if (fault.kind == ReviewFault::Kind::standard) names.push_back(fault.name);
    if (is_standard)
      known->is_removed = true;
    else
      diagnostics.error(field.place,
                        in_quotes(field.key) + " has no entries, and is no standard fault" + hint(field.key, names));
    return;
  }
  if (name.empty() || name == kOwnTimeline || (known != faults.end() && !is_standard))
    return diagnostics.error(field.place, "the label " + in_quotes(field.key) +
                                              " does not tell this fault from another row; choose other words");
  ReviewFault fault{ReviewFault::Kind::own, name, field.key, is_standard ? known->section : "Own", field.key};
  fault.place = field.place;
  fault.timeline.kind = Node::Kind::list;
  fault.timeline.items = field.value.is_map() ? std::vector{field.value} : field.value.items;
  const std::vector<Node>& entries = fault.timeline.items;
  if (entries.empty() || !std::ranges::all_of(entries, [](const Node& entry) { return entry.is_map(); }))
    return diagnostics.error(field.value.place,
                             "a fault is a list of timeline entries, such as [{ crash: broker 1, for: 20s }]");
  (is_standard ? *known : faults.emplace_back()) = std::move(fault);
}

}  // namespace

std::string name_of_label(std::string_view label) {
  std::string name;
  for (const char c : label) {
    const auto byte = static_cast<unsigned char>(c);
    if (std::isalnum(byte) != 0 || byte >= 0x80)
      name += static_cast<char>(std::tolower(byte));
    else if (!name.empty() && !name.ends_with('-'))
      name += '-';
  }
  if (name.ends_with('-')) name.pop_back();
  return name;
}

std::vector<ReviewFault> review_faults(const Node* own, const Node& bursts, bool has_own_timeline,
                                       Diagnostics& diagnostics) {
  static const std::vector<ReviewFault> kStandardFaults = read_standard_faults();
  std::vector<ReviewFault> faults = kStandardFaults;
  if (!bursts.items.empty()) add_bursts(bursts, faults);
  if (own != nullptr && !own->is_map())
    diagnostics.error(own->place,
                      "'faults' is a map from a label to timeline entries, such as "
                      "{ Broker 1 is down: [{ crash: broker 1, for: 20s }] }");
  else if (own != nullptr && own->fields.size() > kMaxOwnFaults)
    diagnostics.error(own->place, "a review can have at most " + std::to_string(kMaxOwnFaults) + " own faults");
  else if (own != nullptr)
    for (const Field& field : own->fields) add_own_fault(field, faults, diagnostics);
  if (has_own_timeline)
    faults.push_back({ReviewFault::Kind::own_timeline, std::string{kOwnTimeline}, "The scenario's own run", "Own",
                      "the scenario's own run"});
  return faults;
}

}  // namespace kafkasim::sim
