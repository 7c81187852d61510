// How the controller fences and unfences a broker around a restart or a freeze (R3.15).
#include <string>

#include "tests/core/controller/host.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::testing::fencing_test {

TEST_CASE("the expired session of an old process does not fence the newly registered one (R3.12, R3.15)",
          "[controller]") {
  Host host{image_of(3, {bs({1, 2, 3})})};
  host.alive = {b(2), b(3)};
  host.choices.script[Choice::timer_phase] = {1'000'000'000};  // checks at 1, 2.125, ..., 10 s
  host.start();
  host.run_until(at(9s + 1ns));
  host.register_broker(b(1), 7);
  host.run_until(at(9100ms));
  host.next_heartbeat[b(1)] = host.now;
  host.alive.insert(b(1));
  host.run_until(at(13s));
  std::string fenced;
  for (const auto& [when, note] : host.of<BrokerFencing>()) fenced += note.fenced ? "fenced " : "unfenced ";
  CHECK(fenced == "fenced unfenced ");
}

TEST_CASE("a broker that was fenced while frozen is unfenced by its next heartbeat (R3.14, R3.15)", "[controller]") {
  Host host{image_of(3, {bs({1, 2, 3})})};
  host.alive = {b(2), b(3)};
  host.start();
  host.run_until(at(12s));
  host.heartbeat(b(1));
  host.run_until(at(13s));
  std::string fenced;
  for (const auto& [when, note] : host.of<BrokerFencing>()) fenced += note.fenced ? "fenced " : "unfenced ";
  CHECK(fenced == "fenced unfenced ");
}

}  // namespace kafkasim::core::testing::fencing_test
