// Finds records and calls that failed. The server's reason explains a rejection, and the wait explains a timeout.
#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <utility>
#include <vector>

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/operations/schemas.hpp"
#include "sim/analysis/causes/operations/security.hpp"
#include "sim/analysis/causes/waits/wait_steps.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/run/history/history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

using FailureSource = FailureFact::Source;

class FailureAnalysis {
 public:
  FailureAnalysis(const Analyzer& analyzer, const FailureFact& failure) : analyzer_{analyzer}, failure_{failure} {
    if (!failure.partitions.empty()) explanation_.partition = failure.partitions.front();
  }

  Explanation explain() {
    if (is_schema_error(failure_.error)) return explain_schema_failure(analyzer_, failure_.host, failure_.last);
    explanation_.cause = cause_of(analyzer_.facts, failure_.decision);
    analyzer_.cite_decision(explanation_, failure_.decision);
    if (failure_.source == FailureSource::buffer) {
      explanation_.cause = Cause::client_ended;
      analyzer_.cite(explanation_, failure_.impairment);
    } else if (failure_.error == ErrorCode::CORRUPT_MESSAGE) {
      analyzer_.cite_damage(explanation_, failure_);
    } else if (timed_out() && explanation_.cause != Cause::no_retries) {
      explain_timeout();
      // The reason of the rejections is more exact, and the fixes for their repetition still apply.
      if (const Cause reason = cause_of(analyzer_.facts, failure_.rejection);
          explanation_.cause == Cause::repeated_rejections && reason != Cause::unknown)
        explanation_.lesser_causes.push_back(std::exchange(explanation_.cause, reason));
    } else if (failure_.rejection) {
      const Cause of_rejection = cause_of(analyzer_.facts, failure_.rejection);
      // An ISR that is too small without any fault does not recover, so more retries cannot help.
      const bool is_permanent = of_rejection == Cause::min_isr_not_met && analyzer_.facts.impairments.empty();
      if (explanation_.cause == Cause::unknown || is_permanent || of_rejection == Cause::too_large_after_recompression)
        explanation_.cause = of_rejection;
      else
        explanation_.lesser_causes.push_back(of_rejection);
      if (explanation_.cause == Cause::record_too_large && failure_.source == FailureSource::retried)
        explanation_.cause = Cause::batch_too_large;
      cite_broker_error();
      analyzer_.cite_decision(explanation_, failure_.rejection);
    } else {
      explain_error();
    }
    cite_uncompressed_limit();
    explain_deleted_topic();
    return explanation_;
  }

 private:
  bool has_error(ErrorCode error) const { return failure_.error == error || failure_.broker_error == error; }
  bool timed_out() const {
    return is_call_timeout(failure_.error) || failure_.error == ErrorCode::BUFFER_EXHAUSTED ||
           failure_.error == ErrorCode::LOCAL_MSG_TIMED_OUT || failure_.error == ErrorCode::LOCAL_QUEUE_FULL ||
           (failure_.source == FailureSource::commit &&
            (has_error(ErrorCode::REQUEST_TIMED_OUT) || has_error(ErrorCode::COORDINATOR_NOT_AVAILABLE)));
  }

  void cite_uncompressed_limit() {
    if (explanation_.cause == Cause::record_too_large && failure_.source == FailureSource::send &&
        analyzer_.index.producer_spec(failure_.host).config.compression != Codec::none)
      Analyzer::cite(explanation_, {"reason.checked-before-compression"});
  }

  void explain_deleted_topic() {
    const bool unknown_topic =
        has_error(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION) || has_error(ErrorCode::LOCAL_UNKNOWN_TOPIC) ||
        has_error(ErrorCode::LOCAL_UNKNOWN_PARTITION) || explanation_.cause == Cause::topic_missing;
    if (!unknown_topic) return;
    const Cause cause = explanation_.cause;
    if (failure_.partitions.empty())
      cite_deleted_input(analyzer_, explanation_, failure_.host, failure_.stamp.at);
    else
      cite_topic_deletion(analyzer_, explanation_, failure_.partitions.front(), failure_.stamp.at);
    if (cause == Cause::no_retries) explanation_.cause = cause;
  }

