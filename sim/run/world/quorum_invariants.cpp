#include "sim/run/world/quorum_invariants.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "core/base/invariant.hpp"
#include "sim/run/world/view.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

[[noreturn, gnu::cold]] void quorum_breach(const std::string& rule, BrokerId voter, const char* what) {
  fail_invariant("the metadata log", fmt::format("{}: controller {} {}", rule, voter.value(), what), __FILE__,
                 __LINE__);
}

// Whether the voter's log, running or on its disk, has the record before `position`. It then has all earlier ones too.
bool has_position(const Host& host, LogPosition position) {
  if (position.epoch == 0) return true;
  if (const core::Controller* controller = host.controller()) {
    const std::vector<LogPosition> epochs = controller->status().epochs;
    return std::ranges::any_of(
        epochs, [position](LogPosition last) { return last.epoch == position.epoch && last >= position; });
  }
  if (!host.metadata || !host.metadata->voter.snapshot) return false;
  const core::VoterDisk& disk = host.metadata->voter;
  const std::int64_t index = position.end - 1 - disk.snapshot->end;
  return index < 0 ||
         (index < std::ssize(disk.entries) && disk.entries[static_cast<std::size_t>(index)].epoch == position.epoch);
}

// `absent` does not count, if it is known.
bool is_on_majority(const World& world, LogPosition position, BrokerId absent) {
  const std::vector<const Host*> voters = View{world}.voters();
  const auto holders = std::ranges::count_if(
      voters, [&](const Host* host) { return host->node != absent && has_position(*host, position); });
  return 2 * holders > std::ssize(voters);
}

// The election state and the end of the log of a voter, running or on its disk.
std::pair<core::ElectionState, LogPosition> voter_state(const Host& host) {
  if (const core::Controller* controller = host.controller())
    return {controller->election(), controller->status().epochs.back()};
  if (!host.metadata || !host.metadata->voter.snapshot) return {};
  const core::VoterDisk& disk = host.metadata->voter;
  if (disk.entries.empty()) return {disk.election, {}};
  return {disk.election, {disk.entries.back().epoch, disk.snapshot->end + std::ssize(disk.entries)}};
}

}  // namespace

void QuorumInvariants::on(const World& world, const QuorumRoleChanged& note) {
  if (leaders_.empty()) leaders_[kFirstQuorumEpoch] = BrokerId{world.scenario().cluster.first_controller()};
  if (note.leader.known() && leaders_.try_emplace(note.epoch, note.leader).first->second != note.leader)
    quorum_breach("OneQuorumLeader", note.leader, "is the second leader of its epoch");
  const bool is_later_leader = note.role == QuorumRole::leader && note.epoch > committed_.epoch;
  if (is_later_leader && !has_position(*View{world}.node_host(note.voter), committed_))
    quorum_breach("CommittedMetadataStays", note.voter, "was elected without a committed record");
}

void QuorumInvariants::on(const World& world, const MetadataCommitted& note) {
  const LogPosition position{note.epoch, note.end};
  if (position <= committed_) return;
  if (!has_position(*View{world}.node_host(note.leader), committed_))
    quorum_breach("CommittedMetadataStays", note.leader, "commits a log that lacks a committed record");
  if (!is_on_majority(world, position, {}))
    quorum_breach("CommittedByMajority", note.leader, "commits a record that no majority has");
  committed_ = position;
}

void QuorumInvariants::on(const World& world, const MetadataTruncated& note) const {
  if (!is_on_majority(world, committed_, {}))
    quorum_breach("CommittedMetadataStays", note.voter, "truncated a committed record");
}

bool QuorumInvariants::may_lose_log(const World& world, BrokerId voter) const {
  if (!is_on_majority(world, committed_, voter)) return false;
  const View view{world};
  const std::vector<const Host*> voters = view.voters();
  // An erased disk keeps the metadata of time 0, but that copy counts only after the voter has found a leader again.
  const auto holders = std::ranges::count_if(
      voters, [voter](const Host* other) { return other->node != voter && voter_state(*other).first.leader.known(); });
  if (committed_.epoch == 0 && 2 * holders <= std::ssize(voters)) return false;
  const auto [election, log_end] = voter_state(*view.node_host(voter));
  // The voter could vote again in an epoch that has no committed record yet, or follow a leader of an older one.
  if (election.epoch > std::max(committed_.epoch, kFirstQuorumEpoch)) return false;
  // The leader may still count the records that the voter has acknowledged.
  if (log_end > committed_ && election.leader != voter && !is_on_majority(world, log_end, voter)) return false;
  // A candidate that has lost its election without knowing it could get the voter's second vote.
  for (const Host* other : voters) {
    const core::ElectionState state = voter_state(*other).first;
    const bool is_candidate = state.voted_for == other->node && !state.leader.known();
    if (other->node != voter && is_candidate && state.epoch <= election.epoch) return false;
  }
  return true;
}

}  // namespace kafkasim::sim
