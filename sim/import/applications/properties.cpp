#include "sim/import/applications/properties.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/lookup.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/applications/spring_names.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/literals/properties.hpp"

namespace kafkasim::sim {
namespace {

// Converts a tree to dotted keys. Keys may be nested, dotted or both. A list of texts becomes one comma-separated
// value.
void flatten(const Node& node, const std::string& path, Variables& flat) {
  std::vector<std::string> texts;
  for (std::size_t i = 0; i < node.items.size(); ++i)
    if (node.items[i].is_text())
      texts.push_back(node.items[i].text);
    else
      flatten(node.items[i], fmt::format("{}[{}]", path, i), flat);
  const std::string list = joined(texts, ",");
  if (node.is_text() || !list.empty()) flat.insert_or_assign(path, node.is_text() ? node.text : list);
  for (const Field& field : node.fields)  // in Quarkus, the key ~ holds the value of its parent
    flatten(field.value, field.key == "~" ? path : (path.empty() ? "" : path + ".") + field.key, flat);
}

// Returns the end of the document that starts at `begin`. A line "#---" or "!---" separates documents.
std::size_t end_of_document(std::string_view text, std::size_t begin) {
  for (std::size_t end = text.find('\n', begin); end != std::string_view::npos; end = text.find('\n', end + 1)) {
    const std::string_view line = text.substr(end + 1, text.find_first_of("\r\n", end + 1) - end - 1);
    if (line == "#---" || line == "!---") return end;
  }
  return text.size();
}

// Returns the position of the first `wanted` outside of braces, or npos.
std::size_t find_outside_braces(std::string_view text, char wanted) {
  int open = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (open == 0 && text[at] == wanted) return at;
    open += text[at] == '{' ? 1 : text[at] == '}' ? -1 : 0;
  }
  return std::string_view::npos;
}

Variables system_properties(const Variables& variables) {
  Variables properties;
  for (const char* name : {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "JAVA_OPTS", "JAVA_OPTIONS", "JAVA_OPTS_APPEND"})
    if (const auto options = variables.find(name); options != variables.end())
      for (const std::string& word : list_items(options->second, " "))
        if (const std::size_t equals = word.find('='); word.starts_with("-D") && equals != std::string::npos)
          properties.insert_or_assign(word.substr(2, equals - 2), word.substr(equals + 1));
  return properties;
}

bool concerns_kafka(const std::string& path) {
  if (path.find_first_of(" \t\n=/@") != std::string::npos) return false;  // a malformed name may contain a value
  const std::string name = letters_of(path);
  if (name.starts_with("springprofiles")) return false;
  return contains_any(name, {"kafka", "topic", "mpmessaging", "springcloudstream", "bootstrapserver", "consumer",
                             "producer", "groupid"}) ||
         find_setting(Section::producer, path) != nullptr || find_setting(Section::consumer, path) != nullptr;
}

// Whether the property decides if Spring creates or changes the topics that the application's code defines.
bool manages_topics(const std::string& name) {
  return name == "springkafkaadminautocreate" || name == "springkafkaadminmodifytopicconfigs";
}

// Applications also put their own properties below spring.kafka.
bool is_own_property(std::string_view name) {
  constexpr std::string_view kPrefix = "springkafka";
  if (!name.starts_with(kPrefix)) return false;
  for (const char* group : {"producer", "consumer", "listener", "template", "streams", "properties", "ssl"})
    if (name.substr(kPrefix.size()).starts_with(group)) return false;
  return true;
}

bool is_about_deployment(const std::string& name) {
  if (manages_topics(name)) return false;
  return name.starts_with("logging") || name.starts_with("quarkuslog") || name.starts_with("management") ||
         name.starts_with("springkafkaadmin") || name.ends_with("url") || name.ends_with("host") ||
         name.ends_with("statedir") || name.ends_with("port") || name.ends_with("brokers") ||
         name.ends_with("servers") || name.ends_with("kafkaserver") ||
         contains_any(name, {"bootstrap",   "sasl",       "security",    "jaas",        "keystore",    "truststore",
                             "password",    "username",   "clientid",    "serializer",  "serde",       "schemaregistry",
                             "apicurio",    "springjson", "contenttype", "devservices", "health",      "tracing",
                             "observation", "kafkassl",   "producerssl", "consumerssl", "cloudevents", "logcontainer"});
}

std::string reason_to_omit(const std::string& name) {
  if (name.starts_with("springkafkaretry") ||
      contains_any(name, {"failurestrategy", "deadletter", "dlq", "delayedretry"}))
    return "not imported; describe failures and retries with on.failure";
  if (manages_topics(name)) return "the topics that the application's code defines are not imported";
  for (const std::string_view prefix : {"springkafka", "springcloud", "mpmessaging", "quarkus", "kafkastreams"})
    if (name.starts_with(prefix) && !is_own_property(name)) return "not modelled";
  return "not imported; the application's code may read it";
}

}  // namespace

