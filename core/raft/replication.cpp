// The replication of the metadata log: the leader's batches and high watermark, and both sides of a fetch (R3.5, R3.7).
#include <algorithm>
#include <functional>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/raft/voter.hpp"

namespace kafkasim::core {
namespace {

constexpr Duration kVoterFetchMaxWait = 500ms;  // KafkaRaftClient.MAX_FETCH_WAIT_MS

}  // namespace

void Voter::append(QuorumEntry entry, Turn& turn) {
  INVARIANT(leads(), "only the leader of the quorum appends");
  entry.epoch = election_.epoch;
  batch_.push_back(std::move(entry));
  if (batch_due_ != kNever) return;
  batch_due_ = later(later(turn.now, settings_.linger), settings_.flush_time);
  turn.out.timer(kVoterTimer, turn.now);  // poll() finds the next deadline
}

void Voter::write_batch() {
  for (QuorumEntry& entry : batch_) log_.append(std::move(entry));
  batch_.clear();
  batch_due_ = kNever;
}

/// Only queues a valid fetch. poll() answers it.
void Voter::on_fetch(RequestToken from, const MetadataFetchRequest& request, Turn& turn) {
  if (request.current_leader_epoch != election_.epoch) {
    const bool stale = request.current_leader_epoch < election_.epoch;
    return turn.out.reply(from, fetch_error(stale ? ErrorCode::FENCED_LEADER_EPOCH : ErrorCode::UNKNOWN_LEADER_EPOCH));
  }
  if (role_ != QuorumRole::leader) return turn.out.reply(from, fetch_error(ErrorCode::NOT_LEADER_OR_FOLLOWER));
  Duration wait = request.max_wait;
  if (request.voter) {
    const LogPosition own = log_.end_of_epoch(request.last_fetched_epoch);
    if (own.epoch != request.last_fetched_epoch || own.end < request.fetch_offset) {
      MetadataFetchResponse response = fetch_error(ErrorCode::NONE);
      response.diverging_epoch = own;
      return turn.out.reply(from, std::move(response));
    }
    record_fetch(peer_with(request.broker_id), request.fetch_offset, turn);
    // In Kafka, a no-op record ends the fetches of all idle followers together, so their fetch timeouts coincide.
    // The leader's thread also flushes each of these records, so a very slow disk makes the followers time out.
    wait = kVoterFetchMaxWait - (turn.now - idle_phase_) % kVoterFetchMaxWait;
    if (settings_.flush_time > kVoterFetchMaxWait) wait = settings_.flush_time;
  }
  fetches_.push_back({from, request, later(turn.now, wait)});
}

/// R3.5: a fetch offset acknowledges the entries before it. The leader commits entries of earlier epochs only together
/// with one of its own, because another leader could still replace them until then.
void Voter::record_fetch(Peer& peer, std::int64_t offset, Turn& turn) {
  peer.log_end = offset;
  peer.answer = Answer::accepted;
  back_off(peer, turn);
  count_for_check_quorum(peer, turn.now);
  if (offset <= high_watermark_) return;
  std::vector<std::int64_t> ends{log_.end()};
  for (const Peer& other : peers_) ends.push_back(other.log_end);
  std::ranges::sort(ends, std::greater{});
  const std::int64_t replicated = ends[static_cast<std::size_t>(majority() - 1)];
  if (replicated <= std::max(high_watermark_, epoch_start_)) return;
  high_watermark_ = replicated;
  turn.out.note(MetadataCommitted{id_, election_.epoch, replicated});
}

/// R3.6: the leader's deadline starts again when a majority has fetched.
void Voter::count_for_check_quorum(Peer& peer, Instant now) {
  peer.fetched = true;
  if (1 + std::ranges::count_if(peers_, [](const Peer& other) { return other.fetched; }) < majority()) return;
  for (Peer& other : peers_) other.fetched = false;
  deadline_ = check_quorum_deadline(now);
}

bool Voter::has_news(const MetadataFetchRequest& request) const {
  if (request.voter) return request.fetch_offset < log_.end() || request.high_watermark < high_watermark_;
  return leads() && request.fetch_offset < high_watermark_;
}

MetadataFetchResponse Voter::fetch_response(const MetadataFetchRequest& request) const {
  MetadataFetchResponse response = fetch_error(ErrorCode::NONE);
  response.base_offset = request.fetch_offset;
  if (request.voter) {
    const std::span<const QuorumEntry> entries = log_.read(request.fetch_offset, log_.end());
    response.entries.assign_range(entries);
  } else if (!leads()) {
    response.high_watermark = log_.end();
  } else if (request.fetch_offset < high_watermark_) {
    if (request.fetch_offset < log_.start()) {
      response.snapshot = log_.snapshot();
      response.base_offset = log_.start();
    }
    for (const QuorumEntry& entry : log_.read(response.base_offset, high_watermark_))
      response.records.push_back(entry.record);
  }
  return response;
}

MetadataFetchResponse Voter::fetch_error(ErrorCode error) const {
  MetadataFetchResponse response;
  response.high_watermark = high_watermark_;
  response.error = error;
  response.current_leader = current_leader();
  return response;
}

/// Returns the earliest deadline of the fetches that still wait. Kafka handles a waiting fetch again when a write
/// completes it. That fetch then counts for check-quorum, even if its sender has become unreachable.
Instant Voter::answer_fetches(Turn& turn) {
  Instant next = kNever;
  std::erase_if(fetches_, [&](const WaitingFetch& fetch) {
    const bool completed = has_news(fetch.request);
    if (completed && fetch.request.voter) count_for_check_quorum(peer_with(fetch.request.broker_id), turn.now);
    const bool due = completed || turn.now >= fetch.deadline;
    if (due)
      turn.out.reply(fetch.from, fetch_response(fetch.request));
    else
      next = std::min(next, fetch.deadline);
    return due;
  });
  return next;
}

MetadataFetchRequest Voter::fetch_request() const {
  return {id_, log_.end(), kVoterFetchMaxWait, election_.epoch, true, log_.position().epoch, high_watermark_};
}

/// The next fetch waits for the disk, so it acknowledges only durable entries.
void Voter::on_fetched(MetadataFetchResponse&& response, Turn& turn) {
  INVARIANT(role_ == QuorumRole::follower, "a successful fetch names the leader");
  fetched_from_leader_ = true;
  peer_with(election_.leader).answer = Answer::none;
  deadline_ = fetch_deadline(turn);
  if (response.diverging_epoch) {
    const std::int64_t to =
        std::min(response.diverging_epoch->end, log_.end_of_epoch(response.diverging_epoch->epoch).end);
    INVARIANT(to >= high_watermark_, "no committed metadata record is truncated");
    turn.out.note(MetadataTruncated{id_, log_.end(), to});
    log_.truncate(to);
    return write_disk(turn.now);
  }
  INVARIANT(response.base_offset == log_.end(), "a voter is sent what follows its log");
  if (!response.entries.empty()) write_disk(turn.now);
  for (QuorumEntry& entry : response.entries) log_.append(std::move(entry));
  high_watermark_ = std::max(high_watermark_, std::min(response.high_watermark, log_.end()));
}

}  // namespace kafkasim::core
