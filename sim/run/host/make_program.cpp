// Creates the Kafka program (broker, controller or client) that a host runs, at time 0 and at each later start.
#include <algorithm>

#include "sim/run/host/life_cycle.hpp"
#include "sim/run/host/settings.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/run/host/voters.hpp"
#include "sim/run/host/zookeeper_server.hpp"
#include "sim/run/world/state_stores.hpp"
#include "sim/run/world/view.hpp"
#include "sim/scenario/model/admin_verbs.hpp"

namespace kafkasim::sim {
namespace {

std::vector<NodeId> bootstrap_of(const World& world, const std::vector<int>& listed) {
  std::vector<NodeId> nodes;
  nodes.reserve(listed.size());
  for (const int id : listed) nodes.push_back(NodeId{id});
  if (nodes.empty())
    for (const Host& host : world.hosts)
      if (host.role == Role::broker && host.in_cluster) nodes.push_back(host.node);
  if (nodes.empty()) nodes.push_back(world.hosts.front().node);  // every broker was removed
  return nodes;
}

// The admin client lives for the whole run, so it also needs the brokers that replace the initial ones.
std::vector<NodeId> admin_bootstrap(const World& world) {
  std::vector<NodeId> nodes = bootstrap_of(world, {});
  const std::vector<Entry>& timeline = world.scenario().timeline;
  if (std::ranges::any_of(timeline, [](const Entry& entry) { return entry.is<verbs::RemoveBroker>(); }))
    for (const int id : world.scenario().cluster.added_brokers) nodes.push_back(NodeId{id});
  return nodes;
}

// The groups of a running system have read the earlier records. warm_up() restores their reset policies at time 0.
bool skips_earlier_records(const World& world) { return world.scenario().is_running && world.now() < kStart; }

Program make_consumer(World& world, Host& host) {
  const ConsumerDriver& driver = *View{world}.consumer_driver(host.index);
  const GroupSpec& group = world.scenario().consumers[driver.group];
  const View view{world};
  const std::vector<NodeId> bootstrap = bootstrap_of(world, group.bootstrap);
  ConsumerConfig config = consumer_settings(host, driver.member);
  if (world.scenario().rules.simplified.every_poll_notifies) config.client.rules.poll_may_skip_notification = false;
  if (skips_earlier_records(world)) config.auto_offset_reset = OffsetReset::latest;
  if (!group.assign.empty()) {
    std::vector<TopicPartition> partitions;
    for (const AssignedPartition& assigned : group.assign)
      partitions.push_back(TopicPartition{view.topic(assigned.topic), assigned.partition});
    const GroupId id = group.has_id() ? view.group(group.name) : GroupId{};
    return core::Consumer{host.node, host.name, id, config, world.plan->names, partitions, bootstrap};
  }
  std::vector<TopicId> topics;
  for (const std::string& name : driver.member.topics) topics.push_back(view.topic(name));
  if (group.share())
    return core::ShareConsumer{host.node, host.name, view.group(group.name), config, topics, bootstrap};
  const MemberSpec& member = driver.member;
  if (group.has_random_id && ++world.consumers[&driver - world.consumers.data()].group_ids > 1) {
    world.history.group_id_renewed(host.index, world.now());
    world.lag_cache.invalidate_all();
  }
  const GroupId id = view.current_id(view.group(group.name));
  core::Consumer consumer{
      host.node, host.name, id, config, world.plan->names, topics, bootstrap, !member.pattern.empty(), member.pattern};
  consumer.listen(listens(member));
  return consumer;
}

// A restore consumer has the settings of its instance's consumer, and no group.
Program make_restorer(World& world, const Host& host) {
  const auto& instances = world.state_stores->instances;
  const StoreInstance& instance = std::ranges::find_if(instances, [&host](const auto& entry) {
                                    return entry.second.restorer == host.index;
                                  })->second;
  const ConsumerDriver& driver = *View{world}.consumer_driver(instance.member);
  ConsumerConfig config = consumer_settings(world.hosts[instance.member], driver.member);
  config.group_instance_id.clear();
  config.group_protocol = GroupProtocol::classic;
  config.auto_offset_reset = OffsetReset::earliest;
  std::vector<TopicPartition> partitions;
  for (TopicPartition tp{instance.changelog, 0}; tp.partition < std::ssize(instance.tasks); ++tp.partition)
    partitions.push_back(tp);
  const std::vector<NodeId> bootstrap = bootstrap_of(world, world.scenario().consumers[driver.group].bootstrap);
  return core::Consumer{host.node, host.name, GroupId{}, config, world.plan->names, partitions, bootstrap};
}

}  // namespace

core::consumer::ListenerCallbacks listens(const MemberSpec& member) {
  if (member.pipeline.stateful()) return {true, true};
  return {member.on_revoked.acts() || (member.on_lost && member.on_lost->acts()) || member.pipeline.transactional(),
          member.on_assigned.acts() || keeps_own_offsets(member)};
}

Program make_program(World& world, Host& host, bool formed) {
  const ClusterSpec& cluster = world.scenario().cluster;
  const BrokerConfig config = broker_settings(world, host);
  switch (host.role) {
    case Role::broker: {
      core::LogDir disk = std::move(*host.log_dir);
      host.io_threads.free_at.resize(static_cast<std::size_t>(config.num_io_threads), world.now());
      host.network_threads.resize(static_cast<std::size_t>(config.num_network_threads), world.now());
      host.log_dir.reset();
      std::uint64_t incarnation = 0;
      if (formed)
        incarnation = disk.metadata.brokers.at(host.node).incarnation;
      else
        incarnation = world.next_incarnation++;
      const std::int64_t scanned = formed ? 0 : disk.bytes_to_recover(config.num_recovery_threads_per_data_dir);
      std::vector<NodeId> voters = voter_ids(cluster);
      const bool knows_controller = voters.size() == 1 || (formed && !voters.empty());
      if (knows_controller) host.quorum_state = {voters.front(), kFirstQuorumEpoch};
      const NodeId controller = voters.empty() ? NodeId{} : host.quorum_state.leader;
      core::Broker broker{host.node, config, world.plan->names, controller, std::move(disk), incarnation,
                          host.rack, formed, config.rules};
      if (voters.size() > 1) broker.join_quorum(std::move(voters), host.quorum_state);
      if (host.voter) broker.host_controller(make_controller(world, host, config));
      if (cluster.zookeeper > 0) broker.use_zookeeper(zookeeper_ids(cluster));
      broker.set_recovery_time(time_of(scanned, cluster.host.recovery_bytes));
      broker.set_partition_costs(cluster.host.partition);
      for (const GroupSpec& group : world.scenario().consumers) {
        ShareGroupConfig shares = group.prototype.share_group;
        if (skips_earlier_records(world)) shares.auto_offset_reset = ShareOffsetReset::latest;
        if (group.share()) broker.set_share_group_config(View{world}.group(group.name), shares);
      }
      return broker;
    }
    case Role::controller:
      return make_controller(world, host, config);
    case Role::producer: {
      host.node = NodeId{world.next_client_node++};
      const ProducerSpec& spec = world.scenario().producers[View{world}.producer_driver(host.index)->spec];
      ProducerConfig settings = producer_settings(host, spec);
      settings.transactional_id = View{world}.transactional_id(spec.transactional_id);
      return core::Producer{host.node, settings, bootstrap_of(world, spec.bootstrap)};
    }
    case Role::consumer:
      host.node = NodeId{world.next_client_node++};
      return make_consumer(world, host);
    case Role::restorer:
      host.node = NodeId{world.next_client_node++};
      return make_restorer(world, host);
    case Role::admin:
      host.node = NodeId{world.next_client_node++};
      return core::Admin{host.node, admin_bootstrap(world), cluster.zookeeper > 0 || cluster.controllers > 1};
    case Role::mirror:
    case Role::outside:
    case Role::queue:
    case Role::sender:
    case Role::worker:
    case Role::registry:
    case Role::zookeeper:  // the servers share World::zookeeper
      return {};
  }
  return {};
}

}  // namespace kafkasim::sim
