// Messages about the control plane, and the variants of other messages for ZooKeeper mode and for older releases.
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim {

// NOLINTNEXTLINE(readability-function-size): the function is a table
std::span<const Template> control_templates() {
  static constexpr Template kTemplates[] = {
      // The set-up.
      {"name.mode.controllers", "{count:controller}"},
      {"name.mode.combined", "{count:combined node}"},
      {"name.mode.zookeeper", "ZooKeeper mode"},
      {"name.machines", "{count:machine}"},
      {"name.release", "Kafka {version}"},

      // Waits and reasons.
      {"wait.no_majority", "the controller quorum had no majority ({observed} of {limit} voters connected)",
       "observed limit"},
      {"wait.controller_election", "the voters had not elected a new active controller yet", ""},
      {"wait.zookeeper_down", "ZooKeeper had no majority ({observed} of {limit} servers connected)", "observed limit"},
      {"wait.controller_session",
       "no other broker could become the controller while the ZooKeeper session of {host} lasted "
       "(zookeeper.session.timeout.ms = {time})",
       "host time"},
      {"wait.controller_loading", "no new controller had loaded the cluster's state from ZooKeeper yet", ""},
      {"wait.former_controller", "{host} still used the former controller, {peer}", "host peer"},
      {"wait.no_session", "{host} had no working ZooKeeper session", "host"},
      {"wait.no-broker-session", "no broker had a working ZooKeeper session", ""},
      {"wait.controller.zookeeper", "the controller and {host} could not reach each other", "host"},
      {"wait.fresh_session",
       "[the session of {host} was still valid, after ]{peer} became the active controller at {since} and restarted "
       "all broker sessions",
       "host peer since"},
      {"wait.fresh_session.zookeeper",
       "[the session of {host} was still valid, after ]ZooKeeper recovered at {since} and restarted all session "
       "timeouts",
       "host since"},
      {"wait.previous_session",
       "{host} could not register until the session of its previous process expired (broker.session.timeout.ms = "
       "{time})",
       "host time"},
      {"wait.failover.zookeeper",
       "{host} was [{condition} and ]still the leader of {partition}[, but {cut} could not reach it][, but {idle}]"
       "",
       "host condition partition cut idle | time"},
      {"wait.isr-expansion", "the leader waited for the controller to add {peer} to the ISR", "peer"},
      {"wait.isr-write", "the ISR change for {peer} had not been written to ZooKeeper yet", "peer"},
      {"decision.broker_session_expired.zookeeper",
       "the ZooKeeper {subject?session|sessions} of {subject} expired[ (zookeeper.session.timeout.ms = "
       "{nonzero_time})]",
       "subject nonzero_time"},
      {"decision.broker_restarted.zookeeper", "{subject} registered in ZooKeeper with a new session", "subject"},
      {"impairment.restart-failed", "{cause}, and its restart failed at {at}", "cause at"},
      {"reason.split-votes", "{count:election} ended in a split vote"},
      {"finding.no-controller", "the cluster has no working controller for {time}", "time"},
      {"finding.no-controller-to-end", "the cluster has no working controller for the last {time} of the run", "time"},
      {"cost.early-elections", "a short pause or a slow disk of the active controller causes an election"},
      {"total.controller", "the longest time without a working controller is {amount}"},
      {"why.controller-works", "The cluster has a working controller during the whole run."},

      // Key events.
      {"story.controller.active", "{host} becomes the active controller in epoch {epoch}"},
      {"story.controller.active.zookeeper", "{host} becomes the controller in controller epoch {epoch}", "host epoch"},
      {"story.controller.fetch-timeout",
       "no fetch response from {host} for controller.quorum.fetch.timeout.ms = {time}", "host time"},
      {"story.controller.deposed-without-pre-vote",
       "{host} stepped down because another voter had raised the epoch, which needs no pre-vote before KIP-996",
       "host"},
      {"story.controller.handed-over", "{host} resigned and named its successors", "host"},
      {"story.controller.majority-back", "a majority of the voters has been connected again since {at}"},
      {"story.controller.session-expired", "the ZooKeeper session of {host} expired"},
      {"story.controller.session-closed", "{host} closed {host?its|their} ZooKeeper {host?session|sessions}"},
      {"story.controller.resigns", "{host} resigns as the controller"},
      {"story.controller.no-fetches", "no majority of the voters has fetched from it for {time}"},
      {"story.controller.zombie", "{host} still believes that it is the controller[, until {until}]", "host until"},
      {"story.controller.stale-epoch", "it cannot commit a change, because the majority has left epoch {epoch}"},
      {"story.controller.stale-epoch.zookeeper", "it has not learned that its ZooKeeper session has expired", ""},
      {"story.controller.no-majority", "the controller quorum has no majority[ until {until}]"},
      {"story.controller.no-majority.zookeeper", "ZooKeeper has no majority[ until {until}]", "until"},
      {"story.controller.needed", "it needs {needed} of {count:voter}; no leader or ISR can change"},
      {"story.controller.needed.zookeeper",
       "it needs {needed} of {count:server}; no leader or ISR can change, and no session expires", "needed count"},
      {"story.controller.request-waits", "the cluster has no working controller[ until {until}]"},
      {"story.controller.call-returns", "the call returns at {at}"},
      {"story.controller.former-ends", "{host}, the former controller, gives up its role just before that"},
      {"story.controller.topic-exists", "the topic exists from {at} on"},
      {"story.controller.shutdown-waits", "a controlled shutdown needs a controller"},
      {"story.controller.fetches-unregistered",
       "the new {brokers?process|processes} of {brokers} fetched before {brokers?it|they} could register"},
      {"story.controller.previous-process", "the registration belonged to the previous process of {brokers}"},
      {"story.controller.is-active.zookeeper", "the controller", ""},
      {"story.controller.host-is-active.zookeeper", "{host} is the controller", "host"},
      {"story.controller.is-active", "the active controller", ""},
      {"story.controller.host-is-active", "{host} is the active controller"},
      {"story.fenced.zookeeper", "ZooKeeper removes the {brokers?registration|registrations} of {brokers#broker}",
       "brokers"},
      {"story.unfenced.zookeeper", "{brokers#broker} {brokers?registers|register} in ZooKeeper", "brokers"},
      {"story.not-registered.zookeeper", "it could not register in ZooKeeper", ""},
      {"story.zookeeper.expiry-noticed", "{broker} learns that its ZooKeeper session has expired", "broker"},
      {"story.zookeeper.loaded", "{broker} has loaded the state of {count:partition} from ZooKeeper in {time}",
       "broker count time"},
      {"story.zookeeper.zombie-write",
       "{broker}, a replaced controller, overwrites the state of {count:partition} in ZooKeeper", "broker count"},
      {"story.zookeeper.stale-controller", "the brokers reject {count:request} from {broker}, a replaced controller",
       "count broker"},
      {"story.zookeeper.stale-broker", "a broker rejects a request that {broker} sent to its earlier registration",
       "broker"},
      {"story.zookeeper.unavailable", "ZooKeeper is unavailable[ until {until}]"},
      {"story.zookeeper.no-changes", "it has only one server; no leader or ISR can change"},
      {"story.zookeeper.shutdown-failed", "the controlled shutdown of {broker} fails after {count:attempt}",
       "broker count"},
      {"story.zookeeper.no-connection", "it could not connect to ZooKeeper within {time}"},
      {"story.zookeeper.node-exists",
       "NodeExistsException: its node in ZooKeeper still belongs to the session of its previous process"},
      {"summary.pending.no-controller.zookeeper", "no broker is the controller", ""},
      {"summary.pending.broker-fenced.zookeeper", "{broker} is not registered in ZooKeeper", "broker"},

      // The command `state`.
      {"state.condition.fenced.zookeeper", "not registered in ZooKeeper"},
      {"state.control.title", "controller"},
      {"state.control.active", "{host} is the active controller in epoch {epoch}"},
      {"state.control.active.zookeeper", "{host} is the controller in controller epoch {epoch}"},
      {"state.control.none", "there is no active controller"},
      {"state.control.unavailable", "it cannot commit changes"},
      {"state.control.no-majority", "the quorum has no majority ({available} of {count} voters connected)"},
      {"state.control.no-majority.zookeeper", "ZooKeeper has no majority ({available} of {count} servers connected)"},
      {"state.control.loading", "{host} is loading the cluster's state from ZooKeeper"},
      {"state.control.session", "no other broker can take over before the ZooKeeper session of {host} expires"},
      {"state.control.no-broker-session", "no broker has a working ZooKeeper session"},
      {"state.control.unregistered", "its process has not registered yet"},
      {"state.control.stopping", "is shutting down"},
      {"state.partition.reassigning",
       "a reassignment is in progress[, adding replicas on {adding}][, removing replicas from {removing}]"},
      {"state.control.down", "down"},
      {"state.control.voter", "{role}[ of {leader}] in epoch {epoch}, metadata log end offset {end}"},
      {"state.control.believes", "believes that {host} is the controller"},
      {"state.control.believes-itself", "acts as the controller of controller epoch {epoch}"},
      {"state.control.knows-none", "knows no controller"},
      {"state.control.disconnected", "is not connected to ZooKeeper"},
      {"state.control.no-session", "has no registration in ZooKeeper"},
      {"state.wrong.controller", "stale belief"},
      {"state.wrong.zombie", "zombie controller"},

      // Rules in ZooKeeper mode.
      {"rule.leader-dead-until-session-ends.zookeeper",
       "failover starts only after the leader's ZooKeeper session has expired. ZooKeeper counts "
       "zookeeper.session.timeout.ms from the last ping, and rounds it up to its next tick"},
      {"rule.leader-silent.zookeeper",
       "an interruption causes no failover if the leader's ZooKeeper session survives it "
       "(zookeeper.session.timeout.ms). Clients wait for the same broker"},
      {"rule.leader-out-of-reach.zookeeper",
       "the leader's ZooKeeper session is still alive, so there is no failover. A client can use a partition only "
       "through its leader"},
      {"rule.former-leader.zookeeper",
       "a former leader that has not heard of the failover does not redirect its clients. A producer with acks=all "
       "uses it until a request times out, and other clients until their metadata expires (metadata.max.age.ms)"},

      // Rules of older releases. FactIndex::cluster_variant() has the release of each.
      {"rule.disk-failed.older",
       "before Kafka 1.0, an I/O error stops the broker. A KRaft broker before 3.7 keeps its other log directories but "
       "does not tell the controller, so the offline replicas stay leaders"},
      {"rule.disk-full.older",
       "before Kafka 1.0, a full disk stops the broker. A KRaft broker before 3.7 keeps its other log directories but "
       "does not tell the controller, so the offline replicas stay leaders"},
      {"rule.data-deleted.older",
       "the last member of the ISR stays in the ISR. The controller elects it when it returns, even with an empty log, "
       "and the other replicas truncate their logs to match it"},
      {"rule.last-in-sync-replica-away.zookeeper",
       "without an unclean election, only a member of the ISR can lead. The partition stays offline until one returns"},
      {"rule.last-in-sync-replica-away.older",
       "without an unclean election, only a member of the ISR can lead. The partition stays offline until one returns. "
       "Before Kafka 3.9, the KRaft controller ignores unclean.leader.election.enable"},
      {"rule.unclean-election.older",
       "unclean.leader.election.enable lets an out-of-sync replica become the leader. Before Kafka 0.11, the other "
       "replicas do not compare their logs with the new leader, so they can keep records that it lacks"},
      {"rule.min-isr-not-met.older",
       "below min.insync.replicas the leader rejects acks=all writes, including offset commits. Other writes still "
       "succeed, and consumers can read them"},
      {"rule.hanging-transaction.older",
       "no timeout ends a hanging transaction, so an operator must abort it. From Kafka 3.6 on, the leader verifies "
       "each transaction with its coordinator, which prevents it"},
      {"rule.delivery-timeout-too-short.older",
       "before Kafka 2.1 there is no delivery.timeout.ms. A batch that waits in the buffer expires after "
       "request.timeout.ms"},
      {"rule.offset-out-of-range.older",
       "if a position is outside the log, auto.offset.reset decides: earliest reads the log again, latest skips it, "
       "and none throws"},
      {"rule.session-expired-while-alive.older",
       "before Kafka 0.10.1, the Java consumer has no heartbeat thread. A member that does not call poll() for "
       "session.timeout.ms loses its partitions, and the next owner starts at the last commit"},
      {"rule.commits-expired.older",
       "before Kafka 2.1, a committed offset expires offsets.retention.minutes after its commit, even if the group is "
       "active"},
      {"rule.poll-interval-exceeded.older",
       "a member that exceeds max.poll.interval.ms loses its partitions. The next owner starts at the last commit"},
      {"rule.batch-not-split.older",
       "max.message.bytes limits the whole batch. librdkafka and the Java producer before Kafka 0.11 do not split a "
       "rejected batch, so all its records fail. Keep batch.size below the topic's limit"},
      {"rule.share-delivery-limit.older",
       "a share group archives a record that is not accepted within the limit of deliveries. Kafka reports no error "
       "and has no dead letter topic for it"},
  };
  return kTemplates;
}

}  // namespace kafkasim::sim
