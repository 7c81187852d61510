// Observes a run without a fault, and records when each partition, member and producer has a record. A run with a fault
// is identical until that fault begins, so a fault at such a moment is sure to affect a record.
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
  /// How busy the target is, in a unit that depends on its kind:
  ///   - a partition: the records that its leader has appended,
  ///   - a member: the records that poll() has returned,
  ///   - a producer: the batches that it has sent, whatever their number of records.
  std::int64_t records_or_batches = 0;
  /// The times at which the leader has just appended a record, the member processes one, or the producer has just sent
  /// one. They are in ascending order.
  std::vector<Instant> moments{};

  // Only for a partition:
  std::string leader{}, leader_rack{};
  std::set<std::string> replicas{};  // the names of the brokers

  // Only for a member:
  Duration mean_processing_time{};  // of one record
  /// Members of a group that read, commit and fail in the same way run the same application. An application is
  /// identified by the number of its first member.
  int application = 0;

  /// The first of the moments that is not before `from`.
  std::optional<Instant> first_moment(Instant from) const;
  /// Both ends are included.
  bool has_moment_between(Instant from, Instant to) const { return first_moment(from).value_or(kNever) <= to; }
  /// Whether the partition belongs to an internal topic, such as __consumer_offsets.
  bool is_internal() const { return owner.starts_with("__"); }
};

struct ObservedMachine {
  std::string name;
  std::string rack;       // empty if the machine has none
  bool is_voter = false;  // the machine is a voter of the controller quorum, or a ZooKeeper server
};

/// The shares of the time, from 0 to 1, in which the resources of a broker were busy.
struct BrokerLoad {
  double network_threads = 0, io_threads = 0, disk = 0, link = 0;
};

struct ObservedRun {
  std::vector<ObservedWork> partitions, members, producers;  // only those that had records
  std::vector<ObservedMachine> machines;                     // the brokers, voters and members
  std::vector<std::string> groups;                           // also those without records
  /// The groups and producers that fall behind: throughout the last third of the steady traffic, they have more waiting
  /// records than ever in the first third.
  std::vector<std::string> overloaded;
  BrokerLoad busiest_broker{};  // for each resource, the highest share of any broker until the traffic ends
};

class WorkObserver final : public EventObserver {
 public:
  /// The traffic is steady from `begin` to `end`.
  WorkObserver(Instant begin, Instant end) : begin_{begin}, end_{end}, next_sample_{begin} {}

  bool watches(std::size_t note_kind) const override;
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex who, const Note& note) override;
  void poll_returned(const World& world, HostIndex who, const PollReturned& returned) override;

  /// Moves the result out. Call it once, after the run.
  ObservedRun take();

 private:
  /// The number of records that a group has not processed, or for which a producer has no result yet.
  struct WaitingRecords {
    std::int64_t most_in_first_third = 0;
    std::optional<std::int64_t> fewest_in_last_third{};  // empty until that third has a sample
  };

  void list_machines_and_groups(const World& world);
  void sample_waiting_records(const World& world);
  void sample_broker_load(const World& world);
  void note_append(const World& world, HostIndex broker, const LogAppended& appended);
  void note_sent_batch(const World& world, HostIndex producer);
  void add_moment(ObservedWork& work, Instant at) const;

  Instant begin_, end_, next_sample_;
  std::map<TopicPartition, ObservedWork> partitions_;
  std::map<HostIndex, ObservedWork> members_, producers_;
  std::map<std::string, WaitingRecords> waiting_;  // by the name of the group or the producer
  ObservedRun run_;
};

}  // namespace kafkasim::sim
