#include "sim/analysis/problems/problem_kinds.hpp"

#include <algorithm>
#include <string>

#include "core/base/stable_order.hpp"
#include "sim/record/result/outside_figures.hpp"
#include "sim/record/result/table/measurements.hpp"

namespace kafkasim::sim {
namespace {

// The findings that explain a figure. Without any, it gets all findings of its kind that no earlier row has claimed.
// A harm without a row is a problem too, and comes last.
constexpr struct {
  Figure figure;
  FindingType findings[5];
} kClaims[] = {
    {Figure::lost, {}},
    {Figure::not_taken, {FindingType::not_sent}},
    {Figure::indeterminate, {FindingType::never_sent, FindingType::real_unstored}},
    {Figure::failed, {}},
    {Figure::failed_in_log, {}},
    {Figure::duplicated, {}},
    {Figure::resent, {}},
    {Figure::reordered, {}},
    {Figure::split_keys, {}},
    {Figure::outage, {FindingType::write_outage, FindingType::write_outage_to_end}},
    {Figure::blocked, {FindingType::waits_for_queue}},
    {Figure::max_latency, {FindingType::produce_max}},
    {Figure::median_latency, {FindingType::produce_median}},
    {Figure::never_processed, {FindingType::never_processed, FindingType::share_archived}},
    {Figure::unprocessed, {FindingType::never_processed}},
    {Figure::missed, {FindingType::missed}},
    {Figure::given_up, {FindingType::given_up}},
    {Figure::skipped, {}},
    {Figure::before_start, {FindingType::started_at_end}},
    {Figure::deleted_before_start, {}},
    {Figure::processed_again, {}},
    {Figure::redelivered, {}},
    {Figure::refetched, {}},
    {Figure::poll_timeouts, {FindingType::commit_failed}},
    {Figure::processed_out_of_order, {FindingType::processed_out_of_order, FindingType::messages_out_of_order}},
    {Figure::out_of_key_order, {FindingType::out_of_key_order}},
    {Figure::aborted_reads, {}},
    {Figure::aborted_fetches, {}},
    {Figure::unfinished, {FindingType::unread, FindingType::lag}},
    {Figure::unread,
     {FindingType::unread, FindingType::lag, FindingType::share_lag, FindingType::messages_unread,
      FindingType::failover_lag}},
    {Figure::pause, {FindingType::pause}},
    {Figure::max_end_to_end, {FindingType::end_to_end_max}},
    {Figure::median_end_to_end, {FindingType::end_to_end_median}},
    {Figure::delivery_gap, {FindingType::consumer_stall}},
    {Figure::max_time_to_processed, {FindingType::processed_late}},
    {Figure::twice, {FindingType::output_twice}},
    {Figure::unfounded, {FindingType::from_aborted}},
    {Figure::missing, {FindingType::output_missing}},
    {Figure::overcounted, {FindingType::overcounted}},
    {Figure::undercounted, {FindingType::undercounted}},
};

std::size_t claim_of(Figure figure) {
  std::size_t row = 0;
  while (row < std::size(kClaims) && kClaims[row].figure != figure) ++row;
  return row;
}

// A pipeline has the name of its producer, and claims the findings on its output first.
int claiming_order(ClientRole role) {
  using enum ClientRole;
  if (role == pipeline) return 0;
  if (role == producer || role == group_producers || role == application) return 1;
  return role == group || role == share_group ? 2 : role == real_group ? 3 : role == sender ? 4 : 5;
}

// Whether another harm of the client has the same records.
bool is_covered(const Result& result, const FigureValue& value) {
  if (value.role == ClientRole::real_group)
    return value.figure == Figure::refetched &&
           find_figures(result.outside->groups, value.client)->known("processed_again").has_value();
  if (value.figure == Figure::unfinished)  // they are the beginning of a larger backlog
    return value.amount <= (*find_figures(result.delivery, value.client))["unread"];
  if (value.figure != Figure::processed_again && value.figure != Figure::out_of_key_order) return false;
  if (value.role == ClientRole::queue_consumer)
    return value.amount == (*find_figures(result.receivers, value.client))["redelivered"];
  const DeliveryFigures& group = *find_figures(result.delivery, value.client);
  return value.figure == Figure::processed_again ? group["redelivered"] > 0 && group.further_copies.empty()
                                                 : value.amount <= group["processed_out_of_order"];
}

}  // namespace

Message ProblemFigure::statement() const {
  if (claim_of(value.figure) == std::size(kClaims)) return figure_message(value);
  return {"problem." + std::string{id_of(value.figure)},
          {{"client", client_message(value.role, value.client)},
           {"count", value.amount},
           {"time", Duration{value.amount}},
           {"qualifier", qualifier}}};
}

std::vector<ProblemFigure> problem_figures(const Result& result, bool with_repeats) {
  std::vector<ProblemFigure> figures;
  for (FigureValue& value : figure_values(result)) {
    const FigureRow& row = row_of(value.figure);
    // The summary leaves out a count that does no harm. Its findings decide whether a wait does.
    const bool counts = value.in_summary || (row.is_time() && value.figure != Figure::max_time_to_processed);
    if (!row.is_problem() || !counts) continue;
    if (is_covered(result, value) && !(with_repeats && value.figure == Figure::processed_again)) continue;
    const LatencyFigures* whole =
        value.figure == Figure::max_end_to_end ? find_figures(result.first_delivery, value.client) : nullptr;
    const bool is_later = whole != nullptr && whole->max > Duration{value.amount};
    figures.push_back({std::move(value), is_later ? Message{"problem.after-start-up"} : Message{}});
  }
  stable_order(figures, [](const ProblemFigure& a, const ProblemFigure& b) {
    const int first = claiming_order(a.value.role), second = claiming_order(b.value.role);
    if (first != second) return first < second;
    if (a.value.client_number != b.value.client_number) return a.value.client_number < b.value.client_number;
    return claim_of(a.value.figure) < claim_of(b.value.figure);
  });
  return figures;
}

bool is_explained_by(Figure figure, FindingType type) {
  const std::size_t row = claim_of(figure);
  if (row == std::size(kClaims)) return false;
  const auto& types = kClaims[row].findings;
  return types[0] == FindingType::none || (type != FindingType::none && std::count(types, std::end(types), type) > 0);
}

}  // namespace kafkasim::sim
