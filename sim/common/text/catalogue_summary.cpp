// Messages of the run summary and of the tables of --seeds.
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim {
namespace {

// The label of a row has no parentheses, because the names of its clients follow in parentheses.
constexpr Template kSummaryTemplates[] = {
    {"summary.heading", "seed {seed}, Kafka {version}[, {mode}]"},

    // The headings of the table, and the clients of a row.
    {"summary.measurements", "Measurements"},
    {"summary.no-measurements", "No client sends or receives records."},
    {"summary.expectations", "Measured by the expectations"},
    {"summary.continued", "{title}, continued"},
    {"summary.section.scenario", "Scenario"},
    {"summary.section.durability", "Durability"},
    {"summary.section.order", "Order"},
    {"summary.section.pauses", "Pauses"},
    {"summary.section.lag", "Lag"},
    {"summary.section.latency", "Latency"},
    {"summary.section.other", "Other"},
    {"summary.section.expectations", "Expected"},
    {"summary.row.estimate", "(estimate)"},
    {"summary.row.left-out", "time without load (--focus)"},
    {"summary.client.group-producers", "{name}'s producers"},
    {"summary.client.each", "each"},
    {"summary.client.each-of", "each: {names}"},
    {"summary.client.some", "{count} clients"},
    {"summary.client.total", "total of {count}"},
    {"summary.client.worst", "worst of {count}[: {name}]"},

    {"summary.row.shown", "[{label}]"},
    {"summary.row.in-order", "out of order, duplicated, repeated"},
    {"summary.row.of-total", "[{part} ]of {total}"},
    {"summary.row.committed-lag", "committed lag {lag}"},
    {"summary.row.pause-sum", "sum {time}"},
    {"summary.row.rebalances", "{count:rebalance}"},
    {"summary.note.limited", "[{columns}: ][{clients}: ][{seeds}, ]{what}"},
    {"summary.note.instances", "counts and percentiles cover all instances; other times are the highest"},
    {"summary.note.coverage", "{what}; a full run has other figures"},
    {"summary.note.estimate", "~ marks an estimate of --focus"},

    // Producers.
    {"summary.note.at-risk", "records at risk were acknowledged while no follower had them"},
    {"summary.note.behind-send", "latencies omit the time that records waited behind a blocked send()"},
    {"summary.note.partition-gap", "the write outage is that of the worst partition"},

    // Consumers.
    {"summary.during-start-up", "during start-up, {what}"},
    {"summary.warm-start",
     "The run includes the start-up of a group. 'start: warm' leaves it out, as in the file of kafkasim new."},
    {"summary.note.may-lose", "a leader failure can lose records without acks=all, although none is lost"},
    {"summary.note.after-start-up", "rebalances, partition pauses, lag and delivery times are after start-up"},
    {"summary.note.lag-after-start-up", "lag and delivery times are after start-up"},
    {"summary.note.with-start-up", "the figures include the group's start-up"},
    {"summary.note.no-keys", "records without a key have an order only within each partition"},
    {"summary.note.first-processing", "key order and latency count each record only the first time"},
    {"summary.answer", "Answer: {text}"},
    {"flow.lost", "{records} lost"},
    {"flow.acknowledged-and-lost", "{records} acknowledged, then lost"},
    {"flow.aborted-reads", "reads {records} aborted {records?record|records}"},
    {"flow.from-forwarding", "a forwarded record counts from its last send()"},
    {"flow.lost-after-delivery", "{records} lost after delivery"},
    {"flow.failed", "{records} failed"},
    {"flow.resent", "{records} failed and sent again"},
    {"flow.missing", "{records} not delivered"},
    {"flow.unacknowledged", "{records} not acknowledged"},
    {"flow.dropped", "{records} dropped when the producer stopped"},
    {"flow.pending", "{records} still in the producer at the end"},
    {"flow.unread", "{records} unread at the end, after up to {time}"},
    {"flow.in-transit", "{records} still waiting at the end"},
    {"flow.skipped", "{records} skipped"},
    {"flow.duplicated", "{records} duplicated"},
    {"flow.redelivered", "{records} redelivered"},
    {"flow.before-start", "{records} never read: sent before the group started"},
    {"flow.aborted", "{records} aborted, not read"},
    {"flow.compacted", "{records} compacted before delivery"},
    {"flow.filtered", "{records} aborted or compacted"},
    {"flow.blocked", "send() blocked, {time} in total"},
    {"summary.note.no-commit", "there is no committed lag without a committed offset"},
    {"summary.note.lag-from-first-commit", "the committed lag is measured from the first commit on"},
    {"summary.note.lag-below-unread", "the committed lag counts only from a commit to the high watermark"},

    // Pipelines, queues and partitions.

    {"summary.assignment.heading", "Final partition assignment"},
    {"summary.assignment.idle", "no partitions"},
    {"summary.assignment.stale", "{owned} (still claims {lost})"},

    {"summary.checks.partial", "partial result"},
    {"summary.checks.none-judged", "no expectation judged"},
    {"summary.checks.some-judged", "no verdict: only {count:expectation} judged, without a failure"},
    {"summary.checks.none", "no expectations"},
    {"summary.checks.passed", "{count:expectation} passed"},
    {"summary.checks.failed", "{failed} of {count:expectation} failed{failed?:|, first:} {check}"},
    {"summary.checks.see-above", "{verdict} (see above)"},
    {"summary.totals",
     "{count?fingerprint|fingerprints} {list}   [{runs} x ]{time} simulated[ ({skipped} idle and skipped)], "
     "{events:event}"},
    {"summary.next", "next:"},
    {"summary.next.also", "also: {commands}"},

    // The alerts.
    {"summary.alerts.heading", "alerts[ of {variant}] ({rules:rule}, evaluated every {every})"},
    {"summary.alerts.none", "No alert fired.[ {failed:record} failed.][ Acknowledged records lost: {lost}.]"},
    {"summary.alerts.none-affected",
     "No alert fired, although clients had outages or consumer pauses for {time}, starting at {since}."
     "[ {failed:record} failed.][ Acknowledged records lost: {lost}.]"},
    {"summary.alerts.first",
     "{name} fired first, at {at}. Before that, clients had no outage or consumer pause of 1 s or more."},
    {"summary.alerts.first-affected",
     "{name} fired first, at {at}. Before that, clients had outages or consumer pauses for {time}. The "
     "first one began {delay} before the alert."},
    {"summary.alert.firing", "{name}[ ({subject})]: pending at {pending}, firing at {firing}, still firing at the end"},
    {"summary.alert.resolved",
     "{name}[ ({subject})]: pending at {pending}, firing at {firing}, resolved at {end}[; fired {more} more "
     "{more?time|times}]"},
    {"summary.alert.more-subjects", "{count} more"},
    {"summary.alert.more-series", "{name}: {count} more series with other times (--json lists them)"},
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
    {"summary.pending.broker-unregistered", "{broker} has not registered since its restart"},
    {"summary.pending.partition.no-leader", "{partition} has no leader"},
    {"summary.pending.partition.under-replicated", "{partition} is under-replicated"},
    {"summary.pending.partition.uncommitted", "{partition} has records above the high watermark"},
    {"summary.pending.partition.replicas-differ", "the replicas of {partition} have different log end offsets"},
    {"summary.pending.partition.no-owner", "{partition} has no owner in group {group}"},
    {"summary.pending.unacknowledged", "producer {producer} has unacknowledged records"},
    {"summary.pending.resend", "producer {producer} has records to resend"},
    {"summary.pending.transaction", "the last transaction of producer {producer} is not complete"},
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
    {"summary.seeds.title", "Measurements, {seeds:seed}"},
    {"summary.seeds.range", "{min} to {max}"},
    {"summary.seeds.in-some", "in some seeds"},
    {"summary.seeds.min", "min"},
    {"summary.seeds.median", "median"},
    {"summary.seeds.max", "max"},
    {"summary.seeds.some", "[{column}: ][{what} ]in {count} of {seeds:seed}[; max with seed {worst}]"},
    {"summary.seeds.long-wait", "1 s or more"},
    {"summary.seeds.measured", "measured"},
    {"summary.seeds.no-checks", "seeds {seeds}: no expectations"},
    {"summary.seeds.not-judged", "seeds {seeds}: no verdict; run without --focus to judge all expectations"},
    {"summary.seeds.passed", "seeds {seeds}: all expectations passed for every seed"},
    {"summary.seeds.failed", "seeds {seeds}: expectations failed for {count:seed}: {list}[ and {more} more]"},
    {"summary.seeds.failed-runs", "expectations failed in {count} of {runs:run}"},
    {"summary.seeds.fails", "[{column}: ]fails in {count} of {seeds:seed}"},
    {"summary.seeds.no-verdict", "no verdict"},
    {"summary.seeds.first-failure", "first failure: seed {seed}"},
    {"summary.seeds.also-failed", "[{place} ](and {count} more {count?seed|seeds})"},
};

}  // namespace

std::span<const Template> summary_templates() { return kSummaryTemplates; }

}  // namespace kafkasim::sim
