// What a broker's work costs its disks: catch-up reads, flushes, stalls, write-back.
#pragma once

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {

/// What that broker has on its disks, running or down; null without any.
const core::LogDir* disk_of(const Host& host);
/// The log directory (from 0) of a replica of that broker, running or down.
std::size_t dir_of(const Host& host, TopicPartition tp);
/// That place in the log of a replica of that broker, running or down.
Disk::Point point_at(const Host& host, TopicPartition tp, Offset offset);
/// When these batches of a fetch response are in memory, if they are wanted at `from`.
Instant bytes_read(World& world, Host& host, TopicPartition tp, const Batches& batches, Instant from);
/// Whether appends need more than the page cache and a later sequential write.
inline bool appends_use_disk(const World& world, const Host& host) {
  return host.page_cache.is_off() || (world.scenario().cluster.disk.random_access && host.role == Role::broker);
}
/// Gives the disk the appends of a request, or of a response to a follower, which begin at `from`. Returns the time for
/// which they wait. Call these only if appends_use_disk().
Duration append_to_disk(World& world, Host& host, const Request& request, Instant from);
Duration append_to_disk(World& world, Host& host, const Response& response, Instant from);
/// fsync of that replica's log up to `end`, asked for now: when it is done. The disk writes what the system has not
/// written out yet, in the background if nobody waits.
Instant synced(World& world, Host& host, TopicPartition tp, Offset end, bool waits);
/// How long `bytes` take.
Duration time_of(std::int64_t bytes, std::int64_t per_second);
/// No appends lose any time there: nobody need look at each batch.
inline bool appends_at_full_speed(const World& world, const Host& host) {
  if (host.role != Role::broker) return true;
  bool sound = !world.scenario().cluster.disk.stalls;
  for (const DiskQueue& disk : host.disks) sound = sound && disk.slower == disk.than;
  return sound;
}
/// The time that a slow or stalling disk adds to the appends of a request, or of a response to a follower, which begin
/// at `from`. `choices` are those of the connection.
Duration append_delay(const World& world, Host& host, const Request& request, Instant from, Choices& choices);
Duration append_delay(const World& world, Host& host, const Response& response, Instant from, Choices& choices);
/// The disk `dir` had the state `before`, and may be faster now. The appends that wait for it then end sooner.
void reschedule_appends(World& world, Host& host, std::size_t dir, const DiskQueue& before);
/// The operating system's flusher looks at every log.
void write_back(World& world, Host& host);
/// Marks every log as written to disk, at no cost.
void flush_all_logs(Host& host);
/// The machine begins with these logs: what does not fit into memory is on disk only.
void fill_page_cache(World& world, Host& host);
/// A power cut: nothing is in memory.
void empty_page_cache(Host& host);

}  // namespace kafkasim::sim
