// Turns the rows of the table of fixes into changes of one scenario.
#pragma once

#include <optional>
#include <vector>

#include "sim/advice/fixes/fix_subject.hpp"
#include "sim/advice/fixes/proposal.hpp"

namespace kafkasim::sim {

/// Returns nothing if the fix does not apply: its owner is missing, a condition fails, the client's library or the
/// scenario's release lacks the setting, or the key would not move in the direction of the row. If the scenario has the
/// value already, a set() row for a cause gives a proposal with `is_already_set`.
std::optional<Proposal> propose(const Fix& fix, const FixSubject& subject);
/// The proposals of the fixes that apply, in the order of `fixes`. Of equal proposals, only the first is kept.
std::vector<Proposal> propose_all(const std::vector<Fix>& fixes, const FixSubject& subject);

/// The proposals for the finding's cause and for the symptom, in the order of the table.
std::vector<Proposal> proposals_for(const Scenario& scenario, const Finding& finding, const Symptom& symptom);

/// The proposals from the whole table that move the same key further in the same direction, the nearest first. For
/// linger.ms raised to 25, that includes linger.ms raised to 100.
std::vector<Proposal> further_values(const Proposal& proposal, const FixSubject& subject);

/// The findings whose fixes can also help. The list begins with Symptom::waits, the client's other waits at the same
/// time. A copy of `finding` follows for each lesser cause, which is the cause of a shorter part of its wait.
std::vector<Finding> related_findings(const Finding& finding, const Symptom& symptom);

}  // namespace kafkasim::sim
