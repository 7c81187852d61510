// Computes Problem::rank.
#pragma once

#include <map>
#include <string>

#include "sim/analysis/problems/problem_kinds.hpp"
#include "sim/record/result/problem.hpp"

namespace kafkasim::sim {

class ProblemRanks {
 public:
  explicit ProblemRanks(const Result& result);

  /// The problem must have its parts. The calls follow the order of problem_figures().
  std::int64_t measured(const ProblemFigure& figure, const Problem& problem);
  std::int64_t unmeasured(const Problem& problem) const;

 private:
  std::int64_t harmful_records(const Problem& problem);

  const Result& result_;
  std::map<std::string, std::int64_t> outcomes_;  // amount() by kind and client
};

}  // namespace kafkasim::sim
