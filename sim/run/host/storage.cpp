#include "sim/run/host/storage.hpp"

#include <algorithm>
#include <vector>

#include "core/base/id_map.hpp"
#include "sim/run/kernel/event_kind.hpp"
#include "sim/run/kernel/wide.hpp"

namespace kafkasim::sim {
namespace {

// `stored`: what is kept of it while no process has it open.
const core::Log& log_of(const Host& host, TopicPartition tp, const core::StoredReplica& stored) {
  const core::Broker* broker = host.broker();
  const core::Partition* running = broker == nullptr ? nullptr : broker->partition(tp);
  return running == nullptr ? stored.log : running->log();
}

template <class Visit>
void each_log(const Host& host, Visit&& visit) {
  if (const core::LogDir* disk = disk_of(host))
    for (const auto& [tp, stored] : disk->replicas) visit(tp, log_of(host, tp, stored));
}

// Bytes of the log before what is not written out yet. Where the log has forgotten the batches there, only the disk
// knows; where retention has taken them, the log begins.
std::int64_t written_out(const core::Log& log, const Disk::Point& durable) {
  const core::Segment& oldest = log.segments().front();
  if (durable.offset < oldest.base) return oldest.position;
  return durable.offset < log.first_held() ? durable.position : log.position_at(durable.offset);
}

Duration transfer(const World& world, std::int64_t bytes) {
  return time_of(bytes, world.scenario().cluster.disk.throughput_bytes);
}

// The time after `from` in which only slow appends keep the disk busy.
Duration only_appends(const DiskQueue& disk, Instant from) {
  const Instant begin = std::max({from, disk.busy_until, disk.writes_until});
  return std::max(disk.appends_until, begin) - begin;
}

// The time that a slow disk or a stall adds to the append of one batch, which begins at `from`. The appends of all
// threads share a slow disk. They have a queue of their own, because write_back() charges their bytes to the other one.
Duration delay_of(const World& world, Host& host, TopicPartition tp, std::int64_t bytes, Instant from,
                  Choices& choices) {
  constexpr Duration kAppend = 20us;  // HostCosts::append, median
  DiskQueue& disk = host.disks.at(dir_of(host, tp));
  const Duration sound = kAppend + transfer(world, bytes);
  const bool slowed = disk.slower != disk.than && !host.page_cache.is_off();  // else the disk's queue scales it
  Duration delay = slowed ? std::max(Duration{}, disk.scaled(sound) - sound) : Duration{};
  if (slowed && !world.scenario().rules.simplified.parallel_slow_appends) {
    const Instant begin = std::max(from, disk.appends_until);
    disk.appends_until = begin + disk.scaled(sound);
    disk.work += only_appends(disk, begin);
    delay += begin - from;
  }
  if (const auto& stalls = world.scenario().cluster.disk.stalls) {
    const auto draw = choices.below(Choice::disk_stall, static_cast<std::uint64_t>(stalls->share.denominator));
    if (draw < static_cast<std::uint64_t>(stalls->share.numerator)) delay += disk.scaled(stalls->length);
  }
  return delay;
}

// Serves whoever waits for that disk. What the system writes in the background has it when nobody does, and a third of
// it meanwhile: reads go first twice (mq-deadline, writes_starved). When more waits to be written than 15 % of 16 GB of
// memory (half way from vm.dirty_background_ratio to vm.dirty_ratio), it has three quarters.
Instant served_by(const World& world, DiskQueue& disk, Instant from, Duration cost) {
  const Duration patience = disk.scaled(transfer(world, 2'400'000'000));
  const Instant begin = std::max(disk.busy_until, from);
  const Duration behind = std::max(Duration{}, disk.writes_until - begin);
  const Duration own = disk.serve(from, cost) - begin;
  const Duration pressed = std::min(own, std::max(Duration{}, behind - patience) / 3);
  Duration written = 3 * pressed;
  written += std::min((own - pressed) / 2, behind - written);
  disk.busy_until += written;
  disk.writes_until = disk.busy_until + behind - written;
  return disk.busy_until;
}

// The same for an access that a request waits for.
Instant awaited_access(const World& world, DiskQueue& disk, Instant from, Duration cost) {
  const Instant begin = std::max(disk.busy_until, from);
  const Instant done = served_by(world, disk, from, cost);
  disk.awaited += done - begin;
  return done;
}

// A sequential write of cached data. With random access, each append has already been charged its seek.
Duration write_of_log(const World& world, std::int64_t bytes) {
  const DiskSpec& spec = world.scenario().cluster.disk;
  return transfer(world, bytes) + (bytes > 0 && !spec.random_access ? spec.seek : Duration{});
}

// When the append of one batch is done. A sequential append needs a seek only after another access.
Instant append_batch(const World& world, Host& host, TopicPartition tp, std::int64_t bytes, Instant from) {
  const DiskSpec& spec = world.scenario().cluster.disk;
  DiskQueue& disk = host.disks.at(dir_of(host, tp));
  if (!host.page_cache.is_off()) {
    disk.write_behind(world.now(), spec.seek);
    return from;
  }
  const bool seeks = spec.random_access || disk.last_write != tp;
  disk.last_write = tp;
  return awaited_access(world, disk, from, transfer(world, bytes) + (seeks ? spec.seek : Duration{}));
}

}  // namespace

const core::LogDir* disk_of(const Host& host) {
  if (const core::Broker* broker = host.broker()) return &broker->disk();
  return host.log_dir ? &*host.log_dir : nullptr;
}

Disk::Point point_at(const Host& host, TopicPartition tp, Offset offset) {
  const core::LogDir* disk = disk_of(host);
  if (disk == nullptr) return {offset};
  const auto found = disk->replicas.find(tp);
  return {offset, found == disk->replicas.end() ? 0 : log_of(host, tp, found->second).position_at(offset)};
}

Duration time_of(std::int64_t bytes, std::int64_t per_second) {
  return Duration{bytes / per_second * 1'000'000'000 + bytes % per_second * 1'000'000'000 / per_second};
}

std::size_t dir_of(const Host& host, TopicPartition tp) {
  const core::LogDir* disk = disk_of(host);
  if (disk == nullptr) return 0;
  const auto found = disk->replicas.find(tp);
  return found == disk->replicas.end() ? 0 : static_cast<std::size_t>(found->second.dir);
}

// sendfile of what is not in memory blocks the network thread until the disk has it.
Instant bytes_read(World& world, Host& host, TopicPartition tp, const Batches& batches, Instant from) {
  const Offset cached = host.page_cache.cached_from(tp);
  std::int64_t cold = 0, count = 0;
  for (const Batch& batch : batches)
    if (batch.base_offset < cached) {
      cold += batch.size_bytes;
      ++count;
    }
  if (cold == 0) return from;
  const DiskSpec& spec = world.scenario().cluster.disk;
  DiskQueue& disk = host.disks.at(dir_of(host, tp));
  disk.last_write = {};
  const Instant done =
      awaited_access(world, disk, from, transfer(world, cold) + spec.seek * (spec.random_access ? count : 1));
  host.load.disk_read_bytes += cold;
  host.load.network_blocked += done - from;
  return done;
}

Duration append_to_disk(World& world, Host& host, const Request& request, Instant from) {
  Instant done = from;
  if (const auto* produce = get_if<ProduceRequest>(&request))
    for (const ProduceRequest::Partition& part : produce->partitions)
      done = append_batch(world, host, part.partition, part.batch.size_bytes, done);
  return done - from;
}

Duration append_to_disk(World& world, Host& host, const Response& response, Instant from) {
  Instant done = from;
  if (const auto* fetched = get_if<FetchResponse>(&response))
    for (const FetchResponse::Partition& part : fetched->partitions)
      for (const Batch& batch : part.records) done = append_batch(world, host, part.partition, batch.size_bytes, done);
  return done - from;
}

Instant synced(World& world, Host& host, TopicPartition tp, Offset end, bool waits) {
  const Disk::Point flushed = point_at(host, tp, end);
  std::int64_t dirty = 0;
  if (const core::Broker* broker = host.broker(); broker != nullptr && broker->partition(tp) != nullptr)
    dirty = std::max<std::int64_t>(
        0, flushed.position - written_out(broker->partition(tp)->log(), host.disk.durable_end(tp)));
  host.disk.flushed(tp, flushed);
  DiskQueue& disk = host.disks.at(dir_of(host, tp));
  const Distribution& fsync = world.plan->fsync;
  const std::int64_t draw =
      fsync.is_constant()
          ? 0
          : static_cast<std::int64_t>(world.rng.choices(disk.rng_stream).below(Choice::disk_stall, ~std::uint64_t{0}));
  const Duration writing = write_of_log(world, dirty);
  const Instant begin = std::max(disk.busy_until, world.now());
  if (!waits) disk.write_behind(world.now(), writing);
  served_by(world, disk, world.now(),
            (waits ? writing : Duration{}) + fsync.draw_duration(static_cast<std::uint64_t>(draw)));
  disk.busy_until += disk.extra_fsync;
  disk.work += disk.extra_fsync;
  if (waits) disk.awaited += disk.busy_until - begin;
  return disk.busy_until;
}

Duration append_delay(const World& world, Host& host, const Request& request, Instant from, Choices& choices) {
  Duration delay{};
  if (const auto* produce = get_if<ProduceRequest>(&request))
    for (const ProduceRequest::Partition& part : produce->partitions)
      delay += delay_of(world, host, part.partition, part.batch.size_bytes, from + delay, choices);
  return delay;
}

Duration append_delay(const World& world, Host& host, const Response& response, Instant from, Choices& choices) {
  Duration delay{};
  if (const auto* fetched = get_if<FetchResponse>(&response))
    for (const FetchResponse::Partition& part : fetched->partitions)
      for (const Batch& batch : part.records)
        delay += delay_of(world, host, part.partition, batch.size_bytes, from + delay, choices);
  return delay;
}

// The end of each request and fetch response is scheduled when it arrives. All of them wait for the same queue, so
// their remaining times shrink by the same factor, and their order stays.
[[gnu::cold]] void reschedule_appends(World& world, Host& host, std::size_t dir, const DiskQueue& before) {
  const Instant now = world.now();
  DiskQueue& disk = host.disks.at(dir);
  const auto ends_later = [&disk](const DiskQueue& other) { return other.appends_until > disk.appends_until; };
  const Duration old_second = before.scaled(1s), new_second = disk.scaled(1s);
  if (disk.appends_until <= now || new_second >= old_second) return;
  const auto move = [&](Instant& at) {
    if (at <= now) return;
    const Wide scaled = static_cast<Wide>((at - now).count()) * static_cast<Wide>(new_second.count());
    at = now + Duration{static_cast<std::int64_t>(scaled / static_cast<Wide>(old_second.count()))};
  };
  const bool decides = std::none_of(host.disks.begin(), host.disks.end(), ends_later);
  disk.work -= only_appends(disk, now);
  move(disk.appends_until);
  disk.work += only_appends(disk, now);
  if (!decides) return;  // the threads wait for another slow disk
  for (Instant& free_at : host.io_threads.free_at) {
    const Instant planned = free_at;
    move(free_at);
    if (planned > now) host.load.io_blocked -= planned - free_at;
  }
  std::vector<Event> events = world.scheduler.queued();
  for (Event& event : events) {
    if (event.target != host.index || (event.kind != event_kind::served && event.kind != event_kind::handled)) continue;
    move(event.at);
    Envelope& envelope = world.network.envelopes().at(event.payload);
    if (event.kind == event_kind::served)
      move(envelope.began);
    else
      world.network.connection(envelope.connection).handled_until = event.at;
  }
  world.scheduler.skip_to(now, events);
}

void write_back(World& world, Host& host) {
  IdMap<TopicPartition, Disk::Point> ends;
  std::vector<std::int64_t> clean;  // in the order of the logs
  std::int64_t written = 0;
  each_log(host, [&](TopicPartition tp, const core::Log& log) {
    if (log.log_end() == Offset{0}) return;  // as in most partitions of the internal topics
    ends.emplace(tp, Disk::Point{log.log_end(), log.end_position()});
    clean.push_back(written_out(log, host.disk.durable_end(tp)));
    written += log.end_position();
  });
  host.disk.scan(world.now(), world.scenario().cluster.disk.writeback, ends);
  std::size_t next = 0;
  each_log(host, [&](TopicPartition tp, const core::Log& log) {
    host.page_cache.wrote(tp, log.log_end(), written);
    if (log.log_end() == Offset{0}) return;
    const std::int64_t bytes = written_out(log, host.disk.durable_end(tp)) - clean.at(next++);
    if (bytes > 0) host.disks.at(dir_of(host, tp)).write_behind(world.now(), write_of_log(world, bytes));
  });
  host.page_cache.trim(written, world.scenario().cluster.host.page_cache_bytes);
}

void flush_all_logs(Host& host) {
  each_log(host, [&host](TopicPartition tp, const core::Log& log) {
    if (log.log_end() > Offset{0}) host.disk.flushed(tp, {log.log_end(), log.end_position()});
  });
}

// The logs grew together: each keeps the same share of its tail.
void fill_page_cache(World& world, Host& host) {
  const std::int64_t capacity = world.scenario().cluster.host.page_cache_bytes;
  std::int64_t written = 0;
  each_log(host, [&](TopicPartition, const core::Log& log) { written += log.end_position(); });
  each_log(host, [&](TopicPartition tp, const core::Log& log) {
    host.page_cache.wrote(tp, log.log_end(), written);
    if (written <= capacity) return;
    const std::int64_t cold = log.end_position() - capacity / (written / 1'000 + 1) * (log.end_position() / 1'000 + 1);
    if (cold > 0) host.page_cache.cold_below(tp, log.offset_at_position(cold));
  });
}

void empty_page_cache(Host& host) {
  host.page_cache.clear();
  each_log(host, [&](TopicPartition tp, const core::Log& log) { host.page_cache.cold_below(tp, log.log_end()); });
}

}  // namespace kafkasim::sim
