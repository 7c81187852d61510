// Scrapes the cluster at intervals, and keeps the counters of its processes, for the OpenMetrics file of a run.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/id_map.hpp"
#include "sim/run/monitoring/scrape.hpp"
#include "sim/run/net/connection.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

class MetricsRecorder : public EventObserver {
 public:
  explicit MetricsRecorder(const World& world);

  bool watches(std::size_t note_kind) const override;
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex who, const Note& note) override;
  void responded(const World& world, ConnectionId connection, const Response* response, Instant sent) override;

  /// The file in the OpenMetrics text format. `start_date` is the Unix time, in seconds, of the start of the run.
  std::string finish(const World& world, std::int64_t start_date);

 private:
  /// The times of requests in whole milliseconds. As in Kafka's histograms, recent requests have more weight.
  struct RequestTimes {
    std::map<std::int64_t, std::int64_t> fresh;    // counts since the last scrape
    std::map<std::int64_t, std::int64_t> weights;  // of the earlier ones
    Instant merged_at{};
    void merge(Instant now);
    std::int64_t quantile(std::int64_t per_mille) const;
  };
  struct TopicCounters {
    std::int64_t messages_in = 0, bytes_in = 0, bytes_out = 0, failed_produces = 0;
    std::int64_t unverified = 0;  // producer state errors that precede the append and are not yet in a response
  };
  /// What one process has counted since its start.
  struct Process {
    std::uint16_t generation = 0;
    Instant since{}, scraped_at{};
    std::int64_t isr_shrinks = 0, isr_expands = 0;
    std::vector<std::int64_t> unclean_elections;  // for each, the end of the KRaft metadata that has it, or 0
    Duration io_busy{};       // io_threads_busy() at `since`
    Duration network_busy{};  // network_threads_busy() at `scraped_at`
    IdMap<TopicId, TopicCounters> topics;
    std::map<std::string_view, RequestTimes> times;                         // by request
    std::map<std::pair<std::string_view, ErrorCode>, std::int64_t> errors;  // by request and error
    IdMap<TopicPartition, Offset> leader_high_watermarks;                   // as the last fetch responses had them
  };
  struct OpenRequest {
    std::size_t api = 0;
    Instant read{};
    bool from_follower = false;
  };
  using Points = std::vector<std::pair<Instant, std::int64_t>>;

  Process& process_of(const World& world, HostIndex host);
  void count_unclean_election(const World& world, HostIndex who);
  void count_rejection(const World& world, HostIndex who, const Decided& decided);
  void count_isr_change(const World& world, const PartitionChanged& change);
  void scrape_before(const World& world, Instant end);
  void add_process(const World& world, const Host& host);
  void add_requests(const std::string& instance, Process& process);
  void add_alerts(const World& world);
  void add(Family family, std::string labels, std::int64_t value);

  Instant next_;  // the time of the scrape that is in progress or comes next
  Duration every_;
  std::int64_t samples_per_interval_;
  std::int64_t samples_ = 0;  // since the interval was last doubled
  IdMap<HostIndex, Process> processes_;
  IdMap<ConnectionId, OpenRequest> requests_;
  std::map<Family, std::map<std::string, Points>> series_;  // by family and labels
};

}  // namespace kafkasim::sim
