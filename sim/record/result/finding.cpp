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

bool Explanation::has_observations() const {
  return std::any_of(steps.begin(), steps.end(), [](const FindingStep& step) { return step.is_observed(); });
}

void Explanation::add(FindingStep step) {
  if (!step) return;
  for (FindingStep& known : steps) {
    if (known.clause != step.clause) continue;
    if (step.is_observed() && !known.is_observed()) known.observe(std::move(step.times), step.continuous);
    return;
  }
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
  lesser_causes.insert(lesser_causes.end(), deeper.lesser_causes.begin(), deeper.lesser_causes.end());
  evidence.insert(deeper.evidence.begin(), deeper.evidence.end());
  impairments.insert(deeper.impairments.begin(), deeper.impairments.end());
  if (cause == Cause::unknown) cause = deeper.cause;
  if (samples.empty()) samples = deeper.samples;
  if (!host) host = deeper.host;
  if (!partition.topic.known()) partition = deeper.partition;
}

bool Explanation::absorb(const Explanation& other) {
  if (cause != other.cause || steps.size() != other.steps.size()) return false;
  std::vector<FindingStep> merged = steps;
  for (std::size_t i = 0; i < merged.size(); ++i) {
    const FindingStep &own = steps[i], &added = other.steps[i];
    if (!merged[i].absorb(added)) return false;
    if (!own.is_observed() || !added.is_observed() || merged[i].clause == own.clause) continue;
    // The clause has more names now, so it keeps only the time in which it holds for all of them.
    const Span first = own.times.front(), second = added.times.front();
    const Span common{std::max(first.begin, second.begin), std::min(first.end, second.end)};
    const bool continuous = own.continuous && added.continuous && common.begin < common.end;
    merged[i].observe({continuous ? common : envelope({envelope(own.times), envelope(added.times)})}, continuous);
  }
  steps = std::move(merged);
  evidence.insert(other.evidence.begin(), other.evidence.end());
  impairments.insert(other.impairments.begin(), other.impairments.end());
  return true;
}

}  // namespace kafkasim::sim
