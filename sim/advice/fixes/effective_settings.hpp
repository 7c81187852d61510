// Looks up the value that a setting has in a scenario, by the path that `--set` uses.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/schema/setting_path.hpp"

namespace kafkasim::sim {

/// A change is PATH=VALUE, PATH<VALUE or PATH>VALUE.
inline constexpr std::string_view kRelations = "=<>";
/// Returns nothing if the change is not one of a Kafka setting.
std::optional<SettingPath> changed_setting(std::string_view set);

/// The value at a path of `--set`. Returns "" if the path is not one that this function knows.
std::string effective_value(std::string_view path, const Scenario& scenario);

/// Whether PATH=VALUE names a setting of a group, and one of its members has another value in `changed`.
bool is_overridden_by_member(std::string_view set, const Scenario& changed);
/// If the timeline changes the setting, redirects the path in `set` to the last entry that does so.
/// Returns false if that entry has no id, because no path can then name it.
bool follow_timeline(std::string& set, const Scenario& scenario);
/// A replica assignment as a scenario writes it: "[[1, 2], [2, 3]]".
std::string assignment_text(const std::vector<std::vector<int>>& partitions);

/// The settings of the producer or group that owns the setting. Null for other owners.
const ClientConfig* client_at(const SettingPath& path, const Scenario& scenario);
/// The section of the setting, for the library of its client.
Section section_at(const SettingPath& path, const Scenario& scenario);

}  // namespace kafkasim::sim
