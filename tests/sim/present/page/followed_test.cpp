// The stages of a followed record, beside the facts that the run reports elsewhere.
#include <string>

#include <nlohmann/json.hpp>

#include "sim/api/run.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/present/documents/run_documents.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim {
namespace {

std::string followed_scenario(const std::string& producer, const std::string& group, const std::string& timeline) {
  return "name: follow\nstart: warm\nduration: 30s\n"
         "topics: { t: { assignment: [[1, 2, 3]], config: { min.insync.replicas: 2 } } }\n"
         "producers: { p: { topic: t, " +
         producer + " } }\nconsumers: { g: { topics: [t], " + group + " } }\ntimeline:\n" + timeline +
         "  - { id: one, at: 10s, send: p, batches: [[[k7, v]]], wait: false }\n";
}

nlohmann::json followed_page(const std::string& yaml) {
  std::string data;
  RunDocuments documents;
  RunWatch watch{.output = &documents};
  documents.page = &data;
  const auto scenario = testing::load_text(yaml).front();
  const auto result = run_scenario(scenario, watch);
  CHECK(result.value().fingerprint == run_scenario(scenario, RunWatch{}).value().fingerprint);
  return nlohmann::json::parse(data);
}

// Such as "send p, partition broker 1, request broker 1". The followers fetch in any order, so they have no name.
std::string followed_route(const nlohmann::json& record) {
  std::vector<std::string> stages;
  double previous = 0;
  for (const nlohmann::json& stage : record["stages"]) {
    const std::string kind = stage["kind"].get<std::string>(), who = stage["who"].get<std::string>();
    stages.push_back(kind + (kind == "replicated" ? "" : " " + who));
    CHECK(stage["t"].get<double>() >= previous);
    previous = stage["t"].get<double>();
  }
  return joined(stages, ", ");
}

nlohmann::json followed_stage(const nlohmann::json& record, const std::string& kind) {
  for (const nlohmann::json& stage : record["stages"])
    if (stage["kind"].get<std::string>() == kind) return stage;
  FAIL("no stage " << kind);
  return {};
}

}  // namespace

TEST_CASE("the stages of a followed record agree with the counts of the run", "[page][followed]") {
  struct Case {
    const char *name, *producer, *group, *timeline, *route;
    int lost = 0, duplicated = 0, failed = 0, redelivered = 0;
  };
  // The followed record is the only one, so the counts of the run are its own. A stopped broker starts again and
  // replicates the record when the traffic has ended.
  const Case cases[] = {
      {"healthy", "config: { acks: all }", "members: 1", "",
       "send p, partition broker 1, request broker 1, appended broker 1, replicated, replicated, high watermark "
       "broker 1, delivered g/1, processed g/1, acknowledged p, committed g"},
      {"the leader is down", "config: { acks: all }", "members: 1", "  - { at: 9.9s, crash: broker 1 }\n",
       "send p, partition broker 1, leader without record broker 2, request broker 2, appended broker 2, replicated, "
       "high watermark broker 2, acknowledged p, delivered g/1, processed g/1, committed g, replicated"},
      {"the leader crashes with the request", "config: { acks: all }", "members: 1",
       "  - { at: 9s, freeze: broker 3, for: 2s }\n  - { at: 10.5s, crash: broker 1 }\n",
       "send p, partition broker 1, request broker 1, appended broker 1, replicated, error p, leader with record "
       "broker 2, replicated, high watermark broker 2, delivered g/1, processed g/1, retry broker 2, deduplicated "
       "broker 2, acknowledged p, committed g"},
      {"the same without idempotence", "config: { acks: all, enable.idempotence: false }", "members: 1",
       "  - { at: 9s, freeze: broker 3, for: 2s }\n  - { at: 10.5s, crash: broker 1 }\n",
       "send p, partition broker 1, request broker 1, appended broker 1, replicated, error p, leader with record "
       "broker 2, replicated, high watermark broker 2, delivered g/1, processed g/1, retry broker 2, duplicated "
       "broker 2, replicated, high watermark broker 2, duplicate delivered g/1, processed g/1, acknowledged p, "
       "committed g, replicated",
       0, 1},
      {"acks=1 loses it", "config: { acks: 1 }", "members: 1",
       "  - { at: 9s, isolate: broker 1, except: clients, for: 15s }\n",
       "send p, partition broker 1, request broker 1, appended broker 1, acknowledged p, leader without record "
       "broker 2, truncated broker 1, lost broker 2",
       1},
      {"too few in-sync replicas", "config: { delivery.timeout.ms: 5000, request.timeout.ms: 2000 }", "members: 1",
       "  - { at: 1s, shutdown: broker 3 }\n  - { at: 4s, shutdown: broker 2 }\n",
       "send p, partition broker 1, request broker 1, error p, failed p", 0, 0, 1},
      {"the member crashes", "config: { acks: all }", "members: 1, process: 1s, config: { session.timeout.ms: 6000 }",
       "  - { at: 10.5s, crash: g/1, for: 1s }\n",
       "send p, partition broker 1, request broker 1, appended broker 1, replicated, replicated, high watermark "
       "broker 1, delivered g/1, acknowledged p, member ended g/1, redelivered g/1, processed g/1, committed g",
       0, 0, 0, 1},
      {"the group has no member", "config: { acks: all }", "members: 1", "  - { at: 5s, leave: g/1 }\n",
       "send p, partition broker 1, request broker 1, appended broker 1, replicated, replicated, high watermark "
       "broker 1, acknowledged p, undelivered g"},
      {"the producer is down", "config: { acks: all }", "members: 1", "  - { at: 5s, crash: p }\n", "unsent p"},
      {"send() rejects it", "config: { max.request.size: 10 }", "members: 1", "", "send p, failed p", 0, 0, 1},
  };
  for (const Case& row : cases) {
    INFO(row.name);
    const nlohmann::json page = followed_page(followed_scenario(row.producer, row.group, row.timeline));
    REQUIRE(page["followed"].size() == 1);
    CHECK(followed_route(page["followed"][0]) == row.route);
    const nlohmann::json& counts = page["producers"]["p"]["counts"];
    CHECK(counts["lost"].get<int>() == row.lost);
    CHECK(counts["duplicated"].get<int>() == row.duplicated);
    CHECK(counts["failed"].get<int>() == row.failed);
    CHECK(page["delivery"]["g"]["redelivered"].get<int>() == row.redelivered);
  }
}

