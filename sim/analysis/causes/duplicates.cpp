// Finds records that a log holds twice, out of order, or although their producer reported a failure. The rule follows
// each batch through its attempts and appends.
#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "core/base/id_map.hpp"
#include "sim/analysis/causes/analyzer.hpp"
#include "sim/analysis/causes/operations/quotas.hpp"
#include "sim/analysis/causes/waits/wait_steps.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/history/history.hpp"
#include "sim/run/history/outside_history.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

/// When a record was first passed to send(), and its partition. A later copy without a key can have another one.
using FirstSend = std::pair<Instant, TopicPartition>;

// By the index of each record that the application sent again while it had no result.
std::map<std::int64_t, FirstSend> first_sends_of_pending(const ProducerHistory& history) {
  std::map<std::int64_t, FirstSend> sends;
  if (history.resent_while_pending.empty()) return sends;
  history.payloads.each([&](PayloadId, const Payload& payload) {
    for (RecordRun records : payload.runs)
      for (; records.count > 0; records.pass(1)) {
        if (!history.resent_while_pending.contains(records.first)) continue;
        const FirstSend send{records.handed_over, payload.partition};
        FirstSend& first = sends.try_emplace(records.first, send).first->second;
        first = std::min(first, send);
      }
  });
  return sends;
}

struct SentBatch {
  const Payload* payload = nullptr;
  const BatchTrail* trail = nullptr;
  bool resent = false;                  // the application had passed some of its records to send() before
  ErrorCode failure = ErrorCode::NONE;  // the error that the application got for them then
  PayloadId id{};
  FirstSend pending{kNever, {}};  // the earliest of its records that the application resent while they were pending

  /// The failed attempt that the first append came from, or else the first failed one.
  const BatchTrail::Attempt* failed_attempt() const {
    if (trail == nullptr) return nullptr;
    const BatchTrail::Attempt *first = nullptr, *appended = nullptr;
    for (const BatchTrail::Attempt& attempt : trail->attempts) {
      if (first == nullptr && attempt.error != ErrorCode::NONE) first = &attempt;
      if (!trail->appends.empty() && attempt.broker == trail->appends.front().broker &&
          attempt.sent <= trail->appends.front().stamp)
        appended = &attempt;
    }
    return appended != nullptr && appended->error != ErrorCode::NONE ? appended : first;
  }
  bool retried() const { return failed_attempt() != nullptr && failed_attempt() != &trail->attempts.back(); }
  bool appended_late() const {
    return trail != nullptr && !trail->appends.empty() && trail->appends.back().stamp > trail->done;
  }
};

class DuplicateAnalysis {
 public:
  DuplicateAnalysis(Analyzer& analyzer, HostIndex producer, const ProducerVerdict& verdict)
      : analyzer_{analyzer}, producer_{producer}, verdict_{verdict} {
    const ProducerHistory& history = *analyzer.index.view.history().producer(producer);
    const IdMap<PayloadId, BatchTrail>& trails = analyzer.index.producer_facts(producer).trails;
    IntervalSet sent;
    const std::map<std::int64_t, FirstSend> first_sends = first_sends_of_pending(history);
    std::map<ErrorCode, IntervalSet> failed;
    for (const UnsentRecords& records : history.unsent)
      failed[records.error].insert(records.first, records.first + records.count);
    history.payloads.each([&](PayloadId id, const Payload& payload) {
      const auto trail = trails.find(id);
      SentBatch batch{&payload, trail == trails.end() ? nullptr : &trail->second};
      batch.id = id;
      for (const RecordRun& records : payload.runs) {
        const std::int64_t end = records.first + records.count;
        for (auto send = first_sends.lower_bound(records.first); send != first_sends.end() && send->first < end; ++send)
          batch.pending = std::min(batch.pending, send->second);
        for (const auto& [error, indices] : failed)
          if (error != ErrorCode::NONE && indices.count(records.first, end) > 0) batch.failure = error;
        batch.resent = sent.insert(records.first, end) > 0 || batch.resent || batch.failure != ErrorCode::NONE;
        if (payload.state == Payload::State::failed) failed[payload.error].insert(records.first, end);
      }
      batch.resent = batch.resent || batch.pending.first != kNever;
      if (batch.trail != nullptr || batch.resent)
        batches_.emplace(std::pair{payload.partition, payload.done == kNever ? payload.closed : payload.done}, batch);
    });
  }

