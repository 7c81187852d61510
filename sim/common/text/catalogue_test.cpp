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
      {"test.schedule.retriable-error", "one produce request gets an error that clients retry"},
      {"test.schedule.rejected-records", "the brokers reject some records with an error that no client retries"},
      {"test.schedule.rejected-topic",
       "a broker rejects one request for one topic[ ({topic})], with an error that no client retries"},
      {"test.schedule.exhausted-retries", "the brokers reject all records with a retriable error for {time}"},
      {"test.schedule.kill-during-outage", "no produce request arrives for {time}, and then the worker is killed"},
      {"test.schedule.long-outage", "no produce request arrives for {time}, shortly before the last record"},
      {"test.schedule.too-few-replicas", "the followers of a partition shut down"},
      {"test.schedule.rolling-restart", "the brokers restart one by one"},
      {"test.schedule.lost-end-txn-response", "the response to the end of a transaction is lost"},
      {"test.schedule.coordinator-crash", "the coordinator crashes"},
      {"test.schedule.lost-commit-response", "the response to an offset commit is lost"},
      {"test.schedule.rejected-commit",
       "{count?one offset commit is|two offset commits are} rejected while the worker is busy"},
      {"test.schedule.forced-rebalance", "the members are removed from their groups"},
      {"test.schedule.kill-after-commit", "the worker is killed right after a commit"},
      {"test.schedule.kill-before-commit", "the worker is killed, and its last commit does not arrive"},
      {"test.schedule.kill-after-fetch", "the worker is killed after a fetch"},
      {"test.schedule.rebalance-during-work", "the members are removed from their groups while the worker is busy"},
      {"test.schedule.graceful-rebalance", "a rebalance revokes the partitions, and the worker can still commit"},
      {"test.schedule.kill-during-work", "the worker is killed while it is busy"},
      {"test.schedule.sigterm-during-work", "the worker gets SIGTERM while it is busy"},
      {"test.schedule.sigterm-after-command", "the worker gets SIGTERM right after the command has ended"},
      {"test.schedule.sigterm-during-retries",
       "the last records need retries, and the worker gets SIGTERM right after the command has ended"},

      {"test.bug.lost", "acknowledged records are lost"},
      {"test.evidence.lost",
       "The final logs lack {count} acknowledged {count?record|records} of {of}[ in topic {topic}]."},
      {"test.cure.lost", "Wait for all in-sync replicas, and give the topic three replicas and min.insync.replicas=2."},
      {"test.cure.lost-with-acks-all",
       "Give the topic three replicas and min.insync.replicas=2, and do not allow unclean leader elections. `kafkasim "
       "why` explains the recorded run."},
      {"test.cure.lost-in-retry",
       "No broker has failed. The client may have used one sequence number for two batches."},
      {"test.bug.weak-acks", "a producer does not wait for the followers"},
      {"test.evidence.weak-acks",
       "A producer of {of} does not use acks=all[ for topic {topic}]. This run lost no record."},
      {"test.cure.weak-acks", "Wait for all in-sync replicas."},
      {"test.confirm.replicas",
       "A loss needs a topic with several replicas, and a failover before the topic is deleted."},
      {"test.bug.duplicated", "retries write records twice"},
      {"test.evidence.duplicated",
       "The logs have {count} extra {count?copy|copies} of records of {of}[ in topic {topic}]."},
      {"test.cure.duplicated",
       "Only an idempotent producer can retry safely. If your consumers tolerate duplicates, add --ignore duplicated."},
      {"test.cure.duplicated-or-resent",
       "Only an idempotent producer can retry safely. Your own code must not send a record again. If your consumers "
       "tolerate duplicates, add --ignore duplicated."},
      {"test.cure.new-sequence",
       "The producer is idempotent, but it sent the records again with another producer id, epoch or sequence number. "
       "Do not send a failed record again in your own code. If the library does so, wait for each send before the next "
       "one, or use transactions."},
      {"test.bug.resent", "the application sends records again, and they are stored twice"},
      {"test.evidence.resent",
       "The logs have {count} {count?record|records} of {of}[ in topic {topic}] that {count?equals|equal} an earlier "
       "one, but "
       "{count?has|have} a new timestamp or sequence number."},
      {"test.evidence.distinct", "Without faults, all records of {of} differ."},
      {"test.cure.resent",
       "A timeout does not mean that the record is not stored, and idempotence does not cover a second send. Let the "
       "producer retry until its delivery timeout, or remove duplicates by an id in the consumer."},
      {"test.cure.resent-without-idempotence",
       "A timeout does not mean that the record is not stored. Use an idempotent producer, and let only the producer "
       "retry."},
      {"test.cure.resent-in-transaction",
       "A transaction can be committed although its commit has timed out. Retry the commit, and send the records again "
       "only after a successful abort."},
      {"test.confirm.unique-records",
       "Requests cannot show that equal records are the same one. If they are, add --unique-records."},
      {"test.bug.redelivered", "redelivered input is written to the output twice"},
      {"test.evidence.redelivered",
       "{of} fetched some of its input again, and the logs have {count:record} too many[ in topic {topic}]."},
      {"test.cure.redelivered",
       "Let the consumers of the output remove duplicates by an id, or write the output and the input offsets in one "
       "transaction."},
      {"test.cure.redelivered-outside",
       "The output is in transactions, but the input offsets are not. Send the offsets to the transaction."},
      {"test.cure.redelivered-inside",
       "The worker sends its offsets to its transactions, and the requests do not show why it wrote more. Compare the "
       "offsets of each transaction with the input of its records."},
      {"test.confirm.at-least-once",
       "An at-least-once service may write copies, but this one writes more than the fault requires. If there must be "
       "no copy, add --unique-records."},
      {"test.cure.starts-over",
       "The worker commits no offset to Kafka, and it repeated at least a quarter of its output. Does it read from the "
       "beginning at each start? Commit or store the offset of each processed batch."},
      {"test.bug.reordered", "retries change the order of records"},
      {"test.evidence.reordered", "The logs have {count:record} of {of} after later ones."},
      {"test.cure.reordered", "Only an idempotent producer keeps the order in a retry."},
      {"test.cure.reordered-by-resend",
       "No client retries this error, so the application has sent the records again. To keep the order, send no later "
       "record "
       "to that partition until they are acknowledged."},
      {"test.confirm.order", "Requests cannot show whether the order matters to you. Let the command check it."},
      {"test.bug.ignored-error", "the application continues although records are rejected"},
      {"test.evidence.ignored-error",
       "No process exited with a failure, although a broker rejected {count:record} of {of}[ for topic {topic}]."},
      {"test.cure.ignored-error",
       "Check the result of each send, and fail. If you keep such records elsewhere, add --ignore ignored-error."},
      {"test.confirm.rejection",
       "This happens without any fault, so the command may expect it. If not, add --records N."},
      {"test.bug.unfinished-send", "the application continues although records are not acknowledged"},
      {"test.evidence.unfinished-send",
       "No process exited with a failure, although {count:record} of {of}[ for topic {topic}] had no "
       "acknowledgement, and no broker "
       "stores {count?it|them}."},
      {"test.cure.unfinished-send", "Wait for the result of each send before you exit or commit, and allow retries."},
      {"test.bug.missing", "records are missing from the output"},
      {"test.evidence.missing", "The logs lack {count:record} of {of}[ in topic {topic}]."},
      {"test.evidence.missing-after-failure",
       "No broker stores {count:record} that the worker sent[ to topic {topic}]. The worker exited with a failure, and "
       "did not write "
       "{count?it|them} after its restart."},
      {"test.evidence.of-stated", "It wrote {written}, and --records says {expected}."},
      {"test.evidence.of-baseline", "It wrote {written}, and {expected} in a run without faults."},
      {"test.cure.missing", "Wait for the result of each send before the process exits."},
      {"test.cure.missing-output",
       "The worker has committed all its input, but some of the output is missing. The requests do not show why. "
       "Find out what it did with the records that were in progress at the fault."},
      {"test.cure.missing-requests",
       "The command has succeeded, but the service wrote fewer records. Kafka's requests do not show why."},
      {"test.cure.no-flush",
       "The service had accepted these records, and it ended at SIGTERM before a broker had acknowledged them. Answer "
       "a "
       "request only after its record is acknowledged. If a crash may lose accepted records, it is enough to stop "
       "accepting requests at SIGTERM, and then to flush the producer."},
      {"test.cure.resent-by-caller",
       "The service or its caller has sent the record again, and idempotence does not cover a second send. Let the "
       "consumers remove duplicates by an id."},
      {"test.cure.answer-rejected",
       "A broker rejected records, and the service did not send them again. Wait for the result of each send, and "
       "answer "
       "the request with an error if the send has failed."},
      {"test.cure.answer-unfinished",
       "Records got a timeout or a retriable error, and the service gave up on them. Allow retries, and answer a "
       "request "
       "with success only after its record is acknowledged."},
      {"test.confirm.requests",
       "The command may have ignored a request that failed. If it fails at each such request, add --records N."},
      {"test.cure.commit-without-output",
       "The worker committed the input of a send that had failed. After such a send, it must send the record again, "
       "seek back to its input, or exit without a commit. Omitting one commit is not enough, because the consumer "
       "continues with later records. Mark a record as done only after its send has succeeded. If you keep failed "
       "records elsewhere, add --ignore with the id above."},
      {"test.cure.commit-after-failure",
       "The worker exited after a failed send, but the input of that record is committed. Keep the committed offset "
       "before that input, also when the consumer closes."},
      {"test.cure.commit-before-output",
       "Even without faults, the worker sends output after the commit of its input. Commit an offset only after the "
       "output for it is acknowledged."},
      {"test.cure.commit-before-lines",
       "Even without faults, the worker commits records before it has processed them. Commit an offset only after its "
       "record is processed."},
      {"test.cure.commit-before-kill",
       "The worker had committed these records, and had not processed them when it was killed. Commit an offset only "
       "after its record is processed."},
      {"test.cure.first-poll",
       "Even without faults, the worker does not process the first records that it fetches. Does an early poll(), such "
       "as "
       "one that waits for the assignment, drop its result? Process the records of each poll()."},
      {"test.cure.marked-early",
       "These records were not committed. The restarted worker fetched them, but did not process them. Does it mark a "
       "record "
       "as done before the work, for example to remove duplicates? Store such a mark together with the result, or "
       "after it."},
      {"test.cure.overtaken",
       "Even without faults, the worker commits a later record before an earlier one of the same partition is done. A "
       "committed offset covers all earlier records. Commit only up to the first unfinished record, or process the "
       "records of a partition in order."},
      {"test.cure.at-sigterm",
       "This happens only at SIGTERM: the committed offsets then cover records that the worker has not finished. When "
       "it "
       "stops, it must finish the records that it has polled, or leave them uncommitted. A commit without explicit "
       "offsets can cover all of them, as in close() or with eachBatchAutoResolve of KafkaJS."},
      {"test.cure.at-rebalance",
       "This happens only at a rebalance or a rejected commit: the committed offsets then cover records that the "
       "worker has "
       "not finished. Does it drop polled or buffered records then, or commit their offsets when it loses its "
       "partitions?"},
      {"test.cure.at-revocation",
       "This happens only when the worker gives up its partitions, at SIGTERM or in a rebalance. The committed offsets "
       "then "
       "cover records that it has not finished. It must finish the records that it has polled, or leave them "
       "uncommitted."},
      {"test.cure.at-stop",
       "This happens only when the worker is stopped. Does it commit a record, or mark it as done, before its output "
       "is "
       "acknowledged?"},
      {"test.cure.own-offsets",
       "The worker commits no offset to Kafka, so the requests do not show how it chooses where to resume. It must "
       "store an offset only after its record is processed, and resume exactly at the next record. If it stores no "
       "offset, auto.offset.reset=latest skips records at each start."},
      {"test.cure.new-group",
       "The worker used another group id after its restart, so it had no committed offset. Use the same group id at "
       "each start."},
      {"test.cure.rewind",
       "An aborted transaction does not move the consumer back. After an abort, seek to the committed offset of each "
       "partition, or exit."},
      {"test.cure.offsets-beyond-output",
       "The committed offsets covered records whose result is missing. A transaction must have only the offsets of "
       "its own output. If the consumer also commits, by itself or in your code, turn that off."},
      {"test.confirm.output",
       "The runs without faults do not show that the number of output records is fixed. Add a --check that verifies "
       "the output."},
      {"test.confirm.counter",
       "This count assumes that a field of the records is their id. It is wrong if that field is a counter that "
       "starts again with each process. Add a --check that verifies the output."},
      {"test.confirm.records", "If a successful command always writes the same number of records, add --records N."},
      {"test.bug.aborted-read", "a consumer reads records of aborted transactions"},
      {"test.evidence.aborted-read",
       "A consumer of {of} fetched {count} aborted {count?record|records} with isolation.level=read_uncommitted."},
      {"test.cure.aborted-read", "Read only the records of committed transactions."},
      {"test.bug.uncommitted-read", "a consumer would read records of aborted transactions"},
      {"test.evidence.uncommitted-read",
       "A consumer of {of} fetched {count:record} of transactions with isolation.level=read_uncommitted. None was "
       "aborted."},
      {"test.cure.uncommitted-read", "Read only the records of committed transactions."},
      {"test.confirm.abort", "Let the command abort one transaction."},
      {"test.bug.poll-timeout", "a handler is slower than max.poll.interval.ms"},
      {"test.evidence.poll-timeout",
       "A consumer of {of} left its group {count} {count?time|times} because of max.poll.interval.ms."},
      {"test.cure.poll-timeout", "The work between two polls must fit into the interval."},
      {"test.bug.unprocessed", "records are never processed"},
      {"test.evidence.unprocessed", "Group {of} has moved past {count:record} that the witness file lacks."},
      {"test.place.all", "{count?It is|They are}"},
      {"test.place.some", "{count} of them {count?is|are}"},
      {"test.place.start", "{subject} the first after a start of the worker."},
      {"test.place.stop", "{subject} the last before a stop of the worker."},
      {"test.place.rebalance", "{subject} the last before a rebalance, or the first after it."},
      {"test.place.between", "{subject} between records that were processed."},
      {"test.evidence.committed-early",
       "Group {of} committed {count:record} before {count?its|their} witness {count?line was|lines were} written."},
      {"test.evidence.fewer-lines", "The witness file has {count:record}, and {expected} in a run without faults."},
      {"test.confirm.early",
       "A crash at that time loses these records, unless the worker has stored them elsewhere. A buffered witness file "
       "looks the same."},
      {"test.cure.unprocessed",
       "The requests do not show why these records were not processed. Find out what the worker did with them. It must "
       "also write a witness line for a record that it discards."},
      {"test.bug.low-commit", "the committed offsets are one too low"},
      {"test.evidence.low-commit",
       "In each partition, the last commit of group {of} is the offset of the last record. Each new consumer gets that "
       "record again, and the consumer lag never reaches 0."},
      {"test.cure.low-commit",
       "A commit names the next record to read. Add 1 to the offset of the last processed record."},
      {"test.bug.backward-commit", "a commit moves the offset backwards"},
      {"test.evidence.backward-commit",
       "Group {of} made {count} {count?commit|commits} below its committed offset, without fetching those records "
       "again. A "
       "crash after such a commit redelivers records that were already committed."},
      {"test.cure.backward-commit",
       "The worker commits an older offset after a newer one. Commit an offset only if it is above the last one of its "
       "partition. Do not retry a commit after a later one, and forget the offsets of a partition when it is revoked."},
      {"test.cure.backward-commit-or-loop",
       "The requests do not show which commit is wrong. In the loop 'for message in consumer' of kafka-python 2.0, "
       "commit() without offsets also covers records that are not processed yet: pass the offsets explicitly. "
       "Otherwise, do not retry a commit after a later one."},
      {"test.bug.early-commit", "a commit is ahead of the processing"},
      {"test.evidence.early-commit",
       "Group {of} committed records before it had processed them. {count} later {count?commit|commits} moved the "
       "offset back to the records in progress. A crash after the first, higher commit loses these records."},
      {"test.cure.early-commit",
       "The worker commits records that it has fetched but not yet processed. Pass the offsets of the processed "
       "records to the commit. With several threads, commit only up to the first unfinished record of a partition."},
      {"test.cure.commit-in-loop",
       "The worker commits records that it has fetched but not yet processed. In the loop 'for message in consumer' "
       "of kafka-python 2.0, commit() without offsets also covers the fetched records of other partitions. Pass "
       "message.offset + 1 for the partition of the message to commit(), or upgrade to version 3. With several "
       "threads, commit only up to the first unfinished record of a partition."},
      {"test.cure.caught-error",
       "The worker has processed the records before and after these ones. Does the handler catch an error and "
       "continue with the next record? The next commit then covers the failed one, so the handler must seek back, try "
       "again, or exit. If the worker discards a record on purpose, it must also write a witness line for it."},
      {"test.cure.commit-during-outage",
       "During the outage, the worker committed input whose output was not acknowledged. Commit only after each send "
       "has succeeded. If the wait for the sends has a timeout, as flush(1.0) has, do not commit when it expires."},
      {"test.cure.early-start",
       "After an assignment, the consumer began below the committed offset. Check the offsets that it passes to seek() "
       "and "
       "to its assignment."},
      {"test.bug.unfinished-worker", "the worker stops before it has done its work"},
      {"test.evidence.unfinished-worker", "{left}[ Its last output is \"{output}\".]"},
      {"test.left.records", "The worker has not read or not processed {count:record} of its topics."},
      {"test.left.commit", "The worker has fetched records that it does not commit."},
      {"test.cure.unfinished-worker",
       "Read the worker's output in the log. After an error, it should continue or exit with a failure."},
      {"test.evidence.owes-offsets", "Its last AddOffsetsToTxn request succeeded, but no TxnOffsetCommit followed."},
      {"test.confirm.library",
       "The cause may be in the client library, and not in your code. A stack trace would show it."},
      {"test.evidence.never-resumed", "It got its partitions, and never fetched them."},
      {"test.cure.never-resumed",
       "kafka-python 3.0.13 can stall after a rebalance that ends between two calls of poll(). Unless your rebalance "
       "listener blocks, try another release, or let a watchdog restart the worker."},
      {"test.evidence.lost-broker", "It went on with some partitions, but stopped fetching others."},
      {"test.cure.lost-broker",
       "Unless your code pauses partitions, the client has stopped fetching from a broker that was down. Try another "
       "release of the library, or exit after an unexpected error of poll()."},
      {"test.cure.resume",
       "The worker went on with some partitions, but stopped fetching others. Does it pause a partition, or end the "
       "task "
       "of a partition, without resuming it?"},
      {"test.cure.owes-offsets",
       "In librdkafka 2.16 and some earlier releases, send_offsets_to_transaction() can block after a broker was "
       "unreachable. Try another release, or let a watchdog restart the worker."},
      {"test.cure.rejoin",
       "The worker did not join its group again. After a rebalance or a rejected commit, it must keep polling, or exit "
       "with a failure."},
      {"test.cure.stalls-at-rebalance",
       "This happens only after a rebalance or a rejected commit. Does an error of the commit end the thread or the "
       "task "
       "that polls? Catch the error and keep polling, or exit with a failure."},
      {"test.cure.consume-in-loop",
       "The worker did not join its group again. With sarama: Call Consume in a loop, because it returns at each "
       "rebalance, and return from ConsumeClaim when session.Context() is done."},
      {"test.confirm.worker",
       "It may need more than --patience for a record, read only some partitions, or keep its offsets outside Kafka."},
      {"test.bug.skipped", "a group skips records"},
      {"test.evidence.skipped", "Group {of} has moved past {count:record} that it never fetched."},
      {"test.cure.skipped",
       "The consumer moved past records without fetching them. Check the offsets that it passes to seek(), to its "
       "assignment and to its commits."},
      {"test.cure.reset",
       "The group had no committed offset, and it resumed at a later offset than its first. Start at the earliest "
       "offset in that case."},
      {"test.confirm.seek", "Requests cannot show whether the consumer seeks on purpose."},
      {"test.the-command", "The command"},
      {"test.the-worker", "The worker"},
      {"test.the-check", "The check"},
      {"test.bug.crashed", "the application crashes after a fault"},
      {"test.evidence.crashed", "{who} died from a signal ({outcome}).[ The last output is \"{output}\".]"},
      {"test.cure.crashed",
       "Read the log, and handle the error. The application should continue, or exit with a status."},
      {"test.bug.hang", "the application does not end after a fault"},
      {"test.evidence.hang",
       "It did not end within {time}. A run without faults takes {usual}.[ The last output is \"{output}\".]"},
      {"test.cure.hang",
       "Limit each wait and each retry loop, and exit with a failure at the limit. If it only needs more time, raise "
       "--patience."},
      {"test.bug.failed", "the application fails after a fault"},
      {"test.evidence.failed", "{who} failed ({outcome}).[ The last output is \"{output}\".]"},
      {"test.evidence.did-all",
       "All its records were acknowledged, and it read as many as without faults, so its own assertion may have "
       "failed."},
      {"test.cure.failed",
       "Read the log. Kafka can deliver a record twice, and can reject a commit after a rebalance."},
      {"test.confirm.strict",
       "A failure can also be a correct report of the fault. If it is always a bug, add --strict."},
      {"test.bug.check-failed", "your check fails"},
      {"test.evidence.check-failed", "{who} ended with {outcome}.[ Its last output is \"{output}\".]"},
      {"test.cure.check-failed",
       "The requests do not show the cause, so let the check print what it finds. After a restart or a rebalance, a "
       "worker can get records again, and it usually does not get those that it has committed."},
      {"test.cure.check-without-fault",
       "It fails without any fault. If it sees the data of earlier runs, keep that data in $KAFKASIM_TMP, or let the "
       "check delete it."},
      {"test.cure.check-after-kill",
       "The worker read no record twice, so the kill may have lost work that it had committed. Commit an offset only "
       "after the result of its record is stored outside the process."},
      {"test.cure.check-after-redelivery",
       "Each failing run has fetched records again, which Kafka allows after a restart or a rebalance. If the check "
       "has found "
       "duplicates, make the handler idempotent, or store the offset together with the result. If it lacks records, "
       "witness lines can show why."},
      {"test.cure.check-of-loss", "The final logs lack acknowledged records. Wait for all in-sync replicas."},
      {"test.cure.check-of-retries",
       "Retries have written records twice. Only an idempotent producer can retry safely."},
      {"test.cure.check-of-resends",
       "The application sent a record again, and both are stored. A timeout does not mean that the record is not "
       "stored. Let "
       "only the producer retry, or remove duplicates by an id."},
      {"test.confirm.check",
       "The command has reported the fault, so its result can be incomplete. If it must not fail, add --strict."},

      {"test.lacks.writes", "The application writes no output to Kafka."},
      {"test.lacks.responses", "The application uses acks=0, so it gets no responses."},
      {"test.lacks.topics", "The application does not write to several topics with fixed names."},
      {"test.lacks.transactions", "The application uses no transactions."},
      {"test.lacks.reads", "The application reads no records."},
      {"test.lacks.service", "The application is not a service that only writes."},
      {"test.lacks.group", "The application uses no consumer group."},
      {"test.lacks.members", "The application assigns its partitions itself, so its group has no members."},
      {"test.lacks.classic", "The application does not use the classic group protocol."},
      {"test.lacks.commits", "The application commits no offsets to Kafka."},
      {"test.needs.worker", "Run the consumer with --worker COMMAND, so that kafkasim controls its process."},
      {"test.needs.witness",
       "Requests do not show what the worker has processed. Add --check COMMAND, or let it append a line such as "
       "orders-0@42 to the file $KAFKASIM_WITNESS after each record."},
      {"test.no-result", "The run gave no result[: {error}]. See {log}."},
      {"test.did-not-end", "The application did not end within {time}; see {log}."},
      {"test.ended-from-outside", "The run did not end normally ({outcome}); see {log}."},
      {"test.stalled-in-library", "The client library stalled, so the output could not be judged."},
      {"test.no-effect", "The fault met no work in progress."},
      {"test.no-effect-on-worker", "The fault met no work in progress. --feed paces the input so that it does."},
      {"test.failed-before", "The application failed before the fault; see {log}."},
      {"test.failed-with", "{who} reported the fault ({outcome})."},
      {"test.fails-without-fault", "The application fails without any fault ({outcome}); see {log}."},
      {"test.no-terminal", "It has no terminal under `kafkasim test`, so it cannot ask for a password."},
      {"test.no-connection", "{who} made no connection. {advice}"},
      {"test.use-port",
       "It must use the addresses in $KAFKA_BOOTSTRAP_SERVERS. If its address is fixed, as localhost:9092 is, add "
       "--port 9092."},
      {"test.use-this-port", "It must use 127.0.0.1:{port}, or the addresses in $KAFKA_BOOTSTRAP_SERVERS."},
      {"test.use-worker",
       "If the command is a service that never ends, start it with --worker COMMAND. Its input then comes from --feed "
       "TOPIC, or from a command after --."},
      {"test.wait-for-service",
       "The command starts together with the worker, so it must wait until a service is ready."},
      {"test.no-records", "The command wrote and read no record, so there is nothing to test."},
      {"test.may-not-flush", "It may also exit without flush(); --records N checks that."},
      {"test.idle-worker",
       "The worker read no record, so it cannot be tested. --feed TOPIC creates the topic, and waits until the worker "
       "fetches. Otherwise the topic must exist (--topic), and the worker must start at the earliest offset. {cure}"},
      {"test.idle-worker-with-feed",
       "The worker read no record, so it cannot be tested. It must read the topic of --feed."},
      {"test.nothing-tested", "No fault could be tested, so this is not a pass."},
      {"test.interrupted", "The test was interrupted."},
      {"test.out-of-time", "The test reached its time limit of {time}; raise --timeout."},
      {"test.note.one-job",
       "The application failed when it ran twice at once, so it ran alone. --jobs 1 skips this attempt."},
      {"test.note.shared-fetches", "The fetches of group {group} were not checked. Give each group its own client.id."},
      {"test.note.stray-witness",
       "The witness lines of group {group} were not checked, because one of them names no record that exactly one "
       "group has fetched. Write GROUP TOPIC-PARTITION@OFFSET, and omit transaction markers."},
      {"test.note.assigned-witness",
       "The witness lines were counted, but not compared with the commits of group {group}. The group has no members, "
       "so a scenario must list it under `outside` for that."},
      {"test.note.records-vary",
       "The two runs without faults wrote {first} and {second} records. If that number should be fixed, the command "
       "may exit without flush(); --records N checks it."},
      {"test.note.output-varies",
       "The worker wrote {first} records[ to topic {topic}] for a steady input, and {second} when all input came at "
       "once. Only --check "
       "can show whether such output is complete."},
      {"test.note.no-output", "Topic {topic} is not judged, because the worker also writes to it without input."},
      {"test.note.rare-output", "Topic {topic} is not judged, because only one run without faults wrote to it."},
      {"test.note.stalled",
       "{name}: a consumer stalled, but not when the run was repeated. {evidence} Only the second run counts. The "
       "client library or your code can cause such a stall; see {log}."},
      {"test.note.finding", "{why} {evidence} This happened in {name}[, and also in {also}]. Its id is {id}."},
      {"test.note.at-least-once",
       "Copies after a fault are normal for an at-least-once service, so its readers must tolerate them. If there must "
       "be none, add --unique-records."},
      {"test.note.in-library", "The worker stalled inside its client library. {cure}"},
      {"test.note.still-retries",
       "The client still retried after an outage of {time}. To see what the application does when a send times out, "
       "lower the delivery timeout of the client, or raise --outage."},
      {"test.note.writer",
       "The worker only writes. The test assumes that the command fails if the worker refuses a request."},
      {"test.note.records",
       "Requests do not show records that never leave the client. --records N checks their number."},

      {"test.progress.baseline", "running the application twice without faults"},
      {"test.progress.without-input", "running the worker without input, to see which topics depend on the input"},
      {"test.progress.no-connection", "no client has connected after {time}. {advice}"},
      {"test.progress.still-runs", "the command still runs after {time}. {advice}"},
      {"test.progress.alone", "the application has failed; running it alone"},
      {"test.progress.schedule", "{ended} of {all}  {name}: {status} ({time})"},
      {"test.baseline", "A run without faults takes {time}."},
      {"test.feeds", "The feed writes {count:record}."},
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
      {"test.same-cure", "As above."},
      {"test.label.repeat", "repeat"},
      {"test.label.recorded", "replay"},
      {"test.when", "{title}[; also in {also}]"},
      {"test.reported",
       "{names}: the application exited with a failure, which counts as a report of the fault. A worker is then "
       "started again. The logs have the reasons. If a failure is a bug, as in a test suite, add --strict."},
      {"test.not-tested", "not tested: {names}. {why}"},
      {"test.left-out", "left out: {names}. {why}"},
      {"test.verdict.finding", "{proven?FAIL|WARN}: {title} when {when}"},
      {"test.verdict.passed", "The test found no bug. This is its run without faults"},
      {"test.verdict.none", "The test has no verdict. This is its run without faults"},
      {"test.verdict.no-run", "{directory}: the test has no recorded run; its result.json says why"},
      {"test.verdict.run", "The run {name}:"},
      {"test.total",
       "{bugs} {bugs?bug|bugs} and {warnings} {warnings?warning|warnings}; {tested} of {schedules} schedules tested in "
       "{time}"},
  };
  return kTemplates;
}

}  // namespace kafkasim::sim
