// Targets of timeline entries: roles and names, resolved when the entry fires.
#include <algorithm>
#include <map>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/sections/read_zookeeper.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/yaml/diagnostics.hpp"

namespace kafkasim::sim {

namespace {

/// A form without placeholders, such as `all brokers`.
bool is_fixed(const TargetForm& row) { return row.form.find_first_of("NCIP") == std::string_view::npos; }

/// "leader of " for the form `leader of PARTITION`. Empty if the form has another placeholder.
std::string_view role_prefix(const TargetForm& row) {
  const std::size_t placeholder = row.form.find_first_of("NCIP");
  const bool role = placeholder != std::string_view::npos && row.form.substr(placeholder) == "PARTITION";
  return role ? row.form.substr(0, placeholder) : "";
}

Target numbered_target(TargetKind kind, int number) { return {kind, number, {}, -1, {}}; }

Target named_target(TargetKind kind, std::string name, int partition = -1) {
  return {kind, 0, std::move(name), partition, {}};
}

std::optional<Target> read_partition_of(Context& context, TargetKind kind, const std::string& text,
                                        const Place& place) {
  if (context.applications.contains(text) && !context.topics.contains(text))
    return named_target(kind, text, Target::kOfApplication);
  const std::size_t dash = text.rfind('-');
  if (context.told && !context.topics.contains(text) && dash != std::string::npos)
    if (const auto number = read_integer(text.substr(dash + 1)); number && *number < 1'000'000)
      return named_target(kind, text.substr(0, dash), static_cast<int>(*number));
  const auto found = read_partition(context, text, place, true);
  if (!found) return std::nullopt;
  return named_target(kind, found->topic, found->partition);
}

std::optional<Target> read_broker(Context& context, const std::string& number, const Place& place) {
  const int id = read_broker_id(context, number, place);
  if (id < 0) return std::nullopt;
  return numbered_target(TargetKind::broker, id);
}

bool has_kraft_controllers(Context& context, const Place& place) {
  if (context.controllers == 0)
    context.error(place, "in ZooKeeper mode any broker can be the controller; write 'controller' or 'broker N'");
  return context.controllers > 0;
}

std::optional<Target> read_controller(Context& context, const std::string& number, const Place& place) {
  if (!has_kraft_controllers(context, place)) return std::nullopt;
  const auto id = read_integer(number);
  const int first = context.first_controller;
  const int last = first + context.controllers - 1;
  const TargetKind kind = context.dedicated_controllers ? TargetKind::controller : TargetKind::broker;
  if (id && *id >= first && *id <= last) return numbered_target(kind, static_cast<int>(*id));
  const std::string known =
      first == last ? "the only one is " : "the controllers are " + std::to_string(first) + " to ";
  context.error(place, "there is no controller " + in_quotes(number) + "; " + known + std::to_string(last));
  return std::nullopt;
}

/// `billing/2`, `checkout/1`.
bool read_numbered_client(Context& context, const std::string& text, std::size_t slash, const Place& place) {
  const std::string name = text.substr(0, slash);
  const auto number = read_integer(text.substr(slash + 1));
  const bool group = context.groups.contains(name);
  const std::map<std::string, int>& clients = group                              ? context.groups
                                              : context.receivers.contains(name) ? context.receivers
                                              : context.senders.contains(name)   ? context.senders
                                                                                 : context.producers;
  if (!clients.contains(name)) {
    auto known = keys_of(context.groups);
    for (const auto& more : {context.producers, context.receivers, context.senders})
      for (const std::string& client : keys_of(more)) known.push_back(client);
    context.error(place, "unknown client " + in_quotes(name) + hint(name, known));
    return false;
  }
  if (!number || *number < 1) {
    context.error(place, in_quotes(text) + ": the '/' must be followed by a number, 1 or higher");
    return false;
  }
  const int last = clients.at(name);
  const bool grows = group ? context.growing_groups.contains(name)
                           : context.pipelines.contains(name) && !context.growing_groups.empty();
  if (*number <= last || grows) return true;
  context.error(place, last == 0 ? in_quotes(name) + " is a single client and has no numbered instances"
                                 : in_quotes(name) + " has no member or instance " + std::to_string(*number) +
                                       "; the highest number is " + std::to_string(last));
  return false;
}

std::optional<Target> read_coordinator(Context& context, const std::string& name, const Place& place) {
  if (const GroupSpec* group = context.group_of_application(name); group != nullptr && group->name != name)
    return read_coordinator(context, group->name, place);
  Target target = named_target(TargetKind::coordinator_of, name);
  if (context.applications.contains(name) && !context.outside_groups.contains(name))
    target.partition = Target::kOfApplication;
  if (context.outside_groups.contains(name) || context.applications.contains(name) ||
      (context.told && !context.producers.contains(name)))
    return target;
  const std::size_t slash = name.find('/');
  if (slash != std::string::npos && !read_numbered_client(context, name, slash, place)) return std::nullopt;
  const std::string of = name.substr(0, slash);
  if (context.groups.contains(name) || context.transactional.contains(of)) return target;
  if (context.producers.contains(of))
    context.error(place, in_quotes(name) + " has no coordinator: it has no transactional.id in its 'config'");
  else
    context.error(place, "unknown group " + in_quotes(name) + hint(name, keys_of(context.groups)));
  return std::nullopt;
}

/// "broker 1" of "Broker-1" and "brokers 1"; empty: it is no machine.
std::string machine_meant(std::string_view text) {
  std::string word, number;
  for (const char c : text) {
    if (c >= '0' && c <= '9')
      number += c;
    else if (!number.empty())
      return {};
    else if (c != ' ' && c != '-' && c != '_' && c != '#')
      word += static_cast<char>(c | 0x20);
  }
  if (word.ends_with('s')) word.pop_back();
  const bool known = word == "broker" || word == "node" || word == "kafka";
  return known && !number.empty() && number.size() < 4 ? "broker " + number : "";
}

void report_unknown_target(Context& context, const std::string& text, const Place& place) {
  std::vector<std::string> known = keys_of(context.ids);
  for (const std::string& name : keys_of(context.producers)) known.push_back(name);
  for (const std::string& name : keys_of(context.groups)) known.push_back(name);
  for (const std::string& name : keys_of(context.queues)) known.push_back(name);
  known.insert(known.end(), context.applications.begin(), context.applications.end());
  for (const auto& clients : {context.receivers, context.senders})
    for (const std::string& name : keys_of(clients)) known.push_back(name);
  for (const TargetForm& row : target_forms())
    if (is_fixed(row) && (row.kind != TargetKind::registry || context.schema_versions > 0))
      known.emplace_back(row.form);
  std::string why;
  if (const std::string machine = machine_meant(text); !machine.empty())
    why = "; did you mean " + in_quotes(machine) + "?";
  else if (context.topics.contains(text.substr(0, text.rfind('-'))) || context.topics.contains(text))
    why = "; a partition is not a machine; did you mean 'leader of " + text + "'?";
  else if (text == "registry")
    why = "; the scenario has a schema registry only if a topic has 'schemas'";
  else if (text.find(',') != std::string::npos)
    why = "; write several targets as a list, such as [broker 1, broker 2]";
  else if (context.controllers > 1 && text.find("standby") != std::string::npos)
    why = "; name the controller by its id, such as 'controller " + std::to_string(context.first_controller + 1) + "'";
  else if (const auto found = nearest(text, known))
    why = "; did you mean " + in_quotes(*found) + "?";
  else
    why = "; examples of targets are broker N, controller, leader of TOPIC-N, a client name and an entry id";
  context.error(place, "unknown target " + in_quotes(text) + why);
}

/// A client that is named after an application with the key `group`. The target gets the name that the group gives it.
std::optional<Target> read_application(Context& context, const GroupSpec& group, const std::string& text,
                                       const Place& place) {
  const std::string name = group.own_name_of(text);
  if (name.empty()) {
    context.error(place, in_quotes(text) +
                             " is not a single member; write the application's name and the number of "
                             "one of its members, such as " +
                             text.substr(0, text.find('/')) + "/1");
    return std::nullopt;
  }
  const std::size_t slash = name.find('/');
  if (slash != std::string::npos && !read_numbered_client(context, name, slash, place)) return std::nullopt;
  return named_target(TargetKind::client, name);
}

/// One word: a fixed role, a client or an entry's id.
std::optional<Target> read_word(Context& context, const std::string& text, const Place& place) {
  if (const GroupSpec* group = context.group_of_application(text.substr(0, text.find('/'))))
    return read_application(context, *group, text, place);
  if (const std::size_t slash = text.find('/'); slash != std::string::npos) {
    if (!read_numbered_client(context, text, slash, place)) return std::nullopt;
    return named_target(TargetKind::client, text);
  }
  if (text == "registry" && context.schema_versions > 0) return named_target(TargetKind::registry, text);
  if (context.producers.contains(text) || context.groups.contains(text) || context.beside_kafka(text) ||
      context.applications.contains(text) || (context.has_mirror && text == kMirrorName))
    return named_target(TargetKind::client, text);
  if (context.ids.contains(text)) return named_target(TargetKind::entry, text);
  report_unknown_target(context, text, place);
  return std::nullopt;
}

/// The target that `words` name, without its text. `joined` has the words with one space between them.
std::optional<Target> read_target_words(Context& context, const std::vector<std::string>& words,
                                        const std::string& joined, const Place& place) {
  if (!words.empty() && words.size() <= 2 && words[0] == "zookeeper")
    return read_zookeeper_server(context, words.size() == 2 ? words[1] : "", place).transform([](int server) {
      return numbered_target(TargetKind::zookeeper, server);
    });
  for (const TargetForm& row : target_forms()) {
    if (is_fixed(row) && joined == row.form && row.kind != TargetKind::registry) {  // a client may have that name
      if (row.kind == TargetKind::all_controllers && !has_kraft_controllers(context, place)) return std::nullopt;
      return named_target(row.kind, "");
    }
    if (const std::string_view prefix = role_prefix(row); !prefix.empty() && joined.starts_with(prefix))
      return read_partition_of(context, row.kind, joined.substr(prefix.size()), place);
  }
  if (words.size() == 4 && words[0] == "follower" && words[2] == "of") {
    const auto number = read_integer(words[1]);
    if (number && *number >= 1 && *number < context.brokers) {
      auto target = read_partition_of(context, TargetKind::follower_of, words[3], place);
      if (target) target->number = static_cast<int>(*number);
      return target;
    }
    context.error(place, "there is no follower " + in_quotes(words[1]) + "; followers are numbered from 1");
    return std::nullopt;
  }
  if (words.size() == 3 && words[0] == "coordinator" && words[1] == "of")
    return read_coordinator(context, words[2], place);
  if (words.size() == 2 && words[0] == "broker") return read_broker(context, words[1], place);
  if (words.size() == 2 && words[0] == "controller") return read_controller(context, words[1], place);
  if (words.size() == 2 && words[0] == "rack") {
    if (context.racks.contains(words[1])) return named_target(TargetKind::rack, words[1]);
    const std::vector<std::string> known(context.racks.begin(), context.racks.end());
    context.error(place, "unknown rack " + in_quotes(words[1]) +
                             (known.empty() ? "; the cluster has no racks (cluster.racks)" : hint(words[1], known)));
    return std::nullopt;
  }
  if (words.size() == 1) return read_word(context, words[0], place);
  report_unknown_target(context, joined, place);
  return std::nullopt;
}

}  // namespace

std::optional<AssignedPartition> read_partition(Context& context, std::string_view text, const Place& place,
                                                bool whole_topic_too) {
  const std::string whole{text};
  if (whole_topic_too && context.topics.contains(whole)) return AssignedPartition{whole, -1};
  const std::size_t dash = text.rfind('-');
  const std::string name{text.substr(0, dash)};
  const auto number = read_integer(dash == std::string_view::npos ? "" : text.substr(dash + 1));
  const auto found = context.topics.find(name);
  if (!number || found == context.topics.end()) {
    std::vector<std::string> known;
    for (const auto& [known_topic, partitions] : context.topics)
      for (int i = 0; i < std::min(partitions, 3); ++i) known.push_back(known_topic + "-" + std::to_string(i));
    context.error(place, "unknown partition " + in_quotes(text) + hint(text, known));
    return std::nullopt;
  }
  if (*number >= found->second) {
    context.error(place, in_quotes(name) + " has no partition " + std::to_string(*number) + "; the last partition is " +
                             std::to_string(found->second - 1));
    return std::nullopt;
  }
  return AssignedPartition{name, static_cast<int>(*number)};
}

std::optional<Target> read_target(Context& context, const Node& node) {
  if (!node.is_text()) {
    context.error(node.place, "a target must be a single value, not " + std::string(kind_name(node)));
    return std::nullopt;
  }
  const std::vector<std::string> words = list_items(node.text, " \t\n");
  std::string joined;
  for (const std::string& word : words) joined += (joined.empty() ? "" : " ") + word;
  auto target = read_target_words(context, words, joined, node.place);
  if (target) target->text = joined;
  return target;
}

std::vector<Target> read_target_list(Context& context, const Node& node) {
  std::vector<Target> targets;
  const auto one = [&](const Node& item) {
    // An application that shares its group stands for its own members.
    if (const GroupSpec* group = context.group_of_application(item.text); group && group->applications.size() > 1) {
      for (int number = 1; !group->own_name_of(item.text + "/" + std::to_string(number)).empty(); ++number) {
        const std::string text = item.text + "/" + std::to_string(number);
        if (auto member = read_word(context, text, item.place)) {
          member->text = text;
          targets.push_back(std::move(*member));
        }
      }
    } else if (auto target = read_target(context, item)) {
      targets.push_back(std::move(*target));
    }
  };
  if (!node.is_list()) {
    one(node);
    return targets;
  }
  if (node.items.empty()) context.error(node.place, "the list of targets is empty");
  for (const Node* item : sound_items(context, node)) one(*item);
  return targets;
}

std::vector<Target> read_targets(Context& context, const SectionReader& section, std::string_view key) {
  const Field* field = section.field(key);
  return field == nullptr ? std::vector<Target>{} : read_target_list(context, field->value);
}

}  // namespace kafkasim::sim
