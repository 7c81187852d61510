#include <algorithm>
#include <array>
#include <cctype>

#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/sections/context.hpp"

namespace kafkasim::sim {

namespace {

/// Words of targets, and `any` of expectations: no name may be one. The list is closed: another word would refuse files
/// that are in use. Measured names are not in it: they are told from others by the `(` behind them.
constexpr std::array<std::string_view, 17> kWords{
    "broker",      "brokers", "controller", "zookeeper", "leader", "follower", "followers", "replicas", "preferred",
    "coordinator", "rack",    "all",        "random",    "others", "clients",  "of",        "any"};

constexpr std::size_t kLongestName = 249;  // of a topic in Kafka

bool name_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
}

bool has_valid_characters(std::string_view name, bool topic) {
  const auto allowed = [&](char c) { return name_character(c) || (topic && c == '.'); };
  return !name.empty() && std::all_of(name.begin(), name.end(), allowed);
}

/// `10`, `10s`, `5MB`: would read as a value.
bool looks_like_a_value(std::string_view name) { return read_decimal(name) || read_duration(name) || read_size(name); }

/// NAME is `TOPIC-NUMBER` of a topic that exists: it would read as a partition.
bool looks_like_a_partition(const std::map<std::string, int>& topics, std::string_view name) {
  const std::size_t dash = name.rfind('-');
  if (dash == std::string_view::npos || dash + 1 == name.size()) return false;
  const std::string_view number = name.substr(dash + 1);
  if (number.find_first_not_of("0123456789") != std::string_view::npos) return false;
  return topics.contains(std::string(name.substr(0, dash)));
}

}  // namespace

std::string name_problem(const std::map<std::string, int>& topics, std::string_view name, bool topic) {
  if (!has_valid_characters(name, topic))
    return std::string{" must consist of letters, digits, "} + (topic ? "'.', " : "") + "'_' and '-'";
  if (name == "." || name == "..") return " is not allowed in Kafka";
  if (name.size() > kLongestName) return " is longer than 249 characters";
  if (name == "_" || std::find(kWords.begin(), kWords.end(), name) != kWords.end())
    return " is a reserved word; choose another name";
  if (looks_like_a_value(name)) return " looks like a number, a duration or a size; choose another name";
  if (looks_like_a_partition(topics, name)) return " looks like a partition of a topic; choose another name";
  return {};
}

void declare_name(Context& context, const std::string& name, const std::string& what, const Place& place) {
  const std::string shown = what + " name" + (name.size() > kLongestName ? "" : " '" + name + "'");
  const std::string problem = name_problem(context.topics, name, what == "topic");
  if (!problem.empty()) context.error(place, shown + problem);
  if (!has_valid_characters(name, what == "topic")) return;
  const auto [first, fresh] = context.names.try_emplace(name, Declared{what, place});
  if (!fresh && !(first->second.what == what && first->second.place == place))
    context.error(place, shown + " is also the name of a " + first->second.what + " (line " +
                             std::to_string(first->second.place.line) + "); all names must be different");
}

const GroupSpec* Context::group_of_application(std::string_view name) const {
  if (consumers == nullptr) return nullptr;
  for (const GroupSpec& group : *consumers)
    for (const GroupApplication& application : group.applications)
      if (application.name == name) return &group;
  return nullptr;
}

int read_broker_id(Context& context, std::string_view text, const Place& place) {
  const auto id = read_integer(text);
  const int number = id && *id >= 0 && *id < kFirstZooKeeperId ? static_cast<int>(*id) : -1;
  if ((number >= context.first_broker && number <= context.last_broker()) || context.added_brokers.contains(number))
    return number;
  std::string brokers = std::to_string(context.first_broker) + " to " + std::to_string(context.last_broker());
  for (const int added : context.added_brokers) brokers += ", " + std::to_string(added);
  context.error(place, "there is no broker " + in_quotes(text) + "; the brokers are " + brokers);
  return -1;
}

bool use_topic(Context& context, const Node& name) {
  if (context.topics.contains(name.text)) return true;
  const std::string similar = hint(name.text, keys_of(context.topics));
  const auto setting = context.cluster_settings.texts.find("auto.create.topics.enable");
  const bool is_set = setting != context.cluster_settings.texts.end();
  // Kafka creates topics by default. Beside declared topics, an unknown name is more likely a mistake.
  if ((!is_set && context.declares_topics) || name.text.starts_with("__")) {
    context.error(name.place, "unknown topic " + in_quotes(name.text) + similar);
    return false;
  }
  const bool enabled = !is_set || setting->second.starts_with('t') || setting->second.starts_with('T');
  if (!enabled || nearest(name.text, keys_of(context.topics)))
    context.warning(name.place,
                    "the topic " + in_quotes(name.text) + " is not declared, " +
                        (enabled ? "so a broker creates it automatically" : "and brokers do not create it") + similar);
  declare_name(context, name.text, "topic", name.place);
  context.topics[name.text] = context.partitions;
  context.automatic_topics.emplace(name.text, name.place);
  return true;
}

}  // namespace kafkasim::sim
