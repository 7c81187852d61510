// Draws a picture of the records as text: a row of boxes for each replica, with the offsets that matter below them.
#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "sim/record/replay/record_picture.hpp"

namespace kafkasim::sim {

/// With `terms`, the picture uses only those terms of the glossary, and leaves out what it cannot name. A log that is
/// wider than `columns` shows the records around its end and its marked offsets.
std::string record_boxes(const RecordPicture& picture, std::size_t columns,
                         const std::set<std::string>* terms = nullptr);

}  // namespace kafkasim::sim
