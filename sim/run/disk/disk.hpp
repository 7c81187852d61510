// What a power cut leaves: written is not flushed (R1.30-R1.32).
#pragma once

#include <boost/container/small_vector.hpp>

#include "core/base/dense_map.hpp"
#include "core/base/fields.hpp"
#include "core/base/id_map.hpp"
#include "core/base/ids.hpp"
#include "core/base/time.hpp"
#include "sim/run/kernel/random_streams.hpp"

namespace kafkasim::sim {

/// A disk serves one access after another. How it is shared with what the system writes in the background: storage.cpp.
struct DiskQueue {
  StreamId rng_stream = 0;
  Instant busy_until = kEarliest;
  Instant writes_until = kEarliest;   // in the background, if nobody else wants the disk
  Instant appends_until = kEarliest;  // of a slow disk, whose appends wait for each other
  std::int64_t slower = 1, than = 1;  // how many times slower than it should be: slower / than
  Duration extra_fsync{};
  Duration work{};              // the time of all accesses so far
  Duration awaited{};           // the time in which requests occupied the disk or waited for it
  TopicPartition last_write{};  // without a page cache: the log at whose end the disk's head is

  /// When an access that wants the disk at `from` and takes `cost` on a sound disk is done.
  Instant serve(Instant from, Duration cost);
  /// Writes of that `cost` that nobody waits for.
  void write_behind(Instant now, Duration cost);
  /// `cost` on this disk.
  Duration scaled(Duration cost) const {
    return Duration{cost.count() / than * slower + cost.count() % than * slower / than};
  }
  friend bool operator==(const DiskQueue&, const DiskQueue&) = default;
  FIELDS(rng_stream, busy_until, writes_until, appends_until, slower, than, extra_fsync, work, awaited, last_write)
};

/// The operating system's flusher looks every 5 s (vm.dirty_writeback_centisecs) for pages older than the expiry age
/// (vm.dirty_expire_centisecs, 30 s) and writes them out (R1.31). Offsets stand for bytes.
class Disk {
 public:
  static constexpr Duration kScan = 5s;

  /// A place in a log. The log may forget the batches around it before they are written out.
  struct Point {
    Offset offset{0};
    std::int64_t position = 0;  // bytes of the log before it
    friend bool operator==(const Point&, const Point&) = default;
    FIELDS(offset, position)
  };

  /// One scan at `now`: remembers each log's end, and counts as flushed what was already there `age` ago.
  void scan(Instant now, Duration age, const IdMap<TopicPartition, Point>& log_ends);
  /// fsync of one log.
  void flushed(TopicPartition tp, Point end);
  /// A log was cut back: what is gone is neither dirty nor flushed.
  void truncated(TopicPartition tp, Point end);
  /// The log is gone.
  void deleted(TopicPartition tp);
  /// Where a log ends after a power cut; its beginning when nothing was ever flushed.
  Point durable_end(TopicPartition tp) const;

  friend bool operator==(const Disk&, const Disk&) = default;
  FIELDS(durable_, marks_)

 private:
  struct Mark {
    Instant at;
    Point end;
    friend bool operator==(const Mark&, const Mark&) = default;
    FIELDS(at, end)
  };
  PartitionMap<Point> durable_;
  using Marks = boost::container::small_vector<Mark, 1>;  // a log at rest has one

  PartitionMap<Marks> marks_;  // log ends at past scans, oldest first
};

}  // namespace kafkasim::sim
