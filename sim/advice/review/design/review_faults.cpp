#include "sim/advice/review/design/review_faults.hpp"

#include <algorithm>
#include <cctype>
#include <iterator>
#include <utility>

#include "core/base/invariant.hpp"
#include "sim/scenario/edit/scenario_tree.hpp"
#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

ReviewFault::Subject parse_fault_subject(const std::string& word) {
  using enum ReviewFault::Subject;
  if (word == "rack") return rack;
  if (word == "member") return member;
  if (word == "producer") return producer;
  INVARIANT(word == "leader", "a standard fault meets a known subject");
  return leader;
}

ReviewFault::Need parse_fault_need(const std::string& word) {
  using enum ReviewFault::Need;
  if (word == "brokers") return brokers;
  if (word == "quorum") return quorum;
  if (word == "racks") return racks;
  if (word == "replicas") return replicas;
  if (word == "process") return process;
  if (word == "acks") return acks;
  INVARIANT(word == "rate", "a standard fault needs only known conditions");
  return rate;
}

bool uses_placeholder(const Node& node, std::string_view word) {
  return node.text == word ||
         std::ranges::any_of(node.items, [&](const Node& item) { return uses_placeholder(item, word); }) ||
         std::ranges::any_of(node.fields, [&](const Field& field) { return uses_placeholder(field.value, word); });
}

ReviewFault read_standard_fault(const std::string& name, const Node& keys) {
  constexpr std::string_view kKeysOfFault[] = {"label",   "section",   "short", "meets",  "after",
                                               "backlog", "each_step", "needs", "double", "timeline"};
  for (const Field& field : keys.fields)
    INVARIANT(std::ranges::contains(kKeysOfFault, field.key), "a standard fault has only known keys");
  const auto required = [&](const char* key) -> const Node& {
    const Node* value = keys.find(key);
    INVARIANT(value != nullptr, "a standard fault has each required key");
    return *value;
  };
  const auto is_true = [&](const char* key) {
    const Node* value = keys.find(key);
    return value != nullptr && value->text == "true";
  };
  ReviewFault fault{.kind = ReviewFault::Kind::standard,
                    .name = name,
                    .label = required("label").text,
                    .section = required("section").text,
                    .short_label = required("short").text,
                    .meets = parse_fault_subject(required("meets").text),
                    .after = fixed_time(keys.find("after")).value_or(Duration{}),
                    .backlog = fixed_time(keys.find("backlog")),
                    .timeline = required("timeline"),
                    .crashes_at_each_work_step = is_true("each_step"),
                    .is_double = is_true("double")};
  if (const Node* needs = keys.find("needs")) {
    INVARIANT(needs->kind == Node::Kind::list, "the needs of a standard fault are a list");
    for (const Node& need : needs->items) fault.needs.push_back(parse_fault_need(need.text));
  }
  fault.may_miss_topics = uses_placeholder(fault.timeline, "$leader") || uses_placeholder(fault.timeline, "$zone");
  return fault;
}

// The row without a fault, and then the faults of standard-faults.yml.
std::vector<ReviewFault> read_standard_faults() {
  Diagnostics diagnostics;
  const Node root = parse_yaml("standard-faults.yml", standard_faults_text(), diagnostics);
  INVARIANT(!diagnostics.has_errors(), "the standard faults are valid YAML");
  std::vector<ReviewFault> faults;
  faults.push_back({.kind = ReviewFault::Kind::none,
                    .name = std::string{kNoFault},
                    .label = "No fault",
                    .section = "",
                    .short_label = "no fault"});
  for (const Field& field : root.fields) faults.push_back(read_standard_fault(field.key, field.value));
  return faults;
}

// The double faults stand last. The row `burst` goes before them, at the end of the preceding section.
void add_burst_fault(const Node& bursts, std::vector<ReviewFault>& faults) {
  const auto first_double = std::ranges::find_if(faults, &ReviewFault::is_double);
  ReviewFault fault{.kind = ReviewFault::Kind::standard,
                    .name = "burst",
                    .label = "The other peaks of the load",
                    .section = std::prev(first_double)->section,
                    .short_label = "other peaks of the load",
                    .timeline = bursts};
  faults.insert(first_double, std::move(fault));
}

