#include "sim/scenario/sections/group_ids.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "core/protocol/catalogue.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {
namespace {

// A key that only a whole group can have, and in which two applications differ. Empty if there is none.
std::string_view differing_key(const GroupSpec& first, const GroupSpec& second) {
  const MemberSpec &a = first.prototype, &b = second.prototype;
  if (a.config.client.kind != b.config.client.kind) return "'client'";
  if (a.failure != b.failure) return "'on.failure'";
  if (a.slow != b.slow) return "'slow.records'";
  if (a.workers != b.workers) return "'workers'";
  if (a.config.heartbeats_between_records != b.config.heartbeats_between_records) return "'heartbeats'";
  if (a.config.group != b.config.group) return "group settings (consumer.*)";
  return first.bootstrap != second.bootstrap ? "'bootstrap'" : "";
}

void add_application(Context& context, const Place& place, GroupSpec entry, GroupSpec& group) {
  if (entry.share() || !entry.assign.empty() || entry.has_random_id || entry.members.empty())
    context.error(place, in_quotes(entry.name) + " cannot be a part of the group " + in_quotes(group.name) +
                             "; it needs members that subscribe, without 'share', 'assign' or 'group: random'");
  if (!group.applications.empty()) {
    if (const std::string_view key = differing_key(group, entry); !key.empty())
      context.error(
          place, fmt::format(
                     "the applications of one group need the same {}, but {} differs from {}; give both the same value",
                     key, in_quotes(entry.name), in_quotes(group.applications.front().name)));
    if (entry.prototype.deduplicate != Deduplicate::none || group.prototype.deduplicate != Deduplicate::none)
      context.error(place, "applications that share a group cannot have 'deduplicate'; remove that key");
  }
  const int first = static_cast<int>(group.members.size()) + 1;
  group.applications.push_back({entry.name, first, static_cast<int>(entry.members.size()), entry.topics});
  for (MemberSpec& member : entry.members) {
    member.number += first - 1;
    add_topics(group, member);
    group.members.push_back(std::move(member));
  }
  if (context.librdkafka_clients.contains(entry.name)) context.librdkafka_clients.insert(group.name);
  if (context.growing_groups.contains(entry.name)) context.growing_groups.insert(group.name);
  context.groups.erase(entry.name);
  context.groups[group.name] = static_cast<int>(group.members.size());
}

// The group that an entry names in the way of an operator's tool. Empty if it names none.
std::string group_named_by(const Entry& entry) {
  if (const auto* request = entry.get_if<verbs::GroupRequest>()) return request->group;
  if (const auto* change = entry.get_if<verbs::AlterConfig>()) return change->group;
  const auto* offsets = entry.get_if<verbs::SendOffsets>();
  return offsets == nullptr ? "" : without_instance(offsets->group);
}

void check_timeline_of(Context& context, const GroupSpec& group, const std::vector<Entry>& timeline) {
  const auto is_group = [&group](const Target& target) { return target.name == group.name; };
  for (const Entry& entry : timeline) {
    const bool joins = entry.is<verbs::Join>() && std::ranges::any_of(entry.targets, is_group);
    if (joins && group.has_random_id)
      context.error(entry.place,
                    "with 'group: random', a further member would be a group by itself; write another "
                    "entry under 'consumers', with a later 'start'");
    else if (joins)
      context.error(entry.place,
                    "'join' does not support a group that applications share; give the application "
                    "another member with a later 'start'");
    else if (group.has_random_id && group_named_by(entry) == group.name)
      context.error(entry.place, "this entry needs the id of the group, but " + in_quotes(group.name) +
                                     " takes a new one at each start; remove 'group: random' or the entry");
  }
}

}  // namespace

NamedGroupId read_group_id(const SectionReader& section, GroupSpec& group) {
  const Node* node = section.text("group");
  if (node == nullptr) return {"", group.place};
  if (node->text.empty()) section.error("group", "a group id must not be empty; write a name, or remove 'group'");
  group.has_random_id = node->text == "random";
  if (!group.has_random_id) return {node->text, node->place};
  if (group.share() || !group.assign.empty())
    section.error("group", "'group: random' does not support 'share' or 'assign'; remove one of these keys");
  else if (group.members.size() != 1)
    section.error("group",
                  "with 'group: random', each member is a group by itself; write 'members: 1', and one "
                  "entry under 'consumers' for each further instance");
  return {"", node->place};
}

void merge_groups(Context& context, const std::vector<NamedGroupId>& ids, std::vector<GroupSpec>& groups) {
  constexpr std::size_t kUnplaced = -1;
  std::map<std::string, std::size_t> places;  // of the groups that an entry with another name joins
  for (std::size_t i = 0; i < ids.size(); ++i)
    if (!ids[i].id.empty() && ids[i].id != groups[i].name && places.emplace(ids[i].id, kUnplaced).second &&
        !context.groups.contains(ids[i].id))
      declare_name(context, ids[i].id, "consumer group", ids[i].place);
  if (places.empty()) return;
  std::vector<GroupSpec> merged;
  for (std::size_t i = 0; i < ids.size(); ++i) {
    GroupSpec& entry = groups[i];
    const std::string id = ids[i].id.empty() ? entry.name : ids[i].id;
    const bool is_joined = id != entry.name && places.contains(entry.name);
    if (is_joined)
      context.error(ids[i].place, "another consumer has 'group: " + entry.name + "'; write 'group: " + id + "' there");
    const auto place = places.find(id);
    if (place == places.end() || is_joined) {
      merged.push_back(std::move(entry));
      continue;
    }
    if (place->second == kUnplaced) {
      place->second = merged.size();
      merged.push_back(entry);
      merged.back().name = id;
      merged.back().members.clear();
    }
    add_application(context, ids[i].place, std::move(entry), merged[place->second]);
  }
  groups = std::move(merged);
}

void check_group_ids(Context& context, const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers) {
    if (!group.has_random_id && group.applications.size() < 2) continue;
    check_timeline_of(context, group, scenario.timeline);
    if (scenario.mirror)
      context.error(group.place, "'mirror' does not support a shared or random group id; remove the key 'group'");
    if (group.has_random_id && &group - scenario.consumers.data() >= kRenewableGroups)
      context.error(group.place, "too many groups precede this 'group: random'; move it to the top of 'consumers'");
  }
}

}  // namespace kafkasim::sim
