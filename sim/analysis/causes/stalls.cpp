// Finds times without progress: write outages, stalled consumers, partitions without a consumer, and blocked calls.
#include <algorithm>

#include "core/base/id_map.hpp"
#include "core/protocol/catalogue.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/outage_windows.hpp"
#include "sim/analysis/causes/waits/wait_steps.hpp"
#include "sim/run/check/pauses.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kLongStall = 5s, kShortestBlock = 1s;
constexpr Duration kLongReconciliation = 16s;  // more than three heartbeat intervals of the consumer protocol

// A stall is shown after the fault that it blames, even if its oldest record is a little older.
Stamp stall_stamp(const Analyzer& analyzer, const Explanation& explanation, Instant from, Instant to) {
  Instant at = kNever;
  for (const std::size_t impairment : explanation.impairments)
    at = std::min(at, analyzer.facts.impairments[impairment].begin.at);
  return {at > from && at < std::min(to, from + 100ms) ? at : from, 0};
}

// The elections, ISR changes, aborts or rebalances of that time show how the stall began and ended.
void cite_changes(const Analyzer& analyzer, Explanation& explanation, std::int32_t group, Instant from, Instant to) {
  const auto during = [&](Stamp stamp) { return stamp.at >= from && stamp.at <= later(to, 100ms); };
  if (has_property(explanation.cause, CauseProperty::cites_partition_changes))
    for (const PartitionFact& change : analyzer.index.partition_facts(explanation.partition).changes)
      if (during(change.stamp)) explanation.evidence.insert(change.stamp.event);
  if (has_property(explanation.cause, CauseProperty::cites_partition_changes))
    cite_control_changes(analyzer, explanation, from, to);
  if (explanation.host && has_property(explanation.cause, CauseProperty::cites_aborts))
    for (const AbortFact& abort : analyzer.index.producer_facts(*explanation.host).aborts)
      if (during(abort.stamp)) explanation.evidence.insert(abort.stamp.event);
  if (group < 0 || !has_property(explanation.cause, CauseProperty::cites_rebalances)) return;
  for (const RebalanceFact& rebalance : analyzer.facts.groups[static_cast<std::size_t>(group)].rebalances)
    if (rebalance.begin.at <= to && rebalance.end.at >= from)
      explanation.evidence.insert({rebalance.begin.event, rebalance.end.event});
}

Finding stall_finding(const Analyzer& analyzer, SymptomKind kind, const std::string& client, WaitKind wait_kind,
                      std::int32_t owner, const OutageWindow& window) {
  Finding finding{.kind = kind,
                  .client = client,
                  .symptom = {},
                  .amount = window.length().count(),
                  .from = window.begin,
                  .to = window.end};
  if (window.partition.topic.known()) finding.partitions = {window.partition};
  finding.explanation =
      explain_waits(analyzer, analyzer.windows(wait_kind, owner, finding.partitions, window.begin, window.end),
                    kind == SymptomKind::pause);
  cite_changes(analyzer, finding.explanation, wait_kind == WaitKind::produce ? -1 : owner, window.begin, window.end);
  finding.stamp = stall_stamp(analyzer, finding.explanation, window.begin, window.end);
  finding.weight = window.length() >= kLongStall ? 88 : 50;
  return finding;
}

// Whether the cause is a wait that the scenario asks for.
bool is_routine(Cause cause) {
  return cause == Cause::linger_for_a_full_batch || cause == Cause::reader_came_late ||
         cause == Cause::share_assignment_delay || cause == Cause::worked_through_first ||
         cause == Cause::initial_rebalance_delay;
}

Explanation explain_failed_records(const Analyzer& analyzer, const FailureFact& failure, TopicPartition tp) {
  Explanation explanation{.cause = cause_of(analyzer.facts, failure.rejection), .partition = tp};
  Analyzer::cite(explanation, {StepKind::delay, {"reason.records-failed", {{"exception", failure.exception}}}},
                 failure.stamp);
  if (failure.rejection)
    analyzer.cite_decision(explanation, failure.rejection);
  else
    explanation.append(explain_failure(analyzer, failure));
  return explanation;
}

