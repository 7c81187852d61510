#include "sim/present/plot/axis.hpp"

#include "sim/present/plot/marks.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {
namespace {

std::string labels(const Axis& axis) {
  std::string text;
  for (const Tick& tick : axis.ticks) text += (text.empty() ? "" : " | ") + tick.label;
  return text;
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

TEST_CASE("the labels of 500 marks do not overlap", "[plot]") {
  std::vector<Mark> marks;
  for (int i = 0; i < 500; ++i) marks.push_back({i * 1.0, i + 0.5, i % 2 == 0, "broker 1 crashes"});
  const MarkLabels placed = place_labels(marks, 500, 80, 5);
  CHECK(placed.rows == 5);
  CHECK(placed.labels.size() >= 15);
  CHECK(placed.labels.size() + placed.unlabelled == marks.size());
  const double length = text_width("broker 1 crashes");
  for (std::size_t i = 0; i < placed.labels.size(); ++i)
    for (std::size_t j = 0; j < i; ++j) {
      const auto begin = [&](const MarkLabel& label) { return label.at * 80 - (label.left ? length : 0); };
      const bool apart = placed.labels[i].row != placed.labels[j].row ||
                         std::abs(begin(placed.labels[i]) - begin(placed.labels[j])) >= length;
      CHECK(apart);
    }
}

TEST_CASE("a label of several lines takes as many rows", "[plot]") {
  const MarkLabels placed = place_labels({{10, 20, true, "one\ntwo\n"}, {11, 20, true, "three"}}, 100, 80, 5);
  REQUIRE(placed.labels.size() == 2);
  CHECK(placed.labels[0].text == "one\ntwo");
  CHECK(placed.labels[0].row == placed.labels[1].row + 2);
  CHECK(placed.rows == 3);
}

}  // namespace kafkasim::sim
