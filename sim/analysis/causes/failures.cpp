// Records and calls that failed. The server's reason explains a rejection, and the wait explains a timeout.
#include <algorithm>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

using FailureSource = FailureFact::Source;

class FailureAnalysis {
 public:
  FailureAnalysis(const Analyzer& run, const FailureFact& failure) : run_{run}, failure_{failure} {
    if (!failure.partitions.empty()) why_.partition = failure.partitions.front();
  }

  Explanation explain() {
    why_.cause = cause_of(run_.facts, failure_.decision);
    run_.cite_decision(why_, failure_.decision);
    if (failure_.source == FailureSource::buffer) {
      why_.cause = Cause::client_ended;
      run_.cite(why_, failure_.impairment);
    } else if (timed_out() && why_.cause != Cause::no_retries) {
      explain_timeout();
    } else if (failure_.rejection) {
      if (why_.cause == Cause::unknown) why_.cause = cause_of(run_.facts, failure_.rejection);
      if (why_.cause == Cause::record_too_large && failure_.source == FailureSource::retried)
        why_.cause = Cause::batch_too_large;
      cite_answer();
      run_.cite_decision(why_, failure_.rejection);
    } else {
      explain_error();
    }
    return why_;
  }

 private:
  bool is(ErrorCode error) const { return failure_.error == error || failure_.answer == error; }
  bool timed_out() const {
    return failure_.error == ErrorCode::REQUEST_TIMED_OUT || failure_.error == ErrorCode::BUFFER_EXHAUSTED ||
           (failure_.source == FailureSource::commit &&
            (is(ErrorCode::REQUEST_TIMED_OUT) || is(ErrorCode::COORDINATOR_NOT_AVAILABLE)));
  }

  void cite_answer() {
    const bool in_symptom = failure_.source == FailureSource::retried || failure_.source == FailureSource::commit;
    // Negative codes stand for exceptions that the client makes itself.
    if (failure_.answer > ErrorCode::NONE && !in_symptom)
      Analyzer::cite(why_, {"reason.answer", {{"error", name(failure_.answer)}}});
  }

  void explain_timeout() {
    const bool records = failure_.source == FailureSource::batch;
    const Instant until = std::min(failure_.last, later(failure_.stamp.at, failure_.stamp.at - failure_.since));
    const Explanation waited = explain_waits(
        run_, run_.windows(records ? WaitKind::produce : WaitKind::call, failure_.host,
                           records ? failure_.partitions : std::vector<TopicPartition>{}, failure_.since, until));
    why_.append(waited);
    if (why_.cause == Cause::unknown) {
      why_.cause = cause_of(run_.facts, failure_.rejection);
      run_.cite_decision(why_, failure_.rejection);
    }
    if (why_.cause == Cause::unknown && failure_.source == FailureSource::commit) explain_coordinator();
    if (records && failover_outlasted_timeout(waited.cause)) why_.cause = Cause::delivery_timeout_too_short;
  }

  // The cluster recovered by itself, and soon enough for a producer with the default delivery.timeout.ms.
  bool failover_outlasted_timeout(Cause cause) const {
    const bool passes = cause == Cause::leader_dead_until_session_ends || cause == Cause::leader_silent_not_reset ||
                        cause == Cause::leader_silent || cause == Cause::isr_waits_for_the_slowest ||
                        cause == Cause::all_replicas_away || cause == Cause::only_one_copy ||
                        cause == Cause::leader_out_of_reach;
    if (!passes || why_.impairments.empty()) return false;
    for (const Finding& outage : run_.findings)
      if (outage.harm == Harm::outage && outage.of == run_.index.node(failure_.host).name &&
          outage.from <= failure_.stamp.at && failure_.stamp.at <= outage.to &&
          outage.partitions.front() == why_.partition)
        return outage.to < run_.facts.end.at && Duration{outage.amount} < ProducerConfig{}.delivery_timeout;
    return false;
  }

