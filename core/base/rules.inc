// The rules that changed between Kafka releases. Each row is a member of `Rules`, and a line of `kafkasim rules`.
//
//   RULE(name, area, (first release), "KIP or ticket", "behaviour before", "behaviour from that release on")
//
// A rule is true from its first release on, so all rules are true in the newest release. rules.cpp lists the backports
// to older series. Behaviour that existed only between two releases takes two rules. The area is a `RuleArea`. Each
// behaviour is one or two short sentences. A comment above a row cites the rule of core/rules.md.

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
     "The high watermark does not advance while the leader writes an ISR change to ZooKeeper.",
     "The high watermark advances during an ISR change. It waits for the old and the proposed members.")
// R2.5
RULE(follower_drops_newer_epochs, replication, (4, 0, 1), "KAFKA-18723",
     "A follower appends every batch of a late fetch response.",
     "A follower drops batches whose leader epoch is newer than that of its fetch request.")
// R2.7
RULE(truncation_repeats_backoff, replication, (4, 0, 0), "",
     "A follower fetches again as soon as it has truncated its log.",
     "A follower that backs off and then truncates its log waits for replica.fetch.backoff.ms again.")
// R3.25
RULE(elr, controller, (4, 1, 0), "KIP-966", "Only a member of the ISR can be elected in a clean election.",
     "A new cluster also keeps eligible leader replicas (ELR), which can be elected when the ISR is empty.")
// R2.35
RULE(truncation_by_epoch, replication, (0, 11, 0), "KIP-101",
     "A replica that starts to follow a leader truncates its log to its own high watermark.",
     "The replica asks the leader where its last leader epoch ends, and truncates its log there.")
// R2.35
RULE(truncation_in_rounds, replication, (2, 0, 0), "KIP-279",
     "The follower asks once. The leader returns only an offset, even for an epoch that it does not have.",
     "The leader also returns its nearest epoch. The follower asks again until both logs have that epoch.")
// R2.29
RULE(epoch_start_on_election, replication, (2, 0, 1), "KAFKA-7415",
     "A leader records its epoch at the first write. A follower that asks for an epoch outside the recorded range "
     "truncates to its high watermark.",
     "A leader records its epoch when it is elected, and returns an end offset for every earlier epoch.")
// R2.35
RULE(truncation_after_missed_epoch, replication, (2, 0, 1), "KAFKA-7164",
     "A follower truncates only when it learns of another leader.",
     "It also truncates when the leader is the same, but the leader epoch has risen by more than one.")
// R2.10
RULE(fetch_checks_leader_epoch, replication, (2, 1, 0), "KIP-320",
     "A leader serves a follower that has missed leader changes.",
     "A fetch has a leader epoch. The leader rejects any other epoch than its own.")
// R2.16
RULE(idle_follower_stays_in_sync, replication, (2, 1, 0), "KAFKA-7152",
     "A follower that stops fetching leaves the ISR, even if it has all records.",
     "A follower that has all records of the leader stays in the ISR.")
// R2.30
RULE(latest_offset_never_decreases, replication, (2, 2, 0), "KIP-207",
     "A new leader returns its high watermark as the latest offset. It can be lower than that of the previous leader.",
     "A new leader returns OFFSET_NOT_AVAILABLE until its high watermark reaches the start of its epoch.")
// R2.10
RULE(followers_serve_consumers, replication, (2, 4, 0), "KIP-392", "Only the leader serves the fetch of a consumer.",
     "A follower also serves the fetch of a consumer.")
// R2.13
RULE(high_watermark_ends_follower_fetch, replication, (2, 4, 0), "KIP-392",
     "A follower learns a new high watermark with the next records, or after replica.fetch.wait.max.ms.",
     "A new high watermark completes the waiting fetch of a follower.")
// R2.13
RULE(follower_fetch_waits_for_records, replication, (2, 6, 0), "KAFKA-9952",
     "In 2.4 and 2.5, a new high watermark completes the waiting fetch of a follower.",
     "Only records or replica.fetch.wait.max.ms complete the waiting fetch of a follower.")
// R2.33
RULE(truncation_on_fetch, replication, (2, 8, 0), "KIP-595",
     "From 0.11 on, a follower sends OffsetForLeaderEpoch before its first fetch from a new leader.",
     "The follower fetches at once. The fetch response tells it where its log diverges.")
