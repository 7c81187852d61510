// `sweep` and `merge` through the command line.
#include <cmath>
#include <filesystem>
#include <map>

#include <fmt/format.h>

#include "sim/common/text/csv.hpp"
#include "sim/common/util/files.hpp"
#include "sim/experiments/sweep/definition.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_cli.hpp"
#include "tests/support/scratch.hpp"

namespace kafkasim::sim {
namespace {

using Words = std::vector<std::string>;

const std::string kStudy = R"yaml(name: study
duration: 500ms
topics: { t: {} }
producers: { p: { topic: t, rate: 200/s } }
variants:
  weak: { producers.p.config: { acks: 1 } }
  safe: {}
show: ["latency(p, p99)", { "=count, all": acked(p) }]
expect: ["latency(p, p50) < 20ms"]
sweep: { vary: { producers.p.config.linger.ms: [0, 100] }, seeds: 3 }
)yaml";

struct Study {
  testing::Scratch scratch;
  std::string file;

  explicit Study(const std::string& text = kStudy) : file{scratch.write(text)} {}

  testing::CliResult sweep(Words words) const {
    words.insert(words.begin(), {"sweep", file});
    return testing::run_cli(words);
  }
  testing::CliResult sweep_into(const std::string& directory, Words words = {}) const {
    words.insert(words.end(), {"--out", scratch.path(directory)});
    return sweep(words);
  }
  /// Returns the paths of the shards.
  Words shards(int count, const Words& words = {}) const {
    Words paths;
    for (int i = 0; i < count; ++i) {
      Words options = words;
      options.insert(options.end(), {"--shard", fmt::format("{}/{}", i, count)});
      const testing::CliResult shard = sweep(options);
      REQUIRE(shard.code == 0);
      paths.push_back(scratch.write(shard.out, "part" + std::to_string(i)));
    }
    return paths;
  }
  testing::CliResult merge(Words paths) const {
    paths.insert(paths.begin(), {"merge", "--out", scratch.path("merged")});
    return testing::run_cli(paths);
  }
  std::map<std::string, std::string> files(const std::string& directory) const {
    std::map<std::string, std::string> contents;
    for (const auto& entry : std::filesystem::recursive_directory_iterator{scratch.path(directory)})
      if (entry.is_regular_file()) contents[entry.path().filename().string()] = read_file(entry.path());
    return contents;
  }
};

bool mentions(const std::string& text, const std::string& part) { return text.contains(part); }

std::string replaced(std::string text, const std::string& old_part, const std::string& new_part) {
  return text.replace(text.find(old_part), old_part.size(), new_part);
}

}  // namespace

TEST_CASE("a sweep writes the same bytes for any jobs, shards and interruptions", "[sweep]") {
  const Study study;
  CHECK(study.sweep_into("one", {"--jobs", "1"}).code == exit_code::fails);
  const auto expected = study.files("one");
  CHECK(expected.size() == 5);
  study.sweep_into("many", {"--jobs", "5"});
  CHECK(study.files("many") == expected);

  Words shards = study.shards(7);
  shards.push_back(shards.front());
  CHECK(study.merge(shards).code == exit_code::fails);
  CHECK(study.files("merged") == expected);

  const std::string& lines = expected.at("runs.ndjson");
  study.scratch.write(lines.substr(0, lines.size() / 2 + 20), "many/runs.ndjson");
  CHECK(mentions(study.sweep_into("many", {"--dry-run"}).out, "6 runs to do"));
  study.sweep_into("many");
  CHECK(study.files("many") == expected);

  study.sweep_into("many", {"--seeds", "1", "--vary", "producers.p.config.linger.ms=100"});
  CHECK(mentions(study.sweep_into("many", {"--dry-run"}).out, " 0 runs to do"));
  study.sweep_into("many");
  CHECK(study.files("many") == expected);

  CHECK(study.sweep({"--csv"}).out == expected.at("runs.csv"));
  CHECK(study.sweep({"--json"}).out == lines);
}

