// Reads the calls of Helm in a shell script. It executes nothing.
#pragma once

#include <string>
#include <vector>

#include "sim/import/readers.hpp"

namespace kafkasim::sim::kubernetes {

/// A call of `helm install`, `helm upgrade` or `helm template` for a chart named kafka.
struct HelmCommand {
  std::string path;                       // of the script
  bool names_bitnami = false;             // in the name of the chart or in --repo
  int chart = 0;                          // the major version in --version, or 0
  std::vector<std::string> values_files;  // of --values, relative to the working directory
  Node sets;                              // the values of --set and its relatives, which override the files
  std::vector<std::string> unread;        // the options whose values are not read
};

/// Throws OutputError if a value of --set has a form that Helm rejects.
std::vector<HelmCommand> helm_commands(const InputFile& file);

}  // namespace kafkasim::sim::kubernetes
