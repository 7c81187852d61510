#include "sim/run/monitoring/scrape.hpp"

#include <algorithm>

#include "core/base/id_map.hpp"
#include "core/broker/zookeeper/zookeeper_mode.hpp"
#include "core/group/coordinator.hpp"
#include "core/replication/partition.hpp"
#include "sim/run/kernel/random.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/monitoring_spec.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

class Scraper {
 public:
  explicit Scraper(const View& view) : view_{view}, exported_(view.names().topics.size()) {
    for (const TopicId topic : view.topics_of_interest()) exported_[topic.value()] = true;
  }

  std::vector<ScrapedSample> run() && {
    const core::Broker* newest = nullptr;
    for (const Host& host : view_.hosts()) {
      if ((host.role != Role::broker && host.role != Role::controller) || !host.in_cluster) continue;
      add({Family::up, responds_to_scrape(host) ? 1 : 0, &host});
      if (!responds_to_scrape(host)) continue;
      if (has_controller_metrics(host)) add_controller(host);
      const core::Broker* broker = host.broker();
      if (broker == nullptr) continue;
      add_replicas(host, *broker);
      add_directories(host, *broker);
      const auto in_service =
          std::ranges::count_if(host.io_threads.free_at, [this](Instant free) { return free > view_.now(); });
      add({Family::request_queue, std::max<std::int64_t>(0, host.queued - in_service), &host});
      if (broker->accepts_clients() && (newest == nullptr || broker->image().end > newest->image().end))
        newest = broker;
    }
    add({Family::up, 1});
    if (newest != nullptr) {
      add_partitions(newest->image());
      for (const GroupId group : all_groups(view_))
        if (view_.share_history(group) == nullptr) add_group(newest->image(), group);
    }
    return std::move(samples_);
  }

 private:
  void add(const ScrapedSample& sample) { samples_.push_back(sample); }

  void add_replicas(const Host& host, const core::Broker& broker) {
    std::int64_t leaders = 0, under_replicated = 0, under_min_isr = 0, at_min_isr = 0;
    for (const auto& [tp, replica] : broker.partitions()) {
      if (exported_[tp.topic.value()]) add({Family::log_size, replica.log().size_bytes(), &host, tp});
      if (!replica.is_leader()) continue;
      // The replicas that a reassignment adds do not count for the replication factor.
      const PartitionRegistration* known = broker.image().partition(tp);
      const std::size_t adding = known == nullptr ? 0 : known->adding.size();
      ++leaders;
      under_replicated += replica.isr().size() + adding < replica.replicas().size() ? 1 : 0;
      under_min_isr += replica.under_min_isr() ? 1 : 0;
      at_min_isr += std::ssize(replica.isr()) == replica.effective_min_isr() ? 1 : 0;
    }
    add({Family::leaders, leaders, &host});
    add({Family::partitions, std::ssize(broker.partitions()) + std::ssize(broker.disk().offline_replicas()), &host});
    add({Family::under_replicated, under_replicated, &host});
    add({Family::under_min_isr, under_min_isr, &host});
    add({Family::at_min_isr, at_min_isr, &host});
  }

  void add_directories(const Host& host, const core::Broker& broker) {
    const core::LogDir& disk = broker.disk();
    std::int64_t offline = 0;
    for (std::int32_t dir = 0; dir < std::ssize(disk.dirs); ++dir) {
      offline += disk.dirs[dir].offline ? 1 : 0;
      const std::int64_t capacity = disk.dirs[dir].capacity;
      if (capacity == kUnlimited) continue;
      std::int64_t used = 0;
      for (const auto& [tp, stored] : disk.replicas) {
        const core::Partition* running = broker.partition(tp);
        if (stored.dir == dir) used += (running == nullptr ? stored.log : running->log()).size_bytes();
      }
      add({Family::volume_available, std::max<std::int64_t>(0, capacity - used), &host, {}, {}, dir});
      add({Family::volume_capacity, capacity, &host, {}, {}, dir});
    }
    add({Family::offline_directories, offline, &host});
  }

  // A KRaft standby reports the metadata that it has replayed. In ZooKeeper mode, the other brokers report 0.
  void add_controller(const Host& host) {
    const core::Controller* kraft = host.controller();
    const core::ZooKeeperController* elected = kraft != nullptr ? nullptr : host.broker()->zookeeper_mode()->elected();
    const MetadataImage* image = kraft != nullptr ? &kraft->image() : nullptr;
    if (elected != nullptr && elected->loaded()) image = &elected->context();
    std::int64_t offline = 0, imbalance = 0, fenced = 0;
    if (image != nullptr) {
      for (const auto& [tp, partition] : image->partitions) {
        offline += partition.leader.known() ? 0 : 1;
        imbalance += partition.leader == partition.replicas.front() ? 0 : 1;
      }
      for (const auto& [id, registration] : image->brokers) fenced += kraft != nullptr && registration.fenced ? 1 : 0;
    }
    add({Family::active_controller, (kraft != nullptr ? kraft->active() : elected != nullptr) ? 1 : 0, &host});
    add({Family::offline_partitions, offline, &host});
    add({Family::imbalance, imbalance, &host});
    add({Family::fenced_brokers, fenced, &host});
  }

