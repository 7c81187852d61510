// What came out of one run: everything result.json and the verdict on the terminal say.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/special_members.hpp"
#include "core/base/time.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/record/result/finding.hpp"
#include "sim/record/result/problem.hpp"
#include "sim/record/result/reaction.hpp"
#include "sim/record/result/result_fields.hpp"
#include "sim/record/result/story_line.hpp"
#include "sim/record/result/warnings/run_warning.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/figures/dimension.hpp"
#include "sim/run/history/latency_split.hpp"
#include "sim/run/history/pauses/pause_parts.hpp"
#include "sim/run/simulation/client_recovery.hpp"
#include "sim/scenario/expression/expression.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

class Simulation;
struct Coverage;
struct Flows;
struct MonitoringFigures;
struct OutsideFigures;

template <class T>
using Named = std::vector<std::pair<std::string, T>>;  // in the scenario's order

/// Returns null if no entry has this name. The names must be distinct.
template <class T>
const T* find_figures(const Named<T>& entries, std::string_view name) {
  thread_local std::size_t found = 0;  // callers ask in the order of the entries, so a search starts at the last result
  for (std::size_t tried = 0; tried < entries.size(); ++tried) {
    const std::size_t at = (found + tried) % entries.size();
    if (entries[at].first != name) continue;
    found = at;
    return &entries[at].second;
  }
  return nullptr;
}

struct ExpectationResult {
  std::string text;
  bool holds = false;
  std::string value;
  std::optional<Instant> at;  // none: never asked
  std::string place;          // FILE:LINE, for people; not in the document
  int line = 0;
  Value measured{};  // the value, to be compared with other runs'; not in the document
  Dimension dimension = Dimension::any;
  Outcome::Kind kind = Outcome::Kind::expectation;
  bool of_call = false;  // a failed `gets` check; not in the document
  /// Set if the line is true as written, and fails because it misses its harm. The value is then that of the harm.
  std::optional<RunWarning> miss{};
  std::shared_ptr<const Line> condition{};  // `text`; null if that is a summary, or has a label such as "wait: "
  /// The line whose left side has the value: `text` without its label, or the suggestion of `miss`. It can be null.
  std::shared_ptr<const Line> measured_condition{};
};

/// A line of `show`.
struct ShownValue {
  std::string label;  // as the scenario calls it, or the measure itself
  std::string value;
  Value measured{};  // the same, typed
  Dimension dimension = Dimension::any;
  std::string expression{};
  bool is_estimate = false;  // of a focused run
};

/// An answer to a question of the scenario: does this run bear it out?
struct AnswerResult {
  std::string text;
  bool holds = false;
  std::vector<std::pair<std::string, std::string>> figures{};  // its lines, with what was measured
};

/// A question of the scenario.
struct AskedResult {
  std::string question, overlooked, next, next_answer;
  bool concerned = true;           // this variant's run has a say in it
  std::optional<Instant> until{};  // the story is told up to there first; none: nothing of it
  std::vector<AnswerResult> answers{};
};

struct EntryResult {
  std::string id;             // "" = unnamed
  std::optional<Instant> at;  // none: it never happened
  std::string verb;
  std::vector<std::string> hosts;
  std::string got;  // "" = nothing was answered
  EntryOutcome outcome = EntryOutcome::applied;
};

struct RecordFigures : Figures<result_fields::kProducer> {
  std::map<std::string, std::int64_t> errors, exceptions;
  // Not in the document:
  std::int64_t uncertain = 0;  // see RecordVerdict
  std::int64_t under_way = 0;  // of lost_unacked: their process runs and may yet send them
  std::int64_t uncompressed_bytes = 0, compressed_bytes = 0;  // of the batches that the producer compressed
  bool assumes_payload = false;                               // a codec ran, and the scenario does not give `payload`
  bool keyed = false;                                         // the records have keys
  bool awaits_followers = true;                               // acks=all
  std::int64_t resends = 0;                                   // the sends of failed or pending records
  std::optional<Duration> median_before_fault;                // of the produce latency of all instances
  bool outside = false;  // of a real application: its requests show only some of these figures

  /// Adds up the counts, and keeps the longer of each time.
  void add(const RecordFigures& other);
};

