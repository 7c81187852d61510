// The settings in which a scenario differs from Kafka's defaults. If no row of the table of fixes helps, one of these
// settings may be the cause.
#pragma once

#include <vector>

#include "sim/advice/fixes/proposal.hpp"
#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

/// One proposal for each non-default setting, which resets that setting to Kafka's default. The list covers the
/// affected client, its topics, the producers of those topics and the brokers. It omits the settings whose default is
/// known to give a weaker guarantee.
std::vector<Proposal> resets_to_defaults(const Symptom& symptom, const Scenario& scenario);

/// The explanation for a symptom that `reset` prevented. The explanation names the setting and its meaning.
Explanation cause_of_setting(const Change& reset, const Scenario& scenario);

}  // namespace kafkasim::sim
