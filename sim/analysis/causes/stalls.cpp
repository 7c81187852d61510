// Times without progress: write outages, stalled consumers, partitions without a consumer, and blocked calls.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/outage_windows.hpp"
#include "sim/run/check/pauses.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kLongStall = 5s;

// A stall is shown after the fault that it blames, even if its oldest record is a little older.
Stamp stall_stamp(const Analyzer& run, const Explanation& why, Instant from, Instant to) {
  Instant at = kNever;
  for (const std::size_t impairment : why.impairments) at = std::min(at, run.facts.impairments[impairment].begin.at);
  return {at > from && at < std::min(to, from + 1s) ? at : from, 0};
}

// The elections, ISR changes, aborts or rebalances of that time show how the stall began and ended.
void cite_changes(const Analyzer& run, Explanation& why, std::int32_t group, Instant from, Instant to) {
  const auto during = [&](Stamp stamp) { return stamp.at >= from && stamp.at <= later(to, 100ms); };
  if (why.cause >= Cause::only_one_copy && why.cause <= Cause::disk_failed)
    for (const PartitionFact& change : run.index.of(why.partition).changes)
      if (during(change.stamp)) why.evidence.insert(change.stamp.event);
  if (why.host && why.cause >= Cause::open_transaction && why.cause <= Cause::pending_offsets)
    for (const AbortFact& abort : run.index.of(*why.host).aborts)
      if (during(abort.stamp)) why.evidence.insert(abort.stamp.event);
  if (group < 0 || why.cause < Cause::group_is_full) return;
  bool triggered = why.cause != Cause::busy_member_holds_the_rebalance &&
                   why.cause != Cause::heard_with_the_next_heartbeat && why.cause != Cause::listener_takes_long;
  for (const RebalanceFact& rebalance : run.facts.groups[static_cast<std::size_t>(group)].rebalances) {
    if (rebalance.begin.at > to || rebalance.end.at < from) continue;
    why.evidence.insert({rebalance.begin.event, rebalance.end.event});
    if (std::exchange(triggered, true) || !rebalance.trigger) continue;
    const Message trigger = run.index.describe_decision(rebalance.motive ? rebalance.motive : rebalance.trigger);
    Analyzer::cite(why, {"reason.rebalance-trigger", {{"at", rebalance.begin.at}, {"trigger", trigger}}});
  }
}

Finding stall(const Analyzer& run, Harm harm, const std::string& of, WaitKind kind, std::int32_t owner,
              const OutageWindow& window) {
  Finding finding{
      .harm = harm, .of = of, .symptom = {}, .amount = window.length().count(), .from = window.begin, .to = window.end};
  if (window.partition.topic.known()) finding.partitions = {window.partition};
  finding.why = explain_waits(run, run.windows(kind, owner, finding.partitions, window.begin, window.end));
  cite_changes(run, finding.why, kind == WaitKind::produce ? -1 : owner, window.begin, window.end);
  finding.stamp = stall_stamp(run, finding.why, window.begin, window.end);
  finding.weight = window.length() >= kLongStall ? 88 : 50;
  return finding;
}

// Waiting that the scenario asks for.
bool is_routine(Cause cause) {
  return cause == Cause::linger_for_a_full_batch || cause == Cause::reader_came_late ||
         cause == Cause::worked_through_first || cause == Cause::initial_rebalance_delay;
}

// A producer also gets no acknowledgement while its records fail without waiting.
void cite_failures(const Analyzer& run, const OutageWindow& window, Explanation& why) {
  for (const FailureFact& failure : run.facts.failures) {
    const bool during = failure.host == window.who && failure.stamp.at <= window.end && failure.last >= window.begin;
    if (!during || failure.source != FailureFact::Source::batch || !failure.rejection ||
        std::count(failure.partitions.begin(), failure.partitions.end(), window.partition) == 0)
      continue;
    why.cause = cause_of(run.facts, failure.rejection);
    why.partition = window.partition;
    Analyzer::cite(why, {"reason.records-failed", {{"exception", failure.exception}}}, failure.stamp);
    return run.cite_decision(why, failure.rejection);
  }
}

void find_write_outages(Analyzer& run) {
  for (const std::string& client : clients_of(run.result)) {
    if (run.index.view.history().group(client) != nullptr) continue;
    std::size_t number = 0;
    for (const OutageWindow& window : outage_windows(run.index.view, client)) {
      Finding finding =
          stall(run, Harm::outage, run.index.node(window.who).name, WaitKind::produce, window.who, window);
      if (finding.why.reasons.empty()) cite_failures(run, window, finding.why);
      const bool open = window.end >= run.facts.end.at;
      finding.symptom = {open ? "finding.write-outage-to-end" : "finding.write-outage",
                         {{"client", run.index.name(window.who)}}};
      finding.number = ++number;
      if (is_routine(finding.why.cause)) finding.weight = 0;
      run.add(std::move(finding));
    }
  }
}

