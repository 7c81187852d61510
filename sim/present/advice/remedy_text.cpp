#include "sim/present/advice/remedy_text.hpp"

#include <array>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/symptoms/measured_costs.hpp"

namespace kafkasim::sim {
namespace {

Message wait_message(std::string_view id, const GroupWait& wait) {
  return {
      id,
      {{"figure", change_message(wait.figure)}, {"group", wait.group}, {"waited", wait.before}, {"waits", wait.after}}};
}

// Has one call operator for each outcome.
class OutcomeWords {
 public:
  OutcomeWords(const Remedy& remedy, SymptomKind kind)
      : remedy_{remedy},
        effect_{remedy.effect},
        seeds_{remedy.confirmation.seeds},
        kind_{kind},
        is_checked_{!effect_.expectation_value.empty()} {}

  Message operator()(outcomes::Prevents /*outcome*/) const {
    if (seeds_.tested == seeds_.wanted) return gain().set({"seeds", seeds_.tested});
    return {"fix.few-seeds", {{"effect", gain()}, {"seeds", seeds_.tested}}};
  }
  Message operator()(outcomes::PreventsSometimes /*outcome*/) const {
    if (!is_checked_ && seeds_.tested > 0 && seeds_.lower == seeds_.tested && seeds_.most_left > 0)
      return {"fix.reduced-seeds",
              {{"effect", gain()}, {"seeds", seeds_.tested}, {"left", amount_message(kind_, seeds_.most_left)}}};
    return {seeds_.prevented > 0 ? "fix.some-seeds"
            : seeds_.tested > 0  ? "fix.no-other-seed"
            : seeds_.wanted == 0 ? "fix.one-seed"
                                 : "fix.only-seed",
            {{"effect", gain()}, {"saved", seeds_.prevented}, {"seeds", seeds_.tested}}};
  }
  Message operator()(outcomes::Reduces outcome) const {
    return with_values({outcome.raises_value ? "fix.improves" : "fix.eases"});
  }
  Message operator()(const outcomes::DependsOnTarget& outcome) const { return with_values(outcome.target); }
  Message operator()(outcomes::DoesNotSuffice /*outcome*/) const { return with_values({"fix.no-help"}); }
  Message operator()(outcomes::HasNoEffect /*outcome*/) const {
    return with_values({effect_.other_gain ? "fix.no-help" : "fix.no-effect"});
  }
  Message operator()(outcomes::OnlyFetches /*outcome*/) const { return {"fix.only-fetches"}; }
  Message operator()(const outcomes::Worsens& outcome) const {
    return with_values({"fix.worse"}).set({"figure", outcome.figure});
  }
  Message operator()(const outcomes::LengthensWait& outcome) const {
    return with_values(wait_message("fix.longer-wait", outcome.wait));
  }
  Message operator()(const outcomes::CausesOtherSymptom& outcome) const {
    if (outcome.longer_wait) return (*this)(outcomes::LengthensWait{*outcome.longer_wait});
    return {"fix.other-harm",
            {{"effect", gain()},
             {"figure", outcome.figure},
             {"harm", name(outcome.kind)},
             {"amount", amount_message(outcome.kind, outcome.amount)}}};
  }
  Message operator()(outcomes::AvoidsFault /*outcome*/) const { return {"fix.avoids-fault"}; }
  Message operator()(outcomes::ShrinksTheRun /*outcome*/) const { return {"fix.no-test"}; }
  Message operator()(outcomes::Postpones /*outcome*/) const {
    if (kind_ == SymptomKind::skipped && effect_.remaining == 0) return {"fix.still-unread"};
    const Duration window = remedy_.confirmation.longer_run;
    return {window > Duration{} ? "fix.postponed" : "fix.still-pending", {{"window", window}, {"left", left()}}};
  }
  Message operator()(outcomes::Unfinished /*outcome*/) const { return {"fix.unfinished"}; }
  Message operator()(outcomes::Rejected /*outcome*/) const { return {}; }
  Message operator()(outcomes::AlreadySet /*outcome*/) const { return {"fix.in-force"}; }

 private:
  Message left() const { return amount_message(kind_, effect_.remaining); }

  // Adds the values without and with the change: those of the expectation, or else those of the metric.
  Message with_values(Message message) const {
    if (is_checked_)
      return message.set({"before", effect_.original_expectation_value}).set({"value", effect_.expectation_value});
    return message.set({"before", amount_message(kind_, effect_.original_amount)}).set({"value", left()});
  }

  // What the change does with the original seed, if it removes the symptom there.
  Message gain() const {
    if (!is_checked_ && effect_.original_amount == 0) return {"fix.passes"};
    const bool is_gone = effect_.remaining == 0 && !remedy_.helps_by_chance();
    return with_values({is_checked_ ? "fix.passes" : is_gone ? "fix.prevents" : "fix.reduces"}).set({"left", left()});
  }

