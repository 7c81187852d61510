// Chooses one run of a row of the review, for the commands that take `--fault`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

struct ChosenFault {
  InjectedFault fault;  // the changes that turn each variant of the scenario into that run
  std::uint64_t seed = 1;
};

/// `fault` is the name or the label of a row. Without a seed, the function runs the row and chooses its worst run.
/// Throws OutputError if the fault is unknown, if the seed is 0, or if the fault cannot run in one of the designs.
ChosenFault choose_fault_run(Review review, const std::string& fault, std::optional<std::uint64_t> seed,
                             const JudgeHost& host);

}  // namespace kafkasim::sim
