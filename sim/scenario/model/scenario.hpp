// One scenario, ready to run: what a scenario file says, after checking. One variant = one Scenario.
// Plain data: the reader fills it, the world reads it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/special_members.hpp"
#include "core/base/time.hpp"
#include "core/protocol/broker_settings.hpp"
#include "core/protocol/config.hpp"
#include "sim/scenario/model/cluster_spec.hpp"
#include "sim/scenario/model/queue_spec.hpp"
#include "sim/scenario/model/traffic_spec.hpp"
#include "sim/scenario/model/values.hpp"
#include "sim/scenario/model/work_spec.hpp"

namespace kafkasim::sim {

// --- clients -------------------------------------------------------------------------------------------------------

struct PartitionChoice {
  enum class Kind : std::uint8_t { partitioner, fixed, round_robin };
  Kind kind = Kind::partitioner;
  int partition = 0;
};

enum class OnSendFailure : std::uint8_t { ignore, resend, stop };

/// How the application's loop cuts its records into transactions.
struct TransactionSpec {
  std::int64_t records = 0;  // one ends after as many; 0: `span` after its first
  Duration span{};
  Ratio aborted{0, 1};  // share of them
  Ratio hung{0, 1};     // share in which the application stands still for too long
};

struct ProducerSpec {
  ProducerSpec();
  SPECIAL_MEMBERS(ProducerSpec);

  std::string name;  // "checkout", or "checkout/2" for instances
  std::vector<std::string> topics;
  RateSpec rate;
  OnSendFailure on_failure = OnSendFailure::ignore;
  std::int64_t burst = 1;
  std::optional<std::int64_t> count;
  DurationRange start{};
  bool manual_start = false;
  std::optional<Duration> stop;
  DistributionSpec value_size{.first = 100};
  DistributionSpec key_size{};  // of a constant: bytes at least, a key has its own
  KeySpec key;
  PartitionChoice partition;
  DistributionSpec timestamp_offset{};  // from now
  std::string rack;
  std::string member;          // "billing/1": it lives in that consumer's process and sends what that sends on
  std::string pipeline;        // ... which is an instance of that pipeline
  std::vector<int> bootstrap;  // broker ids; empty = all
  ProducerConfig config;
  std::optional<bool> idempotence;  // as written; none: where the other settings allow it (P-43)
  std::string transactional_id;     // "" = none
  std::optional<TransactionSpec> transaction;
  Place place;
};

enum class CommitMode : std::uint8_t { automatic, sync, async, sync_record, before, none };

/// What a rebalance listener does when it is called.
struct ListenerSpec {
  bool commits = false;    // commitSync()
  DistributionSpec takes;  // time
  bool acts() const { return commits || !takes.is_zero(); }
  friend bool operator==(const ListenerSpec&, const ListenerSpec&) = default;
  FIELDS(commits, takes)
};

struct MemberSpec {
  MemberSpec();
  SPECIAL_MEMBERS(MemberSpec);

  int number = 1;                      // billing/NUMBER
  std::optional<DurationRange> start;  // none: somewhen in the first heartbeat interval
  bool manual_start = false;
  std::optional<Duration> stop;
  std::string rack;
  DistributionSpec process;       // per record
  DistributionSpec process_poll;  // per poll that returned records
  Duration poll_every{};          // least time from one poll to the next
  bool manual = false;            // process: manual
  CommitMode commit = CommitMode::automatic;
  bool polls_after_errors = false;  // on.error: retry
  bool is_static = false;           // static: its name is its group.instance.id
  std::vector<std::string> topics;  // that it subscribes to
  FailureSpec failure;
  WorkerSpec workers;
  Deduplicate deduplicate = Deduplicate::none;
  std::string pattern;      // "" = by name; else `topics` are those that it matches, there or not yet
  ListenerSpec on_revoked;  // also of onPartitionsLost
  ListenerSpec on_assigned;
  PipelineSpec pipeline;
  ConsumerConfig config;
  /// Its application looks at each record by itself (sim/run/history/processing_state.hpp).
  bool one_by_one() const {
    return failure.given || workers.threads > 0 || deduplicate != Deduplicate::none || pipeline.on();
  }
  friend bool operator==(const MemberSpec&, const MemberSpec&) = default;
  FIELDS(number, start, manual_start, stop, rack, process, process_poll, poll_every, manual, commit, config,
         polls_after_errors, is_static, topics, failure, workers, deduplicate, pattern, on_revoked, on_assigned,
         pipeline)
};

struct AssignedPartition {
  std::string topic;
  int partition = 0;
};

struct GroupSpec {
  GroupSpec();
  SPECIAL_MEMBERS(GroupSpec);

