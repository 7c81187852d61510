// A voter's roles: elections with pre-vote, check-quorum and resignation (R3.1-R3.4, R3.6).
#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/raft/voter.hpp"

namespace kafkasim::core {
namespace {

/// Kafka's timers count milliseconds. Two followers with the same deadline therefore wake up to this much apart, which
/// decides whether they split the vote.
constexpr Duration kTimerResolution = 1ms;
constexpr Duration kElectionBackoffBase = 50ms;  // KafkaRaftClient.RETRY_BACKOFF_BASE_MS in 3.9

Duration random_election_delay(Duration bound, Turn& turn) {
  const auto drawn = turn.choices.below(Choice::backoff_jitter, static_cast<std::uint64_t>(nanoseconds(bound)));
  return Duration{static_cast<std::int64_t>(drawn)};
}

/// R3.3 before 4.0: a random pause after a lost election. Its upper bound doubles with each loss.
Duration election_backoff(std::int32_t elections, Duration limit, Turn& turn) {
  const std::uint64_t steps = std::uint64_t{2} << std::clamp(elections - 1, 0, 10);
  const auto drawn = static_cast<std::int64_t>(turn.choices.below(Choice::backoff_jitter, steps));
  return std::min(kElectionBackoffBase * (1 + drawn), limit + random_election_delay(kElectionBackoffBase, turn));
}

/// R3.6: the first successor starts an election at once. The delays of the others double from one to the next.
Duration successor_delay(const std::vector<NodeId>& successors, NodeId voter, Duration limit) {
  const std::int64_t position = std::ranges::find(successors, voter) - successors.begin();
  return position == 0 ? Duration::zero() : limit / (std::int64_t{1} << (std::ssize(successors) - position));
}

}  // namespace

/// R3.1: the role follows from the election state on the disk. A restarted leader does not lead again in its epoch.
void Voter::resume(Turn& turn) {
  if (formed_ && election_.leader == id_) {
    role_ = QuorumRole::leader;
    deadline_ = check_quorum_deadline(turn.now);
    idle_phase_ = turn.now - random_election_delay(1s, turn);
    for (Peer& peer : peers_) {
      peer.answer = Answer::accepted;
      peer.log_end = log_.end();
      back_off(peer, turn);
    }
  } else if (formed_) {
    role_ = QuorumRole::follower;
    deadline_ = fetch_deadline(turn);
    fetched_from_leader_ = true;
  } else if (election_.leader.known() && election_.leader != id_) {
    become_follower(current_leader(), QuorumReason::started, turn);
  } else {
    QuorumRole role = QuorumRole::unattached;
    if (election_.voted_for == id_) role = election_.leader == id_ ? QuorumRole::resigned : QuorumRole::candidate;
    enter(role, election_, election_deadline(turn), QuorumReason::started, turn);
  }
}

void Voter::enter(QuorumRole role, ElectionState election, Instant deadline, QuorumReason reason, Turn& turn) {
  INVARIANT(election.epoch >= election_.epoch, "the epoch of a voter never decreases");
  if (election != election_) write_disk(turn.now);
  elections_ = role == QuorumRole::candidate ? elections_ + 1 : 0;
  role_ = role;
  election_ = election;
  deadline_ = deadline;
  ++round_;
  fetched_from_leader_ = split_ = backing_off_ = false;
  for (Peer& peer : peers_) {
    peer.answer = Answer::none;
    peer.next_request = turn.now;
  }
  if (role == QuorumRole::unattached)
    probed_ = peers_[static_cast<std::size_t>(turn.choices.below(Choice::least_loaded_node, peers_.size()))].id;
  batch_.clear();
  batch_due_ = kNever;
  turn.out.note(QuorumRoleChanged{id_, role, reason, election.epoch, election.leader});
  for (const WaitingFetch& fetch : std::exchange(fetches_, {}))
    turn.out.reply(fetch.from, fetch_error(ErrorCode::NOT_LEADER_OR_FOLLOWER));
}

/// A running election timeout goes on. A candidate that cannot win thus does not delay the others by raising the epoch.
void Voter::become_unattached(std::int32_t epoch, QuorumReason reason, Turn& turn) {
  const bool fresh =
      role_ == QuorumRole::leader || role_ == QuorumRole::follower || reason == QuorumReason::pre_vote_rejected;
  const ElectionState election = epoch == election_.epoch ? election_ : ElectionState{epoch};
  enter(QuorumRole::unattached, election, fresh ? election_deadline(turn) : deadline_, reason, turn);
}

void Voter::become_follower(LeaderAndEpoch leader, QuorumReason reason, Turn& turn) {
  const NodeId vote = leader.epoch == election_.epoch ? election_.voted_for : NodeId{};
  enter(QuorumRole::follower, {leader.epoch, leader.leader, vote}, fetch_deadline(turn), reason, turn);
}

void Voter::become_candidate(QuorumReason reason, Turn& turn) {
  enter(QuorumRole::candidate, {election_.epoch + 1, NodeId{}, id_}, election_deadline(turn), reason, turn);
}

void Voter::become_leader(Turn& turn) {
  enter(QuorumRole::leader, {election_.epoch, id_, id_}, check_quorum_deadline(turn.now), QuorumReason::elected, turn);
  for (Peer& peer : peers_) {
    peer.log_end = -1;
    peer.fetched = false;
  }
  epoch_start_ = log_.end();
  idle_phase_ = turn.now;
  log_.append({election_.epoch, LeaderChangeRecord{id_}});
  write_disk(turn.now);
}

void Voter::resign(QuorumReason reason, Turn& turn) {
  enter(QuorumRole::resigned, election_, election_deadline(turn), reason, turn);
}

/// R3.2: with pre-vote, a voter raises its epoch only if a majority would vote for it.
void Voter::start_election(QuorumReason reason, Turn& turn) {
  if (rules_.quorum_pre_vote)
    enter(QuorumRole::prospective, election_, election_deadline(turn), reason, turn);
  else
    become_candidate(reason, turn);
}

/// A prospective voter follows its last leader again, even a dead one. With pre-vote, a candidate waits for its
/// timeout.
void Voter::lose_election(QuorumReason reason, Turn& turn) {
  if (role_ == QuorumRole::prospective) {
    if (election_.leader.known())
      become_follower(current_leader(), reason, turn);
    else
      become_unattached(election_.epoch, reason, turn);
  } else if (!rules_.quorum_pre_vote && !backing_off_) {
    backing_off_ = true;
    deadline_ = later(turn.now, election_backoff(elections_, settings_.election_backoff_max, turn));
  }
}

void Voter::on_deadline(Turn& turn) {
  switch (role_) {
    case QuorumRole::unattached:
      return start_election(QuorumReason::election_timeout, turn);
    case QuorumRole::follower: {
      const bool resigned = peer_with(election_.leader).answer == Answer::refused;
      return start_election(resigned ? QuorumReason::leader_resigned : QuorumReason::fetch_timeout, turn);
    }
    case QuorumRole::prospective:
      return lose_election(QuorumReason::election_timeout, turn);
    case QuorumRole::candidate:
      if (!rules_.quorum_pre_vote && !backing_off_) return lose_election(QuorumReason::election_timeout, turn);
      return start_election(split_ ? QuorumReason::split_vote : QuorumReason::election_timeout, turn);
    case QuorumRole::leader:
      return resign(QuorumReason::check_quorum, turn);
    case QuorumRole::resigned:
      if (!rules_.quorum_pre_vote) return become_candidate(QuorumReason::election_timeout, turn);
      return become_unattached(election_.epoch + 1, QuorumReason::election_timeout, turn);
  }
}

/// Applies what a message says about the epoch and its leader. A voter that has lost its disk may hear its own id.
void Voter::learn(LeaderAndEpoch leader, Turn& turn) {
  if (leader.epoch < election_.epoch) return;
  if (leader.epoch == election_.epoch && election_.leader.known()) {
    INVARIANT(!leader.leader.known() || leader.leader == election_.leader, "an epoch of the quorum has one leader");
  } else if (leader.leader.known() && leader.leader != id_) {
    become_follower(leader, QuorumReason::leader_found, turn);
  } else if (leader.epoch > election_.epoch) {
    become_unattached(leader.epoch, QuorumReason::higher_epoch, turn);
  }
}

VoteResponse Voter::on_vote(const VoteRequest& request, Turn& turn) {
  if (request.replica_epoch < election_.epoch) return {ErrorCode::FENCED_LEADER_EPOCH, current_leader()};
  learn({NodeId{}, request.replica_epoch}, turn);
  const bool granted = grants(request);
  if (granted && !request.pre_vote && !election_.voted_for.known()) {
    election_.voted_for = request.replica_id;
    write_disk(turn.now);
    deadline_ = election_deadline(turn);
  }
  return {ErrorCode::NONE, current_leader(), granted, !granted && election_.voted_for.known()};
}

/// R3.4. The request has this voter's epoch.
bool Voter::grants(const VoteRequest& request) const {
  const bool up_to_date = request.log_end >= log_.position();
  if (request.pre_vote) return up_to_date && role_ != QuorumRole::leader && !fetched_from_leader_;
  if (role_ != QuorumRole::unattached && role_ != QuorumRole::prospective) return false;
  if (election_.voted_for.known()) return up_to_date && election_.voted_for == request.replica_id;
  return up_to_date && !election_.leader.known();
}

void Voter::count_vote(Peer& peer, const VoteResponse& response, Turn& turn) {
  peer.answer = response.vote_granted ? Answer::accepted : Answer::refused;
  split_ = split_ || response.voted_for_another;
  const auto count = [this](Answer answer) {
    return std::ranges::count_if(peers_, [answer](const Peer& other) { return other.answer == answer; });
  };
  const std::int64_t possible = 1 + std::ssize(peers_) - count(Answer::refused);
  if (1 + count(Answer::accepted) < majority()) {
    if (possible < majority()) lose_election(QuorumReason::pre_vote_rejected, turn);
  } else if (role_ == QuorumRole::prospective) {
    become_candidate(QuorumReason::pre_vote_granted, turn);
  } else {
    become_leader(turn);
  }
}

ErrorCode Voter::on_begin_epoch(LeaderAndEpoch leader, Turn& turn) {
  if (leader.epoch < election_.epoch) return ErrorCode::FENCED_LEADER_EPOCH;
  learn(leader, turn);
  return ErrorCode::NONE;
}

ErrorCode Voter::on_end_epoch(const EndQuorumEpochRequest& request, Turn& turn) {
  const ErrorCode error = on_begin_epoch(request.leader, turn);
  if (error == ErrorCode::NONE && role_ == QuorumRole::follower) {
    peer_with(election_.leader).answer = Answer::refused;
    deadline_ = later(turn.now, successor_delay(request.preferred_successors, id_, settings_.election_backoff_max));
  }
  return error;
}

/// The voter with the longest log is first. A leader that has restarted names no successors.
std::vector<NodeId> Voter::successors() const {
  if (epoch_start_ < 0 && !formed_) return {};
  std::vector<std::pair<std::int64_t, NodeId>> order;
  order.reserve(peers_.size());
  for (const Peer& peer : peers_) order.emplace_back(-peer.log_end, peer.id);
  std::ranges::sort(order);
  std::vector<NodeId> ids;
  ids.reserve(order.size());
  for (const auto& entry : order) ids.push_back(entry.second);
  return ids;
}

Instant Voter::election_deadline(Turn& turn) const {
  return later(turn.now, settings_.election_timeout + random_election_delay(settings_.election_timeout, turn));
}

Instant Voter::fetch_deadline(Turn& turn) const {
  return later(turn.now, settings_.fetch_timeout + random_election_delay(kTimerResolution, turn));
}

Instant Voter::check_quorum_deadline(Instant now) const {
  return rules_.quorum_check ? later(now, settings_.fetch_timeout + settings_.fetch_timeout / 2) : kNever;
}

}  // namespace kafkasim::core
