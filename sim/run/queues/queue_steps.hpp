// Who acts on queues, services and their users (see queue_room.hpp).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/common/text/message.hpp"
#include "sim/run/world/world.hpp"

namespace kafkasim::sim::queues {

/// Servers, senders and workers, on the hosts that were built for them; they start at their times.
void furnish(World& world);

// --- what the world tells of hosts beside Kafka ---------------------------------------------------------------------

/// An event_kind::application.
void on_event(World& world, Host& host, std::uint32_t payload);
void on_started(World& world, Host& host);
void on_ended(World& world, Host& host);
void on_shutdown(World& world, Host& host);
void on_freezing(World& world, Host& host);
void on_thawed(World& world, Host& host);
/// Nothing new is sent; what is open goes on.
void stop_traffic(World& world);
/// `slow` and its end; nothing for others than workers.
void set_process(World& world, HostIndex host, const Distribution* process);

/// The work that the settle phase still waits for.
std::vector<Message> pending(const World& world);

// --- between the parts ----------------------------------------------------------------------------------------------

/// What an event of such a host is about.
enum class Step : std::uint32_t { mail, look, work, fell };
void schedule(World& world, HostIndex host, Instant at, Step step);
/// Arrives after the room's latency, unless the receiver's process is gone by then.
void post(World& world, HostIndex to, QueueMail mail);

QueueServer* server_on(World& world, HostIndex host);
QueueSender* sender_on(World& world, HostIndex host);
QueueWorker* worker_on(World& world, HostIndex host);

/// queue_server.cpp
void serve(World& world, QueueServer& server, const QueueMail& mail);
/// Times that are over: deliveries, connections, hidden messages.
void look(World& world, QueueServer& server);
/// A worker opens its connection, if it has none. Does nothing while either side is down or frozen.
void connect(World& world, QueueServer& server, std::size_t worker);
/// The process of a worker has ended or stands still: its queue notices by the connection, or by silence.
void fall_silent(World& world, QueueServer& server, std::size_t worker);
/// A frozen worker continues. False: its connection was closed meanwhile.
bool resume(World& world, QueueServer& server, std::size_t worker);
/// A worker that shuts down takes no new messages. It can still acknowledge those it has.
void stop_deliveries(World& world, QueueServer& server, std::size_t worker);
/// The server's own process is gone, with or without its machine's power.
void fall(World& world, QueueServer& server);
/// Messages that it holds, handed out or not.
std::int64_t messages_in(const QueueServer& server, Instant now);
/// Of these, what nobody of the group has been handed, or can be handed again.
std::int64_t waiting_in(const QueueServer& server, std::size_t group, Instant now);
/// Whether the group's consumers can expect more messages: those of waiting_in(), or pending entries to claim.
bool has_work_for(const World& world, std::size_t group);

/// queue_sender.cpp
void begin_sending(World& world, QueueSender& sender);
void send_what_is_due(World& world, QueueSender& sender);
void hear(World& world, QueueSender& sender, const QueueMail& mail);
/// Its connection to a server is gone: nobody knows what became of what was open there.
void lose_touch(World& world, QueueSender& sender, std::size_t server);

/// queue_worker.cpp
void take_in(World& world, QueueWorker& worker, const QueueMail& mail);
void finish_work(World& world, QueueWorker& worker);
/// The worker's connection is gone. A RabbitMQ client drops its prefetched messages; other clients keep theirs.
void lose_connection(World& world, QueueWorker& worker);

}  // namespace kafkasim::sim::queues
