// Finds the records of real applications that were neither acknowledged nor appended, and explains their latency.
// Requests do not show why a client stopped retrying, so the first rule gives only the outcome of the last attempt.
#include "core/base/id_map.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/outside_history.hpp"

namespace kafkasim::sim {
namespace {

Finding unstored_finding(const Analyzer& analyzer, HostIndex application, TopicPartition tp,
                         const BatchTrail::Attempt& last) {
  Finding finding{.kind = SymptomKind::failed,
                  .client = analyzer.index.host_fact(application).name,
                  .symptom = {FindingType::real_unstored, {{"client", analyzer.index.name(application)}}},
                  .stamp = last.sent,
                  .from = last.sent.at,
                  .partitions = {tp},
                  .weight = 86};
  Explanation& explanation = finding.explanation;
  explanation.partition = tp;
  explanation.cause = Cause::not_sent_again;
  const bool unanswered = last.error == ErrorCode::NONE || last.error == ErrorCode::NETWORK_EXCEPTION;
  Analyzer::cite(explanation,
                 {unanswered ? "reason.real.unanswered" : "reason.real.rejected",
                  {{"broker", analyzer.index.name(last.broker)}, {"error", name(last.error)}}},
                 last.sent);
  if (last.is_injected) Analyzer::cite(explanation, {"reason.real.injected"});
  analyzer.cite_decision(explanation, last.rejection);
  analyzer.cite(explanation, last.impairment);
  return finding;
}

void find_unstored(Analyzer& analyzer, HostIndex application) {
  const View& view = analyzer.index.view;
  std::set<PayloadId> appended;  // these batches, or earlier ones with the same records
  std::map<std::tuple<TopicPartition, HostIndex, ErrorCode, ImpairmentId>, Finding> findings;
  for (const auto& [id, trail] : analyzer.index.producer_facts(application).trails) {
    if (!trail.appends.empty() || appended.contains(view.outside()->batch(id).earlier)) appended.insert(id);
    const Payload* payload = view.history().payload(id);
    if (payload == nullptr || payload->state != Payload::State::pending || payload->superseded ||
        appended.contains(id) || trail.attempts.empty())
      continue;
    std::int64_t records = payload->records;
    for (const RecordRun& run : payload->runs)
      records -= view.outside()->applications.at(application).sent_again.count(run.first, run.first + run.count);
    if (records == 0) continue;
    const BatchTrail::Attempt& last = trail.attempts.back();
    Finding& finding = findings[{payload->partition, last.broker, last.error, last.impairment}];
    if (finding.amount == 0) finding = unstored_finding(analyzer, application, payload->partition, last);
    finding.amount += records;
    finding.to = std::max(finding.from, last.sent.at);
  }
  for (auto& [key, finding] : findings) analyzer.add(std::move(finding));
}

void cite_first_attempt(const Analyzer& analyzer, HostIndex application, PayloadId id, Explanation& explanation) {
  const IdMap<PayloadId, BatchTrail>& trails = analyzer.index.producer_facts(application).trails;
  const BatchTrail::Attempt* first = nullptr;
  for (; id.client >= 0; id = analyzer.index.view.outside()->batch(id).earlier)
    if (const auto trail = trails.find(id); trail != trails.end() && !trail->second.attempts.empty())
      first = &trail->second.attempts.front();
  if (first == nullptr || first->error == ErrorCode::NONE) return;
  Analyzer::cite(
      explanation,
      {first->error == ErrorCode::NETWORK_EXCEPTION ? "reason.real.first-unanswered" : "reason.real.first-rejected",
       {{"broker", analyzer.index.name(first->broker)}, {"error", name(first->error)}}},
      first->sent);
  if (first->is_injected) Analyzer::cite(explanation, {"reason.real.injected"});
  analyzer.cite_decision(explanation, first->rejection);
  analyzer.cite(explanation, first->impairment);
}

// A batch with about this latency stands for the statistic.
void explain_latency(Analyzer& analyzer, HostIndex application, Finding finding, Duration latency) {
  using Part = RealBatchFact::Part;
  constexpr const char* kParts[] = {"reason.real.earlier-attempts", "reason.real.request", "reason.real.broker",
                                    "reason.real.replication", "reason.real.response"};
  const RealBatchFact* batch = nullptr;
  for (const auto& [range, other] : analyzer.index.producer_facts(application).real_batches)
    if (batch == nullptr || abs(other.latency() - latency) < abs(batch->latency() - latency)) batch = &other;
  if (batch == nullptr || abs(batch->latency() - latency) > latency / 5) return;
  finding.client = analyzer.index.host_fact(application).name;
  finding.symptom.set({"client", analyzer.index.name(application)});
  finding.amount = latency.count();
  finding.stamp = batch->done;
  finding.from = batch->first_sent;
  finding.to = batch->done.at;
  finding.partitions = {batch->partition};
  Explanation& explanation = finding.explanation;
  explanation.partition = batch->partition;
  explanation.cause = batch->part == Part::earlier_attempts ? Cause::latency_of_retries
                      : batch->part == Part::replication    ? Cause::isr_waits_for_the_slowest
                                                            : Cause::latency_of_one_request;
  Analyzer::cite(explanation,
                 {kParts[static_cast<std::size_t>(batch->part)],
                  {{"broker", analyzer.index.name(batch->broker)}, {"time", batch->longest}}},
                 batch->done);
  if (batch->part == Part::earlier_attempts) cite_first_attempt(analyzer, application, batch->payload, explanation);
  analyzer.cite(explanation, batch->impairment);
  analyzer.add(std::move(finding));
}

// As for simulated producers, the maximum counts as an outage.
void find_real_latency(Analyzer& analyzer, HostIndex application) {
  using enum Finding::Scope;
  const LatencyHistogram& latency = analyzer.index.view.history().producer(application)->latency;
  if (latency.count() == 0) return;
  const auto explain = [&](SymptomKind kind, Finding::Scope scope, FindingType type, Duration value, bool is_notable) {
    explain_latency(analyzer, application,
                    {.kind = kind, .client = {}, .symptom = {type}, .weight = is_notable ? 84 : 0, .scope = scope},
                    value);
  };
  const Duration usual = latency.percentile(50, 100);
  explain(SymptomKind::latency, median, FindingType::produce_median, usual, usual >= 20ms);
  explain(SymptomKind::latency, p99, FindingType::produce_p99, latency.percentile(99, 100), false);
  explain(SymptomKind::outage, maximum, FindingType::produce_max, latency.max(), latency.max() >= 100ms + 2 * usual);
}

}  // namespace

void find_real_failures(Analyzer& analyzer) {
  if (const OutsideHistory* outside = analyzer.index.view.outside())
    for (const auto& [application, figures] : outside->applications) {
      find_unstored(analyzer, application);
      find_real_latency(analyzer, application);
    }
}

}  // namespace kafkasim::sim
