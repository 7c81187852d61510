// Finds the client that a question is about. The user can name it with the option `--of checkout`, or in parentheses
// after a figure, as in `why "max_latency(checkout)"`.
#pragma once

#include <string>

#include "sim/advice/symptoms/subject.hpp"

namespace kafkasim::sim {

/// The producer or group of `result` that the user has named, or an empty string if the user has named none.
/// `option_value` is the value of `--of`. If it is not empty, it takes precedence over the subject, and the function
/// throws OutputError unless the run has that client.
std::string resolve_asked_client(const Result& result, const WhySubject& subject, const std::string& option_value);

}  // namespace kafkasim::sim