  void explain_error() {
    cite_answer();
    if (is(ErrorCode::PRODUCER_FENCED) || is(ErrorCode::INVALID_PRODUCER_EPOCH) || is(ErrorCode::INVALID_TXN_STATE))
      explain_fencing();
    if (is(ErrorCode::TRANSACTION_ABORTED)) {
      why_.cause = Cause::transaction_aborted;
      Analyzer::cite(why_, {"reason.aborted-before-sending"});
    }
    if (is(ErrorCode::REBALANCE_IN_PROGRESS) ||
        failure_.exception == exception_name(ErrorCode::REBALANCE_IN_PROGRESS)) {
      why_.cause = Cause::rebalance_in_progress;
      Analyzer::cite(why_, {"reason.rebalance-in-progress"});
    }
    if (is(ErrorCode::INCONSISTENT_GROUP_PROTOCOL)) {
      why_.cause = Cause::no_common_assignor;
      Analyzer::cite(why_, {"reason.no-common-assignor"});
    }
    if (is(ErrorCode::COORDINATOR_NOT_AVAILABLE) || is(ErrorCode::NOT_COORDINATOR) ||
        failure_.exception == "RetriableCommitFailedException")
      explain_coordinator();
    if (is(ErrorCode::NOT_LEADER_OR_FOLLOWER)) explain_leader_change();
    run_.cite(why_, failure_.impairment);
  }

  // An asynchronous commit blocks nothing, so no wait explains it. The state of the coordinator's partition does.
  void explain_coordinator() {
    const HostFact& client = run_.index.node(failure_.host);
    if (client.kind != HostFact::Kind::consumer) return;
    const TopicPartition tp = run_.facts.groups[static_cast<std::size_t>(client.spec)].offsets_partition;
    const Instant at = failure_.stamp.at;
    const PartitionRegistration* partition = run_.index.registration(tp, at);
    if (partition == nullptr) return;
    const bool led = partition->leader.known();
    for (const BrokerId broker : led ? partition->isr : partition->replicas) {
      const ImpairmentId outage = run_.index.outage_of(run_.index.host_of(broker), at, at);
      if (!outage) continue;
      const bool follower = led && broker != partition->leader;
      why_.cause = follower                          ? Cause::isr_waits_for_the_slowest
                   : partition->replicas.size() == 1 ? Cause::only_one_copy
                                                     : Cause::coordinator_unavailable;
      why_.partition = tp;
      Analyzer::cite(why_,
                     {follower ? "reason.coordinator-follower"
                      : led    ? "reason.coordinator"
                               : "reason.no-coordinator",
                      {{"broker", run_.index.name(run_.index.host_of(broker))}, {"partition", run_.index.name(tp)}}});
      run_.cite(why_, outage);
    }
  }

  void explain_fencing() {
    const ProducerFencing* latest = nullptr;
    for (const ProducerFencing& fencing : run_.index.of(failure_.host).fencings)
      if (fencing.stamp <= failure_.stamp) latest = &fencing;
    if (latest == nullptr) return;
    static constexpr std::pair<Cause, std::string_view> kFencings[] = {
        {Cause::fenced_by_its_twin, "reason.fenced-by-successor"},
        {Cause::transaction_timed_out, "reason.fenced-by-timeout"},
        {Cause::fenced_by_an_operator, "reason.fenced-by-admin"}};
    const auto [cause, id] = kFencings[static_cast<std::size_t>(latest->by)];
    why_.cause = cause;
    Analyzer::cite(why_, {id, {{"other", run_.index.name(latest->successor)}, {"at", latest->stamp.at}}},
                   latest->stamp);
  }

  void explain_leader_change() {
    const PartitionFact* latest = nullptr;
    for (const PartitionFact& fact : run_.index.of(why_.partition).changes)
      if (fact.stamp <= failure_.stamp && !fact.change.before.replicas.empty() &&
          fact.change.before.leader != fact.change.after.leader)
        latest = &fact;
    if (latest == nullptr) return;
    if (why_.cause == Cause::unknown) why_.cause = Cause::leader_changed;
    Analyzer::cite(
        why_, {"reason.leader-changed", {{"partition", run_.index.name(why_.partition)}, {"at", latest->stamp.at}}},
        latest->stamp);
  }

  const Analyzer& run_;
  const FailureFact& failure_;
  Explanation why_;
};

