#include "sim/report/verdict_text.hpp"

#include "sim/text/number_text.hpp"
#include "tests/sim/report/result_sample.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("the verdict of one run", "[report]") {
  TextOptions options;
  options.columns = 100;
  options.next = {"kafkasim run crash.yaml --seed 7 --out DIR; kafkasim plot DIR"};
  CHECK("\n" + verdict_text({sample_result()}, options) == R"(
the leader dies                                                                    seed 7, kafka 4.3
  What nobody else had is gone.

  10.000 s  broker 1 crashes  (leader of orders-0)  <- kill
  18.412 s  broker 2 leads orders-0, ISR 2,3  (no heartbeat for 9 s: broker 1 crashed at 10 s)
  18.655 s  checkout is acknowledged again after 8.6 s

  slowest answer                                                 8.6 s
  batches(checkout)                                              1,200
  acknowledged                                                  60,000
  lost after acknowledgement                                     4,004   (promised, yet in no log)
  longest time without acknowledgement                           8.6 s
  produce latency p50 / p99 / max               800 us / 8.3 s / 8.6 s
  billing: delivered                                            55,996
  billing: end-to-end p50 / p99 / max               2 ms / 9 s / 9.1 s
  billing: commit lag, most / as traffic ends               17,180 / 0
  billing: rebalances                                                1
  billing: longest pause of a partition                            3 s
  time without a working leader                                  8.5 s
  and 2 more metrics (--metrics all)

  ok    leader(orders-0) == 2    2
  FAIL  lost(checkout) == 0      4004   crash.yaml:20
  ok    acked(checkout) > 0      60000
  still pending at the end: broker 1 is down
  1 of 3 expectations fails   fingerprint 01234567   41 s simulated, 123,456 events
  next: kafkasim run crash.yaml --seed 7 --out DIR; kafkasim plot DIR
)");
}

