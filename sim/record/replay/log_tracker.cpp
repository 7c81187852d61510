#include "sim/record/replay/log_tracker.hpp"

#include <algorithm>

#include "core/base/lookup.hpp"
#include "core/base/stable_order.hpp"
#include "sim/record/replay/json_helpers.hpp"
#include "sim/record/replay/partition_steps.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::size_t kMaxPartitions = 100;

std::int64_t log_end(const View& view, TopicPartition tp, HostIndex host, std::int64_t fallback) {
  const core::Log* log = view.log(tp, view.host(host).node);
  return log == nullptr ? fallback : log->log_end().value();
}

}  // namespace

LogTracker::Replica* LogTracker::Partition::replica(HostIndex host) {
  return find_element(replicas, [&](Replica& candidate) { return candidate.host == host; });
}

std::int64_t LogTracker::Partition::max_offset() const {
  std::int64_t highest = 1;
  for (const Replica& existing : replicas) highest = std::max(highest, existing.end.max());
  return highest;
}

void LogTracker::Partition::set_replicas(const World& world, const std::vector<BrokerId>& brokers,
                                         Duration min_plateau) {
  has_followers = brokers.size() > 1;
  for (Replica& existing : replicas) {
    const bool stays = std::ranges::contains(brokers, world.hosts[existing.host].node);
    if (!stays && !existing.moved) existing.end.add(world.now(), 0);
    existing.moved = !stays;
  }
  for (const BrokerId broker : brokers) {
    const Host* host = View{world}.broker_host(broker);
    if (host == nullptr || replica(host->index) != nullptr) continue;
    const auto next = std::ranges::find_if(
        replicas, [&](const Replica& existing) { return world.hosts[existing.host].node > broker; });
    replicas.insert(next, Replica{.host = host->index, .end = Curve{min_plateau}, .acknowledged = Curve{min_plateau}});
  }
}

LogTracker::LogTracker(const World& world, Duration min_plateau) : min_plateau_{min_plateau} {
  const View view{world};
  for (const TopicId topic : view.topics_of_interest()) topics_.insert(topic);
  for (const auto& [tp, registration] : view.metadata().partitions) {
    if (!topics_.contains(tp.topic)) continue;
    Partition& partition = add(world, tp, registration);
    for (Replica& replica : partition.replicas) {
      replica.end.add(kStart, log_end(view, tp, replica.host, 0));
      partition.beliefs[replica.host].emplace_back(kStart, registration.leader);
      if (const Host* leader = view.broker_host(registration.leader)) replica.source = leader->index;
    }
    const core::Partition* leader = view.leader_replica(tp);
    partition.high_watermark.add(kStart, leader == nullptr ? 0 : leader->high_watermark().value());
  }
}

LogTracker::Partition& LogTracker::add(const World& world, TopicPartition tp,
                                       const PartitionRegistration& registration) {
  Partition partition{.high_watermark = Curve{min_plateau_}, .leader = registration.leader};
  partition.set_replicas(world, registration.replicas, min_plateau_);
  return partitions_.emplace(tp, std::move(partition)).first->second;
}

LogTracker::Partition* LogTracker::find(TopicPartition tp) { return find_value(partitions_, tp); }

void LogTracker::update(const World& world, Instant at) {
  const View view{world};
  for (auto& [tp, partition] : partitions_)
    for (Replica& replica : partition.replicas) {
      const std::int64_t previous = replica.end.last(), current = log_end(view, tp, replica.host, previous);
      if (current < previous) replica.end.add(at, current);
      const core::Broker* broker = world.hosts[replica.host].broker();
      const bool offline = broker != nullptr && broker->disk().offline(tp);
      if (offline != replica.offline) replica.offline_changes.emplace_back(at, offline);
      replica.offline = offline;
    }
}

void LogTracker::on(const World& world, HostIndex host, const LogAppended& note) {
  Partition* partition = find(note.partition);
  Replica* replica = partition == nullptr ? nullptr : partition->replica(host);
  if (replica == nullptr || replica->moved) return;
  replica->end.add(world.now(), note.to.value());
}

void LogTracker::on(const World& world, HostIndex host, const LogTruncated& note) {
  Partition* partition = find(note.partition);
  Replica* replica = partition == nullptr ? nullptr : partition->replica(host);
  if (replica == nullptr || note.to >= note.from) return;
  replica->end.add(world.now(), note.to.value());
}

// Only the registered leader counts. The followers learn the high watermark later.
bool LogTracker::on(const World& world, HostIndex host, const HighWatermarkMoved& note) {
  Partition* partition = find(note.partition);
  if (partition == nullptr || partition->leader != world.hosts[host].node) return false;
  partition->high_watermark.add(world.now(), note.to.value());
  return true;
}

void LogTracker::on(const World& world, HostIndex host, const LogCompacted& note) {
  Partition* partition = find(note.partition);
  Replica* replica = partition == nullptr ? nullptr : partition->replica(host);
  if (replica == nullptr) return;
  CompactionProgress progress{world.now(), note.upto.value(), 0};
  if (!replica->compacted.empty()) {
    progress.upto = std::max(progress.upto, replica->compacted.back().upto);
    progress.records = replica->compacted.back().records;
    if (replica->compacted.back().at == progress.at) replica->compacted.pop_back();
  }
  for (const CompactedRecords& batch : note.records)
    for (const OffsetRun& run : batch.records) progress.records += run.count;
  replica->compacted.push_back(progress);
}

