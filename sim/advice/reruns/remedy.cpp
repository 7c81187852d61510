#include "sim/advice/reruns/remedy.hpp"

namespace kafkasim::sim {

OutcomeGroup Remedy::group() const {
  if (is<outcomes::Prevents>()) return OutcomeGroup::prevents;
  if (is<outcomes::PreventsSometimes>()) return OutcomeGroup::sometimes;
  if (is<outcomes::CausesOtherSymptom>()) return OutcomeGroup::other_symptom;
  if (is<outcomes::AvoidsFault>() || is<outcomes::ShrinksTheRun>()) return OutcomeGroup::inconclusive;
  if (is<outcomes::Postpones>()) return OutcomeGroup::postponed;
  if (is<outcomes::Unfinished>()) return OutcomeGroup::unfinished;
  if (is<outcomes::Rejected>()) return OutcomeGroup::rejected;
  return is<outcomes::AlreadySet>() ? OutcomeGroup::already_set : OutcomeGroup::no_help;
}

bool Remedy::helps_by_chance() const {
  const SeedCounts& seeds = confirmation.seeds;
  return 2 * seeds.prevented < seeds.tested && seeds.reduced < seeds.tested;
}

}  // namespace kafkasim::sim
