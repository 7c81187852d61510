// The table of a review as a picture, with one column for each design.
#pragma once

#include "sim/advice/review/review_table.hpp"
#include "sim/present/plot/layout.hpp"

namespace kafkasim::sim {

/// Throws OutputError if the review has too many designs for one picture.
Slide review_chart(const Review& review);

/// The same check before the review has run.
void require_room_for_designs(const Review& review);

}  // namespace kafkasim::sim
