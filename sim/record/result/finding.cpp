#include "sim/record/result/finding.hpp"

#include <algorithm>
#include <utility>

namespace kafkasim::sim {

using Emphasis = FindingStep::Emphasis;

Message Explanation::reason() const {
  std::vector<Message> parts;
  for (const FindingStep& step : steps) parts.push_back(step.clause);
  return clauses(parts);
}

const FindingStep* Explanation::find(StepKind kind) const {
  for (const FindingStep& step : steps)
    if (step.is(kind)) return &step;
  return nullptr;
}

const FindingStep* Explanation::find(Emphasis emphasis) const {
  for (const FindingStep& step : steps)
    if (step.emphasis == emphasis) return &step;
  return nullptr;
}

void Explanation::add(FindingStep step) {
  if (!step) return;
  for (const FindingStep& known : steps)
    if (known.clause == step.clause) return;
  steps.push_back(std::move(step));
}

void Explanation::emphasize(const Message& clause, Emphasis emphasis) {
  for (FindingStep& step : steps)
    if (step.clause.has_template_of(clause))
      step.emphasis = emphasis;
    else if (step.emphasis == emphasis)
      step.emphasis = Emphasis::none;
}

void Explanation::append(const Explanation& deeper) {
  const bool keeps_emphasis = steps.empty(), takes_detail = find(Emphasis::detail) == nullptr;
  for (FindingStep step : deeper.steps) {
    if (!keeps_emphasis) step.emphasis = step.leads() && takes_detail ? Emphasis::detail : Emphasis::none;
    add(std::move(step));
  }
  lesser_causes.append_range(deeper.lesser_causes);
  evidence.insert_range(deeper.evidence);
  impairments.insert_range(deeper.impairments);
  if (cause == Cause::unknown) cause = deeper.cause;
  for (const FindingStep& added : deeper.causes)
    if (std::ranges::none_of(causes, [&](const FindingStep& own) { return own.clause == added.clause; }))
      causes.push_back(added);
  is_sampled = is_sampled || deeper.is_sampled;
  if (!host) host = deeper.host;
  if (!partition.topic.known()) partition = deeper.partition;
}

bool Explanation::absorb(const Explanation& other) {
  if (cause != other.cause || steps.size() != other.steps.size() || causes.size() != other.causes.size()) return false;
  std::vector<FindingStep> merged_steps = steps, merged_causes = causes;
  for (std::size_t i = 0; i < steps.size(); ++i)
    if (!merged_steps[i].absorb(other.steps[i])) return false;
  for (std::size_t i = 0; i < causes.size(); ++i)
    if (!merged_causes[i].absorb(other.causes[i])) return false;
  steps = std::move(merged_steps);
  causes = std::move(merged_causes);
  evidence.insert_range(other.evidence);
  impairments.insert_range(other.impairments);
  return true;
}

}  // namespace kafkasim::sim
