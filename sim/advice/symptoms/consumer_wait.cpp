#include "sim/advice/symptoms/consumer_wait.hpp"

#include <algorithm>

#include "sim/record/result/start_up.hpp"

namespace kafkasim::sim {
namespace {

// A GroupWait is the longer one of these two figures. Both leave out the start-up of the group.
struct WaitFigures {
  FigureValue time_to_processed;
  FigureValue gap;
  Duration printed_gap{};  // the gap as the summary prints it, even if it belongs to the start-up

  bool gap_is_longer() const { return gap.amount > time_to_processed.amount; }
  const FigureValue& longer() const { return gap_is_longer() ? gap : time_to_processed; }
};

WaitFigures wait_figures(const Result& result, const std::string& group) {
  WaitFigures figures{
      .time_to_processed = {.figure = Figure::max_time_to_processed, .role = ClientRole::group, .client = group},
      .gap = {.figure = Figure::delivery_gap, .role = ClientRole::group, .client = group}};
  const DeliveryFigures* delivery = find_figures(result.delivery, group);
  const StartUpFigures* without_start_up = find_figures(result.start_ups, group);
  if (delivery == nullptr || without_start_up == nullptr) return figures;
  if (delivery->share) figures.time_to_processed.role = figures.gap.role = ClientRole::share_group;
  figures.printed_gap = delivery->waited;
  if (!is_start_up_wait(result, group, delivery->waited)) figures.gap.amount = delivery->waited.count();
  figures.time_to_processed.amount = without_start_up->time_to_processed.max.count();
  return figures;
}

// `original_group` consumes the records without the change, and `group` consumes them with the change.
GroupWait group_wait(const Result& before, const std::string& original_group, const Result& after,
                     const std::string& group) {
  const WaitFigures original = wait_figures(before, original_group);
  const WaitFigures changed = wait_figures(after, group);
  // The answer prints one figure for both runs, although the other figure may be the longer one in the original run.
  const std::int64_t same_figure_before =
      changed.gap_is_longer() ? original.printed_gap.count() : original.time_to_processed.amount;
  return {.group = group,
          .before = Duration{original.longer().amount},
          .after = Duration{changed.longer().amount},
          .figure = {.after = changed.longer(), .before = same_figure_before}};
}

// The longest write outage of the producers whose records did not all reach the log. A group has waited for those
// records too, but none of the group's figures shows that wait.
Duration wait_for_unwritten_records(const Result& result) {
  Duration longest{};
  for (const auto& [name, records] : result.records)
    if (records["lost_unacked"] + records["not_taken"] > 0) longest = std::max(longest, Duration{records["outage"]});
  return longest;
}

// The wait of the group, if the change lengthens it by more than `percent` and by more than the noise between runs.
std::optional<GroupWait> wait_grown_by(const Result& before, const Result& after, const std::string& group,
                                       int percent) {
  constexpr Duration kNoise = 250ms;
  const GroupWait wait = group_wait(before, group, after, group);
  const Duration original = std::max(wait.before, wait_for_unwritten_records(before));
  if (wait.after - original <= std::max<Duration>(kNoise, original / 100 * percent)) return std::nullopt;
  return wait;
}

}  // namespace

std::optional<GroupWait> longer_wait_of_group(const Result& before, const Result& after, const std::string& group) {
  constexpr int kToleratedPercent = 10;
  return wait_grown_by(before, after, group, kToleratedPercent);
}

std::optional<GroupWait> longer_wait(const Result& before, const Result& after, const std::string& client) {
  constexpr int kToleratedPercent = 25;
  const bool is_group = find_figures(before.delivery, client) != nullptr;
  if (is_group) return longer_wait_of_group(before, after, client);
  for (const auto& [group, figures] : before.delivery)
    if (std::optional<GroupWait> wait = wait_grown_by(before, after, group, kToleratedPercent)) return wait;
  return std::nullopt;
}

std::optional<GroupWait> remaining_wait(const Result& before, const Result& after, const std::string& client,
                                        Duration harm) {
  const bool is_group = find_figures(before.delivery, client) != nullptr;
  for (const auto& [group, figures] : after.delivery) {
    const bool is_new = find_figures(before.delivery, group) == nullptr;
    if (is_group && group != client && !is_new) continue;
    // A group that the change adds has no wait in the original run, so it is compared with `client`.
    const std::string& original_group = is_new ? client : group;
    const GroupWait wait = group_wait(before, original_group, after, group);
    const bool was_at_least_half_of_harm = 2 * wait.before >= harm;
    const bool at_least_half_remains = 2 * wait.after >= wait.before;
    if (was_at_least_half_of_harm && at_least_half_remains) return wait;
  }
  return std::nullopt;
}

}  // namespace kafkasim::sim
