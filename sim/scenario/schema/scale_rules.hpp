// The column Option::scaling of the option table, and the same column for Kafka's settings.
#pragma once

#include <string_view>

#include "sim/scenario/model/option.hpp"

namespace kafkasim::sim {

/// `path` is as in Option::path.
ScaleRule scale_rule_of_key(std::string_view path);

/// For a setting of any section and client library, such as "max.poll.records".
ScaleRule scale_rule_of_setting(std::string_view name);

}  // namespace kafkasim::sim
