// `range`: each topic on its own, contiguous runs in member order. Where racks count, partitions go first to
// members that sit beside a replica, and topics that are read alike stay together (KIP-881).
#include <algorithm>
#include <map>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/group/assignor/assignor.hpp"
#include "core/group/assignor/assignor_order.hpp"
#include "core/group/assignor/assignor_racks.hpp"

namespace kafkasim::core {
namespace {

/// One topic while it is shared out. Members are numbered by their place among its readers.
class RangeTopic {
 public:
  RangeTopic(const AssignorTopic& topic, const std::vector<AssignorMember>& members,
             const std::vector<std::size_t>& order)
      : topic_{&topic}, taken_(static_cast<std::size_t>(topic.partitions)) {
    std::vector<std::string> racks;
    for (const std::size_t member : order) {
      if (!subscribes(members[member], topic.id)) continue;
      readers_.push_back(member);
      racks.push_back(members[member].rack);
    }
    std::vector<const std::vector<std::string>*> replicas;
    for (std::size_t i = 0; i < taken_.size(); ++i)
      replicas.push_back(i < topic.racks.size() ? &topic.racks[i] : nullptr);
    racks_ = AssignorRacks{racks, replicas};
    given_.resize(readers_.size());
    quota_ = taken_.size() / readers_.size();
    extra_ = taken_.size() % readers_.size();
  }

  const std::vector<std::size_t>& readers() const { return readers_; }
  std::size_t partitions() const { return taken_.size(); }
  bool racks_count() const { return racks_.used(); }
  bool fits(std::size_t reader, std::size_t partition) const { return !racks_.misplaced(reader, partition); }
  /// How many more it may have.
  std::size_t room(std::size_t reader) const {
    const std::size_t most = quota_ + (extra_ > 0 ? 1 : 0);
    return most > given_[reader] ? most - given_[reader] : 0;
  }

  void give(std::size_t reader, const std::vector<std::size_t>& partitions, GroupAssignment& result) {
    for (const std::size_t partition : partitions) {
      taken_[partition] = true;
      result[readers_[reader]].second.push_back({topic_->id, static_cast<std::int32_t>(partition)});
    }
    given_[reader] += partitions.size();
    if (given_[reader] > quota_) --extra_;
  }
  /// Each reader in turn takes the first partitions that are left; `nearby`: of those with a replica in its rack.
  void share_out(bool nearby, GroupAssignment& result) {
    std::size_t begin = 0;
    for (std::size_t reader = 0; reader < readers_.size(); ++reader) {
      std::vector<std::size_t> mine;
      const std::size_t room_left = room(reader);
      while (begin < taken_.size() && taken_[begin]) ++begin;
      for (std::size_t i = begin; i < taken_.size() && mine.size() < room_left; ++i)
        if (!taken_[i] && (!nearby || fits(reader, i))) mine.push_back(i);
      if (!mine.empty()) give(reader, mine, result);
    }
  }

 private:
  const AssignorTopic* topic_;
  std::vector<std::size_t> readers_;  // indices of members, in member order
  std::vector<bool> taken_;           // by partition
  std::vector<std::size_t> given_;    // by reader
  std::size_t quota_ = 0;
  std::size_t extra_ = 0;  // how many readers may still have one more
  AssignorRacks racks_;
};

/// Topics with the same readers and as many partitions: partition i of all of them goes to one member.
void share_alike(const std::vector<RangeTopic*>& topics, GroupAssignment& result) {
  const auto has_room = [&](std::size_t reader) {
    return std::all_of(topics.begin(), topics.end(), [reader](const RangeTopic* one) { return one->room(reader) > 0; });
  };
  std::vector<std::size_t> left(topics.front()->readers().size());
  for (std::size_t i = 0; i < left.size(); ++i) left[i] = i;
  for (std::size_t partition = 0; partition < topics.front()->partitions() && !left.empty(); ++partition) {
    const auto reader = std::find_if(left.begin(), left.end(), [&](std::size_t one) {
      return has_room(one) && std::all_of(topics.begin(), topics.end(),
                                          [&](const RangeTopic* topic) { return topic->fits(one, partition); });
    });
    if (reader == left.end()) continue;
    for (RangeTopic* topic : topics) topic->give(*reader, {partition}, result);
    if (!has_room(*reader)) left.erase(reader);
  }
}

void share_by_racks(std::vector<RangeTopic>& topics, GroupAssignment& result) {
  std::map<std::pair<std::vector<std::size_t>, std::size_t>, std::vector<RangeTopic*>> alike;
  for (RangeTopic& topic : topics) alike[{topic.readers(), topic.partitions()}].push_back(&topic);
  for (const auto& [key, together] : alike) {
    if (together.size() > 1)
      share_alike(together, result);
    else if (together.front()->racks_count())
      together.front()->share_out(true, result);
  }
}

}  // namespace

GroupAssignment assign_range(const std::vector<AssignorMember>& members, const std::vector<AssignorTopic>& topics) {
  GroupAssignment result;
  for (const AssignorMember& member : members) result.emplace_back(member.member_id, Assignment{});
  const std::vector<std::size_t> order = member_order(members);
  std::vector<RangeTopic> shared;
  IdMap<TopicId, std::size_t> ranks;
  for (const AssignorTopic* topic : subscribed_topics(members, topics)) {
    ranks.emplace(topic->id, shared.size());
    shared.emplace_back(*topic, members, order);
  }

  const bool by_racks =
      std::any_of(shared.begin(), shared.end(), [](const RangeTopic& one) { return one.racks_count(); });
  if (by_racks) share_by_racks(shared, result);
  for (RangeTopic& topic : shared) topic.share_out(false, result);
  if (by_racks)
    for (auto& [member, assignment] : result)
      std::sort(assignment.begin(), assignment.end(), [&ranks](TopicPartition a, TopicPartition b) {
        return std::pair{ranks.at(a.topic), a.partition} < std::pair{ranks.at(b.topic), b.partition};
      });
  return result;
}

}  // namespace kafkasim::core
