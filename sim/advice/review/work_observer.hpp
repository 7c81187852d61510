// Finds the moments of a run without a fault at which each machine has a record. A run with a fault is the same until
// that fault, so a fault at such a moment meets a record.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/ids.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

/// The work of one partition, member or producer.
struct ObservedWork {
  std::string name;   // "orders-3", "billing/2" or "checkout"
  std::string owner;  // the topic, the group or the producer
  std::int64_t records = 0;        // batches, for a producer
  std::vector<Instant> moments{};  // ascending
  // Of a partition:
  std::string broker{}, rack{};  // of its leader
  std::set<std::string> replicas{};  // the brokers
  // Of a member:
  Duration process{};  // the mean for each record
  int application = 0;  // the number of its group's first member that reads, commits and fails in the same way

  std::optional<Instant> first_moment(Instant from) const;
};

struct ObservedMachine {
  std::string name, rack;
  bool is_voter = false;  // of the controller quorum, or a ZooKeeper server
};

struct ObservedRun {
  std::vector<ObservedWork> partitions, members, producers;  // those that had records
  std::vector<ObservedMachine> machines;                     // the brokers, voters and members
  std::vector<std::string> groups;                           // also those without records
  std::vector<std::string> overloaded;                       // the clients whose waiting records grow all the time
};

class WorkObserver final : public EventObserver {
 public:
  /// The traffic is steady from `begin` to `end`.
  WorkObserver(Instant begin, Instant end) : begin_{begin}, end_{end}, next_sample_{begin} {}

  bool watches(std::size_t note_kind) const override;
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex who, const Note& note) override;
  void poll_returned(const World& world, HostIndex who, const PollReturned& returned) override;

  ObservedRun take();

 private:
  /// The waiting records of one client.
  struct Waiting {
    std::int64_t early_peak = 0, late_low = INT64_MAX;
  };

  void list_machines(const World& world);
  void sample(const World& world);
  void add_moment(ObservedWork& work, Instant at, std::int64_t records) const;

  Instant begin_, end_, next_sample_;
  std::map<TopicPartition, ObservedWork> partitions_;
  std::map<HostIndex, ObservedWork> members_, producers_;
  std::map<std::string, Waiting> waiting_;
  ObservedRun run_;
};

}  // namespace kafkasim::sim
