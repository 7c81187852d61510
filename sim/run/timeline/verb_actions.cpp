#include "sim/run/timeline/verb_actions.hpp"

#include <algorithm>
#include <array>

#include "core/base/invariant.hpp"
#include "sim/scenario/model/all_verbs.hpp"

namespace kafkasim::sim {
namespace {

struct VerbAction {
  const Verb* verb;
  bool (*apply)(const Action& action, World& world, std::size_t index);
  void (*revert)(World& world, std::size_t index, const std::vector<FaultOn>& ended);  // null unless undoable
};

template <class Type>
bool apply_as(const Action& action, World& world, std::size_t index) {
  return static_cast<const Type&>(action).apply(world, index);
}

template <class Type>
constexpr VerbAction verb_action() {
  static_assert(
      Type::kVerb.undoable == requires { &Type::revert; }, "exactly the undoable verbs have revert()");
  if constexpr (Type::kVerb.undoable)
    return {&Type::kVerb, apply_as<Type>, Type::revert};
  else
    return {&Type::kVerb, apply_as<Type>, nullptr};
}

template <class... Verbs>
constexpr std::array<VerbAction, sizeof...(Verbs)> verb_actions(VerbList<Verbs...> /*list*/) {
  return {verb_action<Verbs>()...};
}

constexpr auto kVerbActions = verb_actions(kAllVerbs);

const VerbAction& action_of(const Entry& entry) {
  const auto found =
      std::ranges::find_if(kVerbActions, [&entry](const VerbAction& row) { return *row.verb == entry.verb(); });
  INVARIANT(found != kVerbActions.end(), "every verb is in kAllVerbs");
  return *found;
}

}  // namespace

bool apply_action(World& world, std::size_t index) {
  const Entry& entry = world.scenario().timeline[index];
  return action_of(entry).apply(entry.action(), world, index);
}

void revert_action(World& world, std::size_t index, const std::vector<FaultOn>& ended) {
  if (const auto revert = action_of(world.scenario().timeline[index]).revert) revert(world, index, ended);
}

}  // namespace kafkasim::sim
