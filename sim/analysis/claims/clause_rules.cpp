#include "sim/analysis/claims/clause_rules.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {
namespace {

// The predicates, each as NAME or NAME:OPERAND, and the templates whose clauses must satisfy all of them.
constexpr std::pair<std::string_view, std::string_view> kClauseRules[] = {
    // Faults. A decision needs no row.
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
    {"group", "decision.activity"},
    {"decided:poll_interval_exceeded", "story.late-poller-rejoins reason.no-leave"},
    {"decided:client_session_expired", "reason.new-member-id"},

    // The short causes of a wait.
    {"had_condition:host lost_role:leader", "cause.leader"},
    {"had_condition:host leads:host kept_role:leader", "cause.leader-kept"},
    {"had_condition:host lost_role:isr", "cause.follower"},
    {"had_condition:host in_isr:host kept_role:isr", "cause.follower-kept"},
    {"in_isr:host leads:leader was_cut_from_controller:leader", "cause.isr-not-changed"},
    {"in_isr:host had_fault", "cause.slow-follower"},
    {"was_unavailable:minimum", "cause.min-isr"},
    {"was_unavailable:leader", "cause.no-leader"},
    {"had_condition:host one_replica replica:host", "cause.only-replica"},
    {"lacked_controller", "cause.no-controller"},
    {"lacked_controller:restart lost_role:leader", "cause.new-session cause.new-session.zookeeper"},
    {"led:peer does_not_lead:peer was_cut_from_controller:peer", "cause.unaware-leader"},
    {"timed_out", "cause.request-timeout"},
    {"had_condition:peer", "cause.no-response"},
    {"had_condition:host removed_member", "cause.member"},
    {"had_condition:host kept_role:member", "cause.member-kept"},
    {"had_condition:host", "cause.stopped cause.no-members"},
    {"removed_member", "cause.new-member-id"},
    {"missed_poll", "cause.late-poll cause.long-record cause.long-poll"},
    {"has_parts", "cause.rebalance"},
    {"was_overloaded", "cause.overload"},
    {"was_busy", "cause.busy"},
    {"had_transaction", "cause.transaction"},
    {"exceeds_limit", "cause.limit"},
    {"was_cut", "cause.cut"},
    {"queued_requests", "cause.queued"},

    // Partitions and replicas.
    {"leads:host in_condition:host", "wait.failover wait.failover.zookeeper"},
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
     "reason.reassignment reason.copies-the-log reason.new-replica-behind reason.new-replica-at-invalid-batch "
     "reason.old-replica-needed reason.no-batch-to-fetch reason.in-sync-traffic"},
    {"changed",
     "reason.leader-changed position.new-partition reason.partitions-added loss.joined-without loss.replicas-removed "
     "loss.last-in-sync"},
    {"had_fault",
     "reason.not-rejoined wait.isr_change wait.isr-expansion wait.isr-write reason.all-replicas-down "
     "reason.not-reassigned reason.healed reason.controller-unavailable reason.leave-not-stored wait.retransmission "
     "wait.dead_connection wait.former_controller wait.no_session wait.no-broker-session wait.fresh_session "
     "wait.fresh_session.zookeeper"},
    {"elected", "reason.session-restarted"},
    {"no_controller",
     "wait.no_majority wait.controller_election wait.zookeeper_down wait.controller_session wait.controller_loading"},
    {"uses:voters", "reason.split-votes"},

