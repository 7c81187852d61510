// The application above one producer: when it calls send(), with what, and what it does with failures.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/ring_buffer.hpp"
#include "core/protocol/record_run.hpp"
#include "sim/run/history/processing_state.hpp"
#include "sim/run/net/topology.hpp"
#include "sim/run/world/traffic.hpp"

namespace kafkasim::sim {

struct Host;

/// The methods of KafkaProducer, other than send(), that an application calls.
enum class ProducerMethod : std::uint8_t {
  flush,
  init_transactions,
  begin_transaction,
  commit_transaction,
  abort_transaction,
  send_offsets
};

/// A record of a timeline `send` or `resend`, handed over one after the other; or another call between them.
struct ManualRecord {
  std::int64_t index = 0;
  TopicId topic{};
  std::optional<std::int32_t> partition{};
  std::int32_t position = 0;           // in its batch, where the scenario spells batches out
  bool more = false;                   // the next one goes into the same batch
  bool own_batch = false;              // the next one waits until this one's batch has left
  bool again = false;                  // it was handed over before
  std::optional<std::size_t> entry{};  // no record: a call, and whose it is
  ProducerMethod call = ProducerMethod::flush;
  friend bool operator==(const ManualRecord&, const ManualRecord&) = default;
  FIELDS(index, topic, partition, position, more, own_batch, again, entry, call)
};

/// What the scenario says of a record; the rest is generated.
struct GivenText {
  bool says_key = false;
  std::optional<std::string> key;    // with says_key; none: null
  std::optional<std::string> value;  // none: a tombstone
  std::optional<Instant> created;    // CreateTime; none: when it is handed over
  std::int64_t value_size = -1;      // of a value that `value` only names; -1: it is the value
  std::int64_t header_bytes = 0;     // of the headers that a copy keeps
  friend bool operator==(const GivenText&, const GivenText&) = default;
  FIELDS(says_key, key, value, created, value_size, header_bytes)
};

/// Records that are to go through send(), at their instants or as soon as the application can.
struct HandOver {
  std::int64_t first = 0;
  std::int64_t count = 1;
  Instant due{};
  Duration spacing{};
  bool again = false;  // they were handed over before
  std::optional<ManualRecord> manual{};
  friend bool operator==(const HandOver&, const HandOver&) = default;
  FIELDS(first, count, due, spacing, again, manual)
};

/// The records for whose result an application with `resend.after` waits.
struct AwaitedResults {
  std::map<std::int64_t, HandOver> records;                // by index; `due` is when it is sent again
  RingBuffer<std::pair<Instant, std::int64_t>> deadlines;  // in order of time; those that `records` lacks are stale
  std::int64_t latest = -1;                                // the record of the last call of send()
  friend bool operator==(const AwaitedResults&, const AwaitedResults&) = default;
  FIELDS(records, deadlines, latest)
};

/// The application is inside a call other than send().
struct ProducerCall {
  ProducerMethod call = ProducerMethod::flush;
  std::optional<std::size_t> entry;  // of the timeline; none: its own loop's
  friend bool operator==(const ProducerCall&, const ProducerCall&) = default;
  FIELDS(call, entry)
};

/// The transaction that the application's loop is in.
struct LoopTransaction {
  bool open = false;
  std::int64_t number = 0;   // 1 is the first
  std::int64_t records = 0;  // handed over in it
  Instant since{};
  bool hung = false;              // the application has stood still in it
  Instant stands_until = kNever;  // and does so until then
  friend bool operator==(const LoopTransaction&, const LoopTransaction&) = default;
  FIELDS(open, number, records, since, hung, stands_until)
};

/// When a producer's application acts next. An event cannot be taken back: one that comes too early, as the plan has
/// changed, does nothing but see to the next.
struct PlannedWake {
  Instant due = kNever;     // it has something to do then
  Instant next = kNever;    // its next event, not after `due`
  Instant behind = kNever;  // the one after that
  bool in_bulk = false;     // records that are due before make no difference to anybody until then
  friend bool operator==(const PlannedWake&, const PlannedWake&) = default;
  FIELDS(due, next, behind, in_bulk)
};

struct ProducerDriver {
  HostIndex host = 0;
  std::size_t spec = 0;  // in Scenario::producers
  std::vector<TopicId> topics;
  Traffic traffic;
  KeyModel keys;
  std::uint64_t value_seed = 0;
  Distribution value_size;
  Distribution key_size;
  std::int64_t header_bytes = 0;
  Distribution time_offset;  // CreateTime minus hand-over

