#include "sim/run/world/load.hpp"

#include <algorithm>

#include "sim/run/world/world.hpp"

namespace kafkasim::sim {
namespace {

Duration remaining_work(Instant busy_until, Instant now) { return std::max(Duration{}, busy_until - now); }

Duration completed_work(Duration queued, const std::vector<Instant>& threads, Instant now) {
  for (const Instant busy_until : threads) queued -= remaining_work(busy_until, now);
  return std::max(Duration{}, queued);
}

}  // namespace

std::string_view name(Resource resource) {
  static constexpr std::string_view kNames[] = {"network_thread", "io_threads",        "disk", "link", "link",
                                                "compression",    "requests_in_flight"};
  return kNames[static_cast<std::size_t>(resource)];
}

Duration network_threads_busy(const Host& host, Instant now) {
  Duration queued = host.load.network_blocked + HostCosts::per_byte(HostCosts::kSendfile, host.load.sendfile_bytes);
  for (const Duration thread : host.load.network) queued += thread;
  return completed_work(queued, host.network_threads, now);
}

Duration io_threads_busy(const Host& host, Instant now) {
  return completed_work(host.load.io + host.load.io_blocked, host.io_threads.free_at, now);
}

Duration disk_busy(const Host& host, Instant now) {
  Duration most{};
  for (const DiskQueue& disk : host.disks)
    most = std::max(
        most, disk.work - remaining_work(std::max({disk.busy_until, disk.writes_until, disk.appends_until}), now));
  return most;
}

Duration link_busy(const View& view, HostIndex host) {
  const HostLink& link = view.link(host);
  const auto completed = [&](const SerialQueue& queue) {
    return queue.work - remaining_work(queue.busy_until, view.now());
  };
  return std::max({Duration{}, completed(link.in), completed(link.out)});
}

std::vector<Saturation> bottleneck_of(const View& view) {
  constexpr Duration kShortest = 300ms;  // the saturated intervals must also carry over half of the record bytes
  std::vector<Saturation> found;
  for (const Saturation& period : view.load().saturated)
    if (period.time >= kShortest && 2 * period.bytes > view.load().bytes) found.push_back(period);
  if (found.empty()) return found;
  // Of two saturated resources, the one with more busy time sets the pace.
  const Resource busiest = std::ranges::max_element(found, [](const Saturation& a, const Saturation& b) {
                             return a.busy < b.busy;
                           })->resource;
  std::erase_if(found, [&](const Saturation& period) { return period.resource != busiest; });
  std::ranges::sort(found, [](const Saturation& a, const Saturation& b) { return a.host < b.host; });
  return found;
}

}  // namespace kafkasim::sim
