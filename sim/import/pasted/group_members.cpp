#include "sim/import/pasted/group_members.hpp"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/group/assignor/assignor.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/cluster_plan.hpp"

namespace kafkasim::sim::pasted {
namespace {

using Names = std::set<std::string>;

Names topics_of(const Names& partitions) {
  Names topics;
  for (const std::string& partition : partitions) topics.emplace(before(partition, " "));
  return topics;
}

bool has_differences(const ByMember& topics) {
  return std::ranges::any_of(topics, [&](const auto& own) { return own.second != topics.begin()->second; });
}

bool has_shared_topic(const ByMember& topics) {
  Names seen;
  for (const auto& [member, own] : topics)
    for (const std::string& topic : own)
      if (!seen.insert(topic).second) return true;
  return false;
}

class MemberImport {
 public:
  MemberImport(const Group& group, ImportedClient& client, ImportedConfig& imported)
      : group_{group},
        client_{client},
        imported_{imported},
        name_{client.name.empty() ? "the group" : "group " + client.name} {}

  void add_all() {
    const bool has_owners = !group_.owned.empty() && std::ssize(group_.owned) <= client_.instances;
    const bool has_pattern = client_.keys.contains("pattern");
    const bool are_stated = !has_pattern && std::ssize(group_.subscribed) >= client_.instances;
    const bool are_apart = !has_pattern && !has_owners && group_.subscribed.empty() &&
                           std::ssize(group_.assigned) == client_.instances && !has_shared_topic(group_.assigned);
    const ByMember& logged = group_.subscribed.empty() ? group_.assigned : group_.subscribed;
    const bool has_own_topics = (are_stated || are_apart) && has_differences(logged);
    if (has_own_topics) client_.instances = static_cast<int>(logged.size());
    if (has_own_topics || has_owners) number_members(has_own_topics ? logged : group_.owned);
    set_static();
    if (has_owners && !are_stated) return follow_owners();
    ByMember topics;
    for (const auto& [number, id] : ids_)
      topics[number] = has_own_topics ? logged.at(id) : Names{std::from_range, client_.topics};
    if (has_own_topics)
      set_topics(topics, !are_stated);
    else if (!are_stated && client_.instances > 1 && client_.topics.size() > 1)
      remark_on_equal_topics();
    // Without the owners, only one subscriber for each topic makes the assignment certain.
    const bool shows_parts = group_.members.size() + group_.assigned.size() > 1;
    if (has_owners ? !reproduces(topics) : shows_parts && (!has_own_topics || has_shared_topic(topics)))
      remark_on_other_partitions();
  }

 private:
  // An assignor sorts the members by their ids, so member 10 of a scenario comes before member 2. The members without
  // partitions come last, and have no id here.
  void number_members(const ByMember& members) {
    for (int number = 1; number <= client_.instances; ++number) ids_[std::to_string(number)];
    auto next = ids_.begin();
    for (const auto& [id, own] : members) (next++)->second = id;
    for (const std::string& id : group_.members)
      if (next != ids_.end() && !members.contains(id) && !group_.owned.empty()) (next++)->second = id;
  }

  void set_static() {
    if (group_.static_members.empty()) return;
    const auto is_static = [this](const std::string& id) { return group_.static_members.contains(id); };
    const bool lists_static = std::ranges::any_of(group_.members, is_static);
    if (lists_static ? std::ranges::all_of(group_.members, is_static) : !group_.has_dynamic_client) {
      client_.keys["static"] = "true";
      return;
    }
    if (ids_.empty()) {
      ByMember members;
      for (const std::string& id : lists_static ? group_.members : group_.logged_clients) members[id];
      if (std::ssize(members) <= client_.instances) number_members(members);
    }
    client_.keys.erase("static");
    for (const auto& [number, id] : ids_)
      if (is_static(id) && client_.instances > 1) {
        client_.keys["members/" + number + "/static"] = "true";
        client_.member_topics.resize(ids_.size());
      }
    if (client_.member_topics.empty())
      imported_.remark("Only some members of " + name_ + " are static. In the scenario, none is.");
  }

  void remark_on_equal_topics() {
    imported_.remark("Each member of " + name_ + " is assumed to subscribe to all topics of the group.");
  }

  void remark_on_other_partitions() {
    const bool lacks_assignor = group_.assignor.empty() && !group_.owned.empty();
    imported_.remark("In the scenario, the members of " + name_ + " can own other partitions than the real ones." +
                     (lacks_assignor ? " kafka-consumer-groups --describe --state shows the real assignor." : ""));
  }

  void set_topics(const ByMember& topics, bool is_assumed) {
    client_.member_topics.resize(topics.size());
    for (const auto& [number, own] : topics)
      client_.member_topics.at(static_cast<std::size_t>(id_in(number) - 1)).assign_range(own);
    if (is_assumed)
      imported_.remark("The members of " + name_ +
                       " own different topics, so each is assumed to subscribe only to its own.");
  }

