// Tests the proposals of one search, each at most once, and keeps the results that are worth reporting. A proposal
// is an untested change of the scenario, and a remedy is a proposal with the outcome of its reruns.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "sim/advice/reruns/confirmation.hpp"

namespace kafkasim::sim {

/// Gets the results of the changes that were just tested.
using RemedyListener = std::function<void(const std::vector<Remedy>&)>;

/// Which proposals a phase of the search tests, and which results it reports. A proposal weakens a guarantee if it
/// gives up durability or order, for example. Only `test_weaker_guarantees` tests such proposals.
enum class RemedyTestMode : std::uint8_t {
  report_all,
  /// Reports the conclusive results that make nothing worse, whether or not they help.
  report_harmless,
  /// Reports the fixes, unless most other seeds keep the symptom. Also reports the changes that help only if the fault
  /// hits certain machines.
  report_fixes,
  /// Tests only the proposals that weaken a guarantee, and reports all results.
  test_weaker_guarantees
};

/// A fix removes the symptom. A change that weakens a guarantee is no fix, because it helps whatever the cause is.
bool is_fix(const Remedy& remedy);

class RemedyTests {
 public:
  RemedyTests(Reruns& reruns, const Finding& finding, const RemedyListener& listener)
      : reruns_{reruns}, finding_{finding}, listener_{listener} {}

  /// Tests as many proposals as the budget allows, in the order of their priority. If the new value of a numeric
  /// setting only reduces the symptom, the next value in the same direction is tested too.
  void test(const std::vector<Proposal>& proposals, RemedyTestMode mode);

  const std::vector<Remedy>& tried() const { return tried_; }
  const std::vector<Remedy>& reported() const { return reported_; }

 private:
  void test_batch_and_next_values(const std::vector<Proposal>& batch, RemedyTestMode mode);
  /// Returns all results, including those that the mode does not report.
  std::vector<Remedy> run_and_report(const std::vector<Proposal>& proposals, RemedyTestMode mode);
  std::vector<Proposal> next_values(const std::vector<Remedy>& results) const;
  /// If the budget does not allow so many reruns, this call also sets SearchBudget::has_cut_search.
  bool can_afford(std::size_t rerun_count) const;
  bool was_tried(const Proposal& proposal) const;

  Reruns& reruns_;
  const Finding& finding_;
  const RemedyListener& listener_;
  AffectedSeeds seeds_;  // the other seeds that show the symptom; all tests of the search share them
  std::vector<Remedy> tried_, reported_;
};

}  // namespace kafkasim::sim
