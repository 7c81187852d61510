#include "sim/advice/reruns/prevention.hpp"

#include <algorithm>

#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// The records that are stored out of order, if the symptom is reordering. The count includes duplicates. They are no
// reordering by themselves, but a remedy must not leave any.
std::int64_t reordered_in_log(const Result& result, const Symptom& symptom) {
  std::int64_t total = 0;
  for (const auto& [name, figures] : result.records)
    if (symptom.kind == SymptomKind::reordered && matches_client(name, symptom.client)) total += figures["reordered"];
  return total;
}

}  // namespace

bool is_noticeably_more(std::int64_t before, std::int64_t after) { return after > before + before / 4; }

bool is_a_gain(std::int64_t before, std::int64_t after) { return after < before && before - after >= before / 20; }

bool is_clearly_less(const Symptom& symptom, std::int64_t before, std::int64_t after) {
  return after < before - before / (severity_of(symptom.kind) == SymptomSeverity::delay ? 5 : 2);
}

bool is_reduced_enough(const Symptom& symptom, std::int64_t amount_before, std::int64_t remaining) {
  switch (severity_of(symptom.kind)) {
    case SymptomSeverity::loss:
    case SymptomSeverity::reordering:
      return remaining == 0;
    case SymptomSeverity::duplication:
      return remaining <= amount_before / 20;
    case SymptomSeverity::delay:
      if (symptom.kind == SymptomKind::errors) return remaining == 0;
      return remaining <
             amount_before / (symptom.kind == SymptomKind::latency || symptom.kind == SymptomKind::lag ? 4 : 2);
  }
  return false;
}

bool is_prevented(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after) {
  if (after.unfinished) return false;
  if (symptom.expectation) {
    const ExpectationResult* const expected = expectation_of(after.result, symptom);
    return expected == nullptr ? symptom.of_call : expected->holds;
  }
  // The committed lag includes the records between two commits, so it need not fall as far as the lag.
  const bool has_caught_up = symptom.kind == SymptomKind::lag && symptom.metric.name != "lag" &&
                             is_noticeably_more(after.remaining, amount_before) &&
                             keeps_up(after.result, symptom.client, after.remaining);
  return (is_reduced_enough(symptom, amount_before, after.remaining) || has_caught_up) &&
         reordered_in_log(after.result, symptom) == 0;
}

bool reads_nothing(const Symptom& symptom, const Result& after) {
  const DeliveryFigures* delivery = find_figures(after.delivery, symptom.client);
  return severity_of(symptom.kind) == SymptomSeverity::delay && delivery != nullptr && (*delivery)["delivered"] == 0;
}

bool is_gone(const Symptom& symptom, std::int64_t amount_before, const WhatIfRun& after) {
  return is_prevented(symptom, amount_before, after) && !reads_nothing(symptom, after.result);
}

bool is_longest_wait(const Symptom& symptom, const Result& before) {
  const ExpectationResult* const expected = expectation_of(before, symptom);
  const bool is_wait = symptom.kind == SymptomKind::outage || symptom.kind == SymptomKind::pause ||
                       (symptom.kind == SymptomKind::latency && symptom.scope == Finding::Scope::maximum);
  return is_wait && (expected == nullptr || expected->measured.kind == Value::Kind::duration);
}

std::optional<GroupWait> lengthened_wait(const Symptom& symptom, const Result& before, const Result& after) {
  return is_longest_wait(symptom, before) ? longer_wait(before, after, symptom.client) : std::nullopt;
}

std::optional<SymptomAmount> other_form_of(const Symptom& symptom, const Result& before, const Result& after) {
  const bool is_count_of_its_kind = severity_of(symptom.kind) != SymptomSeverity::delay && !symptom.expectation &&
                                    !is_wrong_count(symptom) && !symptom.counts_processing &&
                                    symptom.figure != Figure::at_risk;
  if (!is_count_of_its_kind) return std::nullopt;
  const std::int64_t original = amount(before, symptom.kind, symptom.client);
  const std::int64_t left = amount(after, symptom.kind, symptom.client);
  if (is_reduced_enough(symptom, original, left) || original - left >= symptom.baseline / 2) return std::nullopt;
  return SymptomAmount{symptom.kind, left};
}

bool keeps_a_problem(const Symptom& symptom, const Result& before, const Result& after) {
  return measured_costs(before, after, symptom).serious || other_form_of(symptom, before, after) ||
         lengthened_wait(symptom, before, after);
}

}  // namespace kafkasim::sim
