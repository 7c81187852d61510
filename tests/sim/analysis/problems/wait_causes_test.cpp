// The closed list of the causes of a wait: one scenario for each, and the rules for two faults.
#include <string>
#include <vector>

#include "sim/api/run.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/terminal/result_entries.hpp"
#include "tests/sim/scenario/reader/load.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::wait_causes_test {

// A warm run of 40 s in which the producer p writes to t-0, whose leader is broker 1.
std::vector<Result> run_with(const std::string& rest) {
  std::string text = "name: x\nstart: warm\nduration: 40s\n" + rest + "\n";
  if (!rest.contains("\ntopics:") && !rest.starts_with("topics:"))
    text += "topics: { t: { assignment: [[1, 2, 3]] } }\n";
  if (!rest.contains("producers:")) text += "producers: { p: { topic: t, rate: 20/s } }\n";
  std::vector<Result> results;
  for (const auto& variant : testing::load_text(text)) results.push_back(*run_scenario(variant, {}));
  return results;
}

// "ID NAME..." for each cause of each episode of the figure's problem, with the hosts and partitions that it names.
std::string causes_of(const Result& result, Figure figure) {
  std::vector<std::string> episodes;
  for (const Problem& problem : result.problems) {
    if (problem.figure != figure || problem.is_consequence) continue;
    for (const ProblemPart& episode : problem.parts) {
      std::vector<std::string> causes;
      std::vector<Message> sentences = episode.sentences();
      sentences.append_range(episode.remarks);
      for (const Message& cause : sentences) {
        std::string& text = causes.emplace_back(cause.id());
        for (const char* name : {"host", "member", "missing", "partition", "hot"})
          if (const MessageArgument* argument = cause.find(name))
            for (const std::string& printed : argument->names) text += " " + printed.substr(printed.rfind(' ') + 1);
      }
      episodes.push_back(joined(causes, "; "));
    }
  }
  return joined(episodes, " | ");
}

const std::string kTwoMembers =
    "topics: { t: { partitions: 2 } }\nproducers: { p: { topic: t, rate: 20/s, partition: round_robin } }\n";

struct Case {
  const char* title;
  std::string scenario;
  Figure figure;
  const char* causes;
};

