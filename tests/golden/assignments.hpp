// Converts the members, topics and assignments of the assignor cases from and to JSON.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <utility>
#include <vector>

#include "core/group/assignor/assignor.hpp"
#include "tests/golden/adapter.hpp"

namespace kafkasim::golden {

/// The input of one assignment: topics and group members.
class AssignmentCase {
 public:
  /// `topics`: {"t0": 3}; `members`: [{"id", "subscribed", "instance"?, "owned", "generation"}].
  AssignmentCase(const Json& topics, const Json& members) {
    for (const auto& [name, partitions] : topics.items())
      topics_.push_back({id(name), name, partitions.get<std::int32_t>()});
    for (const Json& entry : members) {
      core::AssignorMember member{entry.at("id").get<std::string>(), entry.value("instance", std::string{}), {}};
      for (const Json& name : entry.at("subscribed")) member.subscription.push_back(id(name.get<std::string>()));
      member.generation = Generation{entry.value("generation", -1)};
      for (const Json& owned : entry.value("owned", Json::array())) {
        const std::string text = owned.get<std::string>();
        const std::size_t dash = text.rfind('-');
        member.owned.push_back({id(text.substr(0, dash)), std::stoi(text.substr(dash + 1))});
      }
      members_.push_back(std::move(member));
    }
  }

  /// Runs the assignor. Returns {"A": ["t0-0", ...]}, with the partitions in the assignor's order.
  Json answer(const core::Assignor& assignor) const {
    Json seen = Json::object();
    for (const auto& [member, assignment] : assignor.assign(members_, topics_)) {
      Json list = Json::array();
      for (const TopicPartition& tp : assignment)
        list.push_back(names_.at(tp.topic) + "-" + std::to_string(tp.partition));
      seen[member] = std::move(list);
    }
    return seen;
  }

 private:
  TopicId id(const std::string& name) {
    const TopicId found = ids_.try_emplace(name, TopicId{static_cast<std::int32_t>(ids_.size())}).first->second;
    names_[found] = name;
    return found;
  }

  std::map<std::string, TopicId> ids_;
  std::map<TopicId, std::string> names_;
  std::vector<core::AssignorTopic> topics_;
  std::vector<core::AssignorMember> members_;
};

}  // namespace kafkasim::golden