TEST_CASE("a run of a sweep is the run that `run` makes", "[sweep]") {
  const Study study;
  const JsonValue line = JsonValue::parse(
      study.sweep({"--json", "--variant", "weak", "--seeds", "2..2", "--vary", "producers.p.config.linger.ms=7"}).out);
  const std::string result = testing::run_cli({"run", study.file, "--json", "--variant", "weak", "--seed", "2", "--set",
                                               "producers.p.config.linger.ms=7"})
                                 .out;
  CHECK(line["fingerprint"].string().size() == 32);
  CHECK(mentions(result, line["fingerprint"].string()));
  CHECK(line["measures"]["=count, all"].text() == "100");
}

TEST_CASE("the achieved throughput counts each record once, over one period", "[sweep]") {
  const Study study{R"yaml(name: two periods
duration: 4s
topics: { t: {}, copies: {} }
producers:
  first: { topic: t, rate: 200/s, stop: 2s }
  second: { topic: t, rate: 200/s, start: 2s }
pipelines: { copy: { from: [t], to: copies } }
)yaml"};
  const JsonValue line = JsonValue::parse(study.sweep({"--json", "--seeds", "1"}).out);
  CHECK(std::abs(std::stod(line["measures"]["run.throughput"].text()) - 200) < 2);
}

TEST_CASE("the summary has paired differences, binomial bounds and saturation", "[sweep]") {
  const Study study;
  study.sweep_into("a", {"--variant", "safe", "--baseline", "producers.p.config.linger.ms=0"});
  const Csv csv = parse_csv(study.files("a").at("summary.csv"));
  const auto number = [&](std::size_t row, const char* column) { return csv.number(row, csv.column(column)); };
  REQUIRE(csv.rows.size() == 10);  // five metrics for each of two cells
  CHECK(std::abs(number(5, "difference") - (number(5, "mean") - number(0, "mean"))) < 1e-5);
  CHECK(number(5, "difference_low") > 50);
  CHECK(number(5, "above") == 3);
  CHECK(number(6, "equal") == 3);
  CHECK(csv.text(1, csv.column("measure")) == "=count, all");
  CHECK(std::abs(number(4, "mean_high") - 63.16) < 0.01);  // 1 - 0.05^(1/3)
  CHECK(number(9, "mean") == 100);
  CHECK(number(0, "saturated_runs") == 0);

  study.sweep_into("b", {"--variant", "safe", "--set", "cluster.network.latency=50ms", "--set",
                         "producers.p.config.buffer.memory=16384", "--set", "producers.p.value.size=10KiB"});
  const Csv blocked = parse_csv(study.files("b").at("summary.csv"));
  CHECK(blocked.number(0, blocked.column("saturated_runs")) == 3);
}

TEST_CASE("a wrong sweep is an error before the first run", "[sweep][soak]") {
  const std::pair<Words, std::string> table[] = {
      {{"--vary", "producers.q.rate=1/s,2/s"}, "'q'"},
      {{"--vary", "producers.p.config.lingerms=1,2"}, "linger.ms"},
      {{"--vary", "producers.p.config.compression.zstd.level=1,9"}, "not modelled"},
      {{"--vary", "producers.p.config={compression.zstd.level: 9},{}"}, "not modelled"},
      {{"--vary", "producers.p.config={ssl.key.pasword: x},{}"}, "'ssl.key.pasword'"},
      {{"--vary", "producers.p.config=[[{ssl.key.pasword: x}], {}]"}, "'ssl.key.pasword'"},
      {{"--vary", "duration=1s,1000ms,long"}, "twice"},
      {{"--vary", "topics.t.config.delete.retention.ms=1,2"}, "no effect"},
      {{"--vary", "duration=1s..2s"}, "step"},
      {{"--vary", "duration=2s..1s step 1s"}, "range"},
      {{"--vary", "duration=1s,1000ms"}, "twice"},
      {{"--vary", "duration="}, "missing"},
      {{"--vary", "duration=1ms..1h step 1ms"}, "10,000"},
      {{"--vary", "seed=1,2"}, "--seeds"},
      {{"--baseline", "variant=save"}, "'safe'"},
      {{"--boundary", "duration=2s"}, "LOW..HIGH"},
      {{"--boundary", "duration=1s..2s", "--of", "lots(p) == 0"}, "lots"},
  };
  const Study study;
  for (const auto& [words, part] : table) {
    const testing::CliResult result = study.sweep_into("out", words);
    INFO(words.back() << "\n" << result.err);
    CHECK(result.code == exit_code::usage);
    CHECK(mentions(result.err, part));
    CHECK_FALSE(std::filesystem::exists(study.scratch.path("out")));
  }
}