  void find() {
    const bool only_duplicates = verdict_.all.reordered.total() <= verdict_.all.duplicated.total();
    collect(SymptomKind::duplicated, &RecordVerdict::duplicated, FindingType::duplicated, 88);
    collect(SymptomKind::reordered, &RecordVerdict::reordered, FindingType::reordered, only_duplicates ? 0 : 88);
    collect(SymptomKind::uncertain, &RecordVerdict::uncertain, FindingType::failed_in_log, 89);
  }

 private:
  static bool can_explain(SymptomKind kind, const SentBatch& batch) {
    if (kind == SymptomKind::uncertain)
      return batch.payload->state == Payload::State::failed && batch.trail != nullptr && !batch.trail->appends.empty();
    return batch.resent || batch.trail->appends.size() > 1 ||
           (kind == SymptomKind::reordered && (batch.retried() || batch.appended_late()));
  }

  // Batches with the same history within a few seconds are explained once.
  void collect(SymptomKind kind, DatedCount RecordVerdict::* metric, FindingType type, int weight) {
    constexpr Duration kMergeWindow = 5s;
    for (const auto& [tp, records] : verdict_.by_partition) {
      std::map<std::tuple<bool, bool, bool, ErrorCode, ErrorCode, ImpairmentId, TopicPartition>, Finding> open;
      for (auto [date, count] : (records.*metric).dates()) {
        const DatedCount::Dates& by_mirror = records.mirror_duplicates.dates();  // see failover_causes.cpp
        if (kind == SymptomKind::duplicated && by_mirror.contains(date)) count -= by_mirror.at(date);
        if (count == 0) continue;
        const auto [first, end] = batches_.equal_range({tp, date});
        const auto found = std::find_if(first, end, [&](const auto& entry) { return can_explain(kind, entry.second); });
        const SentBatch batch = found == end ? SentBatch{} : found->second;
        const BatchTrail::Attempt* attempt = batch.failed_attempt();
        Finding& finding = open[{found == end, batch.resent, batch.appended_late(), batch.failure,
                                 attempt != nullptr ? attempt->error : ErrorCode::NONE,
                                 attempt != nullptr ? attempt->impairment : ImpairmentId{}, batch.pending.second}];
        if (finding.amount > 0 && date - finding.to > kMergeWindow) analyzer_.add(std::exchange(finding, {}));
        if (finding.amount == 0) {
          finding = {.kind = kind,
                     .client = analyzer_.index.host_fact(producer_).name,
                     .symptom = {type, {{"client", analyzer_.index.name(producer_)}}},
                     .stamp = {date, 0},
                     .from = date,
                     .partitions = {tp},
                     .weight = weight};
          // The last record of a second copy is out of order only if a later batch precedes it.
          const DatedCount::Dates& copies = records.duplicated.dates();
          const bool repeats = kind == SymptomKind::reordered && copies.contains(date) && count < copies.at(date);
          if (repeats) Analyzer::cite(finding.explanation, {StepKind::outcome, {"copy.repeats-older-records"}});
          if (found != end) explain(finding, batch, repeats || kind == SymptomKind::duplicated);
        }
        finding.amount += count;
        finding.to = date;
      }
      for (auto& [history, finding] : open) analyzer_.add(std::move(finding));
    }
  }

