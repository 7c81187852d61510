// reconcile.jsonl: one step of a member towards its target assignment, by Kafka's CurrentAssignmentBuilder.
#include <set>

#include "core/group/consumer/reconciliation.hpp"
#include "tests/golden/partition_names.hpp"
#include "tests/golden/recorded_rules.hpp"

namespace kafkasim::golden {
namespace {

bool has_unknown_member_state(const Json& golden_case) { return golden_case.at("member").at("state") == "UNKNOWN"; }

Verdict judge_reconciliation(const Json& golden_case) {
  PartitionNames names;
  const CurrentAssignment current = names.current(golden_case.at("member"));
  const Assignment target = names.partitions(golden_case.at("target"));
  const Json& reported = golden_case.at("reported_owned");
  const Assignment owned = names.partitions(reported);
  std::set<TopicPartition> taken;
  for (const auto& entry : golden_case.at("owned_by_others").items()) taken.insert(names.partition(entry.key()));
  for (const AssignedPartition& entry : current.pending_revocation) taken.insert(entry.partition);
  const core::ReconciliationInput input{.target_epoch = golden_case.at("target_epoch").get<std::int32_t>(),
                                        .target = target,
                                        .owned = reported.is_null() ? nullptr : &owned,
                                        .subscribes = [](TopicId) { return true; },
                                        .has_owner = [&taken](TopicPartition tp) { return taken.contains(tp); }};
  return {golden_case.at("expect").dump(), names.json(core::reconciled(current, input, kRecordedRules)).dump()};
}

}  // namespace

Adapter reconcile_adapter() {
  return {"reconcile",
          judge_reconciliation,
          {{has_unknown_member_state,
            "a member state that only a newer broker can write, and all brokers have one release"}}};
}

}  // namespace kafkasim::golden
