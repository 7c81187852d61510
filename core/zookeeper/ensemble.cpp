#include "core/zookeeper/ensemble.hpp"

#include <algorithm>
#include <utility>

#include "core/base/id_map.hpp"
#include "core/zookeeper/channels.hpp"

namespace kafkasim::core {

ZooKeeper::ZooKeeper(MetadataImage initial, std::int64_t next_producer_id, const IdMap<BrokerId, Duration>& timeouts,
                     std::vector<NodeId> servers, Instant now)
    : znodes_{std::move(initial), next_producer_id},
      majority_{std::move(servers)},
      servers_{majority_.size()},
      updated_{now} {
  for (const auto& [broker, timeout] : timeouts)
    sessions_[SessionId{broker.value()}] = {broker, negotiated_timeout(timeout), now};
}

void ZooKeeper::forget(NodeId server) {
  std::erase_if(pings_, [server](const Ping& ping) { return ping.server == server; });
  std::erase(majority_, server);
  if (2 * majority_.size() <= servers_) majority_.clear();
}

void ZooKeeper::set_majority(std::vector<NodeId> majority, Turn& turn) {
  // A running server makes a call in each tick. After a longer interval, no server has run.
  const bool served = !majority_.empty() && turn.now - updated_ <= kZooKeeperTick;
  // A single server that was paused has no election after which it would renew the sessions.
  const bool resumes = !served && servers_ == 1 && !majority_.empty() && !majority.empty();
  updated_ = turn.now;
  majority_ = std::move(majority);
  if (resumes) return expire_sessions(turn);
  if (served && majority_.empty()) turn.out.note(ZooKeeperEvent{ZooKeeperEvent::Kind::majority_lost});
  if (served || majority_.empty()) return;
  turn.out.note(ZooKeeperEvent{ZooKeeperEvent::Kind::majority_formed});
  for (auto& [id, session] : sessions_) session.last_contact = turn.now;
}

std::optional<Duration> ZooKeeper::session_timeout(BrokerId broker) const {
  for (const auto& [id, session] : sessions_)
    if (session.broker == broker) return session.timeout;
  return std::nullopt;
}

bool ZooKeeper::serves(NodeId server) const { return std::ranges::binary_search(majority_, server); }

void ZooKeeper::on_request(NodeId server, RequestToken from, const Request& request, Turn& turn) {
  if (!serves(server))
    turn.out.drop(from);
  else if (const auto* ping = get_if<ZooKeeperPingRequest>(&request))
    on_ping(server, from, *ping, turn);
  else if (const auto* operation = get_if<ZooKeeperOperationRequest>(&request))
    on_operation(server, from, *operation, turn);
  else
    fail_unhandled(request, "ZooKeeper::on_request");
  answer_pings(server, turn);
}

void ZooKeeper::on_ping(NodeId server, RequestToken from, const ZooKeeperPingRequest& request, const Turn& turn) {
  SessionId id = request.session;
  if (!id.known()) {
    id = SessionId{next_session_++};
    sessions_[id] = {request.broker_id, negotiated_timeout(request.timeout)};
  }
  if (const auto session = sessions_.find(id); session != sessions_.end()) {
    session->second.last_contact = turn.now;
    if (request.max_wait == Duration::zero()) session->second.server = server;
  }
  pings_.push_back({server, from, id, request.seen_version, turn.now + request.max_wait});
}

void ZooKeeper::on_operation(NodeId server, RequestToken from, const ZooKeeperOperationRequest& request, Turn& turn) {
  const auto session = sessions_.find(request.session);
  if (session == sessions_.end() || session->second.server != server) return turn.out.drop(from);
  session->second.last_contact = turn.now;
  const BrokerId broker = session->second.broker;
  if (request.kind != ZooKeeperOperationRequest::Kind::close_session)
    return turn.out.reply(from, znodes_.perform(request, broker, turn));
  sessions_.erase(session);
  znodes_.end_session(request.session,
                      {.decision = Decision::broker_shutting_down, .broker = broker, .zookeeper = true}, turn);
  turn.out.reply(from, ZooKeeperOperationResponse{});
}

void ZooKeeper::on_connection_closed(std::uint32_t connection) {
  std::erase_if(pings_, [connection](const Ping& ping) { return ping.from.connection == connection; });
}

void ZooKeeper::on_timer(NodeId server, Turn& turn) {
  if (next_tick_ == kNever) next_tick_ = turn.now + random_below(kZooKeeperTick, Choice::timer_phase, turn);
  if (turn.now >= next_tick_) {
    next_tick_ = turn.now + kZooKeeperTick - (turn.now - next_tick_) % kZooKeeperTick;
    if (!majority_.empty()) expire_sessions(turn);
  }
  answer_pings(server, turn);
}

// ZK-1
void ZooKeeper::expire_sessions(Turn& turn) {
  for (auto entry = sessions_.begin(); entry != sessions_.end();) {
    const Session& session = entry->second;
    if (session.last_contact + session.timeout > turn.now) {
      ++entry;
      continue;
    }
    const Decided reason{.decision = Decision::broker_session_expired,
                         .broker = session.broker,
                         .limit = nanoseconds(session.timeout),
                         .zookeeper = true};
    znodes_.end_session(entry->first, reason, turn);
    entry = sessions_.erase(entry);
  }
}

bool ZooKeeper::is_due(const Ping& ping, Instant now) const {
  return now >= ping.deadline || ping.seen_version != znodes_.version() || !serves(ping.server) ||
         !sessions_.contains(ping.session);
}

bool ZooKeeper::has_due_pings(NodeId server, Instant now) const {
  return std::ranges::any_of(pings_, [&](const Ping& ping) { return ping.server == server && is_due(ping, now); });
}

void ZooKeeper::answer_pings(NodeId server, Turn& turn) {
  Instant next = next_tick_;
  std::erase_if(pings_, [&](const Ping& ping) {
    if (ping.server != server) return false;
    if (!is_due(ping, turn.now)) {
      next = std::min(next, ping.deadline);
      return false;
    }
    if (!serves(server))
      turn.out.drop(ping.from);
    else if (sessions_.contains(ping.session))
      turn.out.reply(ping.from, ZooKeeperPingResponse{ping.session, znodes_.watched()});
    else
      turn.out.reply(ping.from, ZooKeeperPingResponse{});
    return true;
  });
  turn.out.timer(kZooKeeperServerTimer, next);
}

}  // namespace kafkasim::core
