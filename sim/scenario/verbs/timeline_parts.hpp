// The parts of one entry of the timeline.
#pragma once

#include <vector>

#include "sim/scenario/model/verb_definition.hpp"
#include "sim/scenario/sections/section_readers.hpp"
#include "sim/scenario/verbs/verbs.hpp"

namespace kafkasim::sim {

/// at, when + lasting, every, after + delay, or none of them.
void read_when(Context& context, const SectionReader& section, When& when);

/// What stands behind the verb and beside it.
void read_action(ActionReader& in, const VerbReader& reader);

/// Reports targets that are no producer (or no consumer group or member).
void check_clients(const ActionReader& in, bool producer);

/// The `version` of a `start` or `restart`.
std::optional<Release> read_new_version(ActionReader& in);

/// `offsets: { orders-0: 20 }`.
void read_offsets(Context& context, const SectionReader& section, PartitionOffsets& offsets);
/// `to: 20 / beginning / end / timestamp -1h`.
void read_offset_to(Context& context, const SectionReader& section, SeekTarget& target);
/// `partitions: [orders-0, orders-1]`; `whole`: a topic stands for all of its own.
void read_partitions(Context& context, const SectionReader& section, std::string_view key, bool whole,
                     std::vector<AssignedPartition>& partitions);

/// Topics and partitions that only come to be during the run, before anything refers to them.
void declare_topics(Context& context, const Node& node, const Field& head, const Verb& verb);

}  // namespace kafkasim::sim
