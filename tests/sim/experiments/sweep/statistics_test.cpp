// The intervals against published tables, and the values of axes.
#include "sim/experiments/sweep/statistics.hpp"

#include <cmath>

#include "sim/common/util/strings.hpp"
#include "sim/experiments/sweep/axis.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("Student's quantiles match the table", "[sweep]") {
  const std::pair<std::size_t, double> table[] = {{1, 12.706205},  {2, 4.302653},   {3, 3.182446},   {4, 2.776445},
                                                  {9, 2.262157},   {29, 2.045230},  {100, 1.983972}, {199, 1.971957},
                                                  {200, 1.971896}, {1000, 1.962339}};
  for (const auto& [degrees, quantile] : table) {
    INFO(degrees);
    CHECK(std::abs(student_quantile(degrees) - quantile) < 2e-6);
  }
}

TEST_CASE("binomial intervals match the table, and are one-sided at the ends", "[sweep]") {
  const struct {
    std::size_t events, trials;
    double low, high;
  } table[] = {{0, 30, 0, 0.0950},      {30, 30, 0.9050, 1},     {0, 1, 0, 0.95},
               {1, 10, 0.0025, 0.4450}, {5, 10, 0.1871, 0.8129}, {500, 1000, 0.4685, 0.5315}};
  for (const auto& row : table) {
    INFO(row.events << " of " << row.trials);
    const ConfidenceInterval interval = binomial_interval(row.events, row.trials);
    CHECK(std::abs(interval.low - row.low) < 1e-4);
    CHECK(std::abs(interval.high - row.high) < 1e-4);
  }
}

TEST_CASE("a sample has an interval only if its values differ", "[sweep]") {
  const SampleSummary sample = summarize_sample({4, 1, 2, 9});
  CHECK(sample.mean == 4);
  CHECK(sample.median == 2);  // the lower one of the two in the middle
  CHECK(std::abs(sample.interval.value().high - 9.6632) < 1e-3);
  CHECK_FALSE(summarize_sample({7}).interval);
  CHECK_FALSE(summarize_sample({0.1, 0.1, 0.1}).interval);
}

TEST_CASE("lists and ranges give the values, the kind and the numbers of an axis", "[sweep]") {
  const struct {
    std::string path, written, values, kind;
    double last;
  } table[] = {{"a", "1..4", "1 2 3 4", "number", 4},
               {"a.linger.ms", "0, 1..8 x2", "0 1 2 4 8", "duration", 8},
               {"a", "2s..3.2s step 500ms", "2s 2.5s 3s", "duration", 3000},
               {"a", "0..1s step 500ms", "0s 0.5s 1s", "duration", 1000},
               {"a", "0.1..0.3 step 0.1", "0.1 0.2 0.3", "number", 0.3},
               {"a", "1000/s..5000/s x2", "1000/s 2000/s 4000/s", "rate", 4000},
               {"a", "1..4 x1.5", "1 2 3", "number", 3},
               {"a", "512B,1KiB", "512B 1KiB", "size", 1024},
               {"a", "1%..2% step 1%", "1% 2%", "share", 2},
               {"a", "1Gbit/s", "1Gbit/s", "bandwidth", 125e6},
               {"a.acks", "0,1", "0 1", "name", 0},
               {"a", "1ms,uniform(1ms,2ms)", "1ms uniform(1ms,2ms)", "name", 0}};
  for (const auto& row : table) {
    INFO(row.written);
    Diagnostics diagnostics;
    Node node;
    node.kind = Node::Kind::text;
    node.text = row.written;
    const SweepAxis axis = read_axis(row.path, node, {}, diagnostics);
    REQUIRE_FALSE(diagnostics.has_errors());
    std::vector<std::string> values;
    for (const SweepValue& value : axis.values) values.push_back(value.text);
    CHECK(joined(values, " ") == row.values);
    CHECK(axis.kind == row.kind);
    CHECK(axis.values.back().number.value_or(0) == row.last);
  }
}

}  // namespace kafkasim::sim