// R2.20, R2.23
RULE(isr_needs_active_broker, replication, (3, 3, 0), "KIP-841",
     "A broker that is fenced or in controlled shutdown can join the ISR.",
     "The leader and the KRaft controller keep such a broker out of the ISR.")
// R2.46
RULE(follower_wakes_consumers, replication, (3, 3, 2), "KAFKA-14334",
     "A consumer that waits at a follower gets newly committed records only after fetch.max.wait.ms.",
     "A new high watermark completes the fetch of a consumer that waits at a follower.")
// R2.20, R2.23
RULE(isr_checks_broker_epoch, replication, (3, 5, 0), "KIP-903",
     "A delayed AlterPartition request can add a broker to the ISR that has restarted and lost records.",
     "The request has the broker epochs of the followers. The KRaft controller rejects an outdated one.")
// R2.24, R2.27
RULE(isr_shrink_keeps_leader_epoch, replication, (3, 6, 0), "KAFKA-15021",
     "The KRaft controller raises the leader epoch when a replica leaves the ISR.",
     "The leader epoch stays. The high watermark does not wait for a fenced replica outside the ISR.")
// R2.27
RULE(min_isr_capped_by_replicas, replication, (3, 7, 0), "KAFKA-15583",
     "If min.insync.replicas exceeds the replication factor, every write with acks=all fails.",
     "A leader caps min.insync.replicas at the replication factor.")
// R3.23
RULE(leader_recovery_state, controller, (3, 2, 0), "KIP-704", "The controller does not mark an unclean election.",
     "A partition is RECOVERING after an unclean election, until its leader reports that it has recovered.")
// R2.49
RULE(reassignment_waits_for_all_replicas, controller, (3, 8, 0), "KAFKA-15665",
     "In KRaft mode, a reassignment completes when the added replicas are in the ISR.",
     "A reassignment completes when all target replicas are in the ISR.")
// R3.21
RULE(kraft_unclean_election, controller, (3, 9, 0), "KAFKA-12670",
     "The KRaft controller ignores unclean.leader.election.enable.",
     "The KRaft controller obeys unclean.leader.election.enable, and checks offline partitions every 5 minutes.")
// R3.15
RULE(periodic_session_check, controller, (4, 0, 0), "",
     "The KRaft controller fences a broker at the moment when its session expires.",
     "The controller checks the sessions eight times per broker.session.timeout.ms, so fencing can be 1.1 s later.")
// R3.12
RULE(fenced_broker_keeps_session, controller, (4, 0, 0), "",
     "In KRaft mode, a broker can register again directly after a controlled shutdown.",
     "A restarted broker can register only when broker.session.timeout.ms has passed since its last heartbeat.")
// R3.9
RULE(new_controller_skips_fenced_brokers, controller, (4, 1, 0), "KAFKA-19130",
     "In Kafka 4.0, a new active controller starts a session for fenced brokers too, which delays their registration.",
     "A new active controller starts sessions only for unfenced brokers, so a stopped broker can register at once.")
// R2.47
RULE(periodic_leader_balance, controller, (4, 0, 0), "",
     "The KRaft controller elects preferred leaders leader.imbalance.check.interval.seconds after an imbalance begins.",
     "The controller checks for an imbalance with that fixed period.")
// R3.11, R3.13
RULE(fixed_heartbeat_retry, controller, (4, 0, 1), "KAFKA-19294",
     "A KRaft broker retries a failed registration or heartbeat after 100 ms, and doubles the wait each time.",
     "The broker retries after broker.heartbeat.interval.ms.")
// R3.21, R3.25
RULE(last_known_leader_must_be_active, controller, (4, 1, 0), "KAFKA-19522",
     "If the ISR and the ELR are empty, the controller elects the last known leader even while it is fenced.",
     "The controller waits until the last known leader is unfenced.")
// R2.49
RULE(reassignment_ignores_kept_replicas, controller, (4, 3, 0), "KAFKA-19975",
     "From 3.8 on, a reassignment also waits for the replicas that it keeps.",
     "A reassignment waits only for the added replicas, unless it lowers the replication factor.")

// --- The KRaft quorum ------------------------------------------------------------------------------------------------

