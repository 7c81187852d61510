// `start: warm` runs the cluster and its clients before time 0, without records and without observers.
#pragma once

#include <array>

#include "core/base/time.hpp"
#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {

struct ConsumerDriver;
struct Scenario;
struct World;

/// A client of the scenario does not become ready. The message is for the user.
class WarmStartFailed : public OutputError {
 public:
  using OutputError::OutputError;
};

/// How long before time 0 the processes start. A run tries the next value if a client is not ready in time.
inline constexpr std::array<Duration, 2> kWarmUpTimes{30s, 10min};

/// Whether the member starts before time 0.
bool starts_warm(const Scenario& scenario, const ConsumerDriver& driver);

/// Advances a new world to time 0, clears its counters, flushes its logs and starts the traffic. If a client is not
/// ready then, it returns false, or throws WarmStartFailed in the last attempt.
bool warm_up(World& world, bool is_last_attempt);

}  // namespace kafkasim::sim
