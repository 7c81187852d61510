#include "sim/run/simulation/history_gc.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/log/log.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/simulation/gc_roots.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

// Below that it is not worth a walk.
constexpr std::int64_t kWorthIt = 64;
// In batches: one that is so far ahead of a walk has arrived in the cache, and can tell which payload is next.
constexpr std::ptrdiff_t kAhead = 4;

using LeastOffsets = std::map<TopicPartition, Offset>;

void lower(LeastOffsets& offsets, TopicPartition tp, Offset to) {
  if (!to.known()) return;
  Offset& least = offsets.try_emplace(tp, to).first->second;
  least = std::min(least, to);
}

// Offsets that are named in messages: on the way, in a socket, in a queue, or parked at a broker. However late a
// request is read, its answer is what it would have been; and whoever is told where to begin begins there.
LeastOffsets named_in_messages(const World& world) {
  LeastOffsets named;
  const auto fetched = [&](const auto& partitions) {
    for (const FetchRequest::Partition& part : partitions) lower(named, part.partition, part.fetch_offset);
  };
  const auto told = [&](const auto& partitions) {
    for (const auto& part : partitions) lower(named, part.partition, part.offset);
  };
  world.network.envelopes().each([&](const Envelope& envelope) {
    if (const auto* request = std::get_if<Request>(&envelope.body)) {
      if (const auto* fetch = std::get_if<FetchRequest>(request)) fetched(fetch->partitions);
      if (const auto* commit = std::get_if<OffsetCommitRequest>(request)) told(commit->partitions);
    } else if (const auto* response = std::get_if<Response>(&envelope.body)) {
      if (const auto* committed = std::get_if<OffsetFetchResponse>(response)) told(committed->partitions);
      if (const auto* offsets = std::get_if<ListOffsetsResponse>(response)) told(offsets->partitions);
    }
  });
  for (const Host& host : world.hosts)
    if (const core::Broker* broker = host.broker())
      broker->replicas().waiting_fetches().each([&](const auto& fetch) { fetched(fetch.partitions); });
  return named;
}

// The topics that a `subscribe` of the timeline names, for any group.
std::set<std::string> subscribed_later(const Scenario& scenario) {
  std::set<std::string> topics;
  for (const Entry& entry : scenario.timeline)
    if (const auto* call = entry.get_if<verbs::Subscribe>()) topics.insert(call->topics.begin(), call->topics.end());
  return topics;
}

bool reads(const World& world, const GroupSpec& group, TopicPartition tp, const std::set<std::string>& later_topics) {
  const std::string& topic = world.plan->names->topic(tp.topic);
  return later_topics.contains(topic) ||
         std::find(group.topics.begin(), group.topics.end(), topic) != group.topics.end() ||
         std::any_of(group.assign.begin(), group.assign.end(),
                     [&](const AssignedPartition& one) { return one.topic == topic && one.partition == tp.partition; });
}

bool begins_at_the_end(const GroupSpec& group) {
  const auto latest = [](const MemberSpec& member) {
    const OffsetReset reset = member.config.auto_offset_reset;
    return reset == OffsetReset::latest || reset == OffsetReset::none;
  };
  return latest(group.prototype) && std::all_of(group.members.begin(), group.members.end(), latest);
}

// How far back a group can begin in a partition, from the nearest to the farthest.
enum class Reach : std::uint8_t { at_commit_or_end, at_commit_or_start, at_start };

Reach may_begin(const Scenario& scenario, const GroupSpec& group) {
  if (begins_at_the_end(group)) return Reach::at_commit_or_end;
  return commits_may_expire(scenario, group) ? Reach::at_start : Reach::at_commit_or_start;
}

// Batches in answers to consumers, and in their buffers.
std::set<PayloadId> under_way(const World& world) {
  std::set<PayloadId> batches;
  world.network.envelopes().each([&](const Envelope& envelope) {
    const auto* response = std::get_if<Response>(&envelope.body);
    const auto* fetched = response == nullptr ? nullptr : std::get_if<FetchResponse>(response);
    if (fetched == nullptr) return;
    for (const FetchResponse::Partition& part : fetched->partitions)
      for (const Batch& batch : part.records) batches.insert(batch.payload);
  });
  for (const Host& host : world.hosts)
    if (const core::Consumer* consumer = host.consumer())
      for (const PayloadId id : consumer->fetched()) batches.insert(id);
  return batches;
}

