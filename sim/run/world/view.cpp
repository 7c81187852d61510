#include "sim/run/world/view.hpp"

#include <algorithm>

#include "core/base/lookup.hpp"
#include "core/group/coordinator.hpp"
#include "core/replication/partition.hpp"
#include "core/transaction/coordinator.hpp"
#include "core/zookeeper/ensemble.hpp"
#include "sim/run/history/share_history.hpp"
#include "sim/run/world/name_index.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

template <class Id>
Id id_by_name(const NamePositions& names, std::string_view name) {
  const auto position = names.find(name);
  return position ? Id{static_cast<std::int32_t>(*position)} : Id{};
}

}  // namespace

Instant View::now() const { return now_.value_or(world_->now()); }
const Scenario& View::scenario() const { return world_->scenario(); }
const Catalogue& View::names() const { return *world_->plan->names; }
const Topology& View::topology() const { return world_->network.topology(); }
const History& View::history() const { return world_->history; }
const QuotaState* View::quotas() const { return world_->quotas.get(); }
const LoadSampler& View::load() const { return world_->load; }
const HostLink& View::link(HostIndex host) const { return world_->network.link(host); }
const LatencySplits& View::splits() const { return world_->splits; }
const SingleCopies& View::single_copies() const { return world_->single_copies; }
const Timeline& View::timeline() const { return world_->timeline; }
const MetricHistory& View::metric_history() const { return world_->metric_history; }
const Alerts* View::alerts() const { return world_->alerts.get(); }
const RegistryState* View::registry() const { return world_->registry.get(); }
const SlowRecords& View::slow_records() const { return world_->slow_records; }
const StateStores* View::state_stores() const { return world_->state_stores.get(); }
const OmittedLoad* View::omitted() const { return world_->omitted.get(); }
const MirrorState* View::mirror() const { return world_->mirror.get(); }
const QueueSystems& View::queues() const { return world_->queues; }
Domains View::touched() const { return world_->touched; }
const std::vector<Host>& View::hosts() const { return world_->hosts; }
const Host& View::host(HostIndex index) const { return world_->hosts.at(index); }

const MetadataImage& View::metadata() const {
  if (world_->zookeeper) return world_->zookeeper->image();
  if (world_->metadata_holder) return world_->hosts[*world_->metadata_holder].controller()->image();
  return world_->last_metadata;
}

const MetadataImage& View::served_metadata() const {
  const AppliedMetadata& applied = world_->applied_metadata;
  if (applied.missed_fencings.empty()) [[likely]]
    return metadata();
  for (const Host& holder : world_->hosts) {
    if (holder.broker() == nullptr || holder.broker()->image().end != applied.end) continue;
    const MetadataImage& newest = holder.broker()->image();
    for (const auto& [id, end] : applied.missed_fencings)
      if (newest.active(id) && serves_clients(id)) return newest;
    break;
  }
  return metadata();  // also if only stopped brokers had the newest image: they may have begun a later leader epoch
}

const PartitionRegistration* View::served_partition(TopicPartition tp) const {
  const PartitionRegistration* committed = metadata().partition(tp);
  if (committed == nullptr || world_->applied_metadata.missed_fencings.empty()) return committed;
  const MetadataImage& image = served_metadata();
  const PartitionRegistration* served = image.partition(tp);
  return served != nullptr && image.incarnations.of(tp.topic) == incarnations().of(tp.topic) ? served : committed;
}

bool View::serves_clients(BrokerId id) const {
  const Host* server = broker_host(id);
  if (server == nullptr || !server->up() || server->frozen || !server->powered) return false;
  // A broker takes no requests while the controller rejects its registration, which lasts until the session of its
  // previous process has expired.
  if (server->broker() == nullptr || !server->broker()->accepts_clients()) return false;
  bool has_clients = false;
  for (std::size_t i = world_->hosts.size(); i-- > 0;) {  // the clients come after the servers
    const Host& client = world_->hosts[i];
    if (client.role != Role::producer && client.role != Role::consumer) continue;
    if (topology().reachable(client.index, server->index) && topology().reachable(server->index, client.index))
      return true;
    has_clients = true;
  }
  return !has_clients;
}

const PartitionCounts& View::partition_counts() const {
  const MetadataImage& image = metadata();
  PartitionCounts& counts = world_->partition_counts;
  if (counts.metadata_end == image.end) return counts;
  counts = {.metadata_end = image.end};
  TopicId topic;
  std::int32_t min_isr = 0;
  for (const auto& [tp, partition] : image.partitions) {
    if (tp.topic != topic) min_isr = image.effective_min_isr(tp.topic);
    topic = tp.topic;
    counts.under_replicated += partition.is_under_replicated() ? 1 : 0;
    counts.under_min_isr += std::ssize(partition.isr) < min_isr ? 1 : 0;
    counts.offline += partition.leader.known() ? 0 : 1;
  }
  return counts;
}