  void cite_broker_error() {
    const bool in_symptom = failure_.source == FailureSource::retried || failure_.source == FailureSource::commit;
    if (failure_.broker_error == ErrorCode::TRANSACTION_ABORTABLE && failure_.source != FailureSource::batch)
      return Analyzer::cite(explanation_, {"reason.only-abort"});  // the client also makes this error itself
    // Negative codes stand for exceptions that the client makes itself. So can a rebalance.
    if (failure_.broker_error > ErrorCode::NONE && failure_.broker_error != ErrorCode::REBALANCE_IN_PROGRESS &&
        !in_symptom)
      Analyzer::cite(explanation_, {"reason.answer", {{"error", name(failure_.broker_error)}}}, {failure_.stamp.at, 0});
  }

  void explain_timeout() {
    if (failure_.error == ErrorCode::LOCAL_QUEUE_FULL) return explain_full_queue();
    const bool records = failure_.source == FailureSource::batch ||
                         (failure_.source == FailureSource::send && failure_.error == ErrorCode::LOCAL_MSG_TIMED_OUT);
    const auto wait_after = [&](Duration offset) {
      return explain_timed_out_wait(analyzer_,
                                    analyzer_.windows(records ? WaitKind::produce : WaitKind::call, failure_.host,
                                                      records ? failure_.partitions : std::vector<TopicPartition>{},
                                                      failure_.since + offset, failure_.stamp.at + offset));
    };
    // The failure in the middle of a series stands for all of them, unless its fault began after the first one.
    Explanation waited = wait_after((failure_.last - failure_.stamp.at) / 2);
    if (std::ranges::any_of(waited.impairments, [&](std::size_t id) {
          return analyzer_.facts.impairments[id].begin.at > failure_.stamp.at;
        }))
      waited = wait_after({});
    explanation_.append(waited);
    if (explanation_.cause == Cause::unknown) {
      explanation_.cause = cause_of(analyzer_.facts, failure_.rejection);
      analyzer_.cite_decision(explanation_, failure_.rejection);
    }
    if (explanation_.cause == Cause::unknown && failure_.source == FailureSource::commit) explain_coordinator();
    if (records && failover_outlasted_timeout(waited.cause)) explanation_.cause = Cause::delivery_timeout_too_short;
  }

  // produce() does not wait, so the waits of the queued records are the reason.
  void explain_full_queue() {
    explanation_.append(explain_timed_out_wait(
        analyzer_, analyzer_.windows(WaitKind::produce, failure_.host, {}, failure_.stamp.at - 1s, failure_.stamp.at)));
  }

  // Whether the cluster recovered by itself, and soon enough for a producer with the default delivery.timeout.ms.
  bool failover_outlasted_timeout(Cause cause) const {
    const bool temporary = cause == Cause::leader_dead_until_session_ends || cause == Cause::leader_silent_not_reset ||
                           cause == Cause::leader_silent || cause == Cause::isr_waits_for_the_slowest ||
                           cause == Cause::all_replicas_away || cause == Cause::only_one_copy ||
                           cause == Cause::leader_out_of_reach;
    if (!temporary || explanation_.impairments.empty()) return false;
    const ClientConfig& client = analyzer_.index.producer_spec(failure_.host).config.client;
    for (const Finding& outage : analyzer_.findings)
      if (outage.kind == SymptomKind::outage && outage.client == analyzer_.index.host_fact(failure_.host).name &&
          outage.from <= failure_.stamp.at && failure_.stamp.at <= outage.to &&
          outage.partitions.front() == explanation_.partition)
        return outage.to < analyzer_.facts.end.at &&
               Duration{outage.amount} < default_producer_config(client.kind).delivery_timeout;
    return false;
  }

