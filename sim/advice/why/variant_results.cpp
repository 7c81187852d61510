#include "sim/advice/why/variant_results.hpp"

#include <algorithm>
#include <compare>
#include <utility>

#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/record/result/reasons.hpp"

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
  return amount(variant, symptom.kind, symptom.client) == 0 &&
         select(variant, {.kind = symptom.kind, .client = symptom.client}).finding == nullptr;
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
  std::int64_t problem_rank = 0;  // 0 if the user has named a kind, or if the run does not list the problem
  bool is_not_from_start_up = false;
  int seriousness_of_kind = 0;
  std::int64_t symptom_amount = 0;

  auto operator<=>(const VariantSymptomRank&) const = default;
};

VariantSymptomRank rank_of_symptom(const Result& result, const WhySubject& subject, const Symptom& symptom) {
  const Problem* problem = subject.kind ? nullptr : problem_of(result, symptom);
  return {.is_failed_expectation = symptom.expectation.has_value(),
          .problem_rank = problem == nullptr ? 0 : problem->rank,
          .is_not_from_start_up = !is_start_up_effect(result, symptom),
          .seriousness_of_kind = -static_cast<int>(symptom.kind),  // SymptomKind begins with the most serious kind
          .symptom_amount = amount(result, symptom)};
}

// The first problem of each kind that the answer does not explain. Those of the start-up of a group are left out.
std::vector<Problem> problems_of_other_kinds(const Result& result, const Symptom& explained) {
  constexpr std::size_t kMostOtherKinds = 3;
  std::vector<Problem> others;
  for (const Problem& problem : result.problems) {
    if (others.size() == kMostOtherKinds) break;
    const bool is_explained_kind = !explained.unrelated && problem.kind == explained.kind;
    if (problem.of_start_up || is_explained_kind) continue;
    if (!std::ranges::contains(others, problem.kind, &Problem::kind)) others.push_back(problem);
  }
  return others;
}

// Whether a question with the problem's subject, such as `why lost`, would explain this problem in this variant.
bool can_ask_for(const VariantResults& variants, const Result& result, const Problem& problem) {
  const WhySubject subject = read_subject(std::string{suggested_subject(problem)}).value_or(WhySubject{});
  const std::optional<std::size_t> chosen = variants.most_affected(subject);
  if (!chosen || variants.results[*chosen].variant != result.variant) return false;
  const Finding* finding = select(result, problem_symptom(result, problem)).finding;
  return finding != nullptr && select(result, *asked_symptom(result, subject, variants.client)).finding == finding;
}

// The note tells the user how to ask about the problem. The note also gives the causes if the user cannot ask, or if
// the problem is more serious than the explained symptom.
OtherProblem other_problem(const VariantResults& variants, const Result& result, const Problem& problem,
                           const Symptom& explained) {
  const bool can_ask = can_ask_for(variants, result, problem);
  const Finding* largest = select(result, problem_symptom(result, problem)).finding;
  OtherProblem other{.problem = problem,
                     .note = {can_ask ? "why.besides" : "why.besides-explained", {{"headline", problem.statement}}},
                     .cause = largest == nullptr ? Cause::unknown : largest->explanation.cause,
                     .subject = std::string{can_ask ? suggested_subject(problem) : ""}};
  if (can_ask) other.note.set({"harm", other.subject});
  // SymptomSeverity begins with the most serious value.
  const bool is_more_serious = severity_of(problem.kind) < severity_of(explained.kind);
  if (largest != nullptr && (!can_ask || is_more_serious))
    other.note.set({"reasons", joined(problem_details(problem), " ")});
  return other;
}

// The other outages or pauses of the explained client, which the reruns do not measure. The list has only those that
// the user can ask about by their number, as in `why outage:2`.
std::vector<OtherProblem> other_episodes(const Result& result, const Symptom& symptom, const std::string& client) {
  std::vector<OtherProblem> episodes;
  const Problem* problem = problem_of(result, symptom);
  if (problem == nullptr || problem->is_sum) return episodes;
  // Part 0 is the longest episode, which the answer explains.
  for (std::size_t i = 1; i < problem->parts.size(); ++i) {
    const Finding& finding = findings_of(result, *problem)[problem->parts[i].findings.front()];
    if (finding.number == 0) continue;
    const std::optional<Symptom> asked = named_symptom(result, problem->kind, finding.number, client);
    if (!asked || select(result, *asked).finding != &finding) continue;
    const std::string subject = std::string{name(problem->kind)} + ":" + std::to_string(finding.number);
    Problem episode = *problem;
    episode.statement = problem->parts[i].statement;
    Message note{"why.besides", {{"headline", episode.statement}, {"harm", subject}}};
    episodes.push_back({.problem = std::move(episode),
                        .note = std::move(note),
                        .cause = finding.explanation.cause,
                        .subject = subject});
  }
  return episodes;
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

std::vector<OtherProblem> VariantResults::problems_besides(const Result& result, const Answer& answer) const {
  const Symptom& symptom = answer.symptom;
  const bool is_explained_expectation = symptom.expectation && answer.finding.symptom;
  if (is_explained_expectation) return {};
  std::vector<OtherProblem> others;
  if (!symptom.expectation && results.size() == 1) others = other_episodes(result, symptom, client);
  for (const Problem& problem : problems_of_other_kinds(result, symptom))
    others.push_back(other_problem(*this, result, problem, symptom));
  return others;
}

std::vector<std::string> VariantResults::unaffected_variants(const Result& result, const Symptom& symptom) const {
  if (symptom.expects_more) return {};  // the expectation asks for the problem, so a variant without it is no better
  std::vector<std::string> unaffected;
  for (const Result& other : results)
    if (&other != &result && is_unaffected_variant(other, symptom)) unaffected.push_back(described_variant(other));
  return unaffected;
}

}  // namespace kafkasim::sim
