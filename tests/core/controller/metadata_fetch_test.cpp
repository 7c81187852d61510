// Metadata fetches that wait at the controller for new records (R3.34).
#include "tests/core/controller/host.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::testing::metadata_fetch_test {

TEST_CASE("each delayed metadata fetch completes after its own maximum wait (R3.34)", "[controller]") {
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

}  // namespace kafkasim::core::testing::metadata_fetch_test
