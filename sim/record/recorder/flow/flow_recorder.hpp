// Records the flow of each producer and each group while a run executes.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/dense_map.hpp"
#include "core/base/id_map.hpp"
#include "sim/record/recorder/fault_series.hpp"
#include "sim/record/recorder/file_choice.hpp"
#include "sim/record/recorder/flow/flow_counts.hpp"
#include "sim/run/history/deliveries/record_latency.hpp"
#include "sim/run/history/interval_set.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

struct ProducerHistory;
struct ProducerVerdict;
struct Verdict;
class LateSends;

/// A record is one call of send(). Copies that the client's retries have written count as the same record.
class FlowRecorder : public EventObserver {
 public:
  /// `range` gets the most intervals.
  FlowRecorder(const World& world, const FileChoice& range);
  ~FlowRecorder() override;

  bool watches(std::size_t note_kind) const override { return note_kind == kNoteKind<BatchAcked>; }
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex producer, const Note& note) override;
  void poll_returned(const World& world, HostIndex member, const PollReturned& returned) override;
  void polled_second_cluster(const World& world, HostIndex member, const PollReturned& returned) override {
    poll_returned(world, member, returned);
  }

  /// Call it once, after the last event. `series` has the peaks of the lag.
  Flows finish(const World& world, const Verdict& verdict, const LagMeter& lag, const SeriesTable& series,
               const FaultSeries& faults);

 private:
  /// A group in one of its partitions.
  struct Reader {
    std::size_t group = 0;
    DenseMap<HostIndex, IntervalSet> delivered{};  // by producer, in the numbers of Payload::position
  };
  struct Sender {
    std::size_t client = 0;
    std::int64_t blocked_ns = 0;  // until the last sample
  };
  /// The end of some records without an acknowledgement, or of lost ones.
  struct Fate {
    FlowInterval::Count change;  // became_lost, became_failed or became_dropped
    Instant at;                  // kNever: they are still in the producer
  };

  std::size_t interval_at(Instant at) const;
  /// Counts the records by their send times. With `arrival`, it adds their latencies and their ages instead.
  void add(FlowCounts& client, RecordRun run, FlowInterval::Count count, Instant arrival = kNever,
           const LateSends* late = nullptr);
  std::vector<Reader>& readers_of(const World& world, TopicPartition tp);
  /// The batches that have no acknowledgement, or that have lost or duplicated records.
  static std::vector<PayloadId> unusual_batches(const ProducerHistory& history, const ProducerVerdict& judged);
  void add_processed(const World& world);
  void sample(const View& view);
  void sample_producers(const View& view);

  // flow_outcomes.cpp
  Instant next_edge(Instant last) const;
  std::vector<Reader>& add_readers(const World& world, TopicPartition tp);
  void add_fate(const World& world, HostIndex host, TopicPartition tp, const RecordRun& run, std::int64_t position,
                Fate fate);
  void add_batch_outcome(const World& world, HostIndex host, PayloadId id, const Verdict& verdict);
  void add_outcomes(const World& world, HostIndex host, const Verdict& verdict);
  void add_omitted_load(const View& view, const FlowGrid& grid);

  // real_flows.cpp
  void sample_real_groups(const View& view);
  void add_real_groups(const View& view, Flows& flows);

  FileChoice range_;
  std::int64_t resolution_;             // the number of intervals in `range_`
  Duration planned_;                    // the duration of the scenario, or 0
  std::vector<Instant> edges_{kStart};  // the starts of the intervals
  Instant next_{}, last_send_ = kEarliest;
  std::vector<FlowCounts> clients_;  // the groups in the order of the scenario, and then the producers
  DenseMap<HostIndex, Sender> senders_;
  std::vector<TimedRecords> processed_;  // since the last event
  PartitionMap<std::vector<Reader>> readers_;
  IdMap<GroupId, std::vector<WaitingRow>> real_groups_;
  DenseMap<std::int32_t, Instant> last_seen_;  // the last sample at which a producer's process ran, by its node
};

}  // namespace kafkasim::sim
