#include "sim/commands/explore/harms.hpp"

#include <utility>

#include "sim/analysis/problems/problem_kinds.hpp"
#include "sim/analysis/problems/problem_ranks.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/expect/condition.hpp"
#include "sim/run/expect/evaluate.hpp"
#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::sim {
namespace {

// The count of the figure if it is a harm to records, and otherwise 0.
std::int64_t harmed_records(const Result& result, const ProblemFigure& figure, const std::string& worker,
                            ProblemRanks& ranks) {
  const ProblemKind& kind = *figure.kind;
  // A redelivery is a harm only if the record is processed again. The list of problems can fold the two figures.
  if (is_time(kind.kind) || kind.metric == "redelivered") return 0;
  const DeliveryFigures* group = find_figures(result.delivery, figure.client);
  if (kind.metric == "processed_again" || kind.metric == "never_processed") {
    for (const auto& [name, pipeline] : result.effects)  // its output shows these records
      if (pipeline.group == figure.client && figure.client != worker) return 0;
    if (kind.metric == "never_processed") return figure.total;
    return group != nullptr ? (*group)["processed_again"]
                            : (*find_figures(result.receivers, figure.client))["processed_again"];
  }
  if (kind.kind == SymptomKind::skipped) return figure.total;
  // These records only wait, if the run ends before its work does, or if a script decides when the group polls.
  const bool may_wait = result.cut_off || !result.pending.empty() || (group != nullptr && group->is_scripted);
  if (may_wait && (kind.metric == "unread" || kind.metric == "indeterminate")) return 0;
  const std::int64_t rank = ranks.measured(kind, {kind.metric, kind.kind, figure.client, figure.total});
  return rank >= rank_in_class(ProblemClass::expected, 0) ? figure.total : 0;
}

std::string expectation_of(const RecordHarm& harm, const View& view, const Verdict& verdict) {
  const std::string metric{harm.metric};
  const bool is_effect = metric == "twice" || metric == "missing";
  const std::string call = is_effect ? "effects(" + harm.client + ", " + metric : metric + "(" + harm.client;
  const std::string text = call + ") == " + std::to_string(harm.count);
  std::vector<Diagnostic> ignored;
  const Condition condition = compile_condition(text, {}, view.scenario(), ignored, false);
  return condition.line() != nullptr && evaluate_line(*condition.line(), view, &verdict).holds ? text : "";
}

}  // namespace

std::int64_t ProcessingOutcome::count_of(std::string_view metric, const std::string& client) const {
  for (const RecordHarm& harm : harms)
    if (harm.metric == metric && harm.client == client) return harm.count;
  return 0;
}

std::vector<RecordHarm> ProcessingOutcome::worse_than(const ProcessingOutcome& baseline) const {
  std::vector<RecordHarm> worse;
  for (const RecordHarm& harm : harms)
    if (harm.count > baseline.count_of(harm.metric, harm.client)) worse.push_back(harm);
  return worse;
}

ProcessingOutcome processing_outcome(const Simulation& run, const std::string& worker) {
  const View view = run.view();
  const Verdict verdict = judge(view);
  LagMeter unobserved{run.world()};  // no harm depends on the peaks of the lag
  const Result result = make_result(run, verdict, {}, unobserved);
  ProblemRanks ranks{result};
  ProcessingOutcome outcome;
  for (const ProblemFigure& figure : problem_figures(result)) {
    const std::int64_t count = harmed_records(result, figure, worker, ranks);
    if (count == 0) continue;
    RecordHarm harm{figure.kind->metric, figure.kind->kind, figure.client, count};
    harm.statement = {"problem." + std::string{harm.metric}, {{"client", figure.subject}, {"count", count}}};
    harm.expectation = expectation_of(harm, view, verdict);
    outcome.harms.push_back(std::move(harm));
  }
  for (const char* metric : {"twice", "processed_again"}) outcome.twice += outcome.count_of(metric, worker);
  for (const char* metric : {"missing", "never_processed", "skipped"})
    outcome.missing += outcome.count_of(metric, worker);
  return outcome;
}

}  // namespace kafkasim::sim
