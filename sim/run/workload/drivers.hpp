// What the world calls on the applications above clients; hosts without one are left alone.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

namespace verbs {
struct SendRecords;
}  // namespace verbs

/// An event_kind::application of that host.
void on_application(World& world, Host& host, std::uint32_t payload);

// --- what hosts tell (see Hooks) ------------------------------------------------------------------------------------

void catch_up(World& world, Host& host);
bool before_success_response(World& world, Host& host);
void after_step(World& world, Host& host);
void on_process_started(World& world, Host& host);
void on_process_ending(World& world, Host& host);
void on_process_ended(World& world, Host& host);
void on_shutdown_begun(World& world, Host& host);
void on_send_unblocked(World& world, Host& host);
void on_producer_note(World& world, Host& host, const Note& note);
void on_request_written(World& world, Host& host, Request& request);
void on_poll_returned(World& world, Host& host, PollReturned&& polled);
void on_call_returned(World& world, Host& host, const CallReturned& returned);
void on_listener_called(World& world, Host& host, const ListenerCalled& called);
void on_producer_call_returned(World& world, Host& host, const CallReturned& returned);
void on_freezing(World& world, Host& host);
void on_thawed(World& world, Host& host);

// --- the timeline's hands on applications ---------------------------------------------------------------------------

ProducerDriver* producer_driver(World& world, HostIndex host);
ConsumerDriver* consumer_driver(World& world, HostIndex host);
/// Traffic ends (duration over): nothing more is handed over.
void stop_traffic(World& world);
/// Records that were due and made no difference so far are handed over at their instants, before something happens to
/// the producer. Those that wait for the application's next event are not.
void settle_sends(World& world, ProducerDriver& driver);
void set_rate(World& world, ProducerDriver& driver, const RateSpec& rate);
/// `send`: new records, answered one by one to `entry`.
void send_records(World& world, ProducerDriver& driver, const verbs::SendRecords& send, std::size_t entry);
/// Every record that is to be sent again was sent before.
bool has_sent(const ProducerDriver& driver, const verbs::SendRecords& send);
/// flush, begin, commit, abort, send_offsets: after the records asked for before; answered to `entry`.
void ask_producer(World& world, ProducerDriver& driver, ProducerMethod call, std::size_t entry);
/// poll, commit, seek: when the member's current step is over; answered to `entry`.
void call_member(World& world, ConsumerDriver& driver, std::size_t entry);
/// One processing step of that length between two polls.
void sleep_between_polls(World& world, ConsumerDriver& driver, Duration span);
/// `leave`: closes the member once its current step ends. False: it is not running.
bool leave_group(World& world, Host& host);

}  // namespace kafkasim::sim
