#include "sim/run/world/quorum_invariants.hpp"

#include <string>

#include "core/base/invariant.hpp"
#include "sim/run/host/life_cycle.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run.hpp"

namespace kafkasim::sim {
namespace {

constexpr BrokerId kLeadingVoter{101}, kSecondVoter{102}, kThirdVoter{103};

// Controller 101 leads, and all three voters have the committed records of a new topic.
World world_with_committed_topic() {
  Simulation simulation{testing::load_text(R"(name: a quorum that has committed a topic
duration: 5s
cluster: { controllers: 3 }
topics: { t: {} }
timeline: [{ at: 1s, create_topic: probe, partitions: 1 }]
)")
                            .front()};
  while (simulation.now() < kStart + 3s) simulation.step();
  return simulation.world();
}

Host& voter_host(World& world, BrokerId voter) { return world.hosts[View{world}.node_host(voter)->index]; }

void erase_metadata_log(World& world, BrokerId voter) {
  crash(world, voter_host(world, voter));
  voter_host(world, voter).metadata.value().voter.entries.clear();
}

// The text of the invariant that the note violates; empty if it violates none.
template <class What>
std::string quorum_violation(World& world, const What& note) {
  try {
    world.invariants.note(world, voter_host(world, kLeadingVoter).index, note);
  } catch (const InvariantViolation& violation) {
    return violation.what();
  }
  return {};
}

bool names_rule(const std::string& violation, const char* rule) { return violation.contains(rule); }

QuorumRoleChanged election_of(BrokerId voter, std::int32_t epoch) {
  return {voter, QuorumRole::leader, QuorumReason::elected, epoch, voter};
}

}  // namespace

TEST_CASE("an epoch of the quorum has one leader", "[quorum-invariants]") {
  World world = world_with_committed_topic();
  CHECK(names_rule(quorum_violation(world, election_of(kSecondVoter, 1)), "OneQuorumLeader"));
  CHECK(quorum_violation(world, election_of(kSecondVoter, 2)).empty());
  CHECK(names_rule(quorum_violation(world, election_of(kThirdVoter, 2)), "OneQuorumLeader"));
}

TEST_CASE("the quorum loses no committed metadata", "[quorum-invariants]") {
  World world = world_with_committed_topic();
  const std::int64_t end = View{world}.metadata().end;
  CHECK(names_rule(quorum_violation(world, MetadataCommitted{kLeadingVoter, 1, end + 1}), "CommittedByMajority"));

  erase_metadata_log(world, kSecondVoter);
  CHECK(quorum_violation(world, MetadataTruncated{kSecondVoter, end, 0}).empty());
  CHECK(names_rule(quorum_violation(world, election_of(kSecondVoter, 2)), "CommittedMetadataStays"));
  CHECK(names_rule(quorum_violation(world, MetadataCommitted{kSecondVoter, 2, end}), "CommittedMetadataStays"));

  erase_metadata_log(world, kThirdVoter);
  CHECK(names_rule(quorum_violation(world, MetadataTruncated{kThirdVoter, end, 0}), "CommittedMetadataStays"));
}

TEST_CASE("a voter may lose its log only while a majority keeps the committed metadata", "[quorum-invariants]") {
  World world = world_with_committed_topic();
  CHECK(world.invariants.quorum().may_lose_log(world, kSecondVoter));
  erase_metadata_log(world, kSecondVoter);
  CHECK(world.invariants.quorum().may_lose_log(world, kSecondVoter));
  CHECK_FALSE(world.invariants.quorum().may_lose_log(world, kThirdVoter));
}

TEST_CASE("a voter may not lose a vote that an open election depends on", "[quorum-invariants]") {
  World world = world_with_committed_topic();
  crash(world, voter_host(world, kSecondVoter));
  voter_host(world, kSecondVoter).metadata.value().voter.election = {2, {}, kThirdVoter};
  CHECK_FALSE(world.invariants.quorum().may_lose_log(world, kSecondVoter));
}

}  // namespace kafkasim::sim
