// The table of a review: each design runs under each of its faults with several seeds, and each run is judged by the
// goals.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/advice/review/baseline.hpp"

namespace kafkasim::sim {

struct RunId {
  std::size_t fault = 0;  // in Design::faults
  std::uint64_t seed = 1;

  bool has_fault() const { return fault != kRowWithoutFault; }
  friend auto operator<=>(const RunId&, const RunId&) = default;
};

/// The first and the last seed.
using SeedRange = std::pair<std::uint64_t, std::uint64_t>;

enum class RowVerdict : std::uint8_t { pending, not_applicable, passed, not_tested, failed };

/// One design under one fault.
struct ReviewRow {
  std::string not_applicable{};     // the reason
  std::vector<ReviewedRun> runs{};  // one for each seed

  RowVerdict verdict() const;
  /// The first reason of a run, or the topics that no run has affected, or "".
  std::string untested() const;
  /// What decides the verdict although the design leaves it open, or "".
  std::string assumption() const;
  /// It is null if none was run.
  const ReviewedRun* worst_run() const;
};

struct DesignReview {
  Design design;
  std::vector<ReviewRow> rows{};                               // one for each of design.faults
  std::map<RunId, ReviewedRun> runs{};                         // all that were wanted so far
  std::map<std::uint64_t, std::vector<Baseline>> baselines{};  // of each cycle, by its number from 0

  /// Makes the rows from the runs with these seeds. A row that lacks one of them is pending.
  void fill_rows(SeedRange seeds);
  /// The verdict on a goal under each fault.
  GoalRow goal_row(std::size_t goal) const;
  /// Whether no row can check the goal. That of the expectations needs none but the scenario's own run.
  bool is_unchecked(std::size_t goal) const;
  /// A failed row decides, then a pending one, and then a row or a goal that is not tested.
  RowVerdict verdict() const;
};

struct Review {
  ReviewSource source;
  std::vector<DesignReview> designs{};
  /// The user has not written this design. If it cannot run, its rows are not tested, and nothing is thrown.
  bool is_trial = false;

  /// As DesignReview::verdict(), for all designs.
  RowVerdict verdict() const;
};

}  // namespace kafkasim::sim
