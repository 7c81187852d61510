#include "sim/record/replay/logs.hpp"

#include <algorithm>

#include "core/base/stable_order.hpp"
#include "sim/record/replay/write.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::page {
namespace {

constexpr std::size_t kMostPartitions = 100;

std::int64_t log_end(const View& view, TopicPartition tp, HostIndex host, std::int64_t otherwise) {
  const core::Log* log = view.log(tp, view.host(host).node);
  return log == nullptr ? otherwise : log->log_end().value();
}

std::vector<BrokerId> by_number(std::vector<BrokerId> brokers) {
  std::sort(brokers.begin(), brokers.end());
  return brokers;
}

template <class Steps, class Write>
void write_steps(JsonWriter& json, const Steps& steps, Write&& write) {
  json.begin_array();
  for (const auto& step : steps) {
    json.begin_array();
    write(step);
    json.end_array();
  }
  json.end_array();
}

}  // namespace

Logs::Replica* Logs::Partition::replica(HostIndex host) {
  for (Replica& one : replicas)
    if (one.host == host) return &one;
  return nullptr;
}
const Logs::Replica* Logs::Partition::replica(HostIndex host) const {
  return const_cast<Partition*>(this)->replica(host);
}

std::int64_t Logs::Partition::most() const {
  std::int64_t most = 1;
  for (const Replica& one : replicas) most = std::max(most, one.end.most());
  return most;
}

void Logs::Partition::place(const World& world, const std::vector<BrokerId>& brokers, Duration rest) {
  for (Replica& one : replicas) {
    const bool stays = std::find(brokers.begin(), brokers.end(), world.hosts[one.host].node) != brokers.end();
    if (!stays && !one.moved) one.end.add(world.now(), 0);
    one.moved = !stays;
  }
  for (const BrokerId broker : brokers) {
    const Host* host = View{world}.broker_host(broker);
    if (host == nullptr || replica(host->index) != nullptr) continue;
    const auto behind = std::find_if(replicas.begin(), replicas.end(),
                                     [&](const Replica& one) { return world.hosts[one.host].node > broker; });
    replicas.insert(behind, Replica{.host = host->index, .end = Curve{rest}, .acknowledged = Curve{rest}});
  }
}

Logs::Logs(const World& world, Duration rest) : rest_{rest} {
  const View view{world};
  for (const TopicId topic : view.topics_of_interest()) topics_.insert(topic);
  for (const auto& [tp, registration] : view.metadata().partitions) {
    if (!topics_.contains(tp.topic)) continue;
    Partition& partition = add(world, tp, registration, kStart);
    for (Replica& replica : partition.replicas) {
      replica.end.add(kStart, log_end(view, tp, replica.host, 0));
      partition.beliefs[replica.host].emplace_back(kStart, registration.leader);
      if (const Host* leader = view.broker_host(registration.leader)) replica.source = leader->index;
    }
    const core::Partition* leader = view.leader_replica(tp);
    partition.visible.add(kStart, leader == nullptr ? 0 : leader->high_watermark().value());
  }
}

Logs::Partition& Logs::add(const World& world, TopicPartition tp, const PartitionRegistration& registration,
                           Instant at) {
  Partition partition{.tp = tp, .visible = Curve{rest_}};
  const std::vector<BrokerId> brokers = by_number(registration.replicas);
  partition.place(world, brokers, rest_);
  partition.registrations.push_back({at, registration.leader, registration.leader_epoch, registration.isr, brokers});
  return partitions_.emplace(tp, std::move(partition)).first->second;
}

Logs::Partition* Logs::find(TopicPartition tp) {
  const auto found = partitions_.find(tp);
  return found == partitions_.end() ? nullptr : &found->second;
}

void Logs::look(const World& world, Instant at) {
  const View view{world};
  for (auto& [tp, partition] : partitions_)
    for (Replica& replica : partition.replicas) {
      const std::int64_t known = replica.end.last(), now = log_end(view, tp, replica.host, known);
      if (now < known) {
        partition.cuts.push_back({at, replica.host, now, known, true});
        replica.end.add(at, now);
      }
      const core::Broker* broker = world.hosts[replica.host].broker();
      const bool offline = broker != nullptr && broker->disk().offline(tp);
      if (offline != replica.offline) replica.offline_since.emplace_back(at, offline);
      replica.offline = offline;
    }
}

