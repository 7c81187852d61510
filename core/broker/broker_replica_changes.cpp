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

/// The steps of a change in their order, in quarters of the time `replica.first`. docs/contributing/evidence.md
/// describes them.
struct ChangeSteps {
  struct Range {
    std::int64_t low = 0, high = low;
  };
  Range preparation;
  Range old_leader{};            // added if the broker gives up a leadership
  Range last_fetches{};          // a new leader still copies records
  Range fetcher_stop{};          // it copies none any more
  std::int64_t stop_leader = 1;  // added for each further one of the first leaders
  std::int64_t replica = 1;      // each of the first replicas
  std::int64_t epoch_write = 0;  // a new leader then writes its epoch to the disk, while the next replica waits
  Range fetcher_start;
};
constexpr ChangeSteps kIdle{.preparation = {3, 9}, .fetcher_stop = {1, 6}, .epoch_write = 6, .fetcher_start = {6, 16}};
constexpr ChangeSteps kUnderLoad{.preparation = {0, 22},
                                 .old_leader = {0, 32},
                                 .fetcher_stop = {0, 16},
                                 .replica = 2,
                                 .epoch_write = 9,
                                 .fetcher_start = {2, 42}};
constexpr ChangeSteps kEqualTimes{
    .preparation = {8}, .last_fetches = {16}, .stop_leader = 0, .replica = 4, .fetcher_start = {16}};

/// A broker is under load if it has received records within this time.
constexpr Duration kLoadWindow = 20ms;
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

const ChangeSteps& change_steps(bool equal_times, bool has_load) {
  return equal_times ? kEqualTimes : has_load ? kUnderLoad : kIdle;
}

}  // namespace

bool Broker::begin_replica_changes(const std::vector<TopicPartition>& changed, Turn& turn) {
  const bool equal_times = file_.rules.simplified.equal_replica_times;
  const auto leads = [this](TopicPartition tp) { return partition(tp) != nullptr && partition(tp)->is_leader(); };
  std::vector<TopicPartition> leaders, followers, removed, others;
  for (const TopicPartition tp : changed) {
    const PartitionRegistration& state = *image().partition(tp);
    if (std::ranges::contains(state.replicas, id_))
      (state.leader == id_ ? leaders : followers).push_back(tp);
    else
      (leads(tp) && !equal_times ? removed : others).push_back(tp);
  }
  publish(others, false, turn);
  if (leaders.empty() && followers.empty() && removed.empty()) return false;

  const ChangeSteps& steps = change_steps(equal_times, turn.now < records_at_ + kLoadWindow);
  const auto percent = static_cast<std::int64_t>(turn.choices.below(Choice::metadata_delay, 101));
  const Duration first = costs_.first_low + (costs_.first_high - costs_.first_low) * percent / 100;
  const auto draw = [&](ChangeSteps::Range range) {
    const auto values = static_cast<std::uint64_t>(range.high - range.low + 1);
    const std::uint64_t more = values > 1 ? turn.choices.below(Choice::metadata_delay, values) : 0;
    return first * (range.low + static_cast<std::int64_t>(more)) / 4;
  };
  // A new replica has no fetcher to stop. A real broker accepted a write right after CreateTopics in 25 of 25 tries.
  const auto takes_time = [this](TopicPartition tp) {
    return file_.rules.simplified.slow_new_replicas || disk().replicas.contains(tp);
  };
  const bool has_leaders = std::ranges::any_of(leaders, takes_time);
  const bool has_followers = std::ranges::any_of(followers, takes_time);
  const bool resigns = !removed.empty() || std::ranges::any_of(followers, leads);
  Duration time{};
  if (has_leaders || has_followers || resigns) time += draw(steps.preparation);
  if (resigns) time += draw(steps.old_leader);
  if (has_leaders) time += draw(steps.last_fetches);
  ReplicaChanges changes{.begin = later(turn.now, time), .leaders = leaders, .removed = std::move(removed)};
  const std::int64_t first_leaders = std::min<std::int64_t>(std::ssize(leaders), PartitionCosts::kFirstReplicas);
  if (has_leaders) time += draw(steps.fetcher_stop) + first * steps.stop_leader * (first_leaders - 1) / 4;
  PartitionCount hosted{*catalogue_, costs_}, created = hosted;
  for (std::vector<TopicPartition>* partitions : {&leaders, &followers}) {
    // The table of partitions grows in linear time only in ascending order, so new replicas keep that order.
    std::vector<std::tuple<bool, std::uint32_t, TopicPartition>> order;
    for (const TopicPartition tp : *partitions) {
      const bool is_new = !disk().replicas.contains(tp);
      order.emplace_back(is_new, is_new ? 0 : bucket_of(tp, *catalogue_, partitions->size()), tp);
    }
    std::ranges::sort(order);
    const Duration change = partitions == &leaders ? costs_.change * 3 / 2 : costs_.change;
    for (const auto& [is_new, bucket, tp] : order) {
      const bool is_slow = hosted.all() < PartitionCosts::kFirstReplicas && takes_time(tp);
      if (is_slow) time += first * steps.replica / 4;
      if (hosted.add(tp)) time += change;
      if (is_new && created.add(tp)) time += costs_.create;
      changes.due.emplace_back(later(turn.now, time), tp);
      if (is_slow && partitions == &leaders && !leads(tp)) time += first * steps.epoch_write / 4;
    }
  }
  if (has_followers) time += draw(steps.fetcher_start);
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
  if (!changes.removed.empty()) publish(std::exchange(changes.removed, {}), false, turn);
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
