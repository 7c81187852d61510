// Words the causes whose sentence depends on the whole wait. An empty step means that no sentence is true.
#pragma once

#include "sim/analysis/causes/waits/cause_shares.hpp"

namespace kafkasim::sim {

FindingStep sentence_of(const CauseShares& shares, const CauseShare& share);

/// A second sentence for a cause that has no companion: a full buffer, or a queue of requests.
FindingStep second_sentence_of(const CauseShares& shares, const CauseShare& share);

}  // namespace kafkasim::sim
