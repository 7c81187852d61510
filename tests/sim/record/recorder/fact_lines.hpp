// Facts as lines of words, for tests to search.
#pragma once

#include <string>
#include <vector>

#include "core/protocol/catalogue.hpp"
#include "sim/record/facts/facts.hpp"

namespace kafkasim::sim::testing {

/// One line for each fact: its kind, then `key=value` words. Fields that are empty or zero are left out.
std::vector<std::string> fact_lines(const Facts& facts, const Catalogue& names);

}  // namespace kafkasim::sim::testing
