// Scenario files for the commands: all mistakes of all files at once.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "sim/scenario/reader/reader.hpp"

namespace kafkasim::sim {

using ScenarioPtr = std::shared_ptr<const Scenario>;

struct LoadedFiles {
  std::vector<std::vector<ScenarioPtr>> scenarios;  // a list per file; none when there is an error
  std::vector<std::string> texts;                   // of the files, as they were read
  std::vector<Diagnostic> findings;                 // those in conditions included, fit to be shown
};
/// Never throws for bad input, and prints nothing.
LoadedFiles load_files(const std::vector<std::string>& files, const LoadOptions& options);

/// The message of the first error in a scenario's text, or "".
std::string first_error(const std::string& file, const std::string& text, const std::vector<Change>& changes);

/// Escapes the characters that a terminal would obey.
void make_printable(std::vector<Diagnostic>& findings);

/// Makes each variant sample the metrics over time, or those of its key `plots` if there are none. Throws OutputError
/// for an invalid one.
void add_curves(std::vector<ScenarioPtr>& variants, const std::vector<std::string>& metrics);

/// Removes the variants that are not wanted; an empty list wants all. Throws OutputError for an unknown name.
void keep_variants(std::vector<ScenarioPtr>& variants, const std::vector<std::string>& wanted);

/// Applies `--focus`.
void set_focus(std::vector<ScenarioPtr>& variants);

}  // namespace kafkasim::sim
