// One scenario, ready to run: what a scenario file says, after checking. One variant = one Scenario.
// Plain data: the reader fills it, the world reads it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/invariant.hpp"
#include "core/base/special_members.hpp"
#include "core/base/time.hpp"
#include "core/protocol/broker_settings.hpp"
#include "core/protocol/config.hpp"
#include "sim/scenario/model/cluster_spec.hpp"
#include "sim/scenario/model/mirror_spec.hpp"
#include "sim/scenario/model/processing_spec.hpp"
#include "sim/scenario/model/queue_spec.hpp"
#include "sim/scenario/model/registry_spec.hpp"
#include "sim/scenario/model/traffic_spec.hpp"
#include "sim/scenario/model/values.hpp"
#include "sim/scenario/model/verb.hpp"

namespace kafkasim::sim {

// --- clients -------------------------------------------------------------------------------------------------------

struct PartitionChoice {
  enum class Kind : std::uint8_t { partitioner, fixed, round_robin, table };
  Kind kind = Kind::partitioner;
  int partition = 0;
  std::map<std::string, std::vector<int>> by_key{};  // of a table: the records of a key go to these partitions in turn
  std::vector<int> others{};                         // the same for all other records; if empty, Kafka's rule applies
  bool is_partitioner_class = false;                 // round_robin stands for Kafka's RoundRobinPartitioner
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
  std::optional<Duration> resend_after;  // the application sends a record again if it has no result for this long
  std::int64_t burst = 1;
  std::optional<Duration> phase;  // of an even rate; none: the seed decides
  std::optional<std::int64_t> count;
  DurationRange start{};
  bool has_start = false;  // the scenario gives `start`
  bool manual_start = false;
  std::optional<Duration> stop;
  DistributionSpec value_size{.first = 100};
  DistributionSpec key_size{};    // of a constant: bytes at least, a key has its own
  std::int64_t header_bytes = 0;  // what `headers` adds to each record
  bool has_payload = false;       // the scenario gives `payload`
  KeySpec key;
  std::optional<KeyRotationSpec> key_rotation;
  PartitionChoice partition;
  int schema = 0;                       // the schema version of its first process; 0 without a schema registry
  DistributionSpec timestamp_offset{};  // from now
  std::string rack;
  std::string principal;       // the user for ACLs and quotas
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
  std::string principal;          // the user for ACLs and quotas
  DistributionSpec process;       // per record
  DistributionSpec process_poll;  // per poll that returned records
  Duration poll_every{};          // least time from one poll to the next
  bool manual = false;            // process: manual
  bool share = false;             // a member of a share group (KIP-932)
  CommitMode commit = CommitMode::automatic;
  bool polls_after_errors = false;  // on.error: retry
  bool is_static = false;           // static: its name is its group.instance.id
  std::vector<std::string> topics;  // that it subscribes to
  CommitErrorSpec on_commit_error;
  FailureSpec failure;
  SlowRecordSpec slow;
  WorkerSpec workers;
  Deduplicate deduplicate = Deduplicate::none;
  int schema = 0;       // the schema version of its first process; 0 without a schema registry
  std::string pattern;  // "" = by name; else `topics` are those that it matches, there or not yet
  ListenerSpec on_revoked;
  std::optional<ListenerSpec> on_lost;  // none: onPartitionsLost calls onPartitionsRevoked, as in Java
  ListenerSpec on_assigned;
  PipelineSpec pipeline;
  ConsumerConfig config;
  ShareGroupConfig share_group;  // the settings of its share group, which are the same for all members
  bool commits() const { return commit != CommitMode::none || pipeline.transactional(); }
  /// Each worker thread commits the offset after its own record, although earlier records may be unfinished.
  bool commits_own_records() const { return commit == CommitMode::sync_record && workers.threads > 0; }
  /// The poll loop waits for a commit between any two records.
  bool commits_between_records() const { return commit == CommitMode::sync_record && workers.threads == 0; }
  bool reads_committed() const { return share ? share_group.read_committed : config.read_committed; }
  /// Its application looks at each record by itself (sim/run/history/processing_state.hpp).
  bool one_by_one() const {
    return ((share || schema > 0) && !manual) || failure.given || slow.given || workers.threads > 0 ||
           deduplicate != Deduplicate::none || pipeline.on() || config.heartbeats_between_records;
  }
  friend bool operator==(const MemberSpec&, const MemberSpec&) = default;
  FIELDS(number, start, manual_start, stop, rack, process, process_poll, poll_every, manual, share, share_group, commit,
         config, polls_after_errors, is_static, topics, failure, slow, workers, deduplicate, schema, pattern,
         on_revoked, on_lost, on_assigned, on_commit_error, pipeline, principal)
};

struct AssignedPartition {
  std::string topic;
  int partition = 0;
};

/// An entry of `consumers` whose key `group` puts its members into a group with another name, or with other members.
struct GroupApplication {
  std::string name;
  int first = 1;  // the number that its first member has in the group
  int members = 0;
  std::vector<std::string> topics;
};

struct GroupSpec {
  GroupSpec();
  SPECIAL_MEMBERS(GroupSpec);

