#include "sim/apptest/cures.hpp"

#include <algorithm>
#include <array>

namespace kafkasim::sim::apptest {
namespace {

// What a retry does with the timestamp of a record.
enum class Timestamps : std::uint8_t { kept, renewed };

struct LibraryRow {
  std::string_view id, name;  // result.json has the id
  Timestamps timestamps;
  Duration retry_time;  // its default retries end within this time; 0 if they go on for 30 s or more
  std::array<std::string_view, static_cast<std::size_t>(Cure::offsets)> cures;  // in the order of `Cure`, from `acks`
};

constexpr LibraryRow kLibraryRows[] = {
    {"java",
     "Java",
     Timestamps::kept,
     0s,
     {"Set acks=all, which is the default since Kafka 3.0.",
      "Set enable.idempotence=true and acks=all. If you leave enable.idempotence unset, acks=1 or retries=0 disables "
      "it without an error.",
      "Pass a Callback to send() and check its exception, or call get() on the returned Future. flush() and close() do "
      "not report failed records.",
      "Call close() or flush() on the producer before the program exits. Without a timeout, both wait for all pending "
      "records.",
      "Set isolation.level=read_committed on the consumer. The default is read_uncommitted.",
      "Lower max.poll.records or raise max.poll.interval.ms, so that the handler finishes the records of one poll() in "
      "time.",
      "Call commitSync() only when all records of the poll() are done, also those in other threads. If auto commit is "
      "on, set enable.auto.commit=false.",
      "Set auto.offset.reset=earliest on the consumer. The default is latest.",
      "Set enable.auto.commit=false. Call producer.sendOffsetsToTransaction(records.nextOffsets(), "
      "consumer.groupMetadata()) before commitTransaction(), and do not call commitSync()."}},
    {"librdkafka",
     "librdkafka",
     Timestamps::kept,
     0s,
     {"Set acks=all, which is the default.", "Set enable.idempotence=true. The default is false.",
      "Check the error in each delivery report. In Python, pass on_delivery to produce(), and call poll() or flush() "
      "to run it. flush() also returns 0 if records failed.",
      "Call flush() on the producer before the program exits. If you pass a timeout, check that no records remain in "
      "the queue.",
      "Set isolation.level=read_committed on the consumer, which is the default.",
      "Take fewer records at once (in Python, lower num_messages of consume()), or raise max.poll.interval.ms. "
      "librdkafka has no max.poll.records.",
      "Call commit() only when the records are done, also those in other threads. If auto commit is on, set "
      "enable.auto.offset.store=false, and call store_offsets() when they are done.",
      "Set auto.offset.reset=earliest on the consumer. The default is latest.",
      "Set enable.auto.commit=false. Call send_offsets_to_transaction(offsets, consumer.consumer_group_metadata()) "
      "before commit_transaction(), and do not call consumer.commit()."}},
    {"kafka-python",
     "kafka-python",
     Timestamps::kept,
     0s,
     {"Pass acks='all' to KafkaProducer. It is the default in version 3, but version 2.0 uses acks=1.",
      "Pass enable_idempotence=True and acks='all' to KafkaProducer. Version 2.0 has no idempotence, so upgrade it.",
      "Call get() on the future that send() returns. flush() does not raise the errors of failed records.",
      "Call flush() on the producer before the program exits. The automatic close at exit waits for at most 1 s.",
      "Pass isolation_level='read_committed' to KafkaConsumer. Version 2.0 lacks this option, so upgrade it.",
      "Lower max_poll_records or raise max_poll_interval_ms, so that the handler finishes the records of one poll() in "
      "time.",
      "Call commit() only when all records of the poll() are done, also those in other threads. If auto commit is on, "
      "pass enable_auto_commit=False.",
      "Pass auto_offset_reset='earliest' to KafkaConsumer. The default is latest.",
      "Pass enable_auto_commit=False. Call send_offsets_to_transaction(offsets, consumer.group_metadata()) before "
      "commit_transaction(), and do not call consumer.commit(). Version 2.0 has no transactions."}},
    {"aiokafka",
     "aiokafka",
     Timestamps::kept,
     0s,
     {"Pass acks='all' to AIOKafkaProducer. Without idempotence, the default is acks=1.",
      "Pass enable_idempotence=True to AIOKafkaProducer. The default is False.",
      "Await the future that await producer.send() returns, or use send_and_wait(). await producer.send() only adds "
      "the record to a batch.",
      "Await producer.stop() before the program exits, or use the producer in an async with block. Both wait for all "
      "pending records.",
      "Pass isolation_level='read_committed' to AIOKafkaConsumer. The default is read_uncommitted.",
      "Lower max_records of getmany() or raise max_poll_interval_ms. Do not block the event loop, because it sends the "
      "heartbeats.",
      "Await consumer.commit() only when all records of the getmany() are done, also those in other tasks. If auto "
      "commit is on, pass enable_auto_commit=False.",
      "Pass auto_offset_reset='earliest' to AIOKafkaConsumer. The default is latest.",
      "Pass enable_auto_commit=False, and await send_offsets_to_transaction(offsets, group_id) in the transaction. In "
      "on_partitions_revoked() of a rebalance listener, wait until the transaction ends."}},
    {"kafkajs",
     "KafkaJS",
     Timestamps::renewed,
     16s,
     {"Pass acks: -1 to send and sendBatch, or omit acks, because -1 is the default.",
      "Pass idempotent: true and maxInFlightRequests: 1 to kafka.producer. Await each send before the next, because a "
      "retry among concurrent sends can lose or duplicate records.",
      "Await each producer.send. If its promise is rejected, report the error instead of discarding it in catch.",
      "Await each producer.send before you call producer.disconnect() or process.exit().",
      "Pass readUncommitted: false to kafka.consumer, or omit the option, because false is the default.",
      "Call await heartbeat() between the steps of eachBatch or eachMessage. Each step must take less time than "
      "sessionTimeout and rebalanceTimeout.",
      "Await all processing before eachMessage or eachBatch returns. Auto commit treats a record as processed when the "
      "handler returns, even if other promises are pending.",
      "Pass fromBeginning: true to consumer.subscribe.",
      "Pass autoCommit: false to consumer.run. Call transaction.sendOffsets with consumerGroupId and the last offset "
      "plus 1 before transaction.commit()."}},
    {"sarama",
     "sarama",
     Timestamps::renewed,
     1s,
     {"Set config.Producer.RequiredAcks = sarama.WaitForAll. The default, WaitForLocal, waits only for the leader.",
      "Set config.Producer.Idempotent = true, config.Producer.RequiredAcks = sarama.WaitForAll and "
      "config.Net.MaxOpenRequests = 1.",
      "Check the error that SendMessage returns. With an AsyncProducer, keep config.Producer.Return.Errors = true and "
      "read producer.Errors().",
      "Before the program exits, call producer.AsyncClose() and read producer.Errors() until the channel closes. Or "
      "use a SyncProducer.",
      "Set config.Consumer.IsolationLevel = sarama.ReadCommitted.",
      "Return from ConsumeClaim as soon as session.Context() is done. One record must take less time than "
      "config.Consumer.Group.Rebalance.Timeout.",
      "Call session.MarkMessage only after the record is processed, not when you pass it to a goroutine. A mark also "
      "covers all earlier records of the partition.",
      "Set config.Consumer.Offsets.Initial = sarama.OffsetOldest.",
      "Set config.Consumer.Offsets.AutoCommit.Enable = false. Call producer.AddMessageToTxn(message, group, nil) "
      "before producer.CommitTxn(), instead of session.MarkMessage."}},
    {"franz-go",
     "franz-go",
     Timestamps::kept,
     0s,
     {"Use kgo.RequiredAcks(kgo.AllISRAcks()), which is the default.",
      "Remove kgo.DisableIdempotentWrite(), and keep kgo.RequiredAcks(kgo.AllISRAcks()). The client is idempotent by "
      "default.",
      "Check ProduceSync(ctx, record).FirstErr(), or pass Produce a callback that checks its error. Flush does not "
      "return the errors of records.",
      "Call client.Flush(ctx) before client.Close() and before the program exits. Close does not wait for buffered "
      "records.",
      "Use kgo.FetchIsolationLevel(kgo.ReadCommitted()).",
      "With kgo.BlockRebalanceOnPoll(), take fewer records with PollRecords, and call AllowRebalance() within the time "
      "of kgo.RebalanceTimeout.",
      "Finish all records before the next poll. With goroutines, use kgo.AutoCommitMarks() and call MarkCommitRecords "
      "after processing, in the order of each partition.",
      "Use kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), and remove any kgo.ConsumeStartOffset that starts later.",
      "Use kgo.NewGroupTransactSession. Poll, call session.Begin(), produce, and call session.End(ctx, kgo.TryCommit), "
      "which commits the offsets in the transaction."}},
    {"kafka-go",
     "kafka-go",
     Timestamps::renewed,
     10s,
     {"Set RequiredAcks: kafka.RequireAll in the Writer. The default, RequireNone, waits for no broker.",
      "The Writer has no idempotence. Set MaxAttempts: 1 and report the error, or give each record an id so that "
      "consumers can discard duplicates.",
      "Check the error that WriteMessages returns. With Async: true, check the error in the Completion function of the "
      "Writer.",
      "Call writer.Close() before the program exits, because it waits for pending writes. Note that os.Exit and "
      "log.Fatal skip deferred calls.",
      "The Reader returns aborted records even with IsolationLevel: kafka.ReadCommitted. Read transactional topics "
      "with another library, such as franz-go or sarama.",
      "The Reader sends heartbeats in the background, so a slow handler does not remove it from its group. If the "
      "whole process pauses, raise SessionTimeout in the ReaderConfig.",
      "Call CommitMessages only when the record is done. If you use ReadMessage, which commits first, replace it with "
      "FetchMessage.",
      "Set StartOffset: kafka.FirstOffset in the ReaderConfig, which is the default.",
      "The Writer has no transactions. Use franz-go or sarama for the relay, or give each output record an id so that "
      "consumers can discard duplicates."}},
};

bool is_among(const LibraryRow& row, const std::vector<std::string>& libraries) {
  return std::ranges::contains(libraries, row.id);
}

}  // namespace

std::string library_cure(Cure cure, const std::vector<std::string>& libraries, Cure second) {
  std::string text = libraries.empty() ? "Your client library is not recognized, so its options may differ." : "";
  for (const LibraryRow& row : kLibraryRows) {
    if (libraries.empty() ? &row != kLibraryRows : !is_among(row, libraries)) continue;
    text += std::string{text.empty() ? "" : " "} + "With " + std::string{row.name} + ":";
    for (const Cure part : {cure, second})
      if (part != Cure::none) text += " " + std::string{row.cures.at(static_cast<std::size_t>(part) - 1)};
  }
  return text;
}

Duration default_retry_time(const std::vector<std::string>& libraries) {
  Duration longest{};
  for (const LibraryRow& row : kLibraryRows)
    if (libraries.empty() || is_among(row, libraries)) longest = std::max(longest, row.retry_time);
  return longest;
}

bool may_renew_timestamps(const std::vector<std::string>& libraries) {
  return libraries.empty() || std::ranges::any_of(kLibraryRows, [&](const LibraryRow& row) {
           return row.timestamps == Timestamps::renewed && is_among(row, libraries);
         });
}

}  // namespace kafkasim::sim::apptest
