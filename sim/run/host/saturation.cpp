#include "sim/run/host/saturation.hpp"

#include <algorithm>
#include <set>

#include "core/base/id_map.hpp"
#include "sim/run/host/storage.hpp"
#include "sim/run/world/quota_state.hpp"

namespace kafkasim::sim {
namespace {

constexpr Duration kShortestInterval = 100ms;
constexpr std::int32_t kRequestsPerHost = 4;

// Whether a batch has been ready for longer than the oldest request to its leader has been in flight.
bool waits_for_responses(const core::Producer& producer, TopicPartition tp, Instant since) {
  const core::ProducerBatch* head = producer.head(tp);
  if (head == nullptr || head->attempts > 0) return false;
  const auto connection = producer.network().connections().find(producer.believed_leader(tp).id);
  if (connection == producer.network().connections().end() || connection->second.in_flight.empty()) return false;
  const Instant sent = connection->second.in_flight.front().sent;
  const RecordRun& last = head->runs.back();
  const Instant lingered = later(head->created, producer.config().linger);
  const Instant ready = head->full() ? std::clamp(last.timestamp(last.count - 1), head->created, lingered) : lingered;
  return sent >= since && ready < sent;  // an older request is stalled
}

class LoadInterval {
 public:
  LoadInterval(World& world, std::int64_t bytes)
      : world_{world}, now_{world.now()}, length_{world.now() - world.load.since}, bytes_{bytes} {}

  void measure(const Host& host) {
    done_ = &world_.load.done[host.index];
    next_ = 0;
    const HostLink& link = world_.network.link(host.index);
    const Duration received = advance(link.in.work, link.in.busy_until);
    note(Resource::link, host.index, std::max(received, advance(link.out.work, link.out.busy_until)));
    if (host.role == Role::broker)
      measure_broker(host);
    else
      note(Resource::compression, host.index, advance(host.load.codec, host.codec_busy_until));
    // The number of these meters can grow, so they come last.
    Duration busiest{};
    for (std::size_t i = 0; i < host.load.network.size(); ++i)
      busiest = std::max(
          busiest, advance(host.load.network[i], i < host.network_threads.size() ? host.network_threads[i] : now_));
    note(Resource::network_thread, host.index, busiest);
  }

  // Several directions can share one queue. It belongs to a host that all of them have, and to a client if possible.
  void measure_limited_links() {
    std::map<std::uint32_t, std::pair<HostIndex, HostIndex>> ends;
    for (const auto& [way, faults] : world_.network.degradations())
      for (const Degradation& fault : faults) {
        if (fault.queue == 0) continue;
        auto& [first, second] = ends.try_emplace(fault.queue, way).first->second;
        if (first != way.first && first != way.second) first = second;
        if (second != way.first && second != way.second) second = first;
      }
    IdMap<HostIndex, Duration> busiest;
    for (const auto& [number, hosts] : ends) {
      const SerialQueue& queue = world_.network.queue(number);
      Duration& busy = busiest[is_server_role(world_.hosts[hosts.second].role) ? hosts.first : hosts.second];
      busy = std::max(busy, advance(world_.load.done_by_queue[number], queue.work, queue.busy_until));
    }
    for (const auto& [host, busy] : busiest) note(Resource::limited_link, host, busy);
  }

  // A producer's backlog is examined only if nothing else was saturated, and no slow disk delays the responses.
  void measure_producers() {
    if (any_saturated_ || any_slow_disk_) return;
    for (const Host& host : world_.hosts)
      if (host.producer() != nullptr && host.up() && !host.frozen) measure_backlog(host);
  }

 private:
  using DiskWait = std::pair<const Host*, Duration>;  // the time in which requests waited for a broker's busiest disk

  void measure_broker(const Host& host) {
    Duration queued = host.load.io;
    for (const Instant busy_until : host.io_threads.free_at) queued -= std::max(Duration{}, busy_until - now_);
    note(Resource::io_threads, host.index, advance(queued, now_) / std::ssize(host.io_threads.free_at));
    Duration busiest{};
    for (const DiskQueue& disk : host.disks) busiest = std::max(busiest, advance(disk.awaited, disk.busy_until));
    note(Resource::disk, host.index, busiest);
    if (busiest > Duration{}) disk_waits_.emplace_back(&host, busiest);
    any_slow_disk_ = any_slow_disk_ || !appends_at_full_speed(world_, host);
  }