// A producer also gets no acknowledgement while its records fail without a long wait: the error is not retriable, or
// no retries are left. Such failures are the cause if they fill most of the outage.
void cite_failures(const Analyzer& analyzer, const OutageWindow& window, Explanation& explanation) {
  const ProducerConfig& config = analyzer.index.producer_spec(window.producer).config;
  for (const FailureFact& failure : analyzer.facts.failures) {
    const Duration overlap = std::min(failure.last, window.end) - std::max(failure.stamp.at, window.begin);
    const bool expired = is_call_timeout(failure.error) || failure.error == ErrorCode::LOCAL_MSG_TIMED_OUT;
    if (failure.host != window.producer || overlap < Duration{} || failure.source != FailureFact::Source::batch ||
        (expired && !failure.rejection) || !std::ranges::contains(failure.partitions, window.partition))
      continue;
    const bool spans = overlap > window.length() / 2;
    if (explanation.empty() || (spans && config.retries == 0 && failure.rejection)) {
      explanation = explain_failed_records(analyzer, failure, window.partition);
      return;
    }
    if (expired) continue;
    // A series of failures can also span an outage in which all records wait.
    const Duration waited = waiting_time(
        analyzer, analyzer.windows(WaitKind::produce, window.producer, {window.partition}, window.begin, window.end),
        config.linger + 500ms);
    const Duration failing = window.length() - waited;
    if (overlap <= failing / 2 || (failing <= waited && failing < 2s)) continue;
    Explanation failed = explain_failed_records(analyzer, failure, window.partition);
    if (failing <= waited) return explanation.append(failed);
    if (waited > Duration{} && !explanation.impairments.empty()) failed.append(explanation);
    explanation = std::move(failed);
    return;
  }
}

void find_write_outages(Analyzer& analyzer) {
  for (const std::string& client : clients_of(analyzer.result)) {
    if (analyzer.index.view.history().group(client) != nullptr) continue;
    std::size_t number = 0;
    for (const OutageWindow& window : outage_windows(analyzer.index.view, client)) {
      Finding finding = stall_finding(analyzer, SymptomKind::outage, analyzer.index.host_fact(window.producer).name,
                                      WaitKind::produce, window.producer, window);
      cite_failures(analyzer, window, finding.explanation);
      const bool open = window.end >= analyzer.facts.end.at;
      finding.symptom = {open ? FindingType::write_outage_to_end : FindingType::write_outage,
                         {{"client", analyzer.index.name(window.producer)}}};
      finding.number = ++number;
      if (is_routine(finding.explanation.cause)) finding.weight = 0;
      analyzer.add(std::move(finding));
    }
  }
}

// The stalls of a group. A share group without a start offset has none in its history, so its samples give them.
std::vector<OutageWindow> stall_windows(const Analyzer& analyzer, std::int32_t group) {
  const GroupSpec& spec = analyzer.index.group_spec(group);
  std::vector<OutageWindow> windows = outage_windows(analyzer.index.view, spec.name);
  if (!spec.share()) return windows;
  const std::vector<Stamp>& samples = analyzer.facts.waits.samples;
  for (const WaitRoot* root : analyzer.roots(WaitKind::consume, group)) {
    const auto end = std::ranges::find_if(root->backlog, [](const Backlog& entry) { return entry.has_record; });
    if (end == root->backlog.begin()) continue;
    windows.push_back({0, analyzer.wait(root->wait).partition, samples[root->backlog.front().sample].at,
                       samples[std::prev(end)->sample].at});
  }
  return windows;
}

void find_consumer_stalls(Analyzer& analyzer, std::int32_t group) {
  const std::string& name = analyzer.index.group_spec(group).name;
  std::size_t number = 0;
  const Instant start = group_start(analyzer, group);
  for (const OutageWindow& window : stall_windows(analyzer, group)) {
    Finding finding = stall_finding(analyzer, SymptomKind::outage, name, WaitKind::consume, group, window);
    // The time before a group starts is a part of the measured gap. Only the rest can make that gap notable.
    const Finding after_start = start > window.begin && start < window.end
                                    ? stall_finding(analyzer, SymptomKind::outage, name, WaitKind::consume, group,
                                                    {0, window.partition, start, window.end})
                                    : finding;
    finding.weight = after_start.weight;
    if (after_start.from != finding.from) finding.explanation.lesser_causes.push_back(after_start.explanation.cause);
    finding.symptom = {FindingType::consumer_stall, {{"group", name}}};
    finding.number = ++number;
    const Cause cause = after_start.explanation.cause;
    if (is_routine(cause) || has_property(cause, CauseProperty::consumer_busy) ||
        after_start.amount < Duration{3s}.count())
      finding.weight = 0;
    analyzer.add(std::move(finding));
  }
}

