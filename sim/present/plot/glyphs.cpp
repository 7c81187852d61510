#include "sim/present/plot/glyphs.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <optional>

#include "sim/common/util/subprocess.hpp"
#include "sim/common/util/utf8.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kDefaultRanges =
    "20-7e a0-17f 384-38a 38c 38e-3a1 3a3-3ce 400-45f 2010-2015 2018-2022 2026 20ac";
constexpr std::string_view kBox = "\xe2\x96\xaf";  // U+25AF

// Returns the ranges of each installed font. The text is empty without fc-list.
std::string installed_ranges() {
  int ends[2] = {-1, -1};
  if (::pipe(ends) != 0) return "";
  for (const int end : ends) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  // Colour fonts and bitmap fonts are excluded, because gnuplot does not scale their glyphs.
  auto lister = Subprocess::start({"fc-list", ":scalable=true:color=false", "--format", "%{charset}\\n"},
                                  {.error = "/dev/null", .output = ends[1]});
  ::close(ends[1]);
  std::string lists;
  char buffer[1 << 14];
  while (const ssize_t size = ::read(ends[0], buffer, sizeof buffer)) {
    if (size < 0 && errno != EINTR) break;
    if (size > 0) lists.append(buffer, size);
  }
  ::close(ends[0]);
  if (lister) lister->wait();
  return lists;
}

bool is_ascii_text(std::string_view text) {
  for (const char c : text)
    if (static_cast<unsigned char>(c) >= 0x80) return false;
  return true;
}

// Parses a range such as "20-7e" or "a0". Returns nothing if the text is not hexadecimal.
std::optional<Glyphs::Range> read_range(std::string_view text) {
  std::uint32_t first = 0, last = 0;
  const char* const end = text.data() + text.size();
  const auto low = std::from_chars(text.data(), end, first, 16);
  if (low.ec != std::errc{}) return std::nullopt;
  last = first;
  if (low.ptr != end && *low.ptr == '-' && std::from_chars(low.ptr + 1, end, last, 16).ec != std::errc{})
    return std::nullopt;
  return Glyphs::Range{first, last};
}

}  // namespace

Glyphs Glyphs::installed() {
  Glyphs found = listed(installed_ranges());
  return found.ranges_.empty() ? listed(kDefaultRanges) : found;
}

Glyphs Glyphs::listed(std::string_view lists) {
  std::vector<Range> ranges;
  while (!lists.empty()) {
    const std::size_t end = std::min(lists.find_first_of(" \n"), lists.size());
    if (const auto range = read_range(lists.substr(0, end))) ranges.push_back(*range);
    lists.remove_prefix(std::min(end + 1, lists.size()));
  }
  std::ranges::sort(ranges);
  Glyphs glyphs;
  for (const Range& range : ranges) {
    if (!glyphs.ranges_.empty() && range.first <= glyphs.ranges_.back().second + 1)
      glyphs.ranges_.back().second = std::max(glyphs.ranges_.back().second, range.second);
    else
      glyphs.ranges_.push_back(range);
  }
  return glyphs;
}

bool Glyphs::has(char32_t character) const {
  const auto after = std::ranges::upper_bound(ranges_, character, {}, &Range::first);
  return after != ranges_.begin() && character <= std::prev(after)->second;
}

std::string Glyphs::drawable(std::string_view text) const {
  if (is_ascii_text(text)) return std::string{text};
  std::string drawn;
  drawn.reserve(text.size());
  while (!text.empty()) {
    const Utf8Character next = first_character(text);
    const std::size_t bytes = std::max<std::size_t>(next.bytes, 1);
    // A variation selector only modifies the previous character, so it gets no box.
    const bool is_selector = next.code >= 0xFE00 && next.code <= 0xFE0F;
    if (next.bytes > 0 && (next.code < 0x80 || has(next.code)))
      drawn += text.substr(0, bytes);
    else if (!is_selector)
      drawn += kBox;
    text.remove_prefix(bytes);
  }
  return drawn;
}

}  // namespace kafkasim::sim
