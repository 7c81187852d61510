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

// --- Logs and operations ---------------------------------------------------------------------------------------------

// --- Coordinators and clients ----------------------------------------------------------------------------------------
