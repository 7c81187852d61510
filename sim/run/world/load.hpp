// The meters of a run: how long threads, disks and links were busy, and when they were saturated. They never act.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "sim/run/net/topology.hpp"

namespace kafkasim::sim {

struct Host;
class View;

/// Totals of one machine since the start of the run. Work is added when it is queued, so it can end in the future.
struct HostLoad {
  /// Bytes in one direction, and the times of the first and the last of them.
  struct Flow {
    std::int64_t bytes = 0;
    Instant first = kNever, last{};
    void add(std::int64_t more, Instant now) {
      if (bytes == 0) first = now;
      bytes += more;
      last = now;
    }
    friend bool operator==(const Flow&, const Flow&) = default;
    FIELDS(bytes, first, last)
  };

  std::vector<Duration> network;     // the CPU time of each network thread. A client uses only the first.
  Duration encrypting{}, copying{};  // the parts of it for TLS, and for fetches without zero copy
  Duration network_blocked{};        // the time in which network threads waited for reads from the disk
  Duration io{}, io_blocked{};       // the CPU time of the I/O threads, and their waits for the disk
  Duration codec{};                  // the time in which a client compressed or decompressed
  std::int64_t sendfile_bytes = 0;
  std::int64_t read_bytes = 0, disk_read_bytes = 0;  // of the batches in fetch responses, and the part from the disk
  Flow produced, fetched;                            // produce requests, and the batches that consumers fetched

  void add_network(std::size_t thread, Duration cost) {
    if (thread >= network.size()) [[unlikely]]
      network.resize(thread + 1);
    network[thread] += cost;
  }
  friend bool operator==(const HostLoad&, const HostLoad&) = default;
  FIELDS(network, encrypting, copying, network_blocked, io, io_blocked, codec, sendfile_bytes, read_bytes,
         disk_read_bytes, produced, fetched)
};

/// What can limit the throughput of a run. `limited_link` is a bandwidth that a `degrade` has set.
enum class Resource : std::uint8_t {
  network_thread,
  io_threads,
  disk,
  link,
  limited_link,
  compression,
  requests_in_flight
};
/// The name in the metric `bottleneck` and in JSON. A limited link is a link.
std::string_view name(Resource resource);

/// The measuring intervals in which one resource of one host was saturated.
struct Saturation {
  Resource resource = Resource::network_thread;
  HostIndex host = 0;
  Duration time{}, busy{};  // their length, and the busy time in them
  std::int64_t bytes = 0;   // the record bytes that all brokers received and sent in them
  friend bool operator==(const Saturation&, const Saturation&) = default;
  FIELDS(resource, host, time, busy, bytes)
};

/// Divides the run into measuring intervals (sim/run/host/saturation.cpp).
struct LoadSampler {
  std::int32_t requests_left = 0;  // until the current interval may end
  Instant since{};                 // the start of the current interval
  std::int64_t bytes = 0;          // the record bytes of all earlier intervals
  /// At the start of the interval, by host: the completed work of each meter, in the order in which they are read.
  std::vector<std::vector<std::int64_t>> done;
  std::map<std::uint32_t, std::int64_t> done_by_queue;  // the completed work of limited links, by Degradation::queue
  std::vector<Saturation> saturated;
  friend bool operator==(const LoadSampler&, const LoadSampler&) = default;
  FIELDS(requests_left, since, bytes, done, done_by_queue, saturated)
};

/// The time that a broker's threads have been busy until `now`, summed over the threads. It includes waits for the
/// disk, as Kafka's idle percentages do. It does not start again at a restart.
Duration network_threads_busy(const Host& host, Instant now);
Duration io_threads_busy(const Host& host, Instant now);
/// The busy time of the busiest disk, including write-back, and of the busier direction of the link.
Duration disk_busy(const Host& host, Instant now);
Duration link_busy(const View& view, HostIndex host);

/// The resources that limited the run: those that were saturated while most record bytes moved. All elements have the
/// same Resource. It is empty if the run was not saturated.
std::vector<Saturation> bottleneck_of(const View& view);

}  // namespace kafkasim::sim
