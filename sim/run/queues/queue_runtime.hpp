// Runs the queue servers, senders and workers. Their state is in sim/run/world/queue_state.hpp.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::queues {

/// Creates the servers, senders and workers on their hosts, and schedules their starts.
void create_all(World& world);

// --- called by the simulation for hosts without a Kafka program -----------------------------------------------------

/// Handles an event_kind::application.
void on_event(World& world, Host& host, std::uint32_t payload);
/// These five report that the host's process has started, has ended, begins a clean shutdown, is about to be frozen, or
/// continues after a freeze.
void on_started(World& world, Host& host);
void on_ended(World& world, Host& host);
void on_shutdown(World& world, Host& host);
void on_freezing(World& world, Host& host);
void on_thawed(World& world, Host& host);
/// The senders send no new messages. Open messages and calls continue.
void stop_traffic(World& world);
/// Sets a worker's processing time for the verb `slow`; null restores the scenario's value. It ignores other hosts.
void set_process(World& world, HostIndex host, const Distribution* process);

/// The work that the settle phase still waits for.
std::vector<Message> pending(const World& world);

// --- shared by the files of this module -----------------------------------------------------------------------------

/// The kind of an event: a message arrives, a timer is due, a worker has processed a message, or a server has died.
enum class Step : std::uint32_t { message, timer, processed, server_down };
/// Schedules a call of on_event(). Except for `server_down`, it is ignored if the host's process ends before.
void schedule(World& world, HostIndex host, Instant at, Step step);
/// Sends a message. It arrives after QueueSystems::latency, unless the destination's process has ended by then.
void transmit(World& world, HostIndex to, QueueMessage message);

/// These return null if the host has a different role.
QueueServer* server_on(World& world, HostIndex host);
QueueSender* sender_on(World& world, HostIndex host);
QueueWorker* worker_on(World& world, HostIndex host);

// --- queue_server.cpp: `worker` and `group` are indices in QueueSystems::workers and QueueSystems::groups ---------

void on_request(World& world, QueueServer& server, const QueueMessage& request);
/// Handles expired timeouts of deliveries, connections and message visibility.
void on_server_timer(World& world, QueueServer& server);
/// A worker opens its connection, if it has none. Does nothing while either side is down or frozen.
void connect(World& world, QueueServer& server, std::size_t worker);
/// A worker's process has ended or is frozen. The server notices by a closed socket or by missing heartbeats.
void on_worker_silent(World& world, QueueServer& server, std::size_t worker);
/// A frozen worker continues. Returns false if its connection was closed meanwhile.
bool resume(World& world, QueueServer& server, std::size_t worker);
/// A worker that shuts down takes no new messages. It can still acknowledge those it has.
void stop_deliveries(World& world, QueueServer& server, std::size_t worker);
/// The server's process has ended, with or without a power loss.
void on_server_down(World& world, QueueServer& server);
/// The number of stored messages, including delivered but unacknowledged ones.
std::int64_t messages_in(const QueueServer& server, Instant now);
/// The number of messages that the group has not received or may receive again. For Redis, only undelivered entries
/// count.
std::int64_t waiting_in(const QueueServer& server, std::size_t group, Instant now);
/// Whether the group's consumers can expect more messages: those of waiting_in(), or pending entries to claim.
bool has_work_for(const World& world, std::size_t group);

// --- queue_sender.cpp -----------------------------------------------------------------------------------------------

void begin_sending(World& world, QueueSender& sender);
void on_sender_timer(World& world, QueueSender& sender);
void on_response(World& world, QueueSender& sender, const QueueMessage& response);
/// The sender's connection to a server is gone, so the outcome of the messages in flight there is unknown. `server` is
/// an index in QueueSystems::servers.
void on_server_lost(World& world, QueueSender& sender, std::size_t server);

// --- queue_worker.cpp -----------------------------------------------------------------------------------------------

void on_delivery(World& world, QueueWorker& worker, const QueueMessage& incoming);
void on_processed(World& world, QueueWorker& worker);
/// The worker's connection is gone. A RabbitMQ client drops its prefetched messages; other clients keep theirs.
void lose_connection(World& world, QueueWorker& worker);

}  // namespace kafkasim::sim::queues
