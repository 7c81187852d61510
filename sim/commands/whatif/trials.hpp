// Changes tried by running: the same scenario with one thing changed, with the same seed and with further ones.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/commands/whatif/changes.hpp"
#include "sim/record/result/result.hpp"

namespace kafkasim::sim {

/// What a run costs a producer: before and after a change, with the first seed.
struct Price {
  Duration latency{};  // p99 of acknowledgements
  Duration silence{};  // longest time without one
};

struct Trial {
  enum class Outcome : std::uint8_t {
    saved,      // with every further seed with which the harm occurs
    sometimes,  // with this seed, and not with all, or there were no others
    no_help,
    other_harm,  // ... as grave came instead
    no_test,     // nothing was sent, or nothing was struck any more
    postponed,   // the harm returns in a longer run, or its records are still waiting
    unfinished,  // the run reached its bound
    refused,     // the scenario does not take it
    in_force     // it is so already
  } outcome = Outcome::no_help;
  Change change;
  std::int64_t left = 0;             // of the harm, with the first seed
  bool eases = false;                // no_help, and most of it is gone
  std::string found{};               // what the expectation that is asked about came to; "" = none is
  SymptomKind instead{};             // other_harm
  std::int64_t more = 0;             // ... how much of it
  std::size_t saved = 0, seeds = 0;  // further seeds with which the harm occurs: in how many it helped
  std::size_t wanted = 0;            // so many were looked for
  Duration window{};                 // the duration of the longer run, if one was needed
  Price before, after;
};

struct TrialPlan {
  std::string file;
  std::vector<std::string> sets;
  std::string variant;
  std::uint64_t seed = 1;
  std::size_t further = 4;  // seeds with which the harm occurs, too
  std::size_t jobs = 1;
  std::function<bool()> go_on;                                             // in the calling thread; false: stop
  std::optional<std::pair<std::uint64_t, std::uint64_t>> further_range{};  // first and last; none: those after `seed`
  bool shortened = false;                                                  // see shorten()
};

/// Reduces the further seeds of `plan` if one run takes so many `events` that the full search would be slow.
void shorten(TrialPlan& plan, std::uint64_t events);

/// Whether a harm counts as gone: nothing is left of records, a little of work that is done twice, less than half of a
/// wait. `had`, `left`: how much of it there was in both runs.
bool spared(const Complaint& complaint, std::int64_t had, std::int64_t left);

/// What the timeline did and without which the harm does not come: "'crash: leader of orders-0'". Each is left out
/// alone, the nearest first.
std::vector<std::string> needed_for(const TrialPlan& plan, const Result& before, const Complaint& complaint,
                                    const Finding& finding);

/// In the order of the changes. Empty when it was stopped.
std::vector<Trial> try_changes(const TrialPlan& plan, const Result& before, const Complaint& complaint,
                               const std::vector<Change>& changes);

}  // namespace kafkasim::sim