std::string letters_of(std::string_view name) {
  std::string letters = lower_case(name);
  std::erase_if(letters, [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); });
  return letters;
}

bool contains_any(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(words, [&](std::string_view word) { return text.contains(word); });
}

std::vector<Variables> documents_in(const InputFile& file) {
  std::vector<Variables> documents;
  for (const Node& document : file.documents)
    if (document.is_map()) flatten(document, "", documents.emplace_back());
  if (!documents.empty() || file.extension == ".yml" || file.extension == ".yaml") return documents;
  const std::string_view text = file.text;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = end_of_document(text, begin);
    documents.emplace_back();
    for (Property& property : parse_properties(text.substr(begin, end - begin)))
      documents.back().insert_or_assign(std::move(property.key), std::move(property.value));
    begin = end + 1;
  }
  return documents;
}

void omit_property(AppProperty& property, const std::string& reason, ImportedConfig& imported, OmissionKind kind) {
  property.taken = true;
  imported.place = property.place;
  imported.omit(property.written, reason, kind);
}

void note_unset_placeholders(const AppProperty& property, ImportedConfig& imported) {
  imported.note_unset_variables(property.written, property.unset_variables, "as a property of the application");
}

void omit_undetermined_property(const AppProperty& property, ImportedConfig& imported) {
  imported.place = property.place;
  note_unset_placeholders(property, imported);
  imported.omit_undetermined(property.written);
}

void AppProperties::overlay(const Variables& properties, const std::string& place) {
  std::map<std::string, AppProperty> layer;
  for (const auto& [written, value] : properties) {
    const auto [known, fresh] =
        layer.try_emplace(relaxed_ ? spring_path(written) : written, AppProperty{written, value, place});
    if (!fresh && written.ends_with(']')) known->second.value += "," + value;  // strategy[0], strategy[1]
  }
  for (auto& [path, property] : layer) properties_.insert_or_assign(path, std::move(property));
}

void AppProperties::overlay(const ApplicationEnvironment* environment) {
  if (environment == nullptr) return;
  std::map<std::string, std::string> paths;  // by letters_of()
  for (const auto& [path, property] : properties_) paths.emplace(letters_of(path), path);
  for (const auto& [name, value] : environment->variables) {
    const std::string letters = letters_of(name);
    std::string path = path_of_variable(name, relaxed_);
    if (const auto known = paths.find(letters); known != paths.end() && !letters.starts_with("springkafka"))
      path = known->second;
    properties_.insert_or_assign(path, AppProperty{name, value, environment->place});
    variables_[letters] = path;
  }
  overlay(system_properties(environment->variables), environment->place);
  const auto json = environment->variables.find("SPRING_APPLICATION_JSON");
  if (json == environment->variables.end()) return;
  const ForeignYaml parsed = parse_foreign_yaml(json->second);
  Variables flat;
  if (parsed.broken_line == 0 && !parsed.documents.empty() && parsed.documents.front().is_map())
    flatten(parsed.documents.front(), "", flat);
  overlay(flat, environment->place);
  if (AppProperty* property = find("spring.application.json")) property->taken = !flat.empty();
}

