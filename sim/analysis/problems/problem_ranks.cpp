#include "sim/analysis/problems/problem_ranks.hpp"

#include <algorithm>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

std::string outcome_key(SymptomKind kind, const std::string& client) { return std::string{name(kind)} + " " + client; }

std::int64_t rank_of_wait(Figure figure, Duration wait) {
  if (figure != Figure::outage && figure != Figure::pause) wait = wait / 3 * 2;
  return rank_in_class(wait >= kLongWait ? ProblemClass::long_wait : ProblemClass::short_wait, wait / 1ms);
}

ProblemClass class_of_figure(const FigureRow& row) {
  if (row.problem == Listing::expected) return ProblemClass::expected;
  if (row.figure == Figure::lost) return ProblemClass::lost;
  if (row.figure == Figure::unread || row.figure == Figure::unfinished) return ProblemClass::unread;
  return row.harm == Harm::records_missing ? ProblemClass::missing : ProblemClass::wrong_data;
}

// The class of a finding that no figure measures, and that is no wait of a client.
ProblemClass class_of_finding(const Finding& finding) {
  if (finding.symptom.find("fatal") != nullptr) return ProblemClass::missing;
  switch (finding.kind) {
    case SymptomKind::diverged:
      return ProblemClass::diverged;
    case SymptomKind::lost:
      return ProblemClass::lost;
    case SymptomKind::skipped:
      return ProblemClass::missing;
    case SymptomKind::reordered:  // Kafka does not guarantee the order of a producer's records across partitions
      return finding.type() == FindingType::producer_order ? ProblemClass::expected : ProblemClass::wrong_data;
    case SymptomKind::removed:
    case SymptomKind::retained:
      return ProblemClass::cleanup;
    default:
      return ProblemClass::harmless;
  }
}

}  // namespace

std::int64_t rank_in_class(ProblemClass problem_class, std::int64_t size) {
  constexpr std::int64_t kSizes = 1'000'000'000'000;  // the report needs ranks that a double can hold
  return static_cast<std::int64_t>(problem_class) * kSizes + std::min(size, kSizes - 1);
}

ProblemRanks::ProblemRanks(const Result& result) : result_{result} {
  using enum SymptomKind;
  for (const SymptomKind kind : {failed, uncertain, skipped, reordered, duplicated})
    for (const auto& [client, count] : amounts_by_client(result, kind)) outcomes_[outcome_key(kind, client)] = count;
}

// The records of the problem that are still missing, repeated or out of order in the end. A failed record that was
// sent again and stored is not among them. Only the output of a pipeline counts, and none of its intermediate steps.
std::int64_t ProblemRanks::harmful_records(const Problem& problem) {
  if (problem.figure == Figure::duplicated && find_figures(result_.effects, problem.client) != nullptr) return 0;
  const auto outcome = outcomes_.find(outcome_key(problem.kind, problem.client));
  if (outcome == outcomes_.end() || problem.figure == Figure::overcounted || problem.figure == Figure::undercounted)
    return problem.total;
  std::int64_t in_flight = problem.unexplained;
  for (const ProblemPart& part : problem.parts) in_flight += part.findings.empty() ? part.amount : 0;
  if (problem.figure != Figure::indeterminate) in_flight = 0;
  std::int64_t aborted = 0;  // the abort of their transaction would have discarded them anyway
  for (const std::size_t index : problem.findings)
    if (const Finding& finding = result_.findings[index]; finding.explanation.find(StepKind::aborted) != nullptr)
      aborted += finding.amount;
  const std::int64_t count = std::min(problem.total - in_flight - aborted, outcome->second);
  if (problem.figure == Figure::not_taken) outcome->second -= count;
  return count;
}

std::int64_t ProblemRanks::measured(const Problem& problem) {
  if (problem.of_start_up && problem.figure != Figure::deleted_before_start)  // a warm start does not prevent that
    return rank_in_class(ProblemClass::start_up, 0);
  if (is_time(problem.kind)) return rank_of_wait(problem.figure, Duration{problem.total});
  const std::int64_t count = harmful_records(problem);
  if (count <= 0) return rank_in_class(ProblemClass::harmless, problem.total);
  const ProblemClass own = class_of_figure(row_of(problem.figure));
  const bool is_shown =
      own == ProblemClass::expected && std::ranges::any_of(result_.shown, [&](const ShownValue& shown) {
        return shown.expression.starts_with(std::string{id_of(problem.figure)} + "(");
      });
  return rank_in_class(is_shown ? ProblemClass::shown : own, count);
}

std::int64_t ProblemRanks::unmeasured(const Problem& problem, const Finding& largest) {
  if (problem.of_start_up) return rank_in_class(ProblemClass::start_up, 0);
  // If clients wait during a controller outage or a reassignment, that is a problem of its own.
  if (problem.kind == SymptomKind::controller || problem.kind == SymptomKind::reassignment)
    return rank_in_class(ProblemClass::harmless, problem.total / 1'000'000);
  if (is_time(problem.kind)) return rank_of_wait(problem.figure, Duration{problem.total});
  // The size of a backlog is no time, so it ranks like the shortest wait.
  if (problem.kind == SymptomKind::lag) return rank_of_wait(problem.figure, 1s);
  return rank_in_class(class_of_finding(largest), problem.total);
}

}  // namespace kafkasim::sim
