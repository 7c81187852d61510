// The conditions under which a fix applies. "The topic", "the producer", "the group" and "the queue" are those of the
// FixSubject. A condition about the topic is false without a topic. A condition about the producer, the group or the
// queue does not check that this part exists, so use it only in a row whose owner requires that part.
#pragma once

#include "sim/advice/fixes/fix_subject.hpp"

namespace kafkasim::sim::fixes::when {

// The cluster
bool uses_kraft(const FixSubject& subject);
bool uses_zookeeper(const FixSubject& subject);
/// The cluster uses KRaft, and the symptom concerns a broker or a client.
bool has_kraft_failover(const FixSubject& subject);
/// The KRaft controllers run in the processes of the brokers.
bool has_combined_nodes(const FixSubject& subject);
/// With fewer than three racks, the failure of one rack can take two of three replicas.
bool has_one_or_two_racks(const FixSubject& subject);
bool has_disk_capacity(const FixSubject& subject);
bool has_disk_stalls(const FixSubject& subject);

// The rules of older releases
/// Before KIP-62, a consumer sends heartbeats only from poll().
bool lacks_heartbeat_thread(const FixSubject& subject);
/// Before KIP-91, a producer has no delivery.timeout.ms.
bool lacks_delivery_timeout(const FixSubject& subject);
/// Before KIP-211, committed offsets expire even while the group has members.
bool expires_offsets_of_active_groups(const FixSubject& subject);
/// Before KIP-903, a KRaft controller does not check the broker epoch of a replica that joins the ISR.
bool isr_ignores_broker_epoch(const FixSubject& subject);
/// The cluster uses KRaft, and its release does not keep eligible leader replicas by default (KIP-966).
bool lacks_eligible_leader_replicas(const FixSubject& subject);
/// The cluster uses KRaft. Before KAFKA-17076, the log cleaner removes a last batch that has no record left.
bool cleaner_removes_last_batch(const FixSubject& subject);
/// The topic allows an unclean election, but before KAFKA-12670 a KRaft controller never begins one.
bool ignores_unclean_election_setting(const FixSubject& subject);

// The topic
bool has_topic(const FixSubject& subject);
bool has_explicit_assignment(const FixSubject& subject);
bool has_no_explicit_assignment(const FixSubject& subject);
/// The topic's explicit assignment has two replicas in one rack, although another rack has none.
bool has_replicas_in_one_rack(const FixSubject& subject);
/// The topic has no explicit assignment and three or more replicas, and the cluster has more brokers than that.
bool has_spare_brokers(const FixSubject& subject);
/// The topic has two or more replicas. A topic with has_spare_brokers() is excluded, because another row gives it more.
bool can_add_one_replica(const FixSubject& subject);
bool has_replica_on_each_broker(const FixSubject& subject);
/// The topic is replicated, and brings at least 1 MB/s to each broker.
bool has_traffic_to_throttle(const FixSubject& subject);
/// The timeline adds partitions to the topic.
bool gets_more_partitions(const FixSubject& subject);
bool has_schemas(const FixSubject& subject);
/// The scenario has a topic that no producer writes.
bool has_unused_topic(const FixSubject& subject);

// The timeline
/// The lowest throttle of a reassignment is positive, and ten times its rate does not overflow. That throttle must
/// exist.
bool can_raise_throttle(const FixSubject& subject);

// The producer
/// The producer groups its records into transactions, or belongs to a pipeline.
bool has_transaction_loop(const FixSubject& subject);
bool is_idempotent_librdkafka(const FixSubject& subject);
bool is_uncompressed(const FixSubject& subject);
bool awaits_each_send(const FixSubject& subject);
bool has_no_key(const FixSubject& subject);
/// The producer has few keys, or uses some keys more than others.
bool has_skewed_keys(const FixSubject& subject);
/// The producer spreads the records of one key over several partitions.
bool has_salted_key(const FixSubject& subject);
/// The producer's records have no key, so the sticky partitioner chooses among the topic's several partitions.
bool sticks_to_one_partition(const FixSubject& subject);
/// The application chooses the partitions itself. No group selects its slow or failing records by offset, because
/// another partitioning would change those offsets.
bool bypasses_partitioner(const FixSubject& subject);
/// Like bypasses_partitioner(), but false for sarama, a Go client whose default partitioner is not sticky.
bool bypasses_sticky_partitioner(const FixSubject& subject);
bool producer_lacks_bootstrap_broker(const FixSubject& subject);

// The group
/// The member that caused the symptom uses group.protocol=consumer. If the finding names no member, the group decides.
bool uses_consumer_protocol(const FixSubject& subject);
bool uses_classic_protocol(const FixSubject& subject);
bool is_share_group(const FixSubject& subject);
/// The group has two or more members. A share group does not count, because its members own no partitions.
bool has_several_members(const FixSubject& subject);
/// The session timeout is at most 10 s, and the group is no share group.
bool has_short_session(const FixSubject& subject);
/// The session timeout is the default, 45 s. The consumer protocol has its own session timeout, so a comparison of the
/// two protocols is fair only with that default.
bool has_default_session(const FixSubject& subject);
bool heartbeats_between_records(const FixSubject& subject);
bool has_rack(const FixSubject& subject);
bool is_in_one_of_several_racks(const FixSubject& subject);
bool group_lacks_bootstrap_broker(const FixSubject& subject);

// The group's commits
bool commits_asynchronously(const FixSubject& subject);
bool commits_each_record(const FixSubject& subject);
bool workers_commit_own_records(const FixSubject& subject);
/// The members have worker threads, and their rebalance listener commits.
bool commits_work_on_revocation(const FixSubject& subject);
bool ends_at_failed_commit(const FixSubject& subject);

// The group's processing
bool has_workers(const FixSubject& subject);
bool has_no_workers(const FixSubject& subject);
/// Each poll takes processing time, in addition to the time of its records.
bool has_cost_for_each_poll(const FixSubject& subject);
/// The processing of a record takes time, and the finding names no slow record.
bool blames_usual_processing(const FixSubject& subject);
/// The finding names a slow record, and all slow records take the same time.
bool blames_constant_slow_record(const FixSubject& subject);
/// No member has its own processing time, so a change of the group's time reaches all members.
bool has_common_processing_time(const FixSubject& subject);

// The group's failing records
bool has_failing_records(const FixSubject& subject);
/// Records fail, and succeed in a later attempt.
bool has_transient_failures(const FixSubject& subject);
/// Records fail for a limited time, and the group has a limited number of retries.
bool retries_during_failures(const FixSubject& subject);
bool has_no_retry_topics(const FixSubject& subject);
bool lacks_topic_for_dead_letters(const FixSubject& subject);

// Several groups
/// Three or more applications share the group id.
bool several_applications_must_leave(const FixSubject& subject);
/// A topic of the finding has at most a tenth of the records of the group's other topics, and the group can be split.
bool has_quiet_topic(const FixSubject& subject);

// The queue
bool has_visibility_timeout(const FixSubject& subject);

}  // namespace kafkasim::sim::fixes::when
