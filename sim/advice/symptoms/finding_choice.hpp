// Selects the finding of a run that explains a symptom.
#pragma once

#include <cstdint>

#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

/// The finding that explains most of a symptom.
struct Selection {
  const Finding* finding = nullptr;  // points into Result::findings; null if there is none
  std::int64_t share = 0;            // the affected records that have the finding's cause
  std::int64_t total_affected = 0;   // the affected records with any cause
};

/// Selects the finding for a symptom. A finding is one occurrence of a problem, with the cause that the analysis found.
Selection select(const Result& result, const Symptom& symptom);

/// Selects the main finding of the largest part of an entry of Result::problems.
Selection largest_part(const Result& result, const Problem& problem);

/// The amount that the headline states for the symptom in this run: a count, or a time in nanoseconds.
std::int64_t amount(const Result& result, const Symptom& symptom);

/// Whether the finding that explains the symptom belongs to the start-up of a group.
bool is_start_up_effect(const Result& result, const Symptom& symptom);

/// Whether the analysis has made this finding only for the metric of the symptom's expectation. Finding::only_for
/// names that metric.
bool is_made_for(const Finding& finding, const Symptom& symptom);

}  // namespace kafkasim::sim