// R3.6
RULE(quorum_check, controller, (3, 7, 0), "KAFKA-15489",
     "The leader of the quorum keeps its role when it is cut off from the other voters.",
     "The leader resigns if no majority of the voters fetches from it for 1.5 fetch timeouts.")
// R3.1
RULE(quorum_leader_repeats_announcement, controller, (3, 9, 0), "KIP-853",
     "The leader of the quorum sends BeginQuorumEpoch to a voter until that voter has answered once.",
     "The leader repeats BeginQuorumEpoch to every voter that has stopped fetching.")
// R3.2, R3.3
RULE(quorum_pre_vote, controller, (4, 0, 0), "KIP-996",
     "A voter without a leader raises the epoch at once. When an isolated voter returns, it forces an election.",
     "A voter first asks for pre-votes, and raises the epoch only if a majority would vote for it.")

// --- ZooKeeper mode --------------------------------------------------------------------------------------------------

// ZK-12
RULE(controller_batches_writes, zookeeper, (1, 1, 0), "KAFKA-5642",
     "The controller reads and writes the znodes of partitions one after another.",
     "The controller sends its requests to ZooKeeper in batches, so that failovers and shutdowns are faster.")
// ZK-9
RULE(controller_resigns_at_expiry, zookeeper, (1, 1, 0), "KAFKA-5642",
     "A controller whose session has expired completes its current work in a new session, and then resigns.",
     "The controller resigns before the broker opens a new session, so its pending writes fail.")
// ZK-7
RULE(zookeeper_broker_epochs, zookeeper, (2, 2, 0), "KIP-380",
     "A busy controller can miss the quick restart of a broker, and a broker accepts requests from before its restart.",
     "Broker epochs reveal every restart. A broker rejects older requests with STALE_BROKER_EPOCH.")
// R3.21
RULE(unclean_setting_starts_election, zookeeper, (2, 1, 0), "",
     "Enabling unclean.leader.election.enable takes effect at the next broker start or controller failover.",
     "The controller elects leaders for the offline partitions of the topic at once.")
// ZK-8
RULE(isr_changes_through_controller, zookeeper, (2, 7, 0), "KIP-497",
     "A leader writes ISR changes to ZooKeeper itself, and notifies the controller some seconds later.",
     "A leader sends ISR changes to the controller, which writes them to ZooKeeper.")
// R4.1
RULE(producer_ids_from_controller, zookeeper, (3, 0, 0), "KIP-730",
     "A broker takes a block of producer ids from ZooKeeper when it starts.",
     "A broker asks the controller for a block of producer ids when it needs one.")

// --- Logs and operations ---------------------------------------------------------------------------------------------

// R6.5
RULE(broker_survives_log_dir_failure, log, (1, 0, 0), "KIP-112", "A disk error stops the broker.",
     "Only the log directory with the error goes offline.")
// R3.20
RULE(kraft_reports_log_dirs, log, (3, 7, 0), "KIP-858",
     "A KRaft broker does not report an offline log directory, so its partitions get no new leaders.",
     "A KRaft broker reports an offline log directory, and the controller elects other leaders.")
// R1.24
RULE(cleaner_stops_at_high_watermark, log, (3, 1, 0), "KAFKA-13194",
     "The log cleaner also compacts closed segments above the high watermark.",
     "The log cleaner stops at the last stable offset, which is never above the high watermark.")
// R1.26
RULE(cleaner_keeps_last_batch, log, (4, 0, 0), "KAFKA-17076",
     "The log cleaner removes the last batch of a pass if none of its records remains.",
     "The log cleaner keeps that batch without records, so that a new replica reaches the same log end offset.")

// --- Coordinators and clients ----------------------------------------------------------------------------------------

// P-30
RULE(delivery_timeout, producer, (2, 1, 0), "KIP-91",
     "A batch expires when it has waited request.timeout.ms to be sent. Nothing limits the total time of its retries.",
     "A batch expires delivery.timeout.ms after its creation, in the queue or in flight.")
// P-23
RULE(producer_splits_batches, producer, (0, 11, 0), "KIP-126", "A batch that is too large for the broker fails.",
     "The producer splits a batch that is too large for the broker, and sends the parts.")
// P-43
RULE(idempotence_allows_five_in_flight, producer, (1, 0, 0), "KAFKA-5494",
     "The idempotent producer allows 1 request in flight per connection.",
     "The idempotent producer allows 5 requests in flight per connection.")
