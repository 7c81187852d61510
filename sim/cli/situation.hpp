// A scenario in a few lines, for somebody who has not read it and is asked what will happen.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sim/cli/load.hpp"

namespace kafkasim::sim {

/// Who has to do with this question, and what is set otherwise than Kafka does by itself: "checkout: 2,000/s to orders,
/// acks=1". Of several variants what they have in common.
std::vector<std::string> situation(const std::vector<ScenarioPtr>& variants, std::size_t question,
                                   std::string_view source);

}  // namespace kafkasim::sim
