#include "core/queue/sqs_queue.hpp"

#include "tests/core/queue/deliveries.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::queue::sqs_queue_test {
namespace {

constexpr WorkerId kFirst{1}, kSecond{2};

SqsQueue filled(std::int64_t orders, const SqsSettings& settings = {}, std::int64_t groups = 1) {
  SqsQueue queue{settings};
  for (std::int64_t i = 0; i < orders; ++i) queue.send(order(i, i % groups), kStart);
  return queue;
}

}  // namespace

TEST_CASE("a received message is hidden until it is deleted or its visibility timeout expires (SQ-2)", "[queue]") {
  SqsQueue queue = filled(3);
  CHECK(text(queue.receive(kFirst, 2, kStart)) == "1:0 1:1");
  CHECK(text(queue.receive(kSecond, 10, kStart + 1s)) == "2:2");
  CHECK(queue.receive(kSecond, 10, kStart + 29s).empty());
  CHECK(queue.next_visible() == kStart + 30s);
  CHECK(queue.remove(0, kStart + 29s));
  CHECK(text(queue.receive(kSecond, 10, kStart + 30s)) == "2:1*");
  CHECK(queue.stored(kStart + 30s) == 2);
}

TEST_CASE("a call returns ten messages at most (SQ-1)", "[queue]") {
  SqsQueue queue = filled(25);
  CHECK(queue.receive(kFirst, 100, kStart).size() == 10);
  CHECK(queue.receive(kFirst, 3, kStart).size() == 3);
}

TEST_CASE("only the latest receipt handle deletes a message (SQ-4)", "[queue]") {
  for (const bool fifo : {false, true}) {
    INFO("fifo " << fifo);
    SqsQueue queue = filled(1, {.fifo = fifo});
    const std::int64_t old = queue.receive(kFirst, 1, kStart).front().tag;
    // A standard queue accepts an expired handle if the message was not received again.
    SqsQueue late = queue;
    CHECK(late.remove(old, kStart + 40s) == !fifo);
    const std::int64_t latest = queue.receive(kSecond, 1, kStart + 30s).front().tag;
    CHECK_FALSE(queue.remove(old, kStart + 31s));
    CHECK(queue.remove(latest, kStart + 31s));
    CHECK(queue.stored(kStart + 31s) == 0);
  }
}

TEST_CASE("a changed visibility timeout counts from now and ends at most 12 h after the receive (SQ-3)", "[queue]") {
  SqsQueue queue = filled(1);
  const std::int64_t handle = queue.receive(kFirst, 1, kStart).front().tag;
  CHECK(queue.change_visibility(handle, 10min, kStart + 20s));
  CHECK(queue.next_visible() == kStart + 20s + 10min);
  CHECK(queue.change_visibility(handle, 12h, kStart + 1min));
  CHECK(queue.next_visible() == kStart + 12h);
  CHECK(queue.change_visibility(handle, 0s, kStart + 2min));
  CHECK(text(queue.receive(kSecond, 1, kStart + 2min)) == "2:0*");
  CHECK_FALSE(queue.change_visibility(handle, 1min, kStart + 3min));
}

TEST_CASE("a redrive policy dead-letters a message that was received too often (SQ-6)", "[queue]") {
  SqsQueue queue = filled(1, {.max_receive_count = 10});
  int receives = 0;
  for (Instant now = kStart; now < kStart + 1h; now += 30s)
    receives += static_cast<int>(queue.receive(kFirst, 1, now).size());
  CHECK(receives == 10);
  CHECK(queue.dead_letters() == std::vector<Message>{order(0, 0)});

  SqsQueue endless = filled(1);
  for (Instant now = kStart; now < kStart + 1h; now += 30s) CHECK(endless.receive(kFirst, 1, now).size() == 1);
}

TEST_CASE("messages expire after the retention period, received or not (SQ-7)", "[queue]") {
  SqsQueue queue = filled(5);
  CHECK(queue.receive(kFirst, 1, kStart + 95h).size() == 1);
  CHECK(queue.stored(kStart + 95h) == 5);
  CHECK(queue.stored(kStart + 96h) == 0);
  CHECK(queue.receive(kFirst, 10, kStart + 96h).empty());
}

TEST_CASE("a FIFO queue keeps the order of each group (SQ-8)", "[queue]") {
  SqsQueue queue = filled(6, {.fifo = true}, 2);  // groups 0 and 1 in turn
  CHECK(text(queue.receive(kFirst, 1, kStart)) == "1:0");
  CHECK(text(queue.receive(kSecond, 10, kStart)) == "2:1 2:3 2:5");  // the other group, in order
  CHECK(queue.receive(kSecond, 10, kStart + 29s).empty());           // both are in flight
  CHECK(queue.remove(0, kStart + 29s));
  CHECK(text(queue.receive(kSecond, 10, kStart + 29s)) == "2:2 2:4");
}

TEST_CASE("a FIFO queue fills a response from one group before it takes the next (SQ-8)", "[queue]") {
  SqsQueue queue = filled(9, {.fifo = true}, 3);
  CHECK(text(queue.receive(kFirst, 4, kStart)) == "1:0 1:3 1:6 1:1");
  CHECK(text(queue.receive(kSecond, 10, kStart)) == "2:2 2:5 2:8");
}

TEST_CASE("a standard queue deletes a visible message by its latest receipt handle (SQ-4)", "[queue]") {
  SqsQueue queue = filled(2);
  const std::int64_t second = queue.receive(kFirst, 2, kStart).back().tag;
  CHECK(text(queue.receive(kSecond, 1, kStart + 30s)) == "2:0*");
  CHECK(queue.remove(second, kStart + 31s));
  CHECK(queue.stored(kStart + 31s) == 1);
}

TEST_CASE("a FIFO queue deduplicates messages within five minutes (SQ-9)", "[queue]") {
  SqsQueue fifo{SqsSettings{.fifo = true}};
  SqsQueue standard;
  for (const Duration at : {0s, 299s, 300s, 301s}) {
    fifo.send(order(7, 0), kStart + at);
    standard.send(order(7, 0), kStart + at);
  }
  CHECK(fifo.stored(kStart + 301s) == 2);
  CHECK(standard.stored(kStart + 301s) == 4);
}

}  // namespace kafkasim::queue::sqs_queue_test
