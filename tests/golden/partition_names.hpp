// Converts the partitions of a case, such as "t0-3", from and to JSON.
#pragma once

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "core/protocol/consumer_group_records.hpp"
#include "tests/golden/adapter.hpp"

namespace kafkasim::golden {

/// The names of MemberState in the cases.
inline const std::vector<std::string> kMemberStates = {"STABLE", "UNREVOKED_PARTITIONS", "UNRELEASED_PARTITIONS"};

/// A topic gets its id when it is first named.
class PartitionNames {
 public:
  TopicId topic(const std::string& name) {
    const auto index = std::ranges::find(names_, name) - names_.begin();
    if (index == std::ssize(names_)) names_.push_back(name);
    return TopicId{static_cast<std::int32_t>(index)};
  }
  const std::string& name(TopicId id) const { return names_.at(static_cast<std::size_t>(id.value())); }

  std::vector<TopicId> topics(const Json& list) {
    std::vector<TopicId> ids;
    for (const Json& entry : list) ids.push_back(topic(entry.get<std::string>()));
    std::ranges::sort(ids);
    return ids;
  }
  TopicPartition partition(const std::string& text) {
    const std::size_t dash = text.rfind('-');
    return {topic(text.substr(0, dash)), std::stoi(text.substr(dash + 1))};
  }
  Assignment partitions(const Json& list) {
    Assignment assignment;
    for (const Json& entry : list) assignment.push_back(partition(entry.get<std::string>()));
    std::ranges::sort(assignment);
    return assignment;
  }
  /// `member` has the fields state, epoch, previous_epoch, assigned and pending_revocation.
  CurrentAssignment current(const Json& member) {
    const auto state = std::ranges::find(kMemberStates, member.at("state").get<std::string>());
    CurrentAssignment value{member.at("epoch").get<std::int32_t>(), member.at("previous_epoch").get<std::int32_t>(),
                            static_cast<MemberState>(state - kMemberStates.begin())};
    for (const TopicPartition tp : partitions(member.at("assigned"))) value.assigned.push_back({tp, value.epoch});
    for (const TopicPartition tp : partitions(member.value("pending_revocation", Json::array())))
      value.pending_revocation.push_back({tp, value.epoch});
    return value;
  }

  /// Ordered by topic name and partition number, as in the cases.
  Json json(Assignment assignment) const {
    std::ranges::sort(assignment, [this](TopicPartition a, TopicPartition b) {
      return a.topic == b.topic ? a.partition < b.partition : name(a.topic) < name(b.topic);
    });
    Json list = Json::array();
    for (const TopicPartition tp : assignment) list.push_back(name(tp.topic) + "-" + std::to_string(tp.partition));
    return list;
  }
  Json json(const CurrentAssignment& value) const {
    const auto list = [this](const AssignedPartitions& entries) {
      Assignment assignment;
      for (const AssignedPartition& entry : entries) assignment.push_back(entry.partition);
      return json(assignment);
    };
    return {{"state", kMemberStates.at(static_cast<std::size_t>(value.state))},
            {"epoch", value.epoch},
            {"previous_epoch", value.previous_epoch},
            {"assigned", list(value.assigned)},
            {"pending_revocation", list(value.pending_revocation)}};
  }

 private:
  std::vector<std::string> names_;
};

}  // namespace kafkasim::golden
