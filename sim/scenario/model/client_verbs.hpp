// The verbs that change the behaviour of an application, or make it call its producer or consumer.
// verb_definition.hpp explains the parts of a verb.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/model/verb_definition.hpp"

namespace kafkasim::sim::verbs {

// Descriptions that several keys share.
inline constexpr std::string_view kSendTopic = "The topic to send to. The default is the producer's topic.";
inline constexpr std::string_view kSendPartition =
    "The partition to send to. By default the producer chooses it as for its other records.";
inline constexpr std::string_view kSendWait =
    "If true, the entry is complete when all its records are acknowledged or have failed. If false, it is complete "
    "immediately.";

inline constexpr std::string_view kCommitsAnyOffset = "any offset can be committed";

/// A record whose content the scenario gives.
struct GivenRecord {
  std::optional<std::string> key;    // none: null
  std::optional<std::string> value;  // none: a tombstone
  std::optional<TimeSpec> time;      // CreateTime; none: now
};

/// Passes records to send(). Only one of `records`, `values`, `batches` and `again` is set.
struct SendRecords : Action {
  std::int64_t records = 0;
  std::vector<std::string> values;  // each is sent in its own batch
  std::vector<std::vector<GivenRecord>> batches;
  std::vector<std::int64_t> again;  // the numbers of earlier records
  std::optional<std::string> topic;
  std::optional<int> partition;
  std::optional<bool> commits;  // if set, the records form a transaction, which is committed or aborted
  bool wait = true;

  /// The number of records that each producer sends.
  std::int64_t record_count() const {
    std::int64_t count = records + std::ssize(values) + std::ssize(again);
    for (const std::vector<GivenRecord>& batch : batches) count += std::ssize(batch);
    return count;
  }
  bool apply(World& world, std::size_t index) const;
};

/// apply() queues the call. make_call() in sim/run/workload/member_calls.cpp makes it when the application is ready.
struct ConsumerCall : Action {
  static bool apply(World& world, std::size_t index);
};

/// Pauses or resumes partitions.
struct FlowControl : ConsumerCall {
  std::vector<AssignedPartition> partitions;  // empty: all assigned partitions

  void read(ActionReader& in);
};

/// A call on a transactional producer.
struct TransactionCall : Action {
  static void read(ActionReader& in);
};

struct Slow final : Action {
  static constexpr Verb kVerb{.name = "slow",
                              .weight = 90,
                              .words = {"is set to process slowly", "are set to process slowly",
                                        "is set to normal speed again", "are set to normal speed again"},
                              .fault = true,
                              .undoable = true,
                              .allowed_on_pipelines = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/slow", ValueKind::targets, "",
       "Changes the processing time of a consumer group, a member or a pipeline.",
       "{ at: 10s, slow: billing/1, process: 50ms, for: 20s }"},
      {"timeline/*/slow/process", ValueKind::duration_distribution, "",
       "The new time to process one record. It is required.", "50ms"},
      {"timeline/*/slow/per", ValueKind::words, "record",
       "With `record`, the start and the end of the slowdown apply from the next record. With `poll`, they apply from "
       "the next poll(), as in a handler of whole batches. A later `slow` by record replaces a change that still "
       "waits for its poll(). The consumers of a queue always work by record.",
       "poll", "record poll"},
      {"timeline/*/slow/for", ValueKind::draw, "", "Restores the previous processing time after this time.", "20s"},
  };

  DistributionSpec process;
  bool per_poll = false;

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
  static void revert(World& world, std::size_t index, const std::vector<FaultOn>& ended);
};

