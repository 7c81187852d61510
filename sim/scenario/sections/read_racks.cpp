#include "sim/scenario/sections/read_racks.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <ranges>

#include "sim/scenario/literals/hints.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kLongestRackName = 249;  // each machine has a copy of the name

void read_rack_map(Context& context, const Node& node, std::map<int, std::string>& racks) {
  for (const Field& field : node.fields) {
    context.racks.insert(field.key);
    if (!field.value.is_list()) {
      context.error(field.place, "rack '" + field.key + "' needs a list of its brokers, such as [1, 4]");
      continue;
    }
    for (const Node* item : sound_items(context, field.value)) {
      const int id = read_broker_id(context, item->text, item->place);
      if (id < 0) continue;
      if (racks.contains(id))
        context.error(item->place, "broker " + item->text + " is already in rack '" + racks[id] + "'");
      racks[id] = field.key;
    }
  }
  for (int id = context.first_broker; id <= context.last_broker(); ++id)
    if (!racks.contains(id)) context.error(node.place, "broker " + std::to_string(id) + " has no rack");
}

std::vector<std::string> rack_names(Context& context, const std::vector<const Node*>& items) {
  std::vector<std::string> names;
  for (const Node* item : items)
    if (items.size() > 1 && item->text.size() > kLongestRackName)
      context.error(item->place, "a rack in a list can have at most 249 characters; write a shorter name");
    else
      names.push_back(item->text);
  return names;
}

void read_broker_racks(Context& context, const SectionReader& section, std::map<int, std::string>& racks) {
  const Field* field = section.field("racks");
  if (field != nullptr && field->value.is_map()) return read_rack_map(context, field->value, racks);
  const auto items = section.items("racks");
  if (items.empty()) return;
  const std::vector<std::string> names = rack_names(context, items);
  for (int id = context.first_broker; id <= context.last_broker(); ++id)
    racks[id] = rack_in_turn(names, id - context.first_broker + 1);
  context.racks.insert_range(names);
}

// A rack may have only a controller, as the third site of a cluster in two data centres has.
void read_controller_racks(Context& context, const SectionReader& section, ClusterSpec& cluster) {
  const auto items = section.items("controllers.rack");
  if (items.empty()) return;
  const Place& place = section.field("controllers.rack")->place;
  if (cluster.dedicated_controllers() == 0)  // only a warning, so that variants can change the mode
    return context.no_effect(place, "'controllers.rack' has no effect, because each controller is also a broker");
  if (cluster.racks.empty()) context.warning(place, "the brokers have no racks; write 'cluster.racks'");
  const std::vector<std::string> names = rack_names(context, items);
  for (int number = 1; number <= cluster.dedicated_controllers(); ++number) {
    const std::string rack = rack_in_turn(names, number);
    cluster.controller_racks[kFirstControllerId + number - 1] = rack;
    context.racks.insert(rack);
    context.controller_racks.insert(rack);
  }
}

void warn_of_unknown_rack(Context& context, const Node& rack) {
  if (rack.text.empty() || context.racks.contains(rack.text)) return;
  const std::vector<std::string> known(std::from_range, context.racks);
  context.warning(rack.place,
                  "no broker is in rack '" + rack.text + "'" +
                      (known.empty() ? "; the cluster has no racks (cluster.racks)" : hint(rack.text, known)));
}

}  // namespace

void read_cluster_racks(Context& context, const SectionReader& section, ClusterSpec& cluster) {
  read_broker_racks(context, section, cluster.racks);
  read_controller_racks(context, section, cluster);
}

std::vector<std::string> read_client_racks(Context& context, const SectionReader& section) {
  const auto items = section.items("rack");
  for (const Node* item : items) warn_of_unknown_rack(context, *item);
  return rack_names(context, items);
}

void read_member_rack(Context& context, const SectionReader& section, MemberSpec& member) {
  const Node* rack = section.text("rack");
  if (rack == nullptr) return;
  warn_of_unknown_rack(context, *rack);
  member.rack = rack->text;
}

std::string only_rack(const std::vector<std::string>& racks) {
  const auto is_first = [&](const std::string& rack) { return rack == racks.front(); };
  return !racks.empty() && std::ranges::all_of(racks, is_first) ? racks.front() : "";
}

}  // namespace kafkasim::sim
