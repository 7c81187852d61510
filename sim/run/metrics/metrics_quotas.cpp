// The metrics of client quotas.
#include "sim/run/metrics/metric_table.hpp"
#include "sim/run/world/consumer_driver.hpp"
#include "sim/run/world/host.hpp"
#include "sim/run/world/quota_state.hpp"

namespace kafkasim::sim {
namespace {

Value throttle_statistic(const Asked& asked, const std::vector<HostIndex>& clients) {
  LatencyHistogram times;
  if (const QuotaState* quotas = asked.view.quotas())
    for (const HostIndex client : clients)
      if (const auto found = quotas->throttle_times.find(client); found != quotas->throttle_times.end())
        times.merge(found->second);
  return times.count() == 0 ? Value::duration({}) : histogram_statistic(times, asked.subject.word);
}

Value producer_throttled(const Asked& asked) { return throttle_statistic(asked, producers_of(asked)); }

Value group_throttled(const Asked& asked) {
  std::vector<HostIndex> members;
  for (const Host& host : asked.view.hosts())
    if (host.role == Role::consumer &&
        asked.view.scenario().consumers[asked.view.consumer_driver(host.index)->group].name == asked.subject.group)
      members.push_back(host.index);
  return throttle_statistic(asked, members);
}

constexpr Name kQuotaMetrics[] = {
    {"throttled", "P, statistic", Measure::statistic, Dimension::duration, domain::producers,
     "The throttle time that a client quota imposed on the producer, per throttled request. It is 0 if no request was "
     "throttled.",
     producer_throttled},
    {"throttled", "G, statistic", Measure::statistic, Dimension::duration, domain::consumers,
     "The throttle time that a client quota imposed on the members of the group, per throttled request. It is 0 if no "
     "request was throttled.",
     group_throttled},
};

}  // namespace

std::span<const Name> quota_names() { return kQuotaMetrics; }

}  // namespace kafkasim::sim
