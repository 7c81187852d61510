// The command lines that `kafkasim test` runs and prints.
#pragma once

#include <string>
#include <vector>

#include "sim/apptest/test_options.hpp"
#include "sim/serve/security/password_mask.hpp"

namespace kafkasim::sim::apptest {

/// The options that `serve` and `test` share, and then the user's command.
std::vector<std::string> shared_words(const TestOptions& options, const wire::ProcessOptions& processes);
/// It knows the passwords of `--users` and of the user's commands.
wire::PasswordMask password_mask(const TestOptions& options);
/// A shell command that repeats the test with one kind of schedule. It keeps the files of this test.
std::string repeat_command(const TestOptions& options, const std::string& kind, const wire::PasswordMask& mask);

}  // namespace kafkasim::sim::apptest