LagCache& View::lag_cache() const { return world_->lag_cache; }
const ControllerHistory& View::controllers() const { return world_->controllers; }
const TopicIncarnations& View::incarnations() const { return world_->incarnations; }
bool View::has_offset_gaps() const { return history().has_transactions() || !world_->plan->compacted.empty(); }

BrokerId View::active_controller() const { return controllers().active(); }

std::vector<const Host*> View::zookeeper_servers() const {
  std::vector<const Host*> servers;
  for (const Host& host : world_->hosts) {
    if (std::ssize(servers) == scenario().cluster.zookeeper) break;
    if (host.role == Role::zookeeper) servers.push_back(&host);
  }
  return servers;
}

// ZK-2. A majority consists of a server that could lead and the servers that it reaches in both directions.
std::vector<BrokerId> View::zookeeper_majority() const {
  std::vector<const Host*> servers = zookeeper_servers();
  const std::size_t all = servers.size();
  std::erase_if(servers, [](const Host* host) { return host->state != ProcessState::running || host->frozen; });
  std::vector<BrokerId> largest;
  for (const Host* leader : servers) {
    std::vector<BrokerId> group;
    for (const Host* other : servers)
      if (other == leader ||
          (topology().reachable(leader->index, other->index) && topology().reachable(other->index, leader->index)))
        group.push_back(other->node);
    if (2 * group.size() > all && group.size() > largest.size()) largest = std::move(group);
    if (largest.size() == servers.size()) break;
  }
  return largest;
}

std::vector<const Host*> View::voters() const {
  std::vector<const Host*> voters;
  const ClusterSpec& cluster = scenario().cluster;
  for (int node = cluster.first_controller(); cluster.is_voter(node); ++node) voters.push_back(node_host(NodeId{node}));
  return voters;
}

const Host* View::node_host(BrokerId node) const {
  if (scenario().cluster.has_broker(node.value())) return broker_host(node);
  for (const Host& host : world_->hosts)
    if (host.role == Role::controller && host.node == node) return &host;
  return nullptr;
}

const core::Controller* View::controller(BrokerId node) const {
  const Host* host = node_host(node);
  return host == nullptr ? nullptr : host->controller();
}

const ShareGroupHistory* View::share_history(GroupId group) const {
  return world_->shares ? world_->shares->group(group) : nullptr;
}

const Host* View::find(std::string_view name) const {
  const auto position = world_->plan->index->hosts.find(name);
  return position ? &world_->hosts[*position] : nullptr;
}

const Host* View::broker_host(BrokerId id) const {
  // Brokers are the first hosts and numbered from 1, mostly.
  const auto likely = static_cast<std::size_t>(id.value()) - 1;
  if (likely < world_->hosts.size())
    if (const Host& host = world_->hosts[likely]; host.role == Role::broker && host.node == id) [[likely]]
      return &host;
  return find_element(world_->hosts, [&](const Host& host) { return host.role == Role::broker && host.node == id; });
}

namespace {

// The drivers are in the order of their hosts. Those of one kind are mostly consecutive, so the first guess is right.
template <class Driver>
const Driver* driver_of(const std::vector<Driver>& drivers, HostIndex host) {
  if (drivers.empty()) return nullptr;
  const auto guess = static_cast<std::size_t>(host - drivers.front().host);
  if (guess < drivers.size() && drivers[guess].host == host) return &drivers[guess];
  const auto found =
      std::partition_point(drivers.begin(), drivers.end(), [host](const Driver& driver) { return driver.host < host; });
  return found != drivers.end() && found->host == host ? &*found : nullptr;
}

}  // namespace

const ProducerDriver* View::producer_driver(HostIndex host) const { return driver_of(world_->producers, host); }

const ConsumerDriver* View::consumer_driver(HostIndex host) const { return driver_of(world_->consumers, host); }

// The drivers are created group by group, and the catalogue numbers the groups in the same order.
std::span<const ConsumerDriver> View::members(GroupId group) const {
  if (!group.known()) return {};
  const auto number = static_cast<std::size_t>(group.value());
  return std::ranges::equal_range(world_->consumers, number, {}, &ConsumerDriver::group);
}

const GroupSpec* View::group_spec(std::string_view name) const {
  const auto position = world_->plan->index->groups.find(name);
  return position && *position < scenario().consumers.size() ? &scenario().consumers[*position] : nullptr;
}

const core::Broker* View::broker(BrokerId id) const {
  const Host* host = broker_host(id);
  return host == nullptr ? nullptr : host->broker();
}

bool View::is_obsolete(TopicPartition tp, const Host& broker_machine) const {
  const std::int32_t incarnation = incarnations().of(tp.topic);
  if (incarnation == 0) return false;
  const core::Broker* process = broker_machine.broker();
  if (process == nullptr && !broker_machine.log_dir) return false;
  const core::LogDir& disk = process != nullptr ? process->disk() : *broker_machine.log_dir;
  const auto stored = disk.replicas.find(tp);
  return stored != disk.replicas.end() && stored->second.incarnation < incarnation;
}

