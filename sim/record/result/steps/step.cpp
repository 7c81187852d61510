#include "sim/record/result/steps/step.hpp"

#include <algorithm>
#include <utility>

namespace kafkasim::sim {

Span envelope(const std::vector<Span>& spans) {
  Span whole = spans.front();
  for (const Span& span : spans) whole = {std::min(whole.begin, span.begin), std::max(whole.end, span.end)};
  return whole;
}

Duration shared_time(Span a, Span b) { return std::min(a.end, b.end) - std::max(a.begin, b.begin); }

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

bool FindingStep::is_about(HostIndex host) const { return std::ranges::contains(hosts, host); }

bool FindingStep::absorb(const FindingStep& other) {
  if (!clause.absorb(other.clause)) return false;
  for (const HostIndex host : other.hosts)
    if (!is_about(host)) hosts.push_back(host);
  stamp = std::min(stamp, other.stamp);
  if (period && other.period) period = envelope({*period, *other.period});
  return true;
}

bool ends_membership(Decision decision) {
  using enum Decision;
  return decision == member_left || decision == member_session_expired || decision == member_rejoin_timed_out ||
         decision == member_join_timed_out || decision == member_sync_timed_out || decision == member_replaced ||
         decision == member_rejected || decision == member_revocation_timed_out || decision == member_fenced ||
         decision == poll_interval_exceeded || decision == client_session_expired;
}

bool follows_silence(Decision decision) {
  return decision == Decision::member_session_expired || decision == Decision::client_session_expired ||
         decision == Decision::poll_interval_exceeded || decision == Decision::member_rejoin_timed_out;
}

}  // namespace kafkasim::sim
