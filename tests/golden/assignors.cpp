// assignors.jsonl: one assignment on given members, by Kafka's own assignors.
#include <algorithm>

#include "tests/golden/assignments.hpp"
#include "tests/golden/server_assignors.hpp"

namespace kafkasim::golden {
namespace {

/// What the sticky ones give is told in the order of partitions there, not in their own.
Json in_order(Json assignment) {
  for (Json& partitions : assignment) std::sort(partitions.begin(), partitions.end());
  return assignment;
}

Verdict check_assignment(const Json& golden_case) {
  const std::string name = golden_case.at("assignor").get<std::string>();
  if (core::find_assignor(name) == nullptr) return judge_server_assignor(name, golden_case);
  const AssignmentCase given{golden_case.at("topics"), golden_case.at("members")};
  const Json seen = given.answer(*core::find_assignor(name));
  const Json& expected = golden_case.at("expected");
  if (name.find("sticky") == std::string::npos) return {expected.dump(), seen.dump()};
  return {in_order(expected).dump(), in_order(seen).dump()};
}

}  // namespace

Adapter assignors_adapter() { return {"assignors", check_assignment, {}}; }

}  // namespace kafkasim::golden
