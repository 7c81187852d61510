// Counts the parts of a scenario against the limits. The checks throw InputTooLarge.
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/time.hpp"
#include "sim/scenario/model/scenario.hpp"
#include "sim/scenario/sections/context.hpp"
#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

/// Counts the node and all nodes below it.
std::int64_t count_yaml_values(const Node& node);

/// Checks the broker settings that determine the size of an allocation, anywhere in the tree.
void check_sizing_settings(const Node& node);

/// Call these before making that many copies of the specification.
void count_member_copies(Context& context, const MemberSpec& member, std::int64_t copies, const Place& place);
void count_producer_copies(Context& context, const ProducerSpec& producer, std::int64_t copies, const Place& place);

/// Counts the members that the timeline adds, and the producers that run in the processes of members.
void count_joins_and_senders(Context& context, const Scenario& scenario);

/// Counts everything else, once the whole variant is read from `root`.
void count_scenario(Context& context, const Node& root, const Scenario& scenario);

/// How often an entry runs if the traffic ends at `end`; 1 for an entry without `every`.
std::int64_t repetitions_of(const When& when, const std::optional<Duration>& end);

/// The members that a `join` adds to each of its groups over all repetitions; 0 if check_timeline() rejects that many.
int joining_members(const Entry& entry, const std::optional<Duration>& duration);

}  // namespace kafkasim::sim
