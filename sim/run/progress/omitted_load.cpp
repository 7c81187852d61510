#include "sim/run/progress/omitted_load.hpp"

#include <algorithm>

#include "sim/run/kernel/wide.hpp"
#include "sim/run/world/timeline.hpp"
#include "sim/run/world/view.hpp"

namespace kafkasim::sim {
namespace {

template <class Client>
std::int64_t count_omitted(const View& view, Client client, std::optional<TopicId> topic) {
  if (view.omitted() == nullptr) return 0;
  std::int64_t total = 0;
  for (const auto& period : view.omitted()->periods) {
    const ClientLoad* load = period->load.of(client);
    if (load == nullptr || (topic && !load->by_topic.contains(*topic))) continue;
    total += period->before(omitted_until(view), topic ? load->by_topic.at(*topic) : load->records);
  }
  return total;
}

template <class Client>
Instant end_of_omitted(const View& view, Client client) {
  Instant last = kStart;
  if (view.omitted() != nullptr)
    for (const auto& period : view.omitted()->periods)
      if (period->load.of(client) != nullptr) last = std::min(period->end, omitted_until(view));
  return last;
}

}  // namespace

const ClientLoad* ClusterLoad::of(HostIndex producer) const {
  return producers.contains(producer) && producers.at(producer).records > 0 ? &producers.at(producer) : nullptr;
}

const ClientLoad* ClusterLoad::of(GroupId group) const {
  const ClientLoad& load = groups.at(static_cast<std::size_t>(group.value()));
  return load.records > 0 ? &load : nullptr;
}

std::int64_t OmittedPeriod::before(Instant until, std::int64_t records) const {
  return multiply_divide(records, (std::clamp(until, begin, end) - begin).count(), (end - begin).count());
}

bool OmittedLoad::contains(Instant at) const {
  return std::ranges::any_of(periods, [at](const auto& period) { return period->begin < at && at <= period->end; });
}

Instant omitted_until(const View& view) { return std::min(view.now(), view.timeline().traffic_end); }

std::int64_t omitted_records(const View& view, HostIndex producer, std::optional<TopicId> topic) {
  return count_omitted(view, producer, topic);
}

std::int64_t omitted_records(const View& view, GroupId group, std::optional<TopicId> topic) {
  return count_omitted(view, group, topic);
}

Instant last_omitted(const View& view, HostIndex producer) { return end_of_omitted(view, producer); }

Instant last_omitted(const View& view, GroupId group) { return end_of_omitted(view, group); }

}  // namespace kafkasim::sim
