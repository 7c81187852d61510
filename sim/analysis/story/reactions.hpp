// Lists the reactions of a run. Each cause is a recorded fault or timeline entry; no cause is guessed from the times.
#pragma once

#include <vector>

#include "sim/record/result/reaction.hpp"

namespace kafkasim::sim {

class FactIndex;
struct Result;

/// The reactions in the order of time. The start-up of a group is no reaction. The late switches of producers need the
/// findings of `result`.
std::vector<ClusterReaction> list_reactions(const FactIndex& index, const Result& result);

}  // namespace kafkasim::sim
