// The search of `review --boundary`: for which values of one key do all goals hold?
//
// A probe of a value runs only a few rows: those that have failed, or have had the longest recovery, in a whole review.
// The values at the ends of a range that holds get a whole review, and so do their failing neighbours. If such a review
// finds a failure that the probe has missed, its row joins the probes, and the search goes on.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/advice/review/review.hpp"

namespace kafkasim::sim {

struct BoundaryQuestion {
  KeyPath path;
  std::vector<std::string> values;  // as YAML, in ascending order
  std::vector<double> numbers;      // one for each value
  /// The position of the first value that the user has asked for. The lower ones are searched only if that one fails.
  std::size_t first_wanted = 0;
  /// The values count things, such as members. One more can be worse, because the partitions divide unevenly.
  bool counts_things = false;
};

struct TriedValue {
  Review review;           // it has one design
  bool is_probed = false;  // the rows of a probe have run
  bool is_whole = false;   // all rows have run

  bool fails() const { return review.verdict() == RowVerdict::failed; }
};

/// Consecutive tried values with the same outcome, as positions in BoundaryQuestion::values.
struct BoundaryRange {
  std::size_t first = 0, last = 0;
  bool fails = false;
};

struct ReviewBoundary {
  BoundaryQuestion question;
  std::map<std::size_t, TriedValue> tried{};  // by position
  std::vector<std::string> probed_faults{};   // the names of the rows of a probe, without the row `none`
  std::optional<RunStopped> stop{};           // set if the host has stopped the search

  std::vector<BoundaryRange> ranges() const;
  /// The position of the failing value that stands for a failing range: the neighbour of a range that holds, if any.
  std::size_t shown_failure(const BoundaryRange& failing) const;
  /// The position of the value that holds next to the first failing range. If nothing fails, it is the lowest value, or
  /// the highest load. There is none if all values fail.
  std::optional<std::size_t> answer() const;
  /// The ends of the ranges that hold and the shown failures, each as one design. The answer decides the verdict.
  /// `tried` must not be empty.
  Review as_review() const;
};

/// `original` has one design. Throws OutputError if a value makes the design invalid. The listener gets only the first
/// whole review.
ReviewBoundary find_boundary(const Review& original, BoundaryQuestion question, const ReviewChoice& choice,
                             const JudgeHost& host, const ReviewListener& listener = {});

}  // namespace kafkasim::sim
