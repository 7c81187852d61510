// When the controller allows a broker in controlled shutdown to stop (R3.18).
#include "tests/core/controller/host.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::testing::controlled_shutdown_test {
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

}  // namespace

TEST_CASE("a repeated controlled shutdown request keeps the metadata offset of the first (R3.18)", "[controller]") {
  BrokerRegistry registry = two_brokers();
  registry.shutting_down(b(1), 20);
  registry.shutting_down(b(1), 30);
  CHECK(may_shut_down(registry));
}

TEST_CASE("a broker whose registration changed delays a controlled shutdown until its next heartbeat (R3.18)",
          "[controller]") {
  BrokerRegistry registry = two_brokers();
  registry.shutting_down(b(1), 20);
  registry.changed(b(2), false);
  CHECK_FALSE(may_shut_down(registry));
  registry.touch(b(2), false, 20);
  CHECK(may_shut_down(registry));
}

TEST_CASE("brokers in controlled shutdown do not wait for each other (R3.18)", "[controller]") {
  BrokerRegistry registry = two_brokers();
  registry.registered(b(3), false, 12);
  registry.touch(b(3), false, 15);
  registry.shutting_down(b(1), 20);
  CHECK_FALSE(may_shut_down(registry));
  registry.shutting_down(b(3), 20);
  CHECK(may_shut_down(registry));
}

TEST_CASE("a broker that is fenced during controlled shutdown is in the fenced state (R3.14, R3.18)", "[controller]") {
  BrokerRegistry registry = two_brokers();
  registry.shutting_down(b(1), 20);
  registry.touch(b(1), true, 20);
  CHECK(registry.current(b(1)) == BrokerControlState::fenced);
}

}  // namespace kafkasim::core::testing::controlled_shutdown_test
