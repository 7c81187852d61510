// What RecoveryMeter has measured for one client.
#pragma once

#include <optional>
#include <string>

#include "core/base/time.hpp"
#include "sim/run/figures/figure.hpp"

namespace kafkasim::sim {

/// A period in which the age of a client's oldest waiting record was above its limit. Waits that overlap are one.
struct LongWait {
  Instant from = kNever;       // the due time of the record that first exceeded the limit
  Instant to = kNever;         // when the age fell below the limit
  Duration peak_age{};         // of the samples
  Instant caught_up = kNever;  // the end of the previous such period after the first fault, if there is one
};

struct ClientRecovery {
  std::string client;  // with all its instances
  ClientRole role = ClientRole::none;
  Duration peak_age{};
  std::optional<Duration> recovery{};  // none without a fault; it can be kNotRecovered
  Duration step_recovery{};            // see the figure with this name
  bool had_load = false;               // a producer with a rate was sending to it when a fault began or later
  bool is_of_pipeline = false;         // a group that has only the instances of pipelines
  std::optional<LongWait> last_wait{};  // its end sets `recovery`; none if that is 0 or kNotRecovered
  Duration limit{};                    // of the age
};

}  // namespace kafkasim::sim