void find_consumer_stalls(Analyzer& run, std::int32_t group) {
  const std::string& name = run.index.group_spec(group).name;
  std::size_t number = 0;
  for (const OutageWindow& window : outage_windows(run.index.view, name)) {
    Finding finding = stall(run, Harm::outage, name, WaitKind::consume, group, window);
    // The time before a group starts is no outage of the group.
    if (const Instant start = group_start(run, group); start > window.begin && start < window.end - kLongStall) {
      OutageWindow since_start = window;
      since_start.begin = start;
      finding = stall(run, Harm::outage, name, WaitKind::consume, group, since_start);
    }
    finding.symptom = {"finding.consumer-stall", {{"group", name}}};
    finding.number = ++number;
    const bool busy = finding.why.cause >= Cause::reader_too_slow && finding.why.cause <= Cause::worked_through_first;
    if (is_routine(finding.why.cause) || busy || finding.amount < Duration{3s}.count()) finding.weight = 0;
    run.add(std::move(finding));
  }
}

// One finding for each rebalance: its longest pause.
void find_pauses(Analyzer& run, std::int32_t group) {
  const std::string& name = run.index.group_spec(group).name;
  const GroupHistory& history = *run.index.view.history().group(name);
  for (std::size_t i = 0; i < history.rebalances.size(); ++i) {
    const Rebalance& rebalance = history.rebalances[i];
    OutageWindow longest;
    const std::vector<Rebalance::Pause> pauses = pauses_of(history, rebalance, run.facts.end.at);
    for (const Rebalance::Pause& pause : pauses)
      if (pause.end - pause.begin > longest.length()) longest = {0, pause.partition, pause.begin, pause.end};
    const Instant end = std::min(rebalance.end, run.facts.end.at);
    const bool long_rebalance = end - rebalance.begin >= kLongStall && end - rebalance.begin > longest.length() + 1s;
    if (longest.length() > Duration{}) {
      Finding finding = stall(run, Harm::pause, name, WaitKind::consume, group, longest);
      finding.symptom = {"finding.pause", {{"group", name}}};
      finding.number = i + 1;
      std::set<TopicPartition> paused;
      for (const Rebalance::Pause& pause : pauses)
        if ((pause.end - pause.begin) * 2 >= longest.length()) paused.insert(pause.partition);
      finding.part = std::ssize(paused);
      finding.weight = longest.length() >= kLongStall ? 91 : longest.length() >= 1s ? 73 : 0;
      run.add(std::move(finding));
    }
    if (!long_rebalance || i == 0) continue;
    Finding finding = stall(run, Harm::pause, name, WaitKind::rebalance, group, {0, {}, rebalance.begin, end});
    finding.symptom = {"finding.long-rebalance", {{"group", name}}};
    finding.scope = Finding::Scope::maximum;
    run.add(std::move(finding));
  }
}

void find_blocked_calls(Analyzer& run, const WaitRoot& root) {
  static constexpr std::string_view kCalls[] = {"send()",
                                                "flush()",
                                                "commitSync()",
                                                "initTransactions()",
                                                "commitTransaction()",
                                                "abortTransaction()",
                                                "sendOffsetsToTransaction()",
                                                ""};
  const Wait& call = run.wait(root.wait);
  const HostFact& node = run.index.node(call.host);
  const std::string of = node.kind == HostFact::Kind::consumer ? run.index.group_spec(node.spec).name : node.name;
  for (std::size_t i = 0; i < root.backlog.size(); ++i) {
    const Backlog& last = root.backlog[i];
    const Instant end = run.facts.waits.samples[last.sample].at;
    const bool goes_on = i + 1 < root.backlog.size() && root.backlog[i + 1].sample == last.sample + 1 &&
                         root.backlog[i + 1].age > last.age;
    if (goes_on || last.age < 1s) continue;
    Finding finding{
        .harm = Harm::blocked, .of = of, .symptom = {}, .amount = last.age.count(), .from = end - last.age, .to = end};
    finding.why = explain_waits(run, {{&root, finding.from, end}});
    const std::string_view method = kCalls[static_cast<std::size_t>(call.limit)];
    finding.symptom = {method.empty() ? "finding.idle-in-transaction" : "finding.blocked",
                       {{"client", run.index.name(call.host)}, {"call", method}}};
    if (method.empty()) finding.why.cause = Cause::application_stood_still;
    finding.stamp = stall_stamp(run, finding.why, finding.from, end);
    finding.weight = finding.why.cause == Cause::client_not_running ? 0 : last.age >= kLongStall ? 87 : 55;
    run.add(std::move(finding));
  }
}

}  // namespace

Instant group_start(const Analyzer& run, std::int32_t group) {
  for (const StartFact& start : run.facts.starts)
    if (run.index.node(start.host).kind == HostFact::Kind::consumer && run.index.node(start.host).spec == group)
      return start.stamp.at;
  return kStart;
}

void find_stalls(Analyzer& run) {
  find_write_outages(run);
  for (std::int32_t group = 0; group < std::ssize(run.facts.groups); ++group) {
    find_consumer_stalls(run, group);
    find_pauses(run, group);
  }
  for (const WaitRoot& root : run.facts.waits.roots)
    if (run.wait(root.wait).kind == WaitKind::call) find_blocked_calls(run, root);
}

}  // namespace kafkasim::sim