// The pauses of each partition, with the position of their rebalance in the group's history.
using PausesByPartition = IdMap<TopicPartition, std::vector<std::pair<std::size_t, Rebalance::Pause>>>;

// Whether a pause of another rebalance contains this one. Of two equal pauses, the later rebalance counts.
bool is_contained(const PausesByPartition& pauses, std::size_t rebalance, const Rebalance::Pause& pause) {
  const auto& others = pauses.at(pause.partition);
  return std::ranges::any_of(others, [&](const auto& other) {
    return other.second.begin <= pause.begin && pause.end <= other.second.end &&
           (other.second != pause || other.first > rebalance);
  });
}

// Lists the partitions of the episode. The symptom counts those apart whose pause begins noticeably later.
Finding pause_finding(const Analyzer& analyzer, std::int32_t group, const std::vector<Rebalance::Pause>& pauses,
                      const OutageWindow& longest) {
  const std::string& name = analyzer.index.group_spec(group).name;
  Finding finding = stall_finding(analyzer, SymptomKind::pause, name, WaitKind::consume, group, longest);
  finding.symptom = {FindingType::pause, {{"group", name}}};
  const Duration tolerance = std::min<Duration>(longest.length() / 4, 1s);
  std::set<TopicPartition> paused{longest.partition};
  Instant from = kNever;
  finding.part = 1;
  for (const Rebalance::Pause& pause : pauses) {
    const Duration shared = std::min(pause.end, longest.end) - std::max(pause.begin, longest.begin);
    if (shared < std::min(longest.length() / 2, kLongStall) || !paused.insert(pause.partition).second) continue;
    finding.partitions.push_back(pause.partition);
    if (pause.begin <= longest.begin + tolerance)
      ++finding.part;
    else
      from = std::min(from, pause.begin);
  }
  if (from != kNever) finding.symptom.set({"later", std::ssize(paused) - finding.part}).set({"from", from});
  return finding;
}

// Adds one finding for each rebalance: its longest pause.
void find_pauses(Analyzer& analyzer, std::int32_t group) {
  const std::string& name = analyzer.index.group_spec(group).name;
  const GroupHistory& history = *analyzer.index.view.history().group(name);
  std::vector<std::vector<Rebalance::Pause>> by_rebalance;
  PausesByPartition by_partition;
  const std::vector<Rebalance::Pause> of_run = pauses_of(analyzer.index.view, history);
  Duration reported = kShortestBlock;
  for (const Rebalance& rebalance : history.rebalances) {
    for (const Rebalance::Pause& pause :
         by_rebalance.emplace_back(pauses_of(history, rebalance, analyzer.facts.end.at)))
      by_partition[pause.partition].emplace_back(by_rebalance.size() - 1, pause);
  }
  for (std::size_t i = 0; i < history.rebalances.size(); ++i) {
    const Rebalance& rebalance = history.rebalances[i];
    OutageWindow longest;
    const std::vector<Rebalance::Pause>& pauses = by_rebalance[i];
    for (const Rebalance::Pause& pause : pauses)
      if (pause.end - pause.begin > longest.length()) longest = {0, pause.partition, pause.begin, pause.end};
    const Instant end = std::min(rebalance.end, analyzer.facts.end.at);
    const bool reconciles = rebalance.first_epoch.known();
    const bool long_rebalance = end - rebalance.begin >= (reconciles ? kLongReconciliation : kLongStall) &&
                                end - rebalance.begin > longest.length() + 1s;
    if (longest.length() > Duration{}) {
      Finding finding = pause_finding(analyzer, group, longest.length() >= 1s ? of_run : pauses, longest);
      finding.number = i + 1;
      reported = std::max(reported, longest.length());
      finding.weight = longest.length() >= kLongStall ? 91 : longest.length() >= 1s ? 73 : 0;
      // A pause can last through several rebalances. The key events show it once.
      const auto is_repeated = [&](const Rebalance::Pause& pause) { return is_contained(by_partition, i, pause); };
      if (finding.weight > 0 && std::ranges::all_of(pauses, is_repeated)) finding.weight = 0;
      analyzer.add(std::move(finding));
    }
    if (!long_rebalance || i == 0) continue;
    Finding finding =
        stall_finding(analyzer, SymptomKind::pause, name, WaitKind::rebalance, group, {0, {}, rebalance.begin, end});
    finding.symptom = {FindingType::long_rebalance, {{"group", name}}};
    finding.scope = Finding::Scope::maximum;
    analyzer.add(std::move(finding));
  }
  // The longest pause can also span several rebalances, or end without one.
  OutageWindow longest;
  for (const Rebalance::Pause& pause : of_run)
    if (pause.end - pause.begin > longest.length()) longest = {0, pause.partition, pause.begin, pause.end};
  if (longest.length() <= reported) return;
  Finding finding = pause_finding(analyzer, group, of_run, longest);
  finding.weight = 0;
  analyzer.add(std::move(finding));
}

