// Compares LagMeter, which reads a cache and skips most events, with GroupProgress at the end of every instant.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/record/recorder/lag_meter.hpp"
#include "sim/run/progress/progress.hpp"
#include "sim/run/simulation/simulation.hpp"

namespace kafkasim::chaos {

class PlainLag : public sim::LagMeter {
 public:
  explicit PlainLag(const sim::World& world) : LagMeter{world}, peaks_(world.scenario().consumers.size()) {}

  void executing(const sim::World& world, std::uint64_t number, const sim::Event& event) override {
    if (event.at != instant_) measure_all(world);
    instant_ = event.at;
    LagMeter::executing(world, number, event);
  }

  /// One line for each group whose peaks differ. Call it after the last event.
  std::string differences(const sim::World& world) {
    measure_all(world);
    std::string text;
    for (std::size_t group = 0; group < peaks_.size(); ++group)
      if (const sim::LagFigures& figures = finish(world, group);
          Peaks{figures.peak_committed_lag, figures.peak_lag} != peaks_[group])
        text += fmt::format("the peaks of {} are {}, not {}\n", world.scenario().consumers[group].name,
                            describe(peaks_[group]), describe({figures.peak_committed_lag, figures.peak_lag}));
    return text;
  }

 private:
  using Peaks = std::pair<std::int64_t, std::int64_t>;  // the committed lag and the lag
  static std::string describe(const Peaks& of) { return fmt::format("{} / {}", of.first, of.second); }

  void measure_all(const sim::World& world) {
    for (std::size_t group = 0; group < peaks_.size(); ++group) {
      const sim::GroupProgress progress{sim::View{world, instant_}, GroupId{static_cast<std::int32_t>(group)}};
      const std::vector<TopicPartition> partitions = progress.partitions();
      auto& [lag, backlog] = peaks_[group];
      lag = std::max(lag, progress.lag(sim::LagKind::committed, partitions).value_or(0));
      backlog = std::max(backlog, progress.lag(sim::LagKind::unprocessed, partitions).value_or(0));
    }
  }

  std::vector<Peaks> peaks_;
  Instant instant_ = kStart;
};

inline std::string lag_differences(const std::shared_ptr<const sim::Scenario>& scenario) {
  sim::Simulation simulation{scenario};
  PlainLag lag{simulation.world()};
  simulation.observe(&lag);
  simulation.run();
  return lag.differences(simulation.world());
}

}  // namespace kafkasim::chaos
