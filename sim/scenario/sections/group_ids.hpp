// The key `group` of a consumer: applications that share a group id, or take a new one at each start.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/sections/section.hpp"

namespace kafkasim::sim {

/// The group id that an entry of `consumers` names. It is empty if the entry has none, or a random one.
struct NamedGroupId {
  std::string id;
  Place place;
};

/// Call it after the group's other keys are read.
NamedGroupId read_group_id(const SectionReader& section, GroupSpec& group);

/// Replaces the entries that have one group id with one group. `ids` has an element for each entry.
void merge_groups(Context& context, const std::vector<NamedGroupId>& ids, std::vector<GroupSpec>& groups);

/// Reports the parts of the scenario that such groups do not support. Call it after the timeline is read.
void check_group_ids(Context& context, const Scenario& scenario);

}  // namespace kafkasim::sim
