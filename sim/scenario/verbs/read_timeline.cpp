#include <algorithm>
#include <array>
#include <utility>

#include "sim/scenario/verbs/timeline_parts.hpp"
#include "sim/scenario/verbs/verbs.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

std::optional<Verb> verb_of(std::string_view key) {
  for (const VerbRow& row : verb_rows())
    if (row.name == key) return row.verb;
  return std::nullopt;
}

const Option* verb_option(std::string_view key) {
  const Option* option = find_option("timeline/*/" + std::string(key));
  return option != nullptr && is_verb(*option) ? option : nullptr;
}

bool is_parameter_of(std::string_view verb, std::string_view key) {
  return find_option("timeline/*/" + std::string(verb) + "/" + std::string(key)) != nullptr;
}

/// The verbs of an entry: keys that are verbs and not a parameter of another verb there (`partition` beside `send`).
std::vector<const Field*> verbs_in(const Node& node) {
  std::vector<const Field*> verbs;
  for (const Field& field : node.fields)
    if (verb_option(field.key) != nullptr) verbs.push_back(&field);
  std::vector<const Field*> heads;
  for (const Field* field : verbs) {
    const bool parameter = std::any_of(verbs.begin(), verbs.end(), [&](const Field* other) {
      return other != field && is_parameter_of(other->key, field->key);
    });
    if (!parameter) heads.push_back(field);
  }
  return heads;
}

std::vector<const Option*> allowed_keys(std::string_view verb) {
  std::vector<const Option*> allowed;
  for (const Option* option : options_below("timeline/*"))
    if (option->words == "common") allowed.push_back(option);
  allowed.push_back(find_option("timeline/*/" + std::string(verb)));
  for (const Option* option : options_below("timeline/*/" + std::string(verb))) allowed.push_back(option);
  return allowed;
}

void no_verb(Context& context, const Node& node) {
  std::vector<std::string> names;
  for (const VerbRow& row : verb_rows()) names.emplace_back(row.name);
  static constexpr std::pair<std::string_view, std::string_view> kMeant[] = {
      {"kill", "crash"},     {"stop", "shutdown"}, {"pause", "freeze"},   {"resume", "thaw"}, {"disconnect", "isolate"},
      {"produce", "send"},   {"consume", "poll"},  {"assert", "expect"},  {"await", "wait"},  {"until", "wait"},
      {"reconnect", "heal"}, {"lag", "degrade"},   {"reboot", "restart"}, {"fail", "crash"}};
  for (const Field& field : node.fields) {
    if (find_option("timeline/*/" + field.key) != nullptr) continue;
    std::optional<std::string> meant = nearest(field.key, names);
    for (const auto& [written, verb] : kMeant)
      if (written == field.key) meant = verb;
    const bool only = std::count_if(node.fields.begin(), node.fields.end(), [](const Field& other) {
                        return find_option("timeline/*/" + other.key) == nullptr;
                      }) == 1;
    if (!meant && (!only || field.value.kind == Node::Kind::nothing)) continue;
    context.error(field.place, "unknown verb " + in_quotes(field.key) +
                                   (meant ? "; did you mean " + in_quotes(*meant) + "?"
                                          : "; the verbs include crash, freeze, isolate, degrade, wait and expect"));
    return;
  }
  context.error(node.place, "an entry needs a verb, such as crash, freeze, cut, wait or expect");
}

/// The one verb of an entry; nullptr (and reported) when there is none, several, or one that is not modelled.
const Field* single_verb(Context& context, const Node& node, bool report) {
  const auto verbs = verbs_in(node);
  if (verbs.empty()) {
    if (report) no_verb(context, node);
    return nullptr;
  }
  if (verbs.size() > 1) {
    if (report)
      context.error(verbs[1]->place, "an entry must have only one verb; this one has " + in_quotes(verbs[0]->key) +
                                         " and " + in_quotes(verbs[1]->key));
    return nullptr;
  }
  const Option* option = verb_option(verbs[0]->key);
  if (option->modelled) return verbs[0];
  if (report) context.error(verbs[0]->place, not_modelled("verb " + in_quotes(verbs[0]->key)));
  return nullptr;
}

}  // namespace

void declare_entries(Context& context, const Node* node) {
  if (node == nullptr || !node->is_list()) return;
  for (const Node& item : node->items) {
    if (!item.is_map()) continue;
    const auto verbs = verbs_in(item);
    const auto verb = verbs.size() == 1 ? verb_of(verbs[0]->key) : std::nullopt;
    if (const Node* id = item.find("id"); id != nullptr && id->is_text()) {
      declare_name(context, id->text, "timeline entry", id->place);
      context.ids[id->text] = verb;
    }
    if (verb == Verb::create_topic || verb == Verb::add_partitions) declare_topics(context, item, *verbs[0], *verb);
    if (verb != Verb::join) continue;
    const Node& groups = verbs[0]->value;
    if (groups.is_text()) context.growing_groups.insert(groups.text);
    for (const Node& group : groups.items) context.growing_groups.insert(group.text);
  }
}

namespace {

void append_words(const Node& node, std::string& words) {
  if (node.is_text()) words.append(" ").append(node.text);
  for (const Node& item : node.items) append_words(item, words);
}

/// What an entry draws must not depend on the lines around it: it has an id, or goes by its verb and target, and only
/// entries that read alike are counted.
std::string luck_of(const Entry& entry, const Field& head, const std::vector<Entry>& above) {
  if (!entry.id.empty()) return entry.id;
  std::string words = head.key;
  append_words(head.value, words);
  const auto alike = std::count_if(above.begin(), above.end(), [&](const Entry& other) {
    return other.luck == words || other.luck.starts_with(words + " #");
  });
  return alike == 0 ? words : words + " #" + std::to_string(alike + 1);
}

void read_entry(Context& context, const Node& node, const std::vector<GroupSpec>& groups,
                std::vector<Entry>& timeline) {
  if (!node.is_map()) {
    context.error(node.place, "a timeline entry must be a map with one verb, not " + std::string(kind_name(node)));
    return;
  }
  const Field* head = single_verb(context, node, true);
  if (head == nullptr) return;
  Entry entry;
  entry.place = node.place;
  entry.verb = verb_of(head->key).value();
  const SectionReader section(context, node, allowed_keys(head->key), "'" + head->key + "'");
  section.read("id", entry.id);
  entry.luck = luck_of(entry, *head, timeline);
  read_when(context, section, entry.when);
  if (section.has(head->key)) {
    ActionReader in{context, section, *head, groups, entry};
    read_action(in);
  }
  timeline.push_back(std::move(entry));
}

}  // namespace

void read_timeline(Context& context, const Node* node, const std::vector<GroupSpec>& groups,
                   std::vector<Entry>& timeline) {
  if (node == nullptr) return;
  if (!node->is_list()) {
    context.error(node->place, "'timeline' must be a list of entries, each beginning with '- '");
    return;
  }
  for (const Node* item : sound_items(context, *node)) read_entry(context, *item, groups, timeline);
}

}  // namespace kafkasim::sim