struct Sleep final : Action {
  static constexpr Verb kVerb{.name = "sleep",
                              .weight = 90,
                              .words = {"stops calling poll()", "stop calling poll()"},
                              .fault = true,
                              .ends_with_process = true,
                              .allowed_on_pipelines = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/sleep", ValueKind::targets, "",
       "Blocks the application thread of a consumer once, before its next `poll()`. The heartbeat thread keeps "
       "running. Use it to exceed `max.poll.interval.ms`, or the session with `heartbeats: between_records`.",
       "{ at: 10s, sleep: billing/1, for: 20s }"},
      {"timeline/*/sleep/for", ValueKind::draw, "", "How long the thread is blocked. It is required.", "20s"},
  };

  static void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
};

struct Rate final : Action {
  static constexpr Verb kVerb{.name = "rate",
                              .weight = 85,
                              .words = {"changes its rate", "change their rate", "returns to its previous rate",
                                        "return to their previous rate"},
                              .undoable = true,
                              .ends_with_process = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/rate", ValueKind::targets, "",
       "Changes the send rate of a producer. A producer that restarts returns to the rate in its definition.",
       "{ at: 10s, rate: checkout, to: 5000/s, for: 10s }"},
      {"timeline/*/rate/to", ValueKind::rate, "", "The new rate. It is required.", "5000/s"},
      {"timeline/*/rate/for", ValueKind::draw, "", "Restores the previous rate after this time.", "10s"},
  };

  RateSpec to;

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
  static void revert(World& world, std::size_t index, const std::vector<FaultOn>& ended);
};

struct Join final : Action {
  static constexpr Verb kVerb{.name = "join", .weight = 90, .words = {"joins", "join"}, .ok_when_done = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/join", ValueKind::names, "",
       "Adds new members to a consumer group, or to each group in a list. They get the next free member numbers and "
       "the group's settings. Overrides are allowed only with a single group.",
       "{ at: 10s, join: billing, members: 2 }"},
      {"timeline/*/join/members", ValueKind::count, "1", "The number of members to add.", "2", "", 1, 1000},
      {"timeline/*/join/topics", ValueKind::names, "",
       "The topics that the new members subscribe to, instead of the group's subscription.", "[payments]"},
      {"timeline/*/join/pattern", ValueKind::text, "",
       "The pattern that the new members subscribe to, instead of the group's subscription.", "orders.*"},
      {"timeline/*/join/on.revoked", ValueKind::free_form, "",
       "Overrides the group's `on.revoked` for the new members.", "commit", "commit or 200ms"},
      {"timeline/*/join/on.lost", ValueKind::free_form, "", "Overrides the group's `on.lost` for the new members.",
       "0s", "commit or 200ms"},
      {"timeline/*/join/on.assigned", ValueKind::free_form, "",
       "Overrides the group's `on.assigned` for the new members.", "200ms", "commit or 200ms"},
      {"timeline/*/join/static", ValueKind::boolean, "", "Overrides the group's `static` for the new members.", "true"},
      {"timeline/*/join/process", ValueKind::duration_distribution, "",
       "Overrides the group's `process` for the new members.", "50ms"},
      {"timeline/*/join/process.poll", ValueKind::duration_distribution, "",
       "Overrides the group's `process.poll` for the new members.", "20ms"},
      {"timeline/*/join/poll.every", ValueKind::duration, "", "Overrides the group's `poll.every` for the new members.",
       "1s"},
      {"timeline/*/join/commit", ValueKind::words, "", "Overrides the group's `commit` for the new members.", "async",
       "auto sync async sync.record before none"},
      {"timeline/*/join/rack", ValueKind::text, "", "Overrides the group's `rack` for the new members.", "b"},
      {"timeline/*/join/config", ValueKind::config, "",
       "Kafka consumer settings for the new members. Each one overrides the same setting in the group's `config`.",
       "{ max.poll.records: 100 }", "consumer"},
      {"timeline/*/join/gets", ValueKind::text, "", kNoResult, "ok"},
  };

  int members = 0;
  MemberSpec member;  // the group's settings with the overrides; used only if the entry names a single group
  bool skipped = false;  // in a rerun without this entry: the members have their hosts, but never start

  void read(ActionReader& in);
  bool apply(World& world, std::size_t index) const;
};

