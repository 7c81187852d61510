// The controller on top of a voter: it replays the committed log, and is active while the voter leads (R3.8, R3.9).
#include <utility>

#include "core/controller/controller.hpp"
#include "core/raft/voter.hpp"

namespace kafkasim::core {

void Controller::join_quorum(const std::vector<NodeId>& voters) {
  if (voters.size() < 2) return;
  voter_.emplace(id_, voters, config_, commit_delay_).restore(log_.take_voter_disk(), image().end);
}

void Controller::set_commit_delay(Duration delay) {
  commit_delay_ = delay;
  if (voter_) voter_->set_flush_time(delay);
}

DurableMetadata Controller::take_disk() && {
  DurableMetadata disk = std::move(log_).take_disk();
  if (voter_) disk.voter = std::move(*voter_).take_disk();
  return disk;
}

bool Controller::owns(TimerKey key) {
  return key == kVoterTimer || (key.kind >= TimerKind::stale_broker_check && key.kind <= TimerKind::metadata_purgatory);
}

bool Controller::owns(ChannelId channel) {
  return channel >= kVoterChannels && channel < kVoterChannels + NetworkClient::kChannelSpan;
}

QuorumRole Controller::role() const { return voter_ ? voter_->role() : QuorumRole::leader; }

ElectionState Controller::election() const {
  return voter_ ? voter_->election() : ElectionState{kFirstQuorumEpoch, id_, id_};
}

VoterStatus Controller::status() const {
  if (!voter_) return {role(), election(), log_.end(), image().end, {{kFirstQuorumEpoch, log_.end()}}};
  return {role(), election(), voter_->log().end(), voter_->high_watermark(), voter_->log().epochs()};
}

void Controller::on_connected(ChannelId channel, Turn& turn) {
  voter_->on_connected(channel, turn);
  follow_voter(turn);
}

void Controller::on_disconnected(ChannelId channel, bool refused, Turn& turn) {
  voter_->on_disconnected(channel, refused, turn);
  follow_voter(turn);
}

void Controller::on_response(ChannelId channel, Correlation correlation, Response&& response, Turn& turn) {
  voter_->on_response(channel, correlation, std::move(response), turn);
  follow_voter(turn);
}

bool Controller::answered_as_voter(RequestToken from, const Request& request, Turn& turn) {
  if (voter_->terminated())
    turn.out.drop(from);
  else if (voter_->on_request(from, request, turn))
    follow_voter(turn);
  else if (!active_)
    turn.out.reply(from, error_response(request.index(), ErrorCode::NOT_CONTROLLER));
  else
    return false;
  return true;
}

void Controller::follow_voter(Turn& turn) {
  const bool takes_over = !active_ && voter_->leads();
  if (takes_over) turn.out.note(ControllerChanged{id_, voter_->election().epoch});
  replay_committed(turn);
  if (takes_over)
    activate(turn);
  else if (active_ && !voter_->leads())
    deactivate(turn);
}

void Controller::replay_committed(Turn& turn) {
  if (image().end == voter_->high_watermark()) return;
  for (const QuorumEntry& entry : voter_->log().read(image().end, voter_->high_watermark())) {
    if (image().end >= reported_end_)
      note_commit(entry.record, entry.unclean ? Clean::no : Clean::yes, entry.decided, turn);
    log_.commit_replicated(entry.record);
  }
  send_committed_replies(turn);
  halt_if_too_old(turn);
}

/// The next leader may still commit the uncommitted records, so NOT_CONTROLLER does not mean that a request had no
/// effect. The periodic timers stay set, and on_timer() ignores them.
void Controller::deactivate(Turn& turn) {
  active_ = false;
  formed_ = false;
  log_.discard_pending();
  sessions_ = SessionTracker{config_.broker_session_timeout};
  registry_ = {};
  for (const PendingReply& reply : std::exchange(replies_, {}))
    turn.out.reply(reply.to, error_response(reply.response.index(), ErrorCode::NOT_CONTROLLER));
}

}  // namespace kafkasim::core
