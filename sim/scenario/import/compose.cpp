// Clusters as docker-compose starts them.
#include <algorithm>
#include <array>

#include "sim/scenario/import/foreign.hpp"
#include "sim/scenario/literals/text_file.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {
namespace {

// Everything that makes a container; what it extends is in it.
struct Service {
  Variables from_files, own;  // the latter count
  std::string image, command, replicas;
  bool settings_mounted = false;
};

// The texts of a value, be it one or a list.
std::vector<std::string> texts_of(const Node* node) {
  if (node == nullptr) return {};
  if (node->is_text()) return {node->text};
  std::vector<std::string> texts;
  for (const Node& item : node->items) texts.push_back(item.text);
  return texts;
}

std::string joined(const Node* node) {
  std::string all;
  for (const std::string& text : texts_of(node)) all += text + "\n";
  return all;
}

// Images of brokers by the last word of their names: "registry:5000/confluentinc/cp-kafka:7.5" is one.
bool is_kafka(std::string_view image) {
  constexpr std::array<std::string_view, 6> kNames{"kafka",     "kafka-native",    "cp-kafka",
                                                   "cp-server", "confluent-local", "cp-enterprise-kafka"};
  image.remove_prefix(image.rfind('/') + 1);  // npos + 1 = 0
  return std::find(kNames.begin(), kNames.end(), image.substr(0, image.find_first_of(":@"))) != kNames.end();
}

class Compose {
 public:
  Compose(const Node& services, const std::string& folder, Foreign& found)
      : services_{services}, folder_{folder}, found_{found} {
    if (const auto text = read_text_file(beside(".env"))) known_ = parse_env_file(*text);
  }

  void read() {
    for (const Field& field : services_.fields) {
      found_.place = field.key;
      Service service;
      collect(field.value, service, 0);
      read(service);
    }
  }

 private:
  static constexpr int kMostBases = 16;

  std::string beside(const std::string& file) const {
    return folder_.empty() || file.starts_with('/') ? file : folder_ + "/" + file;
  }

  void collect(const Node& service, Service& all, int depth) {
    if (const Node* base = service.find("extends")) {
      const Node* name = base->is_text() ? base : base->find("service");
      const Node* other = name == nullptr || base->find("file") != nullptr ? nullptr : services_.find(name->text);
      if (other != nullptr && depth < kMostBases)
        collect(*other, all, depth + 1);
      else
        found_.leave("extends", "the extended service is in another file");
    }
    if (const Node* files = service.find("env_file")) read_env_files(*files, all.from_files);
    if (const Node* own = service.find("environment")) read_variables(*own, all.own);
    const auto text = [&](const Node* node, std::string& into) {
      if (node != nullptr && node->is_text()) into = fill_shell_variables(node->text, known_).value_or(node->text);
    };
    text(service.find("image"), all.image);
    text(service.find("scale"), all.replicas);
    text(find_below(&service, {"deploy", "replicas"}), all.replicas);
    for (const char* key : {"entrypoint", "command"})
      if (const std::string command = joined(service.find(key)); !command.empty()) all.command += command;
    if (const Node* volumes = service.find("volumes"))
      for (const Node& volume : volumes->items)
        for (const std::string& target : {volume.text, text_of(volume.find("target"))})
          all.settings_mounted = all.settings_mounted || target.find("server.properties") != std::string::npos;
  }

  // A name, a list of names, or of maps with a `path`.
  void read_env_files(const Node& files, Variables& variables) {
    std::vector<std::string> names;
    if (files.is_text()) names.push_back(files.text);
    for (const Node& file : files.items) names.push_back(file.is_text() ? file.text : text_of(file.find("path")));
    for (const std::string& name : names) {
      const auto path = fill_shell_variables(name, known_);
      const auto text = path ? read_text_file(beside(*path)) : std::nullopt;
      if (!text) found_.leave("env_file", "cannot read " + in_quotes(name));
      if (text)
        for (auto& [variable, value] : parse_env_file(*text)) variables.insert_or_assign(variable, value);
    }
  }

  // A map, or a list of "NAME=VALUE". A name alone takes its value from outside.
  static void read_variables(const Node& node, Variables& variables) {
    const auto outer = [](const std::string& name) { return "${" + name + "}"; };
    for (const Field& field : node.fields)
      variables.insert_or_assign(field.key, field.value.is_text() ? field.value.text : outer(field.key));
    for (const Node& item : node.items) {
      if (item.is_map()) read_variables(item, variables);  // "- NAME: VALUE", a slip
      if (!item.is_text()) continue;
      const std::size_t equals = item.text.find('=');
      const std::string name = item.text.substr(0, equals);
      variables.insert_or_assign(name, equals == std::string::npos ? outer(name) : item.text.substr(equals + 1));
    }
  }

  void read(const Service& service) {
    Variables variables = service.own;
    variables.insert(service.from_files.begin(), service.from_files.end());
    const auto says = [&](std::string_view setting) {
      return std::any_of(variables.begin(), variables.end(), [&](const auto& variable) {
        return !variable.second.empty() && setting_of_variable(variable.first) == setting;
      });
    };
    const bool serves = says("listeners") || says("advertised.listeners") || says("process.roles");
    // The image's tools run in containers of their own, too: to make topics, say.
    const bool broker = serves || (is_kafka(service.image) ? service.command.empty() : says("zookeeper.connect"));
    const int count = count_of(service.replicas);
    if (broker && count == 0 && !service.replicas.empty())
      found_.leave("replicas", "not a number from 1 to 100; one broker is assumed");
    if (broker && service.settings_mounted)
      found_.leave("volumes", "server.properties is mounted; import that file, too");
    read_environment(variables, known_, broker, std::max(count, 1), found_);
    read_topic_commands(service.command, known_, found_);
  }

  const Node& services_;
  const std::string folder_;
  Foreign& found_;
  Variables known_;  // of the file .env, as docker-compose reads it
};

}  // namespace

void read_compose(const Node& document, const std::string& folder, Foreign& found) {
  if (const Node* services = document.find("services")) Compose{*services, folder, found}.read();
}

}  // namespace kafkasim::sim