  std::string name;
  std::vector<std::string> topics;        // of all its members
  std::vector<AssignedPartition> assign;  // fixed partitions without a group
  std::vector<MemberSpec> members;
  MemberSpec prototype;  // what `join` copies
  std::vector<std::string> racks;  // the members take them in turn; the prototype has a rack only if there is one
  /// The member that `join` adds with this number. `settings` is the prototype with the overrides of the entry.
  MemberSpec new_member(const MemberSpec& settings, int number) const;
  std::vector<GroupApplication> applications;  // empty if the group is one entry with its own name
  bool has_random_id = false;                  // its only member takes a new group id at each start
  /// The name that the group gives to "APPLICATION/NUMBER". An application without a number stands for the group if it
  /// is alone there, and else for its member if it has only one. Empty for all other names.
  std::string own_name_of(std::string_view client) const;
  bool share() const { return prototype.share; }
  /// Some application of the group looks at each record by itself.
  bool one_by_one() const {
    return share() || prototype.one_by_one() ||
           std::any_of(members.begin(), members.end(), [](const MemberSpec& member) { return member.one_by_one(); });
  }
  bool used_by_timeline = false;  // which commits, resets, sends or deletes its offsets, or makes it subscribe
  /// group.id is set: readers of fixed partitions have one where somebody uses the group.
  bool has_id() const {
    const auto commits = [](const MemberSpec& member) { return member.commits(); };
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
  entry,      // name: id of an entry: the hosts that it was applied to
  zookeeper,  // number; 0 = all servers
  registry,
  all_controllers,
};

struct Target {
  /// As `partition`: the name is that of a real application, and the role is that of its latest request.
  static constexpr int kOfApplication = -2;

  TargetKind kind = TargetKind::broker;
  int number = 0;
  std::string name;    // group, rack, client, entry id, or topic of a partition
  int partition = -1;  // -1: every partition of the topic `name`
  std::string text;    // as written, for the story

  bool names_controllers() const { return kind == TargetKind::controller || kind == TargetKind::all_controllers; }
};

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
  std::string next_answer;
  /// The run of that variant has a say in it.
  bool concerns(const std::string& run) const { return variant.empty() || variant == run; }
};

/// The texts of a step of the course. Its second variant is the change that the student can try.
struct StepTexts {
  std::string idea, interview, change, outcome;
};

/// A Kafka setting by name, as written.
struct SettingText {
  std::string name;
  std::string text;
};

struct Scenario;
struct ChallengeSpec;
struct MonitoringSpec;
struct OutsideSpec;

/// A condition in the expression language, as written.
struct WrittenCondition {
  std::string text;
  Place place;
};

/// The base of the verbs' types, which hold the parameters of an entry (see verb_definition.hpp). A verb overrides
/// the functions that apply to it.
struct Action {
  using TargetLists = std::vector<const std::vector<Target>*>;

  Action() = default;
  Action(const Action&) = delete;
  Action& operator=(const Action&) = delete;
  virtual ~Action();

  /// The reason why the run must keep records that all consumers have passed (see sim/run/simulation/gc_roots.hpp).
  /// It is empty if the run may discard them.
  virtual std::string_view needs_history(const Scenario& scenario) const;
  /// The machines that the parameters name, in addition to Entry::targets.
  virtual TargetLists other_targets() const;
  /// The Kafka settings that the targets have from their next start on.
  virtual std::span<const SettingText> new_settings() const;
  /// The condition that the action waits for, or null.
  virtual const WrittenCondition* awaited_condition() const;
};

/// One entry of the timeline. Copies of an entry share its action, which does not change after it has been read.
struct Entry {
  /// The action of a new entry is a `note` without text, which has no effect.
  Entry();
  SPECIAL_MEMBERS(Entry);

  std::string id;           // "" = unnamed
  std::string stream_name;  // names its random stream: its id, or its verb and target
  Place place;
  When when;
  std::vector<Target> targets;
  std::optional<DurationRange> lasts;  // for:
  std::string gets;                    // the required result; "" = any

  const Verb& verb() const { return *verb_; }
  const Action& action() const { return *action_; }

  /// Whether the entry has one of these verbs.
  template <class... Verbs>
  bool is() const {
    return verb_->is<Verbs...>();
  }

  /// The action if its type is `Type`, else null. For a verb this compares two pointers. `Type` may also be a base that
  /// several verbs share, which is slower.
  template <class Type>
  const Type* get_if() const {
    if constexpr (std::is_final_v<Type>)
      return is<Type>() ? static_cast<const Type*>(action_.get()) : nullptr;
    else
      return dynamic_cast<const Type*>(action_.get());
  }