  std::string name;
  std::vector<std::string> topics;        // of all its members
  std::vector<AssignedPartition> assign;  // fixed partitions without a group
  std::vector<MemberSpec> members;
  MemberSpec prototype;  // what `join` copies
  /// Some application of the group looks at each record by itself.
  bool one_by_one() const {
    return prototype.one_by_one() ||
           std::any_of(members.begin(), members.end(), [](const MemberSpec& member) { return member.one_by_one(); });
  }
  bool used_by_timeline = false;  // which commits, resets, sends or deletes its offsets, or makes it subscribe
  /// group.id is set: readers of fixed partitions have one where somebody uses the group.
  bool has_id() const {
    const auto commits = [](const MemberSpec& one) {
      return one.commit != CommitMode::none || one.pipeline.transactional();
    };
    return assign.empty() || used_by_timeline || std::any_of(members.begin(), members.end(), commits);
  }
  std::vector<int> bootstrap;
  Place place;
};

// --- timeline ------------------------------------------------------------------------------------------------------

enum class TargetKind : std::uint8_t {
  broker,       // number
  controller,   // number; 0 = the active one
  leader_of,    // partition
  follower_of,  // number (1..) of partition
  followers_of,
  replicas_of,
  preferred_leader_of,
  coordinator_of,  // name: group, or a producer: of its transactions
  rack,            // name
  all_brokers,
  random_broker,
  random_follower_of,
  others,
  client,  // name: producer "checkout", group "billing" (all members) or member "billing/2"
  clients,
  entry,  // name: id of an entry: what it struck
};

struct Target {
  TargetKind kind = TargetKind::broker;
  int number = 0;
  std::string name;    // group, rack, client, entry id, or topic of a partition
  int partition = -1;  // -1: every partition of the topic `name`
  std::string text;    // as written, for the story
};

enum class Verb : std::uint8_t {
  crash,
  power_loss,
  shutdown,
  start,
  freeze,
  thaw,
  isolate,
  cut,
  partition,
  degrade,
  hold,
  release,
  drop,
  heal,
  undo,
  slow,
  sleep,
  rate,
  join,
  leave,
  send,
  wait,
  expect,
  note,
  lose_data,
  slow_disk,
  fill_disk,
  fail_disk,
  clock,
  restart,
  elect,
  create_topic,
  add_partitions,
  alter_config,
  delete_records,
  reset_offsets,
  delete_group,
  reassign,
  fence,
  abort_transaction,
  resend,
  flush,
  poll,
  commit,
  seek,
  pause,
  resume,
  unsubscribe,
  subscribe,
  begin,
  abort,
  send_offsets,
};

/// Asked of the cluster through the operator's tool; the entry is done when the answer is there.
constexpr bool by_operator(Verb verb) { return verb >= Verb::elect && verb <= Verb::abort_transaction; }

/// A call on a consumer, which waits until the application's current step is done; `commit` is one of producers, too.
constexpr bool on_consumer(Verb verb) { return verb >= Verb::poll && verb <= Verb::subscribe; }

/// A call on a transactional producer.
constexpr bool in_transaction(Verb verb) { return verb >= Verb::begin && verb <= Verb::send_offsets; }

/// It does nothing to the run.
constexpr bool only_looks(Verb verb) { return verb == Verb::expect || verb == Verb::note; }

enum class Direction : std::uint8_t { both, out, in };

struct When {
  enum class Kind : std::uint8_t { previous, at, after, condition, every };
  Kind kind = Kind::previous;
  DurationRange at;       // at; delay of `after`
  std::string id;         // after
  std::string condition;  // when: as written
  Place condition_place;
  Duration lasting{};
  Duration period{}, from{}, until{};  // every
};

struct ExpectLine {
  std::string text;
  Place place;
  std::vector<std::vector<ExpectLine>>
      any;  // not empty: one alternative (all of its lines) must hold; text is a summary
};

/// A measured value that the verdict's table shows.
struct ShowLine {
  std::string label;  // "" = the measure itself
  std::string text;
  Place place;
};

/// An answer that is offered to a question: all its lines hold, or it is wrong.
struct AnswerSpec {
  std::string text;
  std::vector<ExpectLine> lines;  // those that concern this variant
};

/// What to bet on before a run is seen.
struct AskSpec {
  std::string question;
  std::string until;    // id of the entry up to which the story is told first; "" = nothing of it
  std::string variant;  // whose run gives the answer; "" = all of them together
  std::vector<AnswerSpec> answers;
  std::string overlooked;  // by whoever bet on a wrong one
  std::string next;        // what one would be asked then
  /// The run of that variant has a say in it.
  bool concerns(const std::string& run) const { return variant.empty() || variant == run; }
};

/// An instant as an application names it: signed = from now, unsigned = since the start of the run.
struct TimeSpec {
  Duration time{};
  bool from_now = false;
};

/// A record that a scenario spells out.
struct GivenRecord {
  std::optional<std::string> key;    // none: null
  std::optional<std::string> value;  // none: a tombstone
  std::optional<TimeSpec> time;      // CreateTime; none: now
};

struct SendSpec {
  std::int64_t records = 0;
  std::vector<std::string> values;                // one batch each
  std::vector<std::vector<GivenRecord>> batches;  // each exactly one batch
  std::vector<std::int64_t> again;                // resend: numbers of records
  std::optional<std::string> topic;
  std::optional<int> partition;
  std::optional<bool> commits;  // they are a transaction of their own, which is committed, or aborted
  bool wait = true;
};

/// poll, commit, seek, pause, resume, subscribe, send_offsets, reset_offsets, delete_group, delete_records.
struct CallSpec {
  enum class To : std::uint8_t { offset, beginning, end, time };
  Duration timeout = 1s;  // poll
  bool async = false;     // commit
  std::string group;      // send_offsets: "billing", or a member "billing/1"; an operator's: the group
  std::vector<std::pair<AssignedPartition, std::int64_t>>
      offsets;                                // commit, seek, send_offsets; empty: where it stands
  std::vector<AssignedPartition> partitions;  // seek, pause, resume; empty: all it is assigned
  std::vector<std::string> topics;            // subscribe; empty: those of its group
  To to = To::offset;                         // seek, reset_offsets without offsets
  std::int64_t offset = 0;
  TimeSpec time;
};

/// A Kafka setting by name, as written.
struct SettingText {
  std::string name;
  std::string text;
};

/// degrade: what is added to a link.
struct DegradeSpec {
  DistributionSpec latency;
  DistributionSpec jitter;          // uniform 0..jitter when constant
  Ratio loss{};                     // of segments
  std::int64_t bandwidth_bits = 0;  // bit/s; 0 = as before
};

/// hold, drop: which messages.
struct MessageFilter {
  std::vector<std::size_t> kinds;  // alternatives of Request and Response
  bool responses = false;
  std::optional<std::int64_t> count;  // as many, then no more
};

/// lose_data, slow_disk, fill_disk, fail_disk.
struct DiskFaultSpec {
  std::vector<AssignedPartition> partitions;  // lose_data; empty: all
  std::optional<std::int64_t> to;             // lose_data: offsets below it stay
  bool keep_marker = false;                   // lose_data: the clean-shutdown file stays
  Ratio factor{1, 1};                         // slow_disk: how many times slower
  Duration fsync{};                           // slow_disk: added to each flush
  int dir = 0;                                // 1..; 0: all of them
  std::optional<AssignedPartition> dir_of;    // the directory that holds this partition
};

struct ClockSpec {
  Duration by{};
  std::int64_t drift_ppb = 0;  // parts per thousand million
};

struct Entry {
  Entry();
  SPECIAL_MEMBERS(Entry);

