// The table of a review as a picture, with one column for each design.
#pragma once

#include "sim/advice/review/review_table.hpp"
#include "sim/present/plot/layout.hpp"

namespace kafkasim::sim {

/// It has only the first designs if there are too many for one picture.
Slide review_chart(Review review);

/// Throws OutputError if the review has too many designs for one picture.
void require_room_for_designs(const Review& review);

}  // namespace kafkasim::sim