    // A host that waits or works has a process.
    {"alive:host",
     "wait.circuit_breaker "
     "wait.metadata wait.topic-metadata wait.producer_id wait.in_flight_limit wait.retry_backoff wait.coordinator "
     "wait.controller wait.controller.zookeeper wait.starting wait.previous_session wait.loading_logs "
     "wait.applying_metadata wait.fetch_backoff wait.reconnect_backoff wait.network wait.bandwidth wait.disk "
     "wait.cold_read wait.encrypting wait.copying wait.paused wait.positioning wait.reconciliation "
     "wait.member_heartbeat reason.request reason.not-joined"},
    {"alive:host in_condition:host", "wait.stopped-client wait.own-revocation"},
    {"fault:shut_down", "wait.closing-client"},
    {"running:host",
     "wait.processing wait.retrying_record wait.between_polls wait.no-poll wait.committing wait.listener "
     "wait.consume-timeout wait.share_commit wait.producer-call"},
    {"alive:host librdkafka", "wait.idempotence-window wait.queue_backoff wait.error_backoff"},
    {"alive:host librdkafka uses:security", "wait.denied-backoff"},
    {"alive:host transactional", "wait.transaction-coordinator"},
    {"alive:host uses:stores", "wait.restoring wait.restoring-all wait.restoring-wiped"},
    {"alive:host uses:registry", "wait.schema_lookup wait.unreadable_record"},
    {"alive:peer", "wait.rejected wait.fetch_min_bytes.librdkafka wait.fetch_min_bytes wait.request_queue"},
    {"alive:host alive:peer", "wait.fetch_wait.librdkafka wait.fetch_wait wait.replica_fetch_wait"},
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
     "wait.session wait.session.consumer-protocol wait.static_session wait.static_session.consumer-protocol "
     "wait.no_members wait.no-subscriber wait.partition_unknown.librdkafka wait.partition_unknown "
     "wait.partition_unknown.consumer-protocol wait.fetch_size reason.assigned-twice reason.failing-offset "
     "reason.failing-record reason.failing-period reason.auto-commit reason.preloaded reason.hot-partition "
     "reason.one-consumer-each reason.uneven reason.between-commits reason.uncommitted reason.committed-first "
     "reason.attempts-failed reason.skipped-again reason.retry-topic reason.threads reason.split-keys "
     "reason.several-partitions reason.stored-out-of-order reason.deduplicated reason.key-in-topics "
     "reason.higher-offset-first reason.processed-late reason.delivered-sooner reason.worker-order "
     "reason.held-for-workers"},
    {"missed", "reason.other-application"},
    {"new_group_id", "position.new-group-id"},
    {"has_workers", "reason.own-commit position.own-commit"},
    {"stated_threads", "reason.auto-commit reason.offset-stored"},
    {"has_workers rebalanced", "reason.revocation-commit reason.former-owner"},
    {"rates capacity", "reason.capacity"},
    {"full_poll decided:poll_interval_exceeded", "reason.full-poll reason.long-record"},
    {"went_back", "reason.went-back"},
    {"took_over:previous", "reason.taken-over"},
    {"elected:leader led:former", "reason.coordinator-moved"},
    {"outside_isr:broker leads:leader", "reason.shared-connection"},
    {"rates", "reason.rates reason.inflow reason.share.rates"},
    {"moved_position",
     "position.not-validated position.admin-reset position.never-commits position.passed-unprocessed position.seek "
     "position.seek-after-failure position.own-offsets position.out-of-range position.never-committed position.reset "
     "position.committed position.committed-behind position.committed-ahead position.rest-in-log "
     "position.dropped-poll reason.moved-without-commit reason.reset-without-commit"},
    {"elected:leader",
     "position.shorter-leader loss.led-without loss.not-replicated loss.unclean-election "
     "loss.requested-unclean-election divergence.unclean-election"},
    {"share_group",
     "wait.share_joining wait.share_state wait.share_lock wait.share_lock_limit wait.share_held_batch "
     "reason.share.lock-expired reason.share.too-many-records reason.share.large-polls reason.share.released "
     "reason.share.rejected reason.share.session-closed reason.share.connection-closed reason.share.new-leader "
     "reason.share.state-lost reason.share.delivery-limit reason.share.unexpected-fetch-error "
     "reason.share.processing-failed reason.share.accepted-first reason.share.reset reason.share.deleted "
     "reason.share.parallel reason.share.redelivery-order"},
    {"slow_record",
     "slow.message slow.one-record slow.one-message slow.records slow.messages slow.backlog slow.commit-waits"},
    {"read_aborted", "reason.read-uncommitted reason.read-uncommitted.share"},
    {"librdkafka",
     "reason.offset-stored reason.offset-stored.timer reason.offset-stored.close reason.shared-prefetch-queue "
     "reason.waited-for-queue loss.implicit-acknowledgement"},

    // Records and producers.
    {"acks:0", "loss.acks-0 reason.no-response-to-denial"},
    {"acks:1 led:broker", "loss.acks-1"},
    {"acks:all led:broker", "loss.only-in-sync"},
    {"acks:all", "loss.acks-all"},
    {"led:broker", "loss.appended loss.not-leader-yet loss.former-leader copy.appended-before copy.not-acknowledged"},
    {"lost_log:broker", "loss.truncated-as-follower loss.truncated-to-high-watermark loss.truncated-to-epoch-end"},
    {"lost_log", "loss.not-flushed position.truncated position.offsets-lost reason.share.offsets-reused"},
    {"uses:old_replication",
     "loss.epoch-unknown loss.below-epoch-start loss.diverged-leader divergence.records divergence.high-watermark "
     "divergence.single-round divergence.missed-epoch divergence.stopped divergence.stopped-by-model"},
    {"unusual_batch",
     "loss.sent-to-former-leader loss.never-appended loss.attempt-failed copy.repeats-older-records copy.late-request "
     "copy.retried copy.overtaken copy.arrived-after-failure"},
    {"resent_while_pending", "copy.resent-while-pending copy.new-sequence copy.first-partition"},
    {"not_idempotent unusual_batch", "copy.also-retried"},
    {"not_idempotent", "copy.not-idempotent copy.not-idempotent.librdkafka"},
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
    {"latency_part",
     "split.client_queue split.retries split.network split.broker_queue split.append split.replication "
     "split.verification split.compression split.purgatory split.throttled"},
    {"deleted",
     "position.deleted-unread position.partly-deleted position.new-topic position.of-deleted-topic "
     "reason.old-timestamps"},
    {"decided:topic_deleted", "reason.fewer-partitions"},
    {"compacted", "reason.superseded reason.aborted-records reason.old-tombstones"},
    {"uncleaned",
     "uncleaned.active-segment uncleaned.newer-in-segment uncleaned.check-interval uncleaned.dirty-ratio "
     "uncleaned.min-compaction-lag uncleaned.high-watermark uncleaned.cleaner-disabled uncleaned.future-timestamp "
     "uncleaned.damaged-log uncleaned.open-transaction"},

    // These clauses repeat what one part of the model has recorded about itself.
    {"uses:mirror mirror_could_read", "failover.not-replicated"},
    {"uses:mirror",
     "failover.compacted failover.latency-before failover.latency-after failover.redelivered-age failover.waited "
     "failover.not-started failover.waited-for-ack failover.first-rebalance failover.mirror-round-trip "
     "failover.mirror-wait failover.full-fetches failover.caught-up failover.processing failover.poll-limit "
     "failover.inflow failover.estimate failover.producer-latency failover.above-high-watermark failover.never-fetched "
     "failover.fetch-limit failover.saved-position failover.backlog failover.local-topic failover.earliest "
     "failover.latest failover.same failover.same-out-of-range failover.never-committed failover.group-not-listed "
     "failover.no-checkpoint failover.not-synced failover.sync-disabled failover.uncommitted failover.translation "
     "failover.checkpoint failover.synced"},
    {"uses:queues",
     "queue.after-snapshot queue.not-flushed queue.throttled queue.attempts-failed queue.no-consumer "
     "queue.visibility-timeout queue.unacknowledged queue.parallel"},
    {"uses:registry",
     "reason.schema-not-cached reason.schema-rejected reason.schema-unreadable reason.schema.add-required "
     "reason.schema.remove-required reason.schema.make-required reason.schema.change-type reason.registry-refused "
     "reason.registry-timed-out reason.paused-before-resend"},
    {"uses:security",
     "reason.acl-denies reason.acl-closes reason.authentication-failed reason.certificate-expired "
     "reason.credential-revoked reason.denied-heartbeat-is-fatal reason.producer-id-request-dropped"},
    {"uses:quotas",
     "quota.user quota.each-user quota.client quota.each-client quota.client-of-user quota.rate quota.percentage "
     "quota.removed quota.read-after-failure quota.unread-at-the-end quota.shared quota.share-fetch"},
    {"uses:stores",
     "store.changelog-first store.counted-again store.never-counted store.changelog-lost store.changelog-deleted"},
    {"uses:pipelines", "reason.output-first reason.offsets-first reason.shared-group reason.no-seek-after-abort"},
    {"uses:applications",
     "copy.real.unanswered copy.real.rejected copy.real.overtaken copy.real.not-idempotent reason.real.unanswered "
     "reason.real.rejected reason.real.injected reason.real.earlier-attempts reason.real.first-unanswered "
     "reason.real.first-rejected reason.real.request reason.real.broker reason.real.replication reason.real.response "
     "loss.reused-sequence loss.taken-for-retry reason.real.killed reason.real.terminated reason.real.removed "
     "reason.real.rejoined reason.real.left reason.real.disconnected reason.real.revoked reason.real.resumed-at-commit "
     "reason.real.resumed-elsewhere reason.real.resumed-without-commit reason.real.no-lines reason.real.not-fetched "
     "reason.real.commit reason.real.overtaking-commit reason.real.had-reached reason.real.session-expired "
     "reason.real.assigned reason.real.unassigned reason.real.first-fetch reason.real.lag-rose reason.real.lag-stayed "
     "reason.real.lag-fell reason.real.no-fetch"},
    {"uses:compression", "reason.compressing reason.decompressing reason.recompressing reason.broker-recompressing"},
    {"uses:bottleneck", "reason.bottleneck"},
    {"uses:missed_markers", "reason.marker-missed reason.marker-compacted"},
    {"uses:no_page_cache", "reason.no-page-cache"},
    {"uses:random_access", "reason.random-access"},
};

