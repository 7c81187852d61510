// The property `table`: the printed sections Measurements and Result agree.
#pragma once

#include "tests/chaos/explanations.hpp"

namespace kafkasim::sim {
struct Result;
}

namespace kafkasim::chaos {

/// Reads the summary of the run at 80 columns.
void check_printed_table(const sim::Result& result, ExplanationCheck& check);

}  // namespace kafkasim::chaos
