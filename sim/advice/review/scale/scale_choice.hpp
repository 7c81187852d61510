// Chooses the scale model of a design. The choice depends only on the design, and has these steps:
//   1. A design runs at full size if that takes only seconds, or if it has a key that no model can represent.
//   2. The control, a short run at full size without a fault, shows how many records each partition and member gets.
//   3. The factor is the highest one that leaves them enough records, and that the values of the design allow.
//   4. The model repeats the control. The factor is halved until both agree.
//   5. A row gets a lower factor, or the full size, if its timeline or its goals need that.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/advice/review/design/design.hpp"
#include "sim/advice/review/scale/design_scale.hpp"

namespace kafkasim::sim {

/// `wanted` is the highest factor, if the user has given one. The design need not be large then.
DesignScale choose_scale(const ReviewSource& source, const Design& design, std::optional<std::int64_t> wanted,
                         const JudgeHost& host);

/// The scale of a design that the search for a fix has derived from one with the model `original`. It needs no run,
/// because a change keeps the load.
DesignScale scale_of_changed_design(const Design& design, const ScaleModel& original);

}  // namespace kafkasim::sim
