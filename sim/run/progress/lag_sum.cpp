#include "sim/run/progress/lag_sum.hpp"

#include <algorithm>
#include <tuple>

#include "core/base/invariant.hpp"
#include "core/group/coordinator.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

// An invariant compares one in this many cached values with the plain computation.
constexpr std::uint64_t kLagCheckEvery = 1024;

// Replaces a list of inputs element by element, and calls differs(old, new) for each change.
template <class Differs>
class InputUpdate {
 public:
  InputUpdate(std::vector<GroupLag::Input>& inputs, Differs differs) : inputs_{inputs}, differs_{differs} {}
  void add(const GroupLag::Input& input) {
    if (size_ == inputs_.size()) inputs_.emplace_back();
    if (GroupLag::Input& known = inputs_[size_++]; known != input) differs_(std::exchange(known, input), input);
  }
  void finish() {
    for (; inputs_.size() > size_; inputs_.pop_back()) differs_(inputs_.back(), GroupLag::Input{});
  }

 private:
  std::vector<GroupLag::Input>& inputs_;
  Differs differs_;
  std::size_t size_ = 0;
};

// Brings the cache of one group of the scenario up to date.
class LagUpdate {
 public:
  LagUpdate(const View& view, GroupId id)
      : view_{view}, id_{id}, progress_{view, id}, cache_{current_lag_cache(view)}, group_{cache_.groups[number()]} {}

  const GroupLag& run(LagKind kind) {
    if (std::exchange(group_.version, cache_.version) != cache_.version) invalidate_group();
    const auto index = static_cast<std::size_t>(kind);
    const unsigned bit = 1U << index;
    if (group_.commits_changed && (bit & LagCache::kCommits) != 0) follow_commits();
    if ((bit & LagCache::kMembers) != 0) follow_members();
    GroupLag::Sum& sum = group_.sums[index];
    for (const TopicPartition tp : sum.stale) {
      GroupLag::Part& part = group_.parts.at(tp);
      const std::int64_t lag = progress_.lag(kind, tp, &part).value_or(-1), old = std::exchange(part.lag[index], lag);
      sum.total += std::max<std::int64_t>(0, lag) - std::max<std::int64_t>(0, old);
      sum.known += (lag >= 0 ? 1 : 0) - (old >= 0 ? 1 : 0);
      if (lag > sum.largest) std::tie(sum.largest, sum.largest_in) = std::pair{lag, tp};
      part.stale &= ~bit;
    }
    sum.stale.clear();
    if (++cache_.reads % (kLagCheckEvery + group_.parts.size() * (1 + group_.members.size())) == 0)
      for (const auto& [tp, part] : group_.parts)
        INVARIANT(part.lag[index] == progress_.lag(kind, tp).value_or(-1), "the cached lag of a partition is current");
    return group_;
  }

 private:
  std::size_t number() const { return static_cast<std::size_t>(id_.value()); }

  void invalidate(TopicPartition tp, unsigned kinds) {
    if (const auto part = group_.parts.find(tp); part != group_.parts.end()) group_.invalidate(tp, part->second, kinds);
  }

  void invalidate_group() {
    const std::size_t known = group_.parts.size();
    for (const TopicPartition tp : progress_.partitions()) cache_.add(number(), tp);
    const TopicPartition offsets = view_.offsets_partition(id_);
    const auto leader_of = [this](TopicPartition tp) {
      const PartitionRegistration* registration = view_.served_partition(tp);
      return registration == nullptr ? BrokerId{} : registration->leader;
    };
    const BrokerId coordinator = leader_of(offsets);
    for (auto& [tp, part] : group_.parts) {
      group_.invalidate(tp, part, LagCache::kAll);
      part.leader = leader_of(tp);
      part.coordinator = coordinator;
      part.unread = part.backlog = {};
    }
    for (GroupLag::Member& member : group_.members) {
      member.has_run = true;
      if (group_.parts.size() > known) member.inputs.clear();  // a member may own a new part already
    }
    group_.commits_changed = group_.backlog_may_jump = true;
    group_.commits_epoch = {};
    if (std::exchange(group_.offsets_partition, offsets) != offsets) cache_.readers[offsets].push_back(number());
  }

