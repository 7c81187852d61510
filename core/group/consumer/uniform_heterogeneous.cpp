// The uniform assignor for members with different subscriptions. It keeps the previous target, gives each new partition
// to the subscriber with the fewest partitions, and then balances the subscribers of one topic at a time (R5.50).
#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/group/consumer/server_assignor.hpp"

namespace kafkasim::core {
namespace {

constexpr std::size_t kNoOwner = ~std::size_t{0};
constexpr int kMaxBalancingRounds = 16;  // Kafka's limit

struct BalancedTopic {
  TopicId id;
  std::vector<std::size_t> subscribers;
  std::vector<std::size_t> owners;  // by partition
};

// Pairs of a member's partition count and its position in a list of subscribers. The position breaks ties.
using LoadQueue = std::set<std::pair<std::size_t, std::size_t>>;

class HeterogeneousAssignor {
 public:
  explicit HeterogeneousAssignor(const ServerAssignorInput& input) : loads_(input.members.size()) {
    IdMap<TopicId, BalancedTopic> by_id;
    for (std::size_t member = 0; member < input.members.size(); ++member) {
      for (const TopicId id : input.members[member].topics) {
        BalancedTopic& topic = by_id[id];
        topic.id = id;
        topic.subscribers.push_back(member);
        topic.owners.resize(static_cast<std::size_t>(input.partition_counts.at(id)), kNoOwner);
      }
      for (const TopicPartition tp : input.members[member].previous)
        by_id.at(tp.topic).owners[static_cast<std::size_t>(tp.partition)] = member;
      loads_[member] = input.members[member].previous.size();
    }
    for (auto& [id, topic] : by_id) topics_.push_back(std::move(topic));
    // The topics with the most partitions for each subscriber come first.
    std::ranges::sort(topics_, [](const BalancedTopic& a, const BalancedTopic& b) {
      return std::tuple{b.owners.size() * a.subscribers.size(), a.subscribers.size(), a.id} <
             std::tuple{a.owners.size() * b.subscribers.size(), b.subscribers.size(), b.id};
    });
  }

  TargetAssignments assign() {
    for (BalancedTopic& topic : topics_) assign_new_partitions(topic);
    for (int round = 0; round < kMaxBalancingRounds; ++round) {
      bool moved = false;
      for (BalancedTopic& topic : topics_) moved = balance(topic) || moved;
      if (!moved) break;
    }
    TargetAssignments targets(loads_.size());
    for (const BalancedTopic& topic : topics_)
      for (std::size_t number = 0; number < topic.owners.size(); ++number)
        targets[topic.owners[number]].push_back({topic.id, static_cast<std::int32_t>(number)});
    for (Assignment& target : targets) std::ranges::sort(target);
    return targets;
  }

 private:
  std::vector<std::size_t> by_load(std::vector<std::size_t> members) const {
    std::ranges::sort(
        members, [this](std::size_t a, std::size_t b) { return std::pair{loads_[a], a} < std::pair{loads_[b], b}; });
    return members;
  }

  LoadQueue queue_of(const std::vector<std::size_t>& members) const {
    LoadQueue queue;
    for (std::size_t position = 0; position < members.size(); ++position)
      queue.emplace_hint(queue.end(), loads_[members[position]], position);
    return queue;
  }

  // Counts one more partition for the first member of the queue, and returns that member.
  std::size_t take_least_loaded(LoadQueue& queue, const std::vector<std::size_t>& members) {
    const std::size_t position = queue.begin()->second;
    queue.erase(queue.begin());
    queue.emplace(++loads_[members[position]], position);
    return members[position];
  }

  void assign_new_partitions(BalancedTopic& topic) {
    if (!std::ranges::contains(topic.owners, kNoOwner)) return;
    const std::vector<std::size_t> members = by_load(topic.subscribers);
    LoadQueue receivers = queue_of(members);
    for (std::size_t& owner : topic.owners)
      if (owner == kNoOwner) owner = take_least_loaded(receivers, members);
  }

  // Moves partitions from the most to the least loaded subscribers. Returns whether it moved one.
  bool balance(BalancedTopic& topic) {
    const std::vector<std::size_t> members = by_load(topic.subscribers);
    if (loads_[members.back()] <= loads_[members.front()] + 1) return false;
    std::map<std::size_t, std::vector<std::size_t>> owned;
    for (std::size_t number = 0; number < topic.owners.size(); ++number) owned[topic.owners[number]].push_back(number);
    std::vector<std::size_t> donors = members;
    LoadQueue donor_queue = queue_of(donors);
    LoadQueue receivers = donor_queue;
    bool moved = false;
    while (!donor_queue.empty() && donor_queue.rbegin()->first > receivers.begin()->first + 1) {
      const std::size_t position = donor_queue.rbegin()->second;
      donor_queue.erase(std::prev(donor_queue.end()));
      std::vector<std::size_t>& partitions = owned[donors[position]];
      if (partitions.empty()) {
        // The last donor takes the position of one that has nothing to give. Ties then resolve as in Kafka.
        if (donor_queue.erase({loads_[donors.back()], donors.size() - 1}) > 0)
          donor_queue.emplace(loads_[donors.back()], position);
        donors[position] = donors.back();
        donors.pop_back();
        continue;
      }
      donor_queue.emplace(--loads_[donors[position]], position);
      topic.owners[partitions.back()] = take_least_loaded(receivers, members);
      partitions.pop_back();
      moved = true;
    }
    return moved;
  }

  std::vector<BalancedTopic> topics_;
  std::vector<std::size_t> loads_;  // the partition count of each member
};

}  // namespace

TargetAssignments assign_heterogeneous(const ServerAssignorInput& input) {
  return HeterogeneousAssignor{input}.assign();
}

}  // namespace kafkasim::core
