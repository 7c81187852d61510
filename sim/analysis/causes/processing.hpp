// What processing.cpp and consumer_order.cpp share.
#pragma once

#include "sim/analysis/causes/analyzer.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

/// Makes one finding for an action of the application in all partitions. Its amount is 0 if the action never occurred.
Finding action_finding(const GroupSpec& group, const GroupHistory& history, WorkAct act, SymptomKind kind,
                       FindingType type);

/// Call it after the findings on the order in the logs and on split keys, to which it refers.
void find_consumer_order(Analyzer& analyzer, const GroupSpec& group, const GroupHistory& history);

}  // namespace kafkasim::sim
