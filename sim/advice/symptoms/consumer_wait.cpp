#include "sim/advice/symptoms/consumer_wait.hpp"

#include <algorithm>

#include "sim/record/result/start_up.hpp"

namespace kafkasim::sim {
namespace {

// The two figures of which a GroupWait is the longer one.
struct WaitFigures {
  FigureValue record, gap;
  Duration printed_gap{};  // as in the table of `run`, even if it belongs to the start-up

  const FigureValue& longer() const { return gap.amount > record.amount ? gap : record; }
};

WaitFigures wait_figures(const Result& result, const std::string& group) {
  WaitFigures figures{{Figure::max_time_to_processed, ClientRole::group, group},
                      {Figure::delivery_gap, ClientRole::group, group}};
  const DeliveryFigures* delivery = find_figures(result.delivery, group);
  const StartUpFigures* later = find_figures(result.start_ups, group);
  if (delivery == nullptr || later == nullptr) return figures;
  if (delivery->share) figures.record.role = figures.gap.role = ClientRole::share_group;
  figures.printed_gap = delivery->waited;
  if (!is_start_up_wait(result, group, delivery->waited)) figures.gap.amount = delivery->waited.count();
  figures.record.amount = later->time_to_processed.max.count();
  return figures;
}

// `original` is the group that consumes these records without the change.
GroupWait group_wait(const Result& before, const std::string& original, const Result& after, const std::string& group) {
  const WaitFigures from = wait_figures(before, original), to = wait_figures(after, group);
  const FigureValue& figure = to.longer();
  return {group,
          Duration{from.longer().amount},
          Duration{figure.amount},
          {figure, &figure == &to.gap ? from.printed_gap.count() : from.record.amount}};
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
  const GroupWait wait = group_wait(before, group, after, group);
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

std::optional<GroupWait> remaining_wait(const Result& before, const Result& after, const std::string& client,
                                        Duration harm) {
  const bool is_group = find_figures(before.delivery, client) != nullptr;
  for (const auto& [group, figures] : after.delivery) {
    const bool is_new = find_figures(before.delivery, group) == nullptr;
    if (is_group && group != client && !is_new) continue;
    const GroupWait wait = group_wait(before, is_new ? client : group, after, group);
    if (2 * wait.before >= harm && 2 * wait.after >= wait.before) return wait;
  }
  return std::nullopt;
}

}  // namespace kafkasim::sim