struct DeliveryFigures : Figures<result_fields::kGroup> {
  bool share = false;  // of a share group
  // Not in the document:
  bool has_several_partitions = false;
  bool is_scripted = false;    // it polls only when the timeline says so
  Duration waited{};           // the longest that records of a partition lay there and none came
  std::int64_t across_topics = 0;  // of out_of_key_order: the later record was in another topic
  std::int64_t abandoned = 0;  // of given_up: not processed in a later delivery
  std::vector<std::string> unfinished_partitions{};
  /// The part of `processed_again` that are further outputs or dead letters for one record, by the pipeline or the
  /// group that wrote them.
  std::map<std::pair<ClientRole, std::string>, std::int64_t> further_copies{};

  std::int64_t all_further_copies() const {
    std::int64_t records = 0;
    for (const auto& [writer, count] : further_copies) records += count;
    return records;
  }
};

/// Inputs of a pipeline with several outputs, or none, for the same reason.
struct AffectedInputFigures {
  std::int64_t records = 0;
  std::int64_t outputs = 0;         // of each; 2: or more
  std::vector<std::string> places;  // "records 20 to 29 of orders-0"
  std::string fault;                // "biller/1 crashed at 10 s"; "" = no fault
  Instant at = kNever;              // of the fault
};

struct EffectFigures : Figures<result_fields::kPipeline> {
  std::vector<AffectedInputFigures> affected{};  // of those with another effect than one; known with the story
  std::string group{};                           // of its consumers; not in the document
  std::string same_as{};  // the first pipeline with the same group and topics, which has the same counts; or ""
};

using SenderFigures = Figures<result_fields::kSender>;

struct ReceiverFigures : Figures<result_fields::kReceivers> {
  bool keyed = false;  // their messages have keys, whose order can be lost; not in the document
};

using QueueFigures = Figures<result_fields::kQueue>;

struct LatencyFigures {
  std::int64_t count = 0;
  Duration mean{}, p50{}, p90{}, p99{}, p999{}, max{};
};

/// The record with the highest latency.
struct SlowestRecord {
  std::string record, partition, member;  // "checkout#17", "orders-0" and "billing/1"
  std::int64_t offset = 0;
  Span span{};  // from send()
};

/// The latency with which each record first reaches a step at a group.
struct StepLatencyFigures : LatencyFigures {
  SlowestRecord slowest{};  // only if `count` is above 0
};

/// The start-up of a group, and its figures for the rest of the run.
struct StartUpFigures {
  static constexpr Duration kNoticeable = 500ms;
  /// none: it has no visible effect. mixed: it is incomplete, or no record follows it.
  enum class Kind : std::uint8_t { none, mixed, separate };

  Kind kind = Kind::none;
  Instant formed = kStart, end = kStart;  // a mixed start-up ends when the group has formed
  Duration longest_latency{};             // end to end, during the start-up
  Duration longest_wait{};                // that the start-up accounts for, as a latency or as a gap
  bool warm_start_helps = false;
  // After a separate start-up, and otherwise for the whole run:
  LatencyFigures latency;  // of first deliveries; these latencies lack the mean and p999
  LatencyFigures all_deliveries, time_to_processed, time_from_first_send;
  /// The same four from the due times of the records, by GroupLatency.
  std::vector<LatencyFigures> from_due;
  std::optional<std::int64_t> peak_committed_lag;
  std::int64_t peak_lag = 0, rebalances = 0;
  Duration pause{}, on_assigned{};  // the longest pause, and its part in the listener
  /// Only after a separate start-up: times until processed, each with the number of records that took at least as long.
  std::vector<std::pair<Duration, std::int64_t>> distribution;

  bool is_separate() const { return kind == Kind::separate; }
  /// Whether the end of processing comes so much later that `latency` alone would mislead.
  bool has_late_processing() const {
    return time_to_processed.max >= 100ms && time_to_processed.max > latency.max + latency.max / 2;
  }
  bool separates_latency() const { return is_separate() && longest_latency >= kNoticeable; }
};

/// Where the time of acknowledged records went, by part of a batch's way (LatencyPart): their means add up to the
/// latency's.
using SplitFigures = std::array<LatencyFigures, kLatencyParts>;