  const Remedy& remedy_;
  const RemedyEffect& effect_;
  const SeedCounts& seeds_;
  SymptomKind kind_;
  bool is_checked_;  // the symptom is an expectation, and the rerun has its value
};

// If the symptom remains, another gain is the news.
Message outcome_with_gains(const Remedy& remedy, SymptomKind kind) {
  const RemedyEffect& effect = remedy.effect;
  Message outcome = std::visit(OutcomeWords{remedy, kind}, remedy.outcome);
  if (remedy.group() != OutcomeGroup::no_help) return outcome;
  if (effect.raises_throughput)
    outcome = {"fix.throughput", {{"before", effect.before.acked}, {"after", effect.after.acked}}};
  return effect.other_gain ? Message{effect.other_gain}.set({"outcome", outcome}) : outcome;
}

// The remarks that follow the outcome in brackets.
std::vector<Message> costs_of(const Remedy& remedy, const std::vector<Message>& figures) {
  std::vector<Message> costs;
  if (remedy.proposal.restores_default) costs.emplace_back("fix.default");
  costs.append_range(figures);
  if (!is_useful(remedy) && !remedy.is<outcomes::CausesOtherSymptom>()) return costs;
  if (remedy.confirmation.longer_run > Duration{})
    costs.push_back({"fix.window", {{"window", remedy.confirmation.longer_run}}});
  if (remedy.confirmation.targets > 0) costs.push_back({"fix.targets", {{"count", remedy.confirmation.targets}}});
  if (remedy.effect.remaining_wait) costs.push_back(wait_message("fix.still-waits", *remedy.effect.remaining_wait));
  if (remedy.proposal.weakens_guarantee()) costs.emplace_back(remedy.proposal.weakened_guarantee);
  return costs;
}

}  // namespace

bool is_useful(const Remedy& remedy) {
  if (remedy.group() != OutcomeGroup::no_help) return remedy.removes_symptom();
  return remedy.is<outcomes::Reduces>() || remedy.is<outcomes::DependsOnTarget>() || remedy.effect.raises_throughput ||
         remedy.effect.other_gain;
}

bool has_no_effect(const Remedy& remedy) {
  if (remedy.group() == OutcomeGroup::no_help) return !is_useful(remedy) && !remedy.is_worse();
  return remedy.group() == OutcomeGroup::already_set || remedy.group() == OutcomeGroup::inconclusive;
}

Message outcome_message(const Remedy& remedy, SymptomKind kind, const std::vector<Message>& figures) {
  Message outcome = outcome_with_gains(remedy, kind);
  if (remedy.is<outcomes::PreventsSometimes>() && remedy.confirmation.needed_run > Duration{})
    outcome = {"fix.too-short", {{"outcome", outcome}, {"window", remedy.confirmation.needed_run}}};
  if (remedy.confirmation.lacks_whole_run) outcome = {"fix.unconfirmed", {{"outcome", outcome}}};
  const std::vector<Message> costs = costs_of(remedy, figures);
  return !outcome || costs.empty() ? outcome : Message{"fix.with-costs", {{"outcome", outcome}, {"costs", costs}}};
}

std::vector<std::string> remedy_warnings(const Remedy& remedy) {
  std::vector<std::string> warnings;
  if (!is_useful(remedy) || remedy.is_worse()) return warnings;
  if (!remedy.effect.costs.empty())
    warnings.push_back(Message{"fix.costs", {{"costs", remedy.effect.costs}}}.sentence());
  for (const std::string_view risk : remedy.proposal.risks)
    warnings.push_back(Message{"fix.risk", {{"risk", Message{risk}}}}.sentence());
  return warnings;
}

std::vector<const Remedy*> in_order_of_use(const std::vector<Remedy>& remedies) {
  std::vector<const Remedy*> ordered;
  for (const Remedy& remedy : remedies) ordered.push_back(&remedy);
  const auto rank = [](const Remedy& remedy) {
    const bool in_part = !remedy.removes_symptom() && !remedy.effect.raises_throughput;
    return std::array<int, 8>{remedy.proposal.weakens_guarantee(),
                              has_no_effect(remedy),
                              in_part && remedy.is_worse(),
                              !is_useful(remedy),
                              in_part || remedy.helps_by_chance(),
                              remedy.effect.remaining_wait.has_value(),
                              static_cast<int>(remedy.proposal.priority),
                              static_cast<int>(remedy.group())};
  };
  stable_order(ordered, [&](const Remedy* a, const Remedy* b) { return rank(*a) < rank(*b); });
  return ordered;
}

}  // namespace kafkasim::sim
