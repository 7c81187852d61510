#include "sim/advice/why/variant_results.hpp"

#include <algorithm>
#include <compare>
#include <utility>

#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/common/util/output_error.hpp"

namespace kafkasim::sim {
namespace {

// Whether the variant has the symptom's client, but not the symptom.
bool is_unaffected_variant(const Result& variant, const Symptom& symptom) {
  if (symptom.number > 0) return false;  // a number, as in `outage:2`, identifies a wait only in its own run
  if (symptom.expectation) {
    const ExpectationResult* const expected = expectation_of(variant, symptom);
    return expected != nullptr && expected->holds;
  }
  if (symptom.figure != Figure::none) {
    const std::optional<FigureValue> value = highest_value(variant, symptom.figure, symptom.client);
    return value && value->amount == 0;
  }
  if (!std::ranges::contains(clients_of(variant), symptom.client)) return false;
  if (amount(variant, symptom.kind, symptom.client) != 0) return false;
  return select(variant, {.kind = symptom.kind, .client = symptom.client}).finding == nullptr;
}

// The name of the variant with the settings that distinguish it, such as "ten-seconds (transaction.timeout.ms=10000)".
std::string described_variant(const Result& result) {
  std::string text = result.variant;
  for (const Trait& trait : result.traits)
    if (trait.of == result.variant && !trait.text.empty()) text += " (" + trait.text + ")";
  return text;
}

// The answer explains the variant whose symptom has the highest rank. The members are compared in their order.
struct VariantSymptomRank {
  bool is_failed_expectation = false;
  std::int64_t problem_rank = 0;  // Problem::rank; 0 if the user has named a kind, or if the run lists no such problem
  bool is_not_from_start_up = false;  // a symptom that only the start-up of a group causes ranks lower
  int seriousness_of_kind = 0;
  std::int64_t symptom_amount = 0;

  auto operator<=>(const VariantSymptomRank&) const = default;
};

// A higher value is more serious. The enum SymptomKind has the opposite order: it begins with the most serious kind.
int seriousness_of_symptom_kind(SymptomKind kind) { return -static_cast<int>(kind); }

VariantSymptomRank rank_of_symptom(const Result& result, const WhySubject& subject, const Symptom& symptom) {
  const Problem* problem = subject.kind ? nullptr : problem_of(result, symptom);
  return {.is_failed_expectation = symptom.expectation.has_value(),
          .problem_rank = problem == nullptr ? 0 : problem->rank,
          .is_not_from_start_up = !is_start_up_effect(result, symptom),
          .seriousness_of_kind = seriousness_of_symptom_kind(symptom.kind),
          .symptom_amount = amount(result, symptom)};
}

// Throws OutputError if the subject has a higher number than the last expectation.
void check_expectation_number(const std::vector<Result>& results, const WhySubject& subject) {
  std::size_t expectations = 0;  // the variants can have different numbers of expectations
  for (const Result& result : results) expectations = std::max(expectations, result.expectations.size());
  if (subject.expectation > expectations)
    throw OutputError{say(expectations == 0 ? "why.no-checks" : "why.no-such-check", {{"count", expectations}})};
}

}  // namespace

std::optional<std::size_t> VariantResults::most_affected(const WhySubject& subject) const {
  check_expectation_number(results, subject);
  std::optional<std::size_t> chosen;
  std::optional<Symptom> worst;
  for (std::size_t i = 0; i < results.size(); ++i) {
    std::optional<Symptom> symptom = asked_symptom(results[i], subject, client);
    if (!symptom) continue;
    const bool is_worst_so_far =
        !chosen || rank_of_symptom(results[i], subject, *symptom) > rank_of_symptom(results[*chosen], subject, *worst);
    if (!is_worst_so_far) continue;
    chosen = i;
    worst = std::move(symptom);
  }
  return chosen;
}

std::vector<std::string> VariantResults::unaffected_variants(const Result& result, const Symptom& symptom) const {
  if (symptom.expects_more) return {};  // the expectation asks for the problem, so a variant without it is no better
  std::vector<std::string> unaffected;
  for (const Result& other : results)
    if (&other != &result && is_unaffected_variant(other, symptom)) unaffected.push_back(described_variant(other));
  return unaffected;
}

}  // namespace kafkasim::sim