/// Of all mirrored partitions.
struct MirrorFigures : Figures<result_fields::kMirror> {
  std::int64_t deleted = 0;  // of not_mirrored: not by compaction; not in the document
};

/// A client has written or read a version of a topic's schema.
struct SchemaUse {
  std::string client, topic;
  int version = 0;
  int reader = 0;  // the consumer's own version; 0 for a producer
};

/// From a partition's loss of its reader until the next one had caught up.
struct PauseFigures {
  std::string partition;
  std::string member;  // that got it; "" = nobody has yet
  Span span;
  bool level = false;              // it caught up
  PauseParts parts{};              // add up to the span
  bool consumer_protocol = false;  // see PauseSplit
};

/// See Rebalance::Pause.
struct ListedPause {
  std::string partition;
  Span span;
  Duration on_assigned{};
};

struct RebalanceFigures {
  Span span;
  std::string reason;
  std::int64_t generation = -1;
  std::int64_t members = 0;
  Named<Span> pauses;  // by partition
  std::vector<PauseFigures> anatomy{};
};

struct GroupFigures {
  std::string state;  // "none" while no coordinator can be asked
  std::optional<std::int64_t> generation;
  Named<std::vector<std::string>> assignment;  // by running member, as it believes
  std::map<std::string, std::string> owners;   // by partition; not in the document
  std::vector<RebalanceFigures> rebalances;    // [0] is the first formation
  bool consumer_protocol = false;              // the group's type at the end; `generation` is then the group epoch
  std::vector<ListedPause> pauses;
  Duration longest_pause() const;
  /// Until the next reader had caught up; null: nothing paused at or after `from`.
  const PauseFigures* longest_takeover(Instant from = kStart) const;
};

struct SharePartitionFigures {
  std::int64_t start_offset = 0, acquired = 0, archived = 0;
  std::optional<std::int64_t> committed_lag;  // none without a running leader
};

/// A share group at the end of the run.
struct ShareGroupFigures {
  std::optional<std::int64_t> epoch, members;  // none if no coordinator knows the group
  Named<std::vector<std::string>> assignment;  // by running member
  Named<SharePartitionFigures> partitions;     // those that have a start offset
};

struct ReplicaFigures {
  std::int64_t log_start = 0, log_end = 0;
  std::optional<std::int64_t> high_watermark;  // none while the broker is down
  std::vector<std::pair<std::int64_t, std::int64_t>> epochs;
};

struct PartitionFigures {
  std::optional<std::int64_t> leader;
  std::int64_t leader_epoch = 0;
  std::vector<std::int64_t> isr, elr;
  std::optional<std::int64_t> log_start, high_watermark, log_end;  // the leader's; none without one
  std::map<std::int64_t, ReplicaFigures> replicas;
  std::int64_t elections_clean = 0, elections_unclean = 0, isr_shrinks = 0, isr_expands = 0;
  std::int64_t diverged = 0;  // as the metric counts it; measured only in releases before 2.1
  Duration unavailable{}, under_replicated{}, under_min_isr{}, offline{}, dead{}, unnoticed{};
  std::vector<Span> windows;  // of unavailability, those of a second and more
};

/// The time in which one host was the active controller.
struct ControllerFigures {
  std::string host;
  std::int64_t epoch = 0;
  Span span;  // the end is kNever if it is still active
};

/// The resource that limited a saturated run.
struct BottleneckFigures {
  std::string resource;
  std::vector<std::string> hosts;
  Duration time{};                // for which it was saturated
  std::int64_t busy_percent = 0;  // in that time
  // Not in the document:
  bool encrypts = false, copies = false;  // the main work of the network threads is TLS, or copies without zero copy
  Message message;
};

struct Result {
  Result();
  SPECIAL_MEMBERS(Result);