// Where the slowest reader is or could begin again: where its group has committed, or the start of the log (none). None
// also while one is being told where to begin.
std::optional<Offset> behind_readers(const World& world, TopicPartition tp, Offset bound,
                                     const std::set<std::string>& later_topics) {
  for (const Host& host : world.hosts) {
    const core::Consumer* consumer = host.consumer();
    if (consumer == nullptr) continue;
    if (consumer->awaits_position(tp)) return std::nullopt;
    if (consumer->position(tp).known()) bound = std::min(bound, consumer->position(tp));
  }
  for (const GroupSpec& group : world.scenario().consumers) {
    if (!reads(world, group, tp, later_topics)) continue;
    const Reach begins = may_begin(world.scenario(), group);
    if (begins == Reach::at_start) return std::nullopt;
    const auto& committed = world.history.group(group.name)->committed;
    if (const auto at = committed.find(tp); at != committed.end())
      bound = std::min(bound, at->second);
    else if (begins == Reach::at_commit_or_start)
      return std::nullopt;
  }
  return bound;
}

// Batches of running producers that wait for their answer: until it is there, nobody knows what may still come.
class Unanswered {
 public:
  explicit Unanswered(const World& world) {
    for (const auto& [index, producer] : world.history.producers()) {
      const Host& host = world.hosts[index];
      if (!host.up()) continue;
      std::int64_t open = producer.open_batches;
      producer.payloads.each_from_the_end([&](PayloadId id, const Payload& payload) {
        if (open == 0) return false;
        if (payload.state != Payload::State::pending) return true;
        first_[payload.partition][id.client] = id;
        return --open > 0;
      });
    }
  }

  /// By client: its first one for that partition.
  const DenseMap<std::int32_t, PayloadId>& first(TopicPartition tp) { return first_[tp]; }

 private:
  PartitionMap<DenseMap<std::int32_t, PayloadId>> first_;
};

using Cursor = core::HeldBatches::const_iterator;

Cursor first_from(const core::Log& log, Offset offset) {
  return std::lower_bound(log.batches().begin(), log.batches().end(), offset,
                          [](const Batch& batch, Offset at) { return batch.base_offset < at; });
}

// Batches behind which an earlier one of their producer lies.
std::set<PayloadId> overtakers(Cursor begin, Cursor end) {
  std::set<PayloadId> found;
  DenseMap<std::int32_t, PayloadId> earliest;
  while (end != begin) {
    const PayloadId id = (--end)->payload;
    auto first = earliest.find(id.client);
    if (first == earliest.end()) first = earliest.emplace(id.client, id).first;
    if (first->second < id)
      found.insert(id);
    else
      first->second = id;
  }
  return found;
}

core::Broker& running(World& world, BrokerId id) {
  return std::get<core::Broker>(world.hosts.at(View{world}.broker_host(id)->index).program);
}

// One partition, all of whose replicas run.
class Retirement {
 public:
  Retirement(World& world, TopicPartition tp, const std::vector<BrokerId>& replicas)
      : world_{world}, tp_{tp}, replicas_{replicas} {
    const View view{world};
    for (const BrokerId id : replicas) {
      const core::Partition* replica = view.replica(tp, id);
      if (replica == nullptr) continue;
      const core::Log& log = replica->log();
      const Host& host = *view.broker_host(id);
      stored_ = std::min({stored_, log.log_end(), replica->high_watermark()});
      // What is not flushed can be lost. A process that starts again begins with the high watermark on its disk.
      if (!world.plan->no_broker_faults)
        stored_ =
            std::min({stored_, host.disk.durable_end(tp).offset, host.broker()->disk().replicas.at(tp).high_watermark});
      start_ = std::min(start_, log.log_start());
      logs_.push_back(&log);
    }
  }

  /// Below it no replica has anything. Unknown while one is down.
  Offset gone() const { return logs_.size() < replicas_.size() ? Offset{} : start_; }

