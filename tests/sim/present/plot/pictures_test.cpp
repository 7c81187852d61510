// The pictures of the order and of the pauses, and the default picture that shows the first problem.
#include <algorithm>
#include <filesystem>

#include "sim/present/files/run_folders.hpp"
#include "sim/present/plot/slide.hpp"
#include "sim/present/stored/older/older_run.hpp"
#include "sim/present/stored/stored_run.hpp"
#include "sim/record/recorder/pictures/order_recorder.hpp"
#include "sim/run/check/verdict.hpp"
#include "sim/run/simulation/simulation.hpp"
#include "sim/run/world/observers.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim::pictures_test {
namespace {

struct Recorded {
  testing::Scratch folder;
  std::vector<RunData> runs;

  explicit Recorded(const std::string& scenario) {
    const auto run =
        testing::run_cli({"run", folder.write("name: x\nstart: warm\n" + scenario), "--out", folder.path("out")});
    INFO(run.err);
    REQUIRE(run.code == 0);
    for (const std::string& name : run_folders(folder.path("out"))) runs.push_back(read_run(folder.path("out"), name));
  }
  JsonValue first(const char* kind, std::size_t run = 0) const { return runs.at(run).pictures[kind].elements().at(0); }
};

// "!" marks the step that breaks the order, "<" a record that stays late, and "=" a repeat. "|" separates partitions.
std::string row_text(const JsonValue& excerpt, std::size_t row) {
  std::string text, place;
  for (const JsonValue& cell : excerpt["rows"].elements().at(row)["cells"].elements()) {
    const std::string mark = cell["mark"].string();
    if (std::exchange(place, cell["place"].string()) != place && !text.empty()) text += " |";
    text += (text.empty() ? "" : " ") + cell["label"].string();
    text += cell["breaks"].text() == "true" ? "!"
            : mark == "late"                ? "<"
            : mark == "repeated"            ? "="
            : mark.empty()                  ? ""
                                            : ":" + mark;
  }
  return text;
}

// The first row in which the order breaks, or 0.
std::size_t breaking_row(const JsonValue& excerpt) {
  for (std::size_t row = 1; row < excerpt["rows"].elements().size(); ++row)
    if (row_text(excerpt, row).contains('!')) return row;
  return 0;
}

std::vector<std::string> captions(const Slide& chart) {
  std::vector<std::string> found;
  for (const Panel& panel : chart.panels)
    if (!panel.caption.empty()) found.push_back(panel.caption.substr(0, panel.caption.find(' ')));
  return found;
}

const std::string kTraffic = R"(
duration: 20s
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, rate: 100/s, key: uniform(5) } }
)";
const std::string kWorkers =
    kTraffic + "consumers: { g: { topics: [t], process: exp(40ms), workers: { threads: 16, order: none } } }\n";
const std::string kJoin = R"(
duration: 25s
topics: { t: { partitions: 6 } }
producers: { p: { topic: t, rate: 30/s, partition: round_robin } }
consumers: { g: { topics: [t], members: 3, on.revoked: 2s } }
timeline: [{ at: 10s, join: g }]
)";
// The application sends failed records again, and their second copies go to other partitions.
const std::string kResends = R"(
duration: 60s
topics: { tickets: { partitions: 3, config: { min.insync.replicas: 2 } } }
producers:
  portal:
    { topic: tickets, rate: 90/s, on.failure: resend, config: { delivery.timeout.ms: 15s, request.timeout.ms: 5s } }
consumers: { support: { topics: [tickets], members: 2 } }
timeline: [{ at: 8s, crash: controller, for: 20s }, { at: 12s, crash: leader of tickets-0, for: 35s }]
)";

}  // namespace

