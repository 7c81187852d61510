// Determines which symptom a failed expectation measures.
#pragma once

#include <cstddef>

#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

/// `expectation` is an index into Result::expectations.
Symptom expectation_symptom(const Result& result, std::size_t expectation);

/// Whether the expectation's metric has the argument `key`, as out_of_order(billing, key) has.
bool selects_keys(const ExpectationResult& expected);

}  // namespace kafkasim::sim
