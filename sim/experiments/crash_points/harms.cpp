#include "sim/experiments/crash_points/harms.hpp"

#include "sim/analysis/problems/problem_kinds.hpp"
#include "sim/analysis/problems/problem_ranks.hpp"
#include "sim/record/recorder/lag_meter.hpp"
#include "sim/record/result/result.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::sim {
namespace {

// The count of the figure if it is a harm to records, and otherwise 0.
std::int64_t harmed_records(const Result& result, const FigureValue& value, const std::string& worker,
                            ProblemRanks& ranks) {
  const FigureRow& row = row_of(value.figure);
  // A redelivery is a harm only if the record is processed again.
  if (row.is_time() || row.figure == Figure::redelivered) return 0;
  if (row.figure == Figure::processed_again || row.figure == Figure::never_processed) {
    for (const auto& [name, pipeline] : result.effects)  // its output shows these records
      if (pipeline.group == value.client && value.client != worker) return 0;
    return value.amount;
  }
  if (row.why == SymptomKind::skipped) return value.amount;
  // These records only wait, if the run ends before its work does, or if a script decides when the group polls.
  const DeliveryFigures* group = find_figures(result.delivery, value.client);
  const bool may_wait = result.cut_off || !result.pending.empty() || (group != nullptr && group->is_scripted);
  if (may_wait && (row.why == SymptomKind::lag || row.figure == Figure::indeterminate)) return 0;
  const std::int64_t rank = ranks.measured({row.figure, *row.why, value.client, value.amount});
  return rank >= rank_in_class(ProblemClass::expected, 0) ? value.amount : 0;
}

}  // namespace

std::string count_expectation(Figure figure, const std::string& client, std::int64_t count) {
  return figure_call(figure, client) + " == " + std::to_string(count);
}

std::int64_t ProcessingOutcome::count_of(Figure figure, const std::string& client) const {
  for (const RecordHarm& harm : harms)
    if (harm.figure == figure && harm.client == client) return harm.count;
  return 0;
}

std::vector<RecordHarm> ProcessingOutcome::worse_than(const ProcessingOutcome& baseline) const {
  std::vector<RecordHarm> worse;
  for (const RecordHarm& harm : harms)
    if (harm.count > baseline.count_of(harm.figure, harm.client)) worse.push_back(harm);
  return worse;
}

ProcessingOutcome processing_outcome(const Simulation& run, const std::string& worker) {
  LagMeter unobserved{run.world()};  // no harm depends on the peaks of the lag
  const Result result = measure_run(run, judge(run.view()), unobserved);
  ProblemRanks ranks{result};
  ProcessingOutcome outcome;
  for (const ProblemFigure& figure : problem_figures(result, true))
    if (const std::int64_t count = harmed_records(result, figure.value, worker, ranks); count > 0)
      outcome.harms.push_back({figure.value.figure, figure.value.client, count, figure.statement()});
  for (const Figure figure : {Figure::twice, Figure::processed_again})
    outcome.twice += outcome.count_of(figure, worker);
  for (const Figure figure : {Figure::missing, Figure::never_processed, Figure::skipped})
    outcome.missing += outcome.count_of(figure, worker);
  return outcome;
}

}  // namespace kafkasim::sim
