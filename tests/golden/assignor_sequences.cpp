// assignor-sequences.jsonl: a group over several generations. Each round starts from Kafka's previous assignment.
#include "tests/golden/assignments.hpp"
#include "tests/golden/server_assignors.hpp"

namespace kafkasim::golden {
namespace {

Verdict judge_round(const std::string& name, const Json& round) {
  const core::Assignor* const assignor = core::find_assignor(name);
  if (assignor == nullptr) return judge_server_assignor(name, round);
  const AssignmentCase input{round.at("topics"), round.at("members")};
  return {round.at("expected").dump(), input.answer(*assignor).dump()};
}

Verdict judge_rounds(const Json& golden_case) {
  for (const Json& round : golden_case.at("rounds")) {
    const Verdict verdict = judge_round(golden_case.at("assignor").get<std::string>(), round);
    const std::string where = "generation " + round.at("generation").dump() + ": ";
    if (!verdict.passed()) return {where + verdict.expected, where + verdict.seen};
  }
  return {};
}

}  // namespace

Adapter assignor_sequences_adapter() { return {"assignor-sequences", judge_rounds, {}}; }

}  // namespace kafkasim::golden