const Case kCases[] = {
    {"the leader crashes", "timeline: [{ at: 5s, crash: broker 1 }]", Figure::outage, "cause.leader 1 t-0"},
    {"the leader freezes briefly", "timeline: [{ at: 5s, freeze: broker 1, for: 3s }]", Figure::outage,
     "cause.leader-kept 1 t-0"},
    {"the leader loses power, so a request times out", "timeline: [{ at: 5s, power_loss: broker 1 }]", Figure::outage,
     "cause.request-timeout p t-0; cause.leader 1 t-0"},
    {"a follower crashes", "timeline: [{ at: 5s, crash: broker 3 }]", Figure::outage, "cause.follower 3 t-0"},
    {"the topic of a crashed leader is deleted",
     "timeline: [{ at: 5s, crash: broker 1, for: 14s }, { at: 11s, delete_topic: t }]", Figure::outage,
     "cause.leader-kept 1 t-0"},
    {"two faults follow each other",
     "timeline: [{ at: 5s, freeze: [broker 2, broker 3], for: 3s }, { at: 7s, crash: broker 1 }]", Figure::outage,
     "cause.leader 1 t-0; cause.follower-kept 2 3 t-0"},
    {"two faults are apart", "timeline: [{ at: 5s, freeze: broker 3, for: 3s }, { at: 20s, crash: broker 1 }]",
     Figure::outage, "cause.leader 1 t-0 | cause.follower-kept 3 t-0"},
    {"the ISR is too small",
     "topics: { t: { assignment: [[1, 2]], config: { min.insync.replicas: 2 } } }\n"
     "timeline: [{ at: 5s, shutdown: broker 2, for: 15s }]",
     Figure::outage, "cause.min-isr 2 t-0"},
    {"the only replica is down",
     "topics: { t: { assignment: [[1]] } }\ntimeline: [{ at: 5s, crash: broker 1, for: 20s }]", Figure::outage,
     "cause.only-replica 1 t-0"},
    {"the last in-sync replica is down",
     "topics: { t: { assignment: [[1, 2]] } }\n"
     "timeline: [{ at: 2s, shutdown: broker 2 }, { at: 5s, shutdown: broker 1, for: 20s }]",
     Figure::outage, "cause.no-leader t-0"},
    {"the controller is down when the leader crashes",
     "timeline: [{ at: 3s, crash: controller, for: 17s }, { at: 4s, crash: broker 1 }]", Figure::outage,
     "cause.no-controller; cause.new-session 1 t-0"},
    {"the producer is isolated", "timeline: [{ at: 5s, isolate: p, for: 5s }]", Figure::outage, "cause.cut p"},
    {"a member crashes",
     kTwoMembers + "consumers: { g: { topics: [t], members: 2, config: { session.timeout.ms: 15000 } } }\n"
                   "timeline: [{ at: 5s, crash: g/1 }]",
     Figure::pause, "cause.member g/1; cause.rebalance"},
    {"a member restarts",
     kTwoMembers + "consumers: { g: { topics: [t], members: 2, config: { session.timeout.ms: 15000 } } }\n"
                   "timeline: [{ at: 5s, crash: g/1, for: 2s }]",
     Figure::pause, "cause.new-member-id g/1; problem.later-pauses"},
    {"a member leaves",
     kTwoMembers + "consumers: { g: { topics: [t], members: 2, on.assigned: 4s } }\n"
                   "timeline: [{ at: 15s, shutdown: g/1 }]",
     Figure::pause, "cause.rebalance"},
    {"a broker restarts while the controller is down",
     "timeline: [{ at: 2s, crash: controller, for: 12s }, { at: 5s, crash: broker 1, for: 3s }]", Figure::outage,
     "cause.no-controller; cause.new-session 1 t-0"},
    {"the only replica loses power, which needs one sentence",
     "topics: { t: { assignment: [[1]] } }\ntimeline: [{ at: 5s, power_loss: broker 1, for: 15s }]", Figure::outage,
     "cause.only-replica 1 t-0"},
    {"a join stops the partitions of the other members too",
     kTwoMembers + "consumers: { g: { topics: [t], members: 2, config: { session.timeout.ms: 20000 } } }\n"
                   "timeline: [{ at: 5s, crash: g/1 }, { at: 8s, join: g }]",
     Figure::pause, "cause.member g/1; cause.join g/3"},
    {"a static member returns without a rebalance",
     kTwoMembers + "consumers: { g: { topics: [t], members: 2, static: true, on.assigned: 4s } }\n"
                   "timeline: [{ at: 15s, restart: g/1, down: 100ms }]",
     Figure::pause, "cause.handover"},
    {"both members are too slow", kTwoMembers + "consumers: { g: { topics: [t], members: 2, process: 200ms } }",
     Figure::max_end_to_end, "cause.overload g/1 g/2"},
    {"a slow link adds nothing to the wait for a frozen follower",
     "timeline: [{ at: 2s, degrade: p, latency: 400ms }, { at: 10s, freeze: broker 3, for: 3s }]", Figure::outage,
     "cause.follower-kept 3 t-0"},
    {"the producer is isolated while it waits for a failover anyway",
     "timeline: [{ at: 5s, crash: broker 1 }, { at: 5500ms, isolate: p, for: 5s }]", Figure::outage,
     "cause.leader 1 t-0"},
    {"the delivery only follows the outage",
     "consumers: { g: { topics: [t] } }\ntimeline: [{ at: 5s, crash: broker 1 }]", Figure::max_end_to_end, ""},
};

