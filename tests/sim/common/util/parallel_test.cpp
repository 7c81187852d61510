#include "sim/common/util/parallel.hpp"

#include <atomic>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include "tests/support/catch.hpp"

namespace kafkasim::sim {

TEST_CASE("results are reported in order, whichever job ends first", "[cli]") {
  for (const std::size_t jobs : {1U, 2U, 8U}) {
    std::vector<int> results(20, 0), reported;
    const bool completed = run_ordered(20, jobs,
                                       {[&](std::size_t i) {
                                          if (i % 4 == 0) std::this_thread::sleep_for(std::chrono::milliseconds{3});
                                          results[i] = static_cast<int>(i * i);
                                        },
                                        [&](std::size_t i) {
                                          reported.push_back(results[i]);
                                          return true;
                                        },
                                        {}});
    CHECK(completed);
    REQUIRE(reported.size() == 20);
    for (int i = 0; i < 20; ++i) CHECK(reported[static_cast<std::size_t>(i)] == i * i);
  }
}

TEST_CASE("an exception is rethrown after the results before it were reported", "[cli]") {
  for (const std::size_t jobs : {1U, 3U}) {
    std::size_t reported = 0;
    std::string message;
    try {
      run_ordered(10, jobs,
                  {[](std::size_t i) {
                     if (i >= 6) throw std::runtime_error{"piece " + std::to_string(i)};
                   },
                   [&](std::size_t) {
                     ++reported;
                     return true;
                   },
                   {}});
    } catch (const std::runtime_error& error) {
      message = error.what();
    }
    CHECK(message == "piece 6");
    CHECK(reported == 6);
  }
}

TEST_CASE("no further job starts after a callback asks to stop", "[cli]") {
  std::atomic<std::size_t> begun = 0;
  CHECK_FALSE(run_ordered(1000, 2,
                          {[&](std::size_t) {
                             ++begun;
                             std::this_thread::sleep_for(std::chrono::milliseconds{1});
                           },
                           [](std::size_t i) { return i < 3; },
                           {}}));
  CHECK(begun < 900);
  std::atomic<bool> stop = false;
  CHECK_FALSE(run_ordered(2, 2,
                          {[&](std::size_t) {
                             while (!stop) std::this_thread::yield();
                           },
                           [](std::size_t) { return true; },
                           [&] {
                             stop = true;
                             return false;
                           }}));
  CHECK(run_ordered(0, 2, {}));
}

}  // namespace kafkasim::sim
