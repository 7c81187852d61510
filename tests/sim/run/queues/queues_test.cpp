// Message queues and direct services: delivery to their clients, with and without faults.
#include "tests/sim/run/expect/ask.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim::queues_test {
namespace {

using testing::broken;

// Ten orders a second for ten seconds, from 1 s on.
std::string shop(const std::string& queue, const std::string& worker, const std::string& timeline = "") {
  return "name: a shop\nduration: 60s\ntopics: { t: {} }\nqueues: { jobs: { " + queue +
         " } }\nproducers: { store: { queue: jobs, rate: 10/s, count: 100, start: 1s, key: sequence(100) } }\n"
         "consumers: { work: { queue: jobs, " +
         worker + " } }\n" + (timeline.empty() ? "" : "timeline:\n" + timeline);
}

}  // namespace

TEST_CASE("every kind of queue delivers each message once if there is no fault", "[workload][queue]") {
  for (const char* queue : {"", "kind: quorum", "single.active.consumer: true", "kind: sqs", "kind: sqs, fifo: true",
                            "kind: redis", "kind: redis, saves: always"}) {
    INFO(queue);
    CHECK(broken(shop(queue, "members: 3, process: 50ms"),
                 {"acked(store) == 100", "failed(store) == 0", "indeterminate(store) == 0", "delivered(work) == 100",
                  "processed(work) == 100", "redelivered(work) == 0", "in_hand(work) == 0", "unread(work) == 0"}) ==
          "");
  }
}

TEST_CASE("a classic queue is down with its machine, and a quorum queue stays available (RQ-15)", "[workload][queue]") {
  const std::string crash = "  - { at: 5.05s, crash: jobs, for: 3s }\n";
  // The messages of three seconds are rejected, and the producer does not retry them.
  CHECK(broken(shop("", "process: 1ms", crash),
               {"failed(store) == 30", "acked(store) == 70", "processed(work) == 70", "lost(store) == 0"}) == "");
  CHECK(broken(shop("kind: quorum", "process: 1ms", crash),
               {"failed(store) == 0", "acked(store) == 100", "processed(work) == 100"}) == "");
}

TEST_CASE("a power loss destroys the messages of a classic queue (RQ-4)", "[workload][queue]") {
  const std::string power_loss = "  - { at: 6.05s, power_loss: jobs, for: 1s }\n";
  CHECK(broken(shop("", "start: 20s", power_loss),
               {"lost(store) == 51", "failed(store) == 10", "processed(work) == 39"}) == "");
  CHECK(broken(shop("kind: quorum", "start: 20s", power_loss), {"lost(store) == 0", "processed(work) == 100"}) == "");
}

TEST_CASE("a crashed process is detected at once, and an unresponsive machine after a minute (RQ-13)",
          "[workload][queue]") {
  struct Case {
    const char* fault;
    const char* noticed;
  };
  for (const Case& row : {Case{"crash", "elapsed(blow, delivered(work) > 0) between 1s and 1.1s"},
                          Case{"power_loss", "elapsed(blow, delivered(work) > 0) between 60s and 60.1s"},
                          Case{"freeze", "elapsed(blow, delivered(work) > 0) between 60s and 60.1s"}}) {
    INFO(row.fault);
    // At the time of the fault, the slow consumer has received all messages and processed one.
    const std::string yaml =
        std::string{
            "name: two\nduration: 100s\nsettle: 0s\ntopics: { t: {} }\nqueues: { jobs: {} }\n"
            "producers: { store: { queue: jobs, rate: 10/s, count: 100 } }\n"
            "consumers: { slow: { queue: jobs, process: 10s }, work: { queue: jobs, start: 13s } }\n"
            "timeline:\n  - { id: blow, at: 12s, "} +
        row.fault + ": slow/1 }\n";
    CHECK(broken(yaml, {row.noticed, "processed(slow) == 1", "processed(work) == 99"}) == "");
  }
}

TEST_CASE("a caller retries when an instance crashes during the call (DC-2)", "[workload][queue]") {
  const std::string yaml =
      "name: calls\nduration: 30s\ntopics: { t: {} }\ndirect: { pay: {} }\n"
      "producers: { caller: { queue: pay, rate: 10/s, count: 100, start: 1s } }\n"
      "consumers: { called: { queue: pay, members: 2, process: 90ms } }\n"
      "timeline:\n  - { at: 5.05s, crash: called/1 }\n";
  CHECK(broken(yaml, {"acked(caller) == 100", "failed(caller) == 0", "processed(called) == 100",
                      "delivered(called) == 101", "redelivered(called) == 1"}) == "");
}

TEST_CASE("a scenario with only queues or services needs no topic", "[workload][queue]") {
  CHECK(broken("name: a queue\nqueues: { jobs: {} }\nproducers: { store: { queue: jobs, rate: 10/s, count: 50 } }\n"
               "consumers: { work: { queue: jobs } }\nduration: 10s\n",
               {"processed(work) == 50", "acked(store) == 50", "acked() == 0", "offline() == 0"}) == "");
  CHECK(broken("name: calls\ndirect: { pay: {} }\nproducers: { shop: { queue: pay, rate: 10/s, count: 50 } }\n"
               "consumers: { till: { queue: pay } }\nduration: 10s\n",
               {"processed(till) == 50", "acked(shop) == 50"}) == "");
}

}  // namespace kafkasim::sim::queues_test
