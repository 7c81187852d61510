// What the verdict says about the requests of a real application.
#include "tests/sim/serve/gateway/script.hpp"

#include <algorithm>

namespace kafkasim::sim::wire::verdict_test {
namespace {

using testing::batch_of;

const char* const kDropsAResponse = "timeline: [{ at: 0s, drop: Produce response, to: app, count: 1 }]";

bool has_cause(const Result& result, Cause cause) {
  return std::ranges::any_of(result.findings,
                             [cause](const Finding& finding) { return finding.explanation.cause == cause; });
}

const OutsideApplicationFigures& application_of(const Result& result) {
  return result.outside->applications.front().second;
}

}  // namespace

TEST_CASE("a retry is recognized however the client packs it", "[serve]") {
  struct Case {
    const char* name;
    std::string first, second;
    std::int64_t sent, duplicated, probable;
  };
  const BatchHeader idempotent{.producer_id = 7, .producer_epoch = 0, .base_sequence = 0};
  for (const Case& row : {
           Case{"the same bytes", batch_of({"a", "b"}), batch_of({"a", "b"}), 2, 2, 0},
           Case{"merged with a new record", batch_of({"a", "b"}), batch_of({"a", "b", "c"}), 3, 2, 0},
           Case{"new timestamps", batch_of({"a", "b"}), batch_of({"a", "b"}, {}, 5), 2, 2, 2},
           Case{"other records", batch_of({"a", "b"}), batch_of({"c"}), 3, 0, 0},
           Case{"idempotent", batch_of({"a", "b"}, idempotent), batch_of({"a", "b"}, idempotent), 2, 0, 0},
           Case{"from a producer without an id", batch_of({"a"}, idempotent), batch_of({"a"}), 2, 0, 0},
           Case{"from a producer with an id", batch_of({"a"}), batch_of({"a"}, idempotent), 2, 0, 0},
       }) {
    INFO(row.name);
    Script script{kDropsAResponse};
    script.produce(row.first);
    script.produce(row.second);
    const Result result = script.verdict();
    CHECK(result.total["sent"] == row.sent);
    CHECK(result.total["duplicated"] == row.duplicated);
    CHECK(result.total["lost"] == 0);
    CHECK(result.outside->applications.front().second["probable_retries"] == row.probable);
    CHECK(has_cause(result, Cause::retry_after_lost_answer) == (row.duplicated > 0));
    CHECK(!has_cause(result, Cause::several_in_flight_without_idempotence));
  }
}

TEST_CASE("a record that equals an acknowledged one is a new record", "[serve]") {
  Script script;
  for (int i = 0; i < 3; ++i) script.produce(batch_of({"same"}));
  const Result result = script.verdict();
  CHECK(result.total["acked"] == 3);
  CHECK(result.total["duplicated"] == 0);
}

TEST_CASE("equal records count as a retry or a resend only if the others differ", "[serve]") {
  struct Sent {
    const char* value;
    std::int64_t timestamp;
  };
  struct Case {
    const char* name;
    bool idempotent;
    std::vector<Sent> before;  // the response to the last one is lost
    std::vector<Sent> after;
    std::int64_t duplicated, resent;
  };
  for (const Case& row : {
           Case{"a retry with a new timestamp", false, {{"a", 1}, {"b", 2}}, {{"b", 3}, {"c", 4}}, 1, 0},
           Case{"heartbeats", false, {{"a", 1}, {"a", 2}}, {{"a", 3}}, 0, 0},
           Case{"the first heartbeat", false, {{"a", 1}}, {{"a", 2}, {"a", 3}}, 0, 0},
           Case{"heartbeats within a millisecond", false, {{"a", 1}, {"a", 1}}, {{"a", 1}}, 0, 0},
           Case{"a retried heartbeat", false, {{"a", 1}, {"a", 2}}, {{"a", 2}}, 1, 0},
           Case{"few values", false, {{"a", 1}, {"b", 2}}, {{"b", 3}, {"a", 4}, {"a", 5}}, 0, 0},
           Case{"a resend", true, {{"a", 1}, {"b", 2}}, {{"b", 3}, {"c", 4}}, 0, 1},
           Case{"idempotent heartbeats", true, {{"a", 1}}, {{"a", 2}, {"a", 3}}, 0, 0},
       }) {
    INFO(row.name);
    Script script{"timeline: [{ when: sent(app) >= " + std::to_string(row.before.size()) +
                  ", drop: Produce response, to: app, count: 1 }]"};
    BatchHeader header;
    if (row.idempotent) header = {.producer_id = 7, .producer_epoch = 0, .base_sequence = 0};
    for (const std::vector<Sent>& part : {row.before, row.after})
      for (const Sent& sent : part) {
        script.produce(batch_of({sent.value}, header, 150 * sent.timestamp));
        header.base_sequence += row.idempotent ? 1 : 0;
      }
    const Result result = script.verdict();
    CHECK(result.total["duplicated"] == row.duplicated);
    CHECK(application_of(result)["extra_copies"] == row.duplicated);
    CHECK(application_of(result)["resent"] == row.resent);
    CHECK(application_of(result)["abandoned_unfinished"] == 0);
  }
}

TEST_CASE("resends that wait in the client are recognized by their timestamps", "[serve]") {
  for (const std::int64_t apart : {300, 3}) {
    Script script{"timeline: [{ at: 0s, hold: Produce response, to: app, for: 1s }]"};
    script.produce(batch_of({"a"}));
    script.client.wait(1s);
    for (const std::int64_t copy : {1, 2, 3}) script.produce(batch_of({"a"}, {}, copy * apart));
    CHECK(application_of(script.verdict())["resent"] == (apart == 300 ? 3 : 0));
  }
}

TEST_CASE("the copies in a topic still count after a client has deleted it", "[serve]") {
  Script script{kDropsAResponse};
  for (const char* value : {"a", "a", "b"}) script.produce(batch_of({value}));
  script.ask(20, 5, [](Data& request) { request.push_text("names", "t").set("timeout", 1000); });
  const Result result = script.verdict();
  CHECK(application_of(result)["extra_copies"] == 1);
  CHECK(application_of(result)["stored"] == 2);
}

TEST_CASE("a record that no attempt has stored is abandoned, unless it is sent again", "[serve]") {
  const std::string drop = "drop: Produce request, from: app, count: 1", reject = "clock: broker 1, by: -2h, for: 50ms";
  for (const std::string& fault : {drop, reject})
    for (const bool again : {false, true}) {
      CAPTURE(fault, again);
      Script script{"timeline: [{ at: 0s, " + fault + " }]"};
      script.produce(batch_of({"a", "b"}, {.producer_id = 7, .producer_epoch = 0, .base_sequence = 0}));
      if (again) script.produce(batch_of({"a", "b"}, {.producer_id = 7, .producer_epoch = 1, .base_sequence = 0}, 9));
      const Result result = script.verdict();
      CHECK(application_of(result)["abandoned_unfinished"] == (!again && fault == drop ? 2 : 0));
      CHECK(application_of(result)["abandoned_rejected"] == (!again && fault == reject ? 2 : 0));
      CHECK(application_of(result)["resent"] == 0);
      CHECK(has_cause(result, Cause::not_sent_again) == !again);
    }
}

TEST_CASE("the longest part of a real producer's latency is named with its fault", "[serve]") {
  struct Case {
    const char *fault, *part, *impairment;
  };
  for (const Case& row :
       {Case{"freeze: broker 3, for: 1s", "reason.real.replication", "impairment.frozen"},
        Case{"freeze: broker 1, for: 1s", "reason.real.request", "impairment.frozen"},
        Case{"hold: Produce request, from: app, for: 1s", "reason.real.request", "impairment.messages-held"},
        Case{"hold: Produce response, to: app, for: 1s", "reason.real.response", "impairment.messages-held"},
        Case{"drop: Produce request, from: app, count: 1", "reason.real.earlier-attempts",
             "impairment.messages-dropped"}}) {
    INFO(row.fault);
    Script script{"timeline: [{ at: 50ms, " + std::string{row.fault} + " }]"};
    script.produce(batch_of({"a"}));
    script.produce(batch_of({"b"}));
    script.client.wait(1s);
    if (script.client.open.empty()) script.produce(batch_of({"b"}));
    const Result result = script.verdict();
    const auto slowest = std::ranges::find_if(
        result.findings, [](const Finding& finding) { return finding.scope == Finding::Scope::maximum; });
    REQUIRE(slowest != result.findings.end());
    CHECK(slowest->explanation.find(FindingStep::Emphasis::lead)->clause.id() == row.part);
    CHECK(slowest->explanation.find(StepKind::fault)->clause.id() == row.impairment);
    CHECK(result.failed_claims.empty());
  }
}

TEST_CASE("a member has exceeded max.poll.interval.ms if it says so, or if it comes back for its records", "[serve]") {
  struct Case {
    const char *name, *reason;
    Duration holds;
    bool commits, joins_again;
    std::size_t timeouts;
  };
  for (const Case& row :
       {Case{"it says so", "consumer poll timeout has expired.", 0s, true, false, 1},
        Case{"it says otherwise", "the consumer unsubscribed from all topics", 2s, false, true, 0},
        Case{"it comes back", "", 2s, false, true, 1}, Case{"it closes", "", 2s, false, false, 0},
        Case{"it has committed", "", 2s, true, true, 0}, Case{"it leaves early", "", 0s, false, true, 0}}) {
    INFO(row.name);
    Script script{"cluster: { config: { group.initial.rebalance.delay.ms: 0 } }"};
    script.produce(batch_of({"a", "b"}));
    const std::string member = script.join(2s);
    script.fetch(0);
    if (row.commits)
      script.ask(8, 7, [&](Data& request) {
        Script::partition_in(request.set_text("group", "g").set_text("member", member).set("generation", 1))
            .set("offset", 2);
      });
    script.client.wait(row.holds);
    script.ask(13, 5, [&](Data& request) {
      request.set_text("group", "g").add("members").set_text("member", member).set_text("reason", row.reason);
    });
    if (row.joins_again) script.join(2s);
    CHECK(application_of(script.verdict())["poll_timeouts"] == static_cast<std::int64_t>(row.timeouts));
  }
}

TEST_CASE("targets follow the latest requests of an application", "[serve]") {
  Script script{R"(cluster: { config: { group.initial.rebalance.delay.ms: 0 } }
timeline:
  - { when: received(app) >= 1, remove_members: app }
  - { when: offset_commits(app) >= 1, freeze: [coordinator of app, follower 2 of app], for: 1s }
expect: [members(g) == 0, "committed(g, t-0) == 1"])"};
  script.produce(batch_of({"a"}));
  script.join(10s);
  script.fetch(0);
  script.commit(0);
  CHECK(script.client.simulation().world().timeline.entries[1].status == EntryStatus::waiting);
  script.commit(1);
  script.client.wait(2s);
  const World& world = script.client.simulation().world();
  CHECK(world.timeline.entries[1].hosts ==
        std::vector{View{world}.find("broker 1")->index, View{world}.find("broker 3")->index});
  CHECK(script.verdict().holds());
}

TEST_CASE("a run forgets the batches that every replica has removed", "[serve]") {
  Script script{
      "cluster: { config: { log.retention.ms: 100, log.roll.ms: 100, log.retention.check.interval.ms: 200,\n"
      "  log.initial.task.delay.ms: 0 } }"};
  constexpr int kBatches = 1200;
  for (int i = 0; i < kBatches; ++i)
    script.produce(batch_of({std::to_string(i)}, {.producer_id = 7, .producer_epoch = 0, .base_sequence = i}, i * 100));
  CHECK(script.client.simulation().world().outside_history->batches.size() < kBatches / 2);
  const Result result = script.verdict();
  CHECK(result.total["lost"] == 0);
  CHECK(application_of(result)["stored"] == kBatches);
}

TEST_CASE("a topic can be deleted after the run has forgotten its deleted records", "[serve]") {
  Script script;
  for (const char* value : {"a", "b", "c"}) script.produce(batch_of({value}));
  script.ask(21, 2, [](Data& request) { Script::partition_in(request).set("offset", 2); });
  script.client.wait(60s);
  CHECK(script.client.simulation().world().history.producers().begin()->second.payloads.size() == 1);
  script.ask(20, 5, [](Data& request) { request.push_text("names", "t").set("timeout", 1000); });
  script.client.wait(60s);
  CHECK(script.client.simulation().world().history.producers().begin()->second.payloads.size() == 0);
  const Result result = script.verdict();
  CHECK(result.total["lost"] == 0);
  CHECK(application_of(result)["stored"] == 3);
}

TEST_CASE("only the records of one producer have an order", "[serve]") {
  SECTION("a retry after a later batch") {
    Script script{"timeline: [{ at: 0s, drop: Produce request, from: app, count: 1 }]"};
    for (const char* value : {"a", "b", "a"}) script.produce(batch_of({value}));
    CHECK(script.verdict().total["reordered"] == 1);
  }
  SECTION("a request that another producer overtakes") {
    Script script{"timeline: [{ at: 0s, hold: Produce request, from: app, count: 1, for: 150ms }]"};
    script.produce(batch_of({"a"}), -1, 0);
    script.produce(batch_of({"b"}), -1, 1);
    const Result result = script.verdict();
    CHECK(result.total["acked"] == 2);
    CHECK(result.total["reordered"] == 0);
  }
}

TEST_CASE("acks=1 loses what no follower has fetched", "[serve]") {
  for (const int acks : {1, -1}) {
    Script script{"timeline: [{ at: 0s, cut: broker 1, from: [broker 2, broker 3] }, { at: 1s, crash: broker 1 }]"};
    script.produce(batch_of({"a", "b"}), acks);
    script.client.wait(15s);
    const Result result = script.verdict();
    CHECK(result.total["acked"] == (acks == 1 ? 2 : 0));
    CHECK(result.total["lost"] == result.total["acked"]);
    CHECK(has_cause(result, Cause::acked_by_leader_alone) == (acks == 1));
  }
}

TEST_CASE("new records with old sequence numbers are acknowledged and lost", "[serve]") {
  const BatchHeader header{.producer_id = 7, .producer_epoch = 0, .base_sequence = 0};
  for (const std::string second : {"a", "b"}) {
    Script script;
    script.produce(batch_of({"a"}, header));
    script.produce(batch_of({second}, header));
    script.produce(batch_of({"a"}, header));
    const Result result = script.verdict();
    CHECK(result.total["in_log"] == 1);
    CHECK(result.total["lost"] == (second == "b" ? 1 : 0));
    CHECK(has_cause(result, Cause::sequence_reused) == (second == "b"));
  }
}

TEST_CASE("a duplicate is explained by the attempt that was appended", "[serve]") {
  Script script{"timeline: [{ at: 150ms, drop: Produce response, to: app, count: 1 }]"};
  Data request{find_api(0)->request};
  Script::partition_in(request.set("acks", 1)).set_text("records", batch_of({"a"}));
  script.client.send(script.client.connect(1), *find_api(0), 9, request);  // broker 2 is not the leader
  script.client.wait(200ms);
  SECTION("the client gives up") { CHECK(has_cause(script.verdict(), Cause::not_sent_again)); }
  SECTION("the client retries") {
    script.produce(batch_of({"a"}));
    script.produce(batch_of({"a", "b"}));
    std::set<std::string_view> reasons;
    for (const Finding& finding : script.verdict().findings)
      for (const FindingStep& step : finding.explanation.steps) reasons.insert(step.clause.id());
    CHECK(reasons.contains("copy.real.unanswered"));
    CHECK(!reasons.contains("copy.real.rejected"));
  }
}

TEST_CASE("records that a client deletes are not lost", "[serve]") {
  for (const int before : {1, 2, 4}) {
    Script script;
    for (const char* value : {"a", "b"}) script.produce(batch_of({value, value}));
    script.ask(21, 2, [&](Data& request) { Script::partition_in(request).set("offset", before); });
    CHECK(script.verdict().total["lost"] == 0);
  }
}

TEST_CASE("a group's fetches and commits show what it has skipped and fetched again", "[serve]") {
  Script script;
  for (const char* value : {"a", "b", "c", "d"}) script.produce(batch_of({value, value}));
  for (const std::int64_t offset : {0, 1, 4}) script.fetch(offset);
  script.commit(6);
  const OutsideGroupFigures group = script.verdict().outside->groups.front().second;
  CHECK(group.known("fetched") == 5);
  CHECK(group.known("refetched") == 1);
  CHECK(group.known("skipped") == 2);
  CHECK(group.known("committed_lag_at_end") == 2);
  CHECK(!group.known("processed"));
}

TEST_CASE("bad input closes only its own connection", "[serve]") {
  using namespace std::string_literals;
  Script script;
  script.produce(batch_of({"a"}));
  for (const std::string& frame :
       {""s, "\0\x38\0\0\0\0\0\1\0\0"s, "\0\0\0\2\0\0\0\1\0\0"s, "\0\3\0\1\0\0\0\1\0\0\x7f\xff\xff\xff"s}) {
    const std::size_t warnings = script.client.warnings.size();
    const std::int32_t connection = script.client.connect(0);
    script.client.hand_in({.kind = Input::Kind::frame, .connection = connection, .bytes = frame});
    script.client.wait(10ms);
    CHECK(script.client.open == std::set{1});
    CHECK(script.client.warnings.size() == warnings + 1);
  }
  CHECK(script.verdict().outside->applications.front().second["rejected_connections"] == 4);
}

}  // namespace kafkasim::sim::wire::verdict_test
