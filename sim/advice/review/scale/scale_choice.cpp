#include "sim/advice/review/scale/scale_choice.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/advice/review/design/producer_rates.hpp"
#include "sim/advice/review/scale/backlog_controls.hpp"
#include "sim/advice/review/scale/control_run.hpp"
#include "sim/advice/review/scale/scalable_keys.hpp"
#include "sim/advice/review/scale/scale_limits.hpp"

namespace kafkasim::sim {
namespace {

// A review takes about this much CPU time for each batch that the producers send in a second.
constexpr Duration kReviewTimeOfBatchRate = 80ms;
// A design with fewer batches in a second takes only some seconds at full size.
constexpr double kLeastBatchRateToScale = 250;

Scenario with_steady_traffic(const Design& design) {
  Scenario scenario = *design.scenario;
  scenario.producers = design.traffic.producers;
  return scenario;
}

// The work of a simulation for one second of the producer's traffic, in batches. Records with keys are spread over the
// partitions, so nearly each one has its own batch. Other records share a batch until it is full or has lingered.
double batch_rate_of(const ProducerSpec& producer) {
  constexpr double kRecordsLikeOneBatch = 10;  // each record of a batch costs some time too
  const double records = records_per_second(producer);
  if (producer.key.keys > 1 || producer.partition.kind == PartitionChoice::Kind::round_robin) return records;
  const double full_batches =
      records * static_cast<double>(mean_record_bytes(producer)) / std::max(1, producer.config.batch_size);
  // librdkafka changes the partition after a time, and each partition has its own batch.
  const ProducerConfig& config = producer.config;
  const Duration open_time =
      config.client.is_librdkafka() ? std::min(config.linger, config.librdkafka.sticky_linger) : config.linger;
  const double lingered_batches = 1s / std::chrono::duration<double>{std::max<Duration>(open_time, 1ms)};
  return std::min(records, std::max(full_batches, lingered_batches) + records / kRecordsLikeOneBatch);
}

double batch_rate_of(const Scenario& scenario, const ConnectedClients& part) {
  double batches = 0;
  for (const std::size_t producer : part.producers) batches += batch_rate_of(scenario.producers[producer]);
  return batches;
}

// A member that forwards a failed record waits for one round trip, and the model has fewer such records.
ScaleModel model_for_slow_links(const Scenario& scenario, const ScaleModel& usual) {
  ScaleModel model;
  for (const ConnectedClients& part : connected_clients(scenario)) {
    const bool forwards = std::ranges::any_of(part.groups, [&](std::size_t group) {
      return std::ranges::any_of(scenario.consumers[group].members, forwards_failed_records);
    });
    if (!forwards) model.set_factor(scenario, part, factor_with_same_batches(scenario, part, usual.factor_of(part)));
  }
  return model;
}

// Sets DesignScale::of_rows from the usual model. If no row can use that model, the highest factor in use replaces it.
void choose_models_of_rows(const Design& design, const Scenario& scenario, DesignScale& scale) {
  if (scale.usual.is_full_size()) return;
  const ScaleModel for_slow_links = model_for_slow_links(scenario, scale.usual);
  for (const ReviewFault& fault : design.faults) {
    const bool has_obstacle = !scale_obstacle_of_row(design, fault).empty();
    scale.of_rows.push_back(has_obstacle ? ScaleModel{} : slows_a_link(design, fault) ? for_slow_links : scale.usual);
  }
  if (!std::ranges::contains(scale.of_rows, scale.usual))
    scale.usual = *std::ranges::max_element(scale.of_rows, {}, &ScaleModel::highest_factor);
}

// A goal can keep most rows at full size. Returns the obstacle of one of them then, and otherwise an empty text.
std::string obstacle_of_most_rows(const Design& design) {
  std::vector<std::string> obstacles;
  std::size_t rows = 0;
  for (const ReviewFault& fault : design.faults) {
    if (fault.is_removed) continue;
    ++rows;
    if (std::string obstacle = scale_obstacle_of_row(design, fault); !obstacle.empty())
      obstacles.push_back(std::move(obstacle));
  }
  constexpr std::size_t kMostPercent = 75;
  return obstacles.size() * 100 > rows * kMostPercent ? obstacles.front() : "";
}

class ScaleChooser {
 public:
  ScaleChooser(const ReviewSource& source, const Design& design, std::optional<std::int64_t> wanted,
               const JudgeHost& host)
      : source_{source},
        design_{design},
        wanted_{wanted},
        host_{host},
        scenario_{with_steady_traffic(design)},
        parts_{connected_clients(scenario_)} {
    for (const ConnectedClients& part : parts_) batch_rate_ += batch_rate_of(scenario_, part);
  }