  template <class Type>
  const Type& get() const {
    const Type* found = get_if<Type>();
    INVARIANT(found != nullptr, "the entry has the verb that the caller expects");
    return *found;
  }

  /// Replaces the action with a new one. The caller sets its parameters before it copies the entry.
  template <class Type>
  Type& emplace() {
    auto* created = new Type;  // make_shared would instantiate its templates again for every verb
    adopt(Type::kVerb, created);
    return *created;
  }

 private:
  /// Takes ownership of `created`.
  void adopt(const Verb& new_verb, const Action* created);

  const Verb* verb_ = nullptr;
  std::shared_ptr<const Action> action_;
};

/// What sets one apart from its like: a variant, or one of several producers or groups.
struct Trait {
  std::string of;    // "hasty"
  std::string text;  // "acks=1, retries=0"
  friend bool operator==(const Trait&, const Trait&) = default;
};

/// A time in which the producers of a focused run send nothing.
struct LoadPause {
  Instant begin{}, end{};
};

/// Why a focused run keeps the load of the whole time.
struct FocusObstacle {
  std::string reason;  // empty if there is none
  Place place{};
};

/// The stop of an earlier run, which this run repeats. Scenario::duration is then the time of that stop.
struct RepeatedStop {
  bool is_timeout = false;          // else it was interrupted
  std::optional<Duration> planned;  // the duration in the file
};

/// The key `recovery`.
struct RecoverySpec {
  std::map<std::string, Duration> limits;  // by client
  /// The traffic lasts until the clients have recovered, but at most this long after the timeline. Scenario::duration
  /// is then unknown until the run sets it.
  std::optional<Duration> wait;
  Duration earliest_end{};  // with `wait`: the `duration` in the file
};

// --- the whole ---------------------------------------------------------------------------------------------------

struct Scenario {
  Scenario();
  SPECIAL_MEMBERS(Scenario);

  std::string file;  // as given on the command line
  std::string name, about;
  std::string question{};     // its first comment that asks one: what the run is to answer
  std::string variant;        // "" = the scenario has no variants
  std::string kafka = "4.3";  // the release as the scenario names it
  Release release = kDefaultRelease;
  Rules rules{};  // of the release; the configuration of each broker and client has a copy
  std::uint64_t seed = 1;
  std::optional<Duration> duration;  // none: until the timeline has run
  Duration settle = 2min;
  RecoverySpec recovery;
  bool starts_warm = false;  // the clients without a start time of their own already work at time 0
  bool is_running = false;   // `start: running`, which is a warm start too: the system has had traffic before
  Place start_place;         // of the key `start`
  bool skip_idle = true;  // the run may skip long idle periods
  /// Set by `--focus`; no file has it. If the list is not empty, the load may pause only within its times.
  std::optional<std::vector<LoadPause>> focus;
  FocusObstacle unsteady_key;  // see sim/scenario/reader/steady_keys.hpp
  std::optional<RepeatedStop> repeated_stop;
  ClusterSpec cluster;
  std::vector<TopicSpec> topics;  // in file order; internal topics listed by the user included
  /// The topics that a broker may create when a client asks for them: undeclared ones, and those that an entry deletes.
  std::vector<TopicSpec> automatic_topics;
  RegistrySpec registry;
  std::vector<ProducerSpec> producers;
  std::vector<GroupSpec> consumers;
  std::vector<QueueSpec> queues;          // and services
  std::vector<SenderSpec> senders;        // producers that use them
  std::vector<QueueGroupSpec> receivers;  // consumers that do
  std::optional<MirrorSpec> mirror;
  std::shared_ptr<const OutsideSpec> outside;  // null without real applications
  std::vector<Entry> timeline;
  std::shared_ptr<const MonitoringSpec> monitoring;  // null without that section
  std::vector<ExpectLine> expect;
  std::vector<ShowLine> show;
  std::vector<ShowLine> curves;    // the metrics that `plot --metric` samples over time; no file has them
  std::vector<std::string> plots;  // those that show the scenario's point
  std::vector<std::string> goals;  // the conditions of `review.goals` that apply to this run; only plots use them
  std::vector<Trait> labels;       // what the clients are, in words
  std::vector<AskSpec> ask;
  StepTexts step;
  std::shared_ptr<const ChallengeSpec> challenge;  // null without that section
  std::vector<Trait> traits;           // of the variant, then of clients
  bool sets_a_codec = false;           // compression.type is written somewhere
  /// An expectation that misses its own harm passes with a warning. Only the scenario of a stored result has this rule.
  bool passes_missed_harms = false;
  bool wakes_for_each_record = false;  // applications do, as somebody looks at each of their steps; no file says it
};

}  // namespace kafkasim::sim
