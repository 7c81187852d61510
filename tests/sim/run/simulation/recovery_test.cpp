// The recovery time has its closed form, is never cut short by the end of the traffic, and can prolong the traffic.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/api/run.hpp"
#include "sim/common/util/json_value.hpp"
#include "sim/present/files/result_json.hpp"
#include "sim/present/files/stored_figures.hpp"
#include "sim/record/result/table/measurements.hpp"
#include "sim/run/figures/figure_comparison.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::recovery_test {
namespace {

constexpr Duration kNoRecovery{kNotRecovered};

// The member can process 200 records a second, and gets 100.
const std::string kProducer = "producers: { p: { topic: t, rate: 100/s } }\n";
const std::string kGroup = "consumers: { g: { topics: [t], process: 5ms } }\n";
const std::string kClients = kProducer + kGroup;
// After 10 s at half the rate, the age is 5 s. It then falls by 1 s in each second.
const std::string kSlowdown = "timeline: [{ at: 5s, slow: g, process: 20ms, for: 10s }]\n";

Result run(const std::string& text, std::uint64_t seed = 1) {
  const std::string head = "name: recovery\ntopics: { t: { partitions: 1 }, out: { partitions: 1 } }\n";
  const std::string start = !text.contains("start: cold") ? "start: warm\n" : "";
  RunWatch watch;
  watch.story = false;
  return *run_scenario(testing::load_text(head + start + text, seed).front(), watch);
}

std::optional<Duration> time_of(const std::vector<FigureValue>& values, Figure figure, const std::string& client) {
  for (const FigureValue& value : values)
    if (value.figure == figure && value.client == client) return Duration{value.amount};
  return std::nullopt;
}

std::optional<Duration> time_of(const Result& result, Figure figure, const std::string& client) {
  return time_of(figure_values(result), figure, client);
}

bool is_near(std::optional<Duration> measured, Duration expected) {
  UNSCOPED_INFO("measured " << (measured ? short_duration(*measured) : "nothing"));
  return measured && std::chrono::abs(*measured - expected) <= 100ms;
}

}  // namespace

TEST_CASE("the recovery time has its closed form", "[recovery]") {
  const struct {
    const char *name, *client;
    std::string text;
    Duration recovery;
  } cases[] = {
      {"a slow member", "g", kClients + kSlowdown, 14s},
      {"its producer", "p", kClients + kSlowdown, 0s},
      {"a given limit", "g", kClients + kSlowdown + "recovery: { limits: { g: 3s } }", 12s},
      {"a limit above the peak", "g", kClients + kSlowdown + "recovery: { limits: { g: 6s } }", 0s},
      {"a start-up raises no limit", "g",
       kClients + "start: cold\ntimeline: [{ at: 15s, slow: g, process: 20ms, for: 10s }]", 14s},
      // The 4,000 records take 20 s, and the last one is then 10 s old.
      {"a higher rate", "g", kClients + "timeline: [{ at: 5s, rate: p, to: 400/s, for: 10s }]", 29s},
      {"overdue sends", "p", kClients + "timeline: [{ at: 5s, freeze: p, for: 4s }]", 4s},
      {"the second fault counts from the first", "p",
       kClients + "timeline: [{ at: 5s, freeze: p, for: 2s }, { at: 15s, freeze: p, for: 2s }]", 12s},
      {"one of two instances", "p",
       "producers: { p: { topic: t, rate: 50/s, instances: 2 } }\ntimeline: [{ at: 5s, freeze: p/2, for: 4s }]", 4s},
      {"a delayed acknowledgement delays no group", "g",
       kClients + "timeline: [{ at: 5s, drop: Produce response, count: 1 }]", 0s},
      {"a pipeline", "g",
       kProducer + "pipelines: { g: { from: t, to: out } }\ntimeline: [{ at: 5s, freeze: g, for: 4s }]", 4s},
      {"a share group", "g", kProducer + "consumers: { g: { topics: [t], process: 5ms, share: true } }\n" + kSlowdown,
       14s},
      {"worker threads", "g",
       kProducer + "consumers: { g: { topics: [t], process: 5ms, workers: { threads: 1 } } }\n" + kSlowdown, 14s},
  };
  for (const auto& row : cases) {
    INFO(row.name);
    CHECK(is_near(time_of(run("duration: 45s\n" + row.text), Figure::recovery, row.client), row.recovery));
  }
}

