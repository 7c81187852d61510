#include "sim/common/util/json_value.hpp"

#include <nlohmann/json.hpp>

#include "sim/common/util/json_writer.hpp"
#include "sim/common/util/utf8.hpp"

namespace kafkasim::sim {
namespace {

const nlohmann::ordered_json& json_at(const std::shared_ptr<const void>& node) {
  static const nlohmann::ordered_json kNull;
  return node == nullptr ? kNull : *static_cast<const nlohmann::ordered_json*>(node.get());
}

std::string with_raw_bytes(std::string_view text) {
  std::string bytes;
  while (!text.empty()) {
    const Utf8Character character = first_character(text);  // the parser accepts only UTF-8
    if (stands_for_byte(character.code))
      bytes += static_cast<char>(character.code - kRawByteCodes);
    else
      bytes += text.substr(0, character.bytes);
    text.remove_prefix(character.bytes);
  }
  return bytes;
}

// The comma or the brace after the member that begins at `at`, or `end`.
const char* end_of_member(const char* at, const char* end) {
  bool in_string = false;
  for (int depth = 0; at < end; ++at) {
    if (in_string && *at == '\\' && at + 1 < end) {
      ++at;
    } else if (in_string || *at == '"') {
      in_string = in_string != (*at == '"');
    } else if (depth == 0 && (*at == ',' || *at == '}')) {
      break;
    } else {
      depth += *at == '{' || *at == '[' ? 1 : *at == '}' || *at == ']' ? -1 : 0;
    }
  }
  return at;
}

}  // namespace

JsonValue JsonValue::parse(std::string_view text) {
  JsonValue value;
  const char* const begin = text.data();
  auto document = std::make_shared<nlohmann::ordered_json>(
      nlohmann::ordered_json::parse(begin, begin + text.size(), nullptr, false));
  if (!document->is_discarded()) value.node_ = std::move(document);
  return value;
}

JsonValue JsonValue::parse_with_only(std::string_view text, const std::string& key) {
  const std::string start = json_string(key) + ":";
  const char* const end = text.data() + text.size();
  for (const char* before = text.data(); before < end;) {
    const char* const first = before + 1;
    const std::string_view member{first, static_cast<std::size_t>(end_of_member(first, end) - first)};
    if (member.starts_with(start)) return parse("{" + std::string{member} + "}");
    before = member.data() + member.size();
  }
  return parse(text);
}

bool JsonValue::is_object() const { return json_at(node_).is_object(); }

JsonValue JsonValue::operator[](const std::string& key) const {
  JsonValue member;
  const auto& json = json_at(node_);
  auto found = json.find(key);
  if (found == json.end() && json_string(key).contains("\\uf7"))
    found = json.find(nlohmann::ordered_json::parse(json_string(key)).get<std::string>());
  if (found != json.end()) member.node_ = {node_, &*found};
  return member;
}

std::vector<std::string> JsonValue::keys() const {
  std::vector<std::string> keys;
  if (!is_object()) return keys;
  const auto& json = json_at(node_);
  for (auto member = json.begin(); member != json.end(); ++member) keys.push_back(with_raw_bytes(member.key()));
  return keys;
}

std::vector<JsonValue> JsonValue::elements() const {
  std::vector<JsonValue> elements;
  if (const auto& json = json_at(node_); json.is_array())
    for (const auto& element : json) elements.emplace_back().node_ = {node_, &element};
  return elements;
}

std::string JsonValue::string() const {
  return json_at(node_).is_string() ? with_raw_bytes(json_at(node_).get_ref<const std::string&>()) : "";
}

std::vector<std::string> JsonValue::strings() const {
  std::vector<std::string> strings;
  for (const JsonValue& element : elements())
    if (json_at(element.node_).is_string()) strings.push_back(element.string());
  return strings;
}

std::optional<std::uint64_t> JsonValue::unsigned_integer() const {
  if (!json_at(node_).is_number_unsigned()) return std::nullopt;
  return json_at(node_).get<std::uint64_t>();
}

std::optional<double> JsonValue::number() const {
  if (!json_at(node_).is_number()) return std::nullopt;
  return json_at(node_).get<double>();
}

std::string JsonValue::text() const {
  return node_ == nullptr || json_at(node_).is_string() ? string() : json_at(node_).dump();
}

}  // namespace kafkasim::sim
