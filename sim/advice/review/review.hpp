// A review: each design runs under each of its faults with several seeds, and each run is judged by the goals.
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
  std::vector<ReviewRow> rows{};  // one for each of design.faults
  std::map<RunId, ReviewedRun> runs{};                         // all that were wanted so far
  std::map<std::uint64_t, std::vector<Baseline>> baselines{};  // of each cycle, by its number from 0

  /// Makes the rows from the runs with these seeds. A row that lacks one of them is pending.
  void fill_rows(SeedRange seeds);
  /// The verdict on a goal under each fault.
  GoalRow goal_row(std::size_t goal) const;
  /// Whether no row can check the goal. The last goal needs no row, because the scenario's own run is one.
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

struct ReviewChoice {
  std::optional<SeedRange> seeds{};  // the default is 1 to Design::seeds
  std::string fault{};  // run only this row and the one without a fault; empty means all
};

/// Reads the designs, whose rows are all pending. Returns nothing if `diagnostics` gets an error. Throws OutputError if
/// the scenario has no traffic.
std::optional<Review> prepare_review(ReviewSource source, Diagnostics& diagnostics);

/// Loads each own fault without a run. Throws OutputError for an invalid one.
void check_own_faults(const Review& review);

struct WantedRun {
  Review* review = nullptr;
  std::size_t design = 0;
  RunId id;
};
/// Adds the missing ones to DesignReview::runs, side by side. It first runs the baselines that they need.
void run_wanted(const std::vector<WantedRun>& wanted, const JudgeHost& host);

/// The scenario of a run that was run.
Scenario scenario_of_run(const WantedRun& run);

/// Runs the rows. If the host throws, the review keeps the finished ones. Throws OutputError for an unknown fault, and
/// for an own fault or goal that is invalid.
void run_review(Review& review, const ReviewChoice& choice, const JudgeHost& host);

/// One run of a row, for the commands that take `--fault`.
struct ChosenFault {
  std::string set;  // see fault_sets.hpp; it must follow the other sets
  std::uint64_t seed = 1;
};
/// Without a seed, it runs the row and chooses its worst run. Throws OutputError if no design can have the fault.
ChosenFault choose_fault_run(Review review, const std::string& fault, std::optional<std::uint64_t> seed,
                             const JudgeHost& host);

}  // namespace kafkasim::sim
