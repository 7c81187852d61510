// The data of the pictures of a sweep, and `plot` on a sweep directory.
#include "sim/experiments/sweepplot/sweep_pictures.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "sim/common/util/files.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim {
namespace {

namespace fs = std::filesystem;
using Texts = std::vector<std::string>;

const fs::path kReleasedSweeps = KAFKASIM_SOURCE_DIR "/tests/released/sweep-1";

// The mean of cell i is i + 1 ms, with an interval of 0.5 ms to both sides.
SweepEstimates made_estimates(const std::vector<SweepAxis>& axes) {
  SweepEstimates estimates;
  estimates.sweep.axes = axes;
  estimates.sweep.last_seed = 5;
  estimates.sweep.metrics = {{"p99", "latency(p, p99)", "ms"}, {kThroughputMetric, "", "records/s"}};
  for (const SweepMetric& metric : estimates.sweep.metrics) {
    SweepQuantity& quantity = estimates.means.emplace_back(SweepQuantity{metric});
    for (std::size_t cell = 0; cell < estimates.sweep.cells(); ++cell) {
      const auto mean = static_cast<double>(cell + 1);
      quantity.cells.push_back(CellEstimate{mean, ConfidenceInterval{mean - 0.5, mean + 0.5}});
    }
    estimates.differences.push_back({metric, true});
  }
  return estimates;
}

Texts picture_names(const SweepEstimates& estimates) {
  Texts names;
  for (const SweepChart& chart : pictures_of(estimates).charts) names.push_back(chart.name);
  return names;
}

std::vector<Curve> curves_of_kind(const SweepChart& chart, int kind) {
  std::vector<Curve> curves = chart.chart.panels.at(0).curves;
  std::erase_if(curves, [&](const Curve& curve) { return curve.kind != kind; });
  return curves;
}

}  // namespace

TEST_CASE("the axes of a sweep select its pictures", "[sweep-pictures]") {
  const SweepAxis linger = make_axis("linger", {"0", "5", "20"}), rate = make_axis("rate", {"10/s", "20/s"});
  const SweepAxis named = make_axis("variant", {"a", "b", "c"}), single = make_axis("size", {"1"});
  const std::pair<std::vector<SweepAxis>, Texts> cases[] = {
      {{}, {"p99"}},
      {{linger, single}, {"p99"}},
      {{named, linger}, {"p99", "p99-heat-map"}},
      {{rate}, {"p99-over-throughput", "p99"}},
      {{named, linger, linger}, {"p99", "p99-2", "p99-heat-map"}},  // nine lines need two slides
  };
  for (const auto& [axes, names] : cases) CHECK(picture_names(made_estimates(axes)) == names);
}

TEST_CASE("latency over throughput follows the offered rate and marks saturation", "[sweep-pictures]") {
  SweepEstimates estimates = made_estimates({make_axis("rate", {"30/s", "10/s", "20/s"})});
  CHECK(pictures_of(estimates).charts.at(0).chart.legend.empty());
  estimates.means[0].cells[0]->saturated = true;
  const SweepChart chart = pictures_of(estimates).charts.at(0);
  CHECK(chart.chart.y.logarithmic);
  const Curve line = curves_of_kind(chart, SweepStroke::line).at(0);
  std::vector<double> throughputs;
  for (const Curve::Point& point : line.points) throughputs.push_back(point.x);
  CHECK(throughputs == std::vector<double>{2, 3, 1});
  CHECK(curves_of_kind(chart, SweepStroke::point).size() == 2);
  CHECK(curves_of_kind(chart, SweepStroke::hollow).at(0).points.at(0).x == 1);
  CHECK(chart.chart.legend.at(0).kind == SweepStroke::hollow_key);
}

TEST_CASE("a point stays visible under an equal point of another line", "[sweep-pictures]") {
  SweepEstimates estimates = made_estimates({make_axis("variant", {"a", "b"}), make_axis("n", {"1", "2", "3"})});
  estimates.means[0].cells[3] = estimates.means[0].cells[0];
  const SweepChart chart = pictures_of(estimates).charts.at(0);
  CHECK(curves_of_kind(chart, SweepStroke::large_point).size() == 1);
  CHECK(curves_of_kind(chart, SweepStroke::point).size() == 5);
}