TEST_CASE("the recovery of a step starts again only after the client has caught up", "[recovery]") {
  const auto step = [](const std::string& timeline, const char* client) {
    return time_of(run("duration: 45s\n" + kClients + timeline), Figure::step_recovery, client);
  };
  CHECK(is_near(step("timeline: [{ at: 5s, freeze: p, for: 2s }, { at: 15s, freeze: p, for: 3s }]", "p"), 3s));
  CHECK(is_near(step(kSlowdown, "g"), 14s));  // the slowdown ends while the group is behind
  CHECK(step("timeline: [{ at: 5s, slow: g, process: 20ms }]", "g") == kNoRecovery);
}

TEST_CASE("the peak age is the longest wait of a record", "[recovery]") {
  CHECK(is_near(time_of(run("duration: 25s\n" + kClients + kSlowdown), Figure::peak_age, "g"), 5s));
  const Result healthy = run("duration: 15s\nstart: cold\n" + kClients);
  for (const char* client : {"p", "g"}) {
    CHECK(time_of(healthy, Figure::peak_age, client).value() > 5ms);  // linger.ms
    CHECK(time_of(healthy, Figure::peak_age, client).value() < 200ms);
  }
  CHECK(!time_of(healthy, Figure::recovery, "g"));
  for (const std::uint64_t seed : testing::seeds(2, 20))
    for (const char* fault :
         {"crash: leader of t-0, for: 12s", "crash: g/1, for: 3s", "isolate: leader of t-0, for: 5s"}) {
      INFO(fault << ", seed " << seed);
      const Result result =
          run("recovery: { wait: 2min }\n" + kClients + "timeline: [{ at: 5s, " + fault + " }]", seed);
      CHECK(is_near(time_of(result, Figure::peak_age, "g"), find_figures(result.time_to_processed, "g")->max));
      CHECK(is_near(time_of(result, Figure::peak_age, "p"), find_figures(result.produce_latency, "p")->max));
    }
}

TEST_CASE("the age of a record behind a blocked send() counts from its due time", "[recovery]") {
  // The link carries half of the traffic for 8 s, so the last of its records was due 4 s before. The buffer holds the
  // records of 1 s, which need 2 s on that link.
  const Result result =
      run("duration: 15s\n" + kGroup +
          "producers: { p: { topic: t, rate: 100/s, value.size: 20KB, config: { buffer.memory: 2000000 } } }\n"
          "timeline: [{ at: 1s, degrade: p, bandwidth: 1MB/s, for: 8s }]");
  CHECK(is_near(time_of(result, Figure::peak_age, "p"), 4s));
  CHECK(is_near(time_of(result, Figure::peak_age, "g"), 4s));
  CHECK(is_near(time_of(result, Figure::overdue, "p"), 3s));
  CHECK(is_near(time_of(result, Figure::max_latency, "p"), 2s));
}

TEST_CASE("the end of the traffic never shortens a recovery", "[recovery]") {
  const struct {
    const char *name, *client;
    std::string text;
  } cases[] = {
      {"the group is behind", "g", "duration: 17s\n" + kClients + kSlowdown},
      {"the age is still below the limit", "g", "duration: 6s\n" + kClients + kSlowdown},
      {"the fault has not ended", "p",
       "duration: 30s\n" + kClients + "timeline: [{ at: 5s, crash: leader of t-0, for: 60s }]"},
      {"the fault has just begun", "p", "duration: 5.5s\n" + kClients + "timeline: [{ at: 5s, crash: leader of t-0 }]"},
      {"the age rises slowly", "g", "duration: 20s\n" + kClients + "timeline: [{ at: 5s, slow: g, process: 10.5ms }]"},
      {"the producer stops", "g",
       "duration: 40s\nproducers: { p: { topic: t, rate: 100/s, stop: 16s } }\n" + kGroup + kSlowdown},
      {"the producer stays down", "p", "duration: 20s\n" + kClients + "timeline: [{ at: 5s, crash: p }]"},
      {"the member stays down", "g", "duration: 20s\n" + kClients + "timeline: [{ at: 5s, crash: g/1 }]"},
  };
  for (const auto& row : cases) {
    INFO(row.name);
    CHECK(time_of(run(row.text), Figure::recovery, row.client) == kNoRecovery);
  }
  const Result permanent = run("duration: 30s\n" + kClients + "timeline: [{ at: 5s, crash: leader of t-0 }]");
  CHECK(time_of(permanent, Figure::recovery, "p").value() < 15s);
}

