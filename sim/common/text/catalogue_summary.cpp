// Messages of the run summary and of the tables of --seeds.
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim {
namespace {

// The label of a row is the name of its metric. Where that name is not plain English, it follows in parentheses.
constexpr Template kSummaryTemplates[] = {
    {"summary.heading", "seed {seed}, Kafka {version}[, {mode}]"},

    // The headings of the metrics table.
    {"summary.subject.producer", "producer {name}"},
    {"summary.subject.group", "group {name}"},
    {"summary.subject.group-producers", "producers in group {name}"},
    {"summary.subject.pipeline", "pipeline {name}"},
    {"summary.subject.queue", "queue {name}"},
    {"summary.subject.queue-consumer", "queue consumer {name}"},
    {"summary.subject.partitions", "most affected partition"},

    {"summary.row.shown", "[{label}]"},
    {"summary.row.more", "and {count} more {count?metric|metrics} (--metrics all)"},
    {"summary.cell.range", "{low} to {high}"},
    {"summary.cell.total", "{total} ({low} to {high})"},

    // Producers.
    {"summary.row.acked", "acknowledged"},
    {"summary.row.failed", "failed"},
    {"summary.row.failed-in-log", "failed but in the log"},
    {"summary.row.indeterminate", "indeterminate"},
    {"summary.note.indeterminate", "neither acknowledged nor failed"},
    {"summary.row.not-taken", "never sent (not_taken)"},
    {"summary.note.not-taken", "backpressure, or an error stopped the producer"},
    {"summary.row.lost", "lost"},
    {"summary.note.lost", "acknowledged but missing from the log"},
    {"summary.note.lost-in-queue", "acknowledged but lost by the queue"},
    {"summary.row.duplicated", "duplicated"},
    {"summary.row.reordered", "reordered"},
    {"summary.row.reordered-by-key", "reordered within a key"},
    {"summary.row.split-keys", "keys in several partitions (split_keys)"},
    {"summary.row.gap", "longest write outage (gap)"},
    {"summary.row.partition-gap", "longest write outage of a partition (gap)"},
    {"summary.row.blocked", "longest time blocked on sending"},
    {"summary.row.produce-latency", "produce latency {statistic}"},
    {"summary.row.latency.client-queue", "client queue (batching and buffering)"},
    {"summary.row.latency.retries", "retries and backoff"},
    {"summary.row.latency.network", "network"},
    {"summary.row.latency.broker-queue", "broker request queue"},
    {"summary.row.latency.append", "log append"},
    {"summary.row.latency.replication", "replication"},
    {"summary.row.latency.compression", "compression (in the producer)"},
    {"summary.row.latency.purgatory", "purgatory (other partitions of the request)"},

    // Consumers.
    {"summary.row.delivered", "delivered"},
    {"summary.row.processed", "processed"},
    {"summary.row.redelivered", "redelivered"},
    {"summary.row.never-processed", "never processed"},
    {"summary.note.never-processed", "their offsets were already committed"},
    {"summary.row.processed-again", "processed again"},
    {"summary.row.processed-out-of-order", "processed out of order"},
    {"summary.row.retried", "retried"},
    {"summary.row.sent-on", "sent to retry topics (sent_on)"},
    {"summary.row.dead-lettered", "dead-lettered"},
    {"summary.row.dead-lettered-again", "dead-lettered again"},
    {"summary.row.given-up", "skipped after a failure (given_up)"},
    {"summary.row.deduplicated", "deduplicated"},
    {"summary.row.skipped", "skipped"},
    {"summary.note.skipped", "never returned by poll()"},
    {"summary.row.aborted-reads", "aborted reads"},
    {"summary.note.aborted-reads", "records of aborted transactions"},
    {"summary.row.before-start", "written before the group's start offset"},
    {"summary.row.compacted", "compacted before the group read them"},
    {"summary.row.deleted-before-start", "deleted before the group started"},
    {"summary.row.out-of-order", "delivered out of order"},
    {"summary.row.unread", "unread at the end"},
    {"summary.row.end-to-end", "end-to-end latency {statistic}"},
    {"summary.row.max-lag", "max consumer lag"},
    {"summary.row.final-lag", "consumer lag at end of load"},
    {"summary.row.lag", "consumer lag, max / at end of load"},
    {"summary.note.no-commit", "undefined without a committed offset"},
    {"summary.note.lag-from-first-commit", "measured from the first commit on"},
    {"summary.note.lag-below-unread", "excludes records above the high watermark"},
    {"summary.row.rebalances", "rebalances"},
    {"summary.row.pause", "longest partition pause (rebalance_pause)"},
    {"summary.row.recovery", "longest pause including catch-up"},
    {"summary.row.pause.notice", "until the new owner starts to rejoin"},
    {"summary.row.pause.commit", "offset commit"},
    {"summary.row.pause.listeners", "rebalance listeners"},
    {"summary.row.pause.join", "JoinGroup (waiting for all members)"},
    {"summary.row.pause.sync", "SyncGroup (waiting for the assignment)"},
    {"summary.row.pause.detection", "until the group reacts"},
    {"summary.row.pause.target", "until the new target assignment"},
    {"summary.row.pause.heartbeat", "new owner's next heartbeat and poll()"},
    {"summary.row.pause.first-fetch", "first fetch"},
    {"summary.row.pause.catch-up", "catch-up"},

    // Pipelines, queues and partitions.
    {"summary.row.effect-once", "inputs with exactly one output"},
    {"summary.row.effect-twice", "inputs with duplicate output"},
    {"summary.row.effect-missing", "inputs with missing output"},
    {"summary.row.effect-waiting", "inputs not yet processed"},
    {"summary.row.effect-aborted", "outputs from aborted input"},
    {"summary.row.messages", "messages at the end"},
    {"summary.note.no-consumers", "the queue has no consumers"},
    {"summary.row.dead", "time without a running leader (dead)"},
    {"summary.row.diverged", "offsets at which replicas differ (diverged)"},
    {"summary.row.under-min-isr", "time under min.insync.replicas"},

    {"summary.assignment.heading", "final partition assignment"},
    {"summary.assignment.idle", "no partitions"},
    {"summary.assignment.stale", "{owned} (still claims {lost})"},

    {"summary.checks.none", "no checks"},
    {"summary.checks.passed", "{count:check} passed"},
    {"summary.checks.failed", "{failed} of {count:check} failed"},
    {"summary.totals", "{count?fingerprint|fingerprints} {list}   [{runs} x ]{time} simulated, {events:event}"},
    {"summary.next", "next:"},

    // The alerts.
    {"summary.alerts.heading", "alerts[ of {variant}] ({rules:rule}, evaluated every {every})"},
    {"summary.alerts.none", "No alert fired.[ {failed:record} failed.][ Acknowledged records lost: {lost}.]"},
    {"summary.alerts.none-affected",
     "No alert fired, although clients had write outages or consumer pauses for {time}, starting at {since}."
     "[ {failed:record} failed.][ Acknowledged records lost: {lost}.]"},
    {"summary.alerts.first", "{name} fired first, at {at}. Clients had had no write outage or consumer pause by then."},
    {"summary.alerts.first-affected",
     "{name} fired first, at {at}. By then clients had had write outages or consumer pauses for {time}. The first one "
     "began {delay} before the alert."},
    {"summary.alert.firing", "{name}[ ({subject})]: pending at {pending}, firing at {firing}, still firing at the end"},
    {"summary.alert.resolved",
     "{name}[ ({subject})]: pending at {pending}, firing at {firing}, resolved at {end}[; fired {more} more "
     "{more?time|times}]"},
    {"summary.alert.pending", "{name}[ ({subject})]: pending at {pending}, still pending at the end"},
    {"summary.alert.reset",
     "{name}[ ({subject})]: pending at {pending}, reset at {end} without firing[; pending {more} more "
     "{more?time|times}]"},

    // Work that was not finished when the run ended.
    {"summary.pending", "[{variant}: ]still pending at the end: {work;}[; and {more} more]"},
    {"summary.pending-under-load", "[{variant}: ]in progress at the end (settle: 0s): {work;}[; and {more} more]"},
    {"summary.pending.no-controller", "the quorum has no active controller"},
    {"summary.pending.broker-down", "{broker} is down"},
    {"summary.pending.broker-fenced", "{broker} is fenced"},
    {"summary.pending.partition.no-leader", "{partition} has no leader"},
    {"summary.pending.partition.under-replicated", "{partition} is under-replicated"},
    {"summary.pending.partition.uncommitted", "{partition} has records above the high watermark"},
    {"summary.pending.partition.replicas-differ", "the replicas of {partition} have different log end offsets"},
    {"summary.pending.partition.no-owner", "{partition} has no owner in group {group}"},
    {"summary.pending.unacknowledged", "producer {producer} has unacknowledged records"},
    {"summary.pending.resend", "producer {producer} has records to resend"},
    {"summary.pending.in-flight", "producer {producer} has requests in flight"},
    {"summary.pending.starting", "consumer {consumer} is starting"},
    {"summary.pending.restart", "consumer {consumer} has not restarted yet"},
    {"summary.pending.busy", "consumer {consumer} is still processing or committing"},
    {"summary.pending.behind", "consumer {consumer} has not caught up on {partition}"},
    {"summary.pending.commit-response", "consumer {consumer} is waiting for a commit response"},
    {"summary.pending.dead-member",
     "consumer {consumer} is down but still in group {group}, and {partition} has unread records"},
    {"summary.pending.not-stable", "group {group} is not stable"},
    {"summary.pending.not-committed", "group {group} has not committed its position in {partition}"},
    {"summary.pending.queue.unacknowledged", "producer {producer} has unacknowledged messages"},
    {"summary.pending.queue.in-flight", "{queue} has requests in flight"},
    {"summary.pending.queue.busy", "consumer {consumer} is still processing messages"},
    {"summary.pending.queue.undelivered", "consumer {consumer} has messages left to receive"},

    // --seeds and --quiet.
    {"summary.seed", "seed {seed}"},
    {"summary.seeds.min", "min"},
    {"summary.seeds.median", "median"},
    {"summary.seeds.max", "max"},
    {"summary.seeds.most-common", "{value} in {count} of {runs:run}"},
    {"summary.seeds.no-checks", "seeds {seeds}: no checks"},
    {"summary.seeds.passed", "seeds {seeds}: all checks passed for every seed"},
    {"summary.seeds.failed", "seeds {seeds}: checks failed for {count:seed}: {list}[ and {more} more]"},
    {"summary.seeds.first-failure", "first failure: seed {seed}"},
    {"summary.seeds.also-failed", "[{place} ](and {count} more {count?seed|seeds})"},
};

}  // namespace

std::span<const Template> summary_templates() { return kSummaryTemplates; }

}  // namespace kafkasim::sim
