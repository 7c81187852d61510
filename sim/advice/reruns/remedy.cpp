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
  if (is<outcomes::AlreadySet>()) return OutcomeGroup::already_set;
  return OutcomeGroup::no_help;
}

bool Remedy::helps_by_chance() const {
  const SeedCounts& seeds = confirmation.seeds;
  const bool most_seeds_keep_symptom = 2 * seeds.prevented < seeds.tested;
  return most_seeds_keep_symptom && seeds.reduced < seeds.tested;
}

}  // namespace kafkasim::sim
