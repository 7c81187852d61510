// The rule of the uniform assignor that is newer than the cases in tests/golden (R5.50).
#include "core/group/consumer/server_assignor.hpp"

#include "tests/support/catch.hpp"

namespace kafkasim::core {

TEST_CASE("the uniform assignor leaves an extra partition with the member that has it", "[consumer-group]") {
  const TopicId topic{0};
  const Assignment two{{topic, 1}, {topic, 2}};
  const ServerAssignorInput input{{{"", {topic}, {{topic, 0}}}, {"", {topic}, two}}, {{topic, 3}}};
  CHECK(assign_uniformly(input).at(1) == two);
  CHECK(assign_uniformly(input, {.extra_partitions_stay = false}).at(0).size() == 2);
}

}  // namespace kafkasim::core
