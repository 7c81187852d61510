#include "sim/scenario/change/key_path.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/setting_path.hpp"

namespace kafkasim::sim {
namespace {

// The top-level key of each KeyOwner::Kind.
constexpr std::array<std::string_view, 10> kOwnerKeys = {"",          "cluster",   "registry",  "mirror", "topics",
                                                         "producers", "consumers", "pipelines", "queues", "timeline"};

std::string_view top_level_key(KeyOwner::Kind kind) { return kOwnerKeys.at(static_cast<std::size_t>(kind)); }

bool has_name(KeyOwner::Kind kind) { return kind >= KeyOwner::Kind::topic; }

// The text before the first dot, and the text after it.
std::pair<std::string_view, std::string_view> split_first_word(std::string_view text) {
  const std::size_t dot = text.find('.');
  if (dot == std::string_view::npos) return {text, {}};
  return {text.substr(0, dot), text.substr(dot + 1)};
}

// The keys of the table can contain dots too, so each one that begins `key` is tried.
const Option* option_inside(std::string_view parent, std::string_view key) {
  for (const Option* option : options_below(parent)) {
    const std::string_view own = option->key();
    if (key == own) return option;
    if (!key.starts_with(own) || key[own.size()] != '.') continue;
    if (const Option* inner = option_inside(option->path, key.substr(own.size() + 1))) return inner;
  }
  return nullptr;
}

// Only the name of a topic can contain dots. It ends where a setting or a key of a topic follows.
std::size_t topic_name_length(std::string_view path, std::string_view name_and_key) {
  if (const std::optional<SettingPath> parts = setting_path(path)) return parts->name.size();
  for (std::size_t dot = name_and_key.find('.'); dot != std::string_view::npos; dot = name_and_key.find('.', dot + 1))
    if (option_inside("topics/*", name_and_key.substr(dot + 1)) != nullptr) return dot;
  return name_and_key.size();
}

KeyPath split_path(std::string_view text) {
  const auto [top, rest] = split_first_word(text);
  const auto known = std::ranges::find(kOwnerKeys, top);
  if (known == kOwnerKeys.end() || rest.empty()) return {{}, text};
  const auto kind = static_cast<KeyOwner::Kind>(known - kOwnerKeys.begin());
  if (!has_name(kind)) return {{kind}, rest};
  const std::size_t length =
      kind == KeyOwner::Kind::topic ? topic_name_length(text, rest) : split_first_word(rest).first.size();
  return {{kind, std::string{rest.substr(0, length)}}, rest.substr(std::min(length + 1, rest.size()))};
}

}  // namespace

KeyPath::KeyPath(KeyOwner owner, std::string_view key) : owner_{std::move(owner)}, key_{key} {
  for (const std::string_view part : {top_level_key(owner_.kind), std::string_view{owner_.name}, key})
    if (!part.empty()) text_.append(text_.empty() ? "" : ".").append(part);
  if (const std::optional<SettingPath> parts = setting_path(text_)) {
    setting_ = parts->setting;
    section_ = parts->section;
  }
}

KeyPath KeyPath::parse(std::string_view text) {
  KeyPath path = split_path(text);
  // A path with an empty word, such as "topics..partitions", stays in one piece.
  return path.text() == text ? path : KeyPath{{}, text};
}

const Option* KeyPath::option() const {
  return option_inside(std::string{top_level_key(owner_.kind)} + (has_name(owner_.kind) ? "/*" : ""), key_);
}

bool KeyPath::is_below(std::string_view map) const {
  return key_.size() > map.size() && key_.starts_with(map) && key_[map.size()] == '.';
}

bool KeyPath::ends_with_words(std::string_view words) const {
  return text_ == words || (text_.ends_with(words) && text_[text_.size() - words.size() - 1] == '.');
}

KeyPath path_of_setting(KeyOwner owner, std::string_view setting) {
  return {std::move(owner), "config." + std::string{setting}};
}

}  // namespace kafkasim::sim