struct Leave final : Action {
  static constexpr Verb kVerb{
      .name = "leave", .weight = 90, .words = {"leaves", "leave"}, .ok_when_done = true, .allowed_on_pipelines = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/leave", ValueKind::targets, "",
       "Closes a consumer gracefully, as `shutdown` does. Unlike `shutdown`, the entry is complete immediately.",
       "{ at: 10s, leave: billing/2 }"},
      {"timeline/*/leave/gets", ValueKind::text, "", kNoResult, "ok"},
  };

  static void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
};

struct Send final : SendRecords {
  static constexpr Verb kVerb{
      .name = "send", .weight = 45, .words = {"sends", "send"}, .harmless = true, .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/send", ValueKind::targets, "",
       "Makes a producer send records now, in addition to its `rate`. The entry needs exactly one of `records`, "
       "`values` and `batches`.",
       "{ at: 10s, send: checkout, records: 100, gets: ok }"},
      {"timeline/*/send/records", ValueKind::count, "",
       "The number of records to generate. The producer batches them as usual.", "100", "", 1, 1'000'000'000},
      {"timeline/*/send/values", ValueKind::names, "",
       "The values of the records. Each record is sent in its own batch.", "[a, b, c]"},
      {"timeline/*/send/batches", ValueKind::free_form, "",
       "A list of batches, each of which is a list of records. A record is `[key, value]` or `[key, value, "
       "timestamp]`. The value `null` makes it a tombstone. A timestamp with a sign is relative to now. A timestamp "
       "without a sign is counted from the start of the run.",
       "[[[k0, v0], [k1, v1, -5s]], [[k0, null]]]", "[[[k0, v0], [k1, v1, -5s]], [[k0, null]]]"},
      {"timeline/*/send/topic", ValueKind::name, "", kSendTopic, "payments"},
      {"timeline/*/send/partition", ValueKind::count, "", kSendPartition, "0", "", 0, 1'000'000},
      {"timeline/*/send/transaction", ValueKind::words, "",
       "Sends the records in a new transaction, and then commits or aborts it. The producer needs a "
       "`transactional.id`.",
       "commit", "commit abort"},
      {"timeline/*/send/wait", ValueKind::boolean, "true", kSendWait, "false"},
      {"timeline/*/send/gets", ValueKind::text, "", kGets, "TimeoutException"},
  };

  void read(ActionReader& in);
};

struct Resend final : SendRecords {
  static constexpr Verb kVerb{.name = "resend",
                              .weight = 60,
                              .words = {"resends", "resend"},
                              .harmless = true,
                              .no_aftermath = true,
                              .reports_failure = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/resend", ValueKind::targets, "",
       "Makes the application pass earlier records to `send()` again. They get new sequence numbers, so the idempotent "
       "producer does not prevent these duplicates.",
       "{ at: 10s, resend: checkout, records: [0, 1] }"},
      {"timeline/*/resend/records", ValueKind::free_form, "",
       "The numbers of the records. The producer's first record has the number 0. This key is required. The run fails "
       "if one of the records has not been sent yet.",
       "[0, 1]", "[0, 1]"},
      {"timeline/*/resend/topic", ValueKind::name, "", kSendTopic, "payments"},
      {"timeline/*/resend/partition", ValueKind::count, "", kSendPartition, "0", "", 0, 1'000'000},
      {"timeline/*/resend/wait", ValueKind::boolean, "true", kSendWait, "false"},
      {"timeline/*/resend/gets", ValueKind::text, "", kGets, "ok"},
  };

  std::string_view needs_history(const Scenario& /*scenario*/) const override {
    return "records are sent again that were answered already";
  }
  void read(ActionReader& in);
};

