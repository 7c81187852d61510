// The ACLs and authenticated sessions of a run, and the requests and connections that brokers have rejected.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/broker/authorizer.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

struct World;

/// A series of rejections for one reason between two hosts.
struct AccessFailure {
  HostIndex client = 0, server = 0;
  std::size_t entry = 0;  // the `acl` or `expire` entry in the timeline, or core::kAclOfClient
  ErrorCode error = ErrorCode::NONE;
  std::optional<core::AclDenial> denial{};  // empty if the authentication failed
  HostIndex owner = 0;                      // of the credential or certificate
  Instant since{};                          // when the entry took effect
  bool reauthentication = false;            // the first failure was on an open connection
  bool without_response = false;            // acks=0: the broker closed the connection instead
  bool before_producer_id = false;          // an idempotent Java producer had no producer id, and will not get one
  Instant first{}, last{};
  std::uint64_t event = 0;  // of the first failure
  friend bool operator==(const AccessFailure&, const AccessFailure&) = default;
  FIELDS(client, server, entry, error, denial, owner, since, reauthentication, without_response, before_producer_id,
         first, last, event)
};

/// What a broker knows about one connection.
struct SecuritySession {
  std::optional<AccessFailure> failure{};  // the authentication has failed, and the broker has not responded yet
  Instant reauthenticate_at = kNever;
  std::vector<TopicPartition> denied{};  // the denied parts of the request in progress
  friend bool operator==(const SecuritySession&, const SecuritySession&) = default;
  FIELDS(failure, reauthenticate_at, denied)
};

struct SecurityState {
  core::Authorizer authorizer;
  std::map<std::uint32_t, SecuritySession> sessions{};  // by ConnectionId
  std::vector<AccessFailure> failures{};                // ordered by `first`
  friend bool operator==(const SecurityState&, const SecurityState&) = default;
  FIELDS(authorizer, sessions, failures)
};

/// Creates World::security if the timeline has an `acl` or `expire` entry.
void create_security_state(World& world);
/// Creates World::security if it is missing.
SecurityState& security_state(World& world);

}  // namespace kafkasim::sim
