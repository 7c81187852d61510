// Tells the history of a finding on records, or on an error, in at most two sentences.
#pragma once

#include <vector>

#include "sim/record/result/finding.hpp"

namespace kafkasim::sim {

/// The decisive steps, in their order. Each clause is a checked step in shorter words: the template "short.ID" as a
/// sentence, "verb.ID" as what its machine did, or "aside.ID" as the setting that another step depends on. A step with
/// a template "minor.ID" is told only if no other one is. Finding::causes stands for the states of a wait.
std::vector<Message> short_history(const Finding& finding);

}  // namespace kafkasim::sim
