// The commands with which `kafkasim import` ends. Each one injects a fault into the imported cluster.
#pragma once

#include <ostream>
#include <string>

#include "sim/commands/cli/import/import_trial.hpp"

namespace kafkasim::sim {

/// `text` is a valid scenario, and `out` the stream that it was written to. If that is a file, the commands name it.
/// A fault is suggested only if it affects a client that works without it.
std::string import_experiments(const std::string& text, const ImportTrial& trial, const std::ostream& out);

}  // namespace kafkasim::sim
