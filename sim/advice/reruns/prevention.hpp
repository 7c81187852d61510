// Decides whether a rerun has prevented a symptom. Runs vary by chance, so each comparison has a margin.
// In all functions, "before" refers to the run without the change, and "after" to the rerun with the change.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/advice/reruns/what_if_run.hpp"
#include "sim/advice/symptoms/consumer_wait.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"

namespace kafkasim::sim {

/// The amount has grown by more than a quarter.
bool is_noticeably_more(std::int64_t before, std::int64_t after);
/// The amount has fallen by at least 5 %.
bool is_a_gain(std::int64_t before, std::int64_t after);
/// A wait has fallen by more than a fifth, or a count by more than half.
bool is_clearly_less(const Symptom& symptom, std::int64_t before, std::int64_t after);
/// Whether so little of the symptom remains that it counts as prevented. No lost record, reordered record or error may
/// remain, but 5 % of the duplicates may. A latency or a lag must fall below a quarter, and another wait below half.
bool is_reduced_enough(const Symptom& symptom, std::int64_t amount_before, std::int64_t remaining);

/// Whether the symptom is reduced enough in the rerun. If the symptom is a failed expectation, that must pass instead.
bool is_prevented(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after);
/// Whether the symptom is a delay of a group that receives no records in the rerun. Such a group shows no waits, but
/// that is no improvement.
bool reads_nothing(const Symptom& symptom, const Result& after);
/// Whether the symptom is prevented, and not merely because its group reads nothing.
bool is_gone(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after);

/// Whether the symptom is the longest wait of its client. It is false for a count of rebalances and for a percentile.
bool is_longest_wait(const Symptom& symptom, const Result& before);
/// The wait of a group that the change has lengthened. Returns nothing unless the symptom is a longest wait.
std::optional<GroupWait> lengthened_wait(const Symptom& symptom, const Result& before, const Result& after);
/// The number of records that still have the symptom's kind of problem, in a form that the symptom's metric does not
/// count. Returns nothing if the change has really reduced the problem.
std::optional<SymptomAmount> other_form_of(const Symptom& symptom, const Result& before, const Result& after);
/// Whether the rerun has a lengthened wait, another form of the symptom, or a cost as serious as the symptom.
bool keeps_a_problem(const Symptom& symptom, const Result& before, const Result& after);

}  // namespace kafkasim::sim