std::vector<std::string_view> words_of_rule(std::string_view text) {
  std::vector<std::string_view> words;
  for (std::size_t begin = 0; begin < text.size(); begin += words.back().size() + 1)
    words.push_back(text.substr(begin, text.find(' ', begin) - begin));
  return words;
}

struct TemplateConditions {
  Message wording;
  std::vector<ClauseCondition> conditions{};
};

const Predicate* rule_predicate(std::string_view name) {
  const Predicate* predicate = find_predicate(name);
  INVARIANT(predicate != nullptr, "a rule names a predicate");
  return predicate;
}

const std::vector<TemplateConditions>& conditions_by_template() {
  static const auto kByTemplate = [] {
    std::vector<TemplateConditions> rows;
    for (const auto& [predicates, ids] : kClauseRules) {
      std::vector<ClauseCondition> conditions;
      for (const std::string_view word : words_of_rule(predicates)) {
        const std::size_t colon = std::min(word.find(':'), word.size());
        conditions.push_back({rule_predicate(word.substr(0, colon)), word.substr(std::min(colon + 1, word.size()))});
      }
      for (const std::string_view id : words_of_rule(ids)) rows.push_back({Message{id}, conditions});
    }
    return rows;
  }();
  return kByTemplate;
}

}  // namespace

std::vector<ClauseCondition> conditions_of(const FindingStep& step) {
  std::vector<ClauseCondition> conditions;
  for (const TemplateConditions& row : conditions_by_template())
    if (row.wording.has_template_of(step.clause))
      conditions.insert(conditions.end(), row.conditions.begin(), row.conditions.end());
  if (conditions.empty() && step.is(StepKind::decision)) return {{rule_predicate("decided"), name(step.decision)}};
  return conditions;
}

}  // namespace kafkasim::sim
