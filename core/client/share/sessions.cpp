#include "core/client/share/sessions.hpp"

#include <algorithm>
#include <iterator>

#include "core/base/id_map.hpp"

namespace kafkasim::core::share {
namespace {

void merge_acknowledgements(AcknowledgementsByPartition& into, const AcknowledgementsByPartition& added) {
  for (const auto& [partition, batches] : added)
    for (const AcknowledgementBatch& batch : batches) add_acknowledgement(into[partition], batch);
}

// The session is lost if the broker has no matching one, or if the request has no response.
std::int32_t next_session_epoch(std::int32_t epoch, ErrorCode error) {
  return error == ErrorCode::NONE ? epoch + 1 : kInitialShareEpoch;
}

bool is_transport_error(ErrorCode error) {
  return error == ErrorCode::NETWORK_EXCEPTION || error == ErrorCode::REQUEST_TIMED_OUT;
}

}  // namespace

void Sessions::complete(AcknowledgementsByPartition& acknowledgements, TopicPartition partition, ErrorCode error,
                        CommitKind kind) {
  auto batches = acknowledgements.take(partition);
  if (!batches) return;
  const std::string_view exception =
      error == ErrorCode::NETWORK_EXCEPTION ? "DisconnectException" : exception_name(error);
  completed_.push_back({partition, std::move(*batches), error, exception, kind == CommitKind::synchronous});
}

void Sessions::complete_all(AcknowledgementsByPartition& acknowledgements, ErrorCode error, CommitKind kind) {
  while (!acknowledgements.empty()) complete(acknowledgements, acknowledgements.begin()->first, error, kind);
}

// A new leader does not know the acquisitions, so it never gets these acknowledgements.
void Sessions::fail_if_moved(NodeId node, AcknowledgementsByPartition& acknowledgements, CommitKind kind,
                             const Network& network) {
  const std::vector<NodeId>& nodes = network.metadata.nodes();
  const bool gone = !std::ranges::contains(nodes, node);
  for (auto at = acknowledgements.begin(); at != acknowledgements.end();) {
    const TopicPartition partition = (at++)->first;
    const BrokerId leader = network.metadata.leader(partition).id;
    const bool forgotten = kind == CommitKind::synchronous && !sessions_[node].partitions.contains(partition);
    if (gone || forgotten || (leader.known() && leader != node))
      complete(acknowledgements, partition, ErrorCode::NOT_LEADER_OR_FOLLOWER, kind);
  }
}

void Sessions::fetch(const Acknowledgements& acknowledgements) {
  wants_records_ = true;
  for (const auto& [node, added] : acknowledgements) merge_acknowledgements(sessions_[node].for_next_fetch, added);
}

void Sessions::commit(CommitKind kind, Acknowledgements acknowledgements, Instant deadline, const Network& network) {
  if (kind == CommitKind::close) {
    wants_records_ = false;
    for (auto& [node, session] : sessions_)
      merge_acknowledgements(acknowledgements[node], std::exchange(session.for_next_fetch, {}));
  }
  for (auto& [node, added] : acknowledgements) {
    fail_if_moved(node, added, kind, network);
    if (added.empty() && kind != CommitKind::close) continue;
    std::deque<Commit>& commits = sessions_[node].commits;
    if (kind == CommitKind::asynchronous && !commits.empty() && commits.back().kind == kind &&
        commits.back().attempts == 0)
      merge_acknowledgements(commits.back().acknowledgements, added);
    else
      commits.push_back({kind, std::move(added), deadline});
  }
}

void Sessions::run(const Membership& member, const Network& network) {
  wake_at_ = kNever;
  bool commits = false;
  for (auto& [node, session] : sessions_) {
    send_commit(node, session, member, network);
    commits = commits || !session.commits.empty();
  }
  if (wants_records_ && !commits) send_fetches(member, network);
}

void Sessions::send_commit(NodeId node, Session& session, const Membership& member, const Network& network) {
  for (; !session.busy && !session.commits.empty(); session.commits.pop_front()) {
    Commit& next = session.commits.front();
    if (next.attempts > 0 && network.turn.now >= next.deadline) {
      complete_all(next.acknowledgements, ErrorCode::REQUEST_TIMED_OUT, next.kind);
    } else if (network.turn.now < next.retry_at) {
      wake_at_ = std::min({wake_at_, next.retry_at, next.deadline});
      return;
    } else if (session.epoch == kInitialShareEpoch) {  // only a fetch can open a session
      complete_all(next.acknowledgements, ErrorCode::NOT_LEADER_OR_FOLLOWER, next.kind);
    } else {
      ShareAcknowledgeRequest request{
          member.session_header(next.kind == CommitKind::close ? kFinalShareEpoch : session.epoch)};
      for (const auto& [partition, batches] : next.acknowledgements) request.partitions.push_back({partition, batches});
      ++next.attempts;
      session.busy = true;
      return network.send(consumer::Link::data, node, std::move(request));
    }
  }
}

void Sessions::on_response(NodeId node, const ShareAcknowledgeResponse& response, const Network& network) {
  Session& session = sessions_.at(node);
  session.busy = false;
  session.epoch = next_session_epoch(session.epoch, response.error);
  Commit& sent = session.commits.front();
  const bool closes = sent.kind == CommitKind::close;
  for (const auto& [partition, error, leader] : response.partitions) {
    if (leader.leader_id.known()) network.metadata.apply_hint(partition, leader, network.turn);
    if (closes || !retriable(error) || invalidates_metadata(error))
      complete(sent.acknowledgements, partition, error, sent.kind);
  }
  // Kafka's client maps a DisconnectException to UNKNOWN_SERVER_ERROR here, because it has no error code.
  if (response.error == ErrorCode::NETWORK_EXCEPTION)
    complete_all(sent.acknowledgements, ErrorCode::UNKNOWN_SERVER_ERROR, sent.kind);
  else if (closes || is_transport_error(response.error))
    complete_all(sent.acknowledgements, response.error, sent.kind);
  if (sent.acknowledgements.empty())
    session.commits.pop_front();
  else
    sent.retry_at = network.retry_time(sent.attempts - 1);
}

void Sessions::send_fetches(const Membership& member, const Network& network) {
  IdMap<NodeId, std::set<TopicPartition>> by_leader;
  const std::vector<TopicPartition>& assignment = member.assignment();
  for (const TopicPartition partition : assignment) {
    const BrokerId leader = network.metadata.leader(partition).id;
    if (!leader.known())
      network.metadata.request_update();
    else if (!sessions_[leader].busy)
      by_leader[leader].insert(partition);
  }
  const auto unavailable = [&](NodeId node) {
    return network.transport.unavailable(consumer::Link::data, node, network.turn.now);
  };
  if (network.config.share.record_limit) {
    for (std::size_t tried = 0; tried < assignment.size() && !record_source_.known(); ++tried) {
      const BrokerId leader = network.metadata.leader(assignment[rotation_++ % assignment.size()]).id;
      if (by_leader.contains(leader) && !unavailable(leader)) record_source_ = leader;
    }
  }
  for (auto& [node, session] : sessions_) {
    if (session.busy) continue;
    if (session.epoch == kInitialShareEpoch)
      complete_all(session.for_next_fetch, ErrorCode::NOT_LEADER_OR_FOLLOWER, CommitKind::asynchronous);
    fail_if_moved(node, session.for_next_fetch, CommitKind::asynchronous, network);
    if (!by_leader.contains(node) && session.for_next_fetch.empty()) continue;
    if (unavailable(node))
      wake_at_ =
          std::min(wake_at_, network.transport.network(consumer::Link::data).may_connect_at(node, network.turn.now));
    else
      send_fetch(node, std::move(by_leader[node]), member, network);
  }
}

void Sessions::send_fetch(NodeId node, std::set<TopicPartition> partitions, const Membership& member,
                          const Network& network) {
  Session& session = sessions_.at(node);
  const ConsumerConfig& config = network.config;
  if (session.epoch == kInitialShareEpoch) session.partitions.clear();
  bool acquires = !config.share.record_limit || node == record_source_;
  if (!acquires && session.for_next_fetch.empty() && partitions == session.partitions) return;

  ShareFetchRequest request{member.session_header(session.epoch)};
  session.in_fetch = std::exchange(session.for_next_fetch, {});
  for (const TopicPartition partition : partitions)
    if (!session.partitions.contains(partition) && !session.in_fetch.contains(partition))
      request.partitions.push_back({partition});
  for (const auto& [partition, batches] : session.in_fetch) {
    request.partitions.push_back({partition, batches});
    session.partitions.insert(partition);  // the request adds it, so it must be forgotten unless it is assigned
    for (const AcknowledgementBatch& batch : batches) acquires = acquires && batch.type != AcknowledgeType::renew;
  }
  std::ranges::set_difference(session.partitions, partitions, std::back_inserter(request.forgotten));
  if (acquires) {
    request.max_wait = config.fetch_max_wait;
    request.min_bytes = config.fetch_min_bytes;
    request.max_bytes = config.fetch_max_bytes;
    request.max_records = config.max_poll_records;
    request.record_limit = config.share.record_limit;
  }
  session.partitions = std::move(partitions);
  session.busy = true;
  network.send(consumer::Link::data, node, std::move(request));
}

ErrorCode Sessions::on_response(NodeId node, const ShareFetchResponse& response, HeldRecords& records,
                                const Network& network) {
  Session& session = sessions_.at(node);
  session.busy = false;
  session.epoch = next_session_epoch(session.epoch, response.error);
  if (node == record_source_) record_source_ = {};
  ErrorCode unexpected = ErrorCode::NONE;
  for (const ShareFetchResponse::Partition& part : response.partitions) {
    complete(session.in_fetch, part.partition, part.acknowledge_error, CommitKind::asynchronous);
    if (part.current_leader.leader_id.known())
      network.metadata.apply_hint(part.partition, part.current_leader, network.turn);
    if (invalidates_metadata(part.error) || part.error == ErrorCode::OFFSET_NOT_AVAILABLE)
      network.metadata.request_update();
    else if (part.error != ErrorCode::NONE && part.error != ErrorCode::UNKNOWN_SERVER_ERROR)
      unexpected = part.error;
    records.add_fetched(node, part);
    wants_records_ = wants_records_ && part.acquired.empty();
  }
  complete_all(session.in_fetch, response.error, CommitKind::asynchronous);
  return unexpected;
}

bool Sessions::has_commit(CommitKind kind) const {
  for (const auto& [node, session] : sessions_)
    for (const Commit& queued : session.commits)
      if (queued.kind == kind) return true;
  return false;
}

bool Sessions::has_acknowledgements() const {
  return std::ranges::any_of(sessions_, [](const auto& entry) {
    const Session& session = entry.second;
    return !session.commits.empty() || !session.for_next_fetch.empty() || !session.in_fetch.empty();
  });
}

}  // namespace kafkasim::core::share