TEST_CASE("the picture of the order marks the step that breaks it", "[plot][soak]") {
  const Recorded small{R"(
topics: { t: { partitions: 2 } }
producers: { p: { topic: t, config: { linger.ms: 0 } } }
consumers: { g: { topics: [t], process: manual } }
timeline:
  - { send: p, partition: 1, batches: [[[A, a]]] }
  - { send: p, partition: 0, batches: [[[A, b]], [[B, c]]] }
  - { wait: acked(p) == 3 }
)"};
  CHECK(row_text(small.first("order"), 0) == "A1 A2 B1");
  CHECK(row_text(small.first("order"), 1) == "A2 B1 | A1");
  struct Row {
    std::string scenario;
    std::size_t breaks;  // 1 in the log, 2 on delivery, 3 in the processing
  };
  const std::string late_group =
      "consumers: { g: { topics: [t], start: 10s, config: { auto.offset.reset: earliest } } }\n";
  for (const Row& row : {Row{kTraffic + late_group, 0}, Row{kWorkers, 3}, Row{kResends, 1},
                         Row{kTraffic + late_group + "variants: { a: { producers.p.partition: round_robin } }", 2},
                         Row{kTraffic + late_group +
                                 R"(
timeline: [{ at: 0s, degrade: p, latency: 50ms }, { at: 5s, shutdown: leader of t-0 }]
variants: { a: { producers.p.config: { enable.idempotence: false, linger.ms: 0 } } })",
                             1}}) {
    INFO(row.scenario);
    const Recorded run{row.scenario};
    CHECK(breaking_row(run.first("order")) == row.breaks);
    CHECK(run.first("order")["in_order"].text() == (row.breaks == 0 ? "true" : "false"));
    CHECK(run.first("order")["rows"].elements().front()["cells"].elements().size() <= 8);
  }
}

TEST_CASE("the picture of the order marks duplicates and lost records", "[plot]") {
  const std::string start = R"(
topics: { t: { assignment: [[1, 2, 3]] } }
producers: { p: { topic: t, config: { acks: 1, linger.ms: 0, request.timeout.ms: 1000 } } }
timeline:
  - { send: p, batches: [[[A, a]]] }
)";
  const Recorded duplicate{start + R"(
  - { at: 1s, drop: Produce response, to: p, count: 1 }
  - { at: 2s, send: p, batches: [[[A, b]]] }
  - { at: 9s, send: p, batches: [[[A, c]]] }
)"};
  CHECK(row_text(duplicate.first("order"), 1) == "A1 A2 A2= A3");
  const Recorded lost{start + R"(
  - { at: 1s, cut: broker 1, from: [broker 2, broker 3] }
  - { at: 2s, send: p, batches: [[[A, b]]] }
  - { at: 3s, crash: broker 1 }
  - { at: 20s, send: p, batches: [[[A, c]]] }
)"};
  CHECK(row_text(lost.first("order"), 1) == "A1 A3 | A2:lost");
  const Recorded lost_tail{start + R"(
  - { at: 1s, cut: broker 1, from: [broker 2, broker 3] }
  - { at: 2s, send: p, batches: [[[A, b]]] }
  - { at: 3s, crash: broker 1 }
)"};
  CHECK(row_text(lost_tail.first("order"), 1) == "A1 | A2:lost");
}

TEST_CASE("the producer with an inversion has an excerpt among many others", "[plot]") {
  const Recorded many{R"(
duration: 5s
topics: { a: {}, t: {} }
producers:
  quiet: { topic: a, rate: 2/s, instances: 14 }
  p: { topic: t, rate: 50/s, key: uniform(2) }
consumers: { g: { topics: [t], process: exp(40ms), workers: { threads: 8, order: none } } }
)"};
  CHECK(many.first("order")["producer"].string() == "p");
  CHECK(breaking_row(many.first("order")) == 3);
}

TEST_CASE("a recorder that forgets records keeps the same first inversion", "[plot]") {
  Simulation simulation{testing::load_text("name: x\nstart: warm\n" + kWorkers).at(0)};
  OrderRecorder whole{simulation.world()}, bounded{simulation.world(), 600};
  ObserverList observers;
  observers.add(whole);
  observers.add(bounded);
  simulation.observe(&observers);
  while (simulation.step()) {
  }
  const Verdict verdict = judge(simulation.view());
  const auto processed = [&](OrderRecorder& recorder) {
    const OrderExcerpt excerpt = recorder.finish(simulation.world(), verdict).at(0);
    std::vector<std::pair<std::int64_t, bool>> records;
    for (const OrderCell& cell : excerpt.processed)
      records.emplace_back(excerpt.choice.records[cell.record].number, cell.breaks);
    return records;
  };
  const auto expected = processed(whole);
  CHECK(expected.size() >= 3);
  CHECK(processed(bounded) == expected);
}

