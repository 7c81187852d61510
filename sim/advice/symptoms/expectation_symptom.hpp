// Determines which symptom a failed expectation measures.
#pragma once

#include <cstddef>

#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

/// The symptom behind a failed expectation. `expectation` is an index into Result::expectations. If its metric measures
/// no known problem, the symptom is marked as `unrelated`.
Symptom expectation_symptom(const Result& result, std::size_t expectation);

/// Whether the expectation's metric has the argument `key`, as out_of_order(billing, key) has.
bool selects_keys(const ExpectationResult& expected);

}  // namespace kafkasim::sim
