// The names of the exceptions of Kafka's clients and of the protocol's error codes, for validating a scenario.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

bool is_exception(std::string_view name);
std::vector<std::string> exception_names();

/// Whether the text is a valid value of `gets`: "ok", an exception or an error code.
bool is_call_outcome(std::string_view text);
/// The names of all exceptions and error codes, for hints.
std::vector<std::string> error_names();

}  // namespace kafkasim::sim
