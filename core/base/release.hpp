// A release of Apache Kafka, such as 2.8.2.
#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "core/base/fields.hpp"

namespace kafkasim {

/// The first three numbers of a release. Releases compare by these numbers: `release < Release{2, 1}`.
/// The fourth number of the releases before 1.0 is not kept, so 0.11.0.3 is `Release{0, 11, 0}`.
struct Release {
  std::uint8_t major_number = 0;
  std::uint8_t minor_number = 0;
  std::uint8_t patch_number = 0;

  friend constexpr auto operator<=>(const Release&, const Release&) = default;
  FIELDS(major_number, minor_number, patch_number)
};

/// The release that a scenario simulates if it names none.
inline constexpr Release kDefaultRelease{4, 3, 0};
inline constexpr Release kNewestRelease{4, 4, 0};

/// The release without its patch number, such as 3.9 for 3.9.1.
constexpr Release series_of(Release release) { return {release.major_number, release.minor_number, 0}; }

/// A series as one number, for notes that hold only integers. series_with_number() is the inverse.
constexpr std::int64_t series_number(Release release) { return release.major_number * 256 + release.minor_number; }
constexpr Release series_with_number(std::int64_t number) {
  return {static_cast<std::uint8_t>(number / 256), static_cast<std::uint8_t>(number % 256), 0};
}

/// "2.1" for 2.1.0, and "2.0.1" for a bug-fix release. 0.10.0 keeps its three numbers, because "0.10" means 0.10.2.
std::string release_name(Release release);

}  // namespace kafkasim
