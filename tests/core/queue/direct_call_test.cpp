#include "core/queue/direct_call.hpp"

#include <initializer_list>
#include <vector>

#include "core/queue/service.hpp"
#include "tests/core/network/steady.hpp"
#include "tests/core/queue/deliveries.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::queue::direct_call_test {
namespace {

DirectCall call_after(std::initializer_list<Outcome> outcomes) {
  SteadyChoices choices;
  DirectCall call{order(0)};
  for (const Outcome outcome : outcomes) call.ended(outcome, CallSettings{}, choices);
  return call;
}

}  // namespace

TEST_CASE("a direct call ends as done, failed or unknown (DC-2, DC-6)", "[queue]") {
  using State = DirectCall::State;
  struct Case {
    std::initializer_list<Outcome> outcomes;
    State state;
    int attempts;
  };
  const Case cases[] = {
      {{}, State::open, 1},
      {{Outcome::done}, State::done, 1},
      {{Outcome::refused}, State::open, 2},
      {{Outcome::refused, Outcome::unknown, Outcome::done}, State::done, 3},
      {{Outcome::refused, Outcome::refused, Outcome::refused}, State::failed, 3},
      {{Outcome::unknown, Outcome::refused, Outcome::refused}, State::unknown, 3},
  };
  for (const Case& row : cases) {
    const DirectCall call = call_after(row.outcomes);
    CHECK(call.state() == row.state);
    CHECK(call.attempts() == row.attempts);
  }
}

TEST_CASE("the backoff between attempts doubles up to its limit (DC-6)", "[queue]") {
  SteadyChoices choices;
  choices.fixed[Choice::backoff_jitter] = 500;  // 500 of 1,000 steps: half of the backoff
  DirectCall call{order(0)};
  const CallSettings many_attempts{.attempts = 8};
  std::vector<Duration> pauses;
  while (const auto pause = call.ended(Outcome::refused, many_attempts, choices)) pauses.push_back(*pause);
  CHECK(pauses == std::vector<Duration>{500ms, 1s, 2s, 4s, 8s, 10s, 10s});
}

TEST_CASE("a service rejects calls without an instance and drops the calls of an instance that leaves", "[queue]") {
  constexpr WorkerId kFirst{1}, kSecond{2};
  Service service;
  CHECK_FALSE(service.call(order(0)));
  service.join(kFirst);
  service.join(kSecond);
  std::vector<Delivery> calls;
  for (std::int64_t i = 1; i <= 4; ++i) calls.push_back(service.call(order(i)).value());
  CHECK(text(calls) == "1:1 2:2 1:3 2:4");
  CHECK(service.answer(calls[0].tag) == order(1));
  CHECK(service.leave(kFirst) == std::vector<Message>{order(3)});
  CHECK_FALSE(service.answer(calls[2].tag));
  CHECK(service.call(order(5))->worker == kSecond);
}

}  // namespace kafkasim::queue::direct_call_test
