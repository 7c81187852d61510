// The first alert of each row of a review.
#pragma once

#include <cstddef>
#include <string>

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

struct AlertCell {
  std::string name{};       // of the alert; "no alert" if one is missing, and "-" if none was needed
  std::string delay{};      // such as "after 21 s"
  bool is_missing = false;  // see ReviewedRun::lacks_alert()

  std::string text() const { return delay.empty() ? name : name + " " + delay; }
};

/// The worst case of the row's runs: a missing alert, or else the latest first alert. The row without a fault has the
/// names of all alerts that fire in it.
AlertCell alert_cell(const DesignReview& review, std::size_t fault);

}  // namespace kafkasim::sim