  // The broker that kafka_exporter asks about this partition. It is null unless that broker responds as its leader.
  const core::Broker* responding_leader(const MetadataImage& image, TopicPartition tp) const {
    const PartitionRegistration* registration = image.partition(tp);
    if (registration == nullptr || !registration->leader.known()) return nullptr;
    const Host* host = view_.broker_host(registration->leader);
    if (host == nullptr || !responds_to_scrape(*host) || !host->broker()->accepts_clients()) return nullptr;
    const core::Partition* replica = host->broker()->partition(tp);
    return replica != nullptr && replica->is_leader() ? host->broker() : nullptr;
  }

  void add_partitions(const MetadataImage& image) {
    std::int64_t brokers = 0;
    for (const auto& [id, registration] : image.brokers) brokers += registration.fenced ? 0 : 1;
    add({Family::brokers, brokers});
    for (const auto& [tp, partition] : image.partitions) {
      if (!exported_[tp.topic.value()]) continue;
      if (partition.leader.known()) add({Family::leader, partition.leader.value(), nullptr, tp});
      add({Family::in_sync_replicas, std::ssize(partition.isr), nullptr, tp});
      add({Family::partition_under_replicated, partition.isr.size() < partition.replicas.size() ? 1 : 0, nullptr, tp});
      if (const core::Broker* leader = responding_leader(image, tp)) {
        add({Family::current_offset, leader->partition(tp)->high_watermark().value(), nullptr, tp});
        add({Family::oldest_offset, leader->partition(tp)->log().log_start().value(), nullptr, tp});
      }
    }
  }

  void add_group(const MetadataImage& image, GroupId group) {
    const TopicId topic = view_.names().offsets_topic;
    const std::int32_t count = topic.known() && group.known() ? image.partition_count(topic) : 0;
    if (count == 0) return;
    const std::int32_t number = core::coordinator_partition(view_.names().group(group), count);
    const core::Broker* broker = responding_leader(image, {topic, number});
    if (broker == nullptr || broker->coordinator().loading(number)) return;
    // The exporter uses DescribeGroups, which does not know the groups of the consumer protocol.
    if (const auto summary = broker->coordinator().summary(view_.current_id(group)))
      add({Family::group_members, summary->type == GroupType::classic ? summary->members : 0, nullptr, {}, group});
    IdMap<TopicPartition, Offset> offsets;  // the other partitions of a topic with a committed offset have -1
    for (const auto& [tp, committed] : broker->coordinator().committed(view_.current_id(group))) {
      if (!offsets.contains(tp))
        for (std::int32_t i = 0; i < image.partition_count(tp.topic); ++i) offsets.try_emplace({tp.topic, i});
      offsets[tp] = committed.offset;
    }
    for (const auto& [tp, offset] : offsets) {
      add({Family::group_offset, offset.value(), nullptr, tp, group});
      if (const core::Broker* leader = responding_leader(image, tp))
        add({Family::group_lag, offset.known() ? offsets_behind(*leader->partition(tp), offset) : -1, nullptr, tp,
             group});
    }
  }

  const View& view_;
  std::vector<bool> exported_;  // by topic: it has series for each partition
  std::vector<ScrapedSample> samples_;
};

}  // namespace

bool responds_to_scrape(const Host& host) {
  return host.up() && !host.frozen && (host.broker() != nullptr || host.controller() != nullptr);
}

bool has_controller_metrics(const Host& host) {
  return host.controller() != nullptr || (host.broker() != nullptr && host.broker()->zookeeper_mode() != nullptr);
}

std::vector<ScrapedSample> scrape(const View& view) { return Scraper{view}.run(); }

// Prometheus keeps times in milliseconds, so the random phase is a whole number of them.
Instant first_scrape(const Scenario& scenario) {
  const MonitoringSpec& spec = *scenario.monitoring;
  if (spec.phase) return kStart + *spec.phase;
  const auto steps = static_cast<std::uint64_t>(spec.every / 1ms);
  return kStart + static_cast<std::int64_t>(stream(scenario.seed, "monitoring/phase").below(steps)) * 1ms;
}

}  // namespace kafkasim::sim