  DesignScale choose() {
    const bool is_large = batch_rate_ >= kLeastBatchRateToScale;
    if (wanted_ == 1 || (!wanted_ && !is_large)) return {};
    scale_.limit = scale_obstacle_of_design(design_);
    if (scale_.limit.empty()) scale_.limit = obstacle_of_most_rows(design_);
    if (scale_.limit.empty()) choose_usual_model();
    choose_models_of_rows(design_, scenario_, scale_);
    if (is_large && scale_.usual.factor_of(busiest_part()) == 1)
      scale_.time_at_full_size = kReviewTimeOfBatchRate * std::llround(batch_rate_);
    return std::move(scale_);
  }

 private:
  const ConnectedClients& busiest_part() const {
    return *std::ranges::max_element(parts_, {}, [&](const auto& part) { return batch_rate_of(scenario_, part); });
  }

  void choose_usual_model() {
    // The control is not needed if the values of the design forbid any model.
    if (const LimitedFactor least = highest_allowed_factor(scenario_, busiest_part(), 2); least.factor == 1) {
      scale_.limit = least.limit;
      return;
    }
    const ControlRun control = run_control(source_, design_, ScaleModel{}, host_);
    if (!control.run.was_run) return;
    scale_.usual = model_up_to(control, wanted_.value_or(INT64_MAX));
    std::optional<BacklogControls> backlogs;  // they run only for a model that matches the steady control
    while (!scale_.usual.is_full_size()) {
      std::string difference =
          difference_from_control(scenario_, control, run_control(source_, design_, scale_.usual, host_));
      if (difference.empty() && !backlogs) backlogs.emplace(source_, design_, control, host_);
      if (difference.empty()) difference = backlogs.value().difference_in(scale_.usual);
      if (difference.empty()) break;
      scale_.usual = model_up_to(control, round_factor_up_to(scale_.usual.highest_factor() / 2));
      scale_.limit = difference;
    }
    scale_.control_figures = latency_and_lag_of(control);
  }

  ScaleModel model_up_to(const ControlRun& control, std::int64_t highest) {
    ScaleModel model;
    for (const ConnectedClients& part : parts_) {
      const LimitedFactor found = factor_of_part(control, part, highest);
      model.set_factor(scenario_, part, found.factor);
      if (&part == &busiest_part()) scale_.limit = found.limit;
    }
    return model;
  }

  LimitedFactor factor_of_part(const ControlRun& control, const ConnectedClients& part, std::int64_t highest) const {
    // Below this rate, the heartbeats and the empty fetches take most of the time, so a higher factor gains little.
    constexpr double kLeastModelRate = 40;
    double records = 0;
    for (const std::size_t producer : part.producers) records += records_per_second(scenario_.producers[producer]);
    if (!wanted_) highest = round_factor_up_to(std::min(highest, static_cast<std::int64_t>(records / kLeastModelRate)));

    LimitedFactor found = factor_with_enough_records(scenario_, part, control, highest);
    if (LimitedFactor allowed = highest_allowed_factor(scenario_, part, found.factor); allowed.factor < found.factor)
      found = std::move(allowed);
    if (const std::optional<std::string> producer = producer_limited_by_round_trips(scenario_, part, control)) {
      const std::int64_t factor = factor_with_same_batches(scenario_, part, found.factor);
      if (factor < found.factor) found = {.factor = factor, .limit = "the setting batch.size of producer " + *producer};
    }
    return found;
  }

  const ReviewSource& source_;
  const Design& design_;
  std::optional<std::int64_t> wanted_;
  const JudgeHost& host_;
  Scenario scenario_;
  std::vector<ConnectedClients> parts_;
  double batch_rate_ = 0;  // of all producers
  DesignScale scale_;
};

}  // namespace

DesignScale choose_scale(const ReviewSource& source, const Design& design, std::optional<std::int64_t> wanted,
                         const JudgeHost& host) {
  return ScaleChooser{source, design, wanted, host}.choose();
}

DesignScale scale_of_changed_design(const Design& design, const ScaleModel& original) {
  DesignScale scale;
  if (original.is_full_size() || !scale_obstacle_of_design(design).empty()) return scale;
  const Scenario scenario = with_steady_traffic(design);
  for (const ConnectedClients& part : connected_clients(scenario))
    scale.usual.set_factor(scenario, part, highest_allowed_factor(scenario, part, original.factor_of(part)).factor);
  choose_models_of_rows(design, scenario, scale);
  return scale;
}

}  // namespace kafkasim::sim