  void explain_error() {
    cite_broker_error();
    if (has_error(ErrorCode::PRODUCER_FENCED) || has_error(ErrorCode::INVALID_PRODUCER_EPOCH) ||
        has_error(ErrorCode::INVALID_TXN_STATE) ||
        (failure_.decision &&
         analyzer_.facts.decisions[*failure_.decision].decided.error == ErrorCode::PRODUCER_FENCED))
      explain_fencing();
    if (has_error(ErrorCode::TRANSACTION_ABORTED)) {
      explanation_.cause = Cause::transaction_aborted;
      Analyzer::cite(explanation_, {StepKind::aborted, {"reason.aborted-before-sending"}});
    }
    if (has_error(ErrorCode::REBALANCE_IN_PROGRESS) ||
        failure_.exception == exception_name(ErrorCode::REBALANCE_IN_PROGRESS)) {
      explanation_.cause = Cause::rebalance_in_progress;
      Analyzer::cite(explanation_, {"reason.rebalance-in-progress"});
    }
    if (has_error(ErrorCode::INCONSISTENT_GROUP_PROTOCOL)) {
      explanation_.cause = Cause::no_common_assignor;
      Analyzer::cite(explanation_, {"reason.no-common-assignor"});
    }
    if (has_error(ErrorCode::UNSUPPORTED_ASSIGNOR)) {
      explanation_.cause = Cause::assignor_not_supported;
      Analyzer::cite(explanation_, {"reason.assignor-not-supported"});
    }
    if (has_error(ErrorCode::STALE_MEMBER_EPOCH) || has_error(ErrorCode::FENCED_MEMBER_EPOCH)) {
      explanation_.cause = Cause::member_epoch_outdated;
      Analyzer::cite(explanation_, {"reason.member-epoch-outdated"});
    }
    if (has_error(ErrorCode::COORDINATOR_NOT_AVAILABLE) || has_error(ErrorCode::NOT_COORDINATOR) ||
        failure_.exception == "RetriableCommitFailedException")
      explain_coordinator();
    if (has_error(ErrorCode::NOT_LEADER_OR_FOLLOWER)) explain_leader_change();
    if (explanation_.cause == Cause::unknown) explain_newer_generation();
    explanation_.append(explain_lost_group(analyzer_, failure_));
    if (explanation_.cause == Cause::unknown && failure_.permanent) explanation_.cause = Cause::fatal_client_error;
    if (failure_.permanent && explanation_.steps.empty()) explanation_.cause = Cause::unknown;
    analyzer_.cite(explanation_, failure_.impairment);
  }

  // The coordinator rejects a commit from a member that is still in the group if a rebalance ended meanwhile.
  void explain_newer_generation() {
    const HostFact& process = analyzer_.index.host_fact(analyzer_.index.host_fact(failure_.host).process);
    if (!has_error(ErrorCode::ILLEGAL_GENERATION) || process.kind != HostFact::Kind::consumer) return;
    const RebalanceFact* latest = nullptr;
    for (const RebalanceFact& rebalance : analyzer_.facts.groups[static_cast<std::size_t>(process.spec)].rebalances)
      if (rebalance.begin <= failure_.stamp && later(rebalance.end.at, 1s) >= failure_.since) latest = &rebalance;
    if (latest == nullptr) return;
    explanation_.cause = Cause::generation_outdated;
    const Message clause{"reason.newer-generation", {{"at", latest->begin.at}}};
    Analyzer::cite(explanation_, clause, latest->begin);
    explanation_.emphasize(clause);
  }

  // Whether the fault can keep a broker from serving the client or from replicating.
  bool is_on_the_way(const Impairment& fault) const {
    const auto matters = [&](HostIndex host) {
      return host == failure_.host || analyzer_.index.host_fact(host).is_server();
    };
    return fault.kind != ImpairmentKind::partitioned || std::ranges::any_of(fault.links, [&](const auto& link) {
             return matters(link.first) && matters(link.second);
           });
  }