  std::string scenario, question, about, file, variant, kafka;  // question, about and file: not in the document
  std::vector<Trait> traits;                                    // the same
  std::uint64_t seed = 1;
  std::string fingerprint;         // of the events and the outcome
  std::string events_fingerprint;  // of the events alone
  std::vector<ExpectationResult> expectations;
  std::vector<ShownValue> shown;
  std::vector<AskedResult> asked;  // not in the document
  std::vector<EntryResult> timeline;
  std::vector<RunWarning> warnings;
  Named<RecordFigures> records;
  RecordFigures total;
  Named<DeliveryFigures> delivery;
  Named<EffectFigures> effects;  // by pipeline
  Named<LatencyFigures> produce_latency, end_to_end_latency;
  std::map<std::string, LatencyFigures> client_latency;  // produce_latency of all instances; not in the document
  Named<StepLatencyFigures> first_delivery, time_to_processed;
  Named<LatencyFigures> time_from_first_send;  // only of the groups that have processed forwarded records
  Named<StartUpFigures> start_ups;            // of all groups
  std::shared_ptr<const Flows> flows;         // null unless something draws the run; not in the document
  Named<SplitFigures> latency_split;  // by producer
  Named<LagFigures> lag;
  std::vector<ClientRecovery> recovery;  // the document has it only as measurements
  std::optional<MirrorFigures> mirror;
  std::vector<SchemaUse> schemas;  // not in the document
  Named<GroupFigures> groups;
  Named<ShareGroupFigures> share_groups;
  Named<PartitionFigures> partitions;
  Named<SenderFigures> senders;
  Named<ReceiverFigures> receivers;
  Named<QueueFigures> queues;
  std::optional<BottleneckFigures> bottleneck;
  Message thought_experiments;  // the keys of the scenario that Kafka has no setting for; not in the document
  std::vector<Anomaly> anomalies;
  std::shared_ptr<const MonitoringFigures> monitoring;  // null without alert rules
  std::shared_ptr<const OutsideFigures> outside;        // null without real applications
  bool has_fault = false;                               // of the timeline; not in the document
  std::vector<std::string> planned_faults;              // equal for variants with the same faults; not in the document
  bool has_broker_fault = false;                        // not in the document
  std::shared_ptr<const Coverage> coverage;             // null unless the run was stopped or focused
  std::vector<std::string> pending;
  bool cut_off = false;  // it ended with the traffic: what is pending is no trouble; not in the document
  std::uint64_t events = 0;
  Duration simulated{};
  bool waits_for_recovery = false;  // the clients decided the length of the traffic; not in the document
  Duration traffic{};  // the part of `simulated` before the settle phase; not in the document
  Duration skipped{};  // the part of `simulated` that was idle and skipped
  std::vector<StoryLine> story;
  std::vector<ClusterReaction> reactions;  // known with the story, and in a run that writes a folder
  std::vector<Finding> findings;           // known with the story; output shows them only as problems
  std::vector<Problem> problems;           // known with the story; the worst one first
  Duration shortest_unusual_wait = 1s;     // a setting such as linger.ms can explain a shorter one; not in the document
  // The statements that the checker has removed from the findings, with its reasons; not in the document.
  std::vector<std::string> failed_claims;
  // These two are empty for one dedicated KRaft controller.
  Message control_plane;  // "3 controllers"; not in the document
  std::vector<ControllerFigures> controllers;
  // The times without a working controller. They are known with the story, and are not in the document.
  std::vector<Finding> controller_outages;
  Duration longest_controller_outage{};

  /// Ctrl-C or --timeout has ended the run early.
  bool is_partial() const;
  /// Whether a stop or `--focus` has left an expectation without a verdict. Such a run has not passed.
  bool has_unjudged() const;
  /// Whether `--focus` has left load out, so that the totals and percentiles are estimates.
  bool has_estimates() const;
  /// It is false for a partial result.
  bool holds() const;
};

/// "3 controllers", "3 combined nodes" or "ZooKeeper mode". Empty for one dedicated KRaft controller.
Message describe_control_plane(const ClusterSpec& cluster);

/// The figures of a run that is over, without the scenario's expectations, questions and lines of `show`.
Result measure_run(const Simulation& simulation, const Verdict& verdict, LagMeter& lag);
/// The same with them. It adds the figures to `verdict`, so that expressions can use them.
Result make_result(const Simulation& simulation, Verdict& verdict, LagMeter& lag);

/// Places of the answers to a question that all variants bear out which have a say in it: of a good question one.
std::vector<std::size_t> right_answers(const std::vector<Result>& variants, std::size_t question);

/// Whether the client is a pipeline whose counts are those of an earlier pipeline.
bool shares_counts(const Result& result, std::string_view client);

}  // namespace kafkasim::sim
