// The short histories of records: which steps and faults they keep, and which parts merge.
#include <string>
#include <vector>

#include "sim/api/run.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::short_histories_test {

// The ids of the message and of those inside it.
std::string ids_in(const Message& message) {
  std::string ids = " " + std::string{message.id()} + " ";
  for (const MessageArgument& argument : message.arguments())
    for (const Message& inner : argument.messages) ids += ids_in(inner);
  return ids;
}

struct Row {
  const char* title;
  const char* scenario;
  Figure figure;
  std::size_t parts;
  std::vector<std::string> told, omitted;  // in the largest part
};

constexpr const char* kTopic = "name: x\nstart: warm\nduration: 30s\ntopics: { t: { assignment: [[1, 2, 3]] } }\n";

std::vector<Row> rows() {
  return {
      {"two faults lose records together",
       "producers: { p: { topic: t, rate: 20/s, config: { acks: 1 } } }\n"
       "timeline: [{ at: 8s, freeze: followers of t-0, for: 3s }, { at: 10s, crash: broker 1 }]\n",
       Figure::lost,
       1,
       {"verb.impairment.frozen", "verb.impairment.crashed", "aside.loss.acks-1", "short.loss.led-without"},
       {"minor.loss.truncated-as-follower"}},
      {"acks does not matter if all replicas lose power",
       "producers: { p: { topic: t, rate: 20/s, config: { acks: 1 } } }\n"
       "timeline: [{ at: 3s, power_loss: all brokers, for: 2s }]\n",
       Figure::lost,
       1,
       {"verb.impairment.power-lost", "short.loss.not-flushed"},
       {"aside.loss.acks-1"}},
      {"a retry reorders records",
       "producers: { p: { topic: t, rate: 1000/s, config: { acks: 1 } } }\n"
       "timeline: [{ at: 10s, crash: broker 1 }]\n",
       Figure::reordered,
       1,
       {"short.copy.overtaken", "aside.copy.not-idempotent"},
       {}},
      {"two crashes of a member have one history",
       "producers: { p: { topic: t, rate: 20/s } }\n"
       "consumers: { g: { topics: [t], config: { session.timeout.ms: 6000 } } }\n"
       "timeline: [{ at: 3s, crash: g/1, for: 1s }, { at: 22s, crash: g/1, for: 1s }]\n",
       Figure::redelivered,
       1,
       {"short.before-commit", "verb.impairment.crashed"},
       {"minor.position.committed"}},
      {"the exceptions of a slow member add up",
       "producers: { p: { topic: t, rate: 20/s } }\n"
       "consumers: { g: { topics: [t], commit: sync, config: { max.poll.interval.ms: 3000 } } }\n"
       "timeline: [{ at: 8s, slow: g/1, process: 5s, for: 2s }]\n",
       Figure::none,
       1,
       {"short.decision.poll_interval_exceeded", "verb.reason.long-record"},
       {"decision.member_left"}},
      {"a delivery timeout has the cause of its wait",
       "producers:\n  p: { topic: t, rate: 20/s, config: { delivery.timeout.ms: 3000, request.timeout.ms: 2000 } }\n"
       "timeline: [{ at: 5s, crash: broker 1 }]\n",
       Figure::failed,
       1,
       {"cause.leader", "decision.batch_expired"},
       {"cause.former-leader"}},
  };
}

TEST_CASE("a short history has the decisive steps, and its parts add up", "[analysis]") {
  for (const Row& row : rows()) {
    INFO(row.title);
    const Result result = *run_scenario(testing::load_text(std::string{kTopic} + row.scenario).at(0), {});
    const Problem* problem = nullptr;
    for (const Problem& listed : result.problems)
      if (problem == nullptr && listed.is_sum && listed.figure == row.figure) problem = &listed;
    REQUIRE(problem != nullptr);
    REQUIRE(problem->parts.size() == row.parts);
    std::int64_t records = 0;
    for (const ProblemPart& part : problem->parts) {
      records += part.amount;
      CHECK(part.causes.size() <= 2);
    }
    CHECK(records == problem->total);
    const std::string ids = ids_in(clauses(problem->parts.front().sentences()));
    INFO(ids);
    for (const std::string& id : row.told) CHECK(ids.contains(" " + id + " "));
    for (const std::string& id : row.omitted) CHECK(!ids.contains(" " + id + " "));
  }
}

}  // namespace kafkasim::sim::short_histories_test