  void explain(Finding& finding, const SentBatch& batch, bool duplicated) const {
    Explanation& explanation = finding.explanation;
    explanation.partition = batch.payload->partition;
    if (batch.trail != nullptr && !batch.trail->appends.empty())
      finding.stamp = finding.kind == SymptomKind::uncertain
                          ? std::max(batch.trail->done, batch.trail->appends.front().stamp)
                          : batch.trail->appends.back().stamp;
    if (finding.kind == SymptomKind::uncertain) return explain_uncertain(explanation, batch);
    if (analyzer_.index.host_fact(producer_).kind == HostFact::Kind::outside)
      return explain_real_retry(finding, batch, duplicated);
    const ProducerConfig& config = analyzer_.index.producer_spec(producer_).config;
    if (batch.pending.first != kNever) return explain_pending_resend(explanation, batch);
    if (batch.resent) {
      const bool failed = batch.failure != ErrorCode::NONE;
      explanation.cause = !failed      ? Cause::sent_again_by_the_application
                          : duplicated ? Cause::reported_failed_yet_stored
                                       : Cause::given_up_and_sent_again;
      Analyzer::cite(explanation, {StepKind::outcome,
                                   {"copy.resent", {{"exception", reported_name(config.client.kind, batch.failure)}}}});
      const auto failure =
          std::find_if(analyzer_.findings.rbegin(), analyzer_.findings.rend(), [&](const Finding& earlier) {
            return earlier.kind == SymptomKind::failed && earlier.client == finding.client &&
                   earlier.from <= batch.payload->closed;
          });
      if (failed && failure != analyzer_.findings.rend()) explanation.append(failure->explanation);
      return;
    }
    const bool idempotent = config.enable_idempotence;
    if (!idempotent)
      explanation.cause = duplicated                      ? Cause::retry_after_lost_answer
                          : config.client.is_librdkafka() ? Cause::retry_overtaken
                                                          : Cause::several_in_flight_without_idempotence;
    if (!batch.appended_late() && duplicated && !batch.trail->appends.empty())
      cite_first_append(explanation, batch.trail->appends.front());
    cite_attempt(explanation, batch, !duplicated);

    // It is not the retry that a later batch has overtaken if an earlier request arrives late.
    if (batch.retried())
      cite_retry(explanation, duplicated || batch.appended_late() ? "copy.retried" : "copy.overtaken",
                 *batch.failed_attempt());
    if (batch.appended_late()) {
      const Message late{"copy.late-request", {{"at", batch.trail->appends.back().stamp.at}}};
      Analyzer::cite(explanation, late, batch.trail->appends.back().stamp);
      explanation.emphasize(late);
    }
    if (!idempotent)
      Analyzer::cite(explanation,
                     {StepKind::outcome,
                      {config.client.is_librdkafka() ? "copy.not-idempotent.librdkafka" : "copy.not-idempotent"}});
  }

  // The wait of the first copy tells why the application had no result in time.
  void explain_pending_resend(Explanation& explanation, const SentBatch& batch) const {
    const ProducerSpec& spec = analyzer_.index.producer_spec(producer_);
    const auto [sent, tp] = batch.pending;
    explanation.append(explain_timed_out_wait(
        analyzer_, analyzer_.windows(WaitKind::produce, producer_, {tp}, sent, later(sent, *spec.resend_after))));
    if (tp != batch.payload->partition)
      Analyzer::cite(explanation, {StepKind::premise, {"copy.first-partition", {{"first", analyzer_.index.name(tp)}}}});
    explanation.cause = Cause::sent_again_while_pending;
    Analyzer::cite(explanation, {StepKind::outcome, {"copy.resent-while-pending", {{"time", *spec.resend_after}}}});
    if (spec.config.enable_idempotence)
      Analyzer::cite(explanation, {StepKind::outcome, {"copy.new-sequence"}});
    else if (batch.trail != nullptr && batch.trail->appends.size() > 1)
      Analyzer::cite(explanation, {StepKind::outcome, {"copy.also-retried"}});
  }

  void cite_first_append(Explanation& explanation, const BatchTrail::Append& append) const {
    const Message clause{"copy.appended-before", {{"broker", analyzer_.index.name(append.broker)}}};
    Analyzer::cite(explanation, {StepKind::unanswered_append, clause, append.stamp, {append.broker}});
  }

  // The producer learns of the failure after the rejection, the fault or the wait, so the caller cites those first.
  static void cite_retry(Explanation& explanation, std::string_view id, const BatchTrail::Attempt& attempt) {
    const Message clause{id, {{"error", name(attempt.error)}}};
    Analyzer::cite(explanation, {StepKind::retried, clause});
    explanation.evidence.insert(attempt.sent.event);
    if (explanation.find(StepKind::unanswered_append) == nullptr)
      explanation.emphasize(clause);
    else
      explanation.emphasize(clause, FindingStep::Emphasis::detail);
  }

