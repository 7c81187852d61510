// Decides which bugs a run shows. What the requests prove is a bug; a guess is a warning.
#pragma once

#include <string>
#include <vector>

#include "sim/commands/apptest/schedules.hpp"

namespace kafkasim::sim::apptest {

struct Bug {
  std::string id;  // the catalogue has "test.bug.ID" and "test.cure.ID"
  bool is_proven = true;
  std::int64_t count = 0;
  std::string evidence;
  std::string cure{};
  Message confirmation{};  // of a guess: what the user must add
};

std::vector<std::string> bug_ids();
/// `run` may be one of the baseline's. It omits the bugs that the options ignore.
std::vector<Bug> find_bugs(const Schedule& schedule, const Observed& run, const Baseline& baseline,
                           const TestOptions& options);

}  // namespace kafkasim::sim::apptest
