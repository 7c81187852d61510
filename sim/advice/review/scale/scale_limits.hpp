// The values of a design that limit the factor of its scale model. They need no run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/advice/review/scale/scale_model.hpp"

namespace kafkasim::sim {

struct LimitedFactor {
  std::int64_t factor = 1;
  std::string limit{};  // what forbids a higher one, such as "the key commit of group billing"; it can be empty
};

/// `wanted`, or else the highest round factor below it that the clients allow. `scenario` has the steady traffic of a
/// review.
LimitedFactor highest_allowed_factor(const Scenario& scenario, const ConnectedClients& part, std::int64_t wanted);

/// The highest round factor, such as 25, 40 or 50, that is at most `limit`. It is at least 1.
std::int64_t round_factor_up_to(std::int64_t limit);

/// The highest allowed factor up to `wanted` with which the model's batches have about the bytes of real full batches.
/// A round trip then carries as much as at full size, which matters if round trips limit the throughput.
std::int64_t factor_with_same_batches(const Scenario& scenario, const ConnectedClients& part, std::int64_t wanted);

/// Whether a member waits for the acknowledgement of each failed record that it sends to another topic.
bool forwards_failed_records(const MemberSpec& member);

}  // namespace kafkasim::sim
