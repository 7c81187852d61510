// The ZooKeeper ensemble as one service: its sessions, its watches and its znodes.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/base/id_map.hpp"
#include "core/protocol/effects.hpp"
#include "core/zookeeper/znodes.hpp"

namespace kafkasim::core {

/// All servers share one object, because ZooKeeper's own protocol is not modelled. The host says which servers form a
/// majority, and names the server for which it makes each call. The effects of a call belong to that server.
class ZooKeeper {
 public:
  ZooKeeper() = default;
  /// At time 0. `timeouts` has zookeeper.session.timeout.ms of each broker of `initial`.
  ZooKeeper(MetadataImage initial, std::int64_t next_producer_id, const IdMap<BrokerId, Duration>& timeouts,
            std::vector<NodeId> servers, Instant now);

  /// Call it before each other call. `majority` is ascending, and empty if there is none (ZK-2).
  void set_majority(std::vector<NodeId> majority, Turn& turn);
  /// A new process has none of the connections of the previous one. Call it before set_majority().
  void forget(NodeId server);

  void on_request(NodeId server, RequestToken from, const Request& request, Turn& turn);
  void on_connection_closed(std::uint32_t connection);
  /// Expires sessions if a tick is due. It is also the first call of a process.
  void on_timer(NodeId server, Turn& turn);
  /// Responds to the pings that wait at this server and are due. A step of one server can make those of others due.
  void answer_pings(NodeId server, Turn& turn);
  bool has_due_pings(NodeId server, Instant now) const;

  const MetadataImage& image() const { return znodes_.image(); }
  WatchedNodes watched() const { return znodes_.watched(); }
  /// The timeout of the broker's oldest session, which can belong to an earlier process. Empty without a session.
  std::optional<Duration> session_timeout(BrokerId broker) const;

  friend bool operator==(const ZooKeeper&, const ZooKeeper&) = default;
  FIELDS(znodes_, sessions_, pings_, majority_, servers_, updated_, next_tick_, next_session_)

 private:
  struct Session {
    BrokerId broker;
    Duration timeout{};
    Instant last_contact{};
    NodeId server{};  // to which the client last connected
    friend bool operator==(const Session&, const Session&) = default;
    FIELDS(broker, timeout, last_contact, server)
  };
  struct Ping {
    NodeId server;
    RequestToken from;
    SessionId session;
    std::int64_t seen_version = 0;
    Instant deadline{};
    friend bool operator==(const Ping&, const Ping&) = default;
    FIELDS(server, from, session, seen_version, deadline)
  };

  bool serves(NodeId server) const;
  bool is_due(const Ping& ping, Instant now) const;
  void on_ping(NodeId server, RequestToken from, const ZooKeeperPingRequest& request, const Turn& turn);
  void on_operation(NodeId server, RequestToken from, const ZooKeeperOperationRequest& request, Turn& turn);
  void expire_sessions(Turn& turn);

  Znodes znodes_;
  std::map<SessionId, Session> sessions_;
  std::vector<Ping> pings_;
  std::vector<NodeId> majority_;
  std::size_t servers_ = 0;
  Instant updated_{};  // the last call of set_majority()
  Instant next_tick_ = kNever;
  std::int64_t next_session_ = 1000;  // above every broker id
};

}  // namespace kafkasim::core
