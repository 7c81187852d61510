// The course of `kafkasim test`: two runs without faults, and then one run for each schedule.
#pragma once

#include <filesystem>

#include "sim/apptest/test_options.hpp"
#include "sim/present/terminal/terminal.hpp"

namespace kafkasim::sim::apptest {

/// `program` is kafkasim itself. Returns the exit status. Throws OutputError.
int test_application(const TestOptions& options, const std::filesystem::path& program, const Terminal& terminal);

}  // namespace kafkasim::sim::apptest
