// Measures the age of each client's oldest waiting record, and the time that the client needs to recover from a fault.
// docs/reference/measurements.md has the rules.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/time.hpp"
#include "sim/run/figures/figure.hpp"
#include "sim/run/progress/latency_window.hpp"
#include "sim/run/progress/start_up_meter.hpp"
#include "sim/run/progress/waiting_records.hpp"
#include "sim/run/simulation/client_recovery.hpp"

namespace kafkasim::sim {

struct World;

/// It reads the state between the events of the traffic, and changes nothing. A copy goes on like the original.
class RecoveryMeter {
 public:
  explicit RecoveryMeter(const World& world);

  /// Takes the samples before `until`. All events before that time have run, and no later one.
  void advance(const World& world, Instant until);
  /// advance() has nothing to do up to this time.
  Instant next_sample() const { return next_; }
  /// Whether each client has recovered, and has been below its limit for this long. Call advance() first.
  bool is_calm(const World& world, Instant now, Duration span) const;
  /// Call it when the traffic ends, before any fault is repaired. Later calls have no effect.
  void finish(const World& world);
  /// Empty before finish().
  const std::vector<ClientRecovery>& figures() const { return figures_; }

 private:
  // The time in which a client's records wait only because the run has just begun.
  struct StartUp {
    bool is_over = false;
    Instant ready = kNever;  // when the client first worked normally
    Duration peak{};
  };

  struct Client {
    std::string name;
    ClientRole role = ClientRole::none;
    std::optional<std::size_t> group{};     // in Scenario::consumers
    std::vector<std::size_t> instances{};   // its own producers, in World::producers
    std::vector<std::size_t> sources{};     // the producers with their own traffic whose records reach it
    bool follows_pipeline = false;          // some of its records come from a pipeline
    std::optional<Duration> given_limit{};  // by the scenario

    StartUp start_up{};
    Instant oldest = kNever;  // the send time of the oldest waiting record
    Duration age{}, peak{};
    std::vector<LatencyWindow> latencies{};  // of its histograms, as of the end of the start-up
    Duration peak_before_fault{};
    bool is_above = false;
    Instant fell_at = kStart;  // when the age last fell below the limit
    Instant step = kEarliest;  // the latest step of the faults at which the age was below the limit
    Duration longest_step{};   // from such a step until the age fell below the limit
    LongWait last_wait{};      // since the first fault
    std::vector<std::pair<Instant, Duration>> recent{};  // the latest ages since the fault

    bool has_load = false;
    Instant load_ended = kNever;  // kNever unless its sources have stopped after the first fault
    bool was_unproven = false;    // at that time

    Duration limit() const;
  };

  void add_clients(const World& world);
  void sample(const World& world, Instant now);
  bool read_waits(const World& world, Instant now);
  void follow_start_up(const World& world, Instant now, Client& client) const;
  void follow_age(const World& world, Instant now, Client& client) const;
  std::optional<Duration> exact_peak(const World& world, const Client& client) const;
  std::vector<const LatencyHistogram*> histograms_of(const World& world, const Client& client) const;
  void follow_load(const World& world, Instant now, Client& client) const;
  bool is_unproven(const World& world, Instant now, const Client& client) const;
  Duration recovery_of(const World& world, const Client& client) const;

  std::vector<Client> clients_;
  std::vector<ProducerWaits> producers_;  // as in World::producers
  std::vector<GroupWaits> groups_;
  std::vector<UnansweredRecords> unanswered_;  // these three are scratch
  std::vector<Instant> oldest_of_producers_, oldest_of_groups_;
  StartUpMeter start_ups_;
  Instant fault_ = kNever;  // the begin of the first one
  Instant next_ = kStart;
  Instant sampled_at_ = kStart, read_at_ = kEarliest;
  Instant crossing_ = kNever;  // the earliest time at which a waiting record is older than its limit
  std::uint64_t read_event_ = 0;
  std::vector<ClientRecovery> figures_;
};

}  // namespace kafkasim::sim
