// Chooses one run of a row of the review, for the commands that take `--fault`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/advice/review/review_table.hpp"

namespace kafkasim::sim {

struct ChosenFault {
  InjectedFault fault;
  std::uint64_t seed = 1;
};

/// Without a seed, it runs the row and chooses its worst run. Throws OutputError if no design can have the fault.
ChosenFault choose_fault_run(Review review, const std::string& fault, std::optional<std::uint64_t> seed,
                             const JudgeHost& host);

}  // namespace kafkasim::sim
