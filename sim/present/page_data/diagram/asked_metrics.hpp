// Determines what a scenario asks about, from the metrics in its `show` and `ask`.
#pragma once

#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {
struct Problem;
struct Result;
struct ShownValue;
}  // namespace kafkasim::sim

namespace kafkasim::sim::page {

/// The value of a line of `show` as the report prints it. A list has no brackets.
std::string shown_text(const ShownValue& shown);

class AskedMetrics {
 public:
  explicit AskedMetrics(const Result& result);

  /// Whether one of the metrics measures the problem.
  bool concern(const Problem& problem) const;
  /// The values of `show`, or else the rows of the summary's table that `ask` is about. It omits the total of `stated`,
  /// which can be null.
  std::vector<Message> figures(const Problem* stated) const;

 private:
  const Result& result_;
  bool asked_[kFigureCount]{};  // by Figure
};

}  // namespace kafkasim::sim::page
