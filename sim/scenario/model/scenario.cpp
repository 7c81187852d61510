#include "sim/scenario/model/scenario.hpp"

#include "sim/scenario/model/control_verbs.hpp"

namespace kafkasim::sim {

Scenario::Scenario() = default;
DEFINE_SPECIAL_MEMBERS(Scenario)

Action::~Action() = default;
std::string_view Action::needs_history(const Scenario& /*scenario*/) const { return {}; }
Action::TargetLists Action::other_targets() const { return {}; }
std::span<const SettingText> Action::new_settings() const { return {}; }
const WrittenCondition* Action::awaited_condition() const { return nullptr; }

Entry::Entry() { emplace<verbs::Note>(); }
DEFINE_SPECIAL_MEMBERS(Entry)

void Entry::adopt(const Verb& new_verb, const Action* created) {
  action_.reset(created);
  verb_ = &new_verb;
}

ProducerSpec::ProducerSpec() = default;
DEFINE_SPECIAL_MEMBERS(ProducerSpec)

MemberSpec::MemberSpec() = default;
DEFINE_SPECIAL_MEMBERS(MemberSpec)

GroupSpec::GroupSpec() = default;
DEFINE_SPECIAL_MEMBERS(GroupSpec)

}  // namespace kafkasim::sim
