#include "sim/run/host/outside_clients.hpp"

#include <algorithm>
#include <memory>
#include <vector>

#include "sim/run/world/name_index.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

// All processes share the catalogue. A run with real clients is never copied, so its catalogue can grow in place.
std::shared_ptr<Catalogue> open_catalogue(World& world) {
  return std::const_pointer_cast<Catalogue>(std::shared_ptr<const Catalogue>{world.plan->names});
}

std::int32_t add_name(World& world, std::vector<std::string> Catalogue::*list, NamePositions NameIndex::*index,
                      const std::string& name) {
  NamePositions& positions = (*std::const_pointer_cast<NameIndex>(world.plan->index)).*index;
  if (const auto known = positions.find(name)) return static_cast<std::int32_t>(*known);
  std::vector<std::string>& names = (*open_catalogue(world)).*list;
  positions.add(name, names.size());
  names.push_back(name);
  return static_cast<std::int32_t>(names.size()) - 1;
}

}  // namespace

TopicId add_topic_name(World& world, const std::string& name) {
  const TopicId id{add_name(world, &Catalogue::topics, &NameIndex::topics, name)};
  std::vector<TopicId>& automatic = open_catalogue(world)->automatic_topics;
  const auto place = std::ranges::lower_bound(automatic, id);
  if (!world.plan->names->is_internal(id) && (place == automatic.end() || *place != id)) automatic.insert(place, id);
  return id;
}

GroupId add_group_name(World& world, const std::string& name) {
  return GroupId{add_name(world, &Catalogue::groups, &NameIndex::groups, name)};
}

TransactionalId add_transactional_id(World& world, const std::string& name) {
  return TransactionalId{add_name(world, &Catalogue::transactional_ids, &NameIndex::transactional_ids, name)};
}

}  // namespace kafkasim::sim