void Logs::on(const World& world, HostIndex who, const LogAppended& note) {
  Partition* partition = find(note.partition);
  Replica* replica = partition == nullptr ? nullptr : partition->replica(who);
  if (replica == nullptr || replica->moved) return;
  if (note.from.value() < replica->end.last())
    partition->cuts.push_back({world.now(), who, note.from.value(), replica->end.last(), true});
  replica->end.add(world.now(), note.to.value());
}

void Logs::on(const World& world, HostIndex who, const LogTruncated& note) {
  Partition* partition = find(note.partition);
  Replica* replica = partition == nullptr ? nullptr : partition->replica(who);
  if (replica == nullptr || note.to >= note.from) return;
  replica->end.add(world.now(), note.to.value());
  partition->cuts.push_back({world.now(), who, note.to.value(), note.from.value(), false});
}

// The registered leader's word counts; the others hear of it later.
bool Logs::on(const World& world, HostIndex who, const HighWatermarkMoved& note) {
  Partition* partition = find(note.partition);
  if (partition == nullptr || partition->registrations.back().leader != world.hosts[who].node) return false;
  partition->visible.add(world.now(), note.to.value());
  return true;
}

void Logs::on(const World& world, HostIndex /*who*/, const SegmentsDeleted& note) {
  Partition* partition = find(note.partition);
  if (partition != nullptr && note.leader) partition->starts.emplace_back(world.now(), note.log_start.value());
}

void Logs::on(const World& world, HostIndex who, const LogCompacted& note) {
  Partition* partition = find(note.partition);
  Replica* replica = partition == nullptr ? nullptr : partition->replica(who);
  if (replica == nullptr) return;
  Compacted now{world.now(), note.upto.value(), 0};
  if (!replica->compacted.empty()) {
    now.upto = std::max(now.upto, replica->compacted.back().upto);
    now.records = replica->compacted.back().records;
    if (replica->compacted.back().at == now.at) replica->compacted.pop_back();
  }
  for (const CompactedRecords& batch : note.records)
    for (const OffsetRun& run : batch.records) now.records += run.count;
  replica->compacted.push_back(now);
}

void Logs::on(const World& world, HostIndex /*who*/, const PartitionChanged& note) {
  if (!topics_.contains(note.partition.topic)) return;
  Partition* partition = find(note.partition);
  if (partition == nullptr) {
    partition = &add(world, note.partition, note.after, kStart);
    partition->registrations.front() = {};  // before it there was nothing
  }
  const std::vector<BrokerId> brokers = by_number(note.after.replicas);
  partition->place(world, brokers, rest_);
  partition->registrations.push_back(
      {world.now(), note.after.leader, note.after.leader_epoch, note.after.isr, brokers});
}

void Logs::on(const World& world, HostIndex who, const BecameLeader& note) {
  Partition* partition = find(note.partition);
  if (partition == nullptr) return;
  partition->beliefs[who].emplace_back(world.now(), world.hosts[who].node);
  if (Replica* replica = partition->replica(who)) replica->source = who;
}

void Logs::on(const World& world, HostIndex who, const BecameFollower& note) {
  Partition* partition = find(note.partition);
  if (partition == nullptr) return;
  partition->beliefs[who].emplace_back(world.now(), note.leader);
  const Host* leader = View{world}.broker_host(note.leader);
  if (Replica* replica = partition->replica(who); replica != nullptr && leader != nullptr)
    replica->source = leader->index;
}

void Logs::on(const World& world, HostIndex who, const LeaderLearned& note) {
  const Role role = world.hosts[who].role;
  if (role != Role::producer && role != Role::consumer) return;
  if (Partition* partition = find(note.partition)) partition->beliefs[who].emplace_back(world.now(), note.leader);
}

