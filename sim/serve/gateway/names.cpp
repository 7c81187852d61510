#include "sim/serve/gateway/names.hpp"

#include "core/base/lookup.hpp"
#include "sim/run/host/outside_clients.hpp"
#include "sim/run/world/world.hpp"
#include "sim/serve/wire/bytes.hpp"

namespace kafkasim::sim::wire {
namespace {

template <class Ids>
typename Ids::mapped_type find_id(const Ids& ids, std::string_view name) {
  return value_or(ids, name, typename Ids::mapped_type{});
}

template <class Ids>
void add_all(Ids& ids, const std::vector<std::string>& names) {
  for (std::size_t i = 0; i < names.size(); ++i) ids.emplace(names[i], static_cast<std::int32_t>(i));
}

// 32 hexadecimal digits.
std::string seeded_digits(const World& world, std::string_view name, std::int32_t number) {
  Fingerprint hash;
  hash.absorb(world.scenario().seed);
  hash.absorb(name);
  hash.absorb(static_cast<std::uint64_t>(number));
  return hash.hex();
}

}  // namespace

bool is_legal_topic_name(std::string_view name) {
  constexpr std::size_t kLongest = 249;
  constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
  return !name.empty() && name != "." && name != ".." && name.size() <= kLongest &&
         name.find_first_not_of(kLetters) == std::string_view::npos;
}

Names::Names(World& world, const AddedNames& later, std::int64_t limit) : world_{world}, limit_{limit} {
  const Catalogue& catalogue = *world.plan->names;
  add_all(topics_, catalogue.topics);
  add_all(groups_, catalogue.groups);
  add_all(transactional_ids_, catalogue.transactional_ids);
  for (const auto& [name, id] : topics_) add_topic_name(world, name);  // a client can create it again
  for (const std::string& name : later.topics) add_topic_name(world, name);
  for (const std::string& name : later.groups) add_group_name(world, name);
  for (const std::string& name : later.transactional_ids) add_transactional_id(world, name);
}

TopicId Names::find_topic(std::string_view name) const { return find_id(topics_, name); }

GroupId Names::find_group(std::string_view name) const { return find_id(groups_, name); }

void Names::add(std::vector<std::string>& list, std::string_view name) {
  if (std::ssize(added_.topics) + std::ssize(added_.groups) + std::ssize(added_.transactional_ids) >= limit_)
    throw BadInput{"the clients have used " + std::to_string(limit_) + " names; raise --max-names"};
  list.emplace_back(name);
}

TopicId Names::topic(std::string_view name) {
  if (topics_.contains(name) || !is_legal_topic_name(name)) return find_topic(name);
  add(added_.topics, name);
  return topics_[std::string{name}] = add_topic_name(world_, std::string{name});
}

GroupId Names::group(std::string_view name) {
  if (groups_.contains(name)) return find_group(name);
  add(added_.groups, name);
  return groups_[std::string{name}] = add_group_name(world_, std::string{name});
}

TransactionalId Names::transactional_id(std::string_view name) {
  if (transactional_ids_.contains(name) || name.empty()) return find_id(transactional_ids_, name);
  add(added_.transactional_ids, name);
  return transactional_ids_[std::string{name}] = add_transactional_id(world_, std::string{name});
}

std::string Names::uuid(TopicId topic, std::int32_t incarnation) {
  const std::string digits = seeded_digits(world_, world_.plan->names->topic(topic), incarnation);
  std::string bytes;
  for (std::size_t i = 0; i < digits.size(); i += 2)
    bytes.push_back(static_cast<char>(std::stoi(digits.substr(i, 2), nullptr, 16)));
  uuids_[bytes] = {topic, incarnation};
  return bytes;
}

TopicId Names::find_uuid(std::string_view uuid) const {
  const auto [topic, incarnation] = find_id(uuids_, uuid);
  return topic.known() && View{world_}.metadata().incarnations.of(topic) == incarnation ? topic : TopicId{};
}

std::string Names::cluster_id() const { return "kafkasim-" + seeded_digits(world_, "", 0).substr(0, 13); }

}  // namespace kafkasim::sim::wire
