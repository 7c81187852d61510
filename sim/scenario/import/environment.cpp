// Imports settings from the environment variables of a container.
#include <algorithm>
#include <utility>

#include "sim/scenario/import/imported_config.hpp"
#include "sim/scenario/literals/number_parser.hpp"

namespace kafkasim::sim {
namespace {

// Reads the value of KAFKA_CREATE_TOPICS, such as "orders:3:1,payments:1:1:compact".
void create_topics(std::string_view list, ImportedConfig& imported) {
  while (!list.empty()) {
    const std::size_t end = std::min(list.find_first_of(",\n"), list.size());
    std::vector<std::string> parts(1);
    for (const char c : trimmed(list.substr(0, end)))
      if (c == ':')
        parts.emplace_back();
      else
        parts.back() += c;
    parts.resize(4);
    ImportedTopic topic{parts[0], parts[1], parts[2], {}};
    if (!parts[3].empty())
      imported.add_setting(Section::topic, "cleanup.policy", parts[3], "KAFKA_CREATE_TOPICS", topic.config);
    if (!topic.name.empty()) imported.topics.push_back(std::move(topic));
    list.remove_prefix(std::min(end + 1, list.size()));
  }
}

// Converts SPRING_KAFKA_PRODUCER_BATCHSIZE or SPRING_KAFKA_PRODUCER_BATCH_SIZE to spring.kafka.producer.batchsize. The
// names of Kafka's own settings, as in SPRING_KAFKA_PROPERTIES_LINGER_MS, keep their dots.
std::string property_of(std::string_view variable) {
  std::string path;
  for (const char c : variable) path += c == '_' ? '.' : c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
  constexpr std::string_view kClients[] = {"spring.kafka.producer.", "spring.kafka.consumer.", "spring.kafka.listener.",
                                           "spring.kafka.template."};
  for (const std::string_view client : kClients)
    if (path.starts_with(client) && !path.substr(client.size()).starts_with("properties."))
      path.erase(std::remove(path.begin() + static_cast<std::ptrdiff_t>(client.size()), path.end(), '.'), path.end());
  return path;
}

}  // namespace

// KAFKA_NUM_PARTITIONS and KAFKA_CFG_NUM_PARTITIONS both give num.partitions. "__" stands for '_' and "___" for '-'.
std::string setting_of_variable(std::string_view variable) {
  if (!variable.starts_with("KAFKA_")) return {};
  variable.remove_prefix(variable.starts_with("KAFKA_CFG_") ? 10 : 6);
  std::string name;
  while (!variable.empty()) {
    const std::size_t count = std::min(variable.find_first_not_of('_'), variable.size());
    if (count == 0) {
      const char c = variable.front();
      name += c >= 'A' && c <= 'Z' ? static_cast<char>(c + ('a' - 'A')) : c;
    } else {
      name += count == 1 ? '.' : count == 2 ? '_' : '-';
    }
    variable.remove_prefix(std::max<std::size_t>(count, 1));
  }
  return name;
}

void read_environment(const Variables& variables, const Variables& known, bool is_broker, int count,
                      ImportedConfig& imported) {
  SpringDocument spring{imported.place, imported.place, "", {}};
  ImportedBroker broker{count, {}};
  const auto roles = std::find_if(variables.begin(), variables.end(), [](const auto& variable) {
    return setting_of_variable(variable.first) == "process.roles";
  });
  const bool is_controller = roles != variables.end() && !roles->second.empty() &&
                             roles->second.find("broker") == std::string::npos &&
                             roles->second.find('$') == std::string::npos;
  for (const auto& [variable, text] : variables) {
    if (variable.find_first_of(" \t:") != std::string::npos) continue;  // a malformed name may contain a value
    const std::string setting = setting_of_variable(variable);
    if (setting == "process.roles") continue;  // it becomes `controllers` and `combined`
    const auto value = expand_shell_variables(text, known);
    if (variable.starts_with("SPRING_"))
      spring.properties[property_of(variable)] = value.value_or("${" + variable + "}");
    else if (variable == "KAFKA_CREATE_TOPICS" && value)
      create_topics(*value, imported);
    else if (!setting.empty() && is_broker)
      imported.add_setting(Section::broker, setting, value, variable,
                           is_controller ? imported.controller_config : broker.config);
    else if (!setting.empty() && is_modelled(Section::broker, setting))
      imported.omit(variable, "neither the image nor KAFKA_LISTENERS identifies this service as a broker");
  }
  if (is_broker && roles != variables.end() && !roles->second.empty()) imported.has_kraft_roles = true;
  broker.combined = roles != variables.end() && roles->second.find("controller") != std::string::npos;
  if (is_broker && is_controller) imported.controllers += count;
  if (is_broker && !is_controller) imported.brokers.push_back(std::move(broker));
  const bool client = std::any_of(spring.properties.begin(), spring.properties.end(),
                                  [](const auto& property) { return property.first.starts_with("spring.kafka."); });
  if (client) imported.spring.push_back(std::move(spring));
}

}  // namespace kafkasim::sim
