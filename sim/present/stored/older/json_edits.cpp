#include "sim/present/stored/older/json_edits.hpp"

#include <algorithm>
#include <utility>

#include "sim/common/util/json_writer.hpp"

namespace kafkasim::sim::older {

Json parse(std::string_view text) {
  constexpr int kMaxNesting = 64;  // the library copies and writes a document recursively
  Json json = Json::parse(
      text.begin(), text.end(), [](int depth, Json::parse_event_t, Json&) { return depth <= kMaxNesting; }, false);
  return json.is_discarded() ? Json{} : json;
}

Json string_of(std::string_view text) { return parse(json_string(text)); }

JsonValue view_of(const Json& json) { return JsonValue::parse(json.dump()); }

const Json& member(const Json& json, const std::string& key) {
  static const Json kAbsent;
  const auto found = json.find(key);
  return found == json.end() ? kAbsent : *found;
}

const Json& at(const Json& json, std::string_view path) {
  const std::size_t slash = path.find('/');
  const std::string key{path.substr(0, slash)};
  const Json& inner = member(json, key);
  return slash == std::string_view::npos ? inner : at(inner, path.substr(slash + 1));
}

std::string text_at(const Json& json, std::string_view path) {
  const Json& value = at(json, path);
  return value.is_string() ? value.get<std::string>() : "";
}

void each_at(Json& json, std::string_view path, const std::function<void(Json&)>& change) {
  if (path.empty()) return change(json);
  if (!json.is_structured()) return;
  const std::string key{path.substr(0, path.find('/'))};
  path.remove_prefix(std::min(path.size(), key.size() + 1));
  if (key == "*") {
    for (Json& inner : json) each_at(inner, path, change);
  } else if (json.contains(key)) {
    each_at(json[key], path, change);
  }
}

void change_texts(Json& json, const TextChange& change) {
  if (json.is_string()) json = change(json.get<std::string>());
  if (!json.is_structured()) return;
  for (Json& inner : json) change_texts(inner, change);
  if (!json.is_object()) return;
  Json::object_t members = std::exchange(json.get_ref<Json::object_t&>(), {});
  for (auto& [key, value] : members) json.emplace(change(key), std::move(value));
}

}  // namespace kafkasim::sim::older
