// Imports pasted text. It shows a running system, so its values replace those of configuration files.
#pragma once

#include "sim/import/pasted/pasted_text.hpp"

namespace kafkasim::sim::pasted {

/// Adds the text to what the readers of files have found.
void import_text(const Text& found, ImportedConfig& imported);
/// The part of import_text() that adds the producers and the groups.
void import_clients(const Text& found, ImportedConfig& imported);

/// A log lists every setting. This returns those that can affect a simulation and differ from the release's defaults.
Settings changed_settings(Section section, const Settings& listed, Release release);
/// Checks the settings, and puts the valid ones into `config`.
void replace_settings(Section section, const Settings& settings, ImportedSettings& config, ImportedConfig& imported);

}  // namespace kafkasim::sim::pasted
