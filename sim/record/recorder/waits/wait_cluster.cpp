// The waits of partitions in the cluster: for a leader, for the controller, and for their followers.
#include <algorithm>

#include "sim/record/recorder/waits/wait_reader.hpp"
#include "sim/run/host/settings.hpp"

namespace kafkasim::sim {
namespace {

Wait follower_wait(HostIndex leader, HostIndex follower, const core::Partition& replica) {
  return {.kind = WaitKind::follower,
          .host = leader,
          .peer = follower,
          .partition = replica.topic_partition(),
          .limit = replica.settings().replica_lag_time_max.count()};
}

// `observed` is 1 if the change adds the follower to the ISR.
Wait isr_change_wait(HostIndex leader, const Host& follower, const core::Partition& replica) {
  return {.kind = WaitKind::isr_change,
          .host = leader,
          .peer = follower.index,
          .partition = replica.topic_partition(),
          .observed = std::ranges::contains(replica.isr(), follower.node) ? 0 : 1};
}

// The wait of a broker that loads many logs or changes its replicas.
std::optional<Wait> partition_work_of(const Host& host) {
  if (host.broker() == nullptr || host.frozen) return std::nullopt;
  const std::optional<PartitionWork>& work = host.broker()->partition_work();
  if (!work) return std::nullopt;
  return Wait{.kind = work->kind == PartitionWork::Kind::loading ? WaitKind::loading_logs : WaitKind::applying_metadata,
              .host = host.index,
              .limit = work->time.count(),
              .observed = work->partitions};
}

}  // namespace

const Host* WaitReader::leader_of(TopicPartition tp) const {
  const PartitionRegistration* registration = View{*world_}.served_partition(tp);
  return registration == nullptr || !registration->leader.known() ? nullptr : &broker_of(registration->leader);
}

const core::Partition* WaitReader::leading(const Host& broker, TopicPartition tp) {
  if (!runs(broker) || !broker.broker()->accepts_clients()) return nullptr;
  const core::Partition* replica = broker.broker()->partition(tp);
  return replica != nullptr && replica->is_leader() ? replica : nullptr;
}

bool WaitReader::lacks_controller(HostIndex broker) const {
  if (network_partition_between(broker, controller_)) return true;
  if (control_->single) return !runs(host_at(controller_));
  return block_ || (control_->zookeeper && !plane_->reaches_zookeeper(host_at(broker)));
}

ImpairmentId WaitReader::cut_from_servers(HostIndex host) const {
  for (const HostIndex server : control_->servers)
    if (const ImpairmentId cut = network_partition_between(host, server)) return cut;
  return std::nullopt;
}

ImpairmentId WaitReader::session_cut(const Host& broker) const {
  if (control_->zookeeper) return plane_->reaches_zookeeper(broker) ? std::nullopt : cut_from_servers(broker.index);
  if (!block_) return network_partition_between(broker.index, controller_);
  // The next controller is one of the majority, so a link to the last controller does not matter.
  const std::vector<HostIndex>& voters = control_->servers;
  const auto is_cut = [&](HostIndex voter) { return network_partition_between(broker.index, voter).has_value(); };
  const bool lacks_majority = std::ranges::count_if(voters, is_cut) * 2 > std::ssize(voters);
  return lacks_majority ? cut_from_servers(broker.index) : std::nullopt;
}

Duration WaitReader::session_timeout(const Host& broker) const {
  return control_->zookeeper ? zookeeper_session_timeout(*world_, broker)
                             : broker_settings(*world_, host_at(controller_)).broker_session_timeout;
}

std::optional<Wait> WaitReader::outage(HostIndex client, TopicPartition tp, bool replicated) const {
  const Host* leader = leader_of(tp);
  if (leader == nullptr)
    return Wait{.kind = metadata_->partition(tp) == nullptr ? WaitKind::topic_missing : WaitKind::no_leader,
                .partition = tp};
  if (const core::Partition* replica = leading(*leader, tp)) {
    // A leader that cannot reach the controller is about to be fenced, but until then it may well serve.
    if (!session_cut(*leader) || metadata_->partition(tp)->leader != replica->self()) return std::nullopt;
    const auto is_cut = [&](BrokerId id) {
      return network_partition_between(leader->index, broker_of(id).index).has_value();
    };
    if (!network_partition_between(client, leader->index) &&
        (!replicated || std::ranges::none_of(replica->isr(), is_cut)))
      return std::nullopt;
  } else if (runs(*leader) && leader->broker()->accepts_clients() && !leader->broker()->disk().offline(tp)) {
    return Wait{.kind = WaitKind::controller, .host = leader->index};  // it has not heard of its election yet
  }
  return Wait{
      .kind = WaitKind::failover, .host = leader->index, .partition = tp, .limit = session_timeout(*leader).count()};
}

std::optional<Wait> WaitReader::stale_leader(HostIndex client, TopicPartition tp, NodeId used,
                                             ChannelId channel) const {
  const Host* leader = leader_of(tp);
  if (leader == nullptr || leader->node == used) return std::nullopt;
  // New metadata would not help a client that cannot reach the new leader.
  if (const ImpairmentId cut = network_partition_between(client, leader->index)) return impaired_by(*cut);
  return Wait{.kind = WaitKind::stale_leader,
              .host = client,
              .peer = broker_of(used).index,
              .partition = tp,
              .channel = channel};
}

std::optional<Wait> WaitReader::replication(const Host& broker, TopicPartition tp) const {
  const core::Partition* replica = leading(broker, tp);
  if (replica == nullptr || (replica->high_watermark() >= replica->log().log_end() && !replica->under_min_isr()))
    return std::nullopt;
  return Wait{.kind = WaitKind::replication, .host = broker.index, .partition = tp};
}

// Adds the reason why the broker cannot serve its replica. Returns false if it can serve it.
bool WaitReader::add_unavailability(const Host& broker, TopicPartition tp) {
  if (!runs(broker)) {
    blame_process(broker);
  } else if (broker.broker()->disk().offline(tp)) {
    const std::int32_t dir = broker.broker()->disk().replicas.at(tp).dir;
    for (const ImpairmentKind kind : {ImpairmentKind::disk_full, ImpairmentKind::disk_failed})
      for (const std::size_t id : impairments_->in_force(broker.index, broker.index, kind))
        if (impairments_->at(id).log_dir == dir) blame(id);
  } else if (!broker.broker()->accepts_clients()) {
    add(Wait{.kind = WaitKind::starting, .host = broker.index});
  } else {
    return false;
  }
  return true;
}

void WaitReader::expand_stale_leader(const Wait& wait) {
  // A former leader that has not heard of its successor gives the client no reason to refresh its metadata.
  const Host &client = host_at(wait.host), &broker = host_at(wait.peer);
  const bool reachable = runs(broker) && !network_partition_between(wait.host, wait.peer);
  if (reachable && leading(broker, wait.partition) != nullptr)
    return add(Wait{.kind = WaitKind::controller, .host = wait.peer});
  if (client.share_consumer() != nullptr) {
    if (!runs(broker))
      blame_process(broker);
    else
      blame(network_partition_between(wait.host, wait.peer));
    return;
  }
  const core::NetworkClient& network = client.producer() != nullptr
                                           ? client.producer()->network()
                                           : client.consumer()->network(core::consumer::Link::data);
  if (network.owns(wait.channel) && network.in_flight(broker.node) == 0) {
    // The client waits for no response from that broker, so only new metadata can end the wait.
    for (const auto& [node, connection] : network.connections())
      for (const core::InFlight& sent : connection.in_flight)
        if (sent.is<MetadataRequest>()) return add(request(wait.host, node, network.channel(node)));
    if (reachable && network.connected(broker.node)) return;
  }
  add(request(wait.host, broker.node, wait.channel));
}

void WaitReader::expand_failover(const Wait& wait) {
  const Host& leader = host_at(wait.host);
  bool needs_controller = control_->single ? !runs(host_at(controller_)) : block_.has_value();
  // ZooKeeper ends a session without the controller, which is needed only after that.
  if (needs_controller && control_->zookeeper && block_->wait.kind != WaitKind::zookeeper_down)
    needs_controller = !metadata_->active(leader.node);
  if (needs_controller) return add(Wait{.kind = WaitKind::controller, .host = wait.host});
  if (add(fresh_session(wait)) || add_unavailability(leader, wait.partition)) return;
  blame(session_cut(leader));
}

std::optional<Wait> WaitReader::fresh_session(const Wait& failover) const {
  if (control_->single) return std::nullopt;
  Instant since = plane_->last_term() == nullptr ? kStart : plane_->last_term()->begin;
  if (control_->zookeeper) since = control_->zookeeper_recovered;
  const Host& leader = host_at(failover.host);
  ImpairmentId fault = session_cut(leader);
  if (leading(leader, failover.partition) == nullptr) fault = impairments_->process_outage(failover.host, kStart);
  // A broker that shuts down does not wait for its session to expire.
  if (!fault || impairments_->at(*fault).begin.at >= since ||
      impairments_->at(*fault).kind == ImpairmentKind::shut_down || now_ > since + 2 * Duration{failover.limit})
    return std::nullopt;
  return Wait{.kind = WaitKind::fresh_session,
              .host = failover.host,
              .peer = controller_,
              .partition = failover.partition,
              .observed = (since - kStart).count()};
}

void WaitReader::expand_no_leader(const Wait& wait) {
  const PartitionRegistration& registration = *metadata_->partition(wait.partition);
  const bool none = registration.isr.empty() && registration.elr.empty() && registration.last_known_elr.empty();
  for (const BrokerId id : registration.replicas) {
    const bool electable = none || std::ranges::contains(registration.isr, id) ||
                           std::ranges::contains(registration.elr, id) ||
                           (registration.elr.empty() && std::ranges::contains(registration.last_known_elr, id));
    if (electable && !add_unavailability(broker_of(id), wait.partition))
      add(Wait{.kind = WaitKind::controller, .host = broker_of(id).index});
  }
}

// This function also expands previous_session.
void WaitReader::expand_starting(const Wait& wait) {
  if (add(partition_work_of(host_at(wait.host)))) return;
  if (wait.kind == WaitKind::starting) {
    if (lacks_controller(wait.host)) return add(Wait{.kind = WaitKind::controller, .host = wait.host});
    const Host& broker = host_at(wait.host);
    const bool unregistered = broker.broker() != nullptr && !broker.broker()->epoch().known();
    if (!control_->single && !control_->zookeeper && unregistered && metadata_->active(broker.node))
      return add(Wait{.kind = WaitKind::previous_session, .host = wait.host, .limit = session_timeout(broker).count()});
  }
  blame(last_stop(wait.host, kStart));
}

bool WaitReader::add_control_state(const Host& broker) {
  const bool lacks_session = control_->zookeeper && runs(broker) && !plane_->has_session(broker);
  if (block_ && (!lacks_session || block_->wait.kind == WaitKind::zookeeper_down)) {
    add(block_->wait);
  } else if (lacks_session) {
    add(Wait{.kind = WaitKind::no_session, .host = broker.index});
  } else {
    const Host* believed = control_->zookeeper ? nullptr : plane_->believed_controller(broker);
    if (believed == nullptr || believed->index == controller_ || !believed->up()) return false;
    add(Wait{.kind = WaitKind::former_controller, .host = broker.index, .peer = believed->index});
  }
  return true;
}

void WaitReader::expand_control_state(const Wait& wait) {
  const auto blame_host = [&](HostIndex host) {
    if (blame_process(host_at(host)) || blame(cut_from_servers(host))) return;
    if (wait.kind == WaitKind::controller_session) blame(last_stop(host, kStart));  // a new process runs already
  };
  if (wait.kind == WaitKind::fresh_session) {
    if (!add_unavailability(host_at(wait.host), wait.partition)) blame(session_cut(host_at(wait.host)));
  } else if (wait.kind == WaitKind::former_controller) {
    blame_host(wait.peer);
  } else if (wait.kind == WaitKind::no_session && wait.observed == 0) {
    blame(session_cut(host_at(wait.host)));
  } else if (block_) {
    for (const HostIndex host : block_->missing) blame_host(host);
  }
  if (wait.kind != WaitKind::controller_election) return;
  for (const HostIndex voter : control_->servers)
    for (const std::size_t id : impairments_->in_force(voter, voter, ImpairmentKind::slow_disk))
      if (runs(host_at(voter)) && delays_elections(world_->scenario().cluster, impairments_->at(id).value)) blame(id);
}

void WaitReader::expand_controller(const Wait& wait) {
  if (add(partition_work_of(host_at(wait.host)))) return;
  if (!control_->single && add_control_state(host_at(wait.host))) return;
  if (control_->single && !runs(host_at(controller_))) return static_cast<void>(blame_process(host_at(controller_)));
  if (blame(network_partition_between(wait.host, controller_))) return;
  // After a fault has ended, a connection to the controller may still be dead or wait for a retransmission.
  for (const auto& [channel, id] : host_at(wait.host).channels) {
    const Connection& connection = world_->network.connection(id);
    const bool stuck =
        !connection.to_server.lost.empty() || !connection.to_client.lost.empty() || !connection.overtaken.empty();
    if (connection.server == controller_ && stuck && !core::is_fetcher_channel(channel))
      return add(Wait{.kind = WaitKind::request, .host = wait.host, .peer = controller_, .channel = channel});
  }
}

void WaitReader::expand_replication(const Wait& wait) {
  const core::Partition* replica = leading(host_at(wait.host), wait.partition);
  if (replica == nullptr) return;
  if (replica->under_min_isr())
    return add(Wait{.kind = WaitKind::min_isr,
                    .host = wait.host,
                    .partition = wait.partition,
                    .limit = replica->effective_min_isr(),
                    .observed = std::ssize(replica->isr())});
  const MetadataImage& known = host_at(wait.host).broker()->image();
  const bool writes_isr = replica->pending() && !replica->settings().rules.hw_counts_maximal_isr;
  for (const auto& [id, follower] : replica->followers()) {
    // Before KIP-497 the high watermark stops during the write of an ISR change, wherever the follower is.
    if (writes_isr && std::ranges::contains(replica->pending()->isr, id) && !std::ranges::contains(replica->isr(), id))
      return add(isr_change_wait(wait.host, broker_of(id), *replica));
    if (follower.log_end > replica->high_watermark()) continue;
    // A follower that is about to join the ISR holds the high watermark too.
    const bool counts = std::ranges::contains(replica->maximal_isr(), id) ||
                        (follower.broker_epoch && known.active(id) &&
                         follower.caught_up(replica->log().log_end(), now_, replica->settings().replica_lag_time_max));
    if (!counts) continue;
    Wait lagging = follower_wait(wait.host, broker_of(id).index, *replica);
    lagging.observed = std::ranges::contains(replica->isr(), id) ? 0 : 1;  // 1: it is not in the ISR yet
    add(lagging);
  }
}

void WaitReader::expand_min_isr(const Wait& wait) {
  const core::Partition& replica = *leading(host_at(wait.host), wait.partition);
  for (const BrokerId id : replica.replicas())
    if (!std::ranges::contains(replica.isr(), id) && !add_unavailability(broker_of(id), wait.partition))
      add(follower_wait(wait.host, broker_of(id).index, replica));
}

// This function also expands follower_high_watermark, which waits for replication only if the follower lacks records.
void WaitReader::expand_follower(const Wait& wait) {
  const Host& follower = host_at(wait.peer);
  if (wait.kind == WaitKind::follower_high_watermark) {
    const Host* leader = leader_of(wait.partition);
    const core::Partition* replica = leader == nullptr ? nullptr : leading(*leader, wait.partition);
    if (replica == nullptr || leader == &follower) return;
    const core::Partition* held = follower.broker()->partition(wait.partition);
    const bool lacks = held == nullptr || held->log().log_end() < replica->high_watermark();
    if (lacks || network_partition_between(leader->index, wait.peer))
      add(follower_wait(leader->index, wait.peer, *replica));
    return;
  }
  const Host& leader = host_at(wait.host);
  const core::Partition& replica = *leading(leader, wait.partition);
  if (awaits_isr_change(replica, follower)) return add(isr_change_wait(wait.host, follower, replica));
  if (add_unavailability(follower, wait.partition)) return;
  const core::Partition* copy = follower.broker()->partition(wait.partition);
  if (copy != nullptr && copy->leader_epoch() > replica.leader_epoch())
    return add(Wait{.kind = WaitKind::controller, .host = wait.host});
  const bool barred =
      !std::ranges::contains(replica.isr(), follower.node) && !leader.broker()->image().active(follower.node);
  const PartitionRegistration* registration = metadata_->partition(wait.partition);
  if (follower.stop_begun &&
      (barred || registration == nullptr || !std::ranges::contains(registration->isr, follower.node)))
    return static_cast<void>(blame_process(follower));
  if (copy == nullptr || copy->leader_epoch() < replica.leader_epoch() || barred)
    return add(Wait{.kind = WaitKind::controller, .host = wait.peer});
  // A follower starts its fetchers when it has changed all its replicas.
  const auto& threads = follower.broker()->fetchers().threads();
  const auto fetches = [&wait](const auto& thread) { return thread.second.has(wait.partition); };
  if (std::ranges::none_of(threads, fetches) && add(partition_work_of(follower))) return;
  if (replica.log().is_unreadable(copy->log().log_end()))
    return add(Wait{.kind = WaitKind::damaged_log, .host = wait.host, .partition = wait.partition});
  expand_replica_fetch(wait);
}

bool WaitReader::awaits_isr_change(const core::Partition& replica, const Host& follower) const {
  const auto state = replica.followers().find(follower.node);
  if (state == replica.followers().end()) return false;
  const bool in_sync = std::ranges::contains(replica.isr(), follower.node);
  if (replica.pending() && std::ranges::contains(replica.pending()->isr, follower.node) != in_sync)
    return in_sync || replica.under_min_isr();
  // A working controller would have fenced the follower by now, which removes it from the ISR.
  if (!in_sync || runs(follower) || !lacks_controller(broker_of(replica.self()).index)) return false;
  const ImpairmentId stop = impairments_->process_outage(follower.index, ImpairmentTracker::kInForce);
  return stop && now_ - impairments_->at(*stop).begin.at > session_timeout(follower);
}

void WaitReader::expand_isr_change(const Wait& wait) {
  const std::size_t before = targets_->size();
  const Wait controller{.kind = WaitKind::controller, .host = wait.host};
  expand_controller(controller);
  const bool impaired = targets_->size() > before;
  targets_->resize(before);
  if (impaired) return add(controller);
  const Host& follower = host_at(wait.peer);
  const bool blamed = runs(follower) ? blame(network_partition_between(wait.host, wait.peer)) : blame_process(follower);
  if (!blamed) add(controller);
}

// The follower knows its leader, so the state of its fetcher thread explains the wait.
void WaitReader::expand_replica_fetch(const Wait& wait) {
  const core::Broker& follower = *host_at(wait.peer).broker();
  const BrokerId leader = host_at(wait.host).node;
  const BrokerConfig& config = follower.replicas().config();
  for (const auto& [key, thread] : follower.fetchers().threads()) {
    const std::vector<TopicPartition>& partitions = thread.partitions();
    if (key.first != leader || std::find(partitions.rbegin(), partitions.rend(), wait.partition) == partitions.rend())
      continue;
    const Wait fetch = request(wait.peer, leader, core::fetcher_channel_base(key.second) + leader.value());
    const auto delayed = thread.delayed_until().find(wait.partition);
    const bool backs_off = thread.state() == core::FetcherThread::State::asleep ||
                           (delayed != thread.delayed_until().end() && delayed->second > now_);
    if (network_partition_between(wait.host, wait.peer)) return add(fetch);
    if (backs_off)
      return add(Wait{.kind = WaitKind::fetch_backoff,
                      .host = wait.peer,
                      .partition = wait.partition,
                      .limit = config.replica_fetch_backoff.count()});
    if (parked_fetch(fetch) == nullptr) return add(fetch);
    return add(Wait{.kind = WaitKind::replica_fetch_wait,
                    .host = wait.peer,
                    .peer = wait.host,
                    .limit = config.replica_fetch_wait_max.count()});
  }
}

}  // namespace kafkasim::sim
