// A run of which only figures are wanted: what a change did.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/commands/whatif/complaint.hpp"
#include "sim/commands/whatif/trial_bound.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

class LagMeter;
class Simulation;
struct TrialPlan;

struct TriedRun {
  Result result;
  std::int64_t left = 0;    // of the harm that is asked about
  bool unfinished = false;  // it reached its bound, so it proves nothing; `result` is empty
};
TriedRun try_run(std::shared_ptr<const Scenario> scenario, const Complaint& complaint, const TrialBound& bound = {});
/// The same of a run that is under way; `lag` has watched it so far.
TriedRun finish_run(Simulation& simulation, LagMeter& lag, const Complaint& complaint, const TrialBound& bound);
/// The harm is gone, or the expectation holds. `had`: how much of it there was before.
bool is_over(const Complaint& complaint, std::int64_t had, const TriedRun& after);

/// The variant that a plan is about, with one setting more ("": none); nothing when the scenario does not take it.
std::optional<Scenario> planned(const TrialPlan& plan, const std::string& set, std::uint64_t seed);

}  // namespace kafkasim::sim
