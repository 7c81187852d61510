// Selects the rows of the standard table that the summary of `run` prints without --all.
#pragma once

#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {

/// Whether this run needs the row, which is one of measurements_of(result). The summary prints a row for all its
/// variants and clients if one of them needs it, and adds a row to each section that would have none. A lesson
/// needs fewer figures that are no harm, because it has chosen its own ones.
bool is_summary_row(const Measurement& row, const Result& result, bool is_lesson);

}  // namespace kafkasim::sim
