// Places the events of lanes in rows, and draws them.
#pragma once

#include "sim/present/plot/lanes.hpp"

namespace kafkasim::sim {

inline constexpr std::size_t kMaxSeparateLabels = 8;  // in a lane with more events, a series shares one label

/// Places the events that lie on the axis.
std::vector<PlacedEvent> place_on_axis(EventLane lane, const Axis& x, double width);
std::size_t rows_used(const std::vector<PlacedEvent>& placed);
/// Whether an event has no label, and shares none with its series.
bool lacks_a_label(const EventLane& lane, const Axis& x, double width);
/// Each column has the same lanes. `priority` lists their indices. The first of them is drawn even if it is too high.
std::vector<Panel> strips_of(const std::vector<std::vector<EventLane>>& lanes, const std::vector<std::size_t>& priority,
                             const Axis& x, double width, double max_height);

}  // namespace kafkasim::sim
