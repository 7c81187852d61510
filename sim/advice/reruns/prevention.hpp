// Decides whether a rerun has prevented a symptom. Runs vary by chance, so each comparison has a margin.
// In all functions, "before" refers to the run without the change, and "after" to the rerun with the change.
//
// Five tests grade an improvement. They are listed from the weakest to the strictest, with the outcome that each one
// decides. remedy.hpp describes the outcomes.
// 1. is_a_gain(): the amount falls by more than noise. This separates DoesNotSuffice from HasNoEffect.
// 2. is_clearly_less(): the amount falls by a large part. This gives Reduces.
// 3. is_reduced_enough(): little or nothing remains. If a longer run fails this test, the outcome can become Postpones.
// 4. meets_symptom_limit(): the rerun finishes and passes test 3, or the failed expectation passes. This gives no
//    outcome to a change. In a rerun without a fault, it decides whether the symptom needs that fault.
// 5. is_prevented(): test 4 passes, and not merely because a group reads nothing. Prevents requires this test.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/advice/reruns/what_if_run.hpp"
#include "sim/advice/symptoms/consumer_wait.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"

namespace kafkasim::sim {

/// The amount has fallen by at least 5 %.
bool is_a_gain(std::int64_t before, std::int64_t after);
/// A delay, such as an outage or a lag, has fallen by more than a fifth, or another amount by more than half.
bool is_clearly_less(const Symptom& symptom, std::int64_t before, std::int64_t after);
/// No lost record, reordered record or error may remain, but 5 % of the duplicates may. A latency or a lag must fall
/// below a quarter of `amount_before`, and another delay below half.
bool is_reduced_enough(const Symptom& symptom, std::int64_t amount_before, std::int64_t remaining);
/// Whether the rerun has finished, and the symptom is reduced enough in it. For a committed lag, a smaller fall
/// suffices if the group keeps up. If the symptom is a failed expectation, that expectation must pass instead.
bool meets_symptom_limit(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after);
/// Whether meets_symptom_limit() is true and reads_nothing() is false.
bool is_prevented(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after);

// The functions below detect that a change makes something worse, or only appears to help.

/// The amount has grown by more than a quarter.
bool is_noticeably_more(std::int64_t before, std::int64_t after);
/// Whether the symptom is a delay of a group that receives no records in the rerun. Such a group shows no waits, but
/// that is no improvement.
bool reads_nothing(const Symptom& symptom, const Result& after);
/// Whether the symptom is the longest wait of its client. It is false for a count of rebalances and for a percentile.
bool is_longest_wait(const Symptom& symptom, const Result& before);
/// The wait of a group that the change has lengthened. Returns nothing unless the symptom is a longest wait.
std::optional<GroupWait> lengthened_wait(const Symptom& symptom, const Result& before, const Result& after);
/// Detects that the problem continues in another form, which the symptom's metric does not count. For example, the
/// symptom is 100 failed records, and the metric counts those that the producer has sent. With the change the metric
/// is 0, but send() blocks, and 100 records are never sent. Returns the number of records that have the symptom's kind
/// of problem in any form, or nothing if the change has really reduced that number.
std::optional<SymptomAmount> other_form_of(const Symptom& symptom, const Result& before, const Result& after);
/// Whether the rerun has a lengthened wait, another form of the symptom, or a cost as serious as the symptom.
bool keeps_a_problem(const Symptom& symptom, const Result& before, const Result& after);

}  // namespace kafkasim::sim
