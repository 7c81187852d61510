#include "core/queue/direct_call.hpp"

#include <algorithm>

#include "core/base/invariant.hpp"

namespace kafkasim::queue {
namespace {
constexpr std::uint64_t kJitterSteps = 1'000;
}  // namespace

std::optional<Duration> DirectCall::ended(Outcome outcome, const CallSettings& settings, Choices& choices) {
  INVARIANT(state_ == State::open, "a call ends once");
  if (outcome == Outcome::done) {
    state_ = State::done;
    return std::nullopt;
  }
  maybe_done_ = maybe_done_ || outcome == Outcome::unknown;
  if (attempts_ >= settings.attempts) {
    state_ = maybe_done_ ? State::unknown : State::failed;
    return std::nullopt;
  }
  // The backoff starts at one second and doubles with each attempt. It is multiplied by a uniform factor below 1.
  Duration backoff = 1s;
  for (std::int32_t i = 1; i < attempts_ && backoff < settings.max_backoff; ++i) backoff *= 2;
  ++attempts_;
  const auto step = static_cast<std::int64_t>(choices.below(Choice::backoff_jitter, kJitterSteps));
  return std::min(backoff, settings.max_backoff) / static_cast<std::int64_t>(kJitterSteps) * step;
}

}  // namespace kafkasim::queue
