// The ListOffsets requests that follow a seek to the beginning or the end of a partition (C-22).
#include "tests/core/client/consumer/member.hpp"
#include "tests/support/catch.hpp"

namespace kafkasim::core::test::offset_reset_test {

TEST_CASE("a consumer does not repeat ListOffsets while the request is in flight (C-22)", "[consumer]") {
  FakeCluster cluster = member();
  cluster.pass(500ms);
  cluster.held = {"ListOffsets"};
  cluster.seek_to(orders(0), OffsetSpec::earliest);
  for (int i = 0; i < 5; ++i) cluster.poll(200ms);
  CHECK(cluster.take("ListOffsets->") == "ListOffsets->1 orders-0=earliest\n");
}

TEST_CASE("a new seek does not wait for the backoff of the previous seek (C-22, C-27)", "[consumer]") {
  FakeCluster cluster = member();
  cluster.pass(500ms);
  cluster.errors["ListOffsets"] = {ErrorCode::LEADER_NOT_AVAILABLE};
  cluster.seek_to(orders(0), OffsetSpec::latest);
  cluster.poll(10ms);
  cluster.seek_to(orders(0), OffsetSpec::earliest);
  CHECK(cluster.poll(50ms) == "orders-0 0..4");
}

}  // namespace kafkasim::core::test::offset_reset_test
