// What `why` prints if no variant has the problem that the user asks about.
#pragma once

#include <cstddef>
#include <string>

#include "sim/advice/why/why.hpp"

namespace kafkasim::sim {

std::string no_answer_text(const NoAnswer& none, std::size_t columns);
std::string no_answer_json(const NoAnswer& none);

}  // namespace kafkasim::sim
