#include "sim/scenario/import/foreign.hpp"

#include <algorithm>

#include "sim/scenario/literals/number_text.hpp"
#include "sim/scenario/schema/setting_kinds.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostHints = 1'000;  // each costs a look at all names

// A setting that an unknown name is a slip of the keyboard away from. Others' own names only resemble some.
std::string meant(Section section, std::string_view name) {
  const auto near = nearest(name, setting_names(section));
  const bool slip =
      near && near->front() == name.front() && near->size() < name.size() + 3 && name.size() < near->size() + 3;
  return slip ? *near : "";
}

}  // namespace

void Foreign::leave(const std::string& written, const std::string& why, LeftOut kind) {
  LeftOutSettings& entry = left_out[{written, why}];
  entry.kind = kind;
  if (entry.places.empty() || entry.places.back() != place) entry.places.push_back(place);
}

std::optional<std::string> Foreign::accept(Section section, std::string_view name,
                                           const std::optional<std::string>& value, const std::string& written) {
  const auto out = [&](const std::string& why, LeftOut kind = LeftOut::matters) {
    leave(written, why, kind);
    return std::nullopt;
  };
  if (name.empty()) return out("", LeftOut::unknown);
  if (was_removed(name)) return out("", LeftOut::removed);
  const KafkaSetting* setting = find_setting(section, name);
  if (setting == nullptr && !is_of_a_listener(name)) {
    const std::string other = left_out.size() < kMostHints ? meant(section, name) : "";
    if (other.empty()) return out("", LeftOut::unknown);
    return out("not a " + std::string{section_name(section)} + " setting in Kafka 4.3; did you mean " +
               in_quotes(other) + "?");
  }
  if (name == "broker.rack") return out("set racks under cluster.racks");
  if (setting == nullptr || !is_modelled(section, name)) {
    const bool harmless = setting == nullptr || is_about_surroundings(name);
    return out(harmless ? "" : "not modelled", harmless ? LeftOut::surroundings : LeftOut::matters);
  }
  if (!value) return out("its value comes from a variable");
  const std::string text{trimmed(*value)};
  std::string problem = check_setting(*setting, text);
  if (problem.empty()) problem = unmodelled_value(section, name, text);
  if (!problem.empty()) return out(problem);
  return text;
}

void Foreign::take(Section section, std::string_view name, const std::optional<std::string>& value,
                   const std::string& written, ForeignSettings& settings) {
  const auto accepted = accept(section, name, value, written);
  if (!accepted) return;
  const auto [known, fresh] = settings.try_emplace(std::string{name}, *accepted);
  if (!fresh && known->second != *accepted) leave(written, "it is set twice; the first value is used");
}

void Foreign::take_all(Section section, const Node* map, ForeignSettings& settings) {
  if (map == nullptr) return;
  for (const Field& field : map->fields)
    if (field.value.is_text()) take(section, field.key, fill_shell_variables(field.value.text), field.key, settings);
}

const Node* find_below(const Node* node, std::initializer_list<std::string_view> path) {
  for (const std::string_view key : path) node = node == nullptr ? nullptr : node->find(key);
  return node;
}

std::string text_of(const Node* node) { return node != nullptr && node->is_text() ? node->text : ""; }

int count_of(std::string_view text, int most) {
  const auto number = read_integer(trimmed(text));
  return number.ok() && number.value > 0 && number.value <= most ? static_cast<int>(number.value) : 0;
}

}  // namespace kafkasim::sim
