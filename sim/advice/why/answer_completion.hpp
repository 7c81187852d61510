// Adds to an answer the parts that need further runs, and tells the listener about each part.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/advice/why/early_confirmation.hpp"
#include "sim/advice/why/record_history.hpp"
#include "sim/advice/why/why.hpp"

namespace kafkasim::sim {

/// The runs that a question has finished or started before its reruns.
struct RunsBeforeReruns {
  const std::vector<Result>& results;               // the first run of each variant
  std::size_t explained_variant = 0;                // an index into `results` and WhyQuestion::variants
  RecordHistory* record_history = nullptr;          // null if the answer shows no record
  EarlyConfirmation* early_confirmation = nullptr;  // may have begun a rerun already; can be null
};

/// The number of threads that the question may use.
std::size_t threads_for_question(const WhyQuestion& question);

/// The plan for the reruns of `scenario`, without a budget. `listener` must outlive the plan.
WhatIfPlan plan_for_question(const WhyQuestion& question, const Scenario& scenario, WhyListener& listener);

/// Adds the history of the record and the results of the reruns to an answer from explain().
void complete_answer(const WhyQuestion& question, const RunsBeforeReruns& runs, WhyListener& listener, Answer& answer);

}  // namespace kafkasim::sim