// `field` is an entry of `review.faults` with the value `null`.
void remove_standard_fault(const Field& field, std::vector<ReviewFault>& faults, Diagnostics& diagnostics) {
  const auto named = std::ranges::find(faults, name_of_label(field.key), &ReviewFault::name);
  if (named != faults.end() && named->kind == ReviewFault::Kind::standard) {
    named->is_removed = true;
    return;
  }
  std::vector<std::string> standard_names;
  for (const ReviewFault& fault : faults)
    if (fault.kind == ReviewFault::Kind::standard) standard_names.push_back(fault.name);
  diagnostics.error(field.place, in_quotes(field.key) + " has no entries, and is no standard fault" +
                                     hint(field.key, standard_names));
}

// An own fault is a list of timeline entries, or a single entry. Returns nothing for any other value.
std::optional<Node> timeline_of_own_fault(const Node& value) {
  Node timeline;
  timeline.kind = Node::Kind::list;
  timeline.items = value.is_map() ? std::vector{value} : value.items;
  if (timeline.items.empty() || !std::ranges::all_of(timeline.items, &Node::is_map)) return std::nullopt;
  return timeline;
}

// An own fault with the name of a standard fault replaces that fault. Any other own fault is appended.
void add_own_fault(const Field& field, std::vector<ReviewFault>& faults, Diagnostics& diagnostics) {
  const std::string& label = field.key;
  const std::string name = name_of_label(label);
  const auto named = std::ranges::find(faults, name, &ReviewFault::name);
  const bool replaces_standard = named != faults.end() && named->kind == ReviewFault::Kind::standard;
  const bool is_name_taken = name == kOwnTimeline || (named != faults.end() && !replaces_standard);
  if (name.empty() || is_name_taken)
    return diagnostics.error(field.place, "the label " + in_quotes(label) +
                                              " does not tell this fault from another row; choose other words");
  std::optional<Node> timeline = timeline_of_own_fault(field.value);
  if (!timeline)
    return diagnostics.error(field.value.place,
                             "a fault is a list of timeline entries, such as [{ crash: broker 1, for: 20s }]");
  ReviewFault fault{.kind = ReviewFault::Kind::own,
                    .name = name,
                    .label = label,
                    .section = replaces_standard ? named->section : "Own",
                    .short_label = label,
                    .timeline = std::move(*timeline),
                    .place = field.place};
  if (replaces_standard)
    *named = std::move(fault);
  else
    faults.push_back(std::move(fault));
}

void apply_own_faults(const Node& own_faults, std::vector<ReviewFault>& faults, Diagnostics& diagnostics) {
  constexpr std::size_t kMaxOwnFaults = 100;
  if (!own_faults.is_map())
    return diagnostics.error(own_faults.place,
                             "'faults' is a map from a label to timeline entries, such as "
                             "{ Broker 1 is down: [{ crash: broker 1, for: 20s }] }");
  if (own_faults.fields.size() > kMaxOwnFaults)
    return diagnostics.error(own_faults.place,
                             "a review can have at most " + std::to_string(kMaxOwnFaults) + " own faults");
  for (const Field& field : own_faults.fields) {
    if (field.value.kind == Node::Kind::nothing)
      remove_standard_fault(field, faults, diagnostics);
    else
      add_own_fault(field, faults, diagnostics);
  }
}

}  // namespace

std::string name_of_label(std::string_view label) {
  constexpr unsigned char kFirstNonAscii = 0x80;  // the bytes of other UTF-8 characters count as letters
  std::string name;
  for (const char c : label) {
    const auto byte = static_cast<unsigned char>(c);
    if (std::isalnum(byte) != 0 || byte >= kFirstNonAscii)
      name += static_cast<char>(std::tolower(byte));
    else if (!name.empty() && !name.ends_with('-'))
      name += '-';
  }
  if (name.ends_with('-')) name.pop_back();
  return name;
}

std::vector<ReviewFault> review_faults(const Node* own_faults, const Node& bursts, bool has_own_timeline,
                                       Diagnostics& diagnostics) {
  static const std::vector<ReviewFault> kStandardFaults = read_standard_faults();
  std::vector<ReviewFault> faults = kStandardFaults;
  if (!bursts.items.empty()) add_burst_fault(bursts, faults);
  if (own_faults != nullptr) apply_own_faults(*own_faults, faults, diagnostics);
  if (has_own_timeline)
    faults.push_back({.kind = ReviewFault::Kind::own_timeline,
                      .name = std::string{kOwnTimeline},
                      .label = "The scenario's own run",
                      .section = "Own",
                      .short_label = "the scenario's own run"});
  return faults;
}

}  // namespace kafkasim::sim
