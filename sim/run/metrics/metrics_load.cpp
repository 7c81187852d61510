// Metrics for the throughput in bytes, the utilization of a broker, and the bottleneck of a run.
#include <algorithm>

#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/host.hpp"

namespace kafkasim::sim {
namespace {

// The broker that the metric names, or else all brokers.
std::vector<const HostLoad*> loads_of(const Asked& asked) {
  std::vector<const HostLoad*> loads;
  for (const Host& host : asked.view.hosts())
    if (host.role == Role::broker && (asked.subject.broker < 0 || host.node.value() == asked.subject.broker))
      loads.push_back(&host.load);
  return loads;
}

Value megabytes_per_second(const Asked& asked, HostLoad::Flow HostLoad::*direction) {
  HostLoad::Flow total;
  for (const HostLoad* load : loads_of(asked)) {
    const HostLoad::Flow& flow = load->*direction;
    total = {total.bytes + flow.bytes, std::min(total.first, flow.first), std::max(total.last, flow.last)};
  }
  if (total.bytes == 0 || total.last - total.first < 1ms) return Value::none();
  return Value::ratio(total.bytes * 10 / ((total.last - total.first) / 1us), 10);
}
Value produce_megabytes(const Asked& asked) { return megabytes_per_second(asked, &HostLoad::produced); }
Value fetch_megabytes(const Asked& asked) { return megabytes_per_second(asked, &HostLoad::fetched); }

Value bytes_from_disk(const Asked& asked) {
  std::int64_t bytes = 0;
  for (const HostLoad* load : loads_of(asked)) bytes += load->disk_read_bytes;
  return Value::integer(bytes);
}
Value bytes_from_cache(const Asked& asked) {
  std::int64_t bytes = 0;
  for (const HostLoad* load : loads_of(asked)) bytes += load->read_bytes - load->disk_read_bytes;
  return Value::integer(bytes);
}

const Host& measured_broker(const Asked& asked) { return *asked.view.broker_host(BrokerId{asked.subject.broker}); }

// In steps of 0.1 %.
Value utilization(const Asked& asked, Duration busy, std::int64_t threads = 1) {
  const Duration step = (asked.view.now() - kStart) / 1000;
  if (step == Duration{}) return Value::none();
  return Value::share(std::min<std::int64_t>(1000, (busy / threads + step / 2) / step), 1000);
}
Value network_threads_utilization(const Asked& asked) {
  const Host& host = measured_broker(asked);
  return utilization(asked, network_threads_busy(host, asked.view.now()), std::ssize(host.network_threads));
}
Value io_threads_utilization(const Asked& asked) {
  const Host& host = measured_broker(asked);
  return utilization(asked, io_threads_busy(host, asked.view.now()), std::ssize(host.io_threads.free_at));
}
Value disk_utilization(const Asked& asked) {
  return utilization(asked, disk_busy(measured_broker(asked), asked.view.now()));
}
Value link_utilization(const Asked& asked) {
  return utilization(asked, link_busy(asked.view, measured_broker(asked).index));
}

constexpr std::string_view kBottleneckWords[] = {"network_thread", "io_threads",  "disk",
                                                 "link",           "compression", "requests_in_flight"};

Value bottleneck_word(const Asked& asked) {
  const std::vector<Saturation> found = bottleneck_of(asked.view);
  return found.empty() ? Value::none() : Value::word(std::string{name(found.front().resource)});
}

constexpr Domains kLoadDomains = domain::brokers | domain::logs | domain::producers | domain::consumers;

constexpr Name kLoadMetrics[] = {
    {"produce_mb_per_s", "broker?", Measure::statistic, Dimension::count, kLoadDomains,
     "The bytes of the produce requests that the broker, or all brokers, read, in MB/s from the first request to the "
     "last. It includes retries. It is `none` if these requests span less than 1 ms.",
     produce_megabytes},
    {"fetch_mb_per_s", "broker?", Measure::statistic, Dimension::count, kLoadDomains,
     "The bytes of the batches that the broker, or all brokers, sent to consumers, in MB/s from the first response to "
     "the last. It is `none` if these responses span less than 1 ms.",
     fetch_megabytes},
    {"read_from_cache", "broker?", Measure::counter, Dimension::size, kLoadDomains,
     "The bytes that fetches of consumers and followers read from the page cache.", bytes_from_cache},
    {"read_from_disk", "broker?", Measure::counter, Dimension::size, kLoadDomains,
     "The bytes that fetches of consumers and followers read from the disk.", bytes_from_disk},
    {"network_threads_busy", "broker", Measure::statistic, Dimension::share, kLoadDomains,
     "The mean share of the run in which the broker's network threads worked or waited for the disk. One thread can "
     "be saturated while the mean is low.",
     network_threads_utilization},
    {"io_threads_busy", "broker", Measure::statistic, Dimension::share, kLoadDomains,
     "The mean share of the run in which the broker's I/O threads worked or waited for the disk.",
     io_threads_utilization},
    {"disk_busy", "broker", Measure::statistic, Dimension::share, kLoadDomains,
     "The share of the run in which the broker's busiest disk read or wrote, including write-back and slow appends.",
     disk_utilization},
    {"link_busy", "broker", Measure::statistic, Dimension::share, kLoadDomains,
     "The share of the run in which the broker's link carried data, in its busier direction.", link_utilization},
    {"bottleneck", "", Measure::statistic, Dimension::word, kLoadDomains,
     "The resource that was saturated while most record bytes moved: network_thread, io_threads, disk, link, "
     "compression or requests_in_flight. It is `none` if the run was not saturated.",
     bottleneck_word, nullptr, Past::none, nullptr, nullptr, kBottleneckWords},
};

}  // namespace

std::span<const Name> load_names() { return kLoadMetrics; }

}  // namespace kafkasim::sim