  void commit_differs(const GroupLag::Input& old, const GroupLag::Input& commit) {
    invalidate(old.partition, LagCache::kCommits);
    invalidate(commit.partition, LagCache::kCommits);
    if (old.partition != commit.partition || commit.first < old.first) group_.backlog_may_jump = true;
  }

  void follow_commits() {
    const core::GroupCoordinator* coordinator = view_.coordinator(id_);
    const GroupId current_id = view_.current_id(id_);
    // A coordinator writes no note when it is elected after the changes of the replicas, or has loaded its offsets.
    const auto is_unsettled = [&] {
      return coordinator->loading(group_.offsets_partition.partition) ||
             view_.broker(view_.served_partition(group_.offsets_partition)->leader)->changes_replicas();
    };
    group_.commits_changed = coordinator != nullptr && is_unsettled();
    const core::Partition* leader = view_.leader_replica(group_.offsets_partition);
    const bool leads = coordinator != nullptr && !group_.commits_changed && leader != nullptr && leader->is_leader();
    if (!leads || !read_new_commits(coordinator->committed(current_id), *leader)) {
      InputUpdate update{group_.commits, [this](const auto& old, const auto& commit) { commit_differs(old, commit); }};
      if (coordinator != nullptr)
        for (const auto& [tp, commit] : coordinator->committed(current_id)) update.add({tp, commit.offset.value()});
      else
        for (const auto& [tp, offset] : view_.history().group(id_).committed) update.add({tp, offset.value()});
      update.finish();
    }
    group_.commits_until = leads ? leader->high_watermark() : Offset{};
    group_.commits_epoch = leads ? leader->leader_epoch() : LeaderEpoch{};
  }

  // With many partitions, the new records of the log tell faster which offsets have changed. Returns false if the
  // caller must compare all offsets.
  bool read_new_commits(const core::CommittedOffsets& committed, const core::Partition& leader) {
    constexpr std::size_t kManyPartitions = 64;
    std::vector<GroupLag::Input>& known = group_.commits;
    if (known.size() < kManyPartitions || known.size() != committed.size() ||
        group_.commits_epoch != leader.leader_epoch() || group_.commits_until < leader.log().first_held())
      return false;
    const GroupId current_id = view_.current_id(id_);
    const auto& batches = leader.log().batches();
    for (std::size_t i = batches.first_above(group_.commits_until);
         i < batches.size() && batches[i].base_offset < leader.high_watermark(); ++i) {
      const auto* records = batches[i].contents ? get_if<GroupRecords>(&*batches[i].contents) : nullptr;
      if (records == nullptr) return false;  // a transaction marker
      for (const GroupRecord& record : *records) {
        const auto* commit = get_if<OffsetCommitRecord>(&record.value);
        if (commit == nullptr || commit->group != current_id) continue;
        const auto now = committed.find(commit->partition);
        const auto old =
            std::ranges::partition_point(known, [&](const auto& input) { return input.partition < commit->partition; });
        if (now == committed.end() || old == known.end() || old->partition != commit->partition) return false;
        if (const GroupLag::Input input{now->first, now->second.offset.value()}; input != *old)
          commit_differs(std::exchange(*old, input), input);
      }
    }
    return true;
  }

  void follow_members() {
    const Instant now = view_.now();
    bool any = false;
    for (std::size_t i = 0; i < group_.members.size(); ++i)
      if (GroupLag::Member& member = group_.members[i]; member.has_run || now < member.from || now >= member.until) {
        follow_member(view_.members(id_)[i], member);
        any = true;
      }
    // A share consumer has no positions that would show what it has processed.
    if (any && progress_.kind() == GroupProgress::Kind::share)
      for (auto& [tp, part] : group_.parts) group_.invalidate(tp, part, LagCache::kMembers);
  }

