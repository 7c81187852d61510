#include "sim/run/world/costs.hpp"
#include <algorithm>

namespace kafkasim::sim {
namespace {

inline Duration draw_cost(const Distribution& distribution, Choices& choices) {
  return Duration{std::max<std::int64_t>(0, distribution.draw(choices, Choice::service_time))};
}

std::int64_t batches_in(const Response& response) {
  std::int64_t count = 0;
  if (const auto* fetch = get_if<FetchResponse>(&response))
    for (const auto& part : fetch->partitions) count += static_cast<std::int64_t>(part.records.size());
  return count;
}

}  // namespace

Duration HostCosts::serve(const Request& message, std::int64_t bytes, Choices& choices) const {
  Duration cost = draw_cost(request, choices);
  if (holds_alternative<LeaderAndIsrRequest>(message))
    cost += (draw_cost(publish, choices) + draw_cost(publish, choices)) / 2;
  if (const auto* produce = get_if<ProduceRequest>(&message))
    for (std::size_t i = 0; i < produce->partitions.size(); ++i) cost += draw_cost(append, choices);
  return cost + Duration{bytes * 1'000'000'000 / copy_bytes_per_second};
}

Duration HostCosts::handle(const Response& response, std::int64_t bytes, Choices& choices) const {
  if (const auto* metadata = get_if<MetadataFetchResponse>(&response)) {
    if (metadata->records.empty() || !atomic_metadata) return {};
    const Duration first = draw_cost(publish, choices);
    return (first + draw_cost(publish, choices)) / 2;
  }
  Duration cost{};
  for (std::int64_t i = batches_in(response); i > 0; --i) cost += draw_cost(append, choices);
  return cost + Duration{bytes * 1'000'000'000 / copy_bytes_per_second};
}

}  // namespace kafkasim::sim
