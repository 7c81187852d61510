// The rows of the summary for real applications and their groups.
#pragma once

#include <string>

#include "sim/present/terminal/row_builder.hpp"

namespace kafkasim::sim {

void add_outside_rows(const Result& result, RowBuilder& rows);
/// For the one-line verdict of a run with real applications: what went wrong, even if no expectation asks for it.
std::string outside_problems(const Result& result);

}  // namespace kafkasim::sim
