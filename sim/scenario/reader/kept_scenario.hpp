// A scenario as a result keeps it: it can be run again from there, and holds nobody's passwords.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kafkasim::sim {

struct KeptFile {
  std::string name;     // relative; data stand beside their scenario or below
  std::string text;     // of the scenario
  std::string copy_of;  // path of a file with data; "" = none
};

/// The scenario first, then the files it reads. The text stays as it is, comments included, unless it mentions settings
/// that are not modelled (their values go, and all comments) or reads files from other folders (they get new names).
/// `sets` (PATH=VALUE) become what --set must say with the kept scenario.
std::vector<KeptFile> kept_files(const std::string& path, std::string_view text, std::vector<std::string>& sets);

}  // namespace kafkasim::sim