  void measure_backlog(const Host& host) {
    const core::Producer& producer = *host.producer();
    if (producer.network().in_flight() == 0) return;
    if (world_.quotas && world_.quotas->throttle_times.contains(host.index)) return;  // the quota is its limit
    const ProducerHistory* history = world_.history.producer(host.index);
    if (history == nullptr || history->last_acked < world_.load.since) return;
    bool queues = false, waits_for_disks = false;
    for (const auto& [tp, counts] : history->by_partition) {
      if (tp.partition < 0 || !waits_for_responses(producer, tp, world_.load.since)) continue;
      // An interval grows long while no requests are sent. A short queue at its end is then only a burst.
      queues = queues || length_ <= 2 * kShortestInterval + 8 * (now_ - producer.head(tp)->created);
      if (queues && disk_waits_.empty() && half_busy_.empty()) break;
      name_busy_resources(host, tp);
      waits_for_disks = measure_replica_disks(producer, tp) || waits_for_disks;
    }
    // It counts as half busy, so that a busier resource on the way of the requests becomes the bottleneck.
    if (queues && !waits_for_disks) add_period(Resource::requests_in_flight, host.index, length_ / 2);
  }

  // A request passes several resources in turn, so the one that takes most of its time need not be saturated.
  void name_busy_resources(const Host& producer, TopicPartition tp) {
    for (const Saturation& meter : half_busy_) {
      const core::Broker* broker = world_.hosts[meter.host].broker();
      const bool on_the_way = meter.host == producer.index || (broker != nullptr && broker->partition(tp) != nullptr);
      if (on_the_way && named_.emplace(meter.resource, meter.host).second)
        add_period(meter.resource, meter.host, meter.busy);
    }
  }

  // A request with acks=all waits for the leader's disk and then for the slowest follower's. Together they can be the
  // limit although neither is saturated. Returns whether they took a considerable part of the interval.
  bool measure_replica_disks(const core::Producer& producer, TopicPartition tp) {
    DiskWait leader{}, follower{};
    for (const DiskWait& wait : disk_waits_) {
      const core::Broker* broker = wait.first->broker();
      if (broker == nullptr || broker->partition(tp) == nullptr) continue;
      if (wait.first->node == producer.believed_leader(tp).id)
        leader = wait;
      else if (producer.config().acks == Acks::all && wait.second > follower.second)
        follower = wait;
    }
    const Duration total = leader.second + follower.second;
    if (total >= length_ - length_ / 4)
      for (const auto& [host, busy] : disk_waits_)
        if (host->broker() != nullptr && host->broker()->partition(tp) != nullptr &&
            (host == leader.first || (follower.first != nullptr && 2 * busy > follower.second)) &&
            named_.emplace(Resource::disk, host->index).second)
          add_period(Resource::disk, host->index, busy);
    return total >= length_ / 3;
  }

  // The work that a meter has completed in this interval.
  Duration advance(std::int64_t& done, Duration queued, Instant busy_until) const {
    const std::int64_t before = done;
    done = std::max<std::int64_t>(before, (queued - std::max(Duration{}, busy_until - now_)).count());
    return Duration{done - before};
  }
  Duration advance(Duration queued, Instant busy_until) {
    if (next_ == done_->size()) done_->push_back(0);
    return advance((*done_)[next_++], queued, busy_until);
  }

  void note(Resource resource, HostIndex host, Duration busy) {
    if (busy <= length_ / 2) return;
    if (resource != Resource::disk) half_busy_.push_back({.resource = resource, .host = host, .busy = busy});
    if (busy < length_ - length_ / 10) return;
    any_saturated_ = true;
    add_period(resource, host, busy);
  }

  void add_period(Resource resource, HostIndex host, Duration busy) {
    std::vector<Saturation>& periods = world_.load.saturated;
    auto found = std::ranges::find_if(
        periods, [&](const Saturation& period) { return period.resource == resource && period.host == host; });
    if (found == periods.end()) found = periods.insert(periods.end(), {.resource = resource, .host = host});
    found->time += length_;
    found->busy += std::min(busy, length_);
    found->bytes += bytes_;
  }

  World& world_;
  Instant now_;
  Duration length_;
  std::int64_t bytes_;
  std::vector<std::int64_t>* done_ = nullptr;
  std::size_t next_ = 0;
  std::vector<DiskWait> disk_waits_;
  std::vector<Saturation> half_busy_;
  std::set<std::pair<Resource, HostIndex>> named_;  // the unsaturated resources that have a period for this interval
  bool any_saturated_ = false, any_slow_disk_ = false;
};

}  // namespace

void sample_load(World& world) {
  LoadSampler& load = world.load;
  load.requests_left = kRequestsPerHost * static_cast<std::int32_t>(world.hosts.size());
  // The settle phase has other work, such as replicas that catch up. It must not change the bottleneck.
  if (world.phase != Phase::traffic || world.now() - load.since < kShortestInterval) return;
  std::int64_t bytes = 0;
  for (const Host& host : world.hosts) bytes += host.load.produced.bytes + host.load.read_bytes;
  load.done.resize(world.hosts.size());
  LoadInterval interval{world, bytes - load.bytes};
  for (const Host& host : world.hosts) interval.measure(host);
  interval.measure_limited_links();
  interval.measure_producers();
  load.since = world.now();
  load.bytes = bytes;
}

}  // namespace kafkasim::sim
