#include "sim/analysis/claims/checker.hpp"

#include <algorithm>

#include "sim/analysis/claims/clause_rules.hpp"
#include "sim/common/text/catalogue.hpp"
#include "sim/record/result/reasons.hpp"

namespace kafkasim::sim {
namespace {

// A broker or a client learns of a change a little after the controller or the coordinator has made it.
constexpr Duration kPropagation = 250ms;

// The first argument outside the brackets of its template that the clause, or a clause inside it, lacks. Else "".
std::string missing_argument(const Message& clause) {
  const std::string_view text = find_template(clause.id())->text;
  int depth = 0;
  for (std::size_t i = 0; i < text.size(); i += text[i] == '\\' ? 2 : 1) {
    depth += text[i] == '[' ? 1 : text[i] == ']' ? -1 : 0;
    if (text[i] != '{' || depth > 0) continue;
    const std::string_view argument = text.substr(i + 1, text.find_first_of(":#?*;}", i) - i - 1);
    if (clause.find(argument) == nullptr) return std::string{argument};
  }
  for (const MessageArgument& argument : clause.arguments())
    for (const Message& inner : argument.messages)
      if (std::string missing = missing_argument(inner); !missing.empty()) return missing;
  return "";
}

// A clause that lacks an argument has no text.
std::string claim_text(const Message& clause) {
  return missing_argument(clause).empty() ? clause.text() : std::string{clause.id()};
}

class ClaimChecker {
 public:
  ClaimChecker(const RunStates& run, const Finding& finding) : run_{run}, finding_{finding} {}

  // Returns why a clause with single names fails, or "" if it holds.
  std::string objection(const Message& single, const FindingStep& step) const {
    const std::vector<ClauseCondition> conditions = conditions_of(single);
    if (conditions.empty()) return "it has no predicate";
    if (const std::string missing = missing_argument(single); !missing.empty())
      return "it lacks the argument " + missing;
    Instant end = std::max(finding_.to, finding_.stamp.at);
    if (finding_.kind == SymptomKind::lost) end = later(end, kPropagation);  // with acks=0, the request is on its way
    // A fault that begins after the first failure of a series cannot be the cause of that series.
    const bool is_series = finding_.kind == SymptomKind::failed || finding_.kind == SymptomKind::errors;
    if (is_series && finding_.scope == Finding::Scope::incident && step.is_fault())
      end = std::min(end, std::max(finding_.from, finding_.stamp.at));
    const Span period = step.period ? Span{step.period->begin - kPropagation, later(step.period->end, kPropagation)}
                                    : Span{kStart, end};
    for (const ClauseCondition& condition : conditions) {
      const auto holds = [&](Instant at) {
        return condition.predicate->holds({run_, finding_, step, single, condition.operand, at});
      };
      const bool is_true = condition.predicate->is_state ? holds_once(holds, period) : holds(end);
      if (!is_true) return std::string{condition.predicate->name} + " does not hold";
    }
    for (const char* argument : {"cause", "fault", "limit"})
      if (std::string inner = objection_to_parts(single.find(argument)); !inner.empty()) return inner;
    return "";
  }

 private:
  // The clauses inside a clause, such as the fault that has slowed a follower. Some of them only join others.
  std::string objection_to_parts(const MessageArgument* argument) const {
    if (argument == nullptr) return "";
    std::string found;
    for (const Message& part : argument->messages) {
      if (conditions_of(part).empty())
        for (const MessageArgument& inner : part.arguments()) found += objection_to_parts(&inner);
      else
        for (const Message& single : single_clauses(part)) found += objection(single, {});
    }
    return found;
  }

  template <class Holds>
  bool holds_once(const Holds& holds, Span span) const {
    const std::vector<Instant> changes = run_.changes_in(span);
    return std::any_of(changes.rbegin(), changes.rend(), holds);
  }

  const RunStates& run_;
  const Finding& finding_;
};

void check_finding(const RunStates& run, Finding& finding, std::vector<std::string>& failures) {
  const ClaimChecker checker{run, finding};
  const auto fail = [&](const std::string& claim, const std::string& objection) {
    failures.push_back(finding.symptom.text() + ": \"" + claim + "\": " + objection);
  };
  std::vector<Message> rejected;
  for (const FindingStep& step : finding.explanation.steps)
    for (const Message& single : single_clauses(step.clause))
      if (const std::string objection = checker.objection(single, step); !objection.empty()) {
        fail(claim_text(single), objection);
        rejected.push_back(single);
      }
  if (!rejected.empty())
    remove_clauses(finding.explanation, [&](const Message& single) { return std::ranges::contains(rejected, single); });
  // Two causes are named together or not at all.
  const std::size_t failures_of_steps = failures.size();
  for (const FindingStep& cause : finding.causes)
    for (const Message& single : single_clauses(cause.clause))
      if (const std::string objection = checker.objection(single, cause); !objection.empty())
        fail(claim_text(single), objection);
  Explanation& explanation = finding.explanation;
  if (failures.size() > failures_of_steps) {
    finding.causes.clear();
    if (is_time(finding.kind) || finding.kind == SymptomKind::lag) explanation.cause = Cause::unknown;
  }
  // The id of a sampled wait selects reruns, also if no sentence covers enough of that wait.
  if (explanation.cause == Cause::unknown || explanation.is_sampled || !explanation.steps.empty() ||
      !finding.causes.empty())
    return;
  fail(id_of(finding.explanation.cause), "no clause states this cause");
  finding.explanation.cause = Cause::unknown;
}

}  // namespace

std::string objection_to(const RunStates& run, const Finding& finding, const FindingStep& step) {
  return ClaimChecker{run, finding}.objection(step.clause, step);
}

void check_claims(const View& view, const Facts& facts, Result& result) {
  const RunStates run{view, facts, result};
  for (std::vector<Finding>* findings : {&result.findings, &result.controller_outages})
    for (Finding& finding : *findings) check_finding(run, finding, result.failed_claims);
}

}  // namespace kafkasim::sim