TEST_CASE("eager pauses all partitions, and the other protocols only the one that moves", "[plot]") {
  const Recorded join{kJoin + R"(
variants:
  eager: { consumers.g.config: { partition.assignment.strategy: range } }
  cooperative: { consumers.g.config: { partition.assignment.strategy: cooperative-sticky } }
  kip-848: { consumers.g.config: { group.protocol: consumer } }
)"};
  for (std::size_t r = 0; r < join.runs.size(); ++r) {
    const bool is_eager = join.runs[r].variant == "eager";
    // The member that revokes one partition does not consume its other one in the listener.
    CHECK(number_of(join.first("pauses", r)["pauses"]) == (is_eager ? 6 : 2));
  }
  const Slide chart = slide_chart(join.runs, {});
  CHECK(captions(chart) == std::vector<std::string>{"Partition", "Latency:", "Lag:"});
  std::size_t joins = 0;
  for (const Panel& panel : chart.panels)
    for (const TextLabel& label : panel.labels) joins += label.text.contains("g/4") ? 1 : 0;
  CHECK(joins == join.runs.size());
}

TEST_CASE("equal partitions of a large group share a row", "[plot]") {
  const Recorded large{R"(
duration: 15s
topics: { t: { partitions: 100 } }
consumers: { g: { topics: [t], members: 4, config: { partition.assignment.strategy: range } } }
timeline: [{ at: 5s, join: g }]
)"};
  double partitions = 0;
  for (const JsonValue& row : large.first("pauses")["rows"].elements()) partitions += number_of(row["partitions"]);
  CHECK(partitions == 100);
  CHECK(number_of(large.first("pauses")["pauses"]) == 100);
  CHECK(large.first("pauses")["rows"].elements().size() ==
        8);  // each of four members keeps a range, and gives one away
}

TEST_CASE("the default picture has the panel of the first problem", "[plot]") {
  CHECK(captions(slide_chart(Recorded{kWorkers}.runs, {})) == std::vector<std::string>{"Order", "Latency"});
  const Recorded crash{kTraffic + "consumers: { g: { topics: [t] } }\ntimeline: [{ at: 5s, crash: broker 1 }]"};
  CHECK(captions(slide_chart(crash.runs, {})) == std::vector<std::string>{"Latency:", "Records"});
}

TEST_CASE("a result without series/pictures.json has the same pauses", "[plot]") {
  const Recorded join{kJoin};
  const std::string folder = join.folder.path("out");
  older::Run run{older::parse(join.runs.at(0).result.text()),
                 older::parse(StoredRun{folder}.json_text("page.json")),
                 older::parse(join.runs.at(0).presentation.text()),
                 {},
                 {},
                 {}};
  older::add_pictures(run);
  const JsonValue pictures = older::view_of(run.pictures), converted = pictures["pauses"].elements().at(0);
  for (const char* figure : {"pauses", "longest", "sum"})
    CHECK(converted[figure].text() == join.first("pauses")[figure].text());
  CHECK(pictures["order"].elements().at(0)["in_order"].text() == "true");
}

TEST_CASE("a truncation, records at risk and lost writes are drawn", "[plot]") {
  const std::string start =
      "duration: 40s\ntopics: { t: { assignment: [[1, 2, 3]] } }\n"
      "producers: { p: { topic: t, rate: 20/s, config: { acks: 1 } } }\n";
  const Recorded isolated{start + "timeline: [{ at: 10s, isolate: broker 1, except: clients, for: 15s }]"};
  const Points log_end = isolated.runs[0].points(&RunData::offsets, "t-0 log_end on broker 1");
  double fall = 0;
  for (std::size_t i = 1; i < log_end.size(); ++i) fall = std::max(fall, log_end[i - 1].y - log_end[i].y);
  CHECK(fall == number_of(isolated.runs[0].result["records"]["p"]["lost"]));
  for (const Curve::Point& level : isolated.runs[0].points(&RunData::availability, "t-0 serving"))
    if (level.x > 10.1 && level.x < 25) CHECK(level.y < 3);
  const std::vector<Box> boxes = slide_chart(isolated.runs, {.plots = {"availability"}}).panels.back().boxes;
  CHECK(std::ranges::any_of(boxes, [](const Box& box) { return box.colour == Hue::lost && box.left < 11; }));
  const Recorded spared{start + "timeline: [{ at: 10s, cut: broker 1, from: [broker 2, broker 3], for: 5s }]"};
  const std::vector<Curve> curves = slide_chart(spared.runs, {.plots = {"durability"}}).panels.back().curves;
  double at_risk = 0;
  for (const JsonValue& row : spared.runs[0].result["measurements"].elements())
    if (row["name"].string() == "at_risk") at_risk = number_of(row["value"]);
  CHECK(at_risk >= 100);
  CHECK(highest(curves.back().points) == at_risk);
}

}  // namespace kafkasim::sim::pictures_test