Finding failure_finding(const Analyzer& run, const FailureFact& failure) {
  static constexpr std::string_view kSymptoms[] = {"finding.batch-failed", "finding.send-threw",
                                                   "finding.never-sent",   "finding.rejected",
                                                   "finding.call-threw",   "finding.commit-failed"};
  const HostFact& node = run.index.node(failure.host);
  const bool split = failure.source == FailureSource::retried && failure.answer == ErrorCode::MESSAGE_TOO_LARGE;
  Finding finding{.harm = failure.source <= FailureSource::buffer ? Harm::failed : Harm::errors,
                  .of = node.kind == HostFact::Kind::consumer ? run.index.group_spec(node.spec).name : node.name,
                  .symptom = {split ? "finding.batch-split" : kSymptoms[static_cast<std::size_t>(failure.source)],
                              {{"client", run.index.name(failure.host)},
                               {"exception", failure.exception},
                               {"error", name(failure.answer)}}},
                  .amount = failure.count,
                  .stamp = failure.stamp,
                  .from = failure.stamp.at,
                  .to = failure.last,
                  .partitions = failure.partitions,
                  .why = FailureAnalysis{run, failure}.explain(),
                  .weight = failure.fatal ? 95 : 86};
  if (failure.fatal) finding.symptom.set({"fatal", Message{"finding.fatal"}});
  // Clients retry these, and a short series does no harm.
  if (failure.source == FailureSource::retried && !failure.rejection) finding.weight = 0;
  if (failure.source == FailureSource::commit && failure.last - failure.stamp.at < 5s) finding.weight = 0;
  return finding;
}

// Records that the application was due to send and never passed to send().
void find_not_sent(Analyzer& run, HostIndex producer, std::int64_t records) {
  const std::string& name = run.index.node(producer).name;
  Finding finding =
      over_windows(run, Harm::failed, name, run.windows(WaitKind::call, producer, {}, kStart, run.facts.end.at));
  finding.symptom = {"finding.not-sent", {{"client", run.index.name(producer)}}};
  finding.amount = records;
  finding.scope = Finding::Scope::end_of_run;
  finding.stamp = {std::min(run.facts.traffic_end.at, run.facts.end.at), 0};
  finding.weight = 85;
  const auto fatal =
      std::find_if(run.facts.failures.rbegin(), run.facts.failures.rend(),
                   [&](const FailureFact& failure) { return failure.host == producer && failure.fatal; });
  // The call in which the application spent most of its time.
  const WaitRoot* longest = nullptr;
  for (const WaitRoot* root : run.roots(WaitKind::call, producer))
    if (longest == nullptr || root->backlog.size() > longest->backlog.size()) longest = root;
  Explanation why;
  if (fatal != run.facts.failures.rend()) {
    Analyzer::cite(why, {"reason.stopped-after", {{"exception", fatal->exception}, {"at", fatal->stamp.at}}},
                   fatal->stamp);
    why.append(FailureAnalysis{run, *fatal}.explain());
  } else if (longest == nullptr) {
    run.cite(why, run.index.outage_of(producer, kStart, run.facts.end.at));
    if (!why.impairments.empty()) why.cause = Cause::client_not_running;
  } else {
    const auto call = static_cast<BlockingCall>(run.wait(longest->wait).limit);
    const bool for_memory = std::any_of(longest->backlog.begin(), longest->backlog.end(), [&](const Backlog& backlog) {
      const WaitChain chain = run.graph.chains(longest->wait, backlog.sample).front();
      return chain.size() > 1 && run.wait(chain[1]).kind == WaitKind::produce &&
             run.wait(chain[1]).partition.partition >= 0;
    });
    const bool full = call == BlockingCall::send && for_memory;
    Analyzer::cite(why, {full                                     ? "reason.backpressure"
                         : call == BlockingCall::open_transaction ? "reason.idle-in-transaction"
                                                                  : "reason.blocked-in-call"});
    why.append(finding.why);
    if (full && why.impairments.empty()) why.cause = Cause::buffer_full;
    if (call != BlockingCall::send && why.cause == Cause::unknown) why.cause = Cause::application_stood_still;
  }
  finding.why = std::move(why);
  run.add(std::move(finding));
}

}  // namespace

void find_failures(Analyzer& run) {
  for (const FailureFact& failure : run.facts.failures) run.add(failure_finding(run, failure));
  for (const auto& [producer, history] : run.index.view.history().producers())
    if (history.not_taken > 0) find_not_sent(run, producer, history.not_taken);
}

}  // namespace kafkasim::sim
