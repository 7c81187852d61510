#include "core/protocol/effects.hpp"

namespace kafkasim {

DEFINE_LARGE_UNION(Note)
DEFINE_LARGE_UNION(Effect)

Outbox::Outbox() = default;
DEFINE_SPECIAL_MEMBERS(Outbox)

void Outbox::open(ChannelId channel, NodeId peer) { add(OpenChannel{channel, peer}); }
void Outbox::close(ChannelId channel) { add(CloseChannel{channel}); }
void Outbox::no_reply(RequestToken to) { add(NoReply{to}); }
void Outbox::drop(RequestToken request) { add(DropConnection{request}); }
void Outbox::timer(TimerKey key, Instant at) { add(SetTimer{key, at}); }
void Outbox::flush(TopicPartition tp, Offset end, bool waits) { add(FlushLog{tp, end, waits}); }
void Outbox::clear() { effects_.clear(); }
Effect& Outbox::append() { return effects_.emplace_back(); }

}  // namespace kafkasim
