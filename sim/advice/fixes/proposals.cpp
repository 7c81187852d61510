// propose() turns a row of the table into a proposal in these steps:
// 1. It finds the owner, checks the conditions and computes the value.
// 2. It adapts the key to the client's library and to the timeline. It skips a setting that the release lacks.
// 3. It compares the new value with the current value, and adds the prerequisite.
// 4. It notes in which direction and how far the value moves, and adds the risks.
// 5. It moves the keys of a pipeline's clients to the pipeline, and lists the conflicting keys.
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
#include "sim/advice/fixes/value_comparison.hpp"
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

// A negative current number, such as retention.ms=-1, means that there is no limit. So does the largest integer.
bool is_lower_limit(std::int64_t proposed, std::int64_t current) {
  const std::int64_t current_limit = current < 0 ? std::numeric_limits<std::int64_t>::max() : current;
  return proposed < current_limit;
}

// Whether the change gives its key another value, and moves the key in the wanted direction. Two different values that
// cannot be compared, such as "1s" and "300us", count as a move in that direction.
bool moves_key(const Change& change, Direction wanted, const Scenario& scenario) {
  const std::string current = current_value(change.path(), scenario).value_or("");
  if (current == change.yaml()) return false;
  if (wanted == Direction::none) return true;
  const std::optional<NumberWithUnit> from = number_with_unit(current);
  const std::optional<NumberWithUnit> to = number_with_unit(change.yaml());
  const bool are_comparable = from && to && from->unit == to->unit;
  if (!are_comparable) return true;
  const bool lowers = is_lower_limit(to->number, from->number);
  return wanted == Direction::lower ? lowers : !lowers;
}

// Whether the scenario's Kafka release has the setting and its new value. A key that is no Kafka setting passes.
bool is_in_release(const Change& change, const Scenario& scenario) {
  const KeyPath& path = change.path();
  if (path.setting().empty()) return true;
  const std::string error =
      missing_setting(scenario.release, section_at(path, scenario), path.setting(), change.yaml());
  return error.empty();
}

// Returns nothing if the owner is missing, a condition fails, or the client's library or release lacks the setting.
std::optional<Change> change_of_row(const FixChange& row, const FixSubject& subject) {
  const std::optional<KeyOwner> owner = row.owner(subject);
  if (!owner) return std::nullopt;
  for (const FixCondition holds : row.conditions)
    if (holds != nullptr && !holds(subject)) return std::nullopt;
  const std::string value = row.value.yaml_for(subject);
  std::optional<Change> change = for_client_library({{*owner, row.key}, value}, subject.scenario);
  return change && is_in_release(*change, subject.scenario) ? change : std::nullopt;
}

// Three replicas need three brokers. In a smaller cluster, that prerequisite replaces the prerequisite of the row.
std::optional<Change> prerequisite_of(const Fix& fix, const Change& change, const FixSubject& subject) {
  constexpr int kUsualReplicas = 3;
  const bool sets_usual_replicas =
      change.path().ends_with_words("replication.factor") && change.count() == kUsualReplicas;
  if (sets_usual_replicas && subject.cluster().brokers < kUsualReplicas)
    return Change{{KeyOwner::cluster(), "brokers"}, std::to_string(kUsualReplicas)};
  if (!fix.prerequisite) return std::nullopt;
  std::optional<Change> second = change_of_row(*fix.prerequisite, subject);
  return second && moves_key(*second, fix.prerequisite->direction, subject.scenario) ? second : std::nullopt;
}

// Whether an answer should say that the scenario has the value of this fix already.
bool is_reported_as_set(const Fix& fix, const Change& change, const Scenario& scenario) {
  if (!fix.names_a_cause() || fix.change.direction != Direction::none) return false;
  // With `static: false`, a member can still be static through its own group.instance.id.
  const bool ends_static_membership = change.path().key() == "static" && change.yaml() == "false";
  return !ends_static_membership && current_value(change.path(), scenario) == change.yaml();
}

// How far `other` moves the key beyond the value of `proposal`. The result is 0 if `other` changes another key, has
// another direction or weakens another guarantee. It is negative if `other` moves the key less far.
std::int64_t distance_beyond(const Proposal& proposal, const Proposal& other) {
  const bool is_comparable = other.change.path() == proposal.change.path() && other.direction == proposal.direction &&
                             other.weakened_guarantee == proposal.weakened_guarantee;
  if (!is_comparable) return 0;
  const std::int64_t increase = other.change.count().value() - proposal.change.count().value();
  return proposal.direction == Direction::lower ? -increase : increase;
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
  set_direction_and_growth(proposal, scenario);
  add_known_risks(proposal, scenario);

  // known_risks.cpp lists the keys of producers and groups, so the keys move to a pipeline only after that lookup.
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
  const auto distance = [&](const Proposal& other) { return distance_beyond(proposal, other); };
  std::vector<Proposal> further = propose_all(all_fixes(), subject);
  std::erase_if(further, [&](const Proposal& other) { return distance(other) <= 0; });
  stable_order(further, [&](const Proposal& a, const Proposal& b) { return distance(a) < distance(b); });
  // A further value without its own prerequisite takes the prerequisite and the risks of `proposal`.
  for (Proposal& other : further) {
    if (other.prerequisite) continue;
    other.prerequisite = proposal.prerequisite;
    other.risks = proposal.risks;
  }
  return further;
}

std::vector<Finding> related_findings(const Finding& finding, const Symptom& symptom) {
  std::vector<Finding> related = symptom.waits;
  for (const Cause cause : finding.explanation.lesser_causes) {
    Finding with_lesser_cause = finding;
    with_lesser_cause.explanation.cause = cause;
    related.push_back(std::move(with_lesser_cause));
  }
  return related;
}

}  // namespace kafkasim::sim
