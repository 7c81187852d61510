// The connections of real clients, as the hosts of Role::outside run them. sim/serve/gateway implements this.
#pragma once

#include <string>

#include "core/base/client_quota.hpp"
#include "core/protocol/effects.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

struct Host;
struct World;

/// A ChannelId names one connection among those of all applications.
class OutsideClients {
 public:
  virtual ~OutsideClients() = default;

  /// The time of the next input, or kNever. An input runs after all other events of its instant.
  virtual Instant next_input() const = 0;
  virtual void take_input(World& world) = 0;

  virtual void on_connected(World& world, ChannelId channel) = 0;
  /// `orderly`: the broker has closed the connection. Otherwise it was refused or reset.
  virtual void on_disconnected(World& world, ChannelId channel, bool orderly) = 0;
  /// The broker sends a response. Its state is still that from which it made the response.
  virtual void on_reply(World& world, const Host& broker, ChannelId channel, Correlation correlation,
                        const Response& response) = 0;
  /// A quota has throttled that response. on_response() follows at once.
  virtual void on_throttle(ChannelId channel, Correlation correlation, Duration time) = 0;
  /// That response has reached the application's machine.
  virtual void on_response(World& world, ChannelId channel, Correlation correlation) = 0;

  /// The principal of a connection, and the client id of its latest request. ACLs and quotas do not apply without a
  /// principal.
  virtual const QuotaEntity& identity(ChannelId channel) const = 0;

  // The verbs of outside_verbs.hpp.
  /// It sends SIGKILL or SIGTERM, and starts the worker again.
  virtual void stop_worker(bool kills) = 0;
  /// Returns false if the application has no members.
  virtual bool remove_members(HostIndex application) = 0;
};

// These return the id of a name that a real client uses, and add the name to the catalogue if it is new.
TopicId add_topic_name(World& world, const std::string& name);
GroupId add_group_name(World& world, const std::string& name);
TransactionalId add_transactional_id(World& world, const std::string& name);

}  // namespace kafkasim::sim
