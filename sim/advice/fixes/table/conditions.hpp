// The conditions under which a fix applies. A condition about the producer, the group or the queue belongs to a change
// of that owner, so the owner exists.
#pragma once

#include "sim/advice/fixes/fix_subject.hpp"

namespace kafkasim::sim::fixes::when {

// The cluster
bool uses_kraft(const FixSubject& subject);
bool uses_zookeeper(const FixSubject& subject);
/// The cluster uses KRaft, and the symptom concerns a broker or a client.
bool has_kraft_failover(const FixSubject& subject);
bool has_combined_nodes(const FixSubject& subject);
/// The failure of one of two racks can take two of three replicas.
bool has_one_or_two_racks(const FixSubject& subject);
bool has_disk_capacity(const FixSubject& subject);
bool has_disk_stalls(const FixSubject& subject);

// The rules of older releases
/// Before KIP-62.
bool lacks_heartbeat_thread(const FixSubject& subject);
/// Before KIP-91.
bool lacks_delivery_timeout(const FixSubject& subject);
/// Before KIP-211.
bool expires_offsets_of_active_groups(const FixSubject& subject);
/// KRaft before KIP-903.
bool isr_ignores_broker_epoch(const FixSubject& subject);
bool lacks_eligible_leader_replicas(const FixSubject& subject);
bool cleaner_removes_last_batch(const FixSubject& subject);
/// The topic allows an unclean election, but this KRaft controller never begins one.
bool ignores_unclean_election_setting(const FixSubject& subject);

// The topic
bool has_topic(const FixSubject& subject);
bool has_explicit_assignment(const FixSubject& subject);
bool has_no_explicit_assignment(const FixSubject& subject);
/// Its explicit assignment has two replicas in one rack, although another rack has none.
bool has_replicas_in_one_rack(const FixSubject& subject);
/// It has three or more replicas, and some broker has none of them.
bool has_spare_brokers(const FixSubject& subject);
/// It is replicated, and has_spare_brokers() does not already give it more replicas.
bool can_add_one_replica(const FixSubject& subject);
bool has_replica_on_each_broker(const FixSubject& subject);
bool has_traffic_to_throttle(const FixSubject& subject);
bool gets_more_partitions(const FixSubject& subject);
bool has_schemas(const FixSubject& subject);
bool has_unused_topic(const FixSubject& subject);

// The timeline
bool can_raise_throttle(const FixSubject& subject);

// The producer
/// It groups its records into transactions, or belongs to a pipeline.
bool has_transaction_loop(const FixSubject& subject);
bool is_idempotent_librdkafka(const FixSubject& subject);
bool is_uncompressed(const FixSubject& subject);
bool awaits_each_send(const FixSubject& subject);
bool has_no_key(const FixSubject& subject);
/// It has few keys, or uses some more than others.
bool has_skewed_keys(const FixSubject& subject);
bool has_salted_key(const FixSubject& subject);
/// The sticky partitioner chooses among several partitions for its records.
bool sticks_to_one_partition(const FixSubject& subject);
/// It chooses the partitions itself, and no group depends on the offsets that this gives.
bool bypasses_partitioner(const FixSubject& subject);
/// The same, for a library whose default partitioner is sticky. That of sarama is not.
bool bypasses_sticky_partitioner(const FixSubject& subject);
bool producer_lacks_bootstrap_broker(const FixSubject& subject);

// The group
/// The member that decides the finding uses it, or else the group.
bool uses_consumer_protocol(const FixSubject& subject);
bool uses_classic_protocol(const FixSubject& subject);
bool is_share_group(const FixSubject& subject);
/// A share group does not count, because it has no partition owners.
bool has_several_members(const FixSubject& subject);
bool has_short_session(const FixSubject& subject);
/// The consumer protocol has its own session timeout, so a comparison with it is fair only with the default.
bool has_default_session(const FixSubject& subject);
bool heartbeats_between_records(const FixSubject& subject);
bool has_rack(const FixSubject& subject);
bool is_in_one_of_several_racks(const FixSubject& subject);
bool group_lacks_bootstrap_broker(const FixSubject& subject);

// Its commits
bool commits_asynchronously(const FixSubject& subject);
bool commits_each_record(const FixSubject& subject);
bool workers_commit_own_records(const FixSubject& subject);
/// It has workers, and its rebalance listener commits.
bool commits_work_on_revocation(const FixSubject& subject);
bool ends_at_failed_commit(const FixSubject& subject);

// Its processing
bool has_workers(const FixSubject& subject);
bool has_no_workers(const FixSubject& subject);
bool has_cost_for_each_poll(const FixSubject& subject);
/// Its records take time, and the finding names no slow record.
bool blames_usual_processing(const FixSubject& subject);
/// The finding names a slow record, and all slow records take the same time.
bool blames_constant_slow_record(const FixSubject& subject);
/// No member has its own, so a change of the group's reaches all.
bool has_common_processing_time(const FixSubject& subject);

// Its failing records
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
bool has_quiet_topic(const FixSubject& subject);

// The queue
bool has_visibility_timeout(const FixSubject& subject);

}  // namespace kafkasim::sim::fixes::when
