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

bool read_partition_of(Context& context, const std::string& text, const Place& place, Target& target) {
  if (context.applications.contains(text) && !context.topics.contains(text)) {
    target.name = text;
    target.partition = Target::kOfApplication;
    return true;
  }
  const std::size_t dash = text.rfind('-');
  if (context.told && !context.topics.contains(text) && dash != std::string::npos)
    if (const auto number = read_integer(text.substr(dash + 1)); number && *number < 1'000'000) {
      target.name = text.substr(0, dash);
      target.partition = static_cast<int>(*number);
      return true;
    }
  return read_partition(context, text, place, target.name, target.partition, true);
}

bool read_broker(Context& context, const std::string& number, const Place& place, Target& target) {
  target.kind = TargetKind::broker;
  target.number = read_broker_id(context, number, place);
  return target.number >= 0;
}

bool has_kraft_controllers(Context& context, const Place& place) {
  if (context.controllers == 0)
    context.error(place, "in ZooKeeper mode any broker can be the controller; write 'controller' or 'broker N'");
  return context.controllers > 0;
}

bool read_controller(Context& context, const std::string& number, const Place& place, Target& target) {
  if (!has_kraft_controllers(context, place)) return false;
  const auto id = read_integer(number);
  const int first = context.first_controller;
  const int last = first + context.controllers - 1;
  target.kind = context.dedicated_controllers ? TargetKind::controller : TargetKind::broker;
  if (id && *id >= first && *id <= last) {
    target.number = static_cast<int>(*id);
    return true;
  }
  const std::string known =
      first == last ? "the only one is " : "the controllers are " + std::to_string(first) + " to ";
  context.error(place, "there is no controller " + in_quotes(number) + "; " + known + std::to_string(last));
  return false;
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

bool read_coordinator(Context& context, const std::string& name, const Place& place, Target& target) {
  if (const GroupSpec* group = context.group_of_application(name); group != nullptr && group->name != name)
    return read_coordinator(context, group->name, place, target);
  target.kind = TargetKind::coordinator_of;
  target.name = name;
  if (context.applications.contains(name) && !context.outside_groups.contains(name))
    target.partition = Target::kOfApplication;
  if (context.outside_groups.contains(name) || context.applications.contains(name) ||
      (context.told && !context.producers.contains(name)))
    return true;
  const std::size_t slash = name.find('/');
  if (slash != std::string::npos && !read_numbered_client(context, name, slash, place)) return false;
  const std::string of = name.substr(0, slash);
  if (context.groups.contains(name) || context.transactional.contains(of)) return true;
  if (context.producers.contains(of))
    context.error(place, in_quotes(name) + " has no coordinator: it has no transactional.id in its 'config'");
  else
    context.error(place, "unknown group " + in_quotes(name) + hint(name, keys_of(context.groups)));
  return false;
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

bool unknown_target(Context& context, const std::string& text, const Place& place) {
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
  return false;
}

/// A client that is named after an application with the key `group`. The target gets the name that the group gives it.
bool read_application(Context& context, const GroupSpec& group, const std::string& text, const Place& place,
                      Target& target) {
  target.kind = TargetKind::client;
  target.name = group.own_name_of(text);
  const std::size_t slash = target.name.find('/');
  if (target.name.empty())
    context.error(place, in_quotes(text) +
                             " is not a single member; write the application's name and the number of "
                             "one of its members, such as " +
                             text.substr(0, text.find('/')) + "/1");
  return !target.name.empty() &&
         (slash == std::string::npos || read_numbered_client(context, target.name, slash, place));
}

/// One word: a fixed role, a client or an entry's id.
bool read_word(Context& context, const std::string& text, const Place& place, Target& target) {
  if (const GroupSpec* group = context.group_of_application(text.substr(0, text.find('/'))))
    return read_application(context, *group, text, place, target);
  target.name = text;
  if (const std::size_t slash = text.find('/'); slash != std::string::npos) {
    target.kind = TargetKind::client;
    return read_numbered_client(context, text, slash, place);
  }
  if (text == "registry" && context.schema_versions > 0) {
    target.kind = TargetKind::registry;
    return true;
  }
  if (context.producers.contains(text) || context.groups.contains(text) || context.beside_kafka(text) ||
      context.applications.contains(text)) {
    target.kind = TargetKind::client;
    return true;
  }
  if (context.has_mirror && text == kMirrorName) {
    target.kind = TargetKind::client;
    return true;
  }
  if (context.ids.contains(text)) {
    target.kind = TargetKind::entry;
    return true;
  }
  return unknown_target(context, text, place);
}

}  // namespace

bool read_partition(Context& context, std::string_view text, const Place& place, std::string& topic, int& partition,
                    bool whole_topic_too) {
  const std::string whole{text};
  if (whole_topic_too && context.topics.contains(whole)) {
    topic = whole;
    partition = -1;
    return true;
  }
  const std::size_t dash = text.rfind('-');
  const std::string name{text.substr(0, dash)};
  const auto number =
      read_integer(dash == std::string_view::npos ? "" : text.substr(dash + 1));
  const auto found = context.topics.find(name);
  if (!number || found == context.topics.end()) {
    std::vector<std::string> known;
    for (const auto& [known_topic, partitions] : context.topics)
      for (int i = 0; i < std::min(partitions, 3); ++i) known.push_back(known_topic + "-" + std::to_string(i));
    context.error(place, "unknown partition " + in_quotes(text) + hint(text, known));
    return false;
  }
  if (*number >= found->second) {
    context.error(place, in_quotes(name) + " has no partition " + std::to_string(*number) +
                             "; the last partition is " + std::to_string(found->second - 1));
    return false;
  }
  topic = name;
  partition = static_cast<int>(*number);
  return true;
}

bool read_target(Context& context, const Node& node, Target& target) {
  if (!node.is_text()) {
    context.error(node.place, "a target must be a single value, not " + std::string(kind_name(node)));
    return false;
  }
  const std::vector<std::string> words = list_items(node.text, " \t\n");
  std::string joined;
  for (const std::string& word : words) joined += (joined.empty() ? "" : " ") + word;
  target.text = joined;
  if (!words.empty() && words.size() <= 2 && words[0] == "zookeeper")
    return read_zookeeper_target(context, words.size() == 2 ? words[1] : "", node.place, target);
  for (const TargetForm& row : target_forms()) {
    if (is_fixed(row) && joined == row.form && row.kind != TargetKind::registry) {  // a client may have that name
      target.kind = row.kind;
      return row.kind != TargetKind::all_controllers || has_kraft_controllers(context, node.place);
    }
    if (const std::string_view prefix = role_prefix(row); !prefix.empty() && joined.starts_with(prefix)) {
      target.kind = row.kind;
      return read_partition_of(context, joined.substr(prefix.size()), node.place, target);
    }
  }
  if (words.size() == 4 && words[0] == "follower" && words[2] == "of") {
    const auto number = read_integer(words[1]);
    target.kind = TargetKind::follower_of;
    if (number && *number >= 1 && *number < context.brokers) {
      target.number = static_cast<int>(*number);
      return read_partition_of(context, words[3], node.place, target);
    }
    context.error(node.place, "there is no follower " + in_quotes(words[1]) + "; followers are numbered from 1");
    return false;
  }
  if (words.size() == 3 && words[0] == "coordinator" && words[1] == "of")
    return read_coordinator(context, words[2], node.place, target);
  if (words.size() == 2 && words[0] == "broker") return read_broker(context, words[1], node.place, target);
  if (words.size() == 2 && words[0] == "controller") return read_controller(context, words[1], node.place, target);
  if (words.size() == 2 && words[0] == "rack") {
    target.kind = TargetKind::rack;
    target.name = words[1];
    if (context.racks.contains(words[1])) return true;
    const std::vector<std::string> known(context.racks.begin(), context.racks.end());
    context.error(node.place,
                  "unknown rack " + in_quotes(words[1]) +
                      (known.empty() ? "; the cluster has no racks (cluster.racks)" : hint(words[1], known)));
    return false;
  }
  if (words.size() == 1) return read_word(context, words[0], node.place, target);
  return unknown_target(context, joined, node.place);
}

std::vector<Target> read_target_list(Context& context, const Node& node) {
  std::vector<Target> targets;
  const auto one = [&](const Node& item) {
    Target target;
    // An application that shares its group stands for its own members.
    if (const GroupSpec* group = context.group_of_application(item.text); group && group->applications.size() > 1) {
      for (int number = 1; !group->own_name_of(item.text + "/" + std::to_string(number)).empty(); ++number) {
        target.text = item.text + "/" + std::to_string(number);
        if (read_word(context, target.text, item.place, target)) targets.push_back(target);
      }
    } else if (read_target(context, item, target)) {
      targets.push_back(std::move(target));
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
