#include "core/protocol/effects.hpp"

#include <new>
#include <tuple>

namespace kafkasim {

namespace {

// Does what emplace_back does, without compiling the growth of the vector again for each of a hundred argument types.
template <class Kind, class... Arguments>
void append_effect(std::vector<Effect>& effects, Arguments&&... arguments) {
  // The placeholder has a trivial destructor, so it may be overwritten.
  ::new (&effects.emplace_back()) Effect{std::in_place_type<Kind>, std::forward<Arguments>(arguments)...};
}
static_assert(std::is_trivially_destructible_v<std::variant_alternative_t<0, Effect>>);

}  // namespace

CLOSED_VARIANT_MEMBERS(Note)

Outbox::Outbox() = default;
DEFINE_SPECIAL_MEMBERS(Outbox)

void Outbox::open(ChannelId channel, NodeId peer) { append_effect<OpenChannel>(effects_, OpenChannel{channel, peer}); }
void Outbox::close(ChannelId channel) { append_effect<CloseChannel>(effects_, CloseChannel{channel}); }
template <Given Message>
void Outbox::request(ChannelId channel, Correlation correlation, Message&& request, std::int64_t bytes,
                     std::int64_t send_buffer) {
  append_effect<SendRequest>(effects_, channel, correlation, std::forward<Message>(request), bytes, send_buffer);
}
void Outbox::no_reply(RequestToken to) { append_effect<NoReply>(effects_, NoReply{to}); }
void Outbox::drop(RequestToken request) { append_effect<DropConnection>(effects_, DropConnection{request}); }
void Outbox::timer(TimerKey key, Instant at) { append_effect<SetTimer>(effects_, SetTimer{key, at}); }
void Outbox::flush(TopicPartition tp, Offset end, bool waits) {
  append_effect<FlushLog>(effects_, FlushLog{tp, end, waits});
}
void Outbox::clear() { effects_.clear(); }

template <Given Reply>
void Outbox::reply(RequestToken to, Reply&& response) {
  append_effect<SendReply>(effects_, to, std::forward<Reply>(response));
}

template <Given Kind>
void Outbox::note(Kind&& note) {
  append_effect<Note>(effects_, std::forward<Kind>(note));
}

template <class Kind>
void Outbox::add(Kind effect) {
  append_effect<Kind>(effects_, std::move(effect));
}

// Naming a member function of each alternative makes the compiler emit it here.
namespace {

template <class Reply>
using ReplyMember = void (Outbox::*)(RequestToken, Reply&&);
template <class Kind>
using NoteMember = void (Outbox::*)(Kind&&);

template <class... ReplyTypes>
auto replies(const std::variant<ReplyTypes...>*) {
  return std::tuple{ReplyMember<ReplyTypes>{&Outbox::reply<ReplyTypes>}...,
                    ReplyMember<Response>{&Outbox::reply<Response>}};
}
template <class... Notes>
auto notes(const std::variant<Notes...>*) {
  return std::tuple{NoteMember<Notes>{&Outbox::note<Notes>}..., NoteMember<Note>{&Outbox::note<Note>}};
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
