// Fills the table of series while a run executes.
#pragma once

#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "sim/record/recorder/fault_series.hpp"
#include "sim/record/recorder/file_choice.hpp"
#include "sim/record/recorder/series/series_table.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

class LagMeter;
class View;
struct Scenario;
struct Verdict;

/// The records that the producer's application has passed to send() before `until`.
std::int64_t sends_before(const View& view, HostIndex producer, Instant until);

class SeriesRecorder : public EventObserver {
 public:
  /// `lag` adds the peaks of the lags and of the repeats.
  SeriesRecorder(const World& world, const FileChoice& range, LagMeter& lag);
  SeriesRecorder(const SeriesRecorder&) = delete;  // the probes refer to it
  SeriesRecorder& operator=(const SeriesRecorder&) = delete;

  bool watches(std::size_t note_kind) const override;
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex who, const Note& note) override;

  /// Takes the last sample. Call it once, after the LagMeter has finished.
  SeriesTable finish(const World& world, const Verdict& verdict);
  const FaultSeries& faults() const { return faults_; }
  /// The content of series/changes.csv.
  const std::string& changes() const { return changes_; }

 private:
  using Probe = std::function<SeriesSample(const View&)>;
  struct Source {
    SeriesColumn* series = nullptr;
    Probe probe;
  };
  /// The availability of a partition: the truth, and what the controller believes.
  struct Levels {
    SeriesColumn *serving = nullptr, *believed = nullptr;
  };

  Instant next_sample(Instant last, Duration interval) const;
  void sample(const View& view, bool from_zero);
  void end_instant(const View& view);
  void record_levels(const View& view);
  void add_truncation(const View& view, HostIndex broker, const LogTruncated& truncated);
  void add_change(const View& view, const PartitionChanged& changed);

  // series_columns.cpp
  SeriesColumn& add(SeriesKind kind, std::string name, Probe probe, bool in_millionths = false);
  void add_lags(const View& view, LagMeter& meter);
  void add_rates(const View& view);
  void add_latencies(const View& view);
  void add_partition(const View& view, TopicPartition tp, const PartitionRegistration& partition);
  void add_partition_lag(const View& view, GroupId group, TopicPartition tp);
  void add_availability(const View& view, const std::vector<TopicPartition>& partitions);
  void add_counts(const View& view);
  void add_real_counts(const View& view);
  void add_queues(const Scenario& scenario);
  void add_offsets(const View& view, TopicPartition tp, const PartitionRegistration& partition);
  void add_curves(const View& view, const Verdict* verdict);
  void add_final_counts(const View& view, const Verdict& verdict);

  FileChoice range_;
  SeriesTable table_;
  FaultSeries faults_;
  Instant next_end_, next_from_zero_ = kStart, now_ = kStart;
  std::vector<Source> sampled_, followed_;  // the followed ones are also read at each instant, for their extremes
  std::deque<SeriesColumn> last_columns_;   // they follow those that the verdict adds
  const Verdict* verdict_ = nullptr;        // for the probes, during the last sample
  std::vector<TopicPartition> partitions_;
  std::vector<Levels> levels_;  // of `partitions_`
  bool levels_may_change_ = false;
  std::string changes_ = "time_s,partition,change,leader,isr\n";
};

}  // namespace kafkasim::sim
