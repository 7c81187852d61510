// Read-only access to a run for measured names, checkers and reports: the judge looks, and is never asked.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "core/protocol/catalogue.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/run/world/domains.hpp"

namespace kafkasim {
struct MetadataImage;
struct PartitionRegistration;
class TopicIncarnations;
namespace core {
class Broker;
class Controller;
class Log;
class Partition;
class Producer;
class Consumer;
class GroupCoordinator;
class TransactionCoordinator;
}  // namespace core
}  // namespace kafkasim

namespace kafkasim::sim {

struct OmittedLoad;
struct World;
struct SecurityState;
struct GroupSpec;
struct Host;
struct LagCache;
struct Scenario;
struct SlowRecords;
struct StateStores;
struct Timeline;
struct ProducerDriver;
struct ConsumerDriver;
struct MirrorState;
struct OutsideHistory;
struct QueueSystems;
struct QuotaState;
struct RegistryState;
class ControllerHistory;
class History;
struct ShareGroupHistory;
class LatencySplits;
class SingleCopies;
struct HostLink;
struct LoadSampler;
struct MetricHistory;
struct Alerts;

/// The numbers of partitions in each state, for the committed metadata that ends at `metadata_end`.
struct PartitionCounts {
  std::int64_t metadata_end = -1;
  std::int64_t under_replicated = 0, under_min_isr = 0, offline = 0;
};

class View {
 public:
  explicit View(const World& world) : world_{&world} {}
  /// At an instant after the last event and before the next one.
  View(const World& world, Instant now) : world_{&world}, now_{now} {}

  Instant now() const;
  const Scenario& scenario() const;
  const Catalogue& names() const;
  const Topology& topology() const;
  const History& history() const;
  /// Null if there is no share group with this name.
  const ShareGroupHistory* share_history(std::string_view group) const { return share_history(this->group(group)); }
  const ShareGroupHistory* share_history(GroupId group) const;
  const ControllerHistory& controllers() const;
  const TopicIncarnations& incarnations() const;
  /// Whether some offsets may hold no record, because of transaction markers or compaction.
  bool has_offset_gaps() const;
  const LatencySplits& splits() const;
  const SingleCopies& single_copies() const;
  const LoadSampler& load() const;
  const HostLink& link(HostIndex host) const;
  /// Null before the first `quota` entry.
  const QuotaState* quotas() const;
  const Timeline& timeline() const;
  const MetricHistory& metric_history() const;
  /// Null if the scenario has no alert rules.
  const Alerts* alerts() const;
  const SlowRecords& slow_records() const;
  /// Null if no pipeline has a state store.
  const StateStores* state_stores() const;
  const QueueSystems& queues() const;
  /// Null unless `--focus` has left load out.
  const OmittedLoad* omitted() const;
  /// Null without a mirror.
  const MirrorState* mirror() const;
  /// Null without real applications.
  const OutsideHistory* outside() const;
  /// Null if the scenario has no schema registry.
  const RegistryState* registry() const;
  /// Parts of the world touched by the event just executed.
  Domains touched() const;

  const std::vector<Host>& hosts() const;
  const Host& host(HostIndex index) const;
  /// By name as in the scenario ("broker 1", "controller 101", "checkout", "billing/2"); null when there is none.
  const Host* find(std::string_view name) const;
  const Host* broker_host(BrokerId id) const;
  const ProducerDriver* producer_driver(HostIndex host) const;
  const ConsumerDriver* consumer_driver(HostIndex host) const;
  /// The drivers of the group's members, running or not, by ascending host index.
  std::span<const ConsumerDriver> members(GroupId group) const;
  /// Null if the scenario has no group with this name.
  const GroupSpec* group_spec(std::string_view name) const;

  /// The broker's process, running or frozen; null while it is down.
  const core::Broker* broker(BrokerId id) const;
  /// Whether the broker still has a replica of a deleted topic. replica() and log() ignore such a replica.
  bool is_obsolete(TopicPartition tp, const Host& broker_machine) const;
  /// The replica on that running broker; null when it is down or holds none.
  const core::Partition* replica(TopicPartition tp, BrokerId id) const;
  /// The replica's log on that broker, running or on its disk; null when it holds none.
  const core::Log* log(TopicPartition tp, BrokerId id) const;
  /// The replica whose log counts as the partition's: the leader's in served_partition(); null without a live leader.
  const core::Partition* leader_replica(TopicPartition tp) const;
  /// The controller's committed truth (the last one known while no controller runs).
  const MetadataImage& metadata() const;
  /// The metadata by which clients are served. It is metadata(), unless the controller has fenced a broker that still
  /// serves clients and no broker has learned of that. It is then the newest image of a broker.
  const MetadataImage& served_metadata() const;
  /// The partition in served_metadata(), or in metadata() if it is newer than that. Null if it does not exist.
  const PartitionRegistration* served_partition(TopicPartition tp) const;
  /// Whether the broker takes requests and some client can reach it. A scenario may have no clients.
  bool serves_clients(BrokerId id) const;
  /// Counts again only after a change of the metadata, so that a condition can ask after every event.
  const PartitionCounts& partition_counts() const;
  LagCache& lag_cache() const;
  /// The node that leads the highest controller epoch, even if it is frozen or unreachable. It is unknown if that node
  /// has resigned or its process has ended. It is a broker id on combined nodes and in ZooKeeper mode.
  BrokerId active_controller() const;
  /// The hosts of all KRaft controllers, running or not, by ascending node id. It is empty in ZooKeeper mode.
  std::vector<const Host*> voters() const;
  /// The host of the broker or controller with this id; null if there is none.
  const Host* node_host(BrokerId node) const;
  /// The KRaft controller on this node, running or frozen; null while it is down, and if the node is no voter.
  const core::Controller* controller(BrokerId node) const;
  /// The node ids of a majority of the ZooKeeper servers that run and are connected, ascending; empty without one.
  std::vector<BrokerId> zookeeper_majority() const;
  /// The hosts of the ZooKeeper servers, running or not. It is empty in KRaft mode.
  std::vector<const Host*> zookeeper_servers() const;
  /// The id under which a coordinator knows the group now. It differs from `group` only with `group: random`.
  GroupId current_id(GroupId group) const;
  /// The partition of __consumer_offsets that has the group. Its topic is unknown until that topic exists.
  TopicPartition offsets_partition(GroupId group) const;
  /// The coordinator in charge of that group now; null when there is none.
  const core::GroupCoordinator* coordinator(GroupId group) const;
  /// The same of a transactional id.
  const core::TransactionCoordinator* coordinator(TransactionalId id) const;
  /// Partitions of a topic by number; empty when it does not exist.
  std::vector<TopicPartition> partitions(TopicId topic) const;
  /// Topics of the scenario, those it creates included; coordinators' own only if it lists them.
  std::vector<TopicId> topics_of_interest() const;
  /// Null without `acl` and `expire`.
  const SecurityState* security() const;
  /// Ids by name; unknown ids when there is none.
  TopicId topic(std::string_view name) const;
  GroupId group(std::string_view name) const;
  TransactionalId transactional_id(std::string_view text) const;

 private:
  const World* world_;
  std::optional<Instant> now_{};
};

/// The leader's log. Without a leader it is the longest log of any replica, or null if there is none.
const core::Log* authoritative_log(const View& view, TopicPartition tp);

}  // namespace kafkasim::sim
