// The work that a run waits for in its settle phase.
#include "sim/run/simulation/settled.hpp"

#include <algorithm>
#include <set>
#include <string_view>

#include "core/group/coordinator.hpp"
#include "core/transaction/coordinator.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/run/check/failover.hpp"
#include "sim/run/check/share_groups.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/run/progress/group_view.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/queues/queue_runtime.hpp"
#include "sim/run/workload/mirror.hpp"
#include "sim/run/world/mirror_state.hpp"
#include "sim/run/world/state_stores.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"
#include "sim/scenario/model/process_verbs.hpp"

namespace kafkasim::sim {
namespace {

struct Pending {
  const World& world;
  const View& view;
  bool first_only;
  std::vector<Message> found;

  bool enough() const { return first_only && !found.empty(); }

  void collect() {
    if (world.outside_history && !world.outside_history->ended) found.push_back({"summary.pending.application", {}});
    // The first cluster is not repaired after a failover.
    for (const auto step : {&Pending::controllers, &Pending::brokers, &Pending::partitions})
      if (!enough() && !has_failover(view)) (this->*step)();
    for (const auto step : {&Pending::producers, &Pending::transactions, &Pending::requests_without_acks,
                            &Pending::groups, &Pending::restarts, &Pending::second_cluster})
      if (!enough()) (this->*step)();
    for (Message& work : queues::pending(world)) found.push_back(std::move(work));
  }

  void second_cluster() {
    if (!world.mirror) return;
    for (const auto& [tp, partition] : world.mirror->partitions) {
      const core::Partition* leader = mirror::reachable_leader(world, tp);
      const Host& host = world.hosts[world.mirror->host];
      const bool in_flight = partition.in_flight && !partition.in_flight->runs.empty() && host.up() && !host.frozen;
      if (in_flight || host.state == ProcessState::starting ||
          (leader != nullptr && partition.position < leader->high_watermark().value()))
        found.push_back({"summary.pending.mirror", {{"partition", world.plan->names->name(tp)}}});
    }
    for (const auto& [name, client] : world.mirror->moved)
      if (std::any_of(client.partitions.begin(), client.partitions.end(), [&, &group = client](const auto& entry) {
            return group.resumed == kNever || world.mirror->unread(group, entry.first) > 0;
          }))
        found.push_back({"summary.pending.second-cluster", {{"group", name}}});
  }

  // Without an active controller, the committed metadata may list dead brokers as leaders.
  void controllers() {
    const ClusterSpec& cluster = world.scenario().cluster;
    if ((cluster.controllers > 1 || cluster.zookeeper > 0) && !view.active_controller().known())
      found.push_back(
          {variant_id("summary.pending.no-controller", cluster.zookeeper > 0 ? kZooKeeperVariant : ""), {}});
  }

  void brokers() {
    for (const Host& host : world.hosts) {
      if (host.role != Role::broker || !host.in_cluster) continue;
      const BrokerRegistration* registration = view.metadata().broker(host.node);
      if (!host.up())
        found.push_back({"summary.pending.broker-down", {{"broker", host.name}}});
      else if (registration == nullptr || registration->fenced)
        found.push_back({variant_id("summary.pending.broker-fenced",
                                    view.scenario().cluster.zookeeper > 0 ? kZooKeeperVariant : ""),
                         {{"broker", host.name}}});
      else if (host.broker() != nullptr && !host.broker()->epoch().known())  // the registration is a previous process's
        found.push_back({"summary.pending.broker-unregistered", {{"broker", host.name}}});
    }
  }