TEST_CASE("check validates the key sweep, and run ignores it", "[sweep]") {
  CHECK(testing::run_cli({"check", Study{}.file}).code == 0);
  for (const auto& [right, wrong] : {std::pair{"linger.ms", "lingers"}, {"seeds: 3", "seeds: x"}, {"vary", "vari"}}) {
    const Study study{replaced(kStudy, right, wrong)};
    const testing::CliResult result = testing::run_cli({"check", study.file});
    CHECK(result.code == exit_code::usage);
    CHECK(mentions(result.err, "s.yaml:10:"));
    CHECK(testing::run_cli({"run", study.file, "--quiet"}).code == 0);
  }
}

TEST_CASE("an invalid cell is left out, and the other variants run", "[sweep]") {
  const Study study;
  study.sweep_into("out", {"--vary", "producers.p.config.enable.idempotence=true,false"});
  const auto files = study.files("out");
  CHECK(JsonValue::parse(files.at("sweep.json"))["invalid_cells"].elements().size() == 2);
  CHECK(parse_csv(files.at("summary.csv")).rows.size() == 6 * 5);
}

TEST_CASE("the reason for an invalid value is printed once, with its cells", "[sweep]") {
  const std::string err = Study{}.sweep({"--seeds", "1", "--vary", "producers.p.rate=fast,100/s"}).err;
  CHECK(mentions(err, "4 cells with producers.p.rate=fast"));
  CHECK(err.find("Left out") == err.rfind("Left out"));
}

TEST_CASE("an invalid value decides neither the kind of its axis nor the baseline", "[sweep]") {
  const Study study;
  const auto definition = [&](const std::string& directory, const std::string& axis) {
    study.sweep_into(directory, {"--variant", "safe", "--seeds", "1", "--vary", axis});
    return read_definition(JsonValue::parse(study.files(directory).at("sweep.json")), directory);
  };
  const SweepDefinition rates = definition("rates", "producers.p.rate=fast,100/s,200/s");
  CHECK(rates.axes.back().kind == "rate");
  CHECK(rates.axes.back().values.back().number == 200);
  CHECK(rates.invalid_cells.size() == 2);
  CHECK(rates.baseline.empty());
  CHECK(definition("acks", "producers.p.config.acks=some,1,all").baseline.at(2) == 1);
  CHECK(definition("sizes", "producers.p.value.size=empirical(missing.csv),1KiB").axes.back().kind == "size");
}

TEST_CASE("a scenario may be valid only with the values of its axes", "[sweep]") {
  const std::string text = replaced(kStudy, "topic: t, ", "");
  const Study study{replaced(text, "[0, 100]", "[0, 100], producers.p.topic: [missing, t]")};
  CHECK(testing::run_cli({"run", study.file}).code == exit_code::usage);
  CHECK(testing::run_cli({"check", study.file}).code == 0);
  CHECK(study.sweep_into("out").code == exit_code::fails);
  CHECK(Study{text}.sweep({"--vary", "producers.p.topic=t", "--json"}).out == study.files("out").at("runs.ndjson"));
  const testing::CliResult invalid = Study{text}.sweep({});
  CHECK(invalid.code == exit_code::usage);
  CHECK(mentions(invalid.err, "s.yaml:4:"));
}

