// Which findings of `kafkasim test` are bugs, warnings or notes, and which cures they get.
#include "sim/apptest/bugs.hpp"

#include <cstdint>
#include <string>
#include <vector>

#include "sim/apptest/cure_choice.hpp"
#include "sim/apptest/cures.hpp"
#include "sim/apptest/outputs.hpp"
#include "sim/apptest/verdict.hpp"
#include "sim/scenario/model/outside_spec.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::sim::apptest::bugs_test {
namespace {

// A relay that writes one record for each of 200. A test changes its run with a fault.
struct Relay {
  explicit Relay(const std::string& library = "librdkafka") {
    options.processes.worker = "relay";
    run.fed = 200;
    run.applications.emplace_back().name = kWorkerName;
    run.groups.emplace_back().name = "g";
    worker().libraries = {library};
    worker().groups = {"g"};
    worker().topics = {"invoices"};
    worker().acks = {"all"};
    worker().set("received", 200);
    worker().set("sent", 200);
    worker().set("stored", 200);
    worker().set("offset_commits", 10);
    baseline.first = baseline.second = run;
    run.fault_at = 1;
  }

  ObservedApplication& worker() { return run.applications.front(); }
  ObservedGroup& group() { return run.groups.front(); }
  void set_always(ObservedApplication::Key figure, std::int64_t value) {
    for (Observed* observed : {&run, &baseline.first, &baseline.second})
      observed->applications.front().set(figure, value);
  }
  void write_again(std::int64_t copies) {
    worker().set("stored", 200 + copies);
    worker().set("equal_copies", copies);
  }
  void redeliver(std::int64_t copies) {
    write_again(copies);
    worker().set("received", 200 + copies);
  }
  Bug finding(const std::string& kind) const {
    const std::vector<Bug> bugs = find_bugs({kind, kind}, run, baseline, options);
    REQUIRE(bugs.size() == 1);
    return bugs.front();
  }
  std::string verdict(const std::string& kind) const {
    const Bug bug = finding(kind);
    return (bug.is_proven ? "bug " : bug.note ? "note " : "warning ") + bug.id;
  }

  TestOptions options;
  Baseline baseline;
  Observed run;
};

}  // namespace

TEST_CASE("redelivery is a note unless the requests show an error of the worker", "[apptest]") {
  Relay relay;
  relay.redeliver(20);
  std::string expected = "warning redelivered";
  SECTION("at least once") { expected = "note redelivered"; }
  SECTION("it keeps its offsets elsewhere") {
    relay.set_always("offset_commits", 0);
    expected = "note redelivered";
  }
  SECTION("it has no commits, and repeats a quarter") {
    relay.set_always("offset_commits", 0);
    relay.redeliver(50);
  }
  SECTION("it resumes below the committed offset") { relay.group().set("early_starts", 1); }
  SECTION("it has a new group id") { relay.worker().groups.emplace_back("h"); }
  SECTION("it has transactions") {
    relay.set_always("committed_transactions", 10);
    expected = "bug redelivered";
  }
  SECTION("the user allows no copy") {
    relay.options.unique_records = true;
    expected = "bug redelivered";
  }
  CHECK(relay.verdict("kill-before-commit") == expected);
}

TEST_CASE("a second send is a note only if the fault can make a send fail", "[apptest]") {
  Relay relay;
  relay.write_again(5);
  CHECK(relay.verdict("late-produce-response") == "note resent");
  CHECK(relay.verdict("rejected-commit") == "warning resent");
  CHECK(relay.verdict("forced-rebalance") == "warning resent");
}

TEST_CASE("a stall is a note only if it is inside one call of the library", "[apptest]") {
  Relay relay;
  relay.worker().set("unread", 20);
  CHECK(relay.verdict("too-few-replicas") == "bug unfinished-worker");
  CHECK_FALSE(relay.finding("too-few-replicas").may_be_in_library);
  relay.worker().set("owes_offsets", 1);
  CHECK(relay.verdict("too-few-replicas") == "note unfinished-worker");
  relay.worker().libraries = {"java"};
  CHECK(relay.verdict("too-few-replicas") == "bug unfinished-worker");
}

TEST_CASE("a run that lacks only its last commit after a broker's stop is repeated", "[apptest]") {
  Relay relay{"kafkajs"};
  relay.group().set("fetched", 200);
  relay.group().set("has_uncommitted", 1);
  CHECK(relay.verdict("rolling-restart") == "warning unfinished-worker");
  CHECK(relay.finding("rolling-restart").may_be_in_library);
  CHECK_FALSE(relay.finding("rejected-commit").may_be_in_library);
}

TEST_CASE("a worker without commits gets no cure for a commit or a reset", "[apptest]") {
  Relay relay;
  relay.set_always("offset_commits", 0);
  relay.worker().set("resets_forward", 1);
  SECTION("it skips a record") { relay.group().set("skipped", 1); }
  SECTION("it does not process a record") {
    relay.group().set("unprocessed", 1);
    relay.group().set("unprocessed_last", 1);
  }
  const Causes causes = relay.finding("kill-during-work").causes;
  CHECK(causes.shown.empty());
  CHECK(causes.general == say("test.cure.own-offsets"));
}

TEST_CASE("a worker that goes on after an abort and then idles gets the cure for the abort", "[apptest]") {
  Relay relay;
  relay.set_always("committed_transactions", 10);
  relay.set_always("commits_in_transactions", 1);
  relay.worker().set("aborted_transactions", 18);
  relay.worker().set("stored", 60);
  const Output output = whole_output(0, relay.run, relay.baseline);
  const Schedule schedule{"rejected-records", "rejected-records"};
  CHECK(causes_of("unfinished-worker", output, schedule, relay.run, relay.baseline).general == say("test.cure.rewind"));
}

TEST_CASE("the cure for the loop of kafka-python also says when to commit", "[apptest]") {
  Relay relay{"kafka-python"};
  relay.group().set("backward_commits", 1);
  relay.group().set("premature_commits", 1);
  CHECK(relay.finding("kill-during-work").causes.general ==
        say("test.cure.commit-in-loop") + " " + library_cure(Cure::commit, {"kafka-python"}));
}

TEST_CASE("the first finding has the cause that explains the most schedules", "[apptest]") {
  const auto ranks = [](const std::vector<std::string>& bug_of_each_schedule) {
    std::vector<ScheduleResult> schedules;
    for (const std::string& id : bug_of_each_schedule) {
      const std::string name = "schedule " + std::to_string(schedules.size());
      schedules.push_back({.schedule = {name, name}, .bugs = {{.id = id, .evidence = "", .causes = {.shown = {id}}}}});
    }
    decide_verdict(schedules);
    std::vector<int> found;
    for (const ScheduleResult& result : schedules) found.push_back(result.bugs.front().rank);
    return found;
  };
  CHECK(ranks({"ignored-error", "missing", "missing"}) == std::vector{2, 1, 0});
  CHECK(ranks({"ignored-error", "missing"}) == std::vector{1, 2});
}

TEST_CASE("an unknown library gets a notice before the options of Java", "[apptest]") {
  const std::string java = library_cure(Cure::acks, {"java"}), unknown = library_cure(Cure::acks, {});
  CHECK(java.starts_with("With Java:"));
  CHECK(unknown.ends_with(" " + java));
  CHECK(unknown.contains("not recognized"));
}

}  // namespace kafkasim::sim::apptest::bugs_test
