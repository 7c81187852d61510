// Decides which bugs a run shows. What the requests prove is a bug; a guess is a warning. What a correct application
// cannot avoid is a note.
#pragma once

#include <string>
#include <vector>

#include "sim/apptest/cure_choice.hpp"
#include "sim/apptest/schedules.hpp"

namespace kafkasim::sim::apptest {

struct Bug {
  std::string id;  // the catalogue has "test.bug.ID" and "test.cure.ID"
  bool is_proven = true;
  std::int64_t count = 0;
  std::string evidence;
  std::string cure{};  // decide_verdict() chooses it among `causes`
  Causes causes{};
  Message confirmation{};  // of a guess: what the user must add
  int rank = 0;            // its place in the verdict, from 1; 0 if another run stands for it
  std::vector<std::string> also{};  // with a rank: the other schedules that it stands for
  std::string group{};  // of a bug in the order of commits
  Message note{};       // why a correct application also has it; it is then neither a bug nor a warning
  bool may_be_in_library = false;  // it is a stall that a client library is known to cause now and then
};

std::vector<std::string> bug_ids();
/// `run` may be one of the baseline's. It omits the bugs that the options ignore.
std::vector<Bug> find_bugs(const Schedule& schedule, const Observed& run, const Baseline& baseline,
                           const TestOptions& options);

}  // namespace kafkasim::sim::apptest
