// `kafkasim serve`, `kafkasim tell` and `kafkasim test`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/apptest/test_options.hpp"
#include "sim/cli/command_line.hpp"

namespace kafkasim::sim {

struct ServeOptions {
  RunOptions run;  // of the verdict; without a file, the default cluster is served
  std::optional<std::int32_t> port;
  wire::ProcessOptions processes;
  wire::SecurityOptions security;
  bool restarts_worker = false;
  std::string listen, advertise;  // empty: the default
  std::string max_batch = "64MiB", max_journal;
  std::int64_t max_connections = 1024, max_names = 10'000, max_partitions = 10'000;
};

namespace wire {
struct SessionSettings;
}

/// Checks --listen and --advertise, and warns if other machines can connect. Throws OutputError.
void read_addresses(const ServeOptions& options, wire::SessionSettings& settings, const Terminal& terminal);

/// Throws OutputError if an option lacks one that it needs.
void check_processes(const wire::ProcessOptions& options);

int serve_command(const ServeOptions& options, const Terminal& terminal);
int test_command(TestOptions options, const Terminal& terminal);
/// Applies a timeline entry in a run of `serve`, and returns when it is applied.
int tell_command(const std::vector<std::string>& words, std::optional<std::int32_t> port, const Terminal& terminal);

}  // namespace kafkasim::sim