  void run(const LeastOffsets& named, const std::set<std::string>& later_topics,
           std::optional<Unanswered>& unanswered) {
    if (logs_.size() < replicas_.size() || stored_ < world_.history.retired(tp_).end() + kWorthIt) return;
    std::optional<Offset> upto = behind_readers(world_, tp_, stored_, later_topics);
    if (!upto) return;
    if (const auto at = named.find(tp_); at != named.end()) *upto = std::min(*upto, at->second);
    if (*upto < world_.history.retired(tp_).end() + kWorthIt) return;
    if (!unanswered) unanswered.emplace(world_);
    read(*upto, unanswered->first(tp_));
    for (const BrokerId id : replicas_) running(world_, id).retire_below(tp_, world_.history.retired(tp_).end());
  }

  /// For __share_group_state: a coordinator needs no record below the log start offset.
  void retire_pruned() {
    if (logs_.size() < replicas_.size()) return;
    for (const BrokerId id : replicas_) running(world_, id).retire_below(tp_, std::min(stored_, start_));
  }

 private:
  void read(Offset upto, const DenseMap<std::int32_t, PayloadId>& unanswered) {
    const Offset from = world_.history.retired(tp_).end();
    std::vector<Cursor> at;
    std::set<Offset> openings;
    for (const core::Log* log : logs_) {
      at.push_back(first_from(*log, from));
      for (auto segment = log->segments().rbegin(); segment != log->segments().rend() && segment->base >= from;
           ++segment)
        openings.insert(segment->base);
    }
    const Cursor end = logs_.front()->batches().end();
    const std::set<PayloadId> ahead =
        world_.history.partition(tp_).overtaken ? overtakers(at.front(), end) : std::set<PayloadId>{};
    for (Cursor batch = at.front(); batch != end && batch->next_offset() <= upto; ++batch) {
      logs_.front()->batches().look_ahead(batch.index());
      if (end - batch > kAhead) world_.history.look_ahead((batch + kAhead)->payload);
      const auto open = unanswered.find(batch->payload.client);
      if (batch->kept || (open != unanswered.end() && open->second <= batch->payload) || !same_everywhere(*batch, at))
        return;
      world_.history.retire(tp_, *batch, openings.contains(batch->base_offset), ahead.contains(batch->payload));
    }
  }

  // All replicas hold this batch next: the one rule that makes forgetting safe whoever leads later (log matching).
  bool same_everywhere(const Batch& batch, std::vector<Cursor>& at) const {
    for (std::size_t i = 0; i < at.size(); ++i)
      if (at[i] == logs_[i]->batches().end() || !core::same_batch(*at[i], batch)) return false;
    for (Cursor& one : at) ++one;
    return true;
  }

  World& world_;
  TopicPartition tp_;
  const std::vector<BrokerId>& replicas_;
  std::vector<const core::Log*> logs_;
  Offset stored_{std::numeric_limits<std::int64_t>::max()};
  Offset start_{std::numeric_limits<std::int64_t>::max()};
};

// A share group disables the rest of the collection. No check needs the pruned records of its state, though.
void retire_share_state(World& world) {
  for (const auto& [tp, registration] : View{world}.metadata().partitions)
    if (tp.topic == world.plan->names->share_state_topic) Retirement{world, tp, registration.replicas}.retire_pruned();
}

}  // namespace

void retire_verified(World& world) {
  if (world.plan->names->share_state_topic.known() && world.plan->no_broker_faults) retire_share_state(world);
  if (!world.plan->gc_enabled || world.phase != Phase::traffic) return;
  const LeastOffsets named = named_in_messages(world);
  std::optional<Unanswered> unanswered;  // asked for seldom
  const std::set<std::string> later_topics = subscribed_later(world.scenario());
  LeastOffsets gone;
  for (const auto& [tp, registration] : View{world}.metadata().partitions) {
    const Catalogue& names = *world.plan->names;
    if (tp.topic == names.offsets_topic || tp.topic == names.transactions_topic) continue;  // coordinators load all
    Retirement partition{world, tp, registration.replicas};
    lower(gone, tp, partition.gone());
    partition.run(named, later_topics, unanswered);
  }
  const auto& producers = world.history.producers();
  const bool removed = std::any_of(producers.begin(), producers.end(),
                                   [](const auto& producer) { return !producer.second.removed.empty(); });
  world.history.forget_removed(gone, removed ? under_way(world) : std::set<PayloadId>{});
}

}  // namespace kafkasim::sim
