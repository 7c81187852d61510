// Turns the rows of the table of fixes into changes of one scenario.
#pragma once

#include <optional>
#include <vector>

#include "sim/advice/fixes/fix_subject.hpp"
#include "sim/advice/fixes/proposal.hpp"

namespace kafkasim::sim {

/// Returns nothing if the fix does not apply.
std::optional<Proposal> propose(const Fix& fix, const FixSubject& subject);
/// The proposals of those fixes that apply, each one once.
std::vector<Proposal> propose_all(const std::vector<Fix>& fixes, const FixSubject& subject);

/// The proposals for the finding's cause and for the symptom, the most promising first.
std::vector<Proposal> proposals_for(const Scenario& scenario, const Finding& finding, const Symptom& symptom);

/// The proposals that move the same number further in the same direction, the nearest first.
std::vector<Proposal> further_values(const Proposal& proposal, const FixSubject& subject);

/// The findings whose fixes can also help: the client's waits at the same time, and `finding` with each lesser cause.
std::vector<Finding> related_findings(const Finding& finding, const Symptom& symptom);

}  // namespace kafkasim::sim