  void partitions() {
    for (const auto& [tp, registration] : view.metadata().partitions) {
      if (enough()) return;
      const auto pending = [&, tp = tp](const char* id) {
        found.push_back({id, {{"partition", world.plan->names->name(tp)}}});
      };
      const core::Partition* leader = view.leader_replica(tp);
      if (leader == nullptr || !leader->is_leader()) {
        pending("summary.pending.partition.no-leader");
        continue;
      }
      if (!registration.adding.empty() && registration.isr.size() < registration.replicas.size()) {
        pending("summary.pending.partition.moving");
        continue;
      }
      // The replica of a removed broker never catches up.
      std::vector<BrokerId> replicas = registration.replicas;
      std::erase_if(replicas, [this](BrokerId id) { return !view.broker_host(id)->in_cluster; });
      if (registration.isr.size() < replicas.size()) pending("summary.pending.partition.under-replicated");
      if (leader->high_watermark() < leader->log().log_end()) pending("summary.pending.partition.uncommitted");
      for (const BrokerId replica : replicas)
        if (const core::Log* log = view.log(tp, replica); log != nullptr && log->log_end() != leader->log().log_end()) {
          pending("summary.pending.partition.replicas-differ");
          break;
        }
    }
  }

  // A producer that was blocked when the traffic ended may still have to send the records that were due.
  bool has_due_records(const Host& host) const {
    const ProducerDriver* driver = view.producer_driver(host.index);
    return world.phase != Phase::traffic && driver != nullptr && !driver->stopped;
  }

  void producers() {
    for (const Host& host : world.hosts)
      if (const core::Producer* producer = host.producer();
          producer != nullptr && !producer->closed() && (!producer->quiescent() || has_due_records(host)))
        found.push_back({"summary.pending.unacknowledged", {{"producer", host.name}}});
    for (const ProducerDriver& driver : world.producers)
      if (!driver.queue.empty() && driver.queue.front().again)
        found.push_back({"summary.pending.resend", {{"producer", world.hosts[driver.host].name}}});
  }

  bool awaits_markers(TransactionalId id) const {
    const core::TransactionCoordinator* coordinator = view.coordinator(id);
    const core::TransactionMetadata* transaction = coordinator == nullptr ? nullptr : coordinator->transaction(id);
    return transaction != nullptr && (transaction->current().state == TransactionState::prepare_commit ||
                                      transaction->current().state == TransactionState::prepare_abort);
  }

  // A producer with the key `transaction` ends its last transaction after the traffic.
  void transactions() {
    if (has_failover(view)) return;
    for (const ProducerDriver& driver : world.producers) {
      const Host& host = world.hosts[driver.host];
      if (driver.member || host.producer() == nullptr || host.producer()->closed()) continue;
      const ProducerSpec& spec = world.scenario().producers[driver.spec];
      if (spec.transaction && (driver.transaction.open || awaits_markers(view.transactional_id(spec.transactional_id))))
        found.push_back({"summary.pending.transaction", {{"producer", host.name}}});
    }
  }

  // With acks=0 a producer does not wait for its requests, so only the network knows of them.
  void requests_without_acks() {
    std::set<HostIndex> senders;
    world.network.envelopes().each([&](const Envelope& envelope) {
      const auto* produce = get_if<ProduceRequest>(get_if<Request>(&envelope.body));
      if (produce == nullptr || produce->acks != Acks::none) return;
      const Connection& connection = world.network.connection(envelope.connection);
      if (connection.server_open && connection.client_open && !connection.severed &&
          world.hosts[connection.client].up() &&
          world.hosts[connection.client].generation == connection.client_generation)
        senders.insert(connection.client);
    });
    for (const HostIndex host : senders)
      found.push_back({"summary.pending.in-flight", {{"producer", world.hosts[host].name}}});
  }

  // A fault that ends before the run must end, or a restart, will start this member again.
  bool will_restart(const Host& host) const {
    const Scenario& scenario = world.scenario();
    const Instant bound = scenario.duration ? later(kStart + *scenario.duration, scenario.settle) : kNever;
    for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
      const Verb& verb = scenario.timeline[i].verb();
      const EntryState& state = world.timeline.entries[i];
      const auto is_this_host = [&](const auto& process) { return process.first == host.index; };
      if (verb.is<verbs::Restart>() && (std::any_of(state.stopping.begin(), state.stopping.end(), is_this_host) ||
                                        std::count(state.to_start.begin(), state.to_start.end(), host.index) > 0))
        return true;
      if (!verb.stops_process) continue;
      for (const FaultOn& fault : state.in_force)
        if (fault.host == host.index && fault.until >= world.now() && fault.until < bound) return true;
    }
    return false;
  }

