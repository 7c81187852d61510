#include "sim/present/terminal/progress.hpp"

#include <sstream>

#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("the remaining time is shown once it can be estimated", "[cli]") {
  CHECK(time_left(1s, 0.001).empty());
  CHECK(time_left(5s, 1).empty());
  CHECK(time_left(10s, 0.5) == ", about 10 s left");
  CHECK(time_left(10s, 0.99) == ", about 1 s left");
  CHECK(time_left(10s, 0.2) == ", about 40 s left");
  CHECK(time_left(100s, 0.1) == ", about 15 min left");
}

TEST_CASE("progress is not shown when the output is not a terminal", "[cli]") {
  std::ostringstream out, err;
  const Terminal pipe{out, err};
  Progress progress{pipe};
  progress.show_runs(1, 2, 0);
  progress.clear();
  CHECK(err.str().empty());
}

}  // namespace kafkasim::sim
