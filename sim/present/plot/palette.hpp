// The colours of all pictures. Each colour has one meaning, which docs/plots.md lists.
#pragma once

#include <array>
#include <cstddef>

namespace kafkasim::sim {

/// The numbers of the colours in plots/style.gp.
struct Palette {
  static constexpr int blue = 1, vermilion = 2, green = 3, purple = 4, orange = 5, sky = 6, black = 7, yellow = 8,
                       grey = 9, pale_vermilion = 10, pale_grey = 11, pale_blue = 12, brown = 13, indigo = 14,
                       olive = 15, wine = 16, light_red = 17, light_indigo = 18, pale_indigo = 19, dark_grey = 20,
                       white = 21, teal = 22, beige = 23;
};

struct Hue {
  static constexpr int lost = Palette::vermilion, failed = Palette::black, repeated = Palette::dark_grey;
  static constexpr int in_producer = Palette::orange, in_log = Palette::sky, not_delivered = Palette::grey;
  static constexpr int latency = Palette::indigo, recovery = Palette::green, start_up = Palette::beige;
};

/// These colours only tell clients, members, brokers or variants apart.
inline constexpr std::array kNameColours{Palette::blue,  Palette::purple, Palette::brown,
                                         Palette::teal, Palette::olive,  Palette::wine};

/// Returns the colour of the i-th name, counted from 0.
inline int palette_colour(std::size_t i) { return kNameColours[i % kNameColours.size()]; }

}  // namespace kafkasim::sim