TEST_CASE("an invalid cell is a gap in a curve and hatched in a heat map", "[sweep-pictures]") {
  SweepEstimates estimates = made_estimates({make_axis("variant", {"a", "b"}), make_axis("n", {"1", "2", "3"})});
  estimates.sweep.invalid_cells[1] = "reason";
  estimates.means[0].cells[1].reset();
  const std::vector<SweepChart> charts = pictures_of(estimates).charts;
  CHECK(curves_of_kind(charts.at(0), SweepStroke::line).size() == 3);
  CHECK(charts[0].chart.panels[0].bars.size() == 2);  // the two isolated points
  REQUIRE(charts[0].chart.panels[0].areas.size() == 1);
  CHECK(charts[0].chart.panels[0].areas[0].corners.front().y == 4.5);
  CHECK(charts[0].chart.panels[0].areas[0].corners.back().y == 3.5);
  const SweepChart& map = charts.at(1);
  for (const HeatTile& tile : map.tiles) CHECK(tile.invalid == (tile.row == 0 && tile.column == 1));
  Texts numbers;
  for (const TextLabel& label : map.chart.panels[0].labels) numbers.push_back(label.text);
  CHECK(numbers == Texts{"1 ms", "3 ms", "4 ms", "5 ms", "6 ms"});
}

TEST_CASE("a heat map shades only differences that exceed the noise", "[sweep-pictures]") {
  const auto darkest = [](double low, double high, double margin) {
    SweepEstimates estimates = made_estimates({make_axis("variant", {"a", "b"}), make_axis("n", {"1", "2", "3"})});
    for (auto& cell : estimates.means[0].cells)
      cell = CellEstimate{low, ConfidenceInterval{low - margin, low + margin}};
    estimates.means[0].cells[0] = CellEstimate{high, ConfidenceInterval{high - margin, high + margin}};
    return pictures_of(estimates).charts.at(1).tiles.at(0).shade;
  };
  CHECK(darkest(6.85, 6.86, 0.001) == 0);
  CHECK(darkest(10, 15, 4) == 0);
  CHECK(darkest(10, 16, 2) == 0.5);
  CHECK(darkest(10, 15, 0.1) == 1);
  CHECK(darkest(0, 5, 4) == 1);
}

TEST_CASE("a sweep suggests a warm start only if that leaves the start-up out", "[sweep-pictures]") {
  const auto suggests = [](const std::string& group) {
    const testing::Scratch scratch;
    const std::string file = scratch.write(
        "name: s\nduration: 15s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 20/s } }\n"
        "consumers: { g: { topics: [t], config: { auto.offset.reset: earliest }" +
        group);
    const testing::CliResult result = testing::run_cli({"sweep", file, "--seeds", "2"});
    REQUIRE(result.code == exit_code::holds);
    return result.out.contains("start: warm");
  };
  CHECK(suggests(" } }\n"));
  CHECK(!suggests(" } }\nstart: warm\n"));
  CHECK(!suggests(", start: 2s } }\n"));
}

TEST_CASE("named axes start with the paired differences", "[sweep-pictures]") {
  SweepEstimates estimates = made_estimates({make_axis("variant", {"a", "b"})});
  estimates.sweep.baseline[0] = 0;
  estimates.differences[0].cells = {std::nullopt, CellEstimate{-3, ConfidenceInterval{-4, -2}}};
  const SweepChart chart = pictures_of(estimates).charts.at(0);
  CHECK(chart.name == "p99-difference");
  CHECK(chart.chart.x.low < -4);
  CHECK(chart.chart.x.high > 0);
  CHECK(curves_of_kind(chart, SweepStroke::zero).at(0).points.at(0).x == 0);
  CHECK(curves_of_kind(chart, SweepStroke::line).at(0).points.at(1).x == -2);
}

TEST_CASE("the released sweep directories have pictures", "[sweep-pictures]") {
  CHECK(picture_names(read_estimates(kReleasedSweeps / "grid")).at(0) == "run-failed-heat-map");
  const SweepEstimates search = read_estimates(kReleasedSweeps / "boundary");
  CHECK(picture_names(search) == Texts{"boundary"});
  CHECK(search.means.at(0).cells.front()->mean == 0);
  CHECK(search.means.at(0).cells.back()->mean == 100);
}

TEST_CASE("plot refuses an incomplete sweep", "[sweep-pictures]") {
  for (const char* name : {"grid", "boundary"}) {
    const testing::Scratch scratch;
    const fs::path directory = scratch.path("sweep");
    fs::copy(kReleasedSweeps / name, directory, fs::copy_options::recursive);
    const std::string runs = read_file(directory / "runs.ndjson");
    write_file(directory / "runs.ndjson", runs.substr(0, runs.size() / 2));
    const testing::CliResult result = testing::run_cli({"plot", directory.string()});
    CHECK(result.code == exit_code::usage);
    CHECK(result.err.contains("incomplete"));
  }
}

TEST_CASE("every study is found by its name and has only valid cells", "[sweep-pictures]") {
  for (const auto& entry : fs::directory_iterator{KAFKASIM_SOURCE_DIR "/scenarios/studies"}) {
    const testing::CliResult result = testing::run_cli({"sweep", entry.path().stem().string(), "--dry-run"});
    INFO(entry.path());
    CHECK(result.code == exit_code::holds);
    CHECK(result.err == "");
  }
}

}  // namespace kafkasim::sim