struct Flush final : Action {
  static constexpr Verb kVerb{.name = "flush",
                              .weight = 45,
                              .words = {"calls flush()", "call flush()"},
                              .harmless = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/flush", ValueKind::targets, "",
       "Calls `flush()` on a producer. The call blocks until all earlier records are acknowledged or have failed.",
       "{ at: 10s, flush: checkout }"},
      {"timeline/*/flush/gets", ValueKind::text, "", kGets, "ok"},
  };

  static void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
};

struct Poll final : ConsumerCall {
  static constexpr Verb kVerb{.name = "poll",
                              .weight = 45,
                              .words = {"polls", "poll"},
                              .harmless = true,
                              .consumer_call = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/poll", ValueKind::targets, "",
       "Calls `poll()` once on a member, or on every member of a group. With `process: manual`, the records count as "
       "processed at the next `poll`.",
       "{ at: 10s, poll: audit, timeout: 5s }"},
      {"timeline/*/poll/timeout", ValueKind::duration, "1s", "The longest time that the call waits for records.", "5s"},
      {"timeline/*/poll/gets", ValueKind::text, "", kGets, "OffsetOutOfRangeException"},
  };

  Duration timeout = 1s;

  std::string_view needs_history(const Scenario& /*scenario*/) const override {
    return "with a `poll`, the run checks the order of all delivered records";
  }

  void read(ActionReader& in);
};

struct Commit final : ConsumerCall {
  static constexpr Verb kVerb{.name = "commit",
                              .weight = 60,
                              .words = {"commits", "commit"},
                              .harmless = true,
                              .consumer_call = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/commit", ValueKind::targets, "",
       "Calls `commitSync()` on a consumer, or `commitTransaction()` on a transactional producer.",
       "{ at: 10s, commit: billing/1 }"},
      {"timeline/*/commit/async", ValueKind::boolean, "false",
       "For consumers. Calls `commitAsync()` instead, and the entry does not wait for the response. The consumer "
       "handles the response during a later call.",
       "true"},
      {"timeline/*/commit/offsets", ValueKind::free_form, "",
       "For consumers. A map from partition to the offset to commit. The default is the member's current positions.",
       "{ orders-0: 20 }", "{ orders-0: 20 }"},
      {"timeline/*/commit/gets", ValueKind::text, "", kGets, "CommitFailedException"},
  };

  bool async = false;
  PartitionOffsets offsets;  // empty: the current positions

  std::string_view needs_history(const Scenario& /*scenario*/) const override {
    return offsets.empty() ? "" : kCommitsAnyOffset;
  }
  void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
};

struct Seek final : ConsumerCall {
  static constexpr Verb kVerb{
      .name = "seek", .weight = 60, .words = {"seeks", "seek"}, .consumer_call = true, .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/seek", ValueKind::targets, "",
       "Calls `seek()` on a consumer. The entry needs either `to` or `offsets`.",
       "{ at: 10s, seek: billing/1, to: beginning }"},
      {"timeline/*/seek/to", ValueKind::free_form, "",
       "The new position: an offset, `beginning`, `end` or `timestamp TIME`. TIME with a sign is relative to now. TIME "
       "without a sign is counted from the start of the run. The consumer looks it up with `offsetsForTimes()`, and "
       "seeks to the end if no record is that recent.",
       "timestamp -5s", "timestamp -1h"},
      {"timeline/*/seek/partitions", ValueKind::names, "",
       "With `to`. The partitions to seek in. The default is all partitions that are assigned to the member.",
       "[orders-0]"},
      {"timeline/*/seek/offsets", ValueKind::free_form, "",
       "A map from partition to new position. It replaces `to` and `partitions`.", "{ orders-0: 20 }",
       "{ orders-0: 20 }"},
      {"timeline/*/seek/gets", ValueKind::text, "", kGets, "IllegalStateException"},
  };

  SeekTarget target;

  std::string_view needs_history(const Scenario& /*scenario*/) const override {
    return target.to == SeekTarget::To::end ? "" : "a seek can go back to any record";
  }
  void read(ActionReader& in);
};