  // The outage that has held up a request since `sent`. A further fault of the broker changes nothing for that request.
  // A broker that has started again cannot use its replicas before a controller works.
  ImpairmentId lasting_outage(HostIndex broker, Instant sent, Instant at) const {
    const FactIndex& index = analyzer_.index;
    const std::vector<Impairment>& faults = analyzer_.facts.impairments;
    ImpairmentId found;
    for (ImpairmentId outage = index.outage_of(broker, at, at); outage;) {
      const Impairment& fault = faults[*outage];
      if (is_on_the_way(fault)) found = outage;
      const bool is_first = found && faults[*found].begin.at <= sent && fault.kind != ImpairmentKind::partitioned;
      const Instant since = found ? std::max(sent, faults[*found].begin.at - 1ns) : at;
      outage = is_first ? std::nullopt : index.outage_of(broker, since, fault.begin.at - 1ns);
    }
    if (index.outage_of(broker, at, at)) return found;
    const ControlOutage* control = index.control().single ? nullptr : index.control_outage_before(at);
    const ImpairmentId stop = control == nullptr ? std::nullopt : index.outage_of(broker, control->begin().at, at);
    return stop && ends_process(analyzer_.facts.impairments[*stop].kind) ? stop : std::nullopt;
  }

  // An asynchronous commit blocks nothing, so no wait explains it. The state of the coordinator's partition does.
  void explain_coordinator() {
    const HostFact& client = analyzer_.index.host_fact(failure_.host);
    if (client.kind != HostFact::Kind::consumer) return;
    const TopicPartition tp = analyzer_.facts.groups[static_cast<std::size_t>(client.spec)].offsets_partition;
    const Instant at = failure_.stamp.at,
                  sent = at - analyzer_.index.view.scenario().cluster.config.offsets_commit_timeout;
    const PartitionRegistration* partition = analyzer_.index.served_registration(tp, at);
    if (partition == nullptr) return;
    const bool has_leader = partition->leader.known();
    for (const BrokerId broker : has_leader ? partition->isr : partition->replicas) {
      const ImpairmentId outage = lasting_outage(analyzer_.index.host_of(broker), sent, at);
      if (!outage) continue;
      const bool follower = has_leader && broker != partition->leader;
      explanation_.cause = follower                          ? Cause::isr_waits_for_the_slowest
                           : partition->replicas.size() == 1 ? Cause::only_one_copy
                                                             : Cause::coordinator_unavailable;
      explanation_.partition = tp;
      const HostIndex host = analyzer_.index.host_of(broker);
      FindingStep role{follower     ? "reason.coordinator-follower"
                       : has_leader ? "reason.coordinator"
                                    : "reason.no-coordinator",
                       {{"broker", analyzer_.index.name(host)}, {"partition", analyzer_.index.name(tp)}}};
      if (has_leader) role.hosts = {host};
      Analyzer::cite(explanation_, std::move(role));
      analyzer_.cite(explanation_, outage);
    }
    if (explanation_.cause == Cause::unknown && has_leader) explain_offline_replica(tp, *partition);
    if (explanation_.cause == Cause::unknown && has_error(ErrorCode::NOT_COORDINATOR)) explain_moved_coordinator(tp);
  }

  void explain_moved_coordinator(TopicPartition tp) {
    const FactIndex& index = analyzer_.index;
    const PartitionFact* latest = nullptr;
    for (const PartitionFact& fact : index.partition_facts(tp).changes)
      if (fact.stamp <= failure_.stamp && fact.change.before.leader != fact.change.after.leader) latest = &fact;
    if (latest == nullptr || !latest->change.before.leader.known() || !latest->change.after.leader.known()) return;
    explanation_.cause = Cause::coordinator_unavailable;
    explanation_.partition = tp;
    Analyzer::cite(explanation_,
                   {"reason.coordinator-moved",
                    {{"former", index.name(index.host_of(latest->change.before.leader))},
                     {"leader", index.name(index.host_of(latest->change.after.leader))},
                     {"at", latest->stamp.at}}},
                   latest->stamp);
  }

