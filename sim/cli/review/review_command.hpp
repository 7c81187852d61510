// `kafkasim review`, and the option `--fault` of other commands.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/cli/command_line.hpp"

namespace kafkasim::sim {

struct ReviewOptions {
  std::string file;
  std::string new_file;                 // if it is not empty, it is compared with `file`
  std::string fault;                    // the only fault to run; empty means all
  std::optional<std::string> boundary;  // PATH=LOW..HIGH
  std::string precision;                // of the boundary; empty means the default
  std::vector<std::string> variants;
  Overrides overrides;
  std::optional<std::pair<std::uint64_t, std::uint64_t>> seeds;  // first and last
  std::optional<std::int64_t> scale;                             // the highest factor of a scale model
  std::size_t jobs = 0;                                          // 0 = all cores
  std::string table;                                             // see TableOutput
  std::string picture;
  bool json = false;
  bool fix = false;
};

/// The status is 1 if a goal fails, and else 4 if a row was not tested. `fix` does not change it.
int review_command(const ReviewOptions& options, const Terminal& terminal);
/// The forms of that command with two files, and with `--boundary`.
int review_comparison_command(const ReviewOptions& options, const Terminal& terminal);
int review_boundary_command(const ReviewOptions& options, const Terminal& terminal);

/// If the options name a fault, chooses its run, and adds its changes and its seed. Returns false after it has printed
/// the errors of the scenario. Throws OutputError if the fault cannot run.
bool resolve_fault(RunOptions& options, const Terminal& terminal);

/// For `check`: prints the errors of the key `review`, and returns whether there is none.
bool check_review(const std::string& file, const Overrides& overrides, const Terminal& terminal);

}  // namespace kafkasim::sim
