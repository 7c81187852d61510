// Reads and checks what a scenario says about share groups (KIP-932).
#pragma once

#include "sim/scenario/sections/context.hpp"
#include "sim/scenario/sections/section.hpp"

namespace kafkasim::sim {

/// Whether share.acknowledgement.mode is explicit.
bool acknowledges_explicitly(const ConsumerConfig& config);

/// Reads the key `acknowledge` of a group into `member.failure`.
void read_acknowledge(Context& context, const SectionReader& group, MemberSpec& member);

/// Reads the group settings of one `config` map, and reports the settings that this kind of consumer does not allow.
void read_share_settings(Context& context, const SectionReader& section, const UserSettings& user, MemberSpec& member);

/// Reports the keys of a group, a member or a `join` that a share consumer does not support.
void check_share_member(const SectionReader& section, const MemberSpec& member);

/// Reports the keys of a group that need a share group, and those that a share group does not support.
void check_share_group(const SectionReader& section, const MemberSpec& prototype);

/// Reports the timeline entries and the pipelines that do not fit the kind of their group.
void check_share_groups(Context& context, const Scenario& scenario);

}  // namespace kafkasim::sim
