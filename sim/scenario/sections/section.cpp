#include "sim/scenario/sections/section.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/other_words.hpp"
#include "sim/scenario/literals/spec_parser.hpp"
#include "sim/scenario/schema/key_search.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"
#include "sim/scenario/yaml/private_values.hpp"

#include <algorithm>
#include <utility>

namespace kafkasim::sim {

namespace {

/// How many brackets are open at the end of `text`.
int open_brackets(std::string_view text) {
  int open = 0;
  for (const char c : text) open += (c == '(' || c == '[') ? 1 : (c == ')' || c == ']') ? -1 : 0;
  return open;
}

/// Of a value that a comma can have cut short.
int open_brackets(const Node& node) { return node.is_text() && node.in_brackets ? open_brackets(node.text) : 0; }

/// As an example of how to write it: "{ acks: all }".
std::string in_map(std::string_view key, const Node& value) {
  return "{ " + std::string(key) + ": " + (value.is_text() ? value.text : "...") + " }";
}

/// How to write a key that belongs to a deeper level: "; write producers: { NAME: { rate: ... } }". It may be empty.
std::string deeper_place(const Field& field, const Option& sibling) {
  const std::string_view parent = sibling.path.substr(0, sibling.path.size() - sibling.key().size());
  const std::string pattern = pattern_for_word(parent, field.key);
  if (pattern.empty()) return {};
  std::string text = "; write ", closing;
  for (const char c : pattern.substr(parent.size())) {
    text += c == '/' ? ": { " : c == '*' ? "NAME" : std::string(1, c);
    if (c == '/') closing += " }";
  }
  return text + ": ..." + closing;
}

/// Names the verbs that have this key, if they are few.
std::string verbs_with_key(const std::string& key) {
  constexpr std::size_t kMostVerbs = 4;
  std::vector<std::string> verbs;
  for (const Option* verb : options_below("timeline/*"))
    if (const Option* parameter = find_option(std::string{verb->path} + "/" + key);
        parameter != nullptr && parameter->modelled)
      verbs.push_back(in_quotes(verb->key()));
  return verbs.empty() || verbs.size() > kMostVerbs ? "" : "; it is a key of " + joined(verbs, ", ");
}

/// Where a key belongs that is unknown here; empty: nobody knows.
std::string right_place(const Node& map, const Field& field, const std::vector<const Option*>& allowed) {
  for (const Option* option : allowed) {
    const std::string key{option->key()};
    const auto section = config_section(*option);
    const std::string move = map.find(key) == nullptr ? "" : "; move it into " + in_quotes(key);
    if (section && find_setting(*section, field.key) != nullptr && !move.empty()) return move;
    if (section && find_setting(*section, field.key) != nullptr)  // of others the value is nobody's business
      return "; it is a Kafka setting: write " + key + ": " +
             (is_modelled(*section, field.key) ? in_map(field.key, field.value) : "{ " + field.key + ": ... }");
    if (field.key.size() < key.size() && key.starts_with(field.key + ".") && field.value.is_map())
      return "; write the dotted name as one key: " + key;
    if (option->kind != ValueKind::section) continue;
    const std::string inner = field.key.starts_with(key + ".") ? field.key.substr(key.size() + 1) : field.key;
    const Option* below = find_option(std::string{option->path} + "/" + inner);
    if (below != nullptr && below->modelled)
      return move.empty() ? "; write " + key + ": " + in_map(inner, field.value) : move + " as " + in_quotes(inner);
  }
  return {};
}

}  // namespace

bool cut_by_comma(Context& context, const Node& node) {
  if (!node.is_text() || !node.in_brackets || balanced(node.text)) return false;
  context.error(node.place,
                open_brackets(node) > 0
                    ? "a bracket is not closed in " + in_quotes(node.text) +
                          "; inside { } and [ ] a comma ends the value: quote it, or write it on a line of its own"
                    : "the brackets in " + in_quotes(node.text) + " do not match");
  return true;
}

std::vector<const Node*> sound_items(Context& context, const Node& list) {
  std::vector<const Node*> items;
  int open = 0;
  for (const Node& item : list.items) {
    if (open > 0) {
      open += open_brackets(item);
      continue;
    }
    if (cut_by_comma(context, item)) {
      open = std::max(0, open_brackets(item));
      continue;
    }
    if (item.kind == Node::Kind::nothing)
      context.error(item.place, "the item has no value");
    else
      items.push_back(&item);
  }
  return items;
}

SectionReader::SectionReader(Context& context, const Node& node, std::string_view pattern, std::string shown)
    : SectionReader(context, node, options_below(pattern), std::move(shown)) {}

SectionReader::SectionReader(Context& context, const Node& node, std::vector<const Option*> allowed, std::string shown)
    : context_{context}, node_{node}, allowed_{std::move(allowed)}, shown_{std::move(shown)} {
  if (node_.is_map()) {
    check_keys();
  } else {
    context_.error(node_.place, (shown_.empty() ? std::string("a scenario") : shown_) + " must be a map of keys, not " +
                                    std::string(kind_name(node_)));
  }
}

const Option* SectionReader::option(std::string_view key) const {
  const auto found = std::find_if(allowed_.begin(), allowed_.end(), [&](const Option* o) { return o->key() == key; });
  return found == allowed_.end() ? nullptr : *found;
}

void SectionReader::check_keys() {
  int open = 0;  // brackets open in a value that a comma cut short: what follows are its pieces, not keys
  for (const Field& field : node_.fields) {
    if (open > 0) {
      open += open_brackets(field.key);
      unusable_.insert(field.key);
      continue;
    }
    const Option* known = option(field.key);
    if (known == nullptr) {
      unknown_key(field);
      unusable_.insert(field.key);
    } else if (!known->modelled) {
      context_.error(field.place, not_modelled(in_quotes(field.key)));
      unusable_.insert(field.key);
    } else if (field.value.kind == Node::Kind::nothing) {
      context_.error(field.place, in_quotes(field.key) + " has no value" +
                                      (known->kind == ValueKind::section ? "; remove it to use the defaults" : ""));
      unusable_.insert(field.key);
    } else if (cut_by_comma(context_, field.value)) {
      unusable_.insert(field.key);
    }
    open = std::max(0, open_brackets(field.value));
  }
}

void SectionReader::unknown_key(const Field& field) const {
  std::vector<std::string> names;
  for (const Option* known : allowed_)
    if (known->modelled) names.emplace_back(known->key());
  const std::string where = shown_.empty() ? "" : " under " + shown_;
  if (field.value.kind == Node::Kind::nothing && !nearest(field.key, names)) {
    context_.error(field.place, in_quotes(redacted_text(field.key)) + " has no value and is not a known key" + where +
                                    "; write KEY: VALUE (inside { } a comma ends a value)");
    return;
  }
  const bool has_other_name = name_for_other_word(field.key, names).has_value();
  std::string elsewhere = has_other_name ? "" : right_place(node_, field, allowed_);
  if (elsewhere.empty() && !has_other_name && !nearest(field.key, names) && !allowed_.empty())
    elsewhere =
        allowed_.front()->words == "common" ? verbs_with_key(field.key) : deeper_place(field, *allowed_.front());
  context_.error(field.place, "unknown key " + in_quotes(field.key) + where +
                                  (elsewhere.empty() ? hint(field.key, names) : elsewhere));
}

const Field* SectionReader::field(std::string_view key) const {
  if (!node_.is_map() || unusable_.contains(std::string(key))) return nullptr;
  return node_.find_field(key);
}

void SectionReader::error(std::string_view key, std::string message) const {
  const Field* found = node_.is_map() ? node_.find_field(key) : nullptr;
  context_.error(found == nullptr ? node_.place : found->place, std::move(message));
}

const Node* SectionReader::text(std::string_view key) const {
  const Field* found = field(key);
  if (found == nullptr) return nullptr;
  if (found->value.is_text()) return &found->value;
  context_.error(found->value.place,
                 in_quotes(key) + " must be a single value, not " + std::string(kind_name(found->value)));
  return nullptr;
}

const Node* SectionReader::map(std::string_view key) const {
  const Field* found = field(key);
  if (found == nullptr) return nullptr;
  if (found->value.is_map()) return &found->value;
  context_.error(found->value.place,
                 in_quotes(key) + " must be a map of keys, not " + std::string(kind_name(found->value)));
  return nullptr;
}

}  // namespace kafkasim::sim
