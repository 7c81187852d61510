// A direct call from a client to a service, with its retries. There is no queue, so only the caller holds the message
// (DC-1, DC-2, DC-6).
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/choices.hpp"
#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "core/queue/message.hpp"

namespace kafkasim::queue {

/// The outcome of an attempt as the caller sees it. `unknown`: it timed out, or the connection broke after sending.
enum class Outcome : std::uint8_t { done, refused, unknown };

struct CallSettings {
  std::int32_t attempts = 3;   // the maximum, including the first attempt
  Duration timeout = 60s;      // for each attempt
  Duration max_backoff = 20s;  // the backoff starts at 1 s and doubles; a random factor below 1 shortens it
  friend bool operator==(const CallSettings&, const CallSettings&) = default;
  FIELDS(attempts, timeout, max_backoff)
};

class DirectCall {
 public:
  /// `failed`: every attempt was refused. `unknown`: no attempt is known to have succeeded, but one may have.
  enum class State : std::uint8_t { open, done, failed, unknown };

  DirectCall() = default;
  explicit DirectCall(const Message& message) : message_{message} {}

  /// Ends the current attempt of an open call. Returns the backoff before the next attempt, or nothing if the call is
  /// finished.
  std::optional<Duration> ended(Outcome outcome, const CallSettings& settings, Choices& choices);

  State state() const { return state_; }
  std::int32_t attempts() const { return attempts_; }
  const Message& message() const { return message_; }

  friend bool operator==(const DirectCall&, const DirectCall&) = default;
  FIELDS(message_, state_, attempts_, maybe_done_)

 private:
  Message message_;
  State state_ = State::open;
  std::int32_t attempts_ = 1;  // including the current attempt
  bool maybe_done_ = false;    // the outcome of some attempt was unknown
};

}  // namespace kafkasim::queue