  /// What the generated records have in common. No state: it follows from the rest.
  struct Likeness {
    bool known = false;      // somebody has asked before
    bool one_size = false;   // no keys, one size of values
    bool alike = false;      // also one topic and one offset of their times: many can go in one call
    std::int32_t bytes = 0;  // of each, if they are of one size
    Duration time_offset{};
    friend bool operator==(Likeness, Likeness) { return true; }
  };
  mutable Likeness likeness;

  std::int64_t next_index = 0;  // of the next new record; = records created so far
  Instant able_from = kStart;   // the application thread stood still until then (send() blocked, frozen)
  Instant blocked_since{};
  bool blocked = false;  // inside send() or flush()
  PlannedWake wake;
  bool stopped = false;           // the application's loop has ended
  bool gave_up = false;           // ... by an error: what is due from then on is never taken
  bool closed_loop = false;       // max or await: records follow answers, not the clock
  std::int64_t free_loops = 0;    // await(N): loops without a record under way
  std::int64_t loops_from = 0;    // ... and the index of the first record that such a loop has sent
  bool full_speed = false;        // rate: max
  Instant sleeps_until = kNever;  // after send() has failed at once; kNever: it is awake
  RingBuffer<HandOver> queue;     // held up by a blocked send(), or to be sent again (on.failure: resend)
  RingBuffer<ManualRecord> manual;
  AwaitedResults awaited;
  bool batch_open = false;              // an own_batch record was handed over and its batch has not left yet
  std::optional<ProducerCall> calling;  // what it is inside of, unless that is send()
  bool initialized = false;             // initTransactions() was called, or need not be
  LoopTransaction transaction;
  std::map<std::int64_t, GivenText> given;                  // what the scenario says of records, by index
  std::map<std::uint32_t, RecordRuns> under_way;            // contents of batches, kept when answers matter
  std::multimap<std::int64_t, std::size_t> answers_wanted;  // manual records without an answer -> timeline entry
  std::optional<HostIndex> member;                          // the consumer in whose process it lives
  std::map<std::int64_t, RecordOrigin> sent_on;             // what its records were before, by index
  std::set<std::int64_t> forwarded;           // a pipeline's outputs that have a copy in a retry or dead letter topic
  std::map<std::string, std::int64_t> turns;  // the records so far, by row of its partition table

  friend bool operator==(const ProducerDriver&, const ProducerDriver&) = default;
  FIELDS(host, spec, topics, traffic, keys, value_seed, value_size, key_size, time_offset, next_index, able_from,
         header_bytes, blocked_since, blocked, wake, stopped, gave_up, closed_loop, free_loops, loops_from, full_speed,
         sleeps_until, queue, manual, batch_open, calling, initialized, transaction, given, under_way, answers_wanted,
         member, turns, sent_on, forwarded, awaited)
  NOT_STATE(likeness)  // follows from the rest
};

/// Records that were due before `until` and are handed over with the next event that makes a difference: one by one,
/// they would have gone at their instants.
std::int64_t sends_due(const Host& host, const ProducerSpec& spec, const ProducerDriver& driver, Instant until);
/// Their instants, as far as they lie in [from, until).
void send_instants(const Host& host, const ProducerSpec& spec, const ProducerDriver& driver, Instant from,
                   Instant until, std::vector<Instant>& out);
/// Records that were due before `until` and that send() has not taken: the application is inside another send(), or its
/// process is frozen or closes.
std::int64_t held_up(const Host& host, const ProducerSpec& spec, const ProducerDriver& driver, Instant until);
/// The same of those that the timeline asked for. They wait on for the producer's next process.
std::int64_t held_up_by_hand(const ProducerDriver& driver);
/// When the oldest send() was due that the application has not called yet, or kNever. A loop does not fall behind.
Instant overdue_since(const ProducerSpec& spec, const ProducerDriver& driver, Instant now);
/// For how long that call has been overdue, if the application is blocked or frozen. Otherwise it is 0.
Duration overdue_by(const Host& host, const ProducerSpec& spec, const ProducerDriver& driver, Instant now);

/// Bytes of a record's value; -1: a tombstone.
std::int64_t value_bytes(const ProducerDriver& driver, std::int64_t index);
/// The bytes that its headers add to a record.
std::int64_t header_bytes(const ProducerDriver& driver, std::int64_t index);
/// The key of a record; none: null.
std::optional<std::string> key_of(const ProducerDriver& driver, std::int64_t index);
/// The records of a real application have no driver, and simulated consumers see no key.
inline std::optional<std::string> key_of(const ProducerDriver* driver, std::int64_t index) {
  return driver == nullptr ? std::nullopt : key_of(*driver, index);
}

}  // namespace kafkasim::sim