TEST_CASE("variants stand side by side, their story is told once", "[report]") {
  Result safe = sample_result(), fast = sample_result();
  safe.variant = "acks-all";
  fast.variant = "acks-1";
  safe.delivery.clear();
  fast.delivery.clear();
  safe.records.front().second.lost = 0;
  safe.expectations = {{"acked(checkout) > 0", true, "60000", std::nullopt, "crash.yaml:21", 21}};
  fast.expectations = {{"lost(checkout) > 0", true, "4004", std::nullopt, "crash.yaml:20", 20},
                       safe.expectations.front()};
  fast.expectations.back().value = "59999";
  fast.story.push_back({kStart + 27'900ms, StoryKind::cut, "broker 1 cuts its log of orders-0", "4,004 records", 82});
  for (Result* result : {&safe, &fast}) {
    result->pending.clear();
    for (StoryLine& line : result->story) line.variants = {result->variant};
  }
  share({&safe.story, &fast.story});
  CHECK("\n" + verdict_text({safe, fast}, {}) == R"(
the leader dies                                                                              seed 7, kafka 4.3
  What nobody else had is gone.

  10.000 s  broker 1 crashes  (leader of orders-0)  <- kill
  18.412 s  broker 2 leads orders-0, ISR 2,3  (no heartbeat for 9 s: broker 1 crashed at 10 s)
  18.655 s  checkout is acknowledged again after 8.6 s
  acks-1:
  27.900 s  broker 1 cuts its log of orders-0  (4,004 records)

                                         acks-all   acks-1
  slowest answer                            8.6 s    8.6 s
  batches(checkout)                         1,200    1,200
  acknowledged                             60,000   60,000
  lost after acknowledgement                    0    4,004   (promised, yet in no log)
  longest time without acknowledgement      8.6 s    8.6 s
  produce latency p50                      800 us   800 us
  produce latency p99                       8.3 s    8.3 s
  produce latency max                       8.6 s    8.6 s
  time without a working leader             8.5 s    8.5 s
  and 2 more metrics (--metrics all)

  ok    acks-1: lost(checkout) > 0    4004
  ok    acked(checkout) > 0           60000 | 59999
  2 expectations hold   fingerprints 01234567 01234567   2 x 41 s simulated, 246,912 events
)");
}

TEST_CASE("long names leave measures and values whole", "[report]") {
  Result result = sample_result();
  const std::string name = "payment-service-europe-production";
  result.records = {{name, result.records.front().second}, {"checkout", result.records.front().second}};
  TextOptions options;
  options.columns = 60;
  const std::string text = verdict_text({result}, options);
  INFO(text);
  CHECK(text.find("  " + name + ":\n    acknowledged ") != std::string::npos);
  CHECK(text.find("    lost after acknowledgement ") != std::string::npos);
  CHECK(text.find("...") == std::string::npos);
}

TEST_CASE("quiet: one line, and what fails", "[report]") {
  CHECK(quiet_text(sample_result(), {}) ==
        "FAIL  crash.yaml  seed 7  01234567\n      crash.yaml:20: lost(checkout) == 0   4004\n");
  Result good = sample_result();
  good.variant = "acks-1";
  good.expectations.erase(good.expectations.begin());
  CHECK(quiet_text(good, {}) == "ok    crash.yaml [acks-1]  seed 7  01234567\n");
}

TEST_CASE("many seeds: spread, and the first that fails", "[report]") {
  Result good = sample_result(), bad = sample_result();
  good.seed = 1;
  good.expectations.clear();
  good.total.lost = 0;
  bad.seed = 2;
  bad.shown.back().measured = Value::integer(1300);
  good.shown.push_back({"who leads", "2", Value::word("2")});
  bad.shown.push_back(good.shown.back());
  CHECK("\n" + seeds_text({good, bad}, {}) == R"(
the leader dies
                                             least      median        most
  lost after acknowledgement                     0           0       4,004
  longest time without acknowledgement       8.6 s       8.6 s       8.6 s
  most lag of a group                       17,180      17,180      17,180
  slowest answer                             8.6 s       8.6 s       8.6 s
  batches(checkout)                          1,200       1,200       1,300
  who leads                                                              2
  1 of the seeds 1..2 fails: 2
  the first: seed 2
  FAIL  lost(checkout) == 0    4004   crash.yaml:20
)");
  CHECK(seeds_text({good, good}, {}).ends_with("seeds 1..1: nothing is expected\n"));
}

TEST_CASE("many seeds: each expectation that fails somewhere, and how near the others came", "[report]") {
  std::vector<Result> runs(30, sample_result());
  for (std::size_t i = 0; i < runs.size(); ++i) {
    runs[i].seed = i + 1;
    runs[i].shown.clear();
    const std::int64_t ms = 20 + static_cast<std::int64_t>(i);
    runs[i].expectations = {
        {"lost(p) == 0", i != 3, i == 3 ? "7" : "0", {}, "s.yaml:5", 5, Value::integer(i == 3 ? 7 : 0)},
        {"gap(p) < 20ms", false, "late", {}, "s.yaml:6", 6, Value::duration(Duration{ms * 1'000'000})}};
  }
  const std::string text = seeds_text(runs, {});
  INFO(text);
  CHECK(text.find("  gap(p) < 20ms                              20 ms       34 ms       49 ms\n") != std::string::npos);
  CHECK(text.ends_with(R"(
  30 of the seeds 1..30 fail: 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18 and 12 more
  the first: seed 1
  FAIL  gap(p) < 20ms    late, and in 29 more   s.yaml:6
  seed 4
  FAIL  lost(p) == 0    7   s.yaml:5
)"));
}

TEST_CASE("no row is wider than the terminal, and commands can be pasted", "[report]") {
  Result result = sample_result();
  result.traits = {
      {"hasty", "partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor"}};
  TextOptions options;
  options.columns = 60;
  const std::string file = "'my scenarios/the leader dies; twice.yaml'";
  options.next = {"kafkasim run " + file + " --out DIR; kafkasim plot DIR", "kafkasim why crash.yaml 1   (the reason)",
                  "kafkasim why 'a scenario with a long name.yaml'   (the reason)"};
  std::string text = verdict_text({result}, options);
  INFO(text);
  CHECK(text.ends_with(R"(
  next: kafkasim run \
          'my scenarios/the leader dies; twice.yaml' \
          --out DIR;
        kafkasim plot DIR
        kafkasim why crash.yaml 1   (the reason)
        kafkasim why 'a scenario with a long name.yaml'
)"));
  text += seeds_text({result, result}, options);
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 1) {
    end = text.find('\n', at);
    CHECK(width(text.substr(at, end - at)) <= 60);
  }
}

TEST_CASE("who reads what: one owner each, whatever members believe", "[report]") {
  Result result = sample_result();
  GroupFigures& group = result.groups.front().second;
  group.assignment = {{"billing/1", {"orders-0"}}, {"billing/2", {"orders-0", "orders-1"}}, {"billing/3", {}}};
  group.owners = {{"orders-0", "billing/1"}, {"orders-1", "billing/2"}};
  CHECK(owners_text({result}, {}) ==
        "  who reads what at the end\n"
        "  billing/1                   orders-0\n"
        "  billing/2                   orders-1 (not yet told that it lost orders-0)\n"
        "  billing/3                   nothing\n");
}

TEST_CASE("names are explained before the story uses them", "[report]") {
  Result result = sample_result();
  result.traits = {{"careful", "acks=all"}, {"hasty", "acks=1"}};
  CHECK(verdict_text({result}, {}).find("\n\n  careful   acks=all\n  hasty     acks=1\n\n") != std::string::npos);
}

TEST_CASE("what each variant brought about in its own way stands behind all of that", "[report]") {
  Result a = sample_result(), b = sample_result();
  a.variant = "a";
  b.variant = "b";
  b.story.front().text = "broker 1 freezes";
  for (Result* result : {&a, &b})
    for (StoryLine& line : result->story) line.variants = {result->variant};
  a.story.back().plain = "checkout is acknowledged again";  // of the line as it is when all its like are told
  share({&a.story, &b.story});
  TextOptions options;
  CHECK("\n" + story_text({a, b}, options) == R"(
  a:
  10.000 s  broker 1 crashes  (leader of orders-0)  <- kill
  b:
  10.000 s  broker 1 freezes  (leader of orders-0)  <- kill
  each of them, then:
  18.412 s  broker 2 leads orders-0, ISR 2,3  (no heartbeat for 9 s: broker 1 crashed at 10 s)
  18.655 s  checkout is acknowledged again after 8.6 s
)");
  options.whole_story = true;
  CHECK(story_text({a, b}, options).ends_with("checkout is acknowledged again\n"));
}

TEST_CASE("colours only when wanted", "[report]") {
  CHECK(verdict_text({sample_result()}, {}).find('\x1b') == std::string::npos);
  TextOptions coloured;
  coloured.coloured = true;
  CHECK(verdict_text({sample_result()}, coloured).find("\x1b[31mFAIL\x1b[0m") != std::string::npos);
}

TEST_CASE("a story too long keeps what weighs most, in order of time", "[report]") {
  std::vector<StoryLine> lines;
  for (int i = 0; i < 6; ++i)
    lines.push_back({kStart + i * 1s, StoryKind::fault, std::to_string(i), "", i % 2 == 0 ? 90 : 10});
  mark_lesser(lines, 4);
  std::string kept;
  for (const StoryLine& line : lines)
    if (!line.lesser) kept += line.text;
  CHECK(kept == "0124");
}

}  // namespace kafkasim::sim
