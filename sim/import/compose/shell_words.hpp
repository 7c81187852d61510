// Expands the words of a shell command.
#pragma once

#include <map>

#include "sim/import/compose/text.hpp"

namespace kafkasim::sim::compose {

struct ShellScope {
  Variables variables;                  // with the positional parameters "1", "2" and so on
  std::map<std::string, Words> arrays;  // with "@" for the positional parameters
  Words substitutions;                  // the scripts in $(...) that the expansion found
};

/// Replaces variables and removes quotes. If `splits` is true, unquoted values are split at white space.
Words expand_word(std::string_view word, ShellScope& scope, bool splits);

}  // namespace kafkasim::sim::compose
