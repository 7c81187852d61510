// Tests the proposals of one search, each at most once, and keeps the results that are worth reporting.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "sim/advice/reruns/confirmation.hpp"

namespace kafkasim::sim {

/// Gets the results of the changes that were just tested.
using RemedyListener = std::function<void(const std::vector<Remedy>&)>;

/// The results that a phase of the search reports. Only `weaker` tests the changes that weaken a guarantee.
enum class Reported : std::uint8_t {
  all,
  weaker,  // all, and it tests no other change
  gains,   // all but those that make something worse, because nothing in the run suggests these changes
  fixes    // those that help with most seeds
};

/// A change that weakens a guarantee is no fix, because it helps whatever the cause is.
bool is_fix(const Remedy& remedy);

class RemedyTests {
 public:
  RemedyTests(Reruns& reruns, const Finding& finding, const RemedyListener& listener)
      : reruns_{reruns}, finding_{finding}, listener_{listener} {}

  /// Tests as many as the budget allows, those that correct the design first. A number that helps in part then gets its
  /// next usual value.
  void test(const std::vector<Proposal>& proposals, Reported reported);

  const std::vector<Remedy>& tried() const { return tried_; }
  const std::vector<Remedy>& reported() const { return reported_; }

 private:
  void test_batch(const std::vector<Proposal>& proposals, Reported reported);
  bool was_tried(const Proposal& proposal) const;

  Reruns& reruns_;
  const Finding& finding_;
  const RemedyListener& listener_;
  AffectedSeeds seeds_;
  std::vector<Remedy> tried_, reported_;
};

}  // namespace kafkasim::sim
