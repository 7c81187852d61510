#include "sim/analysis/causes/step_order.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>
#include <utility>

#include "core/base/invariant.hpp"
#include "core/base/stable_order.hpp"

namespace kafkasim::sim {
namespace step_order {

// --- The effects of faults

bool is_power_loss(ImpairmentKind kind) { return kind == ImpairmentKind::power_lost; }
bool is_partition(ImpairmentKind kind) { return kind == ImpairmentKind::partitioned; }
bool drops_messages(ImpairmentKind kind) { return is_partition(kind) || kind == ImpairmentKind::messages_dropped; }
bool holds_messages(ImpairmentKind kind) { return is_partition(kind) || kind == ImpairmentKind::messages_held; }
bool hides_election(ImpairmentKind kind) { return is_partition(kind) || kind == ImpairmentKind::frozen; }
bool delays_work(ImpairmentKind kind) {
  return is_host_outage(kind) || kind == ImpairmentKind::sleeping || kind == ImpairmentKind::slow_processing;
}
bool destroys_data(ImpairmentKind kind) {
  return is_power_loss(kind) || kind == ImpairmentKind::data_lost || kind == ImpairmentKind::log_damaged;
}

/// Which faults a kind of step proves to have had an effect.
struct Proof {
  StepKind step;
  bool (*fault)(ImpairmentKind);
  enum class Place : std::uint8_t { anywhere, machine, link } place;  // of the fault: the step's machine, or its link
  FaultEffect effect;
};

using enum Proof::Place;
using enum FaultEffect;

// The first row that applies decides.
constexpr Proof kProofs[] = {
    {StepKind::not_flushed, is_power_loss, machine, before_flush},
    {StepKind::never_appended, is_process_outage, machine, before_append},
    {StepKind::never_appended, drops_messages, anywhere, led_to_step},
    {StepKind::former_leader, hides_election, link, led_to_step},
    {StepKind::not_replicated, is_process_outage, machine, follower_stopped},
    {StepKind::not_replicated, holds_messages, link, fetches_blocked},
    {StepKind::not_replicated, slows_messages, link, fetches_delayed},
    {StepKind::not_replicated, is_process_outage, anywhere, before_fetch},
    {StepKind::unclean_election, ends_process, anywhere, led_to_step},
    {StepKind::without_copy, destroys_data, anywhere, led_to_step},
    {StepKind::unanswered_append, blocks_messages, anywhere, before_response},
    {StepKind::retried, blocks_messages, anywhere, led_to_step},
    {StepKind::decision, delays_work, machine, led_to_step},
    {StepKind::released, delays_work, anywhere, led_to_step},
    {StepKind::committed_early, ends_process, anywhere, before_processing},
    {StepKind::output_pending, ends_process, anywhere, before_output},
    {StepKind::commit_blocked, ends_process, anywhere, before_commit},
    {StepKind::resumed, ends_process, anywhere, before_commit},
    {StepKind::new_group_id, ends_process, machine, led_to_step},
    {StepKind::queue_loss, is_process_outage, machine, led_to_step},
};

// With these effects, the step tells the state in which the fault found the records.
bool interrupts_step(FaultEffect effect) {
  return effect == before_response || effect == before_processing || effect == before_output;
}

bool proves(const Proof& proof, const FindingStep& step, const Impairment& fault) {
  if (!step.is(proof.step) || !proof.fault(fault.kind)) return false;
  if (step.is(StepKind::decision) && !follows_silence(step.decision)) return false;
  if (!interrupts_step(proof.effect) && step.stamp.at < fault.begin.at) return false;
  const auto has_machine = [&](const auto& ends) { return step.is_about(ends.first) || step.is_about(ends.second); };
  return proof.place == anywhere || step.is_about(fault.host) ||
         (proof.place == link && std::ranges::any_of(fault.links, has_machine));
}

void link_fault(const Impairment& fault, FindingStep& own, Explanation& explanation) {
  // A decision about the member has caused the redelivery, and not the end of its process.
  const bool has_decision = explanation.find(StepKind::decision) != nullptr;
  for (const Proof& proof : kProofs)
    for (FindingStep& step : explanation.steps) {
      if (!proves(proof, step, fault) || (step.is(StepKind::resumed) && has_decision)) continue;
      own.effect = proof.effect;
      own.proof = step.kind;
      if (!interrupts_step(proof.effect) && step.fault < own.fault) step.fault = own.fault;
      return;
    }
}

// Some faults need no other step: a client did not run, or the last copy was destroyed. And a wait has no state if its
// requests cannot pass a network partition.
FaultEffect effect_without_proof(const Finding& finding, const Impairment& fault) {
  const std::vector<FindingStep>& steps = finding.explanation.steps;
  const bool has_only_faults = std::ranges::all_of(steps, [](const FindingStep& step) { return step.is_fault(); });
  if (has_only_faults && finding.explanation.cause != Cause::unknown) return led_to_step;
  if (finding.kind == SymptomKind::lost && fault.kind == ImpairmentKind::data_lost) return led_to_step;
  const Decision first = steps.front().decision;
  const bool expired = first == Decision::batch_expired || first == Decision::message_timed_out;
  return finding.kind == SymptomKind::failed && is_partition(fault.kind) && expired && steps.size() == 2 ? isolated
                                                                                                         : none;
}

void link_faults(const Facts& facts, Finding& finding) {
  for (FindingStep& step : finding.explanation.steps) {
    if (!step.is_fault()) continue;
    INVARIANT(step.fault.has_value(), "the step of a fault names it");
    const Impairment& fault = facts.impairments[step.fault.value_or(0)];
    link_fault(fault, step, finding.explanation);
    if (step.effect == none) step.effect = effect_without_proof(finding, fault);
  }
}

// --- The order

// Without a choice of their own, the rules cite the steps that say most first.
void choose_emphasis(Explanation& explanation) {
  using enum FindingStep::Emphasis;
  for (const FindingStep::Emphasis emphasis : {lead, detail})
    for (FindingStep& step : explanation.steps)
      if (explanation.find(emphasis) == nullptr && step.emphasis == FindingStep::Emphasis::none &&
          (emphasis == lead || !step.is_fault()))
        step.emphasis = emphasis;
}

// At one instant, a fault precedes the events and states, and these precede the decisions.
using Place = std::tuple<int, Instant, int>;

std::vector<Place> places_of(const Facts& facts, const Finding& finding) {
  std::vector<Place> places;
  Place latest{1, kEarliest, 0};
  for (const FindingStep& step : finding.explanation.steps) {
    if (step.kind <= StepKind::acknowledged || step.is(StepKind::outcome)) {
      places.emplace_back(step.is(StepKind::outcome) ? 2 : 0, kEarliest, 0);
      continue;
    }
    Place place{1, step.stamp.at, step.is_fault() ? 0 : step.is_state() || step.is(StepKind::event) ? 1 : 2};

    if (!step.stamp.known())
      place = step.fault ? std::max(latest, Place{1, facts.impairments[*step.fault].begin.at, 1}) : latest;
    latest = std::max(latest, places.emplace_back(place));
  }
  return places;
}

}  // namespace step_order

void complete_steps(const Facts& facts, Finding& finding) {
  std::vector<FindingStep>& steps = finding.explanation.steps;
  step_order::choose_emphasis(finding.explanation);
  if (has_record_history(finding.kind) || finding.kind == SymptomKind::errors) step_order::link_faults(facts, finding);
  const std::vector<step_order::Place> places = step_order::places_of(facts, finding);
  std::vector<std::size_t> order(steps.size());
  std::iota(order.begin(), order.end(), 0);
  stable_order(order, [&](std::size_t a, std::size_t b) { return places[a] < places[b]; });
  std::vector<FindingStep> cited = std::exchange(steps, {});
  for (const std::size_t i : order) {
    INVARIANT(static_cast<bool>(cited[i]), "each step has a clause");
    INVARIANT(!cited[i].is_fault() || cited[i].stamp.known(), "a fault has a time");
    steps.push_back(std::move(cited[i]));
  }
}

}  // namespace kafkasim::sim