  // Committed offsets stay when the last member unsubscribes.
  void drop_topics_without_owner() {
    Names used;
    for (const auto& [id, partitions] : group_.owned) used.merge(topics_of(partitions));
    for (const auto& [id, topics] : group_.subscribed) used.insert_range(topics);
    std::vector<std::string> kept, dropped;
    for (const std::string& topic : client_.topics) (used.contains(topic) ? kept : dropped).push_back(topic);
    if (dropped.empty()) return;
    client_.topics = kept;
    imported_.remark(fmt::format("No member of {} owns a partition of {}, so none is assumed to subscribe to {}", name_,
                                 fmt::join(dropped, ", "), dropped.size() == 1 ? "it." : "them."));
  }

  // Null for the assignors of the consumer protocol, whose result depends on random member ids.
  decltype(core::Assignor::assign) assignor() const {
    if (value_in(client_.config, "group.protocol") == "consumer") return nullptr;
    const std::string first = lower_case(before(value_in(client_.config, "partition.assignment.strategy"), ","));
    if (first.contains("sticky")) return client_.librdkafka ? core::assign_librdkafka_sticky : core::assign_sticky;
    return first.contains("roundrobin") ? core::assign_round_robin : core::assign_range;
  }

  // Whether the members get the sets of partitions in the text, if they subscribe to these topics.
  bool reproduces(const ByMember& subscriptions) const {
    constexpr int kMostPartitions = 10'000;  // as in a scenario
    if (assignor() == nullptr && has_shared_topic(subscriptions)) return false;
    std::vector<core::AssignorTopic> topics;
    for (const ImportedTopic& topic : imported_.topics)
      if (group_.topics.contains(topic.name))
        topics.push_back({TopicId{static_cast<std::int32_t>(topics.size())}, topic.name,
                          parse_count(topic.partitions, kMostPartitions)});
    std::vector<core::AssignorMember> members;
    for (const auto& [number, own] : subscriptions) {
      const bool is_static = client_.keys.contains("static") || client_.keys.contains("members/" + number + "/static");
      members.push_back({number, is_static ? number : "", {}});
      for (const core::AssignorTopic& topic : topics)
        if (own.contains(topic.name)) members.back().subscription.push_back(topic.id);
    }
    ByMember by_first;  // each set, by its first partition
    for (const auto& [number, assignment] :
         (assignor() == nullptr ? core::assign_range : assignor())(members, topics)) {
      Names partitions;
      for (const TopicPartition tp : assignment)
        partitions.insert(topics[static_cast<std::size_t>(tp.topic.value())].name + " " + std::to_string(tp.partition));
      if (!partitions.empty()) by_first[*partitions.begin()] = partitions;
    }
    for (const auto& [id, partitions] : group_.owned)
      if (!partitions.empty() && by_first[*partitions.begin()] != partitions) return false;
    return by_first.size() == group_.owned.size();
  }

  // A member without partitions probably subscribes to topics that have more members than partitions.
  ByMember owned_topics() const {
    const Names of_group{std::from_range, client_.topics};
    Names full = of_group;
    for (const auto& [id, partitions] : group_.owned) {
      Names seen;
      for (const std::string& partition : partitions)
        if (const std::string topic{before(partition, " ")}; !seen.insert(topic).second) full.erase(topic);
    }
    ByMember topics;
    for (const auto& [number, id] : ids_)
      topics[number] = group_.owned.contains(id) ? topics_of(group_.owned.at(id)) : full.empty() ? of_group : full;
    return topics;
  }

  // All assignors but `range` give members with equal subscriptions the same number of partitions, give or take one.
  bool may_have_equal_topics() const {
    std::size_t most = 0, fewest = group_.owned.size() < ids_.size() ? 0 : kAbsent;
    for (const auto& [id, partitions] : group_.owned) {
      most = std::max(most, partitions.size());
      fewest = std::min(fewest, partitions.size());
    }
    return assignor() != core::assign_range && most <= fewest + 1;
  }

  void follow_owners() {
    const bool has_pattern = client_.keys.contains("pattern");
    if (!has_pattern) drop_topics_without_owner();
    ByMember equal;
    for (const auto& [number, id] : ids_) equal[number] = {std::from_range, client_.topics};
    const ByMember own = owned_topics();
    const bool may_differ = !has_pattern && has_differences(own);
    const bool is_equal = !has_differences(group_.subscribed) && reproduces(equal);
    const bool is_own = !is_equal && may_differ && reproduces(own);
    if (is_own || (!is_equal && may_differ && (has_differences(group_.subscribed) || !may_have_equal_topics())))
      set_topics(own, true);
    else if (may_differ)
      remark_on_equal_topics();
    if (!is_equal && !is_own) remark_on_other_partitions();
  }

  const Group& group_;
  ImportedClient& client_;
  ImportedConfig& imported_;
  const std::string name_;
  Settings ids_;  // by the number in the scenario
};

}  // namespace

void import_members(const Group& group, ImportedClient& client, ImportedConfig& imported) {
  MemberImport{group, client, imported}.add_all();
}

}  // namespace kafkasim::sim::pasted