// P-43
RULE(in_flight_limit_is_an_error, producer, (4, 0, 0), "KAFKA-17927",
     "More than 5 requests in flight disable idempotence, unless enable.idempotence is set.",
     "More than 5 requests in flight are a configuration error, unless idempotence is disabled.")
// P-57
RULE(sticky_partitioner, producer, (2, 4, 0), "KIP-480",
     "Each record without a key goes to the next partition (round robin).",
     "Records without a key go to one partition until its batch is full or sent.")
// P-54
RULE(uniform_sticky_partitioner, producer, (3, 3, 0), "KIP-794",
     "The sticky partitioner switches with each new batch, so a slow broker gets more records.",
     "The sticky partitioner switches after batch.size bytes, and prefers partitions with short queues.")
// P-48
RULE(leader_hints, replication, (3, 7, 0), "KIP-951",
     "After NOT_LEADER_OR_FOLLOWER, a client requests metadata. The producer also waits for its retry backoff.",
     "The response names the new leader. The producer retries at once when it knows a newer leader epoch.")
// C-25
RULE(clients_use_leader_epochs, replication, (2, 3, 0), "KIP-320",
     "Clients accept outdated metadata. A consumer does not notice that the log was truncated below its position.",
     "Clients ignore metadata with an older leader epoch. A consumer validates its position with each new leader.")
// R6.4
RULE(throttled_response_is_immediate, replication, (2, 0, 0), "KIP-219",
     "A broker delays the response to a client that exceeds its quota, so the request can time out.",
     "The broker responds at once and mutes the connection. The Java client sends nothing during the throttle time.")
// R6.4
RULE(quota_limits_fetch_size, replication, (2, 5, 0), "KAFKA-9677",
     "A consumer gets no records if one fetch is larger than its quota allows in the whole window.",
     "A fetch returns at most the bytes that the consumer's quota allows in the whole window.")
// P-25
RULE(exponential_retry_backoff, clients, (3, 7, 0), "KIP-580", "A client waits retry.backoff.ms before each retry.",
     "The retry backoff doubles up to retry.backoff.max.ms, with 20% jitter.")
// P-33
RULE(exponential_reconnect_backoff, clients, (0, 11, 0), "KIP-144",
     "A client waits reconnect.backoff.ms before each connection attempt.",
     "The reconnect backoff doubles up to reconnect.backoff.max.ms, with 20% jitter.")
// C-41
RULE(heartbeat_thread, consumer, (0, 10, 1), "KIP-62",
     "A consumer sends heartbeats only inside its calls. Processing for longer than the session timeout removes it.",
     "A background thread sends the heartbeats, and max.poll.interval.ms limits the processing time.")
// C-9
RULE(fetch_waits_for_buffered_records, consumer, (4, 0, 0), "KAFKA-17182",
     "A consumer fetches each partition of which it has no buffered records.",
     "A consumer does not fetch from a broker while it has buffered records of that broker.")
// C-76
RULE(poll_may_skip_notification, consumer, (4, 2, 0), "KAFKA-18376",
     "With the consumer protocol, each poll() restarts the timer of max.poll.interval.ms.",
     "While fetched records wait in the buffer, only every second poll() restarts that timer or starts an auto-commit.")
// C-47
RULE(close_ends_fetch_sessions, consumer, (3, 5, 0), "KAFKA-7109", "close() does not wait for fetch requests.",
     "close() ends the fetch sessions, so it waits for the fetch requests in flight.")
RULE(rack_aware_assignment, consumer, (3, 5, 0), "KIP-881", "The assignors ignore client.rack.",
     "The range and sticky assignors prefer partitions that have a replica in the consumer's rack.")
// R5.5
RULE(member_id_required, groups, (2, 2, 0), "KIP-394", "The first JoinGroup request adds a new member to the group.",
     "The coordinator answers MEMBER_ID_REQUIRED, and adds the member when it joins again with that id.")
// R5.10
RULE(pending_sync_timeout, groups, (2, 8, 1), "KAFKA-12890",
     "A member that sends heartbeats but no SyncGroup request stays in the group.",
     "The coordinator removes a member that sends no SyncGroup request within the rebalance timeout.")