  std::string id;    // "" = unnamed
  std::string luck;  // what its draws go by: its id, or its verb and target
  Place place;
  When when;
  Verb verb = Verb::note;
  std::vector<Target> targets;
  std::vector<std::vector<Target>> sides;  // partition
  std::vector<Target> from;                // cut X from Y; senders of hold and drop
  std::vector<Target> to;                  // degrade X to Y; receivers of hold and drop
  DegradeSpec degrade;
  MessageFilter messages;       // hold, drop
  bool except_clients = false;  // isolate
  bool heal_all = false;
  std::string undo_id;  // undo, heal, release ID
  Direction direction = Direction::both;
  std::optional<DurationRange> lasts;  // for:
  RateSpec rate;                       // rate: to
  DistributionSpec process;            // slow: process
  MemberSpec member;                   // join: members to add
  int members = 0;
  SendSpec send;                       // send, resend
  CallSpec call;                       // poll, commit, seek, send_offsets
  std::vector<SettingText> differing;  // start, restart: settings of the process from now on
  std::string condition;               // wait CONDITION
  Place condition_place;
  std::optional<Duration> wait_for;        // wait DURATION (the low end of a draw)
  std::optional<DurationRange> wait_draw;  // wait 8s..13s, and set for a fixed DURATION too
  Duration within = 2min;
  std::vector<ExpectLine> lines;  // expect
  std::string text;               // note; kind of hold and drop as written
  DiskFaultSpec disk;
  ClockSpec clock;
  std::string gets;  // required answer; "" = anything

