// Finds the commands that a shell script runs. It executes nothing.
#pragma once

#include <map>
#include <set>

#include "sim/import/compose/text.hpp"

namespace kafkasim::sim::compose {

/// A command with its variables replaced.
struct ShellCall {
  Words words;
  bool conditional = false;  // it is in a branch of `if` or `case`
};

/// The text that a script writes to a file with `echo` or `cat`.
struct WrittenFile {
  std::string text;
  bool replaces = false;
};

struct ShellTrace {
  std::vector<ShellCall> calls;
  Variables exported;                        // the environment after the last command
  std::map<std::string, WrittenFile> files;  // by the name without the folder
  std::set<std::string> unread_scripts;      // the paths of scripts whose text is not available
  std::set<std::string> read_scripts;        // their paths on this machine
  std::string text;                          // of all scripts that were followed
  bool truncated = false;                    // the script exceeds a limit
};

/// Follows the entrypoint and the command of a container, with variables, `for` loops, functions, nested shells and
/// mounted scripts. It follows every branch of a condition, and the body of a `while` loop once.
ShellTrace trace_container(const Container& container);

/// Returns the mount that provides a path of the container, narrowed to that file. A relative path matches in any
/// folder. `text` is empty if the file is unreadable.
std::optional<ContainerMount> find_mounted(const Container& container, std::string path);

}  // namespace kafkasim::sim::compose
