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
#include "sim/advice/review/scale/design_scale.hpp"

namespace kafkasim::sim {

struct RunId {
  std::size_t fault = 0;  // in Design::faults
  std::uint64_t seed = 1;

  bool has_fault() const { return fault != kRowWithoutFault; }
  friend auto operator<=>(const RunId&, const RunId&) = default;
};

/// The first and the last seed, both included.
using SeedRange = std::pair<std::uint64_t, std::uint64_t>;

enum class RowVerdict : std::uint8_t {
  pending,         // a run is missing or unfinished
  not_applicable,  // the design cannot have the fault
  passed,
  not_tested,  // no goal fails, but the runs have not tested all that they should
  failed,
};

/// One design under one fault.
struct ReviewRow {
  std::string not_applicable{};     // the reason, if the design cannot have the fault
  std::vector<ReviewedRun> runs{};  // one for each seed

  RowVerdict verdict() const;
  /// Why the row is not fully tested: the first reason that a run gives, or else the topics that no run has affected.
  /// It is empty if the row is fully tested.
  std::string untested() const;
  /// Sentences about what the verdict depends on although the design does not specify it. It may be empty.
  std::string assumption() const;
  /// Returns null if no run was simulated.
  const ReviewedRun* worst_run() const;
};

/// The seeds form cycles of Design::cycle_length seeds, and the key is the cycle's number. With cycles of 3 seeds, the
/// key 0 has the seeds 1 to 3, and the key 1 has the seeds 4 to 6.
using BaselineCycles = std::map<std::uint64_t, std::vector<Baseline>>;

struct DesignReview {
  Design design;
  std::vector<ReviewRow> rows{};        // one for each of design.faults
  std::map<RunId, ReviewedRun> runs{};  // all runs that were requested so far
  DesignScale scale{};
  /// The runs without a fault. A run with a fault needs those of its own scale.
  std::map<ScaleModel, BaselineCycles> baselines{};
  /// The heading of the design's column, such as the name of its file. If it is empty, the variant has the name.
  std::string heading{};

  /// Makes the rows from the runs with these seeds. A row that lacks the run of a seed is pending.
  void fill_rows(SeedRange seeds);
  /// The verdict on a goal under each fault.
  GoalRow goal_row(std::size_t goal) const;
  /// Whether no row can check the goal. It is false for the goal that has the scenario's own expectations.
  bool is_unchecked(std::size_t goal) const;
  /// The first of these that applies: `failed` if a row fails, `pending` if a row is pending, `not_tested` if a row is
  /// not tested or a goal is unchecked, and `passed`.
  RowVerdict verdict() const;
};

struct Review {
  ReviewSource source;
  std::vector<DesignReview> designs{};
  /// The search for a fix has proposed the design. If the design cannot run, its rows are not tested, and nothing is
  /// thrown.
  bool is_trial = false;
  /// The design whose verdict is that of the review, such as the new one of two files.
  std::optional<std::size_t> deciding_design{};

  /// Without a deciding design, it combines the verdicts of the designs in the same order as DesignReview::verdict().
  RowVerdict verdict() const;
};

}  // namespace kafkasim::sim
