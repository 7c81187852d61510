// The causes that the analysis can name. Their ids are part of the JSON output, so an id never changes.
#pragma once

#include <cstdint>
#include <string>

#include "sim/common/text/message.hpp"

namespace kafkasim::sim {

enum class Cause : std::uint8_t {
  unknown,
#define KAFKASIM_CAUSE(name) name,
#include "sim/record/result/causes.inc"
#undef KAFKASIM_CAUSE
};

/// The cause's id, such as "acked-by-leader-alone". Empty for Cause::unknown.
std::string id_of(Cause cause);

/// The rule of Kafka behind the cause. Empty for Cause::unknown and Cause::setting_of_its_own.
Message rule_of(Cause cause);

}  // namespace kafkasim::sim
