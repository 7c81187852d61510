#include "sim/analysis/problems/problem_ranks.hpp"

#include <algorithm>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {
namespace {

std::string outcome_key(SymptomKind kind, const std::string& client) { return std::string{name(kind)} + " " + client; }

// The share of `rank` that `count` has in `records`.
std::int64_t share_of_rank(std::int64_t rank, std::int64_t count, std::int64_t records) {
  return rank * count / std::max<std::int64_t>({1, count, records});
}

}  // namespace

ProblemRanks::ProblemRanks(const Result& result) : result_{result} {
  using enum SymptomKind;
  for (const SymptomKind kind : {failed, uncertain, skipped, reordered, duplicated})
    for (const auto& [client, count] : amounts_by_client(result, kind)) outcomes_[outcome_key(kind, client)] = count;
}

// The records of the problem that are still missing, repeated or out of order in the end. A failed record that was
// sent again and stored is not among them. Only the output of a pipeline counts, and none of its intermediate steps.
std::int64_t ProblemRanks::harmful_records(const Problem& problem) {
  if (problem.metric == "duplicated" && find_figures(result_.effects, problem.client) != nullptr) return 0;
  const auto outcome = outcomes_.find(outcome_key(problem.kind, problem.client));
  if (outcome == outcomes_.end() || problem.metric == "overcounted" || problem.metric == "undercounted")
    return problem.total;
  std::int64_t in_flight = problem.unexplained;
  for (const ProblemPart& part : problem.parts) in_flight += part.findings.empty() ? part.amount : 0;
  if (problem.metric != "indeterminate") in_flight = 0;
  std::int64_t aborted = 0;  // the abort of their transaction would have discarded them anyway
  for (const ProblemPart& part : problem.parts)
    if (!part.findings.empty() && result_.findings[part.findings[0]].explanation.find(StepKind::aborted) != nullptr)
      aborted += part.amount;
  const std::int64_t count = std::min(problem.total - in_flight - aborted, outcome->second);
  if (problem.metric == "not_taken") outcome->second -= count;
  return count;
}

std::int64_t ProblemRanks::measured(const ProblemFigure& figure, const Problem& problem) {
  const std::int64_t rank = figure.kind->rank;
  if (problem.of_start_up && problem.metric != "deleted_before_start") return 0;  // a warm start does not prevent that
  if (is_time(problem.kind)) return ProblemRank::kMinor + problem.total / 1'000'000 * rank / 1000;
  const std::int64_t count = harmful_records(problem);
  if (count <= 0) return ProblemRank::kRepaired + share_of_rank(ProblemRank::kRepaired, problem.total, figure.records);
  return rank +
         (rank >= ProblemRank::kMissing ? count : share_of_rank(ProblemRank::kAllRecords, count, figure.records));
}

std::int64_t ProblemRanks::unmeasured(const Problem& problem) const {
  using enum SymptomKind;
  constexpr std::int64_t kRankOfSecond = ProblemRank::kSecond;
  const auto share = [&](std::int64_t rank) { return share_of_rank(rank, problem.total, result_.total["sent"]); };
  if (problem.of_start_up) return 0;
  if (problem.statement.find("fatal") != nullptr) return ProblemRank::kMissing;  // the application stops
  switch (problem.kind) {
    case diverged:
      return ProblemRank::kDiverged + problem.total;
    case lost:
      return ProblemRank::kLost + problem.total;
    case skipped:
      return ProblemRank::kMissing + problem.total;
    case reordered:  // Kafka does not guarantee the order of a producer's records across partitions
      return result_.findings[problem.parts[0].findings[0]].type() == FindingType::producer_order
                 ? 5 * kRankOfSecond + share(kRankOfSecond)
                 : 30 * kRankOfSecond + share(ProblemRank::kAllRecords);
    case lag:  // half of the time in which the records were sent, and less than any unread record
      return ProblemRank::kMinor + std::min(share(result_.simulated / 2ms), 19 * kRankOfSecond);
    case controller:
    case reassignment:  // if clients wait meanwhile, that is a problem of its own
      return ProblemRank::kMinor + problem.total / 10'000'000;
    case removed:  // cleanup is normal operation
      return 1;
    case retained:
      return 2;
    default:
      return ProblemRank::kMinor +
             (is_time(problem.kind) ? problem.total / 2'000'000 : std::min(problem.total, ProblemRank::kRepaired / 2));
  }
}

}  // namespace kafkasim::sim