// R5.16
RULE(static_leader_skips_assignment, groups, (3, 2, 0), "KIP-814",
     "A static group leader that restarts joins as a follower, so nobody watches the partition counts.",
     "A static group leader that restarts stays the leader, and skips the assignment.")
// R5.19
RULE(active_groups_keep_offsets, groups, (2, 1, 0), "KIP-211",
     "An offset expires offsets.retention.minutes after its commit, even if the group has members.",
     "The retention time of a group's offsets starts when the group becomes empty.")
// R5.19
RULE(unsubscribed_offsets_expire, groups, (2, 4, 0), "KIP-496",
     "A group with members keeps the offsets of topics that it no longer subscribes to.",
     "The offsets of a topic that no member subscribes to expire.")
// R5.17
RULE(commit_reports_missing_group, groups, (4, 0, 0), "KIP-848",
     "A member's commit for a group that does not exist gets ILLEGAL_GENERATION.",
     "A member's commit for a group that does not exist gets GROUP_ID_NOT_FOUND.")
RULE(uniform_assignor_keeps_extra_partitions, groups, (4, 0, 1), "KAFKA-18688",
     "The uniform assignor gives the extra partitions to the first members.",
     "The uniform assignor leaves the extra partitions with the members that have them.")
RULE(assignment_follows_subscription, groups, (4, 2, 0), "KAFKA-19431",
     "A member of the consumer protocol keeps an unsubscribed topic until its target assignment changes.",
     "A member of the consumer protocol revokes an unsubscribed topic at once.")
RULE(revocation_keeps_member_epoch, groups, (4, 2, 0), "KAFKA-19974",
     "The member epoch rises by one between two revocations.", "The member epoch stays the same between two revocations.")
RULE(known_member_may_rejoin, groups, (4, 2, 0), "KAFKA-19233",
     "The coordinator fences a known member of the consumer protocol that sends epoch 0.",
     "A known member of the consumer protocol can join again with epoch 0.")
RULE(group_epoch_starts_at_one, groups, (4, 3, 0), "KAFKA-20268", "A new group of the consumer protocol has epoch 0.",
     "A new group of the consumer protocol has epoch 1.")
RULE(full_group_admits_static_member, groups, (4, 4, 0), "KAFKA-20601",
     "A group at group.consumer.max.size rejects a static member that restarts.",
     "A static member that restarts can return to a full group of the consumer protocol.")
RULE(assignor_change_rebalances, groups, (4, 4, 0), "KAFKA-20434",
     "Static members that restart with another group.remote.assignor keep their assignment.",
     "The group rebalances when a heartbeat changes its preferred assignor.")
RULE(empty_group_assigns_at_once, groups, (4, 4, 0), "KAFKA-20442",
     "The first member of a consumer group that became empty can wait for the assignment interval.",
     "The first member of a consumer group that became empty gets its assignment at once.")
// R5.26
RULE(disabled_migration_rejects_classic, groups, (4, 4, 0), "KAFKA-20640",
     "A classic member can join a group of the consumer protocol with any migration policy.",
     "With group.consumer.migration.policy=disabled, it gets INCONSISTENT_GROUP_PROTOCOL.")
// R5.18
RULE(transactional_offsets_are_fenced, transactions, (2, 5, 0), "KIP-447",
     "Any producer can add a group's offsets to its transaction. OffsetFetch ignores open transactions.",
     "The coordinator rejects the offsets of an old generation. OffsetFetch waits for open transactions.")
// R4.2
RULE(unknown_producer_starts_at_zero, transactions, (4, 1, 0), "KAFKA-18202",
     "A leader accepts any first sequence from a transactional producer that it does not know.",
     "With transaction.version 2, that first sequence must be 0.")
// R4.10, R4.16
RULE(fence_raises_epoch_once, transactions, (4, 0, 1), "KAFKA-19367",
     "With transaction.version 2, the coordinator raises the producer epoch twice when it aborts a transaction itself.",
     "It raises the epoch once, so the producer can still abort and continue after a transaction timeout.")
// R4.15
RULE(markers_need_newer_epoch, transactions, (4, 2, 0), "KIP-1228",
     "A leader accepts a transaction marker with the producer's current epoch.",
     "With transaction.version 2, a marker that ends a transaction must have a newer epoch.")
