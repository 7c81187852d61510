// Tells SingleCopies which acknowledged records no follower has.
#pragma once

#include "core/protocol/notes.hpp"
#include "sim/run/net/connection.hpp"

namespace kafkasim::sim {

struct Host;
struct World;

/// `host` has emitted the note. The history must have seen it.
void follow_records_at_risk(World& world, const Host& host, const LogAppended& note);
void follow_records_at_risk(World& world, const Host& host, const BatchAcked& note);
void follow_records_at_risk(World& world, const Host& host, const BecameLeader& note);
void follow_records_at_risk(World& world, const Host& host, const LogTruncated& note);
void follow_records_at_risk(World& world, const Host& host, const SegmentsDeleted& note);

/// Returns when a response leaves that is ready at `written`, just before a crash. A response that would give an
/// acknowledged record its second copy waits until the crash.
Instant delay_replication(World& world, ConnectionId id, const Response& response, Instant written);
/// The host's process crashes now, so it never sends those responses.
void drop_delayed_replication(World& world, const Host& host);

}  // namespace kafkasim::sim
