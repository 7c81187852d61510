// Reruns a scenario without its faults, and says how each one moves the symptom's metric.
//
// A finding "blames" the timeline entries in Finding::entries. The "suspects" are these entries and a few others that
// are close in time. A "removal" is a set of suspects that one rerun leaves out.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/advice/reruns/reruns.hpp"

namespace kafkasim::sim {

using EntrySet = std::set<std::size_t>;  // indices into Scenario::timeline

/// The outcome of a run without some timeline entries.
struct RemovalOutcome {
  std::optional<std::int64_t> remaining{};  // the symptom's metric; none if the run did not finish
  bool removes_symptom = false;             // meets_symptom_limit() in prevention.hpp is true for the run
  bool has_side_effects = false;            // another serious problem occurs, or a group receives nothing
  std::string expectation_value{};          // the printed value of the symptom's expectation, if it has one
  bool is_similar = false;  // the metric and the sum of the pauses are within a tenth of the original run
};

/// What the reruns show about one timeline entry.
struct EntryEffect {
  enum class Kind : std::uint8_t {
    moves,         // the metric changes without the entry
    moves_masked,  // the metric changes only if `others` are left out too, because they cause the problem as well
    none,          // no rerun shows an effect
    unknown        // a rerun did not finish
  };
  Kind kind = Kind::unknown;
  std::size_t entry = 0;
  RemovalOutcome without_entry{};
  EntrySet others{};  // the entries that mask the effect; empty unless the kind is `moves_masked`
  RemovalOutcome without_entry_and_others{};  // equals `without_entry` if `others` is empty
};

/// Reruns a scenario once for each removal, and returns the outcomes in the same order.
using EntryReruns = std::function<std::vector<RemovalOutcome>(const std::vector<EntrySet>&)>;

/// Returns the effect of each suspect. If leaving out a blamed entry has no effect, another entry may mask that effect:
/// for example, each of two crashes suffices to cause an outage. The entry is then also left out together with other
/// suspects. `original_amount` is the symptom's metric in the original run.
std::vector<EntryEffect> entry_effects(const Finding& finding, std::int64_t original_amount,
                                       const std::vector<std::size_t>& suspects, const EntryReruns& reruns);

/// The outcome of all reruns that test a finding.
struct Blame {
  std::vector<std::string> needed;  // the entries without which the symptom counts as removed
  std::vector<Message> statements;  // what the reruns show, as sentences
  EntrySet without_effect{};        // the faults without which the problem differs by less than a tenth
};

/// The reruns with which test_blame() begins.
std::vector<Rerun> first_blame_reruns(const Reruns& reruns, const Finding& finding);

/// Reruns the scenario without the suspects of the finding, and reports their effects.
Blame test_blame(Reruns& reruns, const Finding& finding);

}  // namespace kafkasim::sim
