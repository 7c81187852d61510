#include "sim/commands/whatif/consumer_wait.hpp"

#include <algorithm>

#include "sim/record/result/start_up.hpp"

namespace kafkasim::sim {
namespace {

Duration longest_wait_of(const Result& result, const std::string& group) {
  const DeliveryFigures* delivery = find_figures(result.delivery, group);
  const StartUpFigures* later = find_figures(result.start_ups, group);
  if (delivery == nullptr || later == nullptr) return {};
  const Duration gap = is_start_up_wait(result, group, delivery->waited) ? Duration{} : delivery->waited;
  return std::max(later->latency.max, gap);
}

// The longest write outage of the producers whose records did not all reach the log. No figure of a group shows that
// it has waited for those records.
Duration wait_for_unwritten_records(const Result& result) {
  Duration longest{};
  for (const auto& [name, records] : result.records)
    if (records["lost_unacked"] + records["not_taken"] > 0) longest = std::max(longest, Duration{records["outage"]});
  return longest;
}

std::optional<GroupWait> wait_grown_by(const Result& before, const Result& after, const std::string& group,
                                       int percent) {
  constexpr Duration kNoise = 250ms;
  const GroupWait wait{group, longest_wait_of(before, group), longest_wait_of(after, group)};
  const Duration original = std::max(wait.before, wait_for_unwritten_records(before));
  if (wait.after - original <= std::max<Duration>(kNoise, original / 100 * percent)) return std::nullopt;
  return wait;
}

}  // namespace

std::optional<GroupWait> longer_wait_of(const Result& before, const Result& after, const std::string& group) {
  return wait_grown_by(before, after, group, 10);
}

std::optional<GroupWait> longer_wait(const Result& before, const Result& after, const std::string& client) {
  if (find_figures(before.delivery, client) != nullptr) return longer_wait_of(before, after, client);
  for (const auto& [group, figures] : before.delivery)
    if (std::optional<GroupWait> wait = wait_grown_by(before, after, group, 25)) return wait;
  return std::nullopt;
}

std::optional<GroupWait> remaining_wait(const Result& before, const Result& after, Duration outage) {
  for (const auto& [group, figures] : before.delivery) {
    const GroupWait wait{group, longest_wait_of(before, group), longest_wait_of(after, group)};
    if (2 * wait.before >= outage && 2 * wait.after >= wait.before) return wait;
  }
  return std::nullopt;
}

}  // namespace kafkasim::sim
