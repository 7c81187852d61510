// Chooses the configuration changes that might prevent a symptom, from the rows of the fix table.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/advice/fixes/conflicting_keys.hpp"
#include "sim/advice/symptoms/symptom.hpp"

namespace kafkasim::sim {

struct FixRow;
struct Scenario;

/// Orders the changes that help equally. `first` corrects the design, and `last` works around the cause.
enum class ChangePriority : std::uint8_t { first, usual, last };

/// A change of one value in the scenario.
struct ConfigChange {
  std::string set;                        // PATH=VALUE, as --set takes it
  std::string_view tradeoff{};            // the id of the message that names the guarantee that it weakens
  bool already_set = false;               // the scenario has this value already, so the change is reported but not run
  bool restores_default = false;          // the change resets a setting of the scenario to Kafka's default
  std::string prerequisite{};             // a second PATH=VALUE that allows `set` or makes it effective; usually empty
  std::vector<std::string_view> risks{};  // the ids of the general rules that name its risks
  ChangePriority priority = ChangePriority::usual;
  ConflictingKeys conflicts{};  // only without a prerequisite; with_needed_removals() turns them into one
  std::int64_t growth = 0;  // the factor by which it raises a capacity or a timeout, rounded up; 0 if it raises none
  char direction = '=';     // < or > if `set` lowers or raises a number
};

/// The change that one row of the fix table stands for. Returns nothing if the row does not apply.
std::optional<ConfigChange> change_of(const FixRow& row, const Finding& finding, const Symptom& symptom,
                                      const Scenario& scenario);

/// The changes of those rows that apply, each one once.
std::vector<ConfigChange> applicable_changes(const std::vector<FixRow>& rows, const Finding& finding,
                                             const Symptom& symptom, const Scenario& scenario);

/// The changes that fit the finding's cause or the symptom, the most promising first. Only a what-if run shows whether
/// one helps.
std::vector<ConfigChange> candidate_changes(const Finding& finding, const Symptom& symptom, const Scenario& scenario);

/// The changes of the fix table that move the same number further in the same direction, the nearest first.
std::vector<ConfigChange> further_values(const ConfigChange& change, const Finding& finding, const Symptom& symptom,
                                         const Scenario& scenario);

/// The findings whose changes can also help: the client's waits at the same time, and `finding` with each lesser cause.
std::vector<Finding> related_findings(const Finding& finding, const Symptom& symptom);

}  // namespace kafkasim::sim
