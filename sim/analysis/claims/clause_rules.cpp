#include "sim/analysis/claims/clause_rules.hpp"

#include <map>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {
namespace {

// The predicates, each as NAME or NAME:OPERAND, and the ids of the clauses that must satisfy all of them. An id also
// stands for its variants, and one that ends in '*' for all ids with that prefix. The longest match counts.
constexpr std::pair<std::string_view, std::string_view> kClauseRules[] = {
    // Faults and decisions.
    {"fault:crashed", "impairment.crashed"},
    {"fault:power_lost", "impairment.power-lost"},
    {"fault:shut_down", "impairment.shut-down"},
    {"fault:halted", "impairment.halted"},
    {"fault:exited", "impairment.exited"},
    {"fault:frozen", "impairment.frozen"},
    {"fault:partitioned on_the_way", "impairment.partitioned"},
    {"fault:messages_held", "impairment.messages-held"},
    {"fault:messages_dropped", "impairment.messages-dropped"},
    {"fault:slow_link", "impairment.slow-link"},
    {"fault:lossy_link", "impairment.lossy-link"},
    {"fault:narrow_link", "impairment.narrow-link"},
    {"fault:slow_disk", "impairment.slow-disk"},
    {"fault:disk_full", "impairment.disk-full"},
    {"fault:disk_failed", "impairment.disk-failed"},
    {"fault:data_lost", "impairment.data-lost"},
    {"fault:slow_processing", "impairment.slow-processing"},
    {"fault:sleeping", "impairment.sleeping"},
    {"fault:wrong_clock", "impairment.wrong-clock"},
    {"fault:log_damaged", "impairment.log-damaged"},
    {"fault", "impairment.restart-failed impairment.failed-over"},
    {"decided", "decision.*"},
    {"group", "decision.activity"},
    {"decided:poll_interval_exceeded", "story.late-poller-rejoins reason.no-leave"},
    {"decided:client_session_expired", "reason.new-member-id"},

    // Partitions and replicas.
    {"leads:host in_condition:host", "wait.failover"},
    {"leads:broker", "reason.offline-not-reported reason.coordinator"},
    {"no_leader", "wait.no_leader reason.no-coordinator"},
    {"does_not_lead:peer alive:host", "wait.stale_leader wait.former-leader-request"},
    {"isr_size:observed", "wait.min_isr"},
    {"in_isr:peer in_condition:peer", "wait.follower"},
    {"outside_isr:peer", "wait.removed-follower"},
    {"in_condition:peer", "wait.unreachable"},
    {"fault:partitioned", "wait.unreachable-leader"},
    {"in_isr:broker", "reason.coordinator-follower"},
    {"replica:peer", "wait.joining-follower wait.follower_high_watermark"},
    {"outside_isr:broker", "reason.recently-caught-up"},
    {"replica:host", "wait.damaged_log"},
    {"one_replica", "reason.one-replica"},
    {"missing", "wait.topic_missing"},
    {"reassigning",
     "reason.reassignment reason.copies-the-log reason.new-replica-* reason.old-replica-needed "
     "reason.no-batch-to-fetch reason.in-sync-traffic"},
    {"changed",
     "reason.leader-changed position.new-partition reason.partitions-added loss.joined-without loss.replicas-removed "
     "loss.last-in-sync"},
    {"had_fault",
     "reason.not-rejoined wait.isr_change wait.isr-expansion wait.isr-write reason.all-replicas-down "
     "reason.not-reassigned reason.healed reason.controller-unavailable reason.leave-not-stored wait.retransmission "
     "wait.dead_connection wait.former_controller wait.no_session wait.no-broker-session wait.fresh_session"},
    {"elected", "reason.session-restarted"},
    {"no_controller",
     "wait.no_majority wait.controller_election wait.zookeeper_down wait.controller_session wait.controller_loading"},
    {"uses:voters", "reason.split-votes"},

    // A host that waits or works has a process.
    {"alive:host",
     "wait.metadata wait.topic-metadata wait.producer_id wait.in_flight_limit wait.retry_backoff wait.coordinator "
     "wait.controller wait.starting wait.previous_session wait.loading_logs wait.applying_metadata wait.fetch_backoff "
     "wait.reconnect_backoff wait.network wait.bandwidth wait.disk wait.cold_read wait.encrypting wait.copying "
     "wait.paused wait.positioning wait.reconciliation wait.member_heartbeat reason.request reason.not-joined"},
    {"alive:host in_condition:host", "wait.stopped-client wait.own-revocation"},
    {"fault:shut_down", "wait.closing-client"},
    {"running:host",
     "wait.processing wait.retrying_record wait.between_polls wait.no-poll wait.committing wait.listener "
     "wait.consume-timeout wait.share_commit wait.producer-call"},
    {"alive:host librdkafka", "wait.idempotence-window wait.queue_backoff wait.error_backoff"},
    {"alive:host librdkafka uses:security", "wait.denied-backoff"},
    {"alive:host transactional", "wait.transaction-coordinator"},
    {"alive:host uses:stores", "wait.restoring*"},
    {"alive:host uses:registry", "wait.schema_lookup wait.unreadable_record"},
    {"alive:peer", "wait.rejected wait.fetch_min_bytes wait.request_queue"},
    {"alive:host alive:peer", "wait.fetch_wait wait.replica_fetch_wait"},
    {"alive:host alive:peer uses:quotas", "wait.produce_quota wait.fetch_quota wait.request_quota"},

    // Groups.
    {"not_started", "wait.not_started"},
    {"rebalancing", "wait.rejoin wait.initial_delay"},
    {"assigning", "wait.target_assignment"},
    {"rebalanced",
     "wait.rejoin.consumer-protocol wait.heartbeat wait.revocation reason.rebalance-trigger "
     "reason.rebalance-in-progress position.revoked position.closed-in-rebalance"},
    {"had_fault:host", "wait.share_session"},
    {"group",
     "wait.session wait.static_session wait.no_members wait.partition_unknown wait.fetch_size reason.assigned-twice "
     "reason.failing-* reason.auto-commit reason.preloaded reason.hot-partition reason.one-consumer-each reason.uneven "
     "reason.between-commits reason.uncommitted reason.committed-first reason.attempts-failed reason.skipped-again "
     "reason.retry-topic reason.threads reason.split-keys reason.several-partitions reason.stored-out-of-order "
     "reason.deduplicated reason.key-in-topics reason.higher-offset-first reason.processed-late "
     "reason.delivered-sooner"},
    {"rates", "reason.rates reason.inflow reason.share.rates"},
    {"moved_position", "position.* reason.moved-without-commit reason.reset-without-commit"},
    {"elected:leader",
     "position.shorter-leader loss.led-without loss.not-replicated loss.unclean-election "
     "loss.requested-unclean-election divergence.unclean-election"},
    {"share_group", "wait.share_* reason.share.*"},
    {"slow_record", "slow.*"},
    {"read_aborted", "reason.read-uncommitted"},
    {"librdkafka",
     "reason.offset-stored* reason.shared-prefetch-queue reason.waited-for-queue loss.implicit-acknowledgement"},

    // Records and producers.
    {"acks:0", "loss.acks-0 reason.no-response-to-denial"},
    {"acks:1 led:broker", "loss.acks-1"},
    {"acks:all led:broker", "loss.only-in-sync"},
    {"acks:all", "loss.acks-all"},
    {"led:broker", "loss.appended loss.not-leader-yet loss.former-leader copy.appended-before copy.not-acknowledged"},
    {"lost_log:broker", "loss.truncated-*"},
    {"lost_log", "loss.not-flushed position.truncated position.offsets-lost reason.share.offsets-reused"},
    {"uses:old_replication", "loss.epoch-unknown loss.below-epoch-start loss.diverged-leader divergence.*"},
    {"unusual_batch", "loss.sent-to-former-leader loss.never-appended loss.attempt-failed copy.*"},
    {"not_idempotent", "copy.not-idempotent"},
    {"failed",
     "copy.outside-transaction reason.answer reason.uncaught reason.records-failed reason.forward-fails "
     "reason.stopped-after reason.aborted-before-sending reason.assignor-not-supported reason.member-epoch-outdated "
     "reason.no-common-assignor"},
    {"failed", "reason.fatal-error"},
    {"failed transactional", "reason.only-abort"},
    {"lost_log", "reason.group-lost"},
    {"rebalanced", "reason.newer-generation"},
    {"group", "reason.redelivered-age reason.slowest-redelivered"},
    {"had_fault", "reason.last-isr-unavailable reason.polled-while-slow reason.late-request reason.resent-by-tcp"},
    {"uses:producers", "reason.queued-requests"},
    {"partition_share", "reason.sticky-skew"},
    {"fenced", "reason.fenced-by-successor reason.fenced-by-timeout"},
    {"transactional",
     "wait.transaction wait.hanging_transaction wait.pending_offsets reason.transaction-not-ended "
     "reason.fenced-by-admin reason.markers reason.idle-in-transaction reason.no-call reason.never-ended"},
    {"blocked", "reason.backpressure reason.blocked-in-call"},
    {"uses:producers",
     "wait.linger copy.resent reason.partitioners-differ reason.key-salted reason.other-keys-spread "
     "reason.keys-ignored reason.checked-before-compression"},
    {"record_waited", "reason.delayed-record"},
    {"fault:wrong_clock", "reason.wall-clock"},
    {"had_outage", "reason.behind-backlog"},
    {"latency_part", "split.*"},
    {"deleted",
     "position.deleted-unread position.partly-deleted position.new-topic position.of-deleted-topic "
     "reason.old-timestamps"},
    {"decided:topic_deleted", "reason.fewer-partitions"},
    {"compacted", "reason.superseded reason.aborted-records reason.old-tombstones"},
    {"uncleaned", "uncleaned.*"},

    // These clauses repeat what one part of the model has recorded about itself.
    {"uses:mirror mirror_could_read", "failover.not-replicated"},
    {"uses:mirror", "failover.*"},
    {"uses:queues", "queue.*"},
    {"uses:registry", "reason.schema* reason.registry-* reason.paused-before-resend"},
    {"uses:security",
     "reason.acl-* reason.authentication-failed reason.certificate-expired reason.credential-revoked "
     "reason.denied-heartbeat-is-fatal reason.producer-id-request-dropped"},
    {"uses:quotas", "quota.*"},
    {"uses:stores", "store.*"},
    {"uses:pipelines", "reason.output-first reason.offsets-first reason.shared-group reason.no-seek-after-abort"},
    {"uses:applications", "copy.real.* reason.real.* loss.reused-sequence loss.taken-for-retry"},
    {"uses:compression", "reason.compressing reason.decompressing reason.recompressing reason.broker-recompressing"},
    {"uses:bottleneck", "reason.bottleneck"},
    {"uses:missed_markers", "reason.marker-*"},
    {"uses:no_page_cache", "reason.no-page-cache"},
    {"uses:random_access", "reason.random-access"},
};

std::vector<std::string_view> words_of_rule(std::string_view text) {
  std::vector<std::string_view> words;
  for (std::size_t begin = 0; begin < text.size(); begin += words.back().size() + 1)
    words.push_back(text.substr(begin, text.find(' ', begin) - begin));
  return words;
}

const std::map<std::string_view, std::vector<ClauseCondition>>& conditions_by_id() {
  static const auto kById = [] {
    std::map<std::string_view, std::vector<ClauseCondition>> by_id;
    for (const auto& [predicates, ids] : kClauseRules)
      for (const std::string_view word : words_of_rule(predicates)) {
        const std::size_t colon = std::min(word.find(':'), word.size());
        const Predicate* predicate = find_predicate(word.substr(0, colon));
        INVARIANT(predicate != nullptr, "a rule names a predicate");
        for (const std::string_view id : words_of_rule(ids))
          by_id[id].push_back({predicate, word.substr(std::min(colon + 1, word.size()))});
      }
    return by_id;
  }();
  return kById;
}

}  // namespace

const std::vector<ClauseCondition>* conditions_of(std::string_view id) {
  const auto& by_id = conditions_by_id();
  for (const std::string_view name : {id, id.substr(0, id.rfind('.'))})
    if (const auto found = by_id.find(name); found != by_id.end()) return &found->second;
  for (std::string prefix{id}; !prefix.empty(); prefix.pop_back())
    if (const auto found = by_id.find(prefix + '*'); found != by_id.end()) return &found->second;
  return nullptr;
}

}  // namespace kafkasim::sim
