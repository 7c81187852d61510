// The copy of a scenario that is saved with a result. The copy can be run again, and it contains no passwords.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/change/overrides.hpp"

namespace kafkasim::sim {

struct SavedFile {
  std::string name;     // relative to the folder of the saved scenario
  std::string text;     // the content, if this is the scenario itself
  std::string copy_of;  // the source path, if this is a sample file; otherwise empty
};

/// Returns the scenario, followed by the sample files that it reads. The text is unchanged unless it mentions
/// unmodelled settings, or reads properties files or files in other folders. In those cases it is rewritten without
/// comments and unmodelled values, with the properties inlined and the new file names. `overrides` are rewritten
/// to fit the saved scenario.
std::vector<SavedFile> files_to_save(const std::string& path, std::string_view text, Overrides& overrides);

}  // namespace kafkasim::sim
