#include "core/share/simple_assignor.hpp"

#include <algorithm>
#include <deque>

#include "core/base/id_map.hpp"

namespace kafkasim::core {
namespace {

constexpr std::size_t divide_rounding_up(std::size_t dividend, std::size_t divisor) {
  return (dividend + divisor - 1) / divisor;
}

// Distributes partitions among members that all subscribe to them. Members are named by their index in the group.
class Distribution {
 public:
  Distribution(const std::vector<const ShareMember*>& group, std::vector<std::size_t> members,
               std::vector<TopicPartition> partitions)
      : members_{std::move(members)},
        partitions_{std::move(partitions)},
        sharing_{divide_rounding_up(members_.size(), partitions_.size())},
        owners_(partitions_.size()) {
    const std::size_t total = sharing_ * partitions_.size();
    for (std::size_t rank = 0; rank < members_.size(); ++rank) {
      const std::size_t quota =
          divide_rounding_up(total * (rank + 1), members_.size()) - divide_rounding_up(total * rank, members_.size());
      keep(members_[rank], group[members_[rank]]->target, quota);
    }
    for (std::vector<std::size_t>& owners : owners_) fill(owners);
  }

  void add_to(std::vector<std::vector<TopicPartition>>& targets) const {
    for (std::size_t index = 0; index < partitions_.size(); ++index)
      for (const std::size_t member : owners_[index]) targets[member].push_back(partitions_[index]);
  }

 private:
  struct Unfilled {
    std::size_t member;
    std::size_t missing;
  };

  void keep(std::size_t member, const std::vector<TopicPartition>& previous, std::size_t quota) {
    auto kept = std::ranges::lower_bound(previous, partitions_.front());
    for (; quota > 0 && kept != previous.end() && *kept <= partitions_.back(); ++kept) {
      const auto found = std::ranges::lower_bound(partitions_, *kept);
      std::vector<std::size_t>& owners = owners_[static_cast<std::size_t>(found - partitions_.begin())];
      if (*found != *kept || owners.size() == sharing_) continue;
      owners.push_back(member);
      --quota;
    }
    if (quota > 0) unfilled_.push_back({member, quota});
  }

  // The unfilled members take turns. Each is asked at most once for a partition.
  void fill(std::vector<std::size_t>& owners) {
    for (std::size_t turns = unfilled_.size(); turns > 0 && owners.size() < sharing_; --turns) {
      Unfilled next = unfilled_.front();
      unfilled_.pop_front();
      if (!std::ranges::contains(owners, next.member)) {
        owners.push_back(next.member);
        --next.missing;
      }
      if (next.missing > 0) unfilled_.push_back(next);
    }
  }

  std::vector<std::size_t> members_;
  std::vector<TopicPartition> partitions_;  // ascending, not empty
  std::size_t sharing_;
  std::vector<std::vector<std::size_t>> owners_;  // for each partition
  std::deque<Unfilled> unfilled_;
};

}  // namespace

std::vector<std::vector<TopicPartition>> assign_simple(const std::vector<const ShareMember*>& members,
                                                       const IdMap<TopicId, std::int32_t>& partitions) {
  IdMap<TopicId, std::vector<std::size_t>> subscribers;
  bool homogeneous = true;
  for (std::size_t index = 0; index < members.size(); ++index) {
    homogeneous = homogeneous && members[index]->subscription == members.front()->subscription;
    for (const TopicId topic : members[index]->subscription) subscribers[topic].push_back(index);
  }
  std::vector<std::vector<TopicPartition>> targets(members.size());
  std::vector<TopicPartition> pool;
  for (const auto& [topic, indices] : subscribers) {
    const auto count = partitions.find(topic);
    for (std::int32_t number = 0; count != partitions.end() && number < count->second; ++number)
      pool.push_back({topic, number});
    if (pool.empty() || (homogeneous && topic != subscribers.rbegin()->first)) continue;
    Distribution{members, indices, pool}.add_to(targets);
    pool.clear();
  }
  return targets;
}

}  // namespace kafkasim::core