struct Pause final : FlowControl {
  static constexpr Verb kVerb{.name = "pause",
                              .weight = 85,
                              .words = {"calls pause()", "call pause()"},
                              .consumer_call = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/pause", ValueKind::targets, "",
       "Calls `pause()` on a consumer. The member keeps polling and stays in its group, but gets no records from the "
       "paused partitions. To stop a whole process, use `freeze`.",
       "{ at: 10s, pause: billing/1 }"},
      {"timeline/*/pause/partitions", ValueKind::names, "",
       "The partitions to pause. The default is all partitions that are assigned to the member.", "[orders-0]"},
      {"timeline/*/pause/gets", ValueKind::text, "", kGets, "IllegalStateException"},
  };
};

struct Resume final : FlowControl {
  static constexpr Verb kVerb{.name = "resume",
                              .weight = 80,
                              .words = {"calls resume()", "call resume()"},
                              .harmless = true,
                              .consumer_call = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/resume", ValueKind::targets, "",
       "Calls `resume()` on a consumer, so that it gets records from paused partitions again.",
       "[{ at: 10s, pause: billing/1 }, { at: 20s, resume: billing/1 }]"},
      {"timeline/*/resume/partitions", ValueKind::names, "",
       "The partitions to resume. The default is all partitions that are assigned to the member.", "[orders-0]"},
      {"timeline/*/resume/gets", ValueKind::text, "", kGets, "IllegalStateException"},
  };
};

struct Unsubscribe final : ConsumerCall {
  static constexpr Verb kVerb{.name = "unsubscribe",
                              .weight = 90,
                              .words = {"unsubscribes", "unsubscribe"},
                              .consumer_call = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/unsubscribe", ValueKind::targets, "",
       "Calls `unsubscribe()` on a consumer. The member leaves its group without an automatic commit. It stops polling "
       "until a `subscribe` entry.",
       "{ at: 10s, unsubscribe: billing/2 }"},
      {"timeline/*/unsubscribe/gets", ValueKind::text, "", kGets, "ok"},
  };

  static void read(ActionReader& in);
};

struct Subscribe final : ConsumerCall {
  static constexpr Verb kVerb{.name = "subscribe",
                              .weight = 90,
                              .words = {"subscribes", "subscribe"},
                              .harmless = true,
                              .consumer_call = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/subscribe", ValueKind::targets, "",
       "Calls `subscribe()` on a consumer. The new subscription replaces the old one.",
       "{ at: 10s, subscribe: billing/2, to: [orders, payments] }"},
      {"timeline/*/subscribe/to", ValueKind::names, "",
       "The topics to subscribe to. The default is the topics of the group.", "[orders, payments]"},
      {"timeline/*/subscribe/gets", ValueKind::text, "", kGets, "ok"},
  };

  std::vector<std::string> topics;  // empty: the topics of the group

  void read(ActionReader& in);
};

struct Acknowledge final : ConsumerCall {
  static constexpr Verb kVerb{.name = "acknowledge",
                              .weight = 60,
                              .words = {"calls acknowledge()", "call acknowledge()"},
                              .harmless = true,
                              .consumer_call = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/acknowledge", ValueKind::targets, "",
       "Calls `acknowledge()` on a share consumer with `process: manual`, for the records of its last `poll()` that "
       "it has not acknowledged yet. The next `commit` or `poll` sends the acknowledgements to the broker.",
       "{ at: 10s, acknowledge: jobs/1, type: accept }"},
      {"timeline/*/acknowledge/type", ValueKind::words, "accept",
       "`accept` completes the records. `release` makes them available for redelivery. `reject` archives them. "
       "`renew` restarts their acquisition lock.",
       "release", "accept release reject renew"},
      {"timeline/*/acknowledge/partitions", ValueKind::names, "", "Acknowledges only the records of these partitions.",
       "[orders-0]"},
      {"timeline/*/acknowledge/offsets", ValueKind::free_form, "",
       "Acknowledges only these records: a map from partition to one offset.", "{ orders-0: 20 }", "{ orders-0: 20 }"},
      {"timeline/*/acknowledge/gets", ValueKind::text, "", kGets, "IllegalStateException"},
  };
  enum class Type : std::uint8_t { accept, release, reject, renew };
  static constexpr std::string_view kTypeNames[] = {"accept", "release", "reject", "renew"};

  Type type = Type::accept;
  std::vector<AssignedPartition> partitions;  // empty: all partitions
  PartitionOffsets offsets;                   // empty: all offsets

  void read(ActionReader& in);
};

