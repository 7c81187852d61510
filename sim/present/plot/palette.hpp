// The colours of all pictures. Each colour has one meaning, which docs/reference/pictures.md lists.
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
  static constexpr int light_green = 24, khaki = 25, dark_orange = 26, magenta = 27, palest_grey = 28, dark_blue = 29;
  static constexpr int pale_orange = 30, mid_grey = 31, rust = 32, dark_olive = 33, pink = 34, mid_indigo = 35,
                       dark_teal = 36, palest_red = 37, dark_red = 38;
};

struct Hue {
  static constexpr int lost = Palette::vermilion, failed = Palette::black, repeated = Palette::dark_grey;
  static constexpr int in_producer = Palette::orange, in_log = Palette::sky, not_delivered = Palette::grey;
  static constexpr int latency = Palette::indigo, recovery = Palette::green, start_up = Palette::beige;
  static constexpr int reordered = Palette::magenta, neutral = Palette::blue, at_risk = Palette::khaki;
  static constexpr int pause = Palette::dark_blue, consumed = Palette::palest_grey, owner_busy = Palette::pale_blue;
  static constexpr int left_out = Palette::palest_grey;
  // The states of a partition. Black text is legible on all of them.
  static constexpr int in_sync = Palette::light_green, under_replicated = Palette::yellow;
  static constexpr int below_min_isr = Palette::khaki, write_outage = in_producer;
  static constexpr int unavailable = Palette::dark_orange;
};

/// These colours only tell clients, members, brokers or variants apart.
inline constexpr std::array kNameColours{Palette::blue, Palette::purple, Palette::brown,
                                         Palette::teal, Palette::olive,  Palette::wine};

/// Returns the colour of the i-th name, counted from 0.
inline int palette_colour(std::size_t i) { return kNameColours[i % kNameColours.size()]; }

/// Returns the colour of a text that names a line, an area or a band of this colour. It is dark enough to read.
inline int ink_of(int colour) {
  switch (colour) {
    case Palette::sky:
      return Palette::blue;
    case Palette::purple:
      return Palette::pink;
    case Palette::teal:
      return Palette::dark_teal;
    case Palette::light_indigo:
      return Palette::mid_indigo;
    case Palette::orange:
    case Palette::pale_orange:
      return Palette::brown;
    case Palette::olive:
    case Palette::khaki:
      return Palette::dark_olive;
    case Palette::light_red:
    case Palette::pale_vermilion:
    case Palette::palest_red:
      return Palette::dark_red;
    case Palette::grey:
    case Palette::mid_grey:
    case Palette::palest_grey:
    case Palette::beige:
      return Palette::dark_grey;
    default:
      return colour;
  }
}

/// Returns the colour of text on a box.
inline int text_colour_on(int background) {
  for (const int dark : {Palette::blue, Palette::vermilion, Palette::green, Palette::black, Palette::brown,
                         Palette::indigo, Palette::wine, Palette::dark_grey, Palette::magenta, Palette::dark_blue})
    if (background == dark) return Palette::white;
  return Palette::black;
}

}  // namespace kafkasim::sim
