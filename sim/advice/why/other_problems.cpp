#include "sim/advice/why/other_problems.hpp"

#include <algorithm>
#include <utility>

#include "sim/advice/symptoms/finding_choice.hpp"
#include "sim/advice/symptoms/symptom_choice.hpp"
#include "sim/analysis/problems/problems.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

// The first problem of each kind that the answer does not explain. The list leaves out the problems that the
// start-up of a group causes.
std::vector<Problem> problems_of_other_kinds(const Result& result, const Symptom& explained) {
  constexpr std::size_t kMostOtherKinds = 3;
  std::vector<Problem> others;
  for (const Problem& problem : result.problems) {
    if (others.size() == kMostOtherKinds) break;
    // An unrelated symptom is an expectation that measures no known kind of problem.
    const bool is_explained_kind = !explained.unrelated && problem.kind == explained.kind;
    if (problem.of_start_up || is_explained_kind) continue;
    if (!std::ranges::contains(others, problem.kind, &Problem::kind)) others.push_back(problem);
  }
  return others;
}

// The finding that explains most of the problem, or null.
const Finding* main_finding_of_problem(const Result& result, const Problem& problem) {
  return select(result, problem_symptom(result, problem)).finding;
}

// Whether a question with the problem's subject, such as `why lost`, would explain this problem in this variant.
bool can_ask_for(const VariantResults& variants, const Result& result, const Problem& problem) {
  const WhySubject subject = read_subject(std::string{suggested_subject(problem)}).value_or(WhySubject{});
  const std::optional<std::size_t> chosen = variants.most_affected(subject);
  if (!chosen || variants.results[*chosen].variant != result.variant) return false;
  const Finding* finding = main_finding_of_problem(result, problem);
  if (finding == nullptr) return false;
  const Finding* finding_for_question = select(result, *asked_symptom(result, subject, variants.client)).finding;
  return finding_for_question == finding;
}

// The note tells the user how to ask about the problem. The note also gives the causes if the user cannot ask, or if
// the problem is more serious than the explained symptom.
OtherProblem other_problem(const VariantResults& variants, const Result& result, const Problem& problem,
                           const Symptom& explained) {
  const bool can_ask = can_ask_for(variants, result, problem);
  const Finding* main_finding = main_finding_of_problem(result, problem);
  OtherProblem other{.problem = problem,
                     .note = {can_ask ? "why.besides" : "why.besides-explained", {{"headline", problem.statement}}},
                     .cause = main_finding == nullptr ? Cause::unknown : main_finding->explanation.cause,
                     .subject = std::string{can_ask ? suggested_subject(problem) : ""}};
  if (can_ask) other.note.set({"harm", other.subject});
  // A lower SymptomSeverity is more serious: loss, reordering, duplication, delay.
  const bool is_more_serious = severity_of(problem.kind) < severity_of(explained.kind);
  if (main_finding != nullptr && (!can_ask || is_more_serious))
    other.note.set({"reasons", joined(problem_details(problem), " ")});
  return other;
}

// Whether a question with the finding's number, such as `why outage:2`, would explain this finding.
bool can_ask_by_number(const Result& result, SymptomKind kind, const Finding& finding, const std::string& client) {
  const bool has_number = finding.number != 0;
  if (!has_number) return false;
  const std::optional<Symptom> asked = named_symptom(result, kind, finding.number, client);
  return asked && select(result, *asked).finding == &finding;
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
    if (!can_ask_by_number(result, problem->kind, finding, client)) continue;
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

}  // namespace

std::vector<OtherProblem> problems_besides(const VariantResults& variants, const Result& result, const Answer& answer) {
  const Symptom& symptom = answer.symptom;
  const bool has_finding{answer.finding.symptom};
  if (symptom.expectation && has_finding) return {};
  std::vector<OtherProblem> others;
  // A number, as in `why outage:2`, identifies a wait only within one variant.
  const bool has_one_variant = variants.results.size() == 1;
  if (!symptom.expectation && has_one_variant) others = other_episodes(result, symptom, variants.client);
  for (const Problem& problem : problems_of_other_kinds(result, symptom))
    others.push_back(other_problem(variants, result, problem, symptom));
  return others;
}

}  // namespace kafkasim::sim
