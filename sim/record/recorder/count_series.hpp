// Records the series that only `kafkasim plot` reads: each group's backlog, cumulative record counts, log offsets,
// the changes of leaders and ISRs, and the faults. The series of the HTML report are in series.hpp.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/time.hpp"
#include "sim/record/recorder/fault_series.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

class DatedCount;
class View;
struct Verdict;

/// Samples from time 0. If the scenario has a duration, the interval is that of SeriesRecorder.
class CountRecorder : public EventObserver {
 public:
  explicit CountRecorder(const World& world);

  bool watches(std::size_t note_kind) const override;
  void executing(const World& world, std::uint64_t number, const Event& event) override;
  void noted(const World& world, HostIndex who, const Note& note) override;
  /// Takes the last sample. Returns the name and the content of each CSV file.
  std::vector<std::pair<std::string, std::string>> finish(const World& world, const Verdict& verdict);

 private:
  using Count = std::optional<std::int64_t>;  // empty if the value is unknown
  using Probe = std::function<Count(const View&)>;
  struct Column {
    std::string name;
    Probe probe{};  // empty for a count that is known only at the end of the run
    std::vector<Count> values{};
  };

  void add_kafka_clients(const View& view);
  void add_queue_producers(const View& view);
  void add_queue_consumers(const View& view);
  void add_offsets(const View& view);
  void add_dated(std::string name, const DatedCount& count);
  void sample(const World& world, Instant at);
  std::string csv(const std::vector<Column>& columns) const;

  FaultSeries faults_;
  Instant next_ = kStart;
  std::vector<Instant> times_;
  std::vector<Column> backlog_, records_, offsets_;
  std::string changes_ = "time_s,partition,change,leader,isr\n";
};

}  // namespace kafkasim::sim
