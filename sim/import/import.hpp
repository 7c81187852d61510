// The steps of `kafkasim import`: read the files, select a cluster, interpret its nodes and write the scenario.
#pragma once

#include <string>
#include <vector>

#include "sim/import/imported_config.hpp"

namespace kafkasim::sim {

/// What messages call the file "-".
inline constexpr const char* kStandardInput = "standard input";

/// Reads files in any supported format. Throws OutputError if a file is unreadable or its format is not recognized.
ImportedConfig import_files(const std::vector<std::string>& paths, const ImportOptions& options);

/// Returns the YAML text of a scenario. It adds an example topic, producer or consumer if the files define none.
std::string write_scenario(ImportedConfig& imported, const std::string& name);

/// Shortens the topics of a scenario that has too many values for a file. Throws OutputError if that is not enough.
void fit_into_file(Node& scenario, ImportedConfig& imported);

/// Removes and lists the keys of a scenario that `kafkasim check` refuses. Throws OutputError if that does not help.
std::string repaired_scenario(std::string text, ImportedConfig& imported);

}  // namespace kafkasim::sim
