// Finds the records of a group whose dead letters are lost.
#pragma once

#include <map>

#include "core/base/ids.hpp"
#include "sim/run/history/interval_set.hpp"

namespace kafkasim::sim {

class SentRecords;
class View;
struct GroupHistory;

/// Returns the ids of the dead-lettered records of which no dead letter is kept, by id_partition(). A dead letter is
/// kept if a final log has it, if retention, compaction or an admin client removed it, or if some group processed it.
std::map<TopicPartition, IntervalSet> lost_dead_letters(const View& view, const GroupHistory& group,
                                                        const SentRecords& sent);

}  // namespace kafkasim::sim