struct Begin final : TransactionCall {
  static constexpr Verb kVerb{.name = "begin",
                              .weight = 45,
                              .words = {"begins a transaction", "begin transactions"},
                              .harmless = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/begin", ValueKind::targets, "", "Calls `beginTransaction()` on a transactional producer.",
       "[{ at: 10s, begin: ledger }, { send: ledger, records: 5 }, { commit: ledger }]"},
      {"timeline/*/begin/gets", ValueKind::text, "", kGets, "ok"},
  };

  static bool apply(World& world, std::size_t index);
};

struct Abort final : TransactionCall {
  static constexpr Verb kVerb{.name = "abort",
                              .weight = 60,
                              .words = {"aborts its transaction", "abort their transactions"},
                              .harmless = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/abort", ValueKind::targets, "", "Calls `abortTransaction()` on a transactional producer.",
       "[{ at: 10s, begin: ledger }, { send: ledger, records: 5 }, { abort: ledger }]"},
      {"timeline/*/abort/gets", ValueKind::text, "", kGets, "ProducerFencedException"},
  };

  static bool apply(World& world, std::size_t index);
};

struct SendOffsets final : TransactionCall {
  static constexpr Verb kVerb{.name = "send_offsets",
                              .weight = 60,
                              .words = {"adds offsets to its transaction", "add offsets to their transactions"},
                              .harmless = true,
                              .no_aftermath = true};
  static constexpr Option kKeys[] = {
      {"timeline/*/send_offsets", ValueKind::targets, "",
       "Calls `sendOffsetsToTransaction()` on a transactional producer. The offsets are committed together with the "
       "open transaction.",
       "[{ at: 10s, begin: ledger }, { send_offsets: ledger, group: billing/1 }, { commit: ledger }]"},
      {"timeline/*/send_offsets/group", ValueKind::text, "",
       "The group that the offsets belong to. It is required. If you name a member, the request includes its member id "
       "and generation, so the coordinator can fence it (KIP-447). If you name only the group, the entry needs "
       "`offsets`.",
       "billing/1"},
      {"timeline/*/send_offsets/offsets", ValueKind::free_form, "",
       "A map from partition to the offset to commit. The default is the member's current positions.",
       "{ orders-0: 20 }", "{ orders-0: 20 }"},
      {"timeline/*/send_offsets/gets", ValueKind::text, "", kGets, "CommitFailedException"},
  };

  std::string group;         // a group, such as "billing", or a member, such as "billing/1"
  PartitionOffsets offsets;  // empty: the current positions of the member

  std::string_view needs_history(const Scenario& /*scenario*/) const override {
    return offsets.empty() ? "" : kCommitsAnyOffset;
  }
  void read(ActionReader& in);
  static bool apply(World& world, std::size_t index);
};

/// Whether the entry sends records whose keys the scenario gives.
inline bool sends_given_keys(const Entry& entry) { return entry.is<Send>() && !entry.get<Send>().batches.empty(); }

inline constexpr VerbList<Slow, Sleep, Rate, Join, Leave, Send, Resend, Flush, Poll, Commit, Seek, Pause, Resume,
                          Unsubscribe, Subscribe, Begin, Abort, SendOffsets, Acknowledge>
    kClientVerbs;

}  // namespace kafkasim::sim::verbs
