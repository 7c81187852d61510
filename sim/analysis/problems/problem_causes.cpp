// Turns the sentences, the steps and the places of findings into the data of a problem.
#include <algorithm>
#include <chrono>

#include "sim/analysis/problems/problems.hpp"
#include "sim/record/result/reasons.hpp"
#include "sim/record/result/result.hpp"
#include "sim/scenario/model/client_names.hpp"

namespace kafkasim::sim {
namespace {

// A sample is a little away from the event that begins or ends a cause. The sentence or the wait has the exact time.
Instant exact_time(Instant sampled, const Message& sentence, Span wait) {
  const Duration tolerance = std::max<Duration>(300ms, (wait.end - wait.begin) / 100);
  std::vector<Instant> events;
  for (const MessageArgument& argument : sentence.arguments())
    if (argument.type == MessageArgument::Type::time) events.push_back(kStart + Duration{argument.number});
  events.insert(events.end(), {wait.begin, wait.end});
  const auto is_near = [&](Instant event) { return std::chrono::abs(event - sampled) <= tolerance; };
  const auto found = std::ranges::find_if(events, is_near);
  return std::clamp(found == events.end() ? sampled : *found, wait.begin, wait.end);
}

Span span_of_cause(const FindingStep& cause, Span wait) {
  // A backlog grows before its slowest record is sent.
  if (cause.rate_period.begin < cause.rate_period.end) return cause.rate_period;
  if (!cause.period) return wait;
  // The cause of a lasting latency also holds in the waits of the other records.
  if (cause.period->end - cause.period->begin > 2 * (wait.end - wait.begin) + 1s) return *cause.period;
  const Span exact{exact_time(cause.period->begin, cause.clause, wait),
                   exact_time(cause.period->end, cause.clause, wait)};
  return exact.begin < exact.end ? exact : *cause.period;
}

// A fault among the steps of a wait need not be its cause, and would be read as one.
std::vector<FindingStep> recorded_steps(const Finding& finding) {
  std::vector<FindingStep> steps = finding.explanation.steps;
  std::erase_if(steps, [&](const FindingStep& step) { return is_wait(finding.kind) && step.is_fault(); });
  return steps;
}

// The figures of a simulated group have its pauses, and a lag belongs to the whole group.
void add_occurrence(const Result& result, const Finding& finding, ProblemPart& part) {
  const bool is_listed_pause =
      finding.type() == FindingType::pause && find_figures(result.groups, finding.client) != nullptr;
  if (!is_listed_pause && finding.kind != SymptomKind::lag)
    part.occurrences.push_back(
        {finding.type(), finding.client, finding.partition_names, span_of(result, finding), finding.amount});
}

}  // namespace

Span span_of(const Result& result, const Finding& finding) {
  const Instant end = finding.to == kNever ? kStart + result.simulated : finding.to;
  // An application that has stopped after an error leaves its records unsent from then on.
  const FindingStep* stop =
      finding.type() == FindingType::not_sent ? finding.explanation.find(StepKind::outcome) : nullptr;
  return {std::min(stop != nullptr && stop->stamp.known() ? stop->stamp.at : finding.from, end), end};
}

std::vector<ProblemCause> typed_causes(const Result& result, const Finding& finding) {
  const Span span = span_of(result, finding);
  std::vector<ProblemCause> causes;
  if (!is_wait(finding.kind)) {
    for (const Message& sentence : short_causes(finding)) causes.push_back({finding.explanation.cause, sentence, span});
    return causes;
  }
  for (const FindingStep& step : finding.causes) {
    // A wait without samples has one cause, which its recorded facts state together.
    const Cause id = step.cause == Cause::unknown && !step.period ? finding.explanation.cause : step.cause;
    causes.push_back({id, step.clause, span_of_cause(step, span)});
  }
  return causes;
}

void add_evidence(const Result& result, Problem& problem) {
  const std::vector<Finding>& findings = findings_of(result, problem);
  for (ProblemPart& part : problem.parts) {
    if (!part.findings.empty()) part.steps = recorded_steps(findings[part.findings.front()]);
    for (const std::size_t index : part.findings) add_occurrence(result, findings[index], part);
  }
}

Problem single_problem(const Result& result, const Finding& finding) {
  Problem problem{.kind = finding.kind,
                  .client = without_instance(finding.client),
                  .total = finding.amount,
                  .is_sum = !is_wait(finding.kind),
                  .statement = finding.symptom};
  ProblemPart part{.amount = finding.amount,
                   .causes = typed_causes(result, finding),
                   .span = span_of(result, finding),
                   .statement = problem.is_sum ? Message{} : problem.statement,
                   .steps = recorded_steps(finding)};
  add_occurrence(result, finding, part);
  if (problem.is_sum && part.causes.empty())
    problem.unexplained = problem.total;
  else
    problem.parts.push_back(std::move(part));
  return problem;
}

}  // namespace kafkasim::sim
