// The test that ends the settle phase, in which a run finishes its pending work after the traffic has stopped.
#pragma once

#include <string>
#include <vector>

#include "sim/common/text/message.hpp"

namespace kafkasim::sim {

struct World;

/// The work that the run still waits for.
std::vector<Message> unsettled_work(const World& world);
/// Renders unsettled_work() as text for the user.
std::vector<std::string> unsettled_work_text(const World& world);

/// Whether unsettled_work() is empty. It stops at the first pending work that it finds.
bool is_settled(const World& world);

}  // namespace kafkasim::sim
