// assignor-sequences.jsonl: a group over several generations. Each round starts from Kafka's previous assignment.
#include "tests/golden/assignments.hpp"

namespace kafkasim::golden {
namespace {

bool uses_server_side_assignor(const Json& golden_case) {
  return core::find_assignor(golden_case.at("assignor").get<std::string>()) == nullptr;
}

Verdict judge_rounds(const Json& golden_case) {
  const core::Assignor* const assignor = core::find_assignor(golden_case.at("assignor").get<std::string>());
  for (const Json& round : golden_case.at("rounds")) {
    const AssignmentCase input{round.at("topics"), round.at("members")};
    const std::string where = "generation " + round.at("generation").dump() + ": ";
    const Verdict verdict{where + round.at("expected").dump(), where + input.answer(*assignor).dump()};
    if (!verdict.passed()) return verdict;
  }
  return {};
}

}  // namespace

Adapter assignor_sequences_adapter() {
  return {"assignor-sequences",
          judge_rounds,
          {{uses_server_side_assignor, "an assignor of the consumer protocol (KIP-848), which is not modelled"}}};
}

}  // namespace kafkasim::golden