std::set<TopicPartition> Logs::most_telling() const {
  std::vector<std::pair<std::size_t, TopicPartition>> ranks;
  for (const auto& [tp, partition] : partitions_)
    ranks.emplace_back(10 * partition.cuts.size() + partition.registrations.size(), tp);
  stable_order(ranks, [](const auto& a, const auto& b) { return a.first > b.first; });
  std::set<TopicPartition> chosen;
  for (std::size_t i = 0; i < std::min(ranks.size(), kMostPartitions); ++i) chosen.insert(ranks[i].second);
  return chosen;
}

void Logs::write(JsonWriter& json, const World& world, const Detail& detail) const {
  const std::set<TopicPartition> chosen = most_telling();
  write_count(json, "left_out", std::ssize(partitions_) - std::ssize(chosen));
  json.key("partitions").begin_object();
  for (const TopicPartition tp : chosen) {
    json.key(world.plan->names->name(tp)).begin_object();
    write(json, world, detail, partitions_.at(tp));
    json.end_object();
  }
  json.end_object();
}

void Logs::write(JsonWriter& json, const World& world, const Detail& detail, const Partition& partition) const {
  const auto id = [&](HostIndex host) { return world.hosts[host].node.value(); };
  const std::int64_t tolerance = detail.tolerance(partition.most());
  write_count(json, "most", partition.most());
  json.key("replicas").begin_array();
  for (const Replica& replica : partition.replicas) json.integer(id(replica.host));
  json.end_array();
  json.key("registration");
  write_steps(json, partition.registrations, [&](const Registration& one) {
    write_time(json, one.at);
    json.integer(one.leader.value());
    json.integer(one.epoch.value());
    json.begin_array();
    for (const BrokerId broker : one.isr) json.integer(broker.value());
    json.end_array();
    // Only where somebody has moved: else they are all there are.
    if (one.replicas.empty() || one.replicas.size() == partition.replicas.size()) return;
    json.begin_array();
    for (const BrokerId broker : one.replicas) json.integer(broker.value());
    json.end_array();
  });
  json.key("beliefs").begin_object();
  for (const auto& [who, beliefs] : partition.beliefs) {
    json.key(world.hosts[who].name);
    write_steps(json, beliefs, [&](const auto& one) {
      write_time(json, one.first);
      json.integer(one.second.value());
    });
  }
  json.end_object();
  for (const auto& [key, curve] :
       {std::pair{"end", &Replica::end}, std::pair{"acknowledged", &Replica::acknowledged}}) {
    json.key(key).begin_object();
    for (const Replica& replica : partition.replicas) {
      json.key(std::to_string(id(replica.host)));
      write_curve(json, replica.*curve, tolerance, detail.end);
    }
    json.end_object();
  }
  write_curve(json.key("visible"), partition.visible, tolerance, detail.end);
  json.key("cuts").begin_array();
  for (const Cut& cut : partition.cuts) {
    json.begin_object();
    write_time(json, "t", cut.at);
    write_count(json, "broker", id(cut.who));
    write_count(json, "from", cut.from);
    write_count(json, "to", cut.to);
    json.key("lost").boolean(cut.lost);
    json.end_object();
  }
  json.end_array();
  json.key("starts");
  write_steps(json, partition.starts, [&](const auto& one) {
    write_time(json, one.first);
    json.integer(one.second);
  });
  if (std::any_of(partition.replicas.begin(), partition.replicas.end(),
                  [](const Replica& one) { return !one.compacted.empty(); })) {
    json.key("compacted").begin_object();
    for (const Replica& replica : partition.replicas) {
      if (replica.compacted.empty()) continue;
      json.key(std::to_string(id(replica.host)));
      write_steps(json, replica.compacted, [&](const Compacted& one) {
        write_time(json, one.at);
        json.integer(one.upto);
        json.integer(one.records);
      });
    }
    json.end_object();
  }
  json.key("offline").begin_object();
  for (const Replica& replica : partition.replicas) {
    if (replica.offline_since.empty()) continue;
    json.key(std::to_string(id(replica.host)));
    write_steps(json, replica.offline_since, [&](const auto& one) {
      write_time(json, one.first);
      json.boolean(one.second);
    });
  }
  json.end_object();
}

}  // namespace kafkasim::sim::page
