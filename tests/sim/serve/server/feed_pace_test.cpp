// When the feed sends its records.
#include "sim/serve/server/feed_pace.hpp"

#include "tests/support/catch.hpp"

namespace kafkasim::sim::wire::feed_pace_test {
namespace {

std::size_t due_after(Duration time, FeedPace& pace, FeedProgress& progress) {
  for (const Instant end = progress.now + time; progress.now < end; progress.now += 10ms) pace.records_due(progress);
  return pace.records_due(progress);
}

}  // namespace

TEST_CASE("the feed keeps records back until the worker has met the fault", "[serve]") {
  FeedPace pace{200, FeedMode::after_fault, false};
  FeedProgress progress;
  CHECK(due_after(3s, pace, progress) == 50);
  progress.committed = 50;
  CHECK(due_after(3s, pace, progress) == 180);
  progress.fault_begins = progress.now;
  progress.fault_ends = progress.now + 30s;
  CHECK(due_after(35s, pace, progress) == 180);
  SECTION("the worker commits") {
    progress.committed = 180;
    CHECK(due_after(1s, pace, progress) == 200);
  }
  SECTION("the worker has stopped") { CHECK(due_after(6s, pace, progress) == 200); }
}

TEST_CASE("a short feed keeps its last record back only for a fault", "[serve]") {
  for (const FeedMode mode : {FeedMode::steady, FeedMode::after_fault}) {
    FeedPace pace{3, mode, false};
    FeedProgress progress{.committed = 1};
    CHECK(due_after(3s, pace, progress) == (mode == FeedMode::steady ? 3U : 2U));
  }
}

TEST_CASE("a slow feed outlasts the default heartbeat interval after the first commit", "[serve]") {
  FeedPace pace{200, FeedMode::slow, true};
  FeedProgress progress;
  CHECK(due_after(1s, pace, progress) == 50);
  progress.committed = 50;
  CHECK(due_after(4s, pace, progress) < 180);
  CHECK(due_after(1s, pace, progress) == 180);
}

TEST_CASE("a burst follows the first commit, and the rest waits for the fault", "[serve]") {
  FeedPace pace{200, FeedMode::burst, true};
  FeedProgress progress;
  CHECK(due_after(1s, pace, progress) == 50);
  progress.committed = 50;
  CHECK(pace.records_due(progress) == 150);
  CHECK(due_after(3s, pace, progress) == 150);
  progress.fault_begins = progress.now;
  CHECK(due_after(3s, pace, progress) == 180);
}

TEST_CASE("the feed waits for a fetch instead of a commit if the worker never commits", "[serve]") {
  FeedPace pace{200, FeedMode::after_fault, true};
  FeedProgress progress{.commits = false};
  CHECK(due_after(3s, pace, progress) == 180);
  progress.fault_begins = progress.last_fetch = progress.now;
  CHECK(due_after(1s, pace, progress) == 180);
  progress.last_fetch = progress.now;
  CHECK(due_after(1s, pace, progress) == 200);
}

TEST_CASE("a feed can send all records at once", "[serve]") {
  CHECK(FeedPace{200, FeedMode::at_once, false}.records_due({}) == 200);
}

}  // namespace kafkasim::sim::wire::feed_pace_test
