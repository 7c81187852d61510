// Names and defines the settings of an exercise, from their paths in the scenario.
#pragma once

#include <string>

#include "sim/scenario/yaml/tree.hpp"

namespace kafkasim::sim {

struct SettingOwner {
  std::string section, name;  // "producers" and "checkout", or "cluster" twice
  std::string key;            // the rest of the path, without "config"
};
/// The tree of the scenario shows where a name with dots ends.
SettingOwner setting_owner(const Node& root, const std::string& path);

struct SettingNote {
  std::string definition;
  std::string step;  // of the course; it may be empty
};
/// A setting that the shipped exercises do not use has the text of the scenario reference.
SettingNote setting_note(const SettingOwner& owner, const std::string& path);

}  // namespace kafkasim::sim
