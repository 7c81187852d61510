// The kinds of problem that a figure measures.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/record/result/finding_type.hpp"
#include "sim/record/result/symptom_kind.hpp"

namespace kafkasim::sim {

/// Ranks are milliseconds of an outage that is about as bad. Missing records are worse than any wait.
struct ProblemRank {
  static constexpr std::int64_t kSecond = 1000, kMissing = 1'000'000'000'000, kLost = 2 * kMissing;
  static constexpr std::int64_t kAllRecords = 100 * kSecond;  // a count adds its share of this to the rank of its kind
  static constexpr std::int64_t kDiverged = 3 * kMissing;
  static constexpr std::int64_t kRepaired =
      kSecond / 4;                           // records without lasting harm, such as a failure before a resend
  static constexpr std::int64_t kMinor = 3;  // only log cleanup and the effects of a start-up rank lower
};

struct ProblemKind {
  std::string_view metric;  // its statement is the message "problem.METRIC"
  SymptomKind kind;
  /// The types of its findings. Without any, it has all other findings of `kind`.
  std::array<FindingType, 5> findings;
  std::int64_t rank;  // of one record; for a time, the rank of each second
};

std::span<const ProblemKind> problem_kinds();

/// The value of a kind for one client.
struct ProblemFigure {
  const ProblemKind* kind;
  std::string client;
  Message subject;           // such as "producer checkout"
  std::int64_t total = 0;    // it may be 0
  std::int64_t records = 0;  // the client's records, of which `total` counts some
  Message qualifier{};       // such as "after start-up"
};

/// The figures of all clients. Those of one client follow each other, in the order in which they claim findings.
std::vector<ProblemFigure> problem_figures(const Result& result);

}  // namespace kafkasim::sim