  DurationRange down{};     // restart: from the end of a process to the start command
  bool one_by_one = false;  // restart: each when the one before has started and `condition` (next.when) holds
  DurationRange between{};  // ... and this long after that
  std::vector<AssignedPartition>
      partitions;             // elect, reassign, delete_records: number -1 = the whole topic; abort_transaction
  bool unclean = false;       // elect
  std::vector<int> replicas;  // reassign; empty: what is under way is taken back
  TopicSpec topic;  // create_topic; add_partitions (name, partitions = how many in all, assignment of the new ones)
  std::vector<std::string> settings;  // alter_config: names of those that are set, in topic.config or ...
  std::optional<int> broker;          // ... in set_on_brokers, of that broker; 0: of all
  DynamicSettings set_on_brokers;
};

/// What sets one apart from its like: a variant, or one of several producers or groups.
struct Trait {
  std::string of;    // "hasty"
  std::string text;  // "acks=1, retries=0"
  friend bool operator==(const Trait&, const Trait&) = default;
};

// --- the whole ---------------------------------------------------------------------------------------------------

struct Scenario {
  Scenario();
  SPECIAL_MEMBERS(Scenario);

  std::string file;  // as given on the command line
  std::string name, about;
  std::string question{};  // its first comment that asks one: what the run is to answer
  std::string variant;     // "" = the scenario has no variants
  std::string kafka = "4.3";
  std::uint64_t seed = 1;
  std::optional<Duration> duration;  // none: until the timeline has run
  Duration settle = 2min;
  ClusterSpec cluster;
  std::vector<TopicSpec> topics;  // in file order; internal topics listed by the user included
  std::vector<ProducerSpec> producers;
  std::vector<GroupSpec> consumers;
  std::vector<QueueSpec> queues;          // and services
  std::vector<SenderSpec> senders;        // producers that use them
  std::vector<QueueGroupSpec> receivers;  // consumers that do
  std::vector<Entry> timeline;
  std::vector<ExpectLine> expect;
  std::vector<ShowLine> show;
  std::vector<AskSpec> ask;
  std::vector<Trait> traits;           // of the variant, then of clients
  bool wakes_for_each_record = false;  // applications do, as somebody looks at each of their steps; no file says it
};

}  // namespace kafkasim::sim
