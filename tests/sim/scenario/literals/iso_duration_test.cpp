// Durations in Java's ISO 8601 format, which auto.offset.reset accepts.
#include "sim/scenario/literals/iso_duration.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("ISO 8601 durations are parsed, and written in Java's short form", "[scenario]") {
  struct Case {
    std::string text;
    std::optional<Duration> span;
    std::string written;
  };
  const auto row = GENERATE(
      Case{"PT10S", 10s, "PT10S"}, Case{"pt1h30m", 90min, "PT1H30M"}, Case{"P7D", 168h, "PT168H"},
      Case{"P1DT1S", 24h + 1s, "PT24H1S"}, Case{"PT0.25S", 250ms, "PT0.25S"}, Case{"PT0S", 0s, "PT0S"},
      Case{"P", std::nullopt, ""}, Case{"PT", std::nullopt, ""}, Case{"P1DT", std::nullopt, ""},
      Case{"10s", std::nullopt, ""}, Case{"PT1S1M", std::nullopt, ""}, Case{"PT-1S", std::nullopt, ""},
      Case{"P1H", std::nullopt, ""}, Case{"PT99999999999999999999S", std::nullopt, ""}, Case{"", std::nullopt, ""});
  CAPTURE(row.text);
  const std::optional<Duration> span = read_iso_duration(row.text);
  CHECK(span == row.span);
  if (span) CHECK(iso_duration(*span) == row.written);
}

}  // namespace kafkasim::sim