TEST_CASE("the saved scenario runs with the properties files that an axis names", "[sweep]") {
  const Study study;
  std::filesystem::create_directories(study.scratch.path("own"));
  study.scratch.write("# hunter2\nbatch.size=100\nssl.key.password=hunter2\nown.key=hunter2\n", "own/a.properties");
  study.scratch.write("batch.size: 200\n", "b.properties");
  const Words axis{"--vary", "producers.p.config=own/a.properties,[b.properties]", "--seeds", "1"};
  study.merge(study.shards(2, axis));
  const auto files = study.files("merged");
  CHECK(mentions(files.at("a.properties"), "batch.size=100"));
  for (const auto& [name, content] : files) CHECK_FALSE(mentions(content, "hunter2"));
  Words again{"sweep", study.scratch.path("merged/scenario/s.yaml"), "--json"};
  again.append_range(axis);
  CHECK(testing::run_cli(again).out == files.at("runs.ndjson"));
}

TEST_CASE("the text explains differences only if a table has them", "[sweep]") {
  const Study study;
  CHECK(mentions(study.sweep({}).out, "difference is"));
  CHECK_FALSE(mentions(study.sweep({"--set", "show=[lost(p)]"}).out, "difference"));
}

// The number of records of a Poisson producer has a known distribution. With five seeds, the normal distribution in
// place of Student's would cover the mean in only 88 % of the sweeps.
TEST_CASE("95 % of the confidence intervals contain the true value", "[soak][many-seeds]") {
  const Study study{R"(name: poisson
duration: 250ms
settle: 250ms
topics: { t: {} }
producers: { p: { topic: t } }
show: [acked(p)]
expect: [acked(p) <= 50]
sweep: { vary: { producers.p.rate: [poisson(80/s), poisson(200/s)] } }
)"};
  double above_50 = 1, probability = std::exp(-50.0);
  for (int records = 0; records <= 50; probability *= 50.0 / ++records) above_50 -= probability;
  struct {
    std::size_t row;  // each cell has four metrics
    std::string column;
    double truth;
    int at_most, covered = 0;
  } table[] = {{4, "mean", 50, 196}, {4, "difference", 30, 196}, {7, "mean", 100 * above_50, 200}};
  for (int sweep = 0; sweep < 200; ++sweep) {
    const std::string directory = std::to_string(sweep);
    study.sweep_into(directory, {"--jobs", "1", "--seeds", fmt::format("{}..{}", 5 * sweep + 1, 5 * sweep + 5)});
    const Csv csv = parse_csv(read_file(study.scratch.path(directory + "/summary.csv")));
    for (auto& interval : table)
      if (csv.number(interval.row, csv.column(interval.column + "_low")) <= interval.truth &&
          interval.truth <= csv.number(interval.row, csv.column(interval.column + "_high")))
        ++interval.covered;
  }
  // The count has the mean 190 and the standard deviation 3. The exact binomial interval may cover more.
  for (const auto& interval : table) {
    INFO(interval.column << " in row " << interval.row);
    CHECK(interval.covered >= 183);
    CHECK(interval.covered <= interval.at_most);
  }
}

