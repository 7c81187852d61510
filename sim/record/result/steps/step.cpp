#include "sim/record/result/steps/step.hpp"

#include <algorithm>
#include <utility>

#include "core/base/invariant.hpp"

namespace kafkasim::sim {

Span envelope(const std::vector<Span>& spans) {
  Span whole = spans.front();
  for (const Span& span : spans) whole = {std::min(whole.begin, span.begin), std::max(whole.end, span.end)};
  return whole;
}

std::string_view name(StepKind kind) {
  static constexpr std::string_view kNames[] = {
#define KAFKASIM_STEP(name) #name,
#include "sim/record/result/steps/step_kinds.inc"
#undef KAFKASIM_STEP
  };
  return kNames[static_cast<std::size_t>(kind)];
}

FindingStep::FindingStep() = default;
FindingStep::FindingStep(std::string_view id, std::initializer_list<MessageArgument> arguments)
    : clause{id, arguments} {}
FindingStep::FindingStep(Message fact) : clause{std::move(fact)} {}
FindingStep::FindingStep(StepKind step_kind, Message wording, Stamp time, std::vector<HostIndex> machines)
    : kind{step_kind}, clause{std::move(wording)}, stamp{time}, hosts{std::move(machines)} {}
DEFINE_SPECIAL_MEMBERS(FindingStep);

bool FindingStep::is_about(HostIndex host) const { return std::find(hosts.begin(), hosts.end(), host) != hosts.end(); }

FindingStep& FindingStep::observe(std::vector<Span> spans, bool throughout) {
  INVARIANT(is_state() && !spans.empty(), "only a state is observed, and then it has a time");
  times = std::move(spans);
  continuous = throughout;
  stamp = {times.front().begin, times.front().begin == stamp.at ? stamp.event : 0};
  return *this;
}

bool FindingStep::absorb(const FindingStep& other) {
  if (!clause.absorb(other.clause)) return false;
  for (const HostIndex host : other.hosts)
    if (!is_about(host)) hosts.push_back(host);
  if (!is_observed()) stamp = std::min(stamp, other.stamp);
  return true;
}

}  // namespace kafkasim::sim
