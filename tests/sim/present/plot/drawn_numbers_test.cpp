// The peaks and totals that a picture draws are those of the summary.
#include <cmath>
#include <filesystem>
#include <iostream>
#include <map>
#include <set>

#include "sim/api/run.hpp"
#include "sim/common/text/number_format.hpp"
#include "sim/present/documents/run_documents.hpp"
#include "sim/present/plot/slide.hpp"
#include "sim/record/result/start_up.hpp"
#include "sim/scenario/reader/reader.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::drawn_numbers_test {
namespace {

struct Number {
  const char *plot, *section, *field;
};

constexpr Number kNumbers[] = {
    {"committed_lag", "committed_lag", "peak"},
    {"lag", "lag", "peak"},
    {"acknowledged", "records", "acked"},
    {"lost", "records", "lost"},
    {"failed", "records", "failed"},
    {"duplicated", "records", "duplicated"},
    {"reordered", "records", "reordered"},
    {"processed", "delivery", "processed"},
    {"redelivered", "delivery", "redelivered"},
    {"skipped", "delivery", "skipped"},
};

// The highest visible point in the colour of the plot's own quantity. The plots of the lags also have other lines.
double drawn_peak(const Slide& chart, const Number& number) {
  const Panel& panel = chart.panels.back();
  const Axis y = panel.y.value_or(Axis{});
  double peak = 0;
  for (const Curve& curve : panel.curves)
    for (const Curve::Point& point : curve.points)
      if (point.x <= chart.x.high && point.y <= y.high &&
          (std::string_view{number.plot} != "committed_lag" || curve.colour != Hue::in_log) &&
          (std::string_view{number.plot} != "lag" || curve.colour == Hue::in_log))
        peak = std::fmax(peak, point.y);
  return peak;
}

// The peak of the metric is then a partial sum, which no picture draws.
bool peaks_in_a_gap(const RunData& run, const Result& result, const std::string& group) {
  const double at = static_cast<double>(nanoseconds(find_figures(result.lag, group)->peak_committed_lag_at)) / 1e9;
  for (const FlowData& flow : run.flows)
    for (const Mark& gap : flow.committed_lag_gaps)
      if (flow.name == group && at >= gap.begin && at < gap.end) return true;
  return false;
}

void check_flow(const FlowData& flow, const JsonValue& result) {
  double records = 0, slowest = 0;
  for (const std::vector<double>& row : flow.latency) {
    records += row[FlowData::records];
    if (row[FlowData::slowest_arrived] < HUGE_VAL) slowest = std::max(slowest, row[FlowData::slowest_arrived]);
  }
  if (flow.is_group) {
    const JsonValue latency = result["latency"]["end_to_end"][flow.name];
    const double maximum = std::fmax(0, number_of(latency["max_ms"]) / 1000);
    CHECK(slowest <= maximum + 1e-9);
    if (!flow.outcomes.empty()) return;
    CHECK(slowest == Approx(maximum).margin(1e-6));
    CHECK(records == number_of(latency["count"]));
    return;
  }
  const auto total = [&](const char* field) {
    double sum = 0;
    for (const std::string& name : result["records"].keys())
      sum += matches_client(name, flow.name) ? number_of(result["records"][name][field]) : 0;
    return sum;
  };
  CHECK((records == total("sent") || records == total("sent") - total("indeterminate")));  // without those in transit
  CHECK(slowest == std::fmax(0, flow.max));
  for (const char* kind : {"failed", "lost"}) {
    std::string label;
    for (const FlowData::Outcome& outcome : flow.outcomes) label += outcome.kind == kind ? outcome.label : "";
    CHECK(label.empty() == (total(kind) == 0));
    if (!label.empty()) CHECK_THAT(label, Catch::Contains(grouped(static_cast<std::int64_t>(total(kind)))));
  }
}

// The age can exceed the summary's figure only if some records are never finished, or by the time for which a send was
// overdue.
void check_age(const FlowData& flow, const RunData& run) {
  double overdue = 0;
  for (const FigureValue& value : run.figures)
    if (value.figure == Figure::overdue) overdue = std::max(overdue, static_cast<double>(value.amount) / 1e9);
  for (const FigureValue& value : run.figures) {
    if (value.figure != Figure::max_time_to_processed || value.client != flow.name || flow.age_until != "processed")
      continue;
    const double peak = static_cast<double>(value.amount) / 1e9;
    CHECK(highest(flow.age) >= peak - 1e-5);
    if (flow.outcomes.empty() && flow.start_up_end == 0 && flow.waiting.back().at(FlowData::in_log) == 0)
      CHECK(highest(flow.age) == Approx(peak).margin(overdue + 1e-5));
  }
}

// The boxes of the picture add up to the summary's sum. A group of few partitions has a row for each.
void check_pauses(const JsonValue& chart, const Result& result) {
  const std::string group = chart["group"].string();
  if (find_figures(result.groups, group) == nullptr) return;  // its members assign their own partitions
  double expected = 0, drawn = 0;
  for (const ListedPause& pause : find_figures(result.groups, group)->pauses)
    if (pause.span.end > after_start_up(result, group))
      expected += static_cast<double>((pause.span.end - pause.span.begin).count()) / 1e9;
  CHECK(number_of(chart["sum_s"]) == Approx(expected));
  CHECK(number_of(chart["longest_s"]) ==
        Approx(static_cast<double>(find_figures(result.start_ups, group)->pause.count()) / 1e9));
  for (const JsonValue& row : chart["rows"].elements()) {
    if (number_of(row["partitions"]) > 1 || !chart["note"].string().empty()) return;
    for (const JsonValue& pause : row["pauses"].elements())
      drawn += number_of(pause.elements().at(1)) - number_of(pause.elements().at(0));
  }
  CHECK(drawn == Approx(expected));
}

// The checker has counted each harm that an excerpt marks, and the excerpts show an inversion that it has counted.
void check_order(const JsonValue& excerpts, const Result& result) {
  bool shows_break = false;
  for (const JsonValue& excerpt : excerpts.elements()) {
    shows_break = shows_break || excerpt["shows_break"].text() == "true";
    RecordFigures total;
    for (const auto& [name, figures] : result.records)
      if (matches_client(name, excerpt["producer"].string())) total.add(figures);
    std::map<std::string, std::int64_t> marks;
    std::set<std::string> stored;
    std::int64_t copies = 0;  // the metric `duplicated` counts only those within a partition
    for (const JsonValue& cell : excerpt["rows"].elements().at(1)["cells"].elements()) {
      ++marks[cell["mark"].string()];
      copies += stored.insert(cell["from"].text() + cell["place"].string()).second ? 0 : 1;
    }
    CHECK(marks["lost"] <= total["lost"]);
    CHECK(marks["failed"] <= total["failed"]);
    if (result.total["removed"] > 0) continue;  // the checker sees only the records that remain
    CHECK(marks["late"] <= total["reordered"]);
    CHECK(copies <= total["duplicated"]);
  }
  if (result.total["reordered"] > 0 && result.total["duplicated"] == 0 && !result.mirror) CHECK(shows_break);
}

void check_numbers(const std::shared_ptr<const Scenario>& scenario) {
  const testing::Scratch folder;
  std::filesystem::create_directory(folder.path("out"));
  RunDocuments documents;
  RunWatch watch{.output = &documents};
  documents.folder = folder.path("out");
  documents.files = {.trace = false, .page = false};
  watch.story = false;
  const Result result = run_scenario(scenario, watch).value_or(Result{});
  const std::vector<RunData> runs{read_run(folder.path("out"), "")};
  for (const Number& number : kNumbers) {
    const JsonValue clients = runs[0].result[number.section];
    for (const std::string& client : clients.keys()) {
      const double expected = number_of(clients[client][number.field]);
      if (client == "total" || !(expected > 0)) continue;
      INFO(scenario->file << " [" << scenario->variant << "] " << scenario->name << ": " << number.plot << " of "
                          << client);
      const std::optional<Slide> chart = named_chart(runs, {.plots = {number.plot}, .clients = {client}});
      if (std::string_view{number.plot} == "committed_lag" && peaks_in_a_gap(runs[0], result, client))
        CHECK((chart ? drawn_peak(*chart, number) : 0) <= expected);
      else
        CHECK((chart ? drawn_peak(*chart, number) : 0) == expected);
    }
  }
  for (const FlowData& flow : runs[0].flows) {
    INFO(scenario->file << " [" << scenario->variant << "] " << scenario->name << ": " << flow.name);
    check_flow(flow, runs[0].result);
    check_age(flow, runs[0]);
  }
  INFO(scenario->file << " [" << scenario->variant << "] " << scenario->name);
  for (const JsonValue& chart : runs[0].pictures["pauses"].elements()) check_pauses(chart, result);
  check_order(runs[0].pictures["order"], result);
  CHECK(is_legible(slide_chart(runs, {})));
  for (const char* plot : {"ordering", "ownership"})
    if (const std::optional<Slide> chart = named_chart(runs, {.plots = {plot}})) CHECK(is_legible(*chart));
}

}  // namespace

TEST_CASE("the pictures of a lesson have the peaks and totals of its summary", "[plot][table]") {
  for (const std::string& file : testing::shipped_scenarios())
    if (!file.starts_with("reality/") && testing::runs_row(file, 80))
      for (const auto& variant : testing::load(file)) check_numbers(variant);
}

// Reads the output of `kafkasim_chaos --print`.
TEST_CASE("the pictures of the scenarios on standard input have the numbers of their summaries", "[.][drawn-numbers]") {
  std::vector<std::string> texts(1);
  for (std::string line; std::getline(std::cin, line);)
    if (line == "---")
      texts.emplace_back();
    else
      texts.back() += line + "\n";
  std::erase(texts, "");
  REQUIRE_FALSE(texts.empty());
  for (const std::string& text : texts)  // a random scenario may have warnings
    check_numbers(std::make_shared<const Scenario>(load_scenario("random.yaml", text).scenarios.at(0)));
}

}  // namespace kafkasim::sim::drawn_numbers_test
