// Interprets the settings of imported nodes.
#pragma once

#include "sim/import/imported_config.hpp"

namespace kafkasim::sim {

/// Returns the entry that decides a setting, or null.
const RawSetting* find_raw(const ImportedNode& node, std::string_view name);
/// Returns the trimmed value of a setting, or "" if it is absent or unknown.
std::string raw_value(const ImportedNode& node, std::string_view name);

/// Returns node.id or broker.id, or "" if it is unknown or generated.
std::string node_id(const ImportedNode& node);

bool is_controller(const ImportedNode& node);
bool is_broker(const ImportedNode& node);

/// Returns the modelled settings of a node, and lists all others in `imported`.
ImportedSettings checked_settings(const ImportedNode& node, ImportedConfig& imported);

/// Removes and lists everything that belongs to other clusters than the selected one. Throws OutputError if the files
/// have several clusters and the options select none of them.
void select_cluster(ImportedConfig& imported);

/// Adds a comment if the clients may belong to different clusters. `lists` has the addresses of further clients.
void check_bootstrap_addresses(std::vector<std::string> lists, ImportedConfig& imported);

/// Ends the version of a node whose image tag has named several releases over time. A stated release replaces it.
inline constexpr const char* kLatestTagSuffix = "-latest";

/// Chooses the release and the mode that the nodes describe, or else the release of the clients. `remarks` gets the
/// assumptions behind the choice.
ImportedRelease choose_release(const ImportedConfig& found, std::vector<std::string>& remarks);

}  // namespace kafkasim::sim
