// `start: warm` and `running` run the cluster and its clients before time 0, without traffic and without observers.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/base/time.hpp"
#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {

struct ConsumerDriver;
struct Scenario;
struct World;

/// A client of the scenario does not become ready. The message is for the user.
class WarmStartFailed : public OutputError {
 public:
  WarmStartFailed(const std::string& message, const std::string& obstacle)
      : OutputError{message}, obstacle_{std::make_shared<const std::string>(obstacle)} {}

  /// Such as "consumer billing/1 cannot join its group".
  const std::string& obstacle() const { return *obstacle_; }

 private:
  std::shared_ptr<const std::string> obstacle_;  // an exception must be copied without another one
};

/// How long before time 0 the processes start. A run tries the next value if a client is not ready in time.
std::vector<Duration> warm_up_times(const Scenario& scenario);

/// Whether the member starts before time 0.
bool starts_warm(const Scenario& scenario, const ConsumerDriver& driver);

/// Advances a new world to time 0, clears its counters, flushes its logs and starts the traffic. If a client is not
/// ready then, it returns false, or throws WarmStartFailed in the last attempt.
bool warm_up(World& world, bool is_last_attempt);

}  // namespace kafkasim::sim
