// Which kind of file it is.
#include <algorithm>
#include <filesystem>

#include "sim/common/util/output_error.hpp"
#include "sim/scenario/import/foreign.hpp"
#include "sim/scenario/literals/properties.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/schema/setting_kinds.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;

std::string lower(std::string text) {
  for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
  return text;
}

int count_known(Section section, const Variables& properties) {
  return static_cast<int>(std::count_if(properties.begin(), properties.end(), [&](const auto& one) {
    return find_setting(section, one.first) != nullptr || is_of_a_listener(one.first) ||
           (section == Section::broker && was_removed(one.first));
  }));
}

bool is_known(const std::string& name) {
  return find_setting(Section::broker, name) != nullptr || find_setting(Section::producer, name) != nullptr ||
         find_setting(Section::consumer, name) != nullptr;
}

void take_property(Section section, const std::string& name, const std::string& value, ForeignSettings& settings,
                   Foreign& found) {
  if (is_known(name) || reads_as_setting(section, name, value))
    found.take(section, name, fill_shell_variables(value), name, settings);
  else
    found.leave("lines without a name and a value", "");
}

bool read_document(const Node& document, const std::string& path, Foreign& found) {
  if (add_spring_document(document, path, found)) return true;
  if (document.find("services") != nullptr)
    read_compose(document, fs::path{path}.parent_path().string(), found);
  else if (document.find("kind") != nullptr)
    read_resource(document, found);
  else
    return false;
  return true;
}

bool read_variables(const std::string& text, Foreign& found) {
  const Variables variables = parse_env_file(text);
  const bool any = std::any_of(variables.begin(), variables.end(), [](const auto& one) {
    return one.first.starts_with("KAFKA_") || one.first.starts_with("SPRING_KAFKA_");
  });
  const bool broker =
      std::any_of(variables.begin(), variables.end(), [](const auto& one) { return one.first.starts_with("KAFKA_"); });
  if (any) read_environment(variables, {}, broker, 1, found);
  return any;
}

bool read_properties(const std::string& text, const std::string& path, Foreign& found) {
  if (add_spring_properties(text, path, found)) return true;
  Variables properties;
  for (Property& one : parse_properties(text)) properties.insert_or_assign(std::move(one.key), std::move(one.value));
  if (!read_kafka_properties(properties, path, found)) return read_variables(text, found);
  if (const std::string name = marked_name(text); is_known(name))
    found.remarks.push_back("Kafka reads the byte order mark before " + name +
                            " as part of the name. Save that file without it.");
  return true;
}

}  // namespace

bool read_kafka_properties(const Variables& properties, const std::string& path, Foreign& found) {
  const int broker = count_known(Section::broker, properties), producer = count_known(Section::producer, properties),
            consumer = count_known(Section::consumer, properties);
  const int most = std::max({broker, producer, consumer});
  // Other texts hold some of the names, too: as words, among lines that are no settings.
  const auto odd = std::count_if(properties.begin(), properties.end(), [](const auto& one) {
    return one.first.find_first_of("<>(){}\"'#/\\") != std::string::npos;
  });
  if (most == 0 || static_cast<std::size_t>(most) * 10 < properties.size() ||
      static_cast<std::size_t>(odd) * 2 > properties.size())
    return false;
  if (properties.contains("key.converter"))
    throw OutputError{path + ": this file configures Kafka Connect, which is not modelled"};
  if (broker == most && !properties.contains("bootstrap.servers")) {
    ForeignBroker one;
    const auto roles = properties.find("process.roles");
    const bool controller = roles != properties.end() && roles->second.find("broker") == std::string::npos;
    for (const auto& [name, value] : properties)
      take_property(Section::broker, name, value, controller ? found.controller : one.config, found);
    if (controller)
      ++found.controllers;
    else
      found.brokers.push_back(std::move(one));
    return true;
  }
  const bool named = lower(fs::path{path}.stem().string()).find("consumer") != std::string::npos;
  const bool consumes = consumer > producer || (consumer == producer && named);
  ForeignClient client;
  for (const auto& [name, value] : properties)
    if (consumes && name == "group.id")
      client.name = fill_shell_variables(value).value_or("");
    else
      take_property(consumes ? Section::consumer : Section::producer, name, value, client.config, found);
  (consumes ? found.consumers : found.producers).push_back(std::move(client));
  return true;
}

void read_foreign_file(const std::string& path, Foreign& found) {
  const auto read = read_text_file(path);
  if (!read) throw OutputError{path + ": " + no_text(path)};
  std::string text = *read;
  if (text.find('\0') != std::string::npos) throw OutputError{path + ": not UTF-8 text; save it as UTF-8"};
  // No-break spaces, as in text copied from a web page, only look like blanks.
  for (std::size_t at = text.find("\xc2\xa0"); at != std::string::npos; at = text.find("\xc2\xa0", at))
    text.replace(at, 2, "  ");
  const fs::path name = fs::path{path}.filename();
  const std::string kind = lower(name.extension().string());
  const bool yaml = kind == ".yaml" || kind == ".yml" || kind == ".json";
  found.place = path;
  bool any = false;
  if (kind == ".env" || name.string().starts_with(".env")) {
    any = read_variables(text, found);
  } else if (kind == ".properties") {
    any = read_properties(text, path, found);
  } else {
    const ForeignYaml parsed = parse_foreign_yaml(text);
    const bool resource = std::any_of(parsed.documents.begin(), parsed.documents.end(),
                                      [](const Node& document) { return document.find("kind") != nullptr; });
    if (yaml && (resource || parsed.broken_line > 0) && text.find("{{") != std::string::npos)
      throw OutputError{path + ": this is a template; import the output of helm template instead"};
    if (yaml && parsed.broken_line > 0)
      throw OutputError{path + ":" + std::to_string(parsed.broken_line) + ": not valid YAML" +
                        (parsed.slip.empty() ? "" : "; " + parsed.slip)};
    for (const Node& document : parsed.documents) any = read_document(document, path, found) || any;
    if (!any && !yaml) any = read_properties(text, path, found);
    if (!any && !yaml) any = read_topic_commands(text, {}, found);
  }
  if (!any)
    throw OutputError{path +
                      ": found no Kafka settings in properties, Docker Compose, Strimzi or Spring format (see kafkasim "
                      "import --help)"};
}

}  // namespace kafkasim::sim