const core::Partition* View::replica(TopicPartition tp, BrokerId id) const {
  const Host* host = broker_host(id);
  const core::Broker* on = host == nullptr ? nullptr : host->broker();
  return on == nullptr || is_obsolete(tp, *host) ? nullptr : on->partition(tp);
}

const core::Log* View::log(TopicPartition tp, BrokerId id) const {
  const Host* host = broker_host(id);
  if (host == nullptr || is_obsolete(tp, *host)) return nullptr;
  const core::LogDir* dir = host->log_dir ? &*host->log_dir : nullptr;
  if (const core::Broker* on = host->broker()) {
    if (const core::Partition* running = on->partition(tp)) return &running->log();
    dir = &on->disk();
  }
  if (dir == nullptr) return nullptr;
  const auto found = dir->replicas.find(tp);
  return found == dir->replicas.end() ? nullptr : &found->second.log;
}

const core::Partition* View::leader_replica(TopicPartition tp) const {
  const PartitionRegistration* registration = served_partition(tp);
  if (registration == nullptr || !registration->leader.known()) return nullptr;
  return replica(tp, registration->leader);
}

GroupId View::current_id(GroupId group) const {
  const std::vector<GroupSpec>& groups = scenario().consumers;
  if (!group.known() || group.value() >= std::ssize(groups) || !groups[group.value()].has_random_id) return group;
  const std::int64_t renewals = std::max<std::int64_t>(0, members(group).front().group_ids - 1);
  INVARIANT(std::in_range<std::uint16_t>(renewals), "a process has fewer starts than there are generations");
  return renewed_id(group, static_cast<std::uint16_t>(renewals));
}

TopicPartition View::offsets_partition(GroupId group) const {
  const TopicId offsets = names().offsets_topic;
  const std::int32_t count = offsets.known() && group.known() ? metadata().partition_count(offsets) : 0;
  return count == 0 ? TopicPartition{}
                    : TopicPartition{offsets, core::GroupCoordinator::partition_for(names().group(group), count)};
}

const core::GroupCoordinator* View::coordinator(GroupId group) const {
  const PartitionRegistration* registration = served_partition(offsets_partition(group));
  if (registration == nullptr || !registration->leader.known()) return nullptr;
  const core::Broker* leader = broker(registration->leader);
  return leader == nullptr ? nullptr : &leader->coordinator();
}

const core::TransactionCoordinator* View::coordinator(TransactionalId id) const {
  const TopicId topic = names().transactions_topic;
  const std::int32_t count = topic.known() && id.known() ? metadata().partition_count(topic) : 0;
  if (count == 0) return nullptr;
  const std::int32_t number = core::coordinator_partition(names().transactional_id(id), count);
  const PartitionRegistration* registration = served_partition({topic, number});
  if (registration == nullptr || !registration->leader.known()) return nullptr;
  const core::Broker* leader = broker(registration->leader);
  return leader == nullptr ? nullptr : &leader->transactions();
}

std::vector<TopicPartition> View::partitions(TopicId topic) const {
  std::vector<TopicPartition> result;
  const std::int32_t count = topic.known() ? metadata().partition_count(topic) : 0;
  for (std::int32_t number = 0; number < count; ++number) result.push_back({topic, number});
  return result;
}

std::vector<TopicId> View::topics_of_interest() const {
  std::vector<TopicId> topics;
  const auto listed = static_cast<std::int32_t>(scenario().topics.size());
  for (std::int32_t i = 0; i < static_cast<std::int32_t>(names().topics.size()); ++i)
    if (i < listed || !names().is_internal(TopicId{i})) topics.push_back(TopicId{i});
  return topics;
}

TopicId View::topic(std::string_view name) const { return id_by_name<TopicId>(world_->plan->index->topics, name); }

GroupId View::group(std::string_view name) const { return id_by_name<GroupId>(world_->plan->index->groups, name); }

const OutsideHistory* View::outside() const { return world_->outside_history.get(); }

const SecurityState* View::security() const { return world_->security.get(); }

TransactionalId View::transactional_id(std::string_view text) const {
  return id_by_name<TransactionalId>(world_->plan->index->transactional_ids, text);
}

const core::Log* authoritative_log(const View& view, TopicPartition tp) {
  if (const core::Partition* const leader = view.leader_replica(tp)) return &leader->log();
  const PartitionRegistration* const registration = view.metadata().partition(tp);
  if (registration == nullptr) return nullptr;
  const core::Log* longest = nullptr;
  for (const BrokerId replica : registration->replicas)
    if (const core::Log* const log = view.log(tp, replica))
      if (longest == nullptr || log->log_end() > longest->log_end()) longest = log;
  return longest;
}

}  // namespace kafkasim::sim