  // A broker with a failed log directory is not fenced, so its replica holds the high watermark for longer.
  void explain_offline_replica(TopicPartition tp, const PartitionRegistration& partition) {
    for (std::size_t id = 0; id < analyzer_.facts.impairments.size(); ++id) {
      const Impairment& fault = analyzer_.facts.impairments[id];
      const BrokerId broker = analyzer_.index.host_fact(fault.host).broker;
      const auto has_broker = [&](const std::vector<BrokerId>& ids) { return std::ranges::contains(ids, broker); };
      const PartitionRegistration* before = analyzer_.index.served_registration(tp, fault.begin.at);
      if ((fault.kind != ImpairmentKind::disk_failed && fault.kind != ImpairmentKind::disk_full) ||
          fault.begin.at > failure_.stamp.at || fault.end.at < failure_.since || before == nullptr ||
          !has_broker(before->isr) || has_broker(partition.isr) || before->leader != partition.leader)
        continue;
      explanation_.cause = Cause::isr_waits_for_the_slowest;
      explanation_.partition = tp;
      Analyzer::cite(explanation_,
                     {"reason.recently-caught-up",
                      {{"partition", analyzer_.index.name(tp)}, {"broker", analyzer_.index.name(fault.host)}}});
      analyzer_.cite(explanation_, id);
    }
  }

  void explain_fencing() {
    const ProducerFencing* latest = nullptr;
    for (const ProducerFencing& fencing : analyzer_.index.producer_facts(failure_.host).fencings)
      if (fencing.stamp <= failure_.stamp) latest = &fencing;
    if (latest == nullptr) return;
    static constexpr std::pair<Cause, std::string_view> kFencings[] = {
        {Cause::fenced_by_its_twin, "reason.fenced-by-successor"},
        {Cause::transaction_timed_out, "reason.fenced-by-timeout"},
        {Cause::fenced_by_an_operator, "reason.fenced-by-admin"}};
    const auto [cause, id] = kFencings[static_cast<std::size_t>(latest->by)];
    explanation_.cause = cause;
    Analyzer::cite(explanation_, {id, {{"other", analyzer_.index.name(latest->successor)}, {"at", latest->stamp.at}}},
                   latest->stamp);
  }

  void explain_leader_change() {
    const PartitionFact* latest = nullptr;
    for (const PartitionFact& fact : analyzer_.index.partition_facts(explanation_.partition).changes)
      if (fact.stamp <= failure_.stamp && !fact.change.before.replicas.empty() &&
          fact.change.before.leader != fact.change.after.leader)
        latest = &fact;
    if (latest == nullptr) return;
    if (explanation_.cause == Cause::unknown) explanation_.cause = Cause::leader_changed;
    Analyzer::cite(explanation_,
                   {"reason.leader-changed",
                    {{"partition", analyzer_.index.name(explanation_.partition)}, {"at", latest->stamp.at}}},
                   latest->stamp);
  }

  const Analyzer& analyzer_;
  const FailureFact& failure_;
  Explanation explanation_;
};

