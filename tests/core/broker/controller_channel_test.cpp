// When the thread that fetches metadata notices a timeout.
#include "core/broker/controller_channel.hpp"

#include "tests/core/network/steady.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::controller_channel_test {

struct Fetching {
  Fetching() {
    Turn turn = steps.at(0);
    channel.begin(turn);
  }
  /// Fires the channel's timers until it closes its connection, and returns that time in milliseconds.
  std::int64_t time_of_close() {
    for (;;) {
      const std::int64_t due = (steps.all<SetTimer>().back().at - at_ms(0)) / 1ms;
      Turn turn = steps.at(due);
      channel.on_timer(turn);
      if (!steps.notes<ConnectionLost>().empty()) return due;
    }
  }

  Steps steps;
  ControllerChannel channel{ControllerLink::metadata, NodeId{101}, {50ms, 500ms, 3s, Duration::max(), 3s}};
};

TEST_CASE("a connection attempt for metadata ends with the poll in which it times out", "[broker]") {
  CHECK(Fetching{}.time_of_close() == 12'000);  // the setup timeout is 10 s
}

TEST_CASE("a metadata fetch times out after one poll or after two", "[broker]") {
  for (const std::uint64_t draw : {0U, 1U}) {
    Fetching fetching;
    fetching.steps.choices.fixed[Choice::timer_phase] = draw;
    Turn turn = fetching.steps.at(1);
    fetching.channel.on_connected(channel_base(ControllerLink::metadata) + 101, turn);
    fetching.channel.send(MetadataFetchRequest{}, turn);
    CHECK(fetching.time_of_close() == (draw == 0 ? 6'001 : 3'001));
  }
}

}  // namespace kafkasim::core::controller_channel_test
