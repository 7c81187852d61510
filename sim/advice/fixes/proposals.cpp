#include "sim/advice/fixes/proposals.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <limits>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/advice/fixes/fix_table.hpp"
#include "sim/advice/fixes/key_translation.hpp"
#include "sim/advice/fixes/known_risks.hpp"
#include "sim/scenario/change/key_values.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

// A value such as "300us".
struct NumberWithUnit {
  std::int64_t number = 0;
  std::string_view unit;
};

std::optional<NumberWithUnit> number_with_unit(std::string_view value) {
  std::int64_t number = 0;
  const char* const end = value.data() + value.size();
  const auto [unit, error] = std::from_chars(value.data(), end, number);
  if (error != std::errc{}) return std::nullopt;
  return NumberWithUnit{number, {unit, end}};
}

// Whether the change gives its key another value, and moves it in the wanted direction. Values that cannot be compared
// count as such a move.
bool moves_key(const Change& change, Direction wanted, const Scenario& scenario) {
  const std::string current = current_value(change.path(), scenario).value_or("");
  if (current == change.yaml()) return false;
  const std::optional<NumberWithUnit> from = number_with_unit(current), to = number_with_unit(change.yaml());
  if (wanted == Direction::none || !from || !to || from->unit != to->unit) return true;
  const bool is_unlimited = from->number < 0;
  const bool lowers = is_unlimited ? to->number < std::numeric_limits<std::int64_t>::max() : to->number < from->number;
  return lowers == (wanted == Direction::lower);
}

bool is_in_release(const Change& change, const Scenario& scenario) {
  const KeyPath& path = change.path();
  return path.setting().empty() ||
         missing_setting(scenario.release, section_at(path, scenario), path.setting(), change.yaml()).empty();
}

// Returns nothing if the owner is missing, a condition fails, or the client's library or release lacks the setting.
std::optional<Change> change_of_row(const FixChange& row, const FixSubject& subject) {
  const std::optional<KeyOwner> owner = row.owner(subject);
  if (!owner) return std::nullopt;
  for (const FixCondition holds : row.conditions)
    if (holds != nullptr && !holds(subject)) return std::nullopt;
  const std::string value = row.value.computed != nullptr ? row.value.computed(subject) : std::string{row.value.fixed};
  std::optional<Change> change = for_client_library({{*owner, row.key}, value}, subject.scenario);
  return change && is_in_release(*change, subject.scenario) ? change : std::nullopt;
}

std::optional<Change> prerequisite_of(const Fix& fix, const Change& change, const FixSubject& subject) {
  constexpr int kUsualReplicas = 3;
  if (change.path().ends_with_words("replication.factor") && change.count() == kUsualReplicas &&
      subject.cluster().brokers < kUsualReplicas)
    return Change{{KeyOwner::cluster(), "brokers"}, std::to_string(kUsualReplicas)};
  if (!fix.prerequisite) return std::nullopt;
  std::optional<Change> second = change_of_row(*fix.prerequisite, subject);
  return second && moves_key(*second, fix.prerequisite->direction, subject.scenario) ? second : std::nullopt;
}

// Whether an answer should say that the scenario has the value of this fix already.
bool is_reported_as_set(const Fix& fix, const Change& change, const Scenario& scenario) {
  const bool is_for_a_cause = fix.causes.front() != Cause::unknown;
  // A member can also be static through its own group.instance.id, which this key does not remove.
  const bool ends_static_membership = change.path().key() == "static" && change.yaml() == "false";
  return is_for_a_cause && !ends_static_membership && fix.change.direction == Direction::none &&
         current_value(change.path(), scenario) == change.yaml();
}

}  // namespace

std::optional<Proposal> propose(const Fix& fix, const FixSubject& subject) {
  const Scenario& scenario = subject.scenario;
  std::optional<Change> change = change_of_row(fix.change, subject);
  if (change) change = for_timeline(*change, scenario);
  if (!change) return std::nullopt;

  Proposal proposal{.change = *change, .weakened_guarantee = fix.weakened_guarantee};
  if (moves_key(*change, fix.change.direction, scenario))
    proposal.prerequisite = prerequisite_of(fix, *change, subject);
  else if (is_reported_as_set(fix, *change, scenario))
    proposal.is_already_set = true;
  else
    return std::nullopt;
  if (!fix.risk.empty()) {
    proposal.risks = {fix.risk};
    proposal.priority = fix.priority;
  }
  add_known_risks(proposal, scenario);

  // The risks are listed for the keys of producers and groups, so this step comes after them.
  change = for_pipeline(*change, scenario);
  if (!change) return std::nullopt;
  proposal.change = *change;
  if (proposal.prerequisite) proposal.prerequisite = for_pipeline(*proposal.prerequisite, scenario);
  if (!proposal.prerequisite && !proposal.is_already_set) proposal.conflicts = conflicting_keys(*change, scenario);
  return proposal;
}

std::vector<Proposal> propose_all(const std::vector<Fix>& fixes, const FixSubject& subject) {
  std::vector<Proposal> proposals;
  for (const Fix& fix : fixes) {
    if (fix.needs_fault && subject.finding.explanation.impairments.empty()) continue;
    std::optional<Proposal> proposal = propose(fix, subject);
    const auto is_same = [&](const Proposal& earlier) { return earlier.has_same_changes(*proposal); };
    if (proposal && std::ranges::none_of(proposals, is_same)) proposals.push_back(std::move(*proposal));
  }
  return proposals;
}

std::vector<Proposal> proposals_for(const Scenario& scenario, const Finding& finding, const Symptom& symptom) {
  return propose_all(fixes_for(symptom.kind, finding.explanation.cause), fix_subject(scenario, finding, symptom));
}

std::vector<Proposal> further_values(const Proposal& proposal, const FixSubject& subject) {
  if (proposal.direction == Direction::none) return {};
  // It is positive only for a proposal that goes further.
  const auto distance = [&](const Proposal& other) -> std::int64_t {
    if (other.change.path() != proposal.change.path() || other.direction != proposal.direction ||
        other.weakened_guarantee != proposal.weakened_guarantee)
      return 0;
    const std::int64_t step = other.change.count().value() - proposal.change.count().value();
    return proposal.direction == Direction::lower ? -step : step;
  };
  std::vector<Proposal> further = propose_all(all_fixes(), subject);
  std::erase_if(further, [&](const Proposal& other) { return distance(other) <= 0; });
  stable_order(further, [&](const Proposal& a, const Proposal& b) { return distance(a) < distance(b); });
  for (Proposal& other : further) {
    if (other.prerequisite) continue;
    other.prerequisite = proposal.prerequisite;
    other.risks = proposal.risks;
  }
  return further;
}

std::vector<Finding> related_findings(const Finding& finding, const Symptom& symptom) {
  std::vector<Finding> related = symptom.waits;
  for (const Cause cause : finding.explanation.lesser_causes) related.emplace_back(finding).explanation.cause = cause;
  return related;
}

}  // namespace kafkasim::sim