TEST_CASE("a wait has the causes of the closed list", "[causes]") {
  for (const Case& row : kCases) {
    INFO(row.title);
    const Result result = run_with(row.scenario)[0];
    CHECK(causes_of(result, row.figure) == row.causes);
    CHECK(result.failed_claims.empty());
  }
}

TEST_CASE("a broker that holds up the records of a partition is no cause of its pause", "[causes]") {
  const Result result = run_with(
      "cluster: { brokers: 3, racks: [a, b, c] }\ntopics: { t: { partitions: 6 } }\n"
      "producers: { p: { topic: t, rate: 100/s, key: uniform(300), rack: a } }\n"
      "consumers: { g: { topics: [t], members: 3, rack: [a, b, c], config: { session.timeout.ms: 15000 } } }\n"
      "timeline: [{ at: 10s, isolate: rack c }]")[0];
  const std::string causes = causes_of(result, Figure::pause);
  CAPTURE(causes);
  CHECK(causes.contains("g/3"));
  CHECK(!causes.contains("cause.follower"));
  CHECK(!causes.contains("cause.leader"));
}

TEST_CASE("a frozen instance has its own outage, and its open transaction stops a group", "[causes]") {
  const Result result = run_with(
      "pipelines: { etl: { from: raw, to: clean, instances: 2, delivery: transactional, process: 3ms,\n"
      "                    config: { session.timeout.ms: 10000 } } }\n"
      "topics: { raw: { partitions: 4 }, clean: { partitions: 2 } }\n"
      "producers: { ingest: { topic: raw, rate: 60/s, key: uniform(100) } }\n"
      "consumers: { sink: { topics: [clean], config: { isolation.level: read_committed } } }\n"
      "timeline: [{ at: 15s, freeze: etl/1, for: 20s }]")[0];
  std::string outage_of;
  bool names_transaction = false;
  for (const Problem& problem : result.problems) {
    if (problem.figure == Figure::outage) outage_of = problem.statement.find("client")->messages.front().text();
    if (problem.client == "sink" && !problem.is_consequence)
      names_transaction = names_transaction || problem.parts.at(0).causes.at(0).id == Cause::open_transaction;
  }
  CHECK(outage_of.ends_with("etl/1"));
  CHECK(names_transaction);
}

TEST_CASE("a commit that fails during a cooperative rebalance skips no record", "[causes]") {
  const Result result = run_with(
      "topics: { t: { partitions: 8 } }\nproducers: { p: { topic: t, rate: 300/s } }\n"
      "consumers: { g: { topics: [t], members: 4, process: 4ms, commit: sync.record,\n"
      "                  config: { partition.assignment.strategy: CooperativeStickyAssignor } } }\n"
      "timeline: [{ at: 10s, join: g }]\n"
      "expect: [errors(g) > 0, processed(g) == 12000]")[0];
  CHECK(result.holds());
}

TEST_CASE("the pause of a rolling restart of static members counts all partitions", "[causes]") {
  const Result result = run_with(
      "topics: { t: { partitions: 3 } }\nconsumers: { g: { topics: [t], members: 3, static: true } }\n"
      "timeline: [{ at: 5s, restart: g, one_by_one: true, down: 4s, between: 3s }]")[0];
  const Problem& pause = result.problems.at(0);
  REQUIRE(pause.figure == Figure::pause);
  CHECK(pause.statement.find("count")->number == 3);
}

TEST_CASE("variants share the entry of a wait, and so do its repeats", "[causes]") {
  const std::vector<ResultEntry> entries =
      result_entries(run_with("timeline: [{ every: 10s, freeze: broker 1, for: 2s }]\n"
                              "variants: { safe: {}, fast: { producers.p.config.acks: 1 } }"),
                     false);
  REQUIRE(entries.size() == 1);
  CHECK(entries[0].statement.variants.size() == 2);
  CHECK(entries[0].causes.size() <= 2);
}

}  // namespace kafkasim::sim::wait_causes_test
