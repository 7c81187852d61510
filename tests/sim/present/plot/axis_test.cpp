#include "sim/present/plot/axis.hpp"

#include "sim/common/util/strings.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {
namespace {

std::string labels(const Axis& axis) {
  std::vector<std::string> texts;
  for (const Tick& tick : axis.ticks) texts.push_back(tick.label);
  return joined(texts, " | ");
}

}  // namespace

TEST_CASE("axes have round numbers with units", "[plot]") {
  CHECK(labels(time_axis(31.2)) == "0 | 5 s | 10 s | 15 s | 20 s | 25 s | 30 s");
  CHECK(labels(time_axis(1.5)) == "0 | 0.2 s | 0.4 s | 0.6 s | 0.8 s | 1.0 s | 1.2 s | 1.4 s");
  CHECK(labels(time_axis(0.05)) == "0 | 5 ms | 10 ms | 15 ms | 20 ms | 25 ms | 30 ms | 35 ms | 40 ms | 45 ms | 50 ms");
  CHECK(labels(time_axis(600)) == "0 | 1 min | 2 min | 3 min | 4 min | 5 min | 6 min | 7 min | 8 min | 9 min | 10 min");
  CHECK(labels(time_axis(86400)) == "0 | 4 h | 8 h | 12 h | 16 h | 20 h | 24 h");
  CHECK(labels(latency_axis(0.002, 98)) == "10 ms | 100 ms | 1 s | 10 s | 100 s");
  CHECK(labels(latency_axis(0.0041, 0.05)) == "2 ms | 5 ms | 10 ms | 20 ms | 50 ms | 100 ms");
  CHECK(labels(count_axis(22797)) == "0 | 5,000 | 10,000 | 15,000 | 20,000");
  CHECK(labels(count_axis(0)) == "0 | 1");
}

TEST_CASE("texts are measured and shortened by characters, not bytes", "[plot]") {
  CHECK(text_width("il") < text_width("mw"));
  CHECK(elide_end("short", 10) == "short");
  CHECK(elide_end("a rather long heading", 8) == "a rather long...");
  CHECK(elide_end("漢字漢字漢字", 4) == "漢字漢...");
}

}  // namespace kafkasim::sim