  // A real client can put the records of a failed attempt into another batch.
  void explain_real_retry(Finding& finding, SentBatch batch, bool duplicated) const {
    const OutsideBatch& sent = analyzer_.index.view.outside()->batch(batch.id);
    const IdMap<PayloadId, BatchTrail>& trails = analyzer_.index.producer_facts(producer_).trails;
    for (auto earlier = trails.find(sent.earlier); earlier != trails.end();
         earlier = trails.find(analyzer_.index.view.outside()->batch(earlier->first).earlier))
      if (!duplicated || !earlier->second.appends.empty()) batch.trail = &earlier->second;
    const BatchTrail::Attempt* attempt = batch.failed_attempt();
    if (attempt == nullptr) return;
    Explanation& explanation = finding.explanation;
    if (!sent.idempotent)
      explanation.cause = duplicated ? Cause::retry_after_lost_answer : Cause::several_in_flight_without_idempotence;
    if (duplicated && !batch.trail->appends.empty()) cite_first_append(explanation, batch.trail->appends.front());
    analyzer_.cite_decision(explanation, attempt->rejection);
    analyzer_.cite(explanation, attempt->impairment);
    cite_retry(explanation,
               attempt->error == ErrorCode::NETWORK_EXCEPTION ? "copy.real.unanswered" : "copy.real.rejected",
               *attempt);
    if (attempt->is_injected) Analyzer::cite(explanation, {"reason.real.injected"});
    if (!duplicated) Analyzer::cite(explanation, {StepKind::outcome, {"copy.real.overtaken"}});
    if (!sent.idempotent) Analyzer::cite(explanation, {StepKind::outcome, {"copy.real.not-idempotent"}});
  }

  void explain_uncertain(Explanation& explanation, const SentBatch& batch) const {
    explanation.cause = Cause::reported_failed_yet_stored;
    const BatchTrail::Append& append = batch.trail->appends.front();
    const std::string broker = analyzer_.index.name(append.broker);
    if (batch.payload->error == ErrorCode::ILLEGAL_STATE)
      return Analyzer::cite(explanation, {"copy.outside-transaction"}, append.stamp);
    const bool late = append.stamp > batch.trail->done;
    const Wait* throttle =
        late ? throttle_between(analyzer_.index, producer_, append.broker, batch.trail->done.at - 1s, append.stamp.at)
             : nullptr;
    Analyzer::cite(explanation,
                   {throttle != nullptr ? "quota.read-after-failure"
                    : late              ? "copy.arrived-after-failure"
                                        : "copy.not-acknowledged",
                    {{"broker", broker}, {"at", append.stamp.at}, {"failed", batch.trail->done.at}}},
                   append.stamp);
    if (throttle != nullptr) Analyzer::cite(explanation, analyzer_.index.state_step(*throttle));
    // A request can stay in flight after its batch has expired. A fault in that time did not cause the failure.
    const BatchTrail::Attempt* attempt = batch.failed_attempt();
    if (attempt != nullptr && attempt->impairment &&
        analyzer_.facts.impairments[*attempt->impairment].begin.at > batch.trail->done.at)
      return;
    cite_attempt(explanation, batch, false);
  }

  // Cites the reason why an attempt failed: a fault, a rejection, or the wait of the batch.
  void cite_attempt(Explanation& explanation, const SentBatch& batch, bool is_overtaken) const {
    const BatchTrail::Attempt* attempt = batch.failed_attempt();
    if (attempt == nullptr) return;

    analyzer_.cite_decision(explanation, attempt->rejection);
    // Any failed attempt can reorder records, so a fault is no proven cause if the broker already had an outage.
    if (is_overtaken && attempt->impairment) {
      const Instant before = analyzer_.facts.impairments[*attempt->impairment].begin.at - 1ns;
      if (analyzer_.index.outage_of(attempt->broker, before, before)) return;
    }
    analyzer_.cite(explanation, attempt->impairment);
    if (attempt->impairment || !is_call_timeout(attempt->error)) return;
    const Instant next = attempt == &batch.trail->attempts.back() ? batch.trail->done.at : std::next(attempt)->sent.at;
    Explanation waited = explain_timed_out_wait(
        analyzer_, analyzer_.windows(WaitKind::produce, producer_, {batch.payload->partition}, attempt->sent.at, next));
    waited.cause = Cause::unknown;
    explanation.append(waited);
  }

  Analyzer& analyzer_;
  HostIndex producer_;
  const ProducerVerdict& verdict_;
  // The unusual batches, by their time in the verdict.
  std::multimap<std::pair<TopicPartition, Instant>, SentBatch> batches_;
};

}  // namespace

void find_duplicates(Analyzer& analyzer) {
  for (const auto& [producer, verdict] : analyzer.index.verdict.producers)
    if (verdict.all.duplicated.total() + verdict.all.reordered.total() + verdict.all.uncertain.total() > 0)
      DuplicateAnalysis{analyzer, producer, verdict}.find();
}

}  // namespace kafkasim::sim
