// The fixes for failed, duplicated and reordered sends.
// A row stands with the problem that it cures, whichever key it changes. fix.hpp explains the form of a row.
#include "sim/advice/fixes/table/sections.hpp"

namespace kafkasim::sim::fixes {

std::span<const Fix> producer_fixes() {
  using enum Cause;
  static constexpr Fix kFixes[] = {
      // Requests that the broker rejects
      Fix{{retry_backoff}, lower(of::producer, "config.retry.backoff.ms", "100")},
      Fix{{repeated_rejections}, set(of::producer, "config.max.in.flight.requests.per.connection", "1")},
      Fix{{repeated_rejections}, set(of::topic, "config.unclean.leader.election.enable", "false")},
      Fix{{batch_too_large}, lower(of::producer, "config.batch.size", "16384")},
      Fix{{transaction_timeout_too_large}, lower(of::producer, "config.transaction.timeout.ms", "60000")},
      Fix{{transactional_id_expired}, raise(of::cluster, "config.transactional.id.expiration.ms", "604800000")},
      // With acks=0 the broker sends no response, so the application does not learn that an ACL denies its records.
      Fix{{acl_denied_without_response}, set(of::producer, "config.acks", "all")}.weakens("cost.acl-reported"),

      // Timeouts, retries, full buffers and large records
      Fix{{delivery_timeout_too_short, given_up_and_sent_again, reported_failed_yet_stored},
          raise(of::producer, "config.delivery.timeout.ms", "120000")},
      Fix{{min_isr_not_met, delivery_timeout_too_short}, raise(of::producer, "config.delivery.timeout.ms", "300000")},
      Fix{{no_retries, delivery_timeout_too_short, min_isr_not_met, buffer_full, record_too_large},
          raise(of::producer, "config.retries", "2147483647")},
      Fix{{retries_used_by_refusals}, raise(of::producer, "config.retries", "200")},
      Fix{{retries_used_by_refusals}, raise(of::producer, "config.retries", "60")}.with(
          raise(of::producer, "config.retry.backoff.ms", "1000")),
      Fix{{delivery_timeout_too_short, min_isr_not_met},
          raise(of::producer, "config.request.timeout.ms", "120000").only_if(when::lacks_delivery_timeout)},
      // KIP-91: delivery.timeout.ms replaces request.timeout.ms as the limit for a batch that waits to be sent.
      Fix{{delivery_timeout_too_short}, set(of::scenario, "kafka", "2.1").only_if(when::lacks_delivery_timeout)},
      Fix{{thin_link, full_links, quota_exceeded}, set(of::producer, "config.compression.type", "lz4")}.with(
          raise(of::producer, "config.linger.ms", "20")),
      Fix{{slow_on_the_way}, kCompression},
      Fix{{buffer_full}, raise(of::producer, "config.buffer.memory", "33554432")},
      Fix{{buffer_full, topic_missing}, raise(of::producer, "config.max.block.ms", "60000")},
      Fix{{buffer_full, topic_missing}, raise(of::producer, "config.buffer.memory", "268435456")},
      Fix{{too_large_after_recompression, recompression_time}, set(of::topic, "config.compression.type", "producer")},
      Fix{{too_large_after_recompression}, raise(of::topic, "config.max.message.bytes", "10485760")},
      Fix{{compression_time}, set(of::producer, "config.compression.type", "lz4")},
      Fix{{compression_time}, set(of::producer, "config.compression.type", "none")},
      Fix{{record_too_large}, set(of::producer, "config.compression.type", "lz4")},
      Fix{{record_too_large}, raise(of::topic, "config.max.message.bytes", "1048588")},
      Fix{{record_too_large}, raise(of::producer, "config.max.request.size", "5242880")},
      Fix{{record_too_large}, raise(of::topic, "config.max.message.bytes", "10485760")},
      Fix{{record_too_large}, raise(of::producer, "config.max.request.size", "10485760")}.with(
          raise(of::topic, "config.max.message.bytes", "10485760")),

      // The queue and the batches of librdkafka, and retries that reorder or duplicate records
      Fix{{queue_full}, raise(of::producer, "config.queue.buffering.max.messages", "10000000")}.with(
          raise(of::producer, "config.delivery.timeout.ms", "120000")),
      Fix{{queue_full}, raise(of::producer, "config.queue.buffering.max.kbytes", "1048576")},
      Fix{{queue_full}, set(of::producer, "on.queue.full", "wait")},
      Fix{{topic_missing}, raise(of::producer, "config.topic.metadata.propagation.max.ms", "300000")},
      Fix{{batch_not_split},
          lower(of::producer, "config.batch.size", to::largest_batch_of_topic).only_if(when::has_topic)},
      Fix{{batch_not_split}, raise(of::topic, "config.max.message.bytes", "1048588")},
      Fix{{retry_overtaken}, set(of::producer, "config.enable.idempotence", "true")},
      Fix{{retry_after_lost_answer, several_in_flight_without_idempotence, retry_overtaken},
          set(of::producer, "config.enable.idempotence", "true")}
          .with(set(of::producer, "config.acks", "all")),
      Fix{{retry_after_lost_answer, several_in_flight_without_idempotence, retry_overtaken},
          set(of::producer, "config.enable.idempotence", "true")}
          .with(lower(of::producer, "config.max.in.flight.requests.per.connection", "5")),
      Fix{{retry_overtaken, acked_implicitly}, set(of::producer, "config.max.in.flight.requests.per.connection", "1")},
      Fix{{retry_overtaken}, set(of::producer, "config.retries", "0")},
      Fix{{fatal_producer_error}, set(of::topic, "config.unclean.leader.election.enable", "false")},
      Fix{{partitioners_differ}, set(of::producer, "config.partitioner", "murmur2_random")},

      // Unavailable clients, and records without the key that compaction needs
      Fix{{client_not_running, client_cut_off}, raise(of::producer, "config.delivery.timeout.ms", "120000")},
      Fix{{key_missing}, set(of::producer, "key", "sequence(1000)")},
      Fix{{key_missing}, set(of::topic, "config.cleanup.policy", "delete")},

      // Duplicates from the application or from retries, and the order across partitions
      Fix{{sent_again_while_pending}, set(of::producer, "resend.after", "null")},
      Fix{{sent_again_while_pending}, set(of::producer, "config.enable.idempotence", "true")},
      Fix{{sent_again_by_the_application, given_up_and_sent_again}, set(of::producer, "on.failure", "ignore")},
      Fix{{sent_again_by_the_application, given_up_and_sent_again},
          raise(of::producer, "config.retries", "2147483647")},
      Fix{{retry_after_lost_answer, several_in_flight_without_idempotence},
          set(of::producer, "config.enable.idempotence", "true")},
      Fix{{retry_after_lost_answer, reported_failed_yet_stored},
          raise(of::producer, "config.request.timeout.ms", "30000")}
          .with(kUsualDeliveryTimeout),
      Fix{{retry_after_lost_answer, several_in_flight_without_idempotence},
          set(of::producer, "config.max.in.flight.requests.per.connection", "1")},
      Fix{{retry_after_lost_answer, several_in_flight_without_idempotence, reported_failed_yet_stored},
          set(of::producer, "config.retries", "0")},
      Fix{{reported_failed_yet_stored},
          set(of::producer, "config.enable.idempotence", "true").only_if(when::lacks_delivery_timeout)},
      Fix{{order_only_within_a_partition}, set(of::producer, "key", "uniform(1000)").only_if(when::has_no_key)}.with(
          set(of::producer, "partition", "null").only_if(when::bypasses_partitioner)),
      Fix{{order_only_within_a_partition}, set(of::topic, "partitions", "1")},
      Fix{{order_only_within_a_partition, key_moved_by_new_partitions},
          lower(of::group, "config.max.poll.records", "1")},

      // One key in several partitions
      // For a value that is no number, lower() differs from set() in one point: an answer does not list the row as
      // "already set" if the scenario has the value.
      Fix{{order_only_within_a_partition, key_salted}, lower(of::producer, "config.partitioner.ignore.keys", "false")},
      Fix{{order_only_within_a_partition, key_salted},
          set(of::producer, "partition", "{ others: hash }").only_if(when::bypasses_partitioner)},
      Fix{{key_moved_by_new_partitions},
          set(of::topic, "partitions", to::final_partitions).only_if(when::gets_more_partitions)},

      // Consumers that reorder records, or that fail to process them
      Fix{{threads_without_order}, set(of::group, "workers.order", "key")},
      Fix{{tried_again_later}, set(of::group, "on.failure.then", "retry")},
      Fix{{given_up_by_the_application, ended_by_a_record},
          set(of::group, "on.failure.then", "retry").only_if(when::has_transient_failures)},
      Fix{{failing_record},
          set(of::group, "on.failure", kWithRetryTopic)
              .only_if(when::has_transient_failures, when::has_no_retry_topics)}
          .with(set(of::scenario, "topics", "{ retries: {}, dlt: {} }")),
      Fix{{failing_record, poll_interval_exceeded},
          set(of::group, "on.failure.keep.polling", "true").only_if(when::has_failing_records)},
  };
  return kFixes;
}

}  // namespace kafkasim::sim::fixes