  void restarts() {
    for (const Host& host : world.hosts)
      if ((host.role == Role::consumer || host.role == Role::worker) &&
          (host.start_waits || ((host.state == ProcessState::down || host.stop_begun) && will_restart(host))))
        found.push_back({"summary.pending.restart", {{"consumer", host.name}}});
  }

  // The next owner of the partition will get records: unread ones, or those after the last commit.
  bool has_work(const GroupSpec& spec, TopicPartition tp) const {
    const GroupProgress progress{view, spec.name};
    const core::Partition* leader = view.leader_replica(tp);
    if (progress.unread(tp) > 0 || leader == nullptr) return true;
    const Offset committed = progress.committed(tp);
    return progress.position(tp) > (committed.known() ? committed : leader->log().log_start());
  }

  // A partition that a running member subscribes to and that no running member has. The group is stable.
  void unowned(const GroupSpec& spec, const std::vector<const ConsumerDriver*>& running) {
    if (spec.used_by_timeline) return;  // the timeline may have changed the subscriptions
    std::set<TopicPartition> owned;
    std::set<std::string_view> topics;
    for (const ConsumerDriver* driver : running) {
      for (const TopicPartition tp : world.hosts[driver->host].consumer()->assignment()) owned.insert(tp);
      if (!driver->member.manual) topics.insert(driver->member.topics.begin(), driver->member.topics.end());
    }
    for (const TopicPartition tp : GroupProgress{view, spec.name}.partitions())
      if (!owned.contains(tp) && topics.contains(world.plan->names->topic(tp.topic)) && has_work(spec, tp))
        return found.push_back(
            {"summary.pending.partition.no-owner", {{"partition", world.plan->names->name(tp)}, {"group", spec.name}}});
  }

  // A member reads on while its partitions hold records it has not handed out, or has not worked through.
  void member(const Host& host, const core::Consumer& consumer) {
    const ConsumerDriver* driver = view.consumer_driver(host.index);
    if (!driver->to_process.empty() || driver->work.busy() || driver->step == ConsumerDriver::Step::committing ||
        driver->step == ConsumerDriver::Step::closing) {
      found.push_back({"summary.pending.busy", {{"consumer", host.name}}});
      return;
    }
    for (const TopicPartition tp : consumer.assignment()) {
      const core::Partition* leader = view.leader_replica(tp);
      if (leader == nullptr) continue;
      if (world.state_stores && world.state_stores->holding_up(host.index, tp) != nullptr)
        return found.push_back({"summary.pending.busy", {{"consumer", host.name}}});
      // Who stands behind the end of a log that was cut goes back with its next fetch, and may have all to read again.
      if (consumer.position(tp) != leader->high_watermark()) {
        found.push_back(
            {"summary.pending.behind", {{"consumer", host.name}, {"partition", world.plan->names->name(tp)}}});
        return;
      }
    }
  }

  void groups() {
    for (std::size_t g = 0; g < world.scenario().consumers.size() && !enough(); ++g) {
      const GroupSpec& spec = world.scenario().consumers[g];
      if (spec.share())
        for (Message& work : pending_share_work(view, spec)) found.push_back(std::move(work));
      bool any = false;
      std::vector<const ConsumerDriver*> running;
      for (const ConsumerDriver& driver : view.members(view.group(spec.name))) {
        const Host& host = world.hosts[driver.host];
        const core::Consumer* consumer = host.consumer();
        if (host.state == ProcessState::starting && !driver.joins_later)
          found.push_back({host.generation == 0 ? "summary.pending.starting" : "summary.pending.restart",
                           {{"consumer", host.name}}});
        if (consumer == nullptr || !host.up() || consumer->closed()) continue;
        running.push_back(&driver);
        if (driver.member.manual) continue;  // it does nothing by itself
        any = true;
        member(host, *consumer);
      }
      if (!any || !spec.assign.empty()) continue;
      const std::size_t known = found.size();
      group(spec);
      if (found.size() == known) unowned(spec, running);
    }
  }

