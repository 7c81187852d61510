// The rules of reconciliation that are newer than the cases in tests/golden (R5.22).
#include "core/group/consumer/reconciliation.hpp"

#include "tests/support/catch.hpp"

namespace kafkasim::core {
namespace {

constexpr TopicPartition kFirst{TopicId{0}, 0}, kSecond{TopicId{0}, 1}, kRevoked{TopicId{0}, 2};

// A member with epoch 5 acknowledges that it has revoked kRevoked. The target epoch is 8 by then.
CurrentAssignment after_revocation(const Assignment& target, const ConsumerGroupRules& rules) {
  const CurrentAssignment current{
      5, 4, MemberState::unrevoked_partitions, {{kFirst, 5}, {kSecond, 5}}, {{kRevoked, 5}}};
  const Assignment owned{kFirst, kSecond};
  return reconciled(current,
                    {.target_epoch = 8,
                     .target = target,
                     .owned = &owned,
                     .subscribes = [](TopicId /*topic*/) { return true; },
                     .has_owner = [](TopicPartition /*partition*/) { return true; }},
                    rules);
}

}  // namespace

TEST_CASE("a member keeps its epoch if it must revoke more partitions", "[consumer-group]") {
  const CurrentAssignment next = after_revocation({kFirst}, {});
  CHECK(next.epoch == 5);
  CHECK(next.state == MemberState::unrevoked_partitions);
  CHECK(without_epochs(next.pending_revocation) == Assignment{kSecond});
  CHECK(after_revocation({kFirst}, {.revocation_keeps_epoch = false}).epoch == 6);
}

TEST_CASE("a member regains a partition in the heartbeat that acknowledges its revocation", "[consumer-group]") {
  const Assignment target{kFirst, kSecond, kRevoked};
  const CurrentAssignment next = after_revocation(target, {});
  CHECK(next.state == MemberState::stable);
  CHECK(next.assigned == AssignedPartitions{{kFirst, 5}, {kSecond, 5}, {kRevoked, 8}});
  const CurrentAssignment older = after_revocation(target, {.regains_revoked_partitions = false});
  CHECK(older.state == MemberState::unreleased_partitions);
  CHECK(without_epochs(older.assigned) == Assignment{kFirst, kSecond});
}

}  // namespace kafkasim::core