Finding failure_finding(const Analyzer& analyzer, const FailureFact& failure) {
  static constexpr FindingType kSymptoms[] = {FindingType::batch_failed, FindingType::send_threw,
                                              FindingType::never_sent,   FindingType::rejected,
                                              FindingType::call_threw,   FindingType::commit_failed};
  const HostFact& host_fact = analyzer.index.host_fact(failure.host);
  const bool split = failure.source == FailureSource::retried && failure.broker_error == ErrorCode::MESSAGE_TOO_LARGE;
  FindingType symptom = split ? FindingType::batch_split : kSymptoms[static_cast<std::size_t>(failure.source)];
  const bool late = failure.source == FailureSource::commit && failure.broker_error == ErrorCode::INVALID_RECORD_STATE;
  if (late) symptom = FindingType::share_late_acknowledgement;
  if (failure.source == FailureSource::send &&
      analyzer.index.variant_of(failure.host, failure.stamp.at) == kLibrdkafkaVariant) {
    // Records that have waited for their topic fail in the delivery report.
    const bool reported_later = failure.since < failure.stamp.at - 1ms;
    symptom = reported_later ? FindingType::batch_failed : FindingType::produce_failed;
  }
  Finding finding{.kind = failure.drops_records() ? SymptomKind::failed : SymptomKind::errors,
                  .client = host_fact.kind == HostFact::Kind::consumer ? analyzer.index.group_spec(host_fact.spec).name
                                                                       : host_fact.name,
                  .symptom = {symptom,
                              {{"client", analyzer.index.name(failure.host)},
                               {"exception", failure.exception},
                               {"error", name(failure.broker_error)}}},
                  .amount = failure.count,
                  .stamp = failure.stamp,
                  .from = failure.stamp.at,
                  .to = failure.last,
                  .partitions = failure.partitions,
                  .explanation = FailureAnalysis{analyzer, failure}.explain(),
                  .weight = failure.fatal || failure.permanent ? 96 : 86};
  if (failure.fatal || failure.permanent)
    finding.symptom.set({"fatal", Message{failure.fatal ? "finding.fatal" : "finding.needs-restart"}});
  // Clients retry these errors, and a short series of them has no effect on the application.
  if (failure.source == FailureSource::retried && !failure.rejection) finding.weight = 0;
  if (failure.source == FailureSource::commit && failure.last - failure.stamp.at < 5s && finding.weight < 96)
    finding.weight = 0;
  if (late) finding.weight = 91;  // that of the redelivery
  return finding;
}

// Joins the parts of a series that have the same faults as their cause. A series with one cause stays whole. So
// does that of a rejected client, whose waits do not show their cause.
std::vector<FailureFact> divide_by_cause(const Analyzer& analyzer, const FailureFact& series) {
  if (series.parts.size() < 2 || has_access_failure(analyzer.index, series)) return {series};
  std::vector<FailureFact> shares;
  std::map<std::set<std::size_t>, std::size_t> places;  // in `shares`, by the faults
  std::set<std::set<std::size_t>> causes;
  for (const FailureFact& part : series.parts) {
    const Explanation explanation = FailureAnalysis{analyzer, part}.explain();
    const std::set<std::size_t> faults{std::from_range, explanation.impairments};
    if (explanation.cause != Cause::unknown || !faults.empty()) causes.insert(faults);
    if (const auto [place, is_new] = places.try_emplace(faults, shares.size()); is_new)
      shares.push_back(part);
    else
      shares[place->second].add(part);
  }
  if (causes.size() < 2) return {series};
  shares.front().fatal = series.fatal;
  shares.front().permanent = series.permanent;
  return shares;
}