  // Whoever is left will read on for a member that is gone, once the coordinator misses it.
  void unmissed(const GroupSpec& spec, const std::vector<core::MemberDescription>& members) {
    const auto gone = std::find_if(members.begin(), members.end(), [&](const core::MemberDescription& member) {
      const Host* host = view.find(member.listed_client);
      return host != nullptr && !host->up();
    });
    if (gone == members.end()) return;
    const GroupProgress progress{view, spec.name};
    for (const TopicPartition tp : progress.partitions())
      if (progress.owner(tp) == nullptr && progress.unread(tp) > 0) {
        found.push_back(
            {"summary.pending.dead-member",
             {{"consumer", gone->listed_client}, {"group", spec.name}, {"partition", world.plan->names->name(tp)}}});
        return;
      }
  }

  // A consumer group is stable as soon as the coordinator has sent the last assignment, before the member applies it.
  static bool is_reconciling(const core::Consumer& consumer) {
    return consumer.protocol() == GroupProtocol::consumer && !consumer.closed() &&
           consumer.membership_status().wait != core::consumer::MembershipWait::none;
  }

  void group(const GroupSpec& spec) {
    const GroupId id = view.group(spec.name);
    const core::GroupCoordinator* coordinator = view.coordinator(id);
    const auto summary = group_summary(view, spec.name);
    if (!summary || summary->state != GroupStateChanged::State::stable) {
      found.push_back({"summary.pending.not-stable", {{"group", spec.name}}});
      return;
    }
    unmissed(spec, coordinator->describe(view.current_id(id))->member_descriptions);
    for (const ConsumerDriver& driver : view.members(id)) {
      const Host& host = world.hosts[driver.host];
      const core::Consumer* consumer = host.consumer();
      if (consumer == nullptr || driver.member.manual) continue;
      if (is_reconciling(*consumer)) return found.push_back({"summary.pending.not-stable", {{"group", spec.name}}});
      if (driver.member.commit == CommitMode::none ||
          (driver.member.commit == CommitMode::automatic && !driver.member.config.enable_auto_commit))
        continue;
      // A commit that failed, or left out a partition whose position awaited validation, is made up for with the next
      // records, and none may come (C-33, SubscriptionState.allConsumed).
      if (driver.member.commit != CommitMode::automatic) {
        if (driver.unanswered > 0) found.push_back({"summary.pending.commit-response", {{"consumer", host.name}}});
        continue;
      }
      for (const TopicPartition tp : consumer->assignment()) {
        const Offset known = GroupProgress{view, id}.committed(tp);
        const core::Partition* leader = view.leader_replica(tp);
        const Offset next = consumer->offset_to_commit(tp);
        if (leader != nullptr && next > known && next > leader->log().log_start())
          found.push_back(
              {"summary.pending.not-committed", {{"group", spec.name}, {"partition", world.plan->names->name(tp)}}});
      }
    }
  }
};

}  // namespace

std::vector<Message> unsettled_work(const World& world) {
  const View view{world};
  Pending pending{world, view, false, {}};
  pending.collect();
  return std::move(pending.found);
}

std::vector<std::string> unsettled_work_text(const World& world) {
  std::vector<std::string> texts;
  for (const Message& work : unsettled_work(world)) texts.push_back(work.text());
  return texts;
}

bool is_settled(const World& world) {
  const View view{world};
  Pending pending{world, view, true, {}};
  pending.collect();
  return pending.found.empty();
}

}  // namespace kafkasim::sim