TEST_CASE("a sweep replaces no file of the user and mixes no runs", "[sweep]") {
  const Study study;
  const auto check_refused = [&](const std::string& directory, const Words& words = {}) {
    const auto before = study.files(directory);
    CHECK(study.sweep_into(directory, words).code == exit_code::usage);
    CHECK(study.files(directory) == before);
  };
  for (const std::string name : {"sweep.json", "runs.ndjson", "runs.csv", "summary.csv", "scenario/s.yaml"}) {
    INFO(name);
    std::filesystem::create_directories(study.scratch.path("own/scenario"));
    study.scratch.write("{}\n", "own/" + name);
    check_refused("own");
    std::filesystem::remove_all(study.scratch.path("own"));
  }
  study.sweep_into("out");
  const auto files = study.files("out");
  check_refused("out", {"--set", "duration=1s"});
  study.scratch.write(files.at("summary.csv") + "note\n", "out/summary.csv");
  check_refused("out");
  study.scratch.write(files.at("summary.csv"), "out/summary.csv");
  study.scratch.write(replaced(files.at("runs.ndjson"), R"("fingerprint":")", R"("fingerprint":"0)"),
                      "out/runs.ndjson");
  check_refused("out");
  study.scratch.write(files.at("runs.ndjson"), "out/runs.ndjson");
  study.scratch.write(replaced(kStudy, "200/s", "300/s"));
  check_refused("out");
}

TEST_CASE("merge names each shard that it cannot use", "[sweep]") {
  const Study study;
  const Words shards = study.shards(2);
  const std::string text = read_file(shards[1]);
  const std::string table[] = {
      "",
      text.substr(0, 100),
      text.substr(0, text.size() - 1),
      text.substr(0, text.rfind("{\"end")),
      text + text,
      replaced(text, "\"seed\":", "\"seed\": "),
      replaced(text, "\"format_version\":2", "\"format_version\":99"),
      replaced(text, "\"commit\":\"", "\"commit\":\"0"),
      replaced(text, R"("name":"scenario/)", R"("name":"scenario/../../)"),
      study.sweep({"--shard", "1/3"}).out,
      study.sweep({"--shard", "1/2", "--seeds", "2"}).out,
      study.sweep({"--shard", "1/2", "--set", "duration=1s"}).out,
  };
  for (const std::string& content : table) {
    const testing::CliResult result = study.merge({shards[0], study.scratch.write(content, "bad-part")});
    INFO(result.err);
    CHECK(result.code == exit_code::usage);
    CHECK(mentions(result.err, "bad-part"));
    CHECK(mentions(result.err, "1/2"));
    CHECK_FALSE(std::filesystem::exists(study.scratch.path("merged")));
  }
}

TEST_CASE("the pause that causes an election lies within the limits of the broker session", "[sweep][soak]") {
  const Study study{R"(name: pause
duration: 18s
topics: { t: {} }
timeline: [{ id: pause, at: 3s..5s, freeze: leader of t-0, for: 5s }]
)"};
  const Words search{"--boundary", "timeline.pause.for=2s..12s", "--of", "elections(t-0) == 0", "--seeds", "4"};
  CHECK(study.sweep_into("out", search).code == exit_code::fails);
  const Csv csv = parse_csv(study.files("out").at("boundary.csv"));
  REQUIRE(csv.rows.size() == 8);
  for (std::size_t row = 0; row < csv.rows.size(); row += 2) {
    const double edge = csv.number(row + 1, csv.column("from"));
    CHECK(csv.text(row + 1, csv.column("outcome")) == "fails");
    CHECK(edge - csv.number(row, csv.column("to")) == 50);
    CHECK(edge > 7000);    // the session of 9 s starts up to 2 s before the pause
    CHECK(edge < 10'200);  // the controller checks the sessions every 1.125 s
  }
  study.merge(study.shards(3, search));
  CHECK(study.files("merged") == study.files("out"));
}

TEST_CASE("a boundary search finds both edges of a window", "[sweep]") {
  const Study study{
      "name: w\nduration: 1s\ntopics: { t: {} }\nproducers: { p: { topic: t, rate: 1000/s, count: 1 } }\n"
      "expect: [{ any: [acked(p) < 20, acked(p) > 40] }]\n"};
  study.sweep_into("out", {"--boundary", "producers.p.count=1..80", "--seeds", "1"});
  CHECK(study.files("out").at("boundary.csv") ==
        "seed,from,to,unit,outcome\n1,1,19,,holds\n1,20,40,,fails\n1,41,80,,holds\n");
}

}  // namespace kafkasim::sim