// Finds the records that the application was due to send and never passed to send().
void find_not_sent(Analyzer& analyzer, HostIndex producer, std::int64_t records) {
  const std::string& name = analyzer.index.host_fact(producer).name;
  const Instant end = analyzer.facts.end.at;
  Finding finding{.kind = SymptomKind::failed,
                  .client = name,
                  .symptom = {FindingType::not_sent, {{"client", analyzer.index.name(producer)}}},
                  .amount = records,
                  .from = kStart,
                  .to = end};
  finding.scope = Finding::Scope::end_of_run;
  finding.stamp = {std::min(analyzer.facts.traffic_end.at, analyzer.facts.end.at), 0};
  finding.weight = 85;
  const auto fatal =
      std::find_if(analyzer.facts.failures.rbegin(), analyzer.facts.failures.rend(),
                   [&](const FailureFact& failure) { return failure.host == producer && failure.fatal; });
  // The call in which the application spent most of its time.
  const WaitRoot* longest = nullptr;
  for (const WaitRoot* root : analyzer.roots(WaitKind::call, producer))
    if (longest == nullptr || root->backlog.size() > longest->backlog.size()) longest = root;
  Explanation explanation;
  if (fatal != analyzer.facts.failures.rend()) {
    Analyzer::cite(
        explanation,
        {StepKind::outcome, {"reason.stopped-after", {{"exception", fatal->exception}, {"at", fatal->stamp.at}}}},
        fatal->stamp);
    explanation.append(FailureAnalysis{analyzer, *fatal}.explain());
  } else if (longest == nullptr) {
    analyzer.cite(explanation, analyzer.index.outage_of(producer, kStart, analyzer.facts.end.at));
    if (!explanation.impairments.empty())
      explanation.cause = Cause::client_not_running;
    else if (analyzer.index.view.registry() != nullptr &&
             analyzer.index.producer_spec(producer).on_failure == OnSendFailure::resend) {
      explanation = explain_schema_failure(analyzer, producer, finding.stamp.at);
      if (!explanation.steps.empty())
        explanation.steps.insert(explanation.steps.begin(), Message{"reason.paused-before-resend"});
    }
  } else {
    const auto call = static_cast<BlockingCall>(analyzer.wait(longest->wait).limit);
    const bool for_memory = std::ranges::any_of(longest->backlog, [&](const Backlog& backlog) {
      const WaitChain chain = analyzer.graph.chains(longest->wait, backlog.sample).front();
      return chain.size() > 1 && analyzer.wait(chain[1]).kind == WaitKind::produce &&
             analyzer.wait(chain[1]).partition.partition >= 0;
    });
    const bool full = call == BlockingCall::send && for_memory;
    const bool librdkafka = analyzer.index.producer_spec(producer).config.client.is_librdkafka();
    Analyzer::cite(explanation, {call == BlockingCall::send && librdkafka ? "reason.waited-for-queue"
                                 : full                                   ? "reason.backpressure"
                                 : call == BlockingCall::open_transaction ? "reason.idle-in-transaction"
                                                                          : "reason.blocked-in-call"});
    explanation.append(explain_waiting_time(analyzer, {{longest, kStart, end}}));
    if (full && explanation.impairments.empty())
      explanation.cause = librdkafka ? Cause::queue_full : Cause::buffer_full;
    if (call != BlockingCall::send && explanation.cause == Cause::unknown)
      explanation.cause = Cause::application_stood_still;
  }
  finding.explanation = std::move(explanation);
  analyzer.add(std::move(finding));
}

}  // namespace

Explanation explain_failure(const Analyzer& analyzer, const FailureFact& failure) {
  return FailureAnalysis{analyzer, failure}.explain();
}

Explanation explain_lost_group(const Analyzer& analyzer, const FailureFact& failure) {
  const HostFact& member = analyzer.index.host_fact(failure.host);
  if (failure.error != ErrorCode::GROUP_ID_NOT_FOUND || member.kind != HostFact::Kind::consumer) return {};
  Explanation explanation;
  const TopicPartition tp = analyzer.facts.groups[static_cast<std::size_t>(member.spec)].offsets_partition;
  for (const LogLoss& loss : analyzer.index.partition_facts(tp).losses) {
    if (failure.stamp < loss.stamp || !loss.impairment) continue;
    Analyzer::cite(explanation,
                   {StepKind::without_copy, {"reason.group-lost", {{"partition", analyzer.index.name(tp)}}}},
                   loss.stamp);
    analyzer.cite(explanation, loss.impairment);
  }
  return explanation;
}

void find_failures(Analyzer& analyzer) {
  for (const FailureFact& series : analyzer.facts.failures)
    if (!is_schema_error(series.error))
      for (const FailureFact& failure : divide_by_cause(analyzer, series))
        analyzer.add(failure_finding(analyzer, failure));
  find_schema_failures(analyzer);
  for (const auto& [producer, history] : analyzer.index.view.history().producers())
    if (history.not_taken > 0) find_not_sent(analyzer, producer, history.not_taken);
}

}  // namespace kafkasim::sim
