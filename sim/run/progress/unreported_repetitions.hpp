// Finds the repetitions among the forwarded records that members have processed in their current poll. The history
// learns of these records only at the end of that poll.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "sim/run/history/deliveries/lineage_set.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {

struct GroupHistory;

class UnreportedRepetitions {
 public:
  /// A record of a lineage that the group had processed before.
  struct Repetition {
    RecordId id = 0;
    RecordLineage lineage;
    bool is_new_copy = false;  // the group had not processed a record with this id
  };

  UnreportedRepetitions(const View& view, const GroupHistory& group) : view_{view}, group_{group} {}

  /// Call it once for each processed span. Returns nullopt if its records are not forwarded ones.
  std::optional<std::vector<Repetition>> add(TopicPartition tp, const RecordSpan& span);

 private:
  View view_;
  const GroupHistory& group_;
  LineageSet lineages_;
  std::map<TopicPartition, IntervalSet> ids_;
};

}  // namespace kafkasim::sim
