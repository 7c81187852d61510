#include "sim/advice/why/variant_results.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/common/util/output_error.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

// Whether another variant has the client, but not the symptom.
bool is_spared_variant(const Result& variant, const Symptom& symptom) {
  if (symptom.number > 0) return false;
  if (symptom.expectation) {
    const ExpectationResult* const expected = expectation_of(variant, symptom);
    return expected != nullptr && expected->holds;
  }
  if (symptom.figure != Figure::none) {
    const std::optional<FigureValue> value = highest_value(variant, symptom.figure, symptom.client);
    return value && value->amount == 0;
  }
  const std::vector<std::string> clients = clients_of(variant);
  return std::ranges::contains(clients, symptom.client) && amount(variant, symptom.kind, symptom.client) == 0 &&
         select(variant, {symptom.kind, symptom.client}).finding == nullptr;
}

// Such as "ten-seconds (transaction.timeout.ms=10000)".
std::string described_variant(const Result& result) {
  std::string text = result.variant;
  for (const Trait& trait : result.traits)
    if (trait.of == result.variant && !trait.text.empty()) text += " (" + trait.text + ")";
  return text;
}

// The variant with the highest rank is explained. An expectation or a named subject need not be in the list of
// problems, so its amount decides.
auto rank_of_symptom(const Result& result, const WhySubject& subject, const Symptom& symptom) {
  const Problem* problem = subject.kind ? nullptr : problem_of(result, symptom);
  return std::tuple{symptom.expectation.has_value(), problem == nullptr ? 0 : problem->rank,
                    !is_start_up_effect(result, symptom), -static_cast<int>(symptom.kind), amount(result, symptom)};
}

// Whether the problem's subject selects it, and not another problem, client or variant.
bool can_ask_for(const VariantResults& variants, const Result& result, const Problem& problem) {
  const WhySubject subject = read_subject(std::string{word_to_ask(problem)}).value_or(WhySubject{});
  const std::optional<std::size_t> chosen = variants.most_affected(subject);
  if (!chosen || variants.results[*chosen].variant != result.variant) return false;
  const Finding* finding = select(result, problem_symptom(result, problem)).finding;
  return finding != nullptr && select(result, *asked_symptom(result, subject, variants.client)).finding == finding;
}

// The note tells how to ask about a further problem. It has its causes if no subject selects the
// problem, or if it is more serious than the explained symptom.
OtherProblem other_problem(const VariantResults& variants, const Result& result, const Problem& problem,
                           const Symptom& explained) {
  const bool has_subject = can_ask_for(variants, result, problem);
  const Selection largest = select(result, problem_symptom(result, problem));
  OtherProblem other{problem,
                     {has_subject ? "why.besides" : "why.besides-explained", {{"headline", problem.statement}}},
                     largest.finding == nullptr ? Cause::unknown : largest.finding->explanation.cause,
                     std::string{has_subject ? word_to_ask(problem) : ""}};
  if (has_subject) other.note.set({"harm", other.subject});
  if (largest.finding == nullptr || (has_subject && severity_of(problem.kind) >= severity_of(explained.kind)))
    return other;
  other.note.set({"reasons", joined(problem_details(problem), " ")});
  return other;
}

// The further outages or pauses of the explained client, which the reruns do not measure.
std::vector<OtherProblem> other_episodes(const Result& result, const Symptom& symptom, const std::string& client) {
  std::vector<OtherProblem> episodes;
  const Problem* problem = problem_of(result, symptom);
  if (problem == nullptr || problem->is_sum) return episodes;
  for (std::size_t i = 1; i < problem->parts.size(); ++i) {
    const Finding& finding = findings_of(result, *problem)[problem->parts[i].findings.front()];
    if (finding.number == 0) continue;
    const std::optional<Symptom> asked = named_symptom(result, problem->kind, finding.number, client);
    if (!asked || select(result, *asked).finding != &finding) continue;
    const std::string subject = std::string{name(problem->kind)} + ":" + std::to_string(finding.number);
    Problem episode = *problem;
    episode.statement = problem->parts[i].statement;
    Message note{"why.besides", {{"headline", episode.statement}, {"harm", subject}}};
    episodes.push_back({std::move(episode), std::move(note), finding.explanation.cause, subject});
  }
  return episodes;
}

}  // namespace

std::optional<std::size_t> VariantResults::most_affected(const WhySubject& subject) const {
  std::size_t expectations = 0;  // one can apply to only some variants
  for (const Result& result : results) expectations = std::max(expectations, result.expectations.size());
  if (subject.expectation > expectations)
    throw OutputError{say(expectations == 0 ? "why.no-checks" : "why.no-such-check", {{"count", expectations}})};

  std::optional<std::size_t> chosen;
  std::optional<Symptom> worst;
  for (std::size_t i = 0; i < results.size(); ++i) {
    std::optional<Symptom> symptom = asked_symptom(results[i], subject, client);
    if (!symptom) continue;
    if (chosen && rank_of_symptom(results[i], subject, *symptom) <= rank_of_symptom(results[*chosen], subject, *worst))
      continue;
    chosen = i;
    worst = std::move(symptom);
  }
  return chosen;
}

std::vector<OtherProblem> VariantResults::problems_besides(const Result& result, const Answer& answer) const {
  const Symptom& symptom = answer.symptom;
  std::vector<OtherProblem> others;
  if (!symptom.expectation && results.size() == 1) others = other_episodes(result, symptom, client);
  if (symptom.expectation && answer.finding.symptom) return others;
  for (const Problem& problem : other_problems(result, symptom))
    others.push_back(other_problem(*this, result, problem, symptom));
  return others;
}

std::vector<std::string> VariantResults::spared_variants(const Result& result, const Symptom& symptom) const {
  std::vector<std::string> spared;
  for (const Result& other : results)
    if (&other != &result && !symptom.expects_more && is_spared_variant(other, symptom))
      spared.push_back(described_variant(other));
  return spared;
}

}  // namespace kafkasim::sim
