// The names of all error codes, for suggestions when a name is misspelled.
#pragma once

#include <string>
#include <vector>

namespace kafkasim {

std::vector<std::string> error_code_names();

}  // namespace kafkasim
