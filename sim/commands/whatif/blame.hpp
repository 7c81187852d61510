// Tests the faults and the setting that a finding names as its cause. A cause must move the measure in a rerun.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "sim/commands/whatif/remedy.hpp"

namespace kafkasim::sim {

using EntrySet = std::set<std::size_t>;  // indices into Scenario::timeline

/// What the reruns show about one timeline entry.
struct EntryEffect {
  enum class Kind : std::uint8_t {
    moves,         // the measure changes without it
    moves_masked,  // it changes only if `others` are left out too, because they cause the problem as well
    replaced,      // without it, the problem is as large, for another reason
    none,          // no rerun shows an effect
    unknown        // a rerun did not finish
  } kind = Kind::unknown;
  std::size_t entry = 0;
  EntrySet others{};
  EntryTrial trial{};  // without the entry and `others`
};

/// Runs a scenario without each of these sets of entries.
using EntryReruns = std::function<std::vector<EntryTrial>(const std::vector<EntrySet>&)>;

/// Whether two values of a finding's measure differ by more than 2 % of the finding's amount.
bool measure_moves(const Finding& finding, std::int64_t before, std::int64_t after);

enum class Suspects : std::uint8_t { all, blamed };

/// Returns the effect of each suspect, or only of the blamed ones. An entry that the finding blames, and that has no
/// effect alone, is also left out together with each other suspect, and with all of them.
std::vector<EntryEffect> entry_effects(const Finding& finding, std::int64_t baseline,
                                       const std::vector<std::size_t>& suspects, const EntryReruns& reruns,
                                       Suspects tested = Suspects::all);

/// The outcome of all reruns that test a finding.
struct Blame {
  std::vector<std::string> needed;         // the entries without which the symptom counts as removed
  std::vector<Message> statements;         // what the reruns show, as sentences
  EntrySet refuted;                        // blamed entries without an effect
  std::string refuted_setting;             // the path of the cause's setting, if it has no effect
  std::set<std::uint64_t> refuted_events;  // in the trace: the starts of the refuted faults
};

/// Tests `finding`, and removes the clauses and the cause that the reruns refute.
Blame test_blame(const WhatIfPlan& plan, const Scenario& scenario, const Result& before, const Symptom& symptom,
                 Finding& finding);

/// Reruns the scenario with a quarter and with four times the value of the setting that the finding's cause consists
/// of. Returns the path of that setting if neither run moves the measure, and otherwise "".
std::string refuted_setting(const WhatIfPlan& plan, const Scenario& scenario, const Result& before,
                            const Symptom& symptom, const Finding& finding);

/// A value of the symptom's measure in a rerun. An outage or a blocked call below 1 s is known only as a bound.
Message remainder_message(SymptomKind kind, std::int64_t remaining);

}  // namespace kafkasim::sim
