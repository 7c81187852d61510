// The templates of `kafkasim test`.
#include "sim/common/text/catalogue.hpp"

namespace kafkasim::sim {

// NOLINTNEXTLINE(readability-function-size): the function is a table
std::span<const Template> test_templates() {
  static constexpr Template kTemplates[] = {
      {"test.schedule.baseline", "no fault is injected"},
      {"test.schedule.lagging-followers", "the leader fails while its followers lag"},
      {"test.schedule.lost-produce-response", "a produce response is lost"},
      {"test.schedule.late-produce-response", "produce responses are {time} late"},
      {"test.schedule.rejected-records", "the brokers reject some records with an error that no client retries"},
      {"test.schedule.long-outage", "no produce request arrives for {time}, shortly before the last record"},
      {"test.schedule.too-few-replicas", "the followers of a partition shut down"},
      {"test.schedule.rolling-restart", "the brokers restart one by one"},
      {"test.schedule.lost-end-txn-response", "the response to the end of a transaction is lost"},
      {"test.schedule.coordinator-crash", "the coordinator crashes"},
      {"test.schedule.lost-commit-response", "the response to an offset commit is lost"},
      {"test.schedule.forced-rebalance", "the members are removed from their groups"},
      {"test.schedule.kill-after-commit", "the worker is killed when it commits"},
      {"test.schedule.kill-after-fetch", "the worker is killed after a fetch"},

      {"test.bug.lost", "acknowledged records are lost"},
      {"test.evidence.lost", "The final logs lack {count} acknowledged {count?record|records} of {of}."},
      {"test.cure.lost", "Set acks=all, and give the topic three replicas and min.insync.replicas=2."},
      {"test.cure.lost-with-acks-all",
       "Give the topic three replicas and min.insync.replicas=2, and do not allow unclean leader elections. `kafkasim "
       "why` explains the recorded run."},
      {"test.bug.weak-acks", "a producer does not wait for the followers"},
      {"test.evidence.weak-acks", "A producer of {of} does not use acks=all. This run lost no record."},
      {"test.cure.weak-acks", "Set acks=all."},
      {"test.confirm.replicas", "Give the topic several replicas, and do not delete it at the end."},
      {"test.bug.duplicated", "retries write records twice"},
      {"test.evidence.duplicated", "The logs have {count} extra {count?copy|copies} of records of {of}."},
      {"test.cure.duplicated",
       "Set enable.idempotence=true. If your consumers tolerate duplicates, add --ignore duplicated."},
      {"test.bug.resent", "records are sent again after a timeout, and are stored twice"},
      {"test.evidence.resent",
       "The logs have {count} extra {count?copy|copies} of records of {of}. Each has a new timestamp or sequence "
       "number, "
       "and was sent when an equal record had waited for its acknowledgement."},
      {"test.evidence.distinct", "Without faults, the command writes {count:record}, and all of them differ."},
      {"test.cure.resent",
       "A timeout does not mean that the record is not stored, and idempotence does not cover a second send. Let the "
       "producer retry until its delivery timeout, or remove duplicates by an id in the consumer."},
      {"test.cure.resent-without-idempotence",
       "Set enable.idempotence=true, and let only the producer retry. A timeout does not mean that the record is not "
       "stored."},
      {"test.confirm.unique-records",
       "Requests cannot show that equal records are the same one. If they are, add --unique-records."},
      {"test.bug.reordered", "retries change the order of records"},
      {"test.evidence.reordered", "The logs have {count:record} of {of} after later ones."},
      {"test.cure.reordered", "Set enable.idempotence=true."},
      {"test.confirm.order", "Requests cannot show whether the order matters to you. Let the command check it."},
      {"test.bug.ignored-error", "send errors are ignored"},
      {"test.evidence.ignored-error", "The command succeeded, although a broker rejected {count:record} of {of}."},
      {"test.cure.ignored-error",
       "Check the result of each send, in its callback or future, and fail or keep the record. flush() does not report "
       "it."},
      {"test.bug.unfinished-send", "the command does not wait until its records are acknowledged"},
      {"test.evidence.unfinished-send",
       "The command succeeded, although {count:record} of {of} had no acknowledgement, and no broker stores "
       "{count?it|them}."},
      {"test.cure.unfinished-send",
       "Call flush() or close() before the process exits, allow retries, and check the result of each send."},
      {"test.bug.missing", "the command succeeds, but records are missing"},
      {"test.evidence.missing", "No request shows {count:record} of {of}."},
      {"test.evidence.of-stated", "It wrote {written}, and --records says {expected}."},
      {"test.evidence.of-baseline", "It wrote {written}, and {expected} in a run without faults."},
      {"test.cure.missing", "Call flush() or close() before the process exits, and check the result of each send."},
      {"test.confirm.records", "If a successful command always writes the same number of records, add --records N."},
      {"test.confirm.count", "Let the command count these records, and fail if some are missing."},
      {"test.bug.aborted-read", "a consumer reads records of aborted transactions"},
      {"test.evidence.aborted-read",
       "A consumer of {of} fetched {count} aborted {count?record|records} with isolation.level=read_uncommitted."},
      {"test.cure.aborted-read", "Set isolation.level=read_committed."},
      {"test.bug.uncommitted-read", "a consumer would read records of aborted transactions"},
      {"test.evidence.uncommitted-read",
       "A consumer of {of} fetched {count:record} of transactions with isolation.level=read_uncommitted. None was "
       "aborted."},
      {"test.cure.uncommitted-read", "Set isolation.level=read_committed."},
      {"test.confirm.abort", "Let the command abort one transaction."},
      {"test.bug.poll-timeout", "a handler is slower than max.poll.interval.ms"},
      {"test.evidence.poll-timeout",
       "A consumer of {of} left its group {count} {count?time|times} because of max.poll.interval.ms."},
      {"test.cure.poll-timeout",
       "Take fewer records in each poll (max.poll.records), raise max.poll.interval.ms, or pause the partitions and "
       "keep polling."},
      {"test.bug.unprocessed", "offsets are committed before their records are processed"},
      {"test.evidence.unprocessed", "Group {of} has committed past {count:record} that the witness file lacks."},
      {"test.cure.unprocessed",
       "Commit an offset only after its record is processed. With auto commit in librdkafka, store the offset after "
       "the work."},
      {"test.bug.skipped", "a group skips records"},
      {"test.evidence.skipped", "Group {of} has committed past {count:record} that it never fetched."},
      {"test.cure.skipped", "Commit only the offsets of processed records, and set auto.offset.reset=earliest."},
      {"test.confirm.seek", "Requests cannot show whether the consumer seeks on purpose."},

      {"test.needs.worker", "Run the consumer with --worker COMMAND, so that kafkasim can kill it."},
      {"test.needs.witness",
       "Let the worker append a line such as orders-0@42 to the file $KAFKASIM_WITNESS after each processed record."},
      {"test.needs.worker-and-witness",
       "Run the consumer with --worker COMMAND, and let it append a line such as orders-0@42 to the file "
       "$KAFKASIM_WITNESS after each processed record."},
      {"test.no-result", "`kafkasim serve` gave no result; see {log}."},
      {"test.did-not-end", "The command did not end within {time}; see {log}."},
      {"test.no-effect", "The fault met no request."},
      {"test.failed-before", "The command failed before the fault; see {log}."},
      {"test.failed-with", "The command reported the fault ({outcome})."},
      {"test.fails-without-fault", "The command fails without any fault ({outcome}); see {log}."},
      {"test.no-connection",
       "The command made no connection. It must take its bootstrap.servers from KAFKA_BOOTSTRAP_SERVERS. If it does, "
       "it may exit without flush(); --records N checks that."},
      {"test.no-records",
       "The command wrote and read no record, so there is nothing to test. It may exit without flush(); --records N "
       "checks that."},
      {"test.interrupted", "The test was interrupted."},
      {"test.out-of-time", "The test reached its time limit of {time}; raise --timeout."},
      {"test.note.one-job",
       "The command failed when it ran twice at once, so it ran alone. --jobs 1 skips this attempt."},
      {"test.note.idle-worker",
       "The worker read no record. Create its topics in a scenario file, and set auto.offset.reset=earliest."},
      {"test.note.shared-fetches", "The fetches of group {group} were not checked. Give each group its own client.id."},
      {"test.note.stray-witness",
       "The witness lines of group {group} were not checked, because one of them names no record that exactly one "
       "group has fetched. Write GROUP TOPIC-PARTITION@OFFSET."},
      {"test.note.records",
       "Requests do not show records that never leave the client. --records N checks their number."},

      {"test.progress.baseline", "running the command twice without faults"},
      {"test.progress.alone", "the command has failed; running it alone"},
      {"test.progress.schedule", "{ended} of {all}  {name}: {status} ({time})"},
      {"test.baseline", "A run without faults takes {time}."},
      {"test.writes", "{of} writes {count:record} to {topics} (acks={acks}, {kind})."},
      {"test.transactions", "transactions"},
      {"test.idempotence", "idempotence"},
      {"test.no-idempotence", "no idempotence"},
      {"test.reads", "{of} reads {count:record}."},
      {"test.groups", "Groups: {groups}."},
      {"test.label.when", "when"},
      {"test.label.evidence", "evidence"},
      {"test.label.confirm", "unproven"},
      {"test.label.cure", "cure"},
      {"test.label.repeat", "repeat"},
      {"test.label.recorded", "replay"},
      {"test.when", "{title}[; also in {also}]"},
      {"test.reported", "{names}: the command failed, so it has reported the fault"},
      {"test.not-tested", "not tested: {names}. {why}"},
      {"test.total",
       "{bugs} {bugs?bug|bugs} and {warnings} {warnings?warning|warnings}; {tested} of {schedules} schedules tested in "
       "{time}"},
  };
  return kTemplates;
}

}  // namespace kafkasim::sim
