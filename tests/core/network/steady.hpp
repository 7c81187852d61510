// Turns for tests of client parts: choices without surprise, effects kept for looking at.
#pragma once

#include <map>
#include <vector>

#include "core/network/network_client.hpp"
#include "core/protocol/effects.hpp"
#include "tests/support/choices.hpp"

namespace kafkasim::core {

inline Instant at_ms(std::int64_t ms) { return Instant{std::chrono::milliseconds{ms}}; }

/// `Turn turn = steps.at(5)`: a turn at 5 ms; its effects replace those of the turn before.
struct Steps {
  SteadyChoices choices;
  Outbox out;
  Turn at(std::int64_t ms) {
    out.clear();
    return Turn{at_ms(ms), at_ms(ms), choices, out};
  }
  template <class What>
  std::vector<What> all() const {
    std::vector<What> found;
    for (const Effect& effect : out.effects())
      if (const auto* value = get_if<What>(&effect)) found.push_back(*value);
    return found;
  }
  template <class What>
  std::vector<What> notes() const {
    std::vector<What> found;
    for (const Note& note : all<Note>())
      if (const auto* value = get_if<What>(&note)) found.push_back(*value);
    return found;
  }
};

/// The connection stands, and its API versions are known.
inline void establish(NetworkClient& network, ChannelId channel, Turn& turn) {
  network.on_connected(channel, turn);
  network.on_response(channel, 0, turn);
}

}  // namespace kafkasim::core
