// Words the outcome of a tested change, for the terminal, the JSON and the HTML report.
#pragma once

#include <string>
#include <vector>

#include "sim/advice/reruns/remedy.hpp"

namespace kafkasim::sim {

/// Whether the change removes or reduces the symptom, or brings another gain.
bool is_useful(const Remedy& remedy);
/// Whether it neither helps nor harms, as far as its reruns can tell.
bool has_no_effect(const Remedy& remedy);

/// Describes the outcome and the weakened guarantee of a remedy. Empty if the scenario is invalid with the change.
/// `figures` are further remarks.
Message outcome_message(const Remedy& remedy, SymptomKind kind, const std::vector<Message>& figures = {});
/// The measured costs and the general risks of a remedy that has an effect, as sentences.
std::vector<std::string> remedy_warnings(const Remedy& remedy);
/// The best remedy comes first, and those that weaken a guarantee come last.
std::vector<const Remedy*> in_order_of_use(const std::vector<Remedy>& remedies);

}  // namespace kafkasim::sim
