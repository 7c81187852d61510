#include "core/protocol/effects.hpp"

#include <tuple>

namespace kafkasim {

CLOSED_VARIANT_MEMBERS(Note)

Outbox::Outbox() = default;
Outbox::Outbox(const Outbox&) = default;
Outbox::Outbox(Outbox&&) noexcept = default;
Outbox& Outbox::operator=(const Outbox&) = default;
Outbox& Outbox::operator=(Outbox&&) noexcept = default;
Outbox::~Outbox() = default;

void Outbox::open(ChannelId channel, NodeId peer) { effects_.emplace_back(OpenChannel{channel, peer}); }
void Outbox::close(ChannelId channel) { effects_.emplace_back(CloseChannel{channel}); }
template <Given Message>
void Outbox::request(ChannelId channel, Correlation correlation, Message&& request, std::int64_t bytes,
                     std::int64_t send_buffer) {
  effects_.emplace_back(std::in_place_type<SendRequest>, channel, correlation, std::forward<Message>(request), bytes,
                        send_buffer);
}
void Outbox::no_reply(RequestToken to) { effects_.emplace_back(NoReply{to}); }
void Outbox::drop(RequestToken of) { effects_.emplace_back(DropConnection{of}); }
void Outbox::timer(TimerKey key, Instant at) { effects_.emplace_back(SetTimer{key, at}); }
void Outbox::flush(TopicPartition tp, Offset end, bool waits) { effects_.emplace_back(FlushLog{tp, end, waits}); }
void Outbox::clear() { effects_.clear(); }

template <Given Answer>
void Outbox::reply(RequestToken to, Answer&& response) {
  effects_.emplace_back(std::in_place_type<SendReply>, to, std::forward<Answer>(response));
}

template <Given What>
void Outbox::note(What&& what) {
  effects_.emplace_back(std::in_place_type<Note>, std::forward<What>(what));
}

template <class What>
void Outbox::add(What effect) {
  effects_.emplace_back(std::move(effect));
}

// Naming a member function of each alternative makes the compiler emit it here.
namespace {

template <class Answer>
using Replies = void (Outbox::*)(RequestToken, Answer&&);
template <class What>
using Tells = void (Outbox::*)(What&&);

template <class... Answers>
auto replies(const std::variant<Answers...>*) {
  return std::tuple{Replies<Answers>{&Outbox::reply<Answers>}..., Replies<Response>{&Outbox::reply<Response>}};
}
template <class... Notes>
auto notes(const std::variant<Notes...>*) {
  return std::tuple{Tells<Notes>{&Outbox::note<Notes>}..., Tells<Note>{&Outbox::note<Note>}};
}
template <class... Effects>
auto others(const std::variant<Effects...>*) {
  return std::tuple{&Outbox::add<Effects>...};
}

}  // namespace

template void Outbox::request(ChannelId, Correlation, Request&&, std::int64_t, std::int64_t);
template void Outbox::request(ChannelId, Correlation, ProduceRequest&&, std::int64_t, std::int64_t);
template void Outbox::request(ChannelId, Correlation, FetchRequest&&, std::int64_t, std::int64_t);

extern const decltype(replies(static_cast<const Response*>(nullptr))) kOutboxReplies;
extern const decltype(notes(static_cast<const Note*>(nullptr))) kOutboxNotes;
extern const decltype(others(static_cast<const Effect*>(nullptr))) kOutboxEffects;
const decltype(kOutboxReplies) kOutboxReplies = replies(static_cast<const Response*>(nullptr));
const decltype(kOutboxNotes) kOutboxNotes = notes(static_cast<const Note*>(nullptr));
const decltype(kOutboxEffects) kOutboxEffects = others(static_cast<const Effect*>(nullptr));

}  // namespace kafkasim
