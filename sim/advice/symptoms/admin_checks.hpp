// Explains a failed `gets` check, which states the result of an admin request. A key event is a line of
// Result::story.
#pragma once

#include <vector>

#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// The key event of the admin request whose rejection failed this `gets` check. Null for other checks and for timeouts.
const StoryLine* rejected_request(const Result& result, const ExpectationResult& expected);
/// Why a request was rejected. `request` comes from rejected_request(). Empty if only the error code is known.
std::vector<Message> rejection_reasons(const Result& result, const StoryLine& request);

/// Whether this `gets` check has timed out, and a request has failed for lack of a controller during the longest outage
/// of the controller.
bool timed_out_without_controller(const Result& result, const ExpectationResult& expected);

}  // namespace kafkasim::sim
