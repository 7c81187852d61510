// The fixes for latency, lag and low throughput.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> throughput_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      // Distant or busy brokers
      Fix{{far_away, small_fetches}, set(of::group, "config.client.rack", to::rack_of_group).only_if(when::has_rack)}
          .with(set(of::cluster, "config.replica.selector.class",
                    "org.apache.kafka.common.replica.RackAwareReplicaSelector")),
      Fix{{follower_high_watermark}, lower(of::cluster, "config.replica.fetch.wait.max.ms", "50")},
      Fix{{page_cache_miss}, kThrottle}.with(kThrottledReplicas),
      Fix{{page_cache_miss}, raise(of::cluster, "config.num.network.threads", "8")},
      Fix{{busy_broker, tls_encryption, no_zero_copy}, raise(of::cluster, "config.num.network.threads", "8")},
      Fix{{busy_broker}, raise(of::cluster, "config.num.io.threads", "8")},
      Fix{{busy_broker}, raise(of::producer, "config.linger.ms", "100")},
      Fix{{busy_broker}, lower(of::producer, "config.max.in.flight.requests.per.connection", "11")},
      // KIP-794: the sticky partitioner no longer sends more records to a slow broker.
      Fix{{sticky_partitioner_skew}, set(of::scenario, "kafka", "3.3")},
      Fix{{share_lock_limit}, lower(of::group, "config.max.poll.records", "50")},
      Fix{{tls_encryption}, set(of::producer, "config.security.protocol", "PLAINTEXT")}.weakens("cost.no-encryption"),
      Fix{{tls_encryption}, set(of::group, "config.security.protocol", "PLAINTEXT")}.weakens("cost.no-encryption"),
      Fix{{tls_encryption}, set(of::cluster, "config.security.inter.broker.protocol", "PLAINTEXT")}.weakens(
          "cost.no-encryption"),
      Fix{{no_zero_copy}, set(of::cluster, "host.zero.copy", "true")},
      Fix{{no_page_cache}, raise(of::cluster, "host.page.cache", "8GiB")},
      Fix{{random_disk_access}, set(of::cluster, "disk.access", "sequential")},

      // Batches, disks, links and fetches
      Fix{{linger_for_a_full_batch, client_ended}, set(of::producer, "config.linger.ms", "0")},
      Fix{{linger_for_a_full_batch, lossy_link, slow_disk, client_ended}, lower(of::producer, "config.linger.ms", "5")},
      Fix{{linger_for_a_full_batch, one_round_trip_at_a_time}, raise(of::producer, "config.batch.size", "262144")},
      Fix{{one_round_trip_at_a_time}, raise(of::producer, "config.max.in.flight.requests.per.connection", "5")},
      Fix{{one_round_trip_at_a_time, too_few_partitions, uneven_assignment, hot_key, reader_too_slow, small_fetches},
          set(of::topic, "partitions", to::twice_the_partitions)},
      // The largest value is Kafka's default, with which a broker does not flush after a number of records.
      Fix{{slow_disk}, set(of::topic, "config.flush.messages", "9223372036854775807")},
      Fix{{slow_disk}, set(of::cluster, "disk.fsync", "2ms")},
      Fix{{slow_disk}, set(of::cluster, "disk.stalls", "p99.99 1ms").only_if(when::has_disk_stalls)},
      Fix{{far_away, full_links}, lower(of::cluster, "network.clients", "300us")},
      Fix{{full_links}, raise(of::cluster, "network.bandwidth", "10Gbit/s")},
      Fix{{small_fetches}, raise(of::group, "config.max.partition.fetch.bytes", "1048576")},
      Fix{{small_fetches}, raise(of::group, "config.max.partition.fetch.bytes", "8388608")}.with(
          raise(of::group, "config.fetch.max.bytes", "52428800")),
      Fix{{small_fetches}, raise(of::group, "config.fetch.max.bytes", "52428800")},
      Fix{{fetch_waits_for_bytes}, set(of::group, "config.fetch.min.bytes", "1")},
      Fix{{fetch_waits_for_bytes}, lower(of::group, "config.fetch.max.wait.ms", "50")},

      // Consumers that cannot keep up
      Fix{{reader_too_slow, uneven_assignment, too_few_partitions, hot_key, member_slowed, worked_through_first,
           retention_faster_than_reader, sticky_partitioner},
          raise(of::group, "members", to::number_of_partitions).only_if(when::has_topic)},
      Fix{{hot_key, member_slowed, reader_too_slow, too_few_partitions, uneven_assignment, worked_through_first},
          set(of::producer, "key", "uniform(1000)").only_if(when::has_skewed_keys)},
      Fix{{too_few_partitions, reader_too_slow, member_slowed, retention_faster_than_reader, hot_key},
          set(of::topic, "partitions", to::twice_the_partitions)}
          .with(raise(of::group, "members", to::twice_the_partitions).only_if(when::has_topic)),
      Fix{{too_few_partitions, reader_too_slow}, set(of::topic, "partitions", to::four_times_the_partitions)}.with(
          raise(of::group, "members", to::four_times_the_partitions).only_if(when::has_topic)),
      Fix{{too_few_partitions, reader_too_slow, member_slowed, hot_key, waited_after_delivery},
          set(of::group, "workers", "{ threads: 8, order: key }").only_if(when::has_no_workers)},
      Fix{{uneven_assignment},
          set(of::group, "config.partition.assignment.strategy", "roundrobin").only_if(when::uses_classic_protocol)},
      Fix{{worked_through_first}, lower(of::group, "config.max.poll.records", "10")},
      Fix{{worked_through_first}, set(of::group, "poll.every", "0ms")},
      Fix{{reader_too_slow}, set(of::group, "members", to::twice_the_members)},
      Fix{{few_records_per_poll}, raise(of::group, "config.max.poll.records", "5000")},
      // More records arrive between two polls, so each poll returns more of them.
      Fix{{few_records_per_poll}, set(of::group, "poll.every", "1s")},
      Fix{{too_few_partitions, reader_too_slow, waited_after_delivery},
          set(of::group, "workers.threads", to::four_times_the_workers).only_if(when::has_workers)},
      Fix{{slow_record}, set(of::group, "workers", "8")},
      Fix{{slow_record}, raise(of::group, "members", to::number_of_partitions).only_if(when::has_topic)},
      Fix{{slow_record, slow_record_blocks_commit, poll_interval_exceeded, busy_member_holds_the_rebalance,
           busy_member_delays_reconciliation, share_lock_expired, share_batch_held, share_lock_limit,
           share_delivery_limit},
          set(of::group, "slow.records.process", to::quarter_of_slow_processing)
              .only_if(when::blames_constant_slow_record)},

      // Load that is spread unevenly, commits that are too low, and salted keys (one key in several partitions)
      Fix{{slow_message}, set(of::queue_consumers, "prefetch", "1")},
      Fix{{hot_key}, set(of::producer, "key", "none")},
      Fix{{sticky_partitioner}, set(of::producer, "key", "uniform(1000)")},
      Fix{{sticky_partitioner}, set(of::producer, "partition", "round_robin")},
      Fix{{committed_too_low}, set(of::group, "commit", "sync")},
      Fix{{key_salted}, set(of::producer, "partition", to::one_partition_for_salted_key).only_if(when::has_salted_key)}
          .weakens("cost.hot-partition"),

      // Schemas that the registry rejects, or that a consumer cannot read
      Fix{{schema_rejected}, set(of::registry, "compatibility", "FORWARD")}.weakens("cost.older-records"),
      Fix{{schema_rejected}, set(of::registry, "compatibility", "BACKWARD")}.weakens("cost.consumers-first"),
      Fix{{schema_rejected}, set(of::registry, "compatibility", "NONE")}.weakens("cost.no-schema-check"),
      Fix{{schema_unreadable}, set(of::group, "schema", to::last_schema).only_if(when::has_schemas)},

      // Processing that takes too long
      Fix{{reader_too_slow, uneven_assignment, too_few_partitions, hot_key, retention_faster_than_reader,
           key_moved_by_new_partitions, poll_interval_exceeded, worked_through_first, sticky_partitioner},
          set(of::group, "process", to::quarter_of_processing)
              .only_if(when::blames_usual_processing, when::has_common_processing_time)},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
