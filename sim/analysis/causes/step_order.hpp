// Completes the steps of a finding after all rules have run.
#pragma once

#include "sim/record/facts/facts.hpp"
#include "sim/record/result/finding.hpp"

namespace kafkasim::sim {

/// Chooses the steps of the brief reason, gives each fault the effect that another step proves, and sorts the steps:
///
/// - Premises come first, and outcomes last.
/// - The other steps are in the order of time.
/// - A step without a time follows the steps that its rule has cited before it, and the fault that has led to it.
void complete_steps(const Facts& facts, Finding& finding);

}  // namespace kafkasim::sim
