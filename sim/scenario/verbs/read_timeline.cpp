#include <algorithm>
#include <array>
#include <utility>

#include "sim/scenario/literals/other_words.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/verbs/timeline_parts.hpp"
#include "sim/scenario/verbs/verbs.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

const Option* verb_option(std::string_view key) {
  const Option* option = find_option("timeline/*/" + std::string(key));
  return option != nullptr && is_verb(*option) ? option : nullptr;
}

bool is_parameter_of(std::string_view verb, std::string_view key) {
  return find_option("timeline/*/" + std::string(verb) + "/" + std::string(key)) != nullptr;
}

/// The verbs of an entry: keys that are verbs and not a parameter of another verb there (`partition` beside `send`).
std::vector<const Field*> verbs_in(const Node& node) {
  std::vector<const Field*> keys;
  for (const Field& field : node.fields)
    if (verb_option(field.key) != nullptr) keys.push_back(&field);
  std::vector<const Field*> heads;
  for (const Field* field : keys) {
    const bool parameter = std::any_of(keys.begin(), keys.end(), [&](const Field* other) {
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
  for (const VerbReader& reader : verb_readers()) names.emplace_back(reader.verb->name);
  for (const Field& field : node.fields) {
    if (find_option("timeline/*/" + field.key) != nullptr) continue;
    std::optional<std::string> meant = name_for_other_word(field.key, names);
    if (const auto verb = name_for_other_word(field.value.text, names); verb && !meant) {
      context.error(field.place,
                    "unknown key " + in_quotes(field.key) + "; the verb is the key: write '" + *verb + ": TARGET'");
      return;
    }
    if (!meant) meant = nearest(field.key, names);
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

// The verb for a server that the user has called by a verb for clients, as in `pause: broker 1`.
std::optional<std::string> verb_for_server(const Node& node, const Field& head) {
  const std::string& target = head.value.text;
  if (!target.starts_with("broker ") && !target.starts_with("leader of ") && !target.starts_with("follower") &&
      !target.starts_with("controller "))
    return std::nullopt;
  if (target.find(' ') == std::string::npos) return std::nullopt;  // the name of a client
  std::vector<std::string> verbs, with_parameter;
  for (const VerbReader& reader : verb_readers()) {
    const std::string verb{reader.verb->name};
    if (verb == head.key) continue;
    verbs.push_back(verb);
    for (const Field& field : node.fields)
      if (field.key != "for" && is_parameter_of(verb, field.key)) with_parameter.push_back(verb);
  }
  const std::optional<std::string> fitting = name_for_other_word(head.key, with_parameter);
  return fitting ? fitting : name_for_other_word(head.key, verbs);
}

/// The one verb of an entry; nullptr (and reported) when there is none, several, or one that is not modelled.
const Field* single_verb(Context& context, const Node& node) {
  const auto keys = verbs_in(node);
  if (keys.empty()) {
    no_verb(context, node);
    return nullptr;
  }
  if (keys.size() > 1) {
    context.error(keys[1]->place, "an entry must have only one verb; this one has " + in_quotes(keys[0]->key) +
                                      " and " + in_quotes(keys[1]->key));
    return nullptr;
  }
  const Option* option = verb_option(keys[0]->key);
  if (option->modelled) return keys[0];
  context.error(keys[0]->place, not_modelled("verb " + in_quotes(keys[0]->key)));
  return nullptr;
}

}  // namespace

void declare_entries(Context& context, const Node* node) {
  if (node == nullptr || !node->is_list()) return;
  for (const Node& item : node->items) {
    if (!item.is_map()) continue;
    const auto keys = verbs_in(item);
    const VerbReader* reader = keys.size() == 1 ? find_verb(keys[0]->key) : nullptr;
    const Verb* verb = reader == nullptr ? nullptr : reader->verb;
    if (const Node* id = item.find("id"); id != nullptr && id->is_text()) {
      declare_name(context, id->text, "timeline entry", id->place);
      context.ids[id->text] = verb;
    }
    if (verb == nullptr) continue;
    if (verb->is<verbs::CreateTopic, verbs::AddPartitions>()) declare_topics(context, item, *keys[0], *verb);
    if (!verb->is<verbs::Join>()) continue;
    const Node& groups = keys[0]->value;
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
std::string stream_name_of(const Entry& entry, const Field& head, const std::vector<Entry>& above) {
  if (!entry.id.empty()) return entry.id;
  std::string words = head.key;
  append_words(head.value, words);
  const auto alike = std::count_if(above.begin(), above.end(), [&](const Entry& other) {
    return other.stream_name == words || other.stream_name.starts_with(words + " #");
  });
  return alike == 0 ? words : words + " #" + std::to_string(alike + 1);
}

void read_entry(Context& context, const Node& node, const std::vector<GroupSpec>& groups,
                std::vector<Entry>& timeline) {
  if (!node.is_map()) {
    context.error(node.place, "a timeline entry must be a map with one verb, not " + std::string(kind_name(node)));
    return;
  }
  const Field* head = single_verb(context, node);
  if (head == nullptr) return;
  if (const std::optional<std::string> verb = verb_for_server(node, *head)) {
    context.error(head->place, in_quotes(head->key) + " does not apply to " + in_quotes(head->value.text) +
                                   "; did you mean " + in_quotes(*verb) + "?");
    return;
  }
  Entry entry;
  entry.place = node.place;
  const VerbReader* reader = find_verb(head->key);
  INVARIANT(reader != nullptr, "every modelled verb of the option table has a reader");
  const SectionReader section(context, node, allowed_keys(head->key), "'" + head->key + "'");
  section.read("id", entry.id);
  entry.stream_name = stream_name_of(entry, *head, timeline);
  read_when(context, section, entry.when);
  if (section.has(head->key)) {
    ActionReader in{context, section, *head, groups, entry};
    read_action(in, *reader);
  } else {
    reader->create(entry, nullptr);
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
