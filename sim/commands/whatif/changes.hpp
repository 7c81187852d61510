// Single changes that might have prevented a harm: what helps, and what people believe in.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/commands/whatif/complaint.hpp"

namespace kafkasim::sim {

struct Scenario;

struct Change {
  std::string set;              // PATH=VALUE, as --set takes it
  std::string_view gives_up{};  // the id of the message that names the guarantee that it weakens
  bool in_force = false;        // it is so already: what people believe in, and has not helped
  bool usual = false;           // Kafka's default, where the file says otherwise
};

/// Those that fit the cause, the most promising first. None of them is more than a guess before it was tried.
std::vector<Change> changes_for(const Finding& finding, const Complaint& complaint, const Scenario& scenario);

}  // namespace kafkasim::sim
