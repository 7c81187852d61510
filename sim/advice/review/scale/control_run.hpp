// The control of a scale model is a short run of its design at full size, without a fault. It shows where the records
// go, and how busy the members and the brokers are.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/advice/review/baseline.hpp"
#include "sim/advice/review/scale/scale_limits.hpp"

namespace kafkasim::sim {

using ControlRun = Baseline;

/// With a model, the function repeats the control in that model.
ControlRun run_control(const ReviewSource& source, const Design& design, const ScaleModel& model,
                       const JudgeHost& host);

/// `wanted`, or else the highest round factor that leaves each topic, member, transaction and failure handler of these
/// clients enough records. A model with fewer would notice a fault and its end too late.
LimitedFactor factor_with_enough_records(const Scenario& scenario, const ConnectedClients& part,
                                         const ControlRun& control, std::int64_t wanted);

/// A producer that uses so much of what its requests can carry that it would need noticeably long to catch up.
std::optional<std::string> producer_limited_by_round_trips(const Scenario& scenario, const ConnectedClients& part,
                                                           const ControlRun& control);

/// Names what differs too much in the model, such as "the load of the brokers' disks". It is empty if both agree.
std::string difference_from_control(const Scenario& scenario, const ControlRun& control, const ControlRun& model);

std::vector<FigureValue> latency_and_lag_of(const ControlRun& control);

}  // namespace kafkasim::sim
