// Describes how a run fails, and decides whether another run fails the same way.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "sim/common/util/output_error.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// A failed expectation, or a violated invariant of the simulator.
struct Failure {
  /// The side of its bound on which a number lies. It is `unknown` for other values, and if the bound is a metric.
  enum class Side : std::uint8_t { unknown, too_high, too_low };

  std::string invariant{};    // its place and text; if it is not empty, the other members are unused
  std::string expectation{};  // as the run reports it
  std::string value{};        // the measured value, as the run reports it
  std::optional<std::int64_t> number{};
  Side side = Side::unknown;
  std::optional<SymptomKind> symptom{};  // of the finding that explains the failure; none if no finding does
  Cause cause = Cause::unknown;          // of that finding
  int line = 0;                          // of the expectation in its file
};

/// The failure of `result.expectations[index]`. The result must have its findings.
Failure failure_of(const Result& result, std::size_t index);

/// The error for an `--of` that does not name exactly one expectation of the run.
struct UnknownExpectation : OutputError {
  using OutputError::OutputError;
};

/// The index of the failed expectation that `wanted` names: its number from 1, its text, or a unique part of its text.
/// An empty `wanted` selects the failed expectation that `why` explains. Returns nothing if the expectation passes, or
/// if all pass. Throws UnknownExpectation.
std::optional<std::size_t> select_expectation(const Result& result, const std::string& wanted);

/// Whether `candidate` has the same expectation or invariant as `original`, the same symptom and the same cause.
bool has_same_cause(const Failure& original, const Failure& candidate);

/// Whether `candidate` has the same cause as `original`, and a value that can stand for the original one.
///
/// A smaller scenario can also fail because it does too little work. `needs_faults` says that both runs pass without
/// their faults, which rules this out. Otherwise a value that is too low must not fall further.
bool is_same_failure(const Failure& original, const Failure& candidate, bool needs_faults);

}  // namespace kafkasim::sim
