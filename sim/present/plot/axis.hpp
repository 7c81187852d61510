// Axes as people read them: round numbers, with their unit.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

struct Tick {
  double at = 0;
  std::string label;
};

struct Axis {
  double low = 0, high = 1;
  bool logarithmic = false;
  std::vector<Tick> ticks;
};

/// "250 us", "100 s", "20 min", "3 h", "7 d": in the largest unit of which `step`, the distance of ticks, is a
/// multiple.
std::string time_label(double seconds, double step);

/// From 0 to `last` seconds.
Axis time_axis(double last);
/// Times in seconds, all above 0, from `low` to `high`: by powers of ten, with 2 and 5 between where these are few.
Axis latency_axis(double low, double high);
/// From 0 to a little above `high`.
Axis count_axis(double high);
/// From 0 to a little above `high` seconds.
Axis duration_axis(double high);

/// Width of a text in ems, as DejaVu Sans is cut.
double text_width(std::string_view text);
/// Cut to that many ems, with "..." where something is missing.
std::string fitted(std::string_view text, double ems);
/// The same, with "..." in the middle: names often differ at their end.
std::string shortened(std::string_view name, double ems);

}  // namespace kafkasim::sim