AppProperty* AppProperties::find(std::string_view path) { return find_value(properties_, path); }

std::vector<std::pair<std::string, AppProperty*>> AppProperties::below(std::string_view prefix) {
  std::vector<std::pair<std::string, AppProperty*>> found;
  for (auto at = properties_.lower_bound(prefix); at != properties_.end() && at->first.starts_with(prefix); ++at)
    found.emplace_back(at->first.substr(prefix.size()), &at->second);
  return found;
}

std::optional<std::string> AppProperties::take(AppProperty& property) {
  property.taken = true;
  const int before = defaults_used_;
  unset_.clear();
  auto value = expand(trimmed(property.value));
  property.unset_variables = unset_;
  property.has_default = defaults_used_ > before;
  return value;
}

std::string AppProperties::take_text(AppProperty* property, ImportedConfig& imported) {
  if (property == nullptr) return "";
  const auto value = take(*property);
  if (!value) omit_undetermined_property(*property, imported);
  return value.value_or("");
}

// Spring finds other spellings of a name only if the placeholder has the canonical form, such as ${app.batch-size}.
AppProperty* AppProperties::find_placeholder(const std::string& name) {
  if (const auto variable = variables_.find(letters_of(name)); variable != variables_.end())
    return find(variable->second);
  AppProperty* property = find(relaxed_ ? spring_path(name) : name);
  const bool canonical = name == lower_case(name) && !name.contains('_');
  return property != nullptr && (canonical || property->written == name) ? property : nullptr;
}

std::optional<std::string> AppProperties::expand(std::string_view text) {
  int budget = 1'000;
  return expand(text, 0, budget);
}

std::optional<std::string> AppProperties::expand(std::string_view text, int depth, int& budget) {
  constexpr std::size_t kMaxBytes = 10'000;
  if (--budget < 0 || depth > 20) return std::nullopt;
  std::string expanded;
  for (std::size_t start = text.find("${"); start != std::string_view::npos; start = text.find("${")) {
    expanded += text.substr(0, start);
    text.remove_prefix(start + 2);
    const std::size_t end = find_outside_braces(text, '}');
    if (end == std::string_view::npos) return std::nullopt;
    const std::string_view inside = text.substr(0, end);
    const std::size_t colon = find_outside_braces(inside, ':');
    const auto name = expand(inside.substr(0, colon), depth + 1, budget);
    std::optional<std::string> value;
    if (AppProperty* property = name ? find_placeholder(*name) : nullptr) {
      property->taken = true;
      value = expand(trimmed(property->value), depth + 1, budget);
    } else if (colon != std::string_view::npos) {
      ++defaults_used_;
      value = expand(inside.substr(colon + 1), depth + 1, budget);
    } else if (name) {
      unset_.push_back(*name);
    }
    if (!value || expanded.size() + value->size() > kMaxBytes) return std::nullopt;
    expanded += *value;
    text.remove_prefix(end + 1);
  }
  return expanded.append(text);
}

bool AppProperties::mentions_kafka() const {
  return std::ranges::any_of(properties_, [](const auto& property) {
    return contains_any(letters_of(property.first), {"kafka", "bootstrapserver"});
  });
}

void AppProperties::list_rest(ImportedConfig& imported, const std::string& reason) {
  for (auto& [path, property] : properties_) {
    if (!property.taken && path == "spring.application.json") omit_property(property, "not valid JSON", imported);
    if (property.taken || !concerns_kafka(path)) continue;
    const std::string name = letters_of(path);
    if (is_about_deployment(name))
      omit_property(property, "", imported, OmissionKind::deployment);
    else
      omit_property(property, reason.empty() ? reason_to_omit(name) : reason, imported);
  }
}

}  // namespace kafkasim::sim
