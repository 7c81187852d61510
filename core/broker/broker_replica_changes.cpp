// A KRaft broker changes its replicas in turn, after it has updated its metadata cache (R3.34, R3.60).
#include <algorithm>
#include <tuple>
#include <utility>

#include "core/broker/broker.hpp"
#include "core/broker/partition_count.hpp"
#include "core/broker/share/share_host.hpp"
#include "core/coordinator/java_hash.hpp"

namespace kafkasim::core {
namespace {

/// The work before the first replica, and each wait for the fetchers, take as long as this number of replicas.
constexpr std::int64_t kPreparation = 2, kFetcherWait = 4;
/// Each step visits all partitions of the fetchers, so a large change has several replicas in each step.
constexpr std::size_t kMostSteps = 64;

/// The bucket of a TopicPartition in a Java HashMap of this size. It determines the iteration order.
std::uint32_t bucket_of(TopicPartition tp, const Catalogue& catalogue, std::size_t size) {
  std::size_t buckets = 16;
  while (size > buckets / 4 * 3) buckets *= 2;
  const std::uint32_t hash = 31U * (31U + static_cast<std::uint32_t>(tp.partition)) +
                             static_cast<std::uint32_t>(java_hash(catalogue.topic(tp.topic)));
  return (hash ^ (hash >> 16)) & static_cast<std::uint32_t>(buckets - 1);
}

}  // namespace

bool Broker::begin_replica_changes(const std::vector<TopicPartition>& changed, Turn& turn) {
  std::vector<TopicPartition> leaders, followers, others;
  for (const TopicPartition tp : changed) {
    const PartitionRegistration& state = *image().partition(tp);
    const bool is_hosted = std::find(state.replicas.begin(), state.replicas.end(), id_) != state.replicas.end();
    (!is_hosted ? others : state.leader == id_ ? leaders : followers).push_back(tp);
  }
  publish(others, false, turn);
  if (leaders.empty() && followers.empty()) return false;

  const auto percent = static_cast<std::int64_t>(turn.choices.below(Choice::metadata_delay, 101));
  const Duration first = costs_.first_low + (costs_.first_high - costs_.first_low) * percent / 100;
  // A new replica has no fetcher to stop. A real broker accepted a write right after CreateTopics in 25 of 25 tries.
  const auto takes_time = [this](TopicPartition tp) {
    return file_.rules.slow_new_replicas || disk().replicas.contains(tp);
  };
  const bool has_leaders = std::any_of(leaders.begin(), leaders.end(), takes_time);
  const bool has_followers = std::any_of(followers.begin(), followers.end(), takes_time);
  Duration time = first * ((has_leaders || has_followers ? kPreparation : 0) + (has_leaders ? kFetcherWait : 0));
  ReplicaChanges changes{.begin = later(turn.now, time), .leaders = leaders};
  PartitionCount hosted{*catalogue_, costs_}, created = hosted;
  for (std::vector<TopicPartition>* partitions : {&leaders, &followers}) {
    // The table of partitions grows in linear time only in ascending order, so new replicas keep that order.
    std::vector<std::tuple<bool, std::uint32_t, TopicPartition>> order;
    for (const TopicPartition tp : *partitions) {
      const bool is_new = !disk().replicas.contains(tp);
      order.emplace_back(is_new, is_new ? 0 : bucket_of(tp, *catalogue_, partitions->size()), tp);
    }
    std::sort(order.begin(), order.end());
    for (const auto& [is_new, bucket, tp] : order) {
      if (hosted.all() < PartitionCosts::kFirstReplicas && takes_time(tp)) time += first;
      if (hosted.add(tp)) time += partitions == &leaders ? costs_.change * 3 / 2 : costs_.change;
      if (is_new && created.add(tp)) time += costs_.create;
      changes.due.emplace_back(later(turn.now, time), tp);
    }
  }
  if (has_followers) time += first * kFetcherWait;
  changes.end = later(turn.now, time);
  changes_ = std::move(changes);
  work_ = PartitionWork{PartitionWork::Kind::applying, std::ssize(changed), time};
  turn.out.note(*work_);
  return change_replicas(turn);
}

bool Broker::change_replicas(Turn& turn) {
  ReplicaChanges& changes = *changes_;
  if (turn.now < changes.begin) {
    turn.out.timer(kApplyTimer, changes.begin);
    return true;
  }
  // From now on, a new leader copies nothing that the old leader still accepts.
  fetchers_.pause(std::exchange(changes.leaders, {}));

  std::vector<TopicPartition> now_due;
  for (; changes.done < changes.due.size() && changes.due[changes.done].first <= turn.now; ++changes.done)
    now_due.push_back(changes.due[changes.done].second);
  std::vector<ReplicaManager::Transition> resigned;
  std::vector<TopicPartition> in_new_epoch;
  for (const ReplicaManager::Transition& transition : replicas_.apply(now_due, turn)) {
    changes.transitions.push_back(transition);
    if (transition.role == Partition::Role::leader) continue;
    resigned.push_back(transition);
    if (transition.leader_epoch_grew) in_new_epoch.push_back(transition.partition);
  }
  fetchers_.pause(std::move(in_new_epoch));
  // A coordinator or share partition of a follower could only fail, so it resigns at once.
  coordinators_.apply(resigned, false, {}, replicas_, turn);
  if (shares_) shares_->apply(resigned, false, replicas_, turn);

  if (changes.done < changes.due.size()) {
    const std::size_t last = std::min(changes.done + changes.due.size() / kMostSteps, changes.due.size() - 1);
    turn.out.timer(kApplyTimer, changes.due[last].first);
    return true;
  }
  if (turn.now < changes.end) {
    turn.out.timer(kApplyTimer, changes.end);
    return true;
  }
  std::vector<ReplicaManager::Transition> transitions = std::move(changes.transitions);
  const Duration spent = std::exchange(work_, std::nullopt)->time;
  changes_.reset();
  std::erase_if(transitions, [this](const auto& transition) { return partition(transition.partition) == nullptr; });
  follow_replicas(transitions, false, spent, turn);
  return false;
}

}  // namespace kafkasim::core
