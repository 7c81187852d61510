// Imports the brokers and clients of a Docker Compose file.
#include <algorithm>
#include <array>

#include "sim/scenario/import/imported_config.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

// The definition of a Compose service, including the parts that it inherits with `extends`.
struct Service {
  Variables from_files, environment;  // `environment` overrides `from_files`
  std::string image, command, replicas;
  bool settings_mounted = false;
};

// Returns the strings of a value that is either one string or a list.
std::vector<std::string> texts_of(const Node* node) {
  if (node == nullptr) return {};
  if (node->is_text()) return {node->text};
  std::vector<std::string> texts;
  for (const Node& item : node->items) texts.push_back(item.text);
  return texts;
}

std::string joined_lines(const Node* node) {
  std::string lines;
  for (const std::string& text : texts_of(node)) lines += text + "\n";
  return lines;
}

// Recognizes a broker image by the last part of its name, as in "registry:5000/confluentinc/cp-kafka:7.5".
bool is_broker_image(std::string_view image) {
  constexpr std::array<std::string_view, 6> kNames{"kafka",     "kafka-native",    "cp-kafka",
                                                   "cp-server", "confluent-local", "cp-enterprise-kafka"};
  image.remove_prefix(image.rfind('/') + 1);  // npos + 1 = 0
  return std::find(kNames.begin(), kNames.end(), image.substr(0, image.find_first_of(":@"))) != kNames.end();
}

class ComposeReader {
 public:
  ComposeReader(const Node& services, const std::string& folder, ImportedConfig& imported)
      : services_{services}, folder_{folder}, imported_{imported} {
    if (const auto text = read_text_file(resolve_path(".env"))) dotenv_ = parse_env_file(*text);
  }

  void read() {
    for (const Field& field : services_.fields) {
      imported_.place = field.key;
      Service service;
      collect(field.value, service, 0);
      read(service);
    }
  }

 private:
  static constexpr int kMaxExtendsDepth = 16;

  std::string resolve_path(const std::string& file) const {
    return folder_.empty() || file.starts_with('/') ? file : folder_ + "/" + file;
  }

  void collect(const Node& service, Service& merged, int depth) {
    if (const Node* base = service.find("extends")) {
      const Node* name = base->is_text() ? base : base->find("service");
      const Node* extended = name == nullptr || base->find("file") != nullptr ? nullptr : services_.find(name->text);
      if (extended != nullptr && depth < kMaxExtendsDepth)
        collect(*extended, merged, depth + 1);
      else
        imported_.omit("extends", "the extended service is in another file");
    }
    if (const Node* files = service.find("env_file")) read_env_files(*files, merged.from_files);
    if (const Node* environment = service.find("environment")) read_variables(*environment, merged.environment);
    const auto read_text = [&](const Node* node, std::string& into) {
      if (node != nullptr && node->is_text()) into = expand_shell_variables(node->text, dotenv_).value_or(node->text);
    };
    read_text(service.find("image"), merged.image);
    read_text(service.find("scale"), merged.replicas);
    read_text(find_below(&service, {"deploy", "replicas"}), merged.replicas);
    for (const char* key : {"entrypoint", "command"})
      if (const std::string command = joined_lines(service.find(key)); !command.empty()) merged.command += command;
    if (const Node* volumes = service.find("volumes"))
      for (const Node& volume : volumes->items)
        for (const std::string& target : {volume.text, text_of(volume.find("target"))})
          merged.settings_mounted = merged.settings_mounted || target.find("server.properties") != std::string::npos;
  }

  // `files` is a file name, or a list of file names or of maps with a `path`.
  void read_env_files(const Node& files, Variables& variables) {
    std::vector<std::string> names;
    if (files.is_text()) names.push_back(files.text);
    for (const Node& file : files.items) names.push_back(file.is_text() ? file.text : text_of(file.find("path")));
    for (const std::string& name : names) {
      const auto path = expand_shell_variables(name, dotenv_);
      const auto text = path ? read_text_file(resolve_path(*path)) : std::nullopt;
      if (!text) imported_.omit("env_file", "cannot read " + in_quotes(name));
      if (text)
        for (auto& [variable, value] : parse_env_file(*text)) variables.insert_or_assign(variable, value);
    }
  }

  // `node` is a map or a list of "NAME=VALUE". A name without a value takes it from the environment of Compose.
  static void read_variables(const Node& node, Variables& variables) {
    const auto reference_to = [](const std::string& name) { return "${" + name + "}"; };
    for (const Field& field : node.fields)
      variables.insert_or_assign(field.key, field.value.is_text() ? field.value.text : reference_to(field.key));
    for (const Node& item : node.items) {
      if (item.is_map()) read_variables(item, variables);  // "- NAME: VALUE" is a common error
      if (!item.is_text()) continue;
      const std::size_t equals = item.text.find('=');
      const std::string name = item.text.substr(0, equals);
      variables.insert_or_assign(name, equals == std::string::npos ? reference_to(name) : item.text.substr(equals + 1));
    }
  }

  void read(const Service& service) {
    Variables variables = service.environment;
    variables.insert(service.from_files.begin(), service.from_files.end());
    const auto sets = [&](std::string_view setting) {
      return std::any_of(variables.begin(), variables.end(), [&](const auto& variable) {
        return !variable.second.empty() && setting_of_variable(variable.first) == setting;
      });
    };
    const bool serves = sets("listeners") || sets("advertised.listeners") || sets("process.roles");
    // A container with a broker image and its own command runs a tool, for example to create topics.
    const bool broker =
        serves || (is_broker_image(service.image) ? service.command.empty() : sets("zookeeper.connect"));
    const int count = parse_count(service.replicas);
    if (broker && count == 0 && !service.replicas.empty())
      imported_.omit("replicas", "not a number from 1 to 100; one broker is assumed");
    if (broker && service.settings_mounted)
      imported_.omit("volumes", "server.properties is mounted; import that file, too");
    if (broker) imported_.add_broker_image(service.image);
    read_environment(variables, dotenv_, broker, std::max(count, 1), imported_);
    read_topic_commands(service.command, dotenv_, imported_);
  }

  const Node& services_;
  const std::string folder_;
  ImportedConfig& imported_;
  Variables dotenv_;  // the variables of the .env file
};

}  // namespace

void read_compose(const Node& document, const std::string& folder, ImportedConfig& imported) {
  if (const Node* services = document.find("services")) ComposeReader{*services, folder, imported}.read();
}

}  // namespace kafkasim::sim
