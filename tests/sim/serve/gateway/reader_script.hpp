// A real application with one consumer, which writes a witness line for each record that it processes.
#pragma once

#include "tests/sim/serve/gateway/script.hpp"

namespace kafkasim::sim::wire {

// A member of g has fetched the offsets 0 to 3 of t-0.
struct ReaderScript : Script {
  explicit ReaderScript(const std::string& timeline = "", const std::string& application = "app")
      : Script{timeline, true, application} {
    for (const char* value : {"a", "c"}) produce(testing::batch_of({value, std::string{value} + "2"}));
    start();
    fetch(0);
    fetch(2);
  }

  void start() { member = join(60s); }
  void process(std::initializer_list<int> offsets) {
    for (const int offset : offsets)
      client.hand_in({.kind = Input::Kind::witness, .bytes = "t-0@" + std::to_string(offset) + "\n"});
  }
  void commit_as_member(std::int64_t offset) {
    ask(8, 7, [&](Data& request) {
      partition_in(request.set_text("group", "g").set_text("member", member).set("generation", generation))
          .set("offset", offset);
    });
    REQUIRE(partition_error() == ErrorCode::NONE);
  }
  void leave() {
    ask(13, 1, [&](Data& request) { request.set_text("group", "g").set_text("member", member); });
  }
  // It leaves the group, and a new consumer fetches after `pause`.
  void restart(Duration pause, std::int64_t offset) {
    leave();
    disconnect(0);
    client.wait(pause - 300ms);  // each of the three requests takes 100 ms
    start();
    fetch(offset);
  }

  std::string member;
};

inline constexpr const char* kNoDelay = "cluster: { config: { group.initial.rebalance.delay.ms: 0 } }\n";

}  // namespace kafkasim::sim::wire
