#include "sim/record/result/table/summary_rows.hpp"

#include <algorithm>

#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// Whether the row is the total of a problem that no other problem explains.
bool has_own_problem(const Measurement& row, const Result& result) {
  for (const Problem& problem : result.problems)
    if (problem.figure == row.type->figure && problem.client == row.client && !problem.is_consequence) return true;
  return false;
}

bool has_median_before_fault(const Measurement& row, const Result& result) {
  for (const auto& [name, figures] : result.records)
    if (without_instance(name) == row.client && figures.median_before_fault) return true;
  return false;
}

// Whether the time is so much longer than the other one that it needs its own row.
bool exceeds(const Measurement& row, Duration other) { return Duration{row.value.number} > other + other / 10; }

Duration longest_outage(const Measurement& row, const Result& result) {
  Duration longest{};
  for (const auto& [name, figures] : result.records)
    if (without_instance(name) == row.client) longest = std::max(longest, Duration{figures["outage"]});
  return longest;
}

// After a fault, a median of the whole run mostly measures the backlog.
bool is_latency_row(const Measurement& row, const Result& result, bool is_lesson) {
  const StartUpFigures* group = find_figures(result.start_ups, row.client);
  const bool has_processed = group != nullptr && group->time_to_processed.count > 0;
  const bool is_long = Duration{row.value.number} >= 1s;
  switch (row.type->figure) {
    case Figure::median_latency_before_fault:
      return true;
    case Figure::median_latency:
      return has_own_problem(row, result) ||
             (!has_median_before_fault(row, result) && (!is_lesson || result.delivery.empty()));
    case Figure::median_end_to_end:
    case Figure::median_time_to_processed:
    case Figure::median_time_from_first_send:
      return has_own_problem(row, result) || !result.has_fault;
    case Figure::max_latency:
      if (result.delivery.empty()) return result.has_fault || is_long || !is_lesson;
      return has_own_problem(row, result) || (is_long && exceeds(row, longest_outage(row, result)));
    case Figure::max_end_to_end:
      return !has_processed || (group->has_late_processing() && has_own_problem(row, result));
    case Figure::max_time_to_processed:
    case Figure::max_time_from_first_send:
      return result.has_fault || is_long || !is_lesson;
    default:
      return false;
  }
}

}  // namespace

bool is_summary_row(const Measurement& row, const Result& result, bool is_lesson) {
  constexpr Duration kShortestOutage = 100ms;
  if (row.level != RowLevel::table) return false;
  if (row.type->section == TableSection::latency)
    return row.value.is_number() && is_latency_row(row, result, is_lesson);
  if (row.shown != nullptr || (row.type->is_time() && has_own_problem(row, result))) return true;
  const bool has_own_figures = is_lesson && !result.shown.empty();
  switch (row.type->figure) {
    case Figure::note:  // these warn that a 0 is no proof
      return row.role == ClientRole::none || row.qualifier == "at_risk_note" || row.qualifier == "may_lose_note";
    case Figure::acked:
    case Figure::lost:
    case Figure::peak_lag:
    case Figure::recovery:
      return true;
    case Figure::delivered:
    case Figure::processed:
    case Figure::once:
      return !has_own_figures;
    case Figure::rebalances_after_start_up:
    case Figure::pause_sum:
    case Figure::peak_committed_lag:  // without variants, these share the line of another figure
      return row.value.number != 0 && (!has_own_figures || result.variant.empty());
    case Figure::delivery_gap: {
      const StartUpFigures* group = find_figures(result.start_ups, row.client);
      return group == nullptr || exceeds(row, std::max(group->latency.max, group->pause));
    }
    case Figure::outage:
      return Duration{row.value.number} >= kShortestOutage;
    case Figure::redelivered:
      if (const DeliveryFigures* group = find_figures(result.delivery, row.client))
        return row.value.number != 0 && (row.value.number != (*group)["processed_again"] ||
                                         !group->further_copies.empty());
      [[fallthrough]];
    default:
      return row.value.number != 0;
  }
}

}  // namespace kafkasim::sim
