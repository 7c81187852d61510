// A design can harm records without any fault, for example with a retry topic that reorders them. These are its usual
// harms. The row of a fault shows only what the fault adds to them.
#pragma once

#include "sim/advice/review/reviewed_run.hpp"

namespace kafkasim::sim {

/// The acknowledged records of `run`, divided by those of `usual`.
double acked_record_ratio(const ReviewedRun& run, const ReviewedRun& usual);

/// `usual` is a run without the fault, and `run` has `record_ratio` times as many records. A harm of both runs stays in
/// `run` only if it is clearly larger there, and the usual amount is then subtracted. A condition on records that both
/// runs fail stays a failure of `run` only if the fault has added to one of its metrics.
void remove_usual_harms(const ReviewedRun& usual, double record_ratio, ReviewedRun& run);

/// Removes the alerts that fire without the fault too.
void remove_usual_alerts(const ReviewedRun& usual, ReviewedRun& run);

}  // namespace kafkasim::sim
