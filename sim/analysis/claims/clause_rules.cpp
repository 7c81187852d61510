#include "sim/analysis/claims/clause_rules.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/common/util/strings.hpp"

namespace kafkasim::sim {
namespace {

// The predicates, each as NAME or NAME:OPERAND, and the templates whose clauses must satisfy all of them.
// The operand * stands for the last word of the template's id.
constexpr std::pair<std::string_view, std::string_view> kClauseRules[] = {
    // Faults. A decision needs no row, unless it states more than the recorded decision has.
    {"fault:*",
     "impairment.crashed impairment.power-lost impairment.shut-down impairment.halted impairment.exited "
     "impairment.frozen impairment.messages-held impairment.messages-dropped impairment.slow-link "
     "impairment.lossy-link impairment.narrow-link impairment.slow-disk impairment.disk-full impairment.disk-failed "
     "impairment.data-lost impairment.slow-processing impairment.sleeping impairment.wrong-clock "
     "impairment.log-damaged"},
    {"flushed", "impairment.slow-disk"},
    {"fault:* on_the_way", "impairment.partitioned"},
    {"fault", "impairment.restart-failed impairment.failed-over"},
    {"fault_ended", "reason.resent-by-tcp"},
    {"activity", "decision.activity"},
    {"versions:*",
     "decision.metadata_version_finalized decision.upgrade_rejected decision.downgrade_rejected "
     "decision.broker_too_old decision.controller_too_old"},
    {"decided:poll_interval_exceeded", "reason.no-leave"},
    {"decided:client_session_expired", "reason.new-member-id"},

    // The short causes of a wait.
    {"had_condition:host lost_role:leader", "cause.leader"},
    {"had_condition:host leads:host kept_role:leader", "cause.leader-kept"},
    {"had_condition:host lost_role:isr", "cause.follower"},
    {"had_condition:host in_isr:host kept_role:isr", "cause.follower-kept"},
    {"in_isr:host leads:leader was_cut_from_controller:leader", "cause.isr-not-changed"},
    {"in_isr:host", "cause.slow-follower"},
    {"was_unavailable:minimum", "cause.min-isr"},
    {"was_unavailable:leader", "cause.no-leader"},
    {"had_condition:host one_replica replica:host", "cause.only-replica"},
    {"lacked_controller", "cause.no-controller"},
    {"lacked_controller:restart lost_role:leader", "cause.new-session cause.new-session.zookeeper"},
    {"led:peer does_not_lead:peer was_cut_from_controller:peer", "cause.unaware-leader"},
    {"timed_out led:peer", "cause.request-timeout"},
    {"had_condition:peer led:peer", "cause.no-response"},
    {"had_condition:host removed_member", "cause.member"},
    {"had_condition:host kept_role:member", "cause.member-kept"},
    {"had_condition:host", "cause.stopped cause.no-members"},
    {"removed_member", "cause.new-member-id"},
    {"missed_poll", "cause.late-poll cause.long-record cause.long-poll cause.two-polls"},
    {"has_parts", "cause.rebalance cause.handover cause.long-rebalance"},
    {"was_overloaded", "cause.overload"},
    {"was_busy", "cause.busy"},
    {"had_transaction", "cause.transaction"},
    {"exceeds_limit", "cause.limit"},
    {"was_cut", "cause.cut"},
    {"queued_requests", "cause.queued"},
    {"led:peer does_not_lead:peer sampled:stale_leader", "cause.outdated-leader"},
    {"named_leader:peer does_not_lead:peer sampled:stale_leader", "cause.former-leader"},
    {"leads:host kept_session", "cause.no-failover cause.no-failover.zookeeper"},
    {"had_full_disk", "cause.disk-full"},
    {"began_rebalance:member_joined", "cause.join"},
    {"began_rebalance:member_left", "cause.leave"},
    {"failed:permanent", "cause.fatal-error"},
    {"had_transaction had_pending_offsets stated_condition:host", "cause.pending-offsets"},
    {"sampled:rejected,retry_backoff setting:backoff=retry.backoff.ms", "cause.backoff"},
    {"sampled:rejected kept_rejecting", "cause.rejections"},
    {"sampled:fetch_size setting:size=max.partition.fetch.bytes", "cause.partition-fetch-limit"},
    {"sampled:fetch_size setting:size=fetch.max.bytes", "cause.fetch-limit"},
    {"served_in_turn:*", "cause.serial-replication cause.serial-append"},
    {"in_call:send setting:size=buffer.memory", "cause.full-buffer"},
    {"stopped_repeatedly:host", "cause.repeated-stops"},
    {"shrank_repeatedly min_isr", "cause.repeated-min-isr"},
    {"role",
     "cause.outdated-leader cause.former-leader cause.no-failover cause.no-failover.zookeeper cause.rejections "
     "cause.repeated-min-isr "
     "cause.leader cause.leader-kept cause.follower cause.follower-kept cause.isr-not-changed cause.slow-follower "
     "cause.min-isr cause.only-replica cause.no-leader cause.new-session cause.new-session.zookeeper "
     "cause.unaware-leader cause.request-timeout cause.no-response cause.transaction"},
    {"min_isr got_error", "cause.min-isr"},
    {"seen:stale_leader", "cause.no-response cause.unaware-leader"},
    {"seen:transaction stated_condition:host", "cause.transaction"},
    {"renewed", "cause.member cause.member-kept cause.new-member-id"},
    {"controller_task", "cause.no-controller"},
    {"long_record", "cause.long-record"},
    {"overload_details", "cause.overload"},
    {"limit_details", "cause.limit"},

    // Lost records.
    {"acks:0", "loss.acks-0"},
    {"acks:1", "loss.acks-1"},
    {"acks:all", "loss.acks-all"},
    {"acks:alone", "loss.only-in-sync"},
    {"acks:any led:broker", "loss.appended"},
    {"acks:by-follower led:broker", "loss.not-leader-yet"},
    {"acks:any led:broker elected:leader", "loss.former-leader"},
    {"acks:by-former-leader attempt:never-appended", "loss.sent-to-former-leader"},
    {"attempt:*", "loss.never-appended"},
    {"attempt:failed", "loss.attempt-failed"},
    {"attempt:failed producer:librdkafka", "loss.implicit-acknowledgement"},
    {"appended:mistaken", "loss.reused-sequence loss.taken-for-retry"},
    {"elected:leader", "loss.led-without loss.not-replicated"},
    {"changed:unclean", "loss.unclean-election divergence.unclean-election"},
    {"changed:requested-unclean", "loss.requested-unclean-election"},
    {"changed:joined", "loss.joined-without"},
    {"changed:joined term_began_at:start", "loss.below-epoch-start"},
    {"changed:*", "loss.last-in-sync"},
    {"lost_log:replica", "loss.replicas-removed"},
    {"lost_log:unflushed", "loss.not-flushed"},
    {"lost_log:truncated", "loss.truncated-as-follower"},
    {"lost_log:to-high-watermark", "loss.truncated-to-high-watermark loss.epoch-unknown"},
    {"lost_log:to-epoch-end", "loss.truncated-to-epoch-end"},
    {"lost_log:by-fault", "reason.group-lost"},
    {"diverged:any elected:broker", "loss.diverged-leader"},
    {"diverged:*", "divergence.records divergence.high-watermark divergence.single-round divergence.missed-epoch"},
    {"diverged:any", "divergence.stopped divergence.stopped-by-model"},

    // Duplicated, reordered and failed records.
    {"appended:before-retry", "copy.appended-before"},
    {"appended:before-failure", "copy.not-acknowledged"},
    {"appended:after-failure", "copy.arrived-after-failure quota.read-after-failure"},
    {"appended:late", "copy.late-request"},
    {"appended:*", "copy.outside-transaction"},
    {"appended:first failed:process-ended", "reason.late-request"},
    {"appended:twice producer:not-idempotent", "copy.also-retried"},
    {"attempt:*", "copy.retried"},
    {"attempt:retried records:reordered", "copy.overtaken"},
    {"records:duplicated records:reordered", "copy.repeats-older-records"},
    {"records:reordered", "reason.stored-out-of-order copy.real.overtaken"},
    {"producer:*",
     "copy.not-idempotent copy.resent-while-pending reason.key-salted reason.other-keys-spread reason.keys-ignored"},
    {"producer:not-idempotent producer:librdkafka", "copy.not-idempotent.librdkafka"},
    {"producer:resent-while-pending", "copy.first-partition"},
    {"producer:resent-while-pending producer:idempotent", "copy.new-sequence"},
    {"producer:may-resend failed:or-none", "copy.resent"},
    {"partitioners_differ", "reason.partitioners-differ"},
    {"failed:*",
     "reason.answer reason.only-abort reason.aborted-before-sending reason.assignor-not-supported "
     "reason.member-epoch-outdated reason.no-common-assignor reason.rebalance-in-progress "
     "reason.share.unexpected-fetch-error"},
    {"failed:any", "reason.uncaught reason.forward-fails"},
    {"failed:records", "reason.records-failed"},
    {"failed:fatal", "reason.stopped-after"},
    {"failed:send producer:compresses", "reason.checked-before-compression"},
    {"fenced:successor", "reason.fenced-by-successor"},
    {"fenced:timeout", "reason.fenced-by-timeout"},
    {"fenced:admin", "reason.fenced-by-admin"},
    {"changed:leader", "reason.leader-changed"},
    {"changed:created", "position.new-partition reason.partitions-added"},
    {"fewer_partitions", "reason.fewer-partitions"},

    // Retention and compaction.
    {"old_timestamps", "reason.old-timestamps"},
    {"compacted:*", "reason.superseded reason.aborted-records reason.old-tombstones"},
    {"uncleaned:*",
     "uncleaned.active-segment uncleaned.newer-in-segment uncleaned.check-interval uncleaned.dirty-ratio "
     "uncleaned.min-compaction-lag uncleaned.high-watermark uncleaned.cleaner-disabled uncleaned.future-timestamp "
     "uncleaned.damaged-log uncleaned.open-transaction"},
    {"missed_marker", "reason.marker-missed"},
    {"missed_marker:compacted", "reason.marker-compacted"},

    // The positions and offsets of groups.
    {"position:*",
     "position.not-validated position.admin-reset position.seek position.seek-after-failure position.own-offsets "
     "position.out-of-range position.never-committed position.committed position.committed-behind "
     "position.committed-ahead position.truncated position.offsets-lost position.deleted-unread position.new-topic "
     "position.of-deleted-topic position.revoked reason.moved-without-commit reason.reset-without-commit "
     "reason.taken-over"},
    {"position:* member:*", "position.own-commit"},
    {"position:seek-after-failure member:drops-polls", "position.dropped-poll"},
    {"position:closed rebalanced", "position.closed-in-rebalance"},
    {"reset:*", "position.reset"},
    {"member:*", "position.never-commits"},
    {"counted:*", "position.partly-deleted position.rest-in-log reason.went-back"},
    {"history:unprocessed history:passed-dropped", "position.passed-unprocessed"},
    {"history:unprocessed history:removed-dropped", "position.removed-unprocessed"},
    {"term_began_at:offset", "position.shorter-leader"},
    {"new_group_id", "position.new-group-id"},
    {"offsets", "reason.uncommitted reason.markers"},
    {"rebalanced", "reason.newer-generation"},

    // The applications of groups.
    {"history:unprocessed member:*", "reason.auto-commit reason.own-commit reason.revocation-commit"},
    {"history:unprocessed member:own-commits", "reason.committed-first"},
    {"history:unprocessed member:stores-offsets", "reason.offset-stored"},
    {"history:unprocessed member:stores-offsets history:commit", "reason.offset-stored.timer"},
    {"history:unprocessed member:stores-offsets fault:exited", "reason.offset-stored.close"},
    {"history:stale-read member:assigns", "reason.assigned-twice"},
    {"history:aborted-reads member:reads-uncommitted", "reason.read-uncommitted reason.read-uncommitted.share"},
    {"history:redelivered", "reason.redelivered-age reason.slowest-redelivered"},
    {"history:takeover acted:overtaken member:workers", "reason.former-owner"},
    {"history:*",
     "reason.preloaded reason.one-consumer-each reason.uneven reason.between-commits reason.split-keys "
     "reason.several-partitions reason.processed-late reason.delivered-sooner"},
    {"acted:failed", "reason.failing-offset reason.failing-record"},
    {"acted:*", "reason.skipped-again reason.retry-topic reason.key-in-topics reason.higher-offset-first"},
    {"acted:given-up member:*", "reason.attempts-failed reason.failing-period"},
    {"member:*",
     "reason.threads reason.worker-order reason.deduplicated reason.output-first reason.offsets-first "
     "reason.shared-group reason.no-seek-after-abort"},
    {"member:workers", "reason.held-for-workers"},
    {"member:prefetches", "reason.shared-prefetch-queue"},
    {"missed", "reason.other-application"},
    {"slow_record", "slow.one-record slow.one-message slow.records slow.messages slow.backlog"},
    {"slow_record member:workers", "slow.commit-waits"},
    {"inflow", "reason.hot-partition reason.uneven"},
    {"rates", "reason.rates reason.inflow reason.share.rates"},
    {"rates capacity", "reason.capacity"},
    {"full_poll", "reason.full-poll reason.long-record"},
    {"history:redelivered member:output-first", "store.changelog-first"},
    {"history:redelivered", "store.counted-again"},
    {"store:*", "store.never-counted store.changelog-lost store.changelog-deleted"},

    // Share groups.
    {"share_incident:*",
     "reason.share.lock-expired reason.share.released reason.share.rejected reason.share.session-closed "
     "reason.share.connection-closed reason.share.new-leader reason.share.state-lost reason.share.delivery-limit "
     "reason.share.processing-failed"},
    {"share_incident:* member:processing", "reason.share.too-many-records"},
    {"share_history:*",
     "reason.share.accepted-first reason.share.reset reason.share.deleted reason.share.parallel "
     "reason.share.offsets-reused"},
    {"history:redelivered", "reason.share.redelivery-order"},
    {"large_polls", "reason.share.large-polls"},

    // The second cluster.
    {"mirrored:*",
     "failover.not-replicated failover.above-high-watermark failover.never-fetched failover.mirror-round-trip "
     "failover.mirror-wait failover.full-fetches failover.saved-position"},
    {"mirrored:full-fetches", "failover.fetch-limit"},
    {"mirrored:* failed_over:read", "failover.caught-up"},
    {"compacted:any", "failover.compacted"},
    {"failed_over:at",
     "failover.latency-before failover.latency-after failover.waited failover.producer-latency failover.estimate "
     "failover.waited-for-ack"},
    {"failed_over:*", "failover.not-started failover.backlog failover.inflow"},
    {"failed_over:at history:redelivered", "failover.redelivered-age"},
    {"failed_over:at setting:time=group.initial.rebalance.delay.ms", "failover.first-rebalance"},
    {"failed_over:at member:*", "failover.processing failover.poll-limit"},
    {"resumed:*",
     "failover.local-topic failover.earliest failover.latest failover.same failover.same-out-of-range "
     "failover.never-committed failover.group-not-listed failover.no-checkpoint failover.not-synced "
     "failover.sync-disabled failover.uncommitted failover.translation failover.checkpoint failover.synced"},

    // Queues, schemas, access control and quotas.
    {"queue_event:*", "queue.after-snapshot queue.not-flushed queue.visibility-timeout queue.unacknowledged"},
    {"queue:*", "queue.throttled queue.attempts-failed queue.no-consumer queue.parallel"},
    {"schema:*",
     "reason.schema-not-cached reason.schema-rejected reason.schema-unreadable reason.schema.add-required "
     "reason.schema.remove-required reason.schema.make-required reason.schema.change-type reason.registry-refused "
     "reason.registry-timed-out"},
    {"schema:failure producer:may-resend", "reason.paused-before-resend"},
    {"denied:*",
     "reason.acl-denies reason.acl-closes reason.authentication-failed reason.certificate-expired "
     "reason.credential-revoked reason.denied-heartbeat-is-fatal reason.producer-id-request-dropped "
     "reason.no-response-to-denial"},
    {"seen:produce_quota,request_quota acks:0", "quota.unread-at-the-end"},
    {"seen:fetch_quota,request_quota share_incident:lock-expired", "quota.share-fetch"},
    {"shares_quota", "quota.shared"},

    // Real applications.
    {"attempt:*",
     "copy.real.unanswered copy.real.rejected reason.real.injected reason.real.first-unanswered "
     "reason.real.first-rejected"},
    {"attempt:last-unanswered", "reason.real.unanswered"},
    {"attempt:last-rejected", "reason.real.rejected"},
    {"no_producer_id", "copy.real.not-idempotent"},
    {"real_batch:*",
     "reason.real.earlier-attempts reason.real.request reason.real.broker reason.real.replication "
     "reason.real.response"},
    {"real_action:*", "reason.real.killed reason.real.terminated reason.real.removed"},
    {"real_owner:*",
     "reason.real.rejoined reason.real.left reason.real.disconnected reason.real.revoked reason.real.assigned "
     "reason.real.unassigned reason.real.first-fetch reason.real.no-fetch"},
    {"real_position:*",
     "reason.real.resumed-at-commit reason.real.resumed-elsewhere reason.real.resumed-without-commit "
     "reason.real.had-reached"},
    {"real_commit:*", "reason.real.commit reason.real.overtaking-commit"},
    {"real_gap:*", "reason.real.no-lines reason.real.not-fetched"},
    {"real_expiry", "reason.real.session-expired"},
    {"real_lag:*", "reason.real.lag-rose reason.real.lag-stayed reason.real.lag-fell"},

    // The states of partitions and replicas.
    {"leads:broker seen:failover", "reason.offline-not-reported"},
    {"leads:broker", "reason.coordinator"},
    {"no_leader", "reason.no-coordinator"},
    {"isr_size:observed min_isr", "wait.min_isr"},
    {"replica:peer sampled:* setting:time=replica.fetch.wait.max.ms", "wait.follower_high_watermark"},
    {"outside_isr:broker replica:broker", "reason.recently-caught-up"},
    {"in_isr:broker", "reason.coordinator-follower"},
    {"replica:host sampled:*", "wait.damaged_log"},
    {"one_replica", "reason.one-replica"},
    {"removed_replica", "reason.not-reassigned"},
    {"missing sampled:*", "wait.topic_missing"},
    {"reassigning", "reason.reassignment reason.copies-the-log"},
    {"blocked_move:new-replica", "reason.new-replica-behind"},
    {"blocked_move:old-replica", "reason.old-replica-needed"},
    {"blocked_move:invalid-batch", "reason.new-replica-at-invalid-batch"},
    {"reassigning compacted:last-batch", "reason.no-batch-to-fetch"},
    {"reassigning in_sync_traffic", "reason.in-sync-traffic"},
    {"elected:leader led:former", "reason.coordinator-moved"},

    // The control plane.
    {"no_controller seen:*",
     "wait.no_majority wait.controller_election wait.zookeeper_down wait.controller_session wait.controller_loading"},
    {"seen:no_session,unobserved", "wait.no_session"},
    {"seen:no_session,observed", "wait.no-broker-session"},
    {"sampled:*", "wait.former_controller"},
    {"split_votes", "reason.split-votes"},

    // The states of clients, brokers and requests. A host that waits or works has a process.
    {"alive:host sampled:*",
     "wait.circuit_breaker wait.starting wait.loading_logs wait.applying_metadata wait.network wait.bandwidth "
     "wait.disk wait.cold_read wait.encrypting wait.copying wait.paused wait.schema_lookup wait.unreadable_record"},
    {"alive:host sampled:in_flight_limit,limited", "wait.in_flight_limit"},
    {"alive:host queued:in_flight_limit,unlimited producer:librdkafka producer:idempotent", "wait.idempotence-window"},
    {"alive:host sampled:* setting:time=replica.fetch.backoff.ms", "wait.fetch_backoff"},
    {"alive:host sampled:coordinator,offsets", "wait.coordinator"},
    {"alive:host sampled:coordinator,transactions", "wait.transaction-coordinator"},
    {"alive:host sampled:* member:librdkafka", "wait.queue_backoff wait.error_backoff"},
    {"alive:host sampled:error_backoff,error member:librdkafka", "wait.denied-backoff"},
    {"alive:host sampled:restoring,limited", "wait.restoring"},
    {"alive:host sampled:restoring,unlimited,unobserved", "wait.restoring-all"},
    {"alive:host sampled:restoring,unlimited,observed", "wait.restoring-wiped"},
    {"running:host sampled:*",
     "wait.processing wait.retrying_record wait.between_polls wait.committing wait.listener wait.share_commit"},
    {"running:host sampled:between_polls,unlimited", "wait.no-poll"},
    {"running:host sampled:fetch_wait,observed", "wait.consume-timeout"},
    {"running:host sampled:processing,own-producer", "wait.producer-call"},
    {"alive:peer sampled:*", "wait.request_queue"},
    {"alive:peer sampled:fetch_min_bytes setting:size=fetch.min.bytes setting:max_wait=fetch.max.wait.ms",
     "wait.fetch_min_bytes wait.fetch_min_bytes.librdkafka"},
    {"alive:host alive:peer sampled:fetch_wait,unobserved setting:time=fetch.max.wait.ms",
     "wait.fetch_wait wait.fetch_wait.librdkafka"},
    {"alive:host alive:peer sampled:* setting:time=replica.fetch.wait.max.ms", "wait.replica_fetch_wait"},
    {"alive:host alive:peer sampled:*", "wait.produce_quota wait.fetch_quota wait.request_quota"},
    {"queued:* setting:time=linger.ms", "wait.linger"},
    {"in_call:send", "reason.backpressure"},
    {"in_call:send producer:librdkafka", "reason.waited-for-queue"},
    {"in_call:any", "reason.blocked-in-call"},
    {"in_call:none", "reason.idle-in-transaction reason.no-call"},
    {"seen:transaction", "reason.never-ended"},
    {"sampled:*", "wait.hanging_transaction"},

    // The states of groups.
    {"not_started sampled:*", "wait.not_started"},
    {"seen:session fault:shut-down", "reason.leave-not-stored"},
    {"sampled:no_members,unobserved", "wait.no_members"},
    {"sampled:no_members,observed", "wait.no-subscriber"},
    {"sampled:partition_unknown",
     "wait.partition_unknown wait.partition_unknown.librdkafka wait.partition_unknown.consumer-protocol"},
    {"sampled:*", "wait.share_state wait.share_lock wait.share_lock_limit wait.share_held_batch"},
    {"seen:target_assignment,share_joining,observed fault:wrong-clock", "reason.wall-clock"},

    // Measured times.
    {"had_outage", "reason.behind-backlog"},
    {"latency_part:*",
     "split.client_queue split.retries split.network split.broker_queue split.append split.replication "
     "split.compression split.purgatory split.throttled"},
    {"latency_part:replication producer:transactional", "split.verification"},
    {"partition_share", "reason.sticky-skew"},
    {"codec:*", "reason.compressing reason.decompressing reason.recompressing reason.broker-recompressing"},
    {"hardware:*", "reason.bottleneck reason.no-page-cache reason.random-access"},
};

struct TemplateConditions {
  Message wording;
  std::vector<ClauseCondition> conditions{};
};

const Predicate* rule_predicate(std::string_view name) {
  const Predicate* predicate = find_predicate(name);
  INVARIANT(predicate != nullptr, "a rule names a predicate");
  return predicate;
}

TemplateConditions read_rule(std::string_view predicates, std::string_view id) {
  TemplateConditions row{Message{id}};
  for (const std::string_view word : split_at(predicates, " ")) {
    const std::size_t colon = std::min(word.find(':'), word.size());
    const std::string_view operand = word.substr(std::min(colon + 1, word.size()));
    row.conditions.push_back(
        {rule_predicate(word.substr(0, colon)), operand == "*" ? id.substr(id.rfind('.') + 1) : operand});
  }
  return row;
}

std::vector<TemplateConditions> read_rules() {
  constexpr std::string_view kOfDecision = "decision.";
  std::vector<TemplateConditions> rows;
  for (const auto& [predicates, ids] : kClauseRules)
    for (const std::string_view id : split_at(ids, " ")) rows.push_back(read_rule(predicates, id));
  // The templates "decision.NAME" and "decision.NAME.VARIANT" state a recorded decision.
  for (const Template& entry : templates()) {
    if (!entry.id.starts_with(kOfDecision)) continue;
    const std::string_view words = entry.id.substr(kOfDecision.size()), decision = words.substr(0, words.find('.'));
    if (decision != "activity") rows.push_back({Message{entry.id}, {{rule_predicate("decided"), decision}}});
  }
  return rows;
}

}  // namespace

std::vector<ClauseCondition> conditions_of(const Message& clause) {
  static const std::vector<TemplateConditions> kByTemplate = read_rules();
  std::vector<ClauseCondition> conditions;
  for (const TemplateConditions& row : kByTemplate)
    if (row.wording.has_template_of(clause)) conditions.append_range(row.conditions);
  return conditions;
}

}  // namespace kafkasim::sim