TEST_CASE("a client that has not recovered passes no bound, and is worse than any time", "[recovery]") {
  const Result result = run("duration: 17s\n" + kClients + kSlowdown +
                            "expect:\n  - recovery(g) < 365d\n  - recovery(g) <= recovery(g)\n"
                            "  - recovery(g) - recovery(g) < 1s\n  - recovery(g) > 365d\n");
  std::vector<bool> verdicts;
  for (const ExpectationResult& expectation : result.expectations) verdicts.push_back(expectation.holds);
  CHECK(verdicts == std::vector{false, false, false, true});
  CHECK(amount_text(Figure::recovery, kNotRecovered) == "not recovered");
  const std::string document = result_document({result});
  CHECK(!document.contains(seconds_text(kNoRecovery)));
  CHECK(time_of(stored_figures(JsonValue::parse(document)), Figure::recovery, "g") == kNoRecovery);
  const std::vector<FigureValue> slow{{Figure::recovery, ClientRole::group, "g", Duration{24h}.count()}},
      never{{Figure::recovery, ClientRole::group, "g", kNotRecovered}};
  CHECK(compare_figures(slow, never).trend == Trend::worse);
}

TEST_CASE("a run that waits for the recovery equals one with its duration", "[recovery]") {
  const struct {
    const char* name;
    std::string text;
    Duration earliest, end;
  } cases[] = {
      {"no fault", "", 10s, 30s},
      {"30 s after the recovery", kSlowdown, 10s, 50s},
      {"not before the duration", kSlowdown, 55s, 55s},
      {"10 s after a harmless fault", "timeline: [{ at: 5s, slow: g, process: 6ms, for: 40s }]", 10s, 55s},
      {"a chained entry",
       "timeline: [{ id: a, at: 5s, slow: g, process: 6ms, for: 1s }, { after: a, delay: 45s, slow: g, process: 6ms, "
       "for: 1s }]",
       10s, 61s},
      {"no recovery", "timeline: [{ at: 5s, slow: g, process: 20ms }]", 10s, 65s},
      {"a condition that never holds", "timeline: [{ when: sent(p) < 0, crash: p }]", 10s, 60s},
  };
  for (const auto& row : cases) {
    INFO(row.name);
    const auto duration = [](Duration time) { return "duration: " + std::to_string(time / 1ms) + "ms\n"; };
    const Result waited = run(duration(row.earliest) + "recovery: { wait: 1min }\n" + kClients + row.text);
    CHECK(std::chrono::abs(waited.traffic - row.end) <= 1s);
    const Result plain = run(duration(waited.traffic) + kClients + row.text);
    CHECK(waited.fingerprint == plain.fingerprint);
    CHECK(time_of(waited, Figure::recovery, "g") == time_of(plain, Figure::recovery, "g"));
  }
}

TEST_CASE("a time that the end of the traffic cuts off has a warning", "[recovery]") {
  const struct {
    const char *duration, *line;
    bool warns;
  } cases[] = {
      {"17s", "total(lag(g) > 100)", true},
      {"25s", "total(lag(g) > 100)", false},
      {"17s", "longest(committed_time_lag(g) > 2s)", true},
      {"17s", "total(lag(g) > 100) before 10s", false},
      {"17s", "elapsed(f.end, lag(g) < 10)", true},
      {"25s", "elapsed(f.end, lag(g) < 10)", false},
  };
  for (const auto& row : cases) {
    INFO(row.line << " in " << row.duration);
    const Result result =
        run(kClients + "timeline: [{ id: f, at: 5s, slow: g, process: 20ms, for: 10s }]\nduration: " + row.duration +
            "\nshow:\n  - " + row.line + "\n");
    CHECK(std::ranges::any_of(result.warnings, [](const RunWarning& warning) {
            return warning.problem.id() == "warning.cut-off-time";
          }) == row.warns);
  }
}

}  // namespace kafkasim::sim::recovery_test
