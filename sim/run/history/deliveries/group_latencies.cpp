// The part of History that selects the latencies of a group, and adds the estimates of `--focus` to them.
#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/run/history/history.hpp"

namespace kafkasim::sim {

const RecordLatency& GroupHistory::latency(GroupLatency kind) const {
  INVARIANT(kind != GroupLatency::end_to_end, "this latency counts each record once");
  if (kind == GroupLatency::first_delivery) return first_delivery;
  return kind == GroupLatency::time_to_processed ? time_to_processed : time_from_first_send();
}

const LatencyHistogram& GroupHistory::latency_from_due(GroupLatency kind) const {
  if (kind != GroupLatency::end_to_end) return latency(kind).from_due();
  return end_to_end_from_due ? *end_to_end_from_due : end_to_end;
}

void History::add_omitted(HostIndex producer, const LatencyHistogram& sample, std::int64_t count) {
  ProducerHistory& at = producers_.at(producer);
  at.latency.add_copies(sample, count);
  if (at.latency_from_due) at.latency_from_due->add_copies(sample, count);
}

void History::add_omitted(GroupId id, const std::vector<LatencyHistogram>& samples, std::int64_t count) {
  GroupHistory& group = groups_.nth(group_places_[static_cast<std::size_t>(id.value())])->second;
  const auto sample = [&samples](GroupLatency kind) -> const LatencyHistogram& {
    return samples.at(static_cast<std::size_t>(kind));
  };
  group.end_to_end.add_copies(sample(GroupLatency::end_to_end), count);
  if (group.end_to_end_from_due) group.end_to_end_from_due->add_copies(sample(GroupLatency::end_to_end), count);
  group.first_delivery.add_copies(sample(GroupLatency::first_delivery), count);
  group.time_to_processed.add_copies(sample(GroupLatency::time_to_processed), count);
  if (group.along_chain) group.along_chain->add_copies(sample(GroupLatency::time_to_processed), count);
}

}  // namespace kafkasim::sim
