#include "sim/run/progress/unreported_repetitions.hpp"

#include <cstdint>

#include "sim/run/history/history.hpp"
#include "sim/run/workload/record_lineage.hpp"

namespace kafkasim::sim {

std::optional<std::vector<UnreportedRepetitions::Repetition>> UnreportedRepetitions::add(TopicPartition tp,
                                                                                         const RecordSpan& span) {
  if (!view_.history().is_from_other_member(group_, span)) return std::nullopt;
  const IntervalSet& processed = group_.records_like(group_.partitions.at(tp), span.id).processed;
  IntervalSet& ids = ids_[id_partition(tp, span.id)];
  std::vector<Repetition> repetitions;
  bool is_forwarded = false;
  each_numbered(span, [&](RecordId id, std::int64_t number) {
    const std::optional<RecordLineage> lineage = forwarded_lineage(view_, span.producer, number, tp.topic);
    if (!lineage) return;
    is_forwarded = true;
    const bool is_new_copy = ids.insert(id, id + 1) == 0 && !processed.contains(id);
    if (!lineages_.insert(*lineage) || group_.done.contains(*lineage))
      repetitions.push_back({id, *lineage, is_new_copy});
  });
  if (!is_forwarded) return std::nullopt;
  return repetitions;
}

}  // namespace kafkasim::sim