  void follow_member(const ConsumerDriver& driver, GroupLag::Member& member) {
    const GroupHistory& history = view_.history().group(id_);
    const Host& host = view_.host(driver.host);
    const core::Consumer* consumer = host.consumer();
    const auto known = history.members.find(driver.host);
    const std::pair<std::int64_t, std::int64_t> claim{consumer == nullptr ? -1 : consumer->generation().value(),
                                                      known == history.members.end() ? 0 : known->second.assigned};
    InputUpdate update{member.inputs, [&](const GroupLag::Input& old, const GroupLag::Input& input) {
                         invalidate(old.partition, LagCache::kMembers);
                         const auto part = group_.parts.find(input.partition);
                         if (part == group_.parts.end()) return;
                         group_.invalidate(input.partition, part->second, LagCache::kMembers);
                         std::vector<HostIndex>& hosts = part->second.members;
                         const auto place = std::ranges::lower_bound(hosts, driver.host);
                         if (place == hosts.end() || *place != driver.host) hosts.insert(place, driver.host);
                       }};
    if (std::exchange(member.claim, claim) != claim)
      for (const GroupLag::Input& input : member.inputs) invalidate(input.partition, LagCache::kMembers);
    if (consumer != nullptr)
      for (const auto& [tp, state] : consumer->subscriptions().partitions())
        update.add({tp, state.position.offset.value(), static_cast<std::int64_t>(state.state)});
    for (const auto& [tp, open] : driver.work.open) update.add({tp, open.end, std::ssize(open.offsets)});
    // A poll can return hundreds of batches of one partition. They share one input, with the sums of their offsets.
    GroupLag::Input polled;
    progress_.each_polled(driver, [&](const PolledRecords& range, std::int64_t counted, std::int64_t finished) {
      if (range.partition != polled.partition && polled.second > 0) update.add(std::exchange(polled, {}));
      polled = {range.partition, polled.first + finished, polled.second + counted + range.count};
    });
    if (polled.second > 0) update.add(polled);
    update.finish();
    member.has_run = false;
    member.from = driver.finish.empty() ? kStart : view_.now();
    member.until = driver.each_done(view_.now() + 1ns, [](std::int64_t, Instant) {});
  }

  const View& view_;
  GroupId id_;
  const GroupProgress progress_;
  LagCache& cache_;
  GroupLag& group_;
};

bool is_real_group(const View& view, GroupId group) {
  return !group.known() || group.value() >= std::ssize(view.scenario().consumers);
}

}  // namespace

LagCache& current_lag_cache(const View& view) {
  LagCache& cache = view.lag_cache();
  if (cache.groups.empty()) {
    cache.groups.resize(view.scenario().consumers.size());
    cache.member_of.resize(view.hosts().size());
    for (std::size_t group = 0; group < cache.groups.size(); ++group)
      for (const ConsumerDriver& driver : view.members(GroupId{static_cast<std::int32_t>(group)})) {
        cache.groups[group].members.emplace_back();
        cache.member_of[driver.sender.value_or(driver.host)] =
            cache.member_of[driver.host] = {group, cache.groups[group].members.size()};
      }
  }
  // A timeline entry can change anything. After its event, the run has invalidated the cache.
  const std::pair end{view.metadata().end, view.served_metadata().end};
  if (std::exchange(cache.metadata_end, end) != end || (cache.in_event && (view.touched() & domain::timeline) != 0))
    cache.invalidate_all();
  return cache;
}

std::optional<std::int64_t> lag_sum(const View& view, GroupId group, LagKind kind) {
  if (is_real_group(view, group)) {
    const GroupProgress progress{view, group};
    return progress.lag(kind, progress.partitions());
  }
  const GroupLag::Sum& sum = LagUpdate{view, group}.run(kind).sums[static_cast<std::size_t>(kind)];
  return sum.known > 0 ? std::optional{sum.total} : std::nullopt;
}

std::int64_t repeats_sum(const View& view, GroupId group) {
  const GroupProgress progress{view, group};
  LagUpdate update{view, group};
  std::int64_t records = 0;
  for (const auto& [tp, part] : update.run(LagKind::unprocessed).parts) records += progress.repeats(tp, &part);
  return records;
}

std::optional<std::int64_t> lag_part(const View& view, GroupId group, LagKind kind, TopicPartition tp) {
  if (!is_real_group(view, group)) {
    const PartitionMap<GroupLag::Part>& parts = LagUpdate{view, group}.run(kind).parts;
    if (const auto part = parts.find(tp); part != parts.end()) {
      const std::int64_t lag = part->second.lag[static_cast<std::size_t>(kind)];
      return lag < 0 ? std::nullopt : std::optional{lag};
    }
  }
  return GroupProgress{view, group}.lag(kind, tp);
}

}  // namespace kafkasim::sim
