// What a file sets otherwise than Kafka does: where no known cure helps, one of these may be the reason.
#pragma once

#include <string>
#include <vector>

#include "sim/commands/whatif/changes.hpp"

namespace kafkasim::sim {

struct Trial;

/// Each such setting of whom the harm befell, of those it deals with and of their topics, back to Kafka's default.
std::vector<Change> back_to_defaults(const Complaint& complaint, const Scenario& scenario);

/// The cause that such a change proves: its setting, and what that does.
Explanation cause_of_setting(const Trial& trial, const Scenario& scenario);

}  // namespace kafkasim::sim
