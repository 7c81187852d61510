// What heartbeats, sessions and parked fetches cause at the controller afterwards.
#include "tests/core/controller/host.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::testing::later_test {
namespace {

/// Brokers 1 and 2 are unfenced; 2 has applied the metadata up to record 20.
BrokerRegistry two_brokers() {
  BrokerRegistry registry;
  registry.registered(b(1), false, 10);
  registry.registered(b(2), false, 11);
  registry.touch(b(2), false, 20);
  return registry;
}

/// Whether broker 1, which leads no partition any more, is allowed to shut down.
bool may_shut_down(const BrokerRegistry& registry) {
  return registry.next({b(1), BrokerEpoch{11}, 20, false, true}, false) == BrokerControlState::shutdown_now;
}

TEST_CASE("a repeated controlled shutdown request keeps the metadata offset of the first (R3.18)", "[later]") {
  BrokerRegistry registry = two_brokers();
  registry.shutting_down(b(1), 20);
  registry.shutting_down(b(1), 30);
  CHECK(may_shut_down(registry));
}

TEST_CASE("a broker whose registration changed delays a controlled shutdown until its next heartbeat (R3.18)",
          "[later]") {
  BrokerRegistry registry = two_brokers();
  registry.shutting_down(b(1), 20);
  registry.changed(b(2), false);
  CHECK_FALSE(may_shut_down(registry));
  registry.touch(b(2), false, 20);
  CHECK(may_shut_down(registry));
}

TEST_CASE("brokers in controlled shutdown do not wait for each other (R3.18)", "[later]") {
  BrokerRegistry registry = two_brokers();
  registry.registered(b(3), false, 12);
  registry.touch(b(3), false, 15);
  registry.shutting_down(b(1), 20);
  CHECK_FALSE(may_shut_down(registry));
  registry.shutting_down(b(3), 20);
  CHECK(may_shut_down(registry));
}

TEST_CASE("a broker that is fenced during controlled shutdown is in the fenced state (R3.14, R3.18)", "[later]") {
  BrokerRegistry registry = two_brokers();
  registry.shutting_down(b(1), 20);
  registry.touch(b(1), true, 20);
  CHECK(registry.current(b(1)) == BrokerControlState::fenced);
}

TEST_CASE("each delayed metadata fetch completes after its own maximum wait (R3.34)", "[later]") {
  Host host{image_of(3, {bs({1, 2, 3})})};
  host.alive = {};
  host.start();
  host.send(b(1), MetadataFetchRequest{b(1), 50, 300ms});
  host.send(b(2), MetadataFetchRequest{b(2), 50, 200ms});
  host.run_until(at(1s));
  REQUIRE(host.replies.size() == 2);
  CHECK(host.replies[0].first == at(200ms));
  CHECK(host.replies[1].first == at(300ms));
}

TEST_CASE("the expired session of an old process does not fence the newly registered one (R3.12, R3.15)", "[later]") {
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

TEST_CASE("a broker that was fenced while frozen is unfenced by its next heartbeat (R3.14, R3.15)", "[later]") {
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

}  // namespace
}  // namespace kafkasim::core::testing::later_test
