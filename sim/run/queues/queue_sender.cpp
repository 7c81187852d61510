// The application that sends messages to queues or calls services.
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/run/queues/queue_runtime.hpp"

namespace kafkasim::sim::queues {
namespace {

using queue::Outcome;

std::size_t index_of(const World& world, const QueueSender& sender) {
  return static_cast<std::size_t>(&sender - world.queues.senders.data());
}

const SenderSpec& spec_of(const World& world, const QueueSender& sender) {
  return world.scenario().senders[index_of(world, sender)];
}

// Counts the outcome of a message after all of its queues have responded.
void close_message(World& world, QueueSender& sender, std::int64_t number) {
  const OpenMessage message = std::move(sender.open.at(number));
  sender.open.erase(number);
  if (message.refused) {
    if (++sender.failed == 1) {
      sender.failed_at = world.now();
      sender.failed_event = world.scheduler.executing();
    }
    return;
  }
  if (message.unknown) return;
  ++sender.acked;
  sender.gap = std::max(sender.gap, world.now() - sender.waiting_since);
  sender.waiting_since = sender.open.empty() ? kNever : world.now();
}

void record_outcome(World& world, QueueSender& sender, std::size_t server, std::int64_t number, Outcome outcome) {
  const auto open = sender.open.find(number);
  if (open == sender.open.end()) return;
  open->second.refused |= outcome == Outcome::refused;
  open->second.unknown |= outcome == Outcome::unknown;
  std::erase(open->second.missing, server);
  if (open->second.missing.empty()) close_message(world, sender, number);
}

using OpenCalls = std::map<CallKey, OpenCall>;

// Sets the end of a call's current attempt or backoff.
void set_deadline(World& world, QueueSender& sender, OpenCalls::iterator call, Duration after) {
  sender.deadlines.erase(std::make_pair(call->second.at, call->first));
  call->second.at = later(world.now(), after);
  sender.deadlines.emplace(call->second.at, call->first);
  if (call->second.at != kNever) schedule(world, sender.host, call->second.at, Step::timer);
}

void attempt(World& world, QueueSender& sender, std::size_t server, const queue::Message& message);

// An attempt of a call has ended. The sender backs off before the next attempt, or the call is over.
void call_ended(World& world, QueueSender& sender, OpenCalls::iterator call, Outcome outcome) {
  const std::int64_t number = call->first.first;
  const std::size_t server = call->first.second;
  OpenCall& open = call->second;
  const queue::CallSettings& settings = world.scenario().queues[server].call;
  Choices& choices = world.rng.choices(world.hosts[sender.host].rng_stream);
  if (const std::optional<Duration> backoff = open.call.ended(outcome, settings, choices)) {
    open.backing_off = true;
    set_deadline(world, sender, call, *backoff);
    return;
  }
  using State = queue::DirectCall::State;
  const State state = open.call.state();
  sender.deadlines.erase(std::make_pair(open.at, call->first));
  sender.calls.erase(call);
  record_outcome(world, sender, server, number,
                 state == State::done     ? Outcome::done
                 : state == State::failed ? Outcome::refused
                                          : Outcome::unknown);
}

void begin_attempt(World& world, QueueSender& sender, OpenCalls::iterator call) {
  const std::size_t server = call->first.second;
  call->second.backing_off = false;
  set_deadline(world, sender, call, world.scenario().queues[server].call.timeout);
  attempt(world, sender, server, call->second.call.message());
}

void attempt(World& world, QueueSender& sender, std::size_t server, const queue::Message& message) {
  const QueueServer& to = world.queues.servers[server];
  if (world.hosts[to.host].up())
    transmit(world, to.host, {QueueMessage::Kind::publish, sender.host, {.message = message}});
  else
    record_outcome(world, sender, server, message.number, Outcome::refused);
}

// The message group of a FIFO queue. Equal keys share one, whichever producer sends them; -1 stands for no key.
std::int64_t message_group(const World& world, const QueueSender& sender, std::int64_t number) {
  if (!sender.keys.keyed()) return -1;
  const KeySpec& key = spec_of(world, sender).key;
  if (key.kind != KeySpec::Kind::constant) return sender.keys.number(number);
  // The other kinds of keys are k0, k1, ...
  const std::string& text = key.constant;
  if (text.size() >= 2 && text.size() <= 12 && text[0] == 'k' && (text[1] != '0' || text.size() == 2) &&
      text.find_first_not_of("0123456789", 1) == std::string::npos)
    return std::stoll(text.substr(1));
  constexpr std::int64_t kFirstConstant = std::int64_t{1} << 62;
  const std::vector<SenderSpec>& senders = world.scenario().senders;
  const auto first =
      std::ranges::find_if(senders, [&key](const SenderSpec& candidate) { return candidate.key == key; });
  return kFirstConstant + (first - senders.begin());
}

void send(World& world, QueueSender& sender) {
  const std::int64_t number = sender.sent++;
  const queue::Message message{static_cast<std::int32_t>(index_of(world, sender)), number,
                               message_group(world, sender, number)};
  if (sender.waiting_since == kNever) sender.waiting_since = world.now();
  sender.open[number].missing = sender.queues;
  for (const std::size_t server : sender.queues) {
    if (world.scenario().queues[server].kind == QueueKind::service) {
      const auto call = sender.calls.try_emplace(CallKey{number, server}).first;
      call->second.call = queue::DirectCall{message};
      begin_attempt(world, sender, call);
    } else {
      attempt(world, sender, server, message);
    }
  }
}

bool may_send(const World& world, const QueueSender& sender) {
  const SenderSpec& spec = spec_of(world, sender);
  return !sender.stopped && (!spec.count || sender.sent < *spec.count) &&
         world.hosts[sender.host].state == ProcessState::running && !world.hosts[sender.host].stop_begun;
}

void send_due_traffic(World& world, QueueSender& sender) {
  if (sender.traffic.next_at() > world.now()) return;
  while (sender.traffic.next_at() <= world.now()) {
    for (std::int64_t i = 0; i < sender.traffic.burst() && may_send(world, sender); ++i) send(world, sender);
    sender.traffic.advance(1);
  }
  if (sender.traffic.next_at() != kNever && may_send(world, sender))
    schedule(world, sender.host, sender.traffic.next_at(), Step::timer);
}

}  // namespace

void begin_sending(World& world, QueueSender& sender) {
  const SenderSpec& spec = spec_of(world, sender);
  const Duration phase = phase_of(spec.rate, spec.burst, spec.phase, world.scenario().seed, spec.name);
  sender.traffic = Traffic{spec.rate, spec.burst, world.now(),
                           stream(world.scenario().seed, "producer/" + spec.name + "/arrivals"), phase};
  if (sender.traffic.next_at() != kNever) schedule(world, sender.host, sender.traffic.next_at(), Step::timer);
}

void on_sender_timer(World& world, QueueSender& sender) {
  while (!sender.deadlines.empty() && sender.deadlines.begin()->first <= world.now()) {
    const auto call = sender.calls.find(sender.deadlines.begin()->second);
    INVARIANT(call != sender.calls.end(), "each deadline belongs to an open call");
    if (call->second.backing_off)
      begin_attempt(world, sender, call);
    else
      call_ended(world, sender, call, Outcome::unknown);
  }
  send_due_traffic(world, sender);
}

void on_response(World& world, QueueSender& sender, const QueueMessage& response) {
  const Outcome outcome = response.kind == QueueMessage::Kind::accepted  ? Outcome::done
                          : response.kind == QueueMessage::Kind::refused ? Outcome::refused
                                                                         : Outcome::unknown;
  const QueueServer* from = server_on(world, response.from);
  const auto server = static_cast<std::size_t>(from - world.queues.servers.data());
  const std::int64_t number = response.delivery.message.number;
  if (world.scenario().queues[server].kind != QueueKind::service)
    return record_outcome(world, sender, server, number, outcome);
  // A late response to an attempt that has timed out counts only if it reports success.
  const auto call = sender.calls.find({number, server});
  if (call != sender.calls.end() && (!call->second.backing_off || outcome == Outcome::done))
    call_ended(world, sender, call, outcome);
}

void on_server_lost(World& world, QueueSender& sender, std::size_t server) {
  std::vector<std::int64_t> unknown;
  for (const auto& [number, message] : sender.open)
    if (std::ranges::contains(message.missing, server)) unknown.push_back(number);
  for (const std::int64_t number : unknown) record_outcome(world, sender, server, number, Outcome::unknown);
}

}  // namespace kafkasim::sim::queues
