// The settings of groups, as clients change them. The cluster's metadata has those of consumer groups.
#pragma once

#include <string_view>

#include "sim/serve/gateway/call.hpp"

namespace kafkasim::sim::wire {

/// The settings that the group has of its own.
SettingMap settings_of_group(const Call& call, const MetadataImage& image, std::string_view name);
/// Handles one resource of AlterConfigs or IncrementalAlterConfigs.
void alter_group_settings(Call& call, const Data& resource, Data& answer);

}  // namespace kafkasim::sim::wire
