// Detects the format of an imported file and calls the reader for it. Kafka's properties files are read here.
#include <algorithm>
#include <filesystem>

#include "sim/common/util/output_error.hpp"
#include "sim/scenario/import/imported_config.hpp"
#include "sim/scenario/literals/properties.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/schema/unmodelled_settings.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

std::string lower(std::string text) {
  for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
  return text;
}

int count_known(Section section, const Variables& properties) {
  return static_cast<int>(std::count_if(properties.begin(), properties.end(), [&](const auto& property) {
    return find_setting(section, property.first) != nullptr || is_listener_setting(property.first) ||
           (section == Section::broker && was_removed(property.first));
  }));
}

bool is_known(const std::string& name) {
  return find_setting(Section::broker, name) != nullptr || find_setting(Section::producer, name) != nullptr ||
         find_setting(Section::consumer, name) != nullptr;
}

void take_property(Section section, const std::string& name, const std::string& value, ImportedSettings& settings,
                   ImportedConfig& imported) {
  if (is_known(name) || looks_like_setting(section, name, value))
    imported.add_setting(section, name, expand_shell_variables(value), name, settings);
  else
    imported.omit("lines without a name and a value", "");
}

bool read_document(const Node& document, const std::string& path, ImportedConfig& imported) {
  if (add_spring_document(document, path, imported)) return true;
  if (document.find("services") != nullptr)
    read_compose(document, fs::path{path}.parent_path().string(), imported);
  else if (document.find("kind") != nullptr)
    read_strimzi_resource(document, imported);
  else
    return false;
  return true;
}

bool read_variables(const std::string& text, ImportedConfig& imported) {
  const Variables variables = parse_env_file(text);
  const bool has_settings = std::any_of(variables.begin(), variables.end(), [](const auto& variable) {
    return variable.first.starts_with("KAFKA_") || variable.first.starts_with("SPRING_KAFKA_");
  });
  const bool broker = std::any_of(variables.begin(), variables.end(),
                                  [](const auto& variable) { return variable.first.starts_with("KAFKA_"); });
  if (has_settings) read_environment(variables, {}, broker, 1, imported);
  return has_settings;
}

bool read_properties(const std::string& text, const std::string& path, ImportedConfig& imported) {
  if (add_spring_properties(text, path, imported)) return true;
  Variables properties;
  for (Property& property : parse_properties(text))
    properties.insert_or_assign(std::move(property.key), std::move(property.value));
  if (!read_kafka_properties(properties, path, imported)) return read_variables(text, imported);
  if (const std::string name = key_after_byte_order_mark(text); is_known(name))
    imported.remarks.push_back("Kafka reads the byte order mark before " + name +
                               " as part of the name. Save that file without it.");
  return true;
}

std::string text_of_file(const std::string& path) {
  const auto content = read_text_file(path);
  if (!content) throw OutputError{path + ": " + unreadable_reason(path)};
  std::string text = *content;
  if (text.find('\0') != std::string::npos) throw OutputError{path + ": not UTF-8 text; save it as UTF-8"};
  // Text that was copied from a web page can have no-break spaces. Replace them with spaces.
  for (std::size_t at = text.find("\xc2\xa0"); at != std::string::npos; at = text.find("\xc2\xa0", at))
    text.replace(at, 2, "  ");
  return text;
}

void import_text(const std::string& text, const std::string& path, ImportedConfig& imported) {
  const fs::path name = fs::path{path}.filename();
  const std::string extension = lower(name.extension().string());
  const bool yaml = extension == ".yaml" || extension == ".yml" || extension == ".json";
  imported.place = path;
  bool recognized = false;
  if (extension == ".env" || name.string().starts_with(".env")) {
    recognized = read_variables(text, imported);
  } else if (extension == ".properties") {
    recognized = read_properties(text, path, imported);
  } else {
    const ForeignYaml parsed = parse_foreign_yaml(text);
    const bool resource = std::any_of(parsed.documents.begin(), parsed.documents.end(),
                                      [](const Node& document) { return document.find("kind") != nullptr; });
    if (yaml && (resource || parsed.broken_line > 0) && text.find("{{") != std::string::npos)
      throw OutputError{path + ": this is a template; import the output of helm template instead"};
    if (yaml && parsed.broken_line > 0)
      throw OutputError{path + ":" + std::to_string(parsed.broken_line) + ": not valid YAML" +
                        (parsed.hint.empty() ? "" : "; " + parsed.hint)};
    for (const Node& document : parsed.documents) recognized = read_document(document, path, imported) || recognized;
    if (!recognized && !yaml) recognized = read_properties(text, path, imported);
    if (!recognized && !yaml) recognized = read_topic_commands(text, {}, imported);
  }
  if (!recognized)
    throw OutputError{path +
                      ": found no Kafka settings in properties, Docker Compose, Strimzi or Spring format (see kafkasim "
                      "import --help)"};
}

}  // namespace

bool read_kafka_properties(const Variables& properties, const std::string& path, ImportedConfig& imported) {
  const int broker = count_known(Section::broker, properties), producer = count_known(Section::producer, properties),
            consumer = count_known(Section::consumer, properties);
  const int best_match = std::max({broker, producer, consumer});
  // Other text files can contain a few setting names too, so reject a file in which most lines are not settings.
  const auto malformed = std::count_if(properties.begin(), properties.end(), [](const auto& property) {
    return property.first.find_first_of("<>(){}\"'#/\\") != std::string::npos;
  });
  if (best_match == 0 || static_cast<std::size_t>(best_match) * 10 < properties.size() ||
      static_cast<std::size_t>(malformed) * 2 > properties.size())
    return false;
  if (properties.contains("key.converter"))
    throw OutputError{path + ": this file configures Kafka Connect, which is not modelled"};
  if (broker == best_match && !properties.contains("bootstrap.servers")) {
    ImportedBroker server;
    const auto roles = properties.find("process.roles");
    const bool has_roles = roles != properties.end() && !roles->second.empty();
    const bool controller = has_roles && roles->second.find("broker") == std::string::npos;
    if (has_roles) imported.has_kraft_roles = true;
    for (const auto& [name, value] : properties)
      if (name != "process.roles")
        take_property(Section::broker, name, value, controller ? imported.controller_config : server.config, imported);
    server.combined = has_roles && roles->second.find("controller") != std::string::npos;
    if (controller)
      ++imported.controllers;
    else
      imported.brokers.push_back(std::move(server));
    return true;
  }
  const bool named_consumer = lower(fs::path{path}.stem().string()).find("consumer") != std::string::npos;
  const bool consumes = consumer > producer || (consumer == producer && named_consumer);
  ImportedClient client;
  for (const auto& [name, value] : properties)
    if (consumes && name == "group.id")
      client.name = expand_shell_variables(value).value_or("");
    else
      take_property(consumes ? Section::consumer : Section::producer, name, value, client.config, imported);
  (consumes ? imported.consumers : imported.producers).push_back(std::move(client));
  return true;
}

ImportedConfig import_files(const std::vector<std::string>& paths) {
  std::vector<std::string> texts;
  ImportedConfig survey;
  for (const std::string& path : paths) import_text(texts.emplace_back(text_of_file(path)), path, survey);
  // The release decides which settings are valid, and any file can name it. The files are therefore read twice.
  ImportedConfig imported;
  imported.release = choose_release(survey, imported.remarks);
  for (std::size_t i = 0; i < paths.size(); ++i) import_text(texts[i], paths[i], imported);
  read_spring(imported);
  return imported;
}

}  // namespace kafkasim::sim