void LogTracker::on(const World& world, HostIndex /*host*/, const PartitionChanged& note) {
  if (!topics_.contains(note.partition.topic)) return;
  Partition* partition = find(note.partition);
  if (partition == nullptr) partition = &add(world, note.partition, note.after);
  const TopicId topic = note.partition.topic;
  if (const MetadataImage& image = View{world}.metadata();
      note.before.replicas.empty() && image.incarnations.of(topic) > 0 && image.topics.contains(topic))
    partition->recreations.emplace_back(world.now(), image.effective_min_isr(topic));
  partition->set_replicas(world, note.after.replicas, min_plateau_);
  partition->leader = note.after.leader;
}

// The logs are empty from here on, because a broker's copy of a deleted topic is of no use.
void LogTracker::on(const World& world, const TopicDeleted& note) {
  for (TopicPartition tp{note.topic, 0}; tp.partition < note.partitions; ++tp.partition) {
    Partition* partition = find(tp);
    if (partition == nullptr) continue;
    partition->set_replicas(world, {}, min_plateau_);
    for (Replica& replica : partition->replicas) {
      replica.acknowledged.add(world.now(), 0);
      if (!replica.compacted.empty()) replica.compacted.push_back({world.now(), 0, 0});
      partition->beliefs[replica.host].emplace_back(world.now(), BrokerId{});
    }
    partition->high_watermark.add(world.now(), 0);
    partition->leader = {};
  }
}

void LogTracker::on(const World& world, HostIndex host, const BecameLeader& note) {
  Partition* partition = find(note.partition);
  if (partition == nullptr) return;
  partition->beliefs[host].emplace_back(world.now(), world.hosts[host].node);
  if (Replica* replica = partition->replica(host)) replica->source = host;
}

void LogTracker::on(const World& world, HostIndex host, const BecameFollower& note) {
  Partition* partition = find(note.partition);
  if (partition == nullptr) return;
  partition->beliefs[host].emplace_back(world.now(), note.leader);
  const Host* leader = View{world}.broker_host(note.leader);
  if (Replica* replica = partition->replica(host); replica != nullptr && leader != nullptr)
    replica->source = leader->index;
}

void LogTracker::on(const World& world, HostIndex host, const LeaderLearned& note) {
  const Role role = world.hosts[host].role;
  if (role != Role::producer && role != Role::consumer) return;
  if (Partition* partition = find(note.partition)) partition->beliefs[host].emplace_back(world.now(), note.leader);
}

std::set<TopicPartition> LogTracker::most_eventful(const Facts& facts) const {
  std::vector<std::pair<std::size_t, TopicPartition>> ranks;
  for (const auto& [tp, partition] : partitions_) ranks.emplace_back(eventfulness(facts, tp), tp);
  stable_order(ranks, [](const auto& a, const auto& b) { return a.first > b.first; });
  std::set<TopicPartition> chosen;
  for (std::size_t i = 0; i < std::min(ranks.size(), kMaxPartitions); ++i) chosen.insert(ranks[i].second);
  return chosen;
}

void LogTracker::write(JsonWriter& json, const World& world, const Facts& facts, const Resolution& resolution) const {
  const std::set<TopicPartition> chosen = most_eventful(facts);
  json.field("left_out", std::ssize(partitions_) - std::ssize(chosen));
  json.key("partitions").begin_object();
  for (const TopicPartition tp : chosen) {
    json.key(world.plan->names->name(tp)).begin_object();
    write(json, world, resolution, partitions_.at(tp));
    write_partition_steps(json, View{world}, facts, tp, partitions_.at(tp).replicas.size());
    json.end_object();
  }
  json.end_object();
}

void LogTracker::write(JsonWriter& json, const World& world, const Resolution& resolution,
                       const Partition& partition) const {
  const auto id = [&](HostIndex host) { return world.hosts[host].node.value(); };
  const std::int64_t tolerance = resolution.tolerance(partition.max_offset());
  const auto write_step = [&](const auto& step) { json.row({time_json(step.first), step.second}); };
  const auto by_broker = [&](const char* key, const auto& write_replica) {
    json.key(key).begin_object();
    for (const Replica& replica : partition.replicas) write_replica(replica, std::to_string(id(replica.host)));
    json.end_object();
  };
  json.field("most", partition.max_offset());
  json.key("replicas").list(partition.replicas, [&](const Replica& replica) { json.integer(id(replica.host)); });
  json.key("beliefs").begin_object();
  for (const auto& [host, beliefs] : partition.beliefs)
    json.key(world.hosts[host].name).list(beliefs, [&](const auto& belief) {
      json.row({time_json(belief.first), belief.second.value()});
    });
  json.end_object();
  by_broker("end", [&](const Replica& replica, const std::string& broker) {
    write_curve(json.key(broker), replica.end, tolerance, resolution.end);
  });
  by_broker("acknowledged", [&](const Replica& replica, const std::string& broker) {
    write_curve(json.key(broker), replica.acknowledged, tolerance, resolution.end);
  });
  write_curve(json.key("visible"), partition.high_watermark, tolerance, resolution.end);
  if (std::ranges::any_of(partition.replicas, [](const Replica& replica) { return !replica.compacted.empty(); }))
    by_broker("compacted", [&](const Replica& replica, const std::string& broker) {
      if (replica.compacted.empty()) return;
      json.key(broker).list(replica.compacted, [&](const CompactionProgress& progress) {
        json.row({time_json(progress.at), progress.upto, progress.records});
      });
    });
  if (!partition.recreations.empty()) json.key("recreated").list(partition.recreations, write_step);
  by_broker("offline", [&](const Replica& replica, const std::string& broker) {
    if (!replica.offline_changes.empty()) json.key(broker).list(replica.offline_changes, write_step);
  });
}

}  // namespace kafkasim::sim::page
