// Decides whether a rerun has prevented a symptom. Runs vary by chance, so each comparison has a margin.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/advice/reruns/what_if_run.hpp"
#include "sim/advice/symptoms/consumer_wait.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"

namespace kafkasim::sim {

/// The amount has grown by more than a quarter.
bool is_noticeably_more(std::int64_t before, std::int64_t after);
/// It has fallen by at least 5 %.
bool is_a_gain(std::int64_t before, std::int64_t after);
/// A wait has fallen by more than a fifth, or a count by more than half.
bool is_clearly_less(const Symptom& symptom, std::int64_t before, std::int64_t after);
/// Lost or reordered records must be gone completely. 5 % of duplicates may remain. A wait must fall below half, and
/// a latency or a lag below a quarter.
bool is_reduced_enough(const Symptom& symptom, std::int64_t amount_before, std::int64_t remaining);

/// Whether the symptom is reduced enough in this run, or its expectation passes.
bool is_prevented(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after);
/// A group that receives no records shows no waits, but that is no improvement.
bool reads_nothing(const Symptom& symptom, const Result& after);
/// The symptom is prevented, and the group still reads.
bool is_gone(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after);

/// Whether the symptom is the longest wait of its client. A count of rebalances is none, and neither is a percentile.
bool is_longest_wait(const Symptom& symptom, const Result& before);
/// For such a symptom: the wait of a group that the change has lengthened.
std::optional<GroupWait> lengthened_wait(const Symptom& symptom, const Result& before, const Result& after);
/// The records that have the same kind of problem in another way, which the symptom's metric does not count.
std::optional<SymptomAmount> other_form_of(const Symptom& symptom, const Result& before, const Result& after);
/// Whether the rerun has one of these two, or a cost that outweighs the symptom.
bool keeps_a_problem(const Symptom& symptom, const Result& before, const Result& after);

}  // namespace kafkasim::sim