void find_blocked_calls(Analyzer& analyzer, const WaitRoot& root) {
  static constexpr std::string_view kCalls[] = {"send()",
                                                "flush()",
                                                "commitSync()",
                                                "initTransactions()",
                                                "commitTransaction()",
                                                "abortTransaction()",
                                                "sendOffsetsToTransaction()",
                                                ""};
  static constexpr std::string_view kLibrdkafkaCalls[] = {"produce()",
                                                          "flush()",
                                                          "commit()",
                                                          "init_transactions()",
                                                          "commit_transaction()",
                                                          "abort_transaction()",
                                                          "send_offsets_to_transaction()",
                                                          ""};
  const Wait& call = analyzer.wait(root.wait);
  const HostFact& host_fact = analyzer.index.host_fact(call.host);
  const std::string client =
      host_fact.kind == HostFact::Kind::consumer ? analyzer.index.group_spec(host_fact.spec).name : host_fact.name;
  for (std::size_t i = 0; i < root.backlog.size(); ++i) {
    const Backlog& last = root.backlog[i];
    const Instant end = analyzer.facts.waits.samples[last.sample].at;
    const bool continues = i + 1 < root.backlog.size() && root.backlog[i + 1].sample == last.sample + 1 &&
                           root.backlog[i + 1].age > last.age;
    if (continues || last.age < kShortestBlock) continue;
    Finding finding{.kind = SymptomKind::blocked,
                    .client = client,
                    .symptom = {},
                    .amount = last.age.count(),
                    .from = end - last.age,
                    .to = end};
    finding.explanation = explain_waits(analyzer, {{&root, finding.from, end}});
    const std::string_view method =
        (analyzer.index.uses_librdkafka(call.host) ? kLibrdkafkaCalls : kCalls)[static_cast<std::size_t>(call.limit)];
    finding.symptom = {method.empty() ? FindingType::idle_in_transaction : FindingType::blocked,
                       {{"client", analyzer.index.name(call.host)}, {"call", method}}};
    if (analyzer.index.uses_librdkafka(call.host) && static_cast<BlockingCall>(call.limit) == BlockingCall::send)
      finding.symptom = {FindingType::waits_for_queue, {{"client", analyzer.index.name(call.host)}}};
    if (method.empty()) {
      finding.explanation.cause = Cause::application_stood_still;
      if (finding.explanation.causes.empty()) finding.explanation.steps = {{"reason.no-call"}};
    }
    finding.stamp = stall_stamp(analyzer, finding.explanation, finding.from, end);
    finding.weight = finding.explanation.cause == Cause::client_not_running ? 0 : last.age >= kLongStall ? 87 : 55;
    analyzer.add(std::move(finding));
  }
}

}  // namespace

Instant group_start(const Analyzer& analyzer, std::int32_t group) {
  for (const StartFact& start : analyzer.facts.starts)
    if (analyzer.index.host_fact(start.host).kind == HostFact::Kind::consumer &&
        analyzer.index.host_fact(start.host).spec == group)
      return start.stamp.at;
  return kStart;
}

void find_stalls(Analyzer& analyzer) {
  find_write_outages(analyzer);
  for (std::int32_t group = 0; group < std::ssize(analyzer.facts.groups); ++group) {
    find_consumer_stalls(analyzer, group);
    find_pauses(analyzer, group);
  }
  for (const WaitRoot& root : analyzer.facts.waits.roots)
    if (analyzer.wait(root.wait).kind == WaitKind::call) find_blocked_calls(analyzer, root);
}

}  // namespace kafkasim::sim