TEST_CASE("a followed record has its own offset and times among other records", "[page][followed]") {
  // The member gets all records since 9 s in one poll, and needs 4 ms for each of them.
  const nlohmann::json page = followed_page(
      followed_scenario("rate: 100/s", "members: 1, process: 4ms", "  - { at: 9s, sleep: g/1, for: 2s }\n"));
  const nlohmann::json& record = page["followed"][0];
  CHECK(followed_stage(record, "send")["t"].get<double>() == 10);
  // One partition stores the records of one producer in the order of their numbers.
  CHECK(followed_stage(record, "appended")["offset"].get<int>() == record["index"].get<int>());
  CHECK(followed_stage(record, "committed")["number"].get<int>() > record["index"].get<int>());
  const double wait =
      followed_stage(record, "processed")["t"].get<double>() - followed_stage(record, "delivered")["t"].get<double>();
  CHECK(wait == Approx(100 * 0.004).margin(2 * 0.004));
}

TEST_CASE("a member that needs no time processes a followed record when it receives it", "[page][followed]") {
  const nlohmann::json page =
      followed_page(followed_scenario("rate: 100/s", "members: 1", "  - { at: 9s, sleep: g/1, for: 2s }\n"));
  const nlohmann::json& record = page["followed"][0];
  CHECK(followed_stage(record, "processed")["t"] == followed_stage(record, "delivered")["t"]);
}

TEST_CASE("a followed record names the rule that chose its partition", "[page][followed]") {
  struct Case {
    const char *producer, *send, *rule, *partition;
  };
  // Kafka's murmur2 of "foobar" is -790332482, which is 1357151166 without its sign bit, and 1 modulo 5.
  const Case cases[] = {
      {"", "batches: [[[foobar, v]]]", "hash", "t-1"},
      {"", "batches: [[[foobar, v]]], partition: 4", "named", "t-4"},
      {", partition: 3", "batches: [[[foobar, v]]]", "named", "t-3"},
      {", partition: round_robin", "batches: [[[foobar, v]]]", "round robin", "t-0"},
      {", config: { partitioner.ignore.keys: true }", "batches: [[[foobar, v]]]", "key ignored", "t-"},
      {"", "records: 1", "no key", "t-"},
  };
  for (const Case& row : cases) {
    INFO(row.producer << row.send);
    const nlohmann::json page =
        followed_page(std::string{"name: rule\ntopics: { t: { partitions: 5 } }\nproducers: { p: { topic: t"} +
                      row.producer + " } }\ntimeline: [{ id: one, at: 1s, send: p, " + row.send + " }]\n");
    const nlohmann::json stage = followed_stage(page["followed"][0], "partition");
    CHECK(stage["detail"].get<std::string>() == row.rule);
    CHECK(stage["number"].get<int>() == 5);
    CHECK(stage["partition"].get<std::string>().starts_with(row.partition));
    CHECK(stage["partition"] == followed_stage(page["followed"][0], "appended")["partition"]);
  }
}

TEST_CASE("only the last entries with an id and one record are followed", "[page][followed]") {
  std::string yaml =
      "name: many\ntopics: { t: {} }\nproducers: { p: { topic: t } }\ntimeline:\n"
      "  - { send: p, records: 1 }\n  - { id: two, send: p, records: 2 }\n";
  CHECK_FALSE(followed_page(yaml).contains("followed"));
  for (int i = 1; i <= 10; ++i) yaml += "  - { id: s" + std::to_string(i) + ", send: p, records: 1 }\n";
  const nlohmann::json page = followed_page(yaml);
  REQUIRE(page["followed"].size() == 8);
  CHECK(page["followed"][0]["id"].get<std::string>() == "s3");
  CHECK(followed_stage(page["followed"][0], "appended")["offset"].get<int>() == 5);
}

}  // namespace kafkasim::sim
