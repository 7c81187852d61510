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
  /// `last_save` is the initial value of last_save(). It may be before the start of the run.
  explicit RedisServer(RedisPersistence persistence = RedisPersistence::snapshots, Instant last_save = kStart)
      : persistence_{persistence}, last_save_{last_save} {}

  const RedisStream& stream() const { return stream_; }
  /// The time of the last snapshot, or of the last fsync with `every_second`. It never changes with `always`. Saves are
  /// lazy, so the value is up to date only directly after change() or crash().
  Instant last_save() const { return last_save_; }
  /// Counts one write at `now` and returns the stream to apply it to.
  RedisStream& change(Instant now);

  /// The server crashes and restarts with the saved state, including groups and pending entries. Returns the lost
  /// entries. With snapshots, all writes since the last one are lost. All writes to the append-only file survive a
  /// process crash, but only the flushed ones survive a power loss.
  std::vector<Message> crash(Instant now, bool power_loss);

  friend bool operator==(const RedisServer&, const RedisServer&) = default;
  FIELDS(persistence_, stream_, saved_, last_save_, last_change_, changes_)

 private:
  /// Performs a save that has become due since the last change. The server has no timer, so it saves lazily.
  void catch_up(Instant now);
  Instant next_save() const;

  RedisPersistence persistence_;
  RedisStream stream_;  // in memory
  RedisStream saved_;   // on disk, as of the last save
  Instant last_save_;
  Instant last_change_{};
  std::int64_t changes_ = 0;  // since the last save
};

}  // namespace kafkasim::queue
