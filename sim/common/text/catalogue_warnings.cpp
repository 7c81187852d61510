// The wording of the warnings of a run.
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim {
namespace {

constexpr Template kWarningTemplates[] = {
    // Outcomes of timeline entries.
    {"warning.entry.applied", "the entry {entry} is applied[, but {reason}]"},
    {"warning.entry.no-target", "the entry {entry} has no target[: {reason}]"},
    {"warning.entry.no-effect", "the entry {entry} has no effect[: {reason}]"},
    {"warning.entry.shortened", "the entry {entry} is shortened[: {reason}]"},
    {"warning.entry.never-ran", "the entry {entry} never ran[: {reason}]"},
    {"warning.rest-of-script", "{count:later step} of its script never ran either"},
    {"warning.empty-target", "the target[ '{target}'] selects no machine at that time"},
    {"warning.not-running", "{hosts#machine} {hosts?is|are} not running"},
    {"warning.starting", "the start of {hosts#machine} is already scheduled or in progress"},
    {"warning.frozen", "{hosts#machine} {hosts?is|are} still frozen"},
    {"warning.not-frozen", "{hosts#machine} {hosts?is|are} not frozen"},
    {"warning.no-partition", "{hosts#member} {hosts?has|have} no partition"},
    {"warning.no-record", "{hosts#member} {hosts?receives|receive} no record while it lasts"},
    {"warning.not-paused", "{hosts#member} {hosts?has|have} not called pause()"},
    {"warning.no-replica", "{hosts#broker} {hosts?has|have} no replica of that partition"},
    {"warning.no-data", "{hosts#broker} {hosts?has|have} no such records"},
    {"warning.finished", "{hosts#producer} {hosts?sends|send} no more records"},
    {"warning.no-link", "its sides are the same machines"},
    {"warning.no-fault", "no fault that it can end is active"},
    {"warning.normal-speed", "the disk keeps its normal speed"},
    {"warning.no-time", "it lasts for 0 s"},
    {"warning.same-value", "{hosts#client} already {hosts?has|have} that value"},
    {"warning.no-message", "no message matches it while it lasts"},
    {"warning.result", "it ends with '{result}'"},
    {"warning.at", "at {at}, {reason}"},
    {"warning.idle-runs", "{count} of its {runs} runs {count?has|have} no effect; at {at}, {reason}"},
    {"warning.other-machine", "'{target}' means {hosts#machine} by then, so it does not end the fault of {entry}"},
    {"warning.follows", "it waits for {entry}, which never ran"},
    {"warning.not-due", "the traffic ended at {end}, before the entry was due"},
    {"warning.cut-short", "the traffic ends at {end}, after {span} of its {planned}"},
    {"warning.ended-early", "another entry ends it after {span} of its {planned}"},
    {"warning.kept-down", "{host} stays down afterwards, because the entry {entry} has no 'for'"},
    {"warning.interrupted", "its effect on {host} ends at {at}, after {span}"},
    {"warning.repeats", "the traffic ends at {end}, after {count:run} and before its 'until'"},
    {"warning.not-restarted", "the traffic ends at {end}, before the restart of {hosts#machine}"},
    {"warning.unfinished", "the traffic ends at {end}, before the entry is complete"},
    {"warning.at-the-end", "it begins at {end}, when the traffic ends"},
    {"warning.repaired",
     "the traffic ends at {end}, and the simulator then repairs the fault. It has lasted {span}, which is less than "
     "the session timeout of {timeout}"},

    // Clients.
    {"warning.producer.silent", "producer {producer} sends no record[: {reason}]"},
    {"warning.producer.count", "producer {producer} sends only {sent} of the {count:record} of its 'count'"},
    {"warning.no-rate", "it has neither a 'rate' nor a 'send' in the timeline"},
    {"warning.late-start", "it does not start before the traffic ends"},
    {"warning.group.no-producer", "group {group} receives no record: no producer writes to {topics#topic}"},

    // Expectations.
    {"warning.form.counts-partitions",
     "count({metric}) is the number of partitions of {topic}, and not a number of replicas"},
    {"warning.form.no-keys", "{metric} is always 0, because the records have no keys"},
    {"warning.form.statistic", "'{scope}' has no effect here, because {metric} is one statistic of the whole run"},
    {"warning.form.until-entry", "'{text}' checks only the time before its timeline entry"},
    {"warning.expectation", "'{text}' passes, but {difference}"},
    {"warning.shown", "'{text}' shows 0, but {difference}"},
    {"warning.only.one-way", "{metric}() counts only one of the ways in which a group can miss records"},
    {"warning.only.topics", "{metric}() without an argument leaves out queues"},
    {"warning.only.log", "{metric}() looks only at the log, and not at the consumers"},
    {"warning.only.partition-log", "{metric}() looks only at the log of each partition, and not at the consumers"},
    {"warning.only.acknowledged", "{metric}() counts only acknowledged records"},
    {"warning.only.delivery-order", "this metric does not check the order in which the records of a key are processed"},
    {"warning.only.offsets", "{metric}() compares only offsets within a partition, and only for some applications"},
    {"warning.only.undelivered", "{metric}() leaves out the records that were delivered and never processed"},
    {"warning.only.after-start", "{metric}() leaves out the records from before the start of the group"},
    {"warning.only.delivered", "{metric}() leaves out the records that were never delivered"},
    {"warning.only.same-offset", "{metric}() leaves out the duplicates in the log"},
    {"warning.only.reported", "{metric}() leaves out the records that the application never passed to send()"},
    {"warning.only.produce-latency", "{metric}() ends with the acknowledgement, and not at a consumer"},
    {"warning.only.until-poll", "{metric}() ends when poll() returns the record, before its processing"},
    {"warning.only.all-partitions", "a record of any partition ends a {metric}()"},
    {"warning.only.until-assignment", "{metric}() leaves out the time in the rebalance listener"},
    {"warning.only.outstanding", "{metric}() counts only the time in which a producer had records for the partition"},
    {"warning.only.after-repair", "only after the traffic has ended, when the simulator repairs the remaining faults"},
    {"warning.only.at-the-end", "it checks only the end of the run"},
    {"warning.only.results-in-range",
     "its scope leaves out the records that were acknowledged or failed at another time"},
    {"warning.only.finished-in-range",
     "its scope leaves out the records that were still waiting at its end. One of them took {time}"},
    {"warning.only.until-end",
     "{metric}() rises after the end of its scope. It does not count a record at the time of its send()"},
    {"warning.only.average", "{metric}() has one value for its whole scope"},
    {"warning.only.after-traffic",
     "it checks only the end of the run, after the producers have stopped. The scope 'at {time}' checks the end of "
     "the traffic"},
    {"warning.only.after-backlog",
     "only after the producers have stopped. The group then still had {count:record} to process"},
    {"warning.only.nothing-acknowledged", "no record was acknowledged"},
    {"warning.only.nothing-delivered", "the group received no record"},
    {"warning.only.each-partition",
     "it checks the order only within each partition. The records have no keys, and group {group} reads them from "
     "{count:partition}"},
    {"warning.only.still-waiting",
     "records were still waiting when the traffic ended and the simulator repaired the remaining faults"},

    // Advice.
    {"warning.advice.longer", "set a longer 'duration'[ that covers the recovery after {end}]"},
    {"warning.advice.gets", "if you expect that, add 'gets: {result}'"},
    {"warning.advice.id", "to end the fault of {entry}, write '{verb}: {id}'"},
    {"warning.advice.new-id", "give {entry} an id such as 'id: fault', and write '{verb}: fault'"},
    {"warning.advice.pairs",
     "'start' ends a crash or shutdown, 'thaw' a freeze, 'heal' a network fault, and 'resume' a pause"},
    {"warning.advice.leader", "a broker that is down stays the leader until the controller notices that"},
    {"warning.advice.manual", "to start a client from the timeline, give it 'start: manual'"},
    {"warning.advice.rate-of-process", "a producer always starts with the rate of its definition"},
    {"warning.advice.rate", "add 'rate: 10/s', for example"},
    {"warning.advice.partition", "name a partition, as in '{form}'"},
    {"warning.advice.keys", "give the producer keys, such as 'key: uniform(20)', or check all records with '{form}'"},
    {"warning.advice.top-level", "for the rest of the run, use the top-level 'expect' with the scope 'after TIME'"},
    {"warning.advice.range", "for a part of the run, write 'during ID' or 'from TIME to TIME'"},
    {"warning.advice.each-record", "to check each record, write '{form}'; for a part of the run, use 'during ID'"},
    {"warning.advice.shown", "you may mean '{form}'[, which is {value}]"},
    {"warning.advice.form", "you may mean '{form}'[, which fails with {value}]"},

    // Output.
    {"warning.line", "[{variants}: ]{text}[ ({seeds})]"},
    {"warning.seeds", "in {count} of {total:seed}; this is seed {seed}"},
    {"warning.count", "{count:warning}"},
    {"warning.more", "{count} more {count?warning is|warnings are} in the output of --all and --json"},
    {"warning.picture",
     "warning: '{name}' will be a directory of results; for {page?a report, use `kafkasim report|a picture, use "
     "`kafkasim plot} FILE -o {word}`"},
    {"warning.report-name",
     "warning: '{name}' will be an HTML report; end its name with .html, or use `kafkasim plot` for a picture"},
};

}  // namespace

std::span<const Template> warning_templates() { return kWarningTemplates; }

}  // namespace kafkasim::sim
