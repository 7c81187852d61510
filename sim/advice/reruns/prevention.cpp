#include "sim/advice/reruns/prevention.hpp"

#include <algorithm>

#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// Whether the symptom is reordering, and the log still has records of its client out of order. This count includes
// duplicates. A duplicate alone is not reported as reordering, but a remedy must not leave any.
bool leaves_reordering_in_log(const Symptom& symptom, const Result& after) {
  if (symptom.kind != SymptomKind::reordered) return false;
  std::int64_t reordered = 0;
  for (const auto& [name, figures] : after.records)
    if (matches_client(name, symptom.client)) reordered += figures["reordered"];
  return reordered != 0;
}

// Whether the expectation that failed in the original run passes in the rerun.
bool failed_expectation_now_passes(const Symptom& symptom, const Result& after) {
  if (const ExpectationResult* const listed = expectation_of(after, symptom)) return listed->holds;
  // A result lists the `gets` check of a call only if the check fails, so a missing check has passed. Any other
  // expectation is missing because the timeline did not reach it, and that is not a pass.
  const bool is_listed_only_on_failure = symptom.of_call;
  return is_listed_only_on_failure;
}

// A lag such as the committed lag includes the records between two commits, so it stays high even in a healthy group.
// It is enough if the group keeps up, and the original lag was more than a quarter above the remaining lag. For
// example, a fall from 1,000 to 700 records is enough, but a fall to 800 is not.
bool group_has_caught_up(const Symptom& symptom, std::int64_t lag_before, const WhatIfRun& after) {
  if (symptom.kind != SymptomKind::lag || symptom.metric.name == "lag") return false;
  const std::int64_t margin = after.remaining / 4;
  return lag_before > after.remaining + margin && keeps_up(after.result, symptom.client, after.remaining);
}

// Whether the symptom's metric counts some or all of the records that amount() counts for the symptom's kind.
bool counts_records_of_its_kind(const Symptom& symptom) {
  if (severity_of(symptom.kind) == SymptomSeverity::delay) return false;
  if (symptom.expectation) return false;        // only the expectation decides
  if (is_wrong_count(symptom)) return false;    // the symptom is about the counts in a state store
  if (symptom.counts_processing) return false;  // the metric leaves out harmless redeliveries on purpose
  return symptom.figure != Figure::at_risk;     // records at risk do not have the problem yet
}

}  // namespace

bool is_noticeably_more(std::int64_t before, std::int64_t after) { return after > before + before / 4; }

bool is_a_gain(std::int64_t before, std::int64_t after) {
  const std::int64_t five_percent = before / 20;
  return after < before && before - after >= five_percent;
}

bool is_clearly_less(const Symptom& symptom, std::int64_t before, std::int64_t after) {
  const bool is_delay = severity_of(symptom.kind) == SymptomSeverity::delay;
  const std::int64_t margin = is_delay ? before / 5 : before / 2;
  return after < before - margin;
}

bool is_reduced_enough(const Symptom& symptom, std::int64_t amount_before, std::int64_t remaining) {
  const std::int64_t five_percent = amount_before / 20;
  const std::int64_t quarter = amount_before / 4;
  const std::int64_t half = amount_before / 2;
  switch (severity_of(symptom.kind)) {
    case SymptomSeverity::loss:
    case SymptomSeverity::reordering:
      return remaining == 0;
    case SymptomSeverity::duplication:
      return remaining <= five_percent;
    case SymptomSeverity::delay:
      if (symptom.kind == SymptomKind::errors) return remaining == 0;
      if (symptom.kind == SymptomKind::latency || symptom.kind == SymptomKind::lag) return remaining < quarter;
      return remaining < half;
  }
  return false;
}

bool meets_symptom_limit(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after) {
  if (after.unfinished) return false;
  if (symptom.expectation) return failed_expectation_now_passes(symptom, after.result);
  if (leaves_reordering_in_log(symptom, after.result)) return false;
  return is_reduced_enough(symptom, amount_before, after.remaining) ||
         group_has_caught_up(symptom, amount_before, after);
}

bool reads_nothing(const Symptom& symptom, const Result& after) {
  const DeliveryFigures* delivery = find_figures(after.delivery, symptom.client);
  return severity_of(symptom.kind) == SymptomSeverity::delay && delivery != nullptr && (*delivery)["delivered"] == 0;
}

bool is_prevented(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after) {
  return meets_symptom_limit(symptom, amount_before, after) && !reads_nothing(symptom, after.result);
}

bool is_longest_wait(const Symptom& symptom, const Result& before) {
  const ExpectationResult* const expected = expectation_of(before, symptom);
  const bool is_wait = symptom.kind == SymptomKind::outage || symptom.kind == SymptomKind::pause ||
                       (symptom.kind == SymptomKind::latency && symptom.scope == Finding::Scope::maximum);
  const bool measures_duration = expected == nullptr || expected->measured.kind == Value::Kind::duration;
  return is_wait && measures_duration;
}

std::optional<GroupWait> lengthened_wait(const Symptom& symptom, const Result& before, const Result& after) {
  return is_longest_wait(symptom, before) ? longer_wait(before, after, symptom.client) : std::nullopt;
}

// The total of the symptom's kind must fall by at least half of what the metric counted in the original run. For
// example, that run has 100 duplicates, of which the metric counts 80. If a rerun has 70 duplicates, the total has
// fallen by less than 40, so these 70 are reported, even if the metric is now 0.
std::optional<SymptomAmount> other_form_of(const Symptom& symptom, const Result& before, const Result& after) {
  if (!counts_records_of_its_kind(symptom)) return std::nullopt;
  const std::int64_t total_before = amount(before, symptom.kind, symptom.client);
  const std::int64_t total_after = amount(after, symptom.kind, symptom.client);
  if (is_reduced_enough(symptom, total_before, total_after)) return std::nullopt;
  const std::int64_t needed_fall = symptom.original_amount / 2;
  if (total_before - total_after >= needed_fall) return std::nullopt;
  return SymptomAmount{symptom.kind, total_after};
}

bool keeps_a_problem(const Symptom& symptom, const Result& before, const Result& after) {
  return measured_costs(before, after, symptom).serious || other_form_of(symptom, before, after) ||
         lengthened_wait(symptom, before, after);
}

}  // namespace kafkasim::sim
