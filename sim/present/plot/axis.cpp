#include "sim/present/plot/axis.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <utility>

#include <fmt/format.h>

#include "sim/common/text/number_format.hpp"

namespace kafkasim::sim {
namespace {

constexpr double kMaxTicks = 10;

// Returns the smallest step of 1, 2 or 5 times a power of ten that is at least `minimum`.
double round_step(double minimum) {
  const double unit = std::pow(10.0, std::floor(std::log10(minimum)));
  for (const double factor : {1.0, 2.0, 5.0})
    if (unit * factor >= minimum * 0.999999) return unit * factor;
  return unit * 10;
}

// Above one second, the steps are round numbers of seconds, minutes, hours or days.
double time_step(double minimum) {
  if (minimum <= 1) return round_step(minimum);
  for (const double step : {2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 14400, 21600, 43200, 86400})
    if (step >= minimum) return step;
  return round_step(minimum / 86400) * 86400;
}

template <class Label>
std::vector<Tick> evenly_spaced_ticks(double step, double high, Label label) {
  std::vector<Tick> ticks;
  for (int i = 0; i * step <= high * 1.000001; ++i) ticks.push_back({i * step, label(i * step)});
  return ticks;
}

// The ticks of an axis share the largest unit of its end, up to seconds, and have decimals if the step needs them.
std::string tick_label(double at, double step, double high) {
  const auto [unit, name] = high >= 1      ? std::pair{1.0, "s"}
                            : high >= 1e-3 ? std::pair{1e-3, "ms"}
                                           : std::pair{1e-6, "us"};
  if (step >= unit * 0.999999 || at == 0) return time_label(at, step);
  const int decimals = static_cast<int>(std::ceil(-std::log10(step / unit) - 1e-6));
  return fmt::format("{:.{}f} {}", at / unit, decimals, name);
}

std::vector<Tick> time_ticks(double high) {
  const double step = time_step(high / kMaxTicks);
  return evenly_spaced_ticks(step, high, [step, high](double at) { return tick_label(at, step, high); });
}

// Advance widths of ' ' to '~' in hundredths of an em.
constexpr std::array<std::uint8_t, 95> kWidths = {
    32, 40, 46, 84, 64, 95, 78, 27, 39,  39, 50, 84, 32, 36, 32, 34, 64, 64, 64, 64, 64, 64, 64, 64,
    64, 64, 34, 34, 84, 84, 84, 53, 100, 68, 69, 70, 77, 63, 58, 77, 75, 29, 29, 66, 56, 86, 75, 79,
    60, 79, 69, 63, 61, 73, 68, 99, 69,  61, 69, 39, 34, 39, 84, 50, 50, 61, 63, 55, 63, 62, 35, 63,
    63, 28, 28, 58, 28, 97, 63, 61, 63,  63, 41, 52, 39, 63, 59, 82, 59, 59, 52, 64, 34, 64, 84};

// Returns the width of the character whose UTF-8 encoding starts with this byte, or 0 for a continuation byte.
double byte_width(char c) {
  const auto byte = static_cast<unsigned char>(c);
  if (byte < 0x20 || byte == 0x7f) return 0.6;
  if (byte < 0x80) return kWidths[byte - 0x20] / 100.0;
  if (byte < 0xc0) return 0;
  return byte < 0xe0 ? 0.65 : 1;  // Latin, Greek, Cyrillic, Hebrew, Arabic; then ideographs
}

}  // namespace

std::string time_label(double seconds, double step) {
  struct TimeUnit {
    double seconds;
    const char* name;
  };
  constexpr std::array units = {TimeUnit{86400, "d"}, TimeUnit{3600, "h"},  TimeUnit{60, "min"},
                                TimeUnit{1, "s"},     TimeUnit{1e-3, "ms"}, TimeUnit{1e-6, "us"}};
  if (seconds == 0) return "0";
  const auto fits = [&](const TimeUnit& unit) {
    const double count = step / unit.seconds;
    return count >= 0.999999 && std::abs(count - std::round(count)) < 1e-6 * count;
  };
  const auto unit = std::find_if(units.begin(), units.end() - 1, fits);
  return grouped(std::llround(seconds / unit->seconds)) + " " + unit->name;
}

std::string short_seconds(double seconds) {
  constexpr double kLongest = 9e9;  // an edited file may have a value that no Duration can hold
  return short_duration(Duration{std::llround(std::clamp(seconds, 0.0, kLongest) * 1e9)});
}

Axis time_axis(double last) {
  Axis axis{0, last, false, {}};
  axis.ticks = time_ticks(last);
  return axis;
}

Axis time_axis(double first, double last) {
  if (first == 0) return time_axis(last);
  Axis axis{first, last, false, {}};
  const double step = time_step((last - first) / kMaxTicks), start = std::ceil(first / step - 1e-6);
  for (int i = 0; (start + i) * step <= last + step * 1e-6; ++i)
    axis.ticks.push_back({(start + i) * step, tick_label((start + i) * step, step, last)});
  return axis;
}

Axis duration_axis(double high) {
  Axis axis{0, std::max(high, 1e-6) * 1.12, false, {}};
  axis.ticks = time_ticks(axis.high);
  return axis;
}

Axis count_axis(double high) {
  Axis axis{0, std::max(high, 1.0) * 1.05, false, {}};
  const double step = std::max(1.0, round_step(axis.high / 6));
  axis.ticks = evenly_spaced_ticks(step, axis.high, [](double at) { return grouped(std::llround(at)); });
  return axis;
}

Axis latency_axis(double low, double high) {
  // The nearest 1, 2 or 5 times a power of ten on either side.
  const auto below = [](double value) {
    const double unit = std::pow(10.0, std::floor(std::log10(value)));
    return unit * (value >= unit * 5 ? 5 : value >= unit * 2 ? 2 : 1);
  };
  Axis axis{below(low), round_step(high * 1.05), true, {}};
  if (axis.high < axis.low * 9.99) axis.high = axis.low * 10;
  const bool fine = axis.high / axis.low < 600;
  for (double unit = std::pow(10.0, std::floor(std::log10(axis.low * 1.000001))); unit <= axis.high * 1.000001;
       unit *= 10)
    for (const double factor : {1.0, 2.0, 5.0})
      if (const double at = unit * factor;
          (fine || factor == 1.0) && at >= axis.low * 0.999999 && at <= axis.high * 1.000001)
        axis.ticks.push_back({at, time_label(at, std::min(at, 1.0))});
  return axis;
}

double text_width(std::string_view text) {
  double width = 0;
  for (const char c : text) width += byte_width(c);
  return width;
}

std::string elide_middle(std::string_view name, double ems) {
  if (text_width(name) <= ems) return std::string{name};
  const double half = (ems - text_width("...")) / 2;
  std::size_t head = 0, tail = name.size();
  for (double width = byte_width(name[0]); width <= half && head + 1 < name.size(); width += byte_width(name[head]))
    ++head;
  for (double width = byte_width(name[tail - 1]); width <= half && tail > head + 1; width += byte_width(name[tail - 1]))
    --tail;
  while (tail < name.size() && (static_cast<unsigned char>(name[tail]) & 0xc0) == 0x80) ++tail;
  return std::string{name.substr(0, head)} + "..." + std::string{name.substr(tail)};
}

std::string elide_end(std::string_view text, double ems) {
  if (text_width(text) <= ems) return std::string{text};
  double width = text_width("...");
  std::size_t end = 0;
  while (end < text.size() && width + byte_width(text[end]) <= ems) width += byte_width(text[end++]);
  while (end > 0 && end < text.size() && (static_cast<unsigned char>(text[end]) & 0xc0) == 0x80) --end;
  std::string head{text.substr(0, end)};
  while (!head.empty() && head.back() == ' ') head.pop_back();
  return head + "...";
}

std::vector<std::string> wrapped_items(const std::vector<std::string>& items, double width) {
  constexpr std::size_t kMaxLines = 6;
  std::vector<std::string> lines;
  const auto add = [&](const std::string& text) {
    if (!lines.empty() && (text_width(lines.back() + " " + text) <= width || lines.size() == kMaxLines))
      lines.back() += " " + text;
    else
      lines.push_back(text);
  };
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (items[i].empty()) continue;
    std::string item = items[i] + (i + 1 < items.size() && !items[i + 1].empty() ? ";" : "");
    while (text_width(item) > width) {
      std::size_t blank = 0;  // the last one that ends a phrase within the width
      for (const std::string_view space : {" (", ", ", "; ", " after"})
        if (const std::size_t at = item.rfind(space, elide_end(item, width).size() - 2); at != std::string::npos)
          blank = std::max(blank, at + space.find(' '));
      if (blank == 0 || text_width(item.substr(0, blank)) < width * 0.7)
        blank = item.rfind(' ', elide_end(item, width).size() - 2);
      if (blank == 0 || blank == std::string::npos) break;
      // A figure stays with its label.
      if (const std::size_t end = item.rfind("; ", blank); end != std::string::npos) blank = end + 1;
      // A number stays with its unit.
      if (const std::size_t before = item.rfind(' ', blank - 1);
          item[blank - 1] >= '0' && item[blank - 1] <= '9' &&
          std::min(item.find_first_of(" ,;)", blank + 1), item.size()) - blank <= 4 && before != std::string::npos &&
          before > 0)
        blank = before;
      add(item.substr(0, blank));
      item.erase(0, blank + 1);
    }
    add(item);
  }
  return lines;
}

}  // namespace kafkasim::sim
