// Small scenarios, and the facts that the recorder must keep of them.
#include <algorithm>
#include <sstream>

#include "sim/record/recorder/fact_recorder.hpp"
#include "tests/sim/record/recorder/fact_lines.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::facts_test {
namespace {

struct FactCase {
  std::string name;
  std::string yaml;
  /// The first word is the kind of a line of fact_lines(). The line must have the other words too.
  std::vector<std::string> facts;
};

const std::string kTopic = "topics: { t: { assignment: [[1, 2, 3]] } }\n";
const std::string kTenRecords = "topics: { t: { preload: { records: 10 } } }\n";
const std::string kTraffic = kTopic + "producers: { p: { topic: t, rate: 10/s } }\n";
const std::string kTransactions = kTopic + "producers: { p: { topic: t, config: { transactional.id: a } } }\n";
const std::string kEarliest = "auto.offset.reset: earliest";
const std::string kConsumerProtocol = "group.protocol: consumer";
const std::string kPromptCleanup =
    "cluster: { config: { log.retention.check.interval.ms: 1000, log.cleaner.backoff.ms: 300 } }\n";

std::string consumers(const std::string& keys, const std::string& config = kEarliest) {
  return "consumers: { g: { topics: [t], " + keys + ", config: { " + config + " } } }\n";
}

std::string timeline(const std::string& entries) { return "timeline: [" + entries + "]\n"; }

const std::vector<FactCase> kFactCases = {
    // Groups.
    {"a member crashes and starts again",
     "duration: 30s\n" + kTraffic + consumers("commit: none", kEarliest + ", session.timeout.ms: 6000") +
         timeline("{ at: 10s, crash: g/1, for: 1s }"),
     {"member_joined subject=g/1", "member_session_expired subject=g/1 limit=6000ms impairment=crashed:g/1",
      "no_committed_offset by=g/1 partition=t-0", "rebalance was_empty=yes trigger=member_joined",
      "rebalance trigger=member_joined removed=member_session_expired", "start at=11000ms host=g/1",
      "position source=never_committed reset=earliest first=yes",
      "position source=never_committed redelivered=100 processed=100 previous=g/1 impairment=crashed:g/1",
      "action at=10000ms entry=0", "action entry=0 ended=yes"}},
    {"a slow member misses its poll interval",
     "duration: 20s\nsettle: 0s\n" + kTenRecords +
         consumers("commit: sync, process: 1s", kEarliest + ", max.poll.interval.ms: 5000"),
     {"poll_interval_exceeded subject=g/1 limit=5000ms activity=processing", "member_left subject=g/1",
      "rebalance trigger=member_left motive=poll_interval_exceeded",
      "failure source=call exception=CommitFailedException decision=poll_interval_exceeded rejection=member_left",
      "position redelivered=10 previous=g/1 stopped=poll_interval_exceeded"}},
    {"a frozen member continues after its removal",
     "duration: 40s\n" + kTraffic + consumers("members: 2", kEarliest + ", session.timeout.ms: 6000") +
         timeline("{ at: 14s, freeze: g/1, for: 15s }"),
     {"member_session_expired impairment=frozen:g/1", "rejoin_after_removal by=g/1",
      "rebalance trigger=member_joined motive=rejoin_after_removal",
      "position source=committed member=g/2 previous=g/1 stopped=member_session_expired",
      "stale_read member=g/1 removal=member_session_expired"}},
    {"a member sleeps through a rebalance",
     "duration: 25s\n" + kTenRecords + consumers("members: 1", kEarliest + ", max.poll.interval.ms: 5000") +
         timeline("{ at: 5s, hold: LeaveGroup request }, { at: 5s, sleep: g/1, for: 15s }, { at: 6s, join: g }"),
     {"member_rejoin_timed_out subject=g/1 limit=5000ms activity=between_polls",
      "rebalance trigger=member_joined removed=member_rejoin_timed_out"}},
    {"a new member waits five minutes",
     "duration: 320s\nsettle: 0s\n" + kTenRecords + consumers("members: 1", "max.poll.interval.ms: 600000") +
         timeline("{ at: 5s, sleep: g/1, for: 400s }, { at: 6s, join: g }"),
     {"member_join_timed_out subject=g/2"}},
    {"SyncGroup does not arrive",
     "duration: 10s\n" + kTenRecords + consumers("members: 1", "max.poll.interval.ms: 4000") +
         timeline("{ hold: SyncGroup request }"),
     {"member_sync_timed_out subject=g/1 impairment=messages_held:g/1"}},
    {"the assignment cannot be replicated",
     "duration: 12s\n" + kTenRecords + consumers("members: 1") + timeline("{ at: 2s, hold: Fetch request }"),
     {"rebalance trigger=member_joined", "assignment_not_stored"}},
    {"a second process has the same instance id",
     "duration: 20s\n" + kTraffic +
         consumers("members: { 1: {}, 2: { start: 10s } }",
                   kEarliest + ", group.instance.id: a, session.timeout.ms: 6000") +
         timeline("{ at: 13s, crash: g/2 }"),
     {"member_replaced subject=g/1 other=g/2", "position member=g/2 previous=g/1 stopped=member_replaced",
      "failure host=g/1 exception=FencedInstanceIdException rejection=member_replaced fatal=yes",
      "member_session_expired subject=g/2"}},
    {"the group is full",
     "duration: 10s\ncluster: { config: { group.max.size: 1 } }\n" + kTenRecords +
         consumers("members: { 1: {}, 2: { start: 5s } }"),
     {"member_rejected subject=g/2 limit=1", "failure host=g/2 rejection=member_rejected fatal=yes"}},
    {"the coordinator restarts with a lower group.max.size",
     "duration: 30s\n" + kTenRecords + consumers("members: 2") +
         timeline("{ at: 10s, restart: all brokers, config: { group.max.size: 1 } }"),
     {"group_too_large limit=1 observed=2", "rebalance trigger=group_too_large"}},
    {"a cooperative group grows",
     "duration: 15s\ntopics: { t: { partitions: 2 } }\n" +
         consumers("members: 1", "partition.assignment.strategy: cooperative-sticky") + timeline("{ at: 5s, join: g }"),
     {"rejoin_after_revoking by=g/1", "member_rejoined subject=g/1",
      "rebalance cooperative=yes trigger=member_rejoined motive=rejoin_after_revoking"}},
    {"topics and subscriptions change",
     "duration: 15s\ntopics: { t: {}, u: {} }\n"
     "producers: { p: { topic: t, rate: 10/s, config: { metadata.max.age.ms: 1000 } } }\n" +
         consumers("members: 1", "metadata.max.age.ms: 1000") +
         timeline("{ at: 6s, pause: g/1 }, { at: 7s, add_partitions: t, to: 2 }, { at: 12s, subscribe: g/1, to: [u] }"),
     {"rejoin_for_metadata by=g/1", "rejoin_for_subscription by=g/1", "rebalance motive=rejoin_for_metadata",
      "rebalance motive=rejoin_for_subscription", "paused_partition_revoked partition=t-0",
      "unpaused member=g/1 partition=t-0", "growth producer=p partitions=2"}},

    // The consumer rebalance protocol (KIP-848).
    {"a listener outlasts the rebalance timeout",
     "duration: 20s\ntopics: { t: { partitions: 2 } }\n" +
         consumers("members: { 1: { on.revoked: 8s } }", kConsumerProtocol + ", max.poll.interval.ms: 4000") +
         timeline("{ at: 6s, join: g }"),
     {"member_revocation_timed_out subject=g/1 limit=4000ms"}},
    {"the coordinator sees new partitions, a new subscription and a pattern",
     "duration: 30s\ntopics: { t: {}, u: {} }\n"
     "consumers:\n"
     "  g: { topics: [t], config: { group.protocol: consumer } }\n"
     "  h: { pattern: 'u.*', config: { group.protocol: consumer } }\n" +
         timeline("{ at: 7s, add_partitions: t, to: 2 }, { at: 17s, subscribe: g/1, to: [u] }"),
     {"topic_metadata_changed", "member_subscription_changed subject=g/1", "pattern_resolved"}},
    {"a static member keeps its instance id until it leaves",
     "duration: 15s\n" + kTenRecords +
         consumers("members: { 1: {}, 2: { start: 5s } }", kConsumerProtocol + ", group.instance.id: a") +
         timeline("{ at: 10s, shutdown: g/1 }"),
     {"instance_id_unreleased subject=g/2 other=g/1", "static_member_left subject=g/1 impairment=shut_down:g/1"}},
    {"the coordinator loses the latest member epoch",
     "duration: 40s\n"
     "cluster: { config: { offsets.topic.num.partitions: 1 } }\n"
     "topics:\n  t: { assignment: [[3]] }\n"
     "  __consumer_offsets: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true } }\n" +
         consumers("members: 1", kConsumerProtocol) +
         timeline("{ at: 7s, shutdown: broker 2 }, { add_partitions: t, to: 2 }, "
                  "{ at: 18s, shutdown: broker 1 }, { start: broker 2 }"),
     {"member_fenced subject=g/1 limit=2 observed=3"}},
    {"a group is upgraded and downgraded",
     "duration: 20s\n" + kTenRecords + consumers("members: 2") +
         timeline("{ at: 8s, join: g, config: { group.protocol: consumer } }, { at: 15s, leave: g/3 }"),
     {"group_upgraded subject=g/3 observed=2", "group_downgraded observed=2"}},
    {"the migration policy forbids an upgrade",
     "duration: 10s\ncluster: { config: { group.consumer.migration.policy: disabled } }\n" + kTenRecords +
         consumers("members: 1") + timeline("{ at: 6s, join: g, config: { group.protocol: consumer } }"),
     {"migration_refused subject=g/2 error=GROUP_ID_NOT_FOUND"}},
    {"an upgrade starts during the first rebalance",
     "duration: 10s\n" + kTenRecords + consumers("start: 0s") +
         timeline("{ at: 1s, join: g, config: { group.protocol: consumer } }"),
     {"upgrade_failed subject=g/2 error=UNKNOWN_SERVER_ERROR"}},

    // Positions.
    {"a commit moves the offset back",
     "duration: 15s\n" + kTenRecords + consumers("commit: sync") +
         timeline("{ at: 5s, commit: g/1, offsets: { t-0: 4 } }, { restart: g/1 }"),
     {"committed_offset_lowered subject=g/1 limit=10 observed=4",
      "position source=lowered_commit to=4 redelivered=6 impairment=shut_down:g/1"}},
    {"an admin client resets the offsets",
     "duration: 10s\n" + kTenRecords + consumers("start: 2s") +
         timeline("{ at: 1s, reset_offsets: g, offsets: { t-0: 7 } }"),
     {"position source=admin_reset to=7 first=yes skipped=7 backlog=3"}},
    {"the timeline polls and seeks",
     kTopic + "producers: { p: { topic: t } }\n" + consumers("process: manual") +
         timeline("{ send: p, values: [a, b] }, { poll: g/1, timeout: 10s }, { seek: g/1, to: beginning }, "
                  "{ poll: g/1, timeout: 1s }"),
     {"poll entry=1 records=2 value=a value=b", "position source=seek reset=none to=0 redelivered=2"}},
    {"the application seeks back to a failed record",
     "duration: 10s\n" + kTenRecords +
         consumers("on.failure: { fail.offsets: { t-0: 4 }, then: skip, retries: 2, backoff: 1s, keep.polling: true }"),
     {"position source=seek_after_failure to=4 redelivered=12"}},
    {"the application keeps its own offsets",
     "duration: 15s\n" + kTenRecords +
         consumers("commit: none, deduplicate: offset, process: 1s", kEarliest + ", group.instance.id: a") +
         timeline("{ at: 8s, crash: g/1, for: 1s }"),
     {"position source=own_offsets previous=g/1"}},
    {"an unclean election truncates the log below the position",
     "duration: 45s\ncluster: { config: { replica.lag.time.max.ms: 2000 } }\n"
     "topics: { t: { assignment: [[1, 2]], config: { unclean.leader.election.enable: true } } }\n"
     "producers: { p: { topic: t, rate: 10/s } }\n" +
         consumers("members: 1") +
         timeline("{ at: 5s, cut: broker 2, from: broker 1, for: 15s }, { at: 15s, crash: broker 1, for: 15s }"),
     {"follower_lagged by=broker1 subject=broker2 partition=t-0 limit=2000ms impairment=partitioned:broker2",
      "isr_altered subject=broker1", "change partition=t-0 isr=1 decision=follower_lagged",
      "change partition=t-0 leader=2 unclean=yes decision=broker_session_expired",
      "acks broker=broker1 acks=-1 isr=1 min_isr=1", "term partition=t-0 broker=broker2 log_end=50",
      "loss kind=truncated partition=t-0 broker=broker1 from=50 leader=2", "truncation_detected by=g/1",
      "position source=truncation to=50"}},
    {"retention deletes records while the group is down",
     "duration: 25s\n" + kPromptCleanup + "topics: { t: { config: { retention.ms: 3000, segment.ms: 1000 } } }\n" +
         "producers: { p: { topic: t, rate: 10/s } }\n" + consumers("commit: sync") +
         timeline("{ at: 5s, shutdown: g/1, for: 10s }"),
     {"rolled_by_age limit=1000ms", "deleted_by_age limit=3000ms", "offset_out_of_range by=g/1",
      "deletion from=0 to=11 decision=deleted_by_age roll=rolled_by_age p=11", "deletion unread=11",
      "position source=out_of_range reset=earliest decision=offset_out_of_range"}},
    {"the offsets expire",
     "duration: 90s\ncluster: { config: { offsets.retention.minutes: 1, offsets.retention.check.interval.ms: 1000 } "
     "}\n" +
         kTenRecords + consumers("commit: sync") + timeline("{ at: 5s, shutdown: g/1, for: 70s }"),
     {"offsets_expired partition=t-0", "position source=offsets_expired redelivered=10 decision=offsets_expired"}},
    {"the member takes a new group id",
     "duration: 15s\n" + kTenRecords + consumers("commit: sync, group: random") + timeline("{ at: 5s, restart: g/1 }"),
     {"position source=new_group_id redelivered=10"}},
    {"refused connections use the retries",
     "duration: 5s\n" + kTopic +
         "producers: { p: { topic: t, rate: 5/s, on.refused: use_retry, config: { retries: 1 } } }\n" +
         timeline("{ at: 2s, crash: leader of t-0 }"),
     {"retries_refused subject=p"}},
    {"sarama reaches no broker",
     "duration: 12s\n" + kTopic +
         "producers: { p: { topic: t, rate: 5/s, on.refused: use_retry, config: { retries: 100 } } }\n" +
         timeline("{ at: 2s, crash: all brokers }"),
     {"no_broker_reachable subject=p", "circuit_breaker_open subject=p"}},
    {"sarama finds no leader",
     "duration: 20s\ntopics: { t: { assignment: [[1]] } }\n"
     "producers: { p: { topic: t, rate: 5/s, key: uniform(4), on.refused: use_retry, config: { retries: 1000 } } }\n" +
         timeline("{ at: 2s, crash: broker 1 }"),
     {"no_leader_found subject=p"}},
    {"the group is deleted",
     "duration: 15s\n" + kTenRecords + consumers("commit: sync") +
         timeline("{ at: 5s, shutdown: g/1 }, { delete_group: g }, { start: g/1 }"),
     {"offsets_deleted subject=operator", "position source=offsets_deleted redelivered=10"}},
    {"the only replica of the offsets loses power",
     "duration: 35s\ncluster: { brokers: 1, config: { offsets.topic.replication.factor: 1 } }\n"
     "topics: { t: { assignment: [[1]], preload: { records: 10 } } }\n" +
         consumers("commit: sync") +
         timeline("{ at: 5s, shutdown: g/1, for: 20s }, { at: 7s, power_loss: broker 1, for: 1s }"),
     {"loss kind=power_lost broker=broker1 impairment=power_lost:broker1", "registration broker=broker1 limit=9000ms",
      "broker_restarted impairment=power_lost:broker1", "position source=offsets_lost redelivered=10"}},

    // Producers.
    {"too few replicas are in sync",
     "duration: 25s\ntopics: { t: { assignment: [[1, 2]], config: { min.insync.replicas: 2 } } }\n"
     "producers:\n"
     "  p: { topic: t, rate: 1/s, start: 2s, config: { delivery.timeout.ms: 3000, request.timeout.ms: 1000 } }\n"
     "  q: { topic: t, rate: 1/s, start: 2s, config: { retries: 1 } }\n" +
         timeline("{ at: 0s, shutdown: broker 2 }, { at: 15s, alter_config: t, set: { min.insync.replicas: 1 } }"),
     {"broker_shutting_down impairment=shut_down:broker2", "not_enough_replicas subject=p limit=2 observed=1",
      "batch_expired by=p limit=3000ms", "retries_exhausted by=q limit=1",
      "failure source=retried host=p answer=NOT_ENOUGH_REPLICAS rejection=not_enough_replicas",
      "failure source=batch host=p answer=NOT_ENOUGH_REPLICAS decision=batch_expired rejection=not_enough_replicas",
      "failure source=batch host=q decision=retries_exhausted", "min_isr_changed", "traffic_end repaired=broker2",
      "broker_registered subject=broker2", "broker_unfenced subject=broker2"}},
    {"a batch expires in the queue before Kafka 2.1",
     "duration: 25s\nrules: { delivery_timeout: false }\ntopics: { t: { assignment: [[1]] } }\n"
     "producers:\n  p: { topic: t, rate: 1/s, config: { request.timeout.ms: 2000 } }\n" +
         timeline("{ at: 2500ms, crash: broker 1, for: 10s }"),
     {"batch_expired_in_queue by=p limit=2000ms"}},
    {"records are too large",
     "topics: { t: { config: { max.message.bytes: 1000 } }, u: { config: { internal.segment.bytes: 1000 } } }\n"
     "producers:\n"
     "  p: { topic: t, value.size: 600B }\n"
     "  q: { topic: t, value.size: 2MB }\n"
     "  r: { topic: t, value.size: 50KB, config: { buffer.memory: 20000 } }\n"
     "  s: { topic: u, value.size: 2KB }\n" +
         timeline("{ send: p, records: 2 }, { send: q, records: 1 }, { send: r, records: 1 }, { send: s, records: 1 }"),
     {"batch_too_large subject=p limit=1000", "batch_split by=p",
      "failure source=retried answer=MESSAGE_TOO_LARGE decision=batch_split rejection=batch_too_large",
      "request_too_large by=q", "failure source=send host=q decision=request_too_large", "larger_than_buffer by=r",
      "larger_than_segment subject=s", "failure source=batch host=s rejection=larger_than_segment"}},
    {"a batch is too large after the leader has decompressed it",
     "topics: { t: { config: { max.message.bytes: 3000, compression.type: uncompressed } } }\n"
     "producers:\n  p: { topic: t, value.size: 5KB, config: { compression.type: zstd } }\n" +
         timeline("{ send: p, records: 1 }"),
     {"recompressed_too_large subject=p limit=3000"}},
    {"records are invalid",
     "topics: { t: { config: { message.timestamp.before.max.ms: 1000 } }, u: { config: { cleanup.policy: compact } } "
     "}\n"
     "producers: { p: { topic: t, timestamps: -1h }, q: { topic: t, timestamps: +2h }, r: { topic: u } }\n" +
         timeline("{ send: p, records: 1 }, { send: q, records: 1 }, { send: r, records: 1 }"),
     {"timestamp_too_old subject=p limit=1000ms", "timestamp_too_new subject=q", "key_missing subject=r",
      "failure host=r answer=INVALID_RECORD rejection=key_missing"}},
    {"send() blocks, and the producer crashes",
     "duration: 8s\n" + kTopic +
         "producers:\n"
         "  p: { topic: t, rate: 10/s, value.size: 10KB, config: { buffer.memory: 50000, max.block.ms: 500 } }\n"
         "  q: { topic: t, rate: 1/s, start: 3s, config: { max.block.ms: 500 } }\n" +
         timeline("{ at: 2s, isolate: clients }, { at: 6s, crash: p }"),
     {"buffer_timed_out by=p limit=500ms", "metadata_timed_out by=q",
      "failure source=send host=p decision=buffer_timed_out", "failure source=buffer host=p impairment=crashed:p"}},
    {"a response is lost",
     "duration: 3s\n" + kTraffic + timeline("{ at: 1s, drop: Produce response, to: p, count: 1 }"),
     {"disconnect client=p broker=broker1 impairment=messages_dropped:p", "deduplicated producer=p records=1",
      "trail attempts=2 appends=1 error=NETWORK_EXCEPTION impairment=messages_dropped:p"}},
    {"a request is overtaken",
     "duration: 3s\n" + kTraffic + timeline("{ at: 1s, hold: Produce request, from: p, count: 1, for: 500ms }"),
     {"sequence_out_of_order subject=p limit=10 observed=11"}},
    {"a deposed leader acknowledges",
     "duration: 25s\n" + kTopic +
         "producers: { p: { topic: t, rate: 10/s, config: { acks: 1 } }, q: { topic: t, rate: 10/s, config: { acks: 0 "
         "} } }\n" +
         timeline("{ at: 2s, partition: [[broker 1, p], [others]], for: 15s }"),
     {"broker_session_expired subject=broker1 limit=9000ms", "fenced broker=broker1 decision=broker_session_expired",
      "acks producer=p broker=broker1 acks=1 isr=3 stale=yes", "loss kind=truncated broker=broker1 leader=2",
      "trail producer=p attempts=1 appends=1"}},
    {"a broker crashes under acks=0",
     "duration: 5s\n" + kTopic + "producers: { p: { topic: t, rate: 1000/s, config: { acks: 0 } } }\n" +
         timeline("{ at: 2s, crash: broker 1 }, { at: 3s, lose_data: broker 1, all: true }"),
     {"trail appends=0 impairment=crashed:broker1", "trail appends=1",
      "loss kind=data_lost broker=broker1 from=0 impairment=data_lost:broker1"}},

    // librdkafka.
    {"a librdkafka consumer cannot reach its coordinator",
     "duration: 20s\n" + kTenRecords + consumers("client: librdkafka", "session.timeout.ms: 6000") +
         timeline("{ at: 8s, isolate: g/1, for: 10s }"),
     {"client_session_expired by=g/1 limit=6000ms impairment=partitioned:g/1"}},
    {"the queue of a librdkafka producer fills",
     "duration: 6s\n" + kTopic +
         "producers:\n"
         "  p: { topic: t, client: librdkafka, rate: 10/s, on.queue.full: fail,\n"
         "       config: { queue.buffering.max.messages: 5, message.timeout.ms: 2000 } }\n"
         "  q: { topic: t, client: librdkafka, rate: 10/s, on.queue.full: fail, value.size: 1KB,\n"
         "       config: { queue.buffering.max.kbytes: 4 } }\n" +
         timeline("{ at: 1s, isolate: clients }"),
     {"queue_full by=p limit=5", "queue_bytes_full by=q limit=4", "message_timed_out by=p limit=2000ms",
      "failure host=p decision=queue_full", "failure host=p decision=message_timed_out"}},
    {"librdkafka fails large records and records for a missing topic",
     "duration: 5s\ntopics: { t: { config: { max.message.bytes: 1000 } } }\n"
     "producers:\n"
     "  p: { topic: t, client: librdkafka, value.size: 600B }\n"
     "  q: { topic: t, client: librdkafka, value.size: 2MB }\n"
     "  r: { topic: u, client: librdkafka, rate: 1/s, config: { topic.metadata.propagation.max.ms: 1000 } }\n" +
         timeline("{ at: 1s, send: p, records: 2 }, { send: q, records: 1 }, { at: 4s, create_topic: u }"),
     {"batch_not_split by=p observed=2", "message_too_large by=q limit=1000000", "topic_not_found by=r limit=1000ms",
      "failure host=q decision=message_too_large"}},
    {"librdkafka fails the records that follow a fatal or an abortable error",
     "duration: 8s\ntopics: { t: {}, u: { config: { max.message.bytes: 1000 } } }\n"
     "producers:\n"
     "  p: { topic: t, client: librdkafka, config: { transactional.id: a } }\n"
     "  q: { topic: u, client: librdkafka, value.size: 2KB, config: { transactional.id: b } }\n" +
         timeline("{ at: 2s, begin: p }, { send: p, records: 1 }, { fence: p }, { send: p, records: 1 }, "
                  "{ send: p, records: 1 }, { begin: q }, { send: q, records: 1 }, { send: q, records: 1 }"),
     {"producer_failed by=p", "transaction_failed by=q error=MESSAGE_TOO_LARGE"}},

    // Logs.
    {"retention by size, and DeleteRecords",
     "duration: 6s\n" + kPromptCleanup +
         "topics: { t: { config: { retention.bytes: 2000, internal.segment.bytes: 1000 } }, u: { preload: { records: "
         "10 } } }\n"
         "producers: { p: { topic: t, rate: 10/s } }\n" +
         timeline("{ at: 1s, delete_records: u-0, before: 4 }"),
     {"deleted_by_size limit=2000", "deletion partition=t-0 decision=deleted_by_size", "deleted_by_request",
      "deletion partition=u-0 from=0 to=4 decision=deleted_by_request"}},
    {"a broker's clock is ahead",
     "duration: 4s\n" + kPromptCleanup + "topics: { t: { assignment: [[1]], config: { retention.ms: 60000 } } }\n" +
         "producers: { p: { topic: t, rate: 10/s, count: 10 } }\n" + timeline("{ at: 2s, clock: broker 1, by: +5min }"),
     {"deletion to=10 decision=deleted_by_age impairment=wrong_clock:broker1"}},
    {"compaction",
     "duration: 10s\n" + kPromptCleanup +
         "topics: { t: { config: { cleanup.policy: compact, max.compaction.lag.ms: 500, delete.retention.ms: 100 } } "
         "}\n"
         "producers: { p: { topic: t, config: { transactional.id: a } } }\n" +
         timeline("{ send: p, batches: [[[a, v], [a, null]]], transaction: commit }, "
                  "{ send: p, batches: [[[b, v]]], transaction: abort }, "
                  "{ at: 3s, send: p, batches: [[[c, v]]], transaction: commit }, "
                  "{ at: 6s, send: p, batches: [[[c, w]]], transaction: commit }"),
     {"rolled_by_compaction_lag", "compacted_superseded observed=1", "compacted_aborted observed=1",
      "compacted_tombstones observed=1", "compaction superseded=1 aborted=1 tombstones=1 p=3",
      "uncleaned reason=active_segment compaction=yes records=1", "abort by=producer transactions=1 records=1"}},
    {"a topic with records without keys becomes compacted",
     "duration: 6s\n" + kPromptCleanup + "topics: { t: { config: { segment.ms: 500 } } }\n" +
         "producers: { p: { topic: t, rate: 1/s, count: 2 } }\n" +
         timeline("{ at: 3s, alter_config: t, set: { cleanup.policy: compact } }"),
     {"compacted_keyless observed=1", "compaction keyless=1"}},
    {"old records stay in the active segment",
     "duration: 10s\nsettle: 0s\n" + kPromptCleanup + "topics: { t: { config: { retention.ms: 5000 } } }\n" +
         "producers: { p: { topic: t, rate: 10/s } }\n",
     {"uncleaned reason=active_segment records=50"}},

    // The controller.
    {"elections",
     "duration: 40s\ncluster: { config: { leader.imbalance.check.interval.seconds: 5, "
     "unclean.leader.election.interval.ms: 1000 } }\n"
     "topics: { t: { assignment: [[1, 2]] } }\n" +
         timeline("{ at: 0s, restart: broker 1 }, { at: 20s, shutdown: broker 2 }, { shutdown: [broker 1] }, { start: "
                  "broker 2 }, "
                  "{ at: 35s, alter_config: t, set: { unclean.leader.election.enable: true } }"),
     {"preferred_election", "change partition=t-0 leader=1 decision=preferred_election", "unclean_election_enabled",
      "change partition=t-0 leader=2 unclean=yes decision=unclean_election_enabled"}},
    {"reassignments",
     "duration: 10s\ncluster: { brokers: 4 }\ntopics: { t: { assignment: [[1, 2]], preload: { records: 10 } } }\n" +
         timeline("{ reassign: t-0, to: [3, 1] }, { at: 3s, elect: t }, { freeze: broker 4 }, "
                  "{ reassign: t-0, to: [3, 4] }, { reassign: t-0, cancel: true }"),
     {"reassignment_started partition=t-0", "reassignment_completed", "reassignment_cancelled", "requested_election",
      "change decision=isr_altered decision=reassignment_completed", "loss kind=replica_deleted broker=broker2 to=10"}},
    {"upgrade",
     "duration: 50s\ncluster: { features: { metadata.version: 4.2 } }\ntopics: { t: {} }\n" +
         timeline("{ finalize: 4.3 }, { restart: [controller, all brokers], version: 4.3, one_by_one: true }, "
                  "{ at: 30s, finalize: 4.3 }, { finalize: 4.2 }, { restart: broker 3, version: 4.2 }, "
                  "{ at: 44s, restart: controller, version: 4.2 }"),
     {"upgrade_rejected", "metadata_version_finalized", "downgrade_rejected", "broker_too_old", "controller_too_old"}},
    {"operations",
     "duration: 20s\ncluster: { brokers: 4 }\n"
     "topics: { t: { assignment: [[1]], preload: { records: 90, value.size: 100KB } } }\n"
     "consumers: { g: { topics: [t], config: { auto.commit.interval.ms: 100 } } }\n" +
         timeline("{ reassign: t-0, to: [1, 2], throttle: 100KB/s }, { at: 3s, reassign: t-0, to: [1, 2, 3], throttle: "
                  "10KB/s }, "
                  "{ at: 10s, delete_topic: t }, { remove_broker: 4 }"),
     {"follower_throttled partition=t-0", "leader_throttled partition=t-0", "topic_deleted",
      "deleted_topic_offsets_removed", "topic_created_automatically", "broker_unregistered"}},
    {"a log directory fails",
     "duration: 10s\ncluster: { disk: { dirs: 2 } }\ntopics: { t: { assignment: [[1, 2], [1, 2]] } }\n" +
         timeline("{ at: 2s, fail_disk: broker 1, dir: 2 }"),
     {"log_dir_offline impairment=disk_failed:broker1", "change partition=t-1 leader=2 decision=log_dir_offline"}},
    {"a heartbeat from the start of a broker arrives late",
     "duration: 30s\n" + kTopic +
         timeline(
             "{ at: 0s, shutdown: broker 1 }, { hold: BrokerHeartbeat request, from: broker 1, count: 1, for: 20s }, "
             "{ start: broker 1 }"),
     {"broker_asked_for_fencing subject=broker1"}},

    // Transactions.
    {"a transaction times out",
     "cluster: { config: { transaction.abort.timed.out.transaction.cleanup.interval.ms: 1000 } }\n" + kTopic +
         "producers: { p: { topic: t, config: { transactional.id: a, transaction.timeout.ms: 2000 } } }\n" +
         timeline("{ begin: p }, { send: p, records: 3 }, { wait: 5s }, { commit: p }"),
     {"transaction_timed_out subject=p limit=2000ms", "abort by=timeout records=3 timeout=2000ms", "fencing by=timeout",
      "failure source=call call=commit_transaction rejection=transaction_timed_out"}},
    {"a second producer takes the transactional id",
     kTopic +
         "producers:\n  p: { topic: t, config: { transactional.id: a } }\n"
         "  q: { topic: t, start: 3s, config: { transactional.id: a } }\n" +
         timeline("{ send: p, records: 1, transaction: commit }, { at: 5s, send: p, records: 1, transaction: commit }"),
     {"producer_replaced subject=p other=q", "fencing producer=p by=successor successor=q",
      "transaction_not_verified subject=p error=INVALID_PRODUCER_EPOCH",
      "failure source=batch rejection=producer_replaced"}},
    {"an admin client ends transactions",
     kTransactions + timeline("{ begin: p }, { send: p, records: 2 }, { abort_transaction: t-0 }, { fence: p }"),
     {"abort by=admin_marker records=2", "abort by=admin_fence", "fencing by=admin"}},
    {"the transactional id expires",
     "cluster: { config: { transactional.id.expiration.ms: 2000, "
     "transaction.remove.expired.transaction.cleanup.interval.ms: 1000 } }\n" +
         kTransactions + consumers("commit: sync.record") +
         timeline("{ send: p, records: 1, transaction: commit }, { at: 8s, send: p, records: 1, transaction: commit }"),
     {"transactional_id_expired subject=p", "failure rejection=transactional_id_expired",
      "offsets high_watermark=2 committed=1 markers=1"}},
    {"the transaction timeout is too large",
     "duration: 3s\n" + kTopic +
         "producers: { p: { topic: t, rate: 1/s, transaction: { every: 1s }, config: { transactional.id: a, "
         "transaction.timeout.ms: 1000000 } } }\n",
     {"transaction_timeout_too_large subject=p limit=900000ms",
      "failure call=init_transactions rejection=transaction_timeout_too_large fatal=yes"}},
};

bool describes(const std::string& fact, const std::string& line) {
  std::istringstream words{fact};
  std::string word;
  words >> word;
  if (!(line + " ").starts_with(word + " ")) return false;
  while (words >> word)
    if (!(line + " ").contains(" " + word + " ")) return false;
  return true;
}

bool some_case_has(const std::string& words) {
  return std::ranges::any_of(kFactCases, [&](const FactCase& row) {
    return std::ranges::any_of(row.facts, [&](const std::string& line) { return describes(words, line); });
  });
}

TEST_CASE("a run records the reasons for what happened", "[record][soak]") {
  const FactCase row = GENERATE(from_range(kFactCases));
  INFO(row.name);
  Simulation simulation{testing::load_text("name: facts\n" + row.yaml).front()};
  FactRecorder recorder{simulation.world()};
  simulation.observe(&recorder);
  simulation.run();
  const std::vector<std::string> lines =
      testing::fact_lines(recorder.finish(simulation.world()), simulation.view().names());
  for (const std::string& fact : row.facts) {
    if (std::ranges::any_of(lines, [&](const std::string& line) { return describes(fact, line); })) continue;
    std::string recorded;
    for (const std::string& line : lines)
      if (describes(fact.substr(0, fact.find(' ')), line)) recorded += "\n  " + line;
    FAIL_CHECK("missing: " << fact << recorded);
  }
}

TEST_CASE("the cases cover each decision and each source of a position", "[record]") {
  for (int number = 1; number < static_cast<int>(Decision::count); ++number) {
    const std::string decision{name(static_cast<Decision>(number))};
    INFO(decision);
    CHECK(some_case_has(decision));
  }
  for (const std::string source :
       {"committed", "lowered_commit", "admin_reset", "seek", "seek_after_failure", "own_offsets", "truncation",
        "out_of_range", "never_committed", "offsets_expired", "offsets_deleted", "offsets_lost", "new_group_id"}) {
    INFO(source);
    CHECK(some_case_has("position source=" + source));
  }
}

}  // namespace
}  // namespace kafkasim::sim::facts_test
