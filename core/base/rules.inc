// The rules that changed between Kafka releases. Each row is a member of `Rules`, and a line of `kafkasim rules`.
//
//   RULE(name, area, (first release), "KIP or ticket", "behaviour before", "behaviour from that release on")
//
// A rule is true from its first release on, so all rules are true in the newest release. Behaviour that existed only
// between two releases takes two rules. The area is a `RuleArea`. Each behaviour is one or two short sentences.
// A comment above a row cites the rule of core/rules.md.

// --- Replication and elections ---------------------------------------------------------------------------------------

// R2.27
RULE(hw_needs_min_isr, replication, (3, 7, 0), "KAFKA-15583",
     "The high watermark advances even if the ISR is smaller than min.insync.replicas.",
     "The high watermark does not advance while the ISR is smaller than min.insync.replicas.")
// R2.20
RULE(isr_join_needs_epoch_start, replication, (2, 0, 1), "KAFKA-7128",
     "A follower joins the ISR when it reaches the leader's high watermark.",
     "The follower must also reach the first offset of the current leader epoch.")
// R2.21
RULE(hw_counts_maximal_isr, replication, (2, 7, 0), "KIP-497",
     "The high watermark waits only for the replicas of the committed ISR.",
     "The high watermark also waits for replicas that the leader has proposed for the ISR.")
// R2.5
RULE(follower_drops_newer_epochs, replication, (4, 0, 0), "KAFKA-18723",
     "A follower appends every batch of a late fetch response.",
     "A follower drops batches whose leader epoch is newer than that of its fetch request.")
// R3.25
RULE(elr, controller, (4, 1, 0), "KIP-966", "Only a member of the ISR can be elected in a clean election.",
     "A new cluster also keeps eligible leader replicas (ELR), which can be elected when the ISR is empty.")

// --- The KRaft quorum ------------------------------------------------------------------------------------------------

// --- ZooKeeper mode --------------------------------------------------------------------------------------------------

// R3.41
RULE(controller_batches_writes, zookeeper, (1, 1, 0), "KAFKA-5642",
     "The controller reads and writes the znodes of partitions one after another.",
     "The controller sends its requests to ZooKeeper in batches, so that failovers and shutdowns are faster.")
// R3.42
RULE(controller_resigns_at_expiry, zookeeper, (1, 1, 0), "",
     "A controller whose session has expired completes its current work in a new session, and then resigns.",
     "The controller resigns before the broker opens a new session, so its pending writes fail.")
// R3.37
RULE(zookeeper_broker_epochs, zookeeper, (2, 2, 0), "KIP-380",
     "A busy controller can miss the quick restart of a broker, and a broker accepts requests from before its restart.",
     "Broker epochs reveal every restart. A broker rejects older requests with STALE_BROKER_EPOCH.")
// R3.40
RULE(isr_changes_through_controller, zookeeper, (2, 7, 0), "KIP-497",
     "A leader writes ISR changes to ZooKeeper itself, and notifies the controller some seconds later.",
     "A leader sends ISR changes to the controller, which writes them to ZooKeeper.")
// R4.1
RULE(producer_ids_from_controller, zookeeper, (3, 0, 0), "KIP-730",
     "A broker takes a block of producer ids from ZooKeeper when it starts.",
     "A broker asks the controller for a block of producer ids when it needs one.")

// --- Logs and operations ---------------------------------------------------------------------------------------------

// --- Coordinators and clients ----------------------------------------------------------------------------------------
