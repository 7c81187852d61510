#include "tests/golden/server_assignors.hpp"

#include <algorithm>
#include <map>

#include "core/base/id_map.hpp"
#include "core/group/consumer/server_assignor.hpp"
#include "tests/golden/partition_names.hpp"
#include "tests/golden/recorded_rules.hpp"

namespace kafkasim::golden {

Verdict judge_server_assignor(const std::string& assignor, const Json& input) {
  PartitionNames names;
  IdMap<TopicId, std::int32_t> counts;
  for (const auto& [name, count] : input.at("topics").items()) counts[names.topic(name)] = count.get<std::int32_t>();
  core::ServerAssignorInput given;
  const Json& members = input.at("members");
  for (const Json& entry : members) {
    core::ServerAssignorInput::Member member{
        {}, names.topics(entry.at("subscribed")), names.partitions(entry.at("owned"))};
    if (entry.contains("instance")) member.instance_id = entry.at("instance").get_ref<const std::string&>();
    if (entry.at("subscribed") != members.front().at("subscribed")) given.homogeneous = false;
    for (const TopicId topic : member.topics) given.partition_counts[topic] = counts.at(topic);
    std::erase_if(member.previous,
                  [&member](TopicPartition tp) { return !std::ranges::binary_search(member.topics, tp.topic); });
    given.members.push_back(std::move(member));
  }
  const core::TargetAssignments targets =
      assignor == "uniform" ? core::assign_uniformly(given, kRecordedRules) : core::assign_by_range(given);
  Json expected = Json::object(), seen = Json::object();
  for (std::size_t i = 0; i < targets.size(); ++i) {
    const std::string id = members[i].at("id").get<std::string>();
    expected[id] = names.json(names.partitions(input.at("expected").value(id, Json::array())));
    seen[id] = names.json(targets[i]);
  }
  return {expected.dump(), seen.dump()};
}

}  // namespace kafkasim::golden
