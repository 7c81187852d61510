// A Redis server with one stream. It models persistence: which entries are on disk and survive a crash (RS-8).
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "core/queue/redis_stream.hpp"

namespace kafkasim::queue {

/// appendonly no (snapshots), or yes with appendfsync everysec or always.
enum class RedisPersistence : std::uint8_t { snapshots, every_second, always };

class RedisServer {
 public:
  /// `last_save` is the time of the last snapshot, for a server that started before the run.
  explicit RedisServer(RedisPersistence saving = RedisPersistence::snapshots, Instant last_save = kStart)
      : saving_{saving}, last_save_{last_save} {}

  const RedisStream& stream() const { return stream_; }
  /// The time of the last snapshot.
  Instant last_save() const { return last_save_; }
  /// Counts one write at `now` and returns the stream to apply it to.
  RedisStream& change(Instant now);

  /// The server crashes and restarts with the saved state, including groups and pending entries. Returns the lost
  /// entries. All writes to the append-only file survive a process crash, but only the flushed ones survive a power
  /// loss.
  std::vector<Message> crash(Instant now, bool power_loss);

  friend bool operator==(const RedisServer&, const RedisServer&) = default;
  FIELDS(saving_, stream_, saved_, last_save_, last_change_, changes_)

 private:
  /// Performs a save that has become due since the last change. The server has no timer, so it saves lazily.
  void catch_up(Instant now);
  Instant next_save() const;

  RedisPersistence saving_;
  RedisStream stream_;
  RedisStream saved_;
  Instant last_save_;
  Instant last_change_{};
  std::int64_t changes_ = 0;  // since the last snapshot
};

}  // namespace kafkasim::queue
