// The exception for files that cannot be written or read.
#pragma once

#include <stdexcept>

namespace kafkasim::sim {

/// Output that could not be written or read (disk full, no permission, ...): for the user, with the path and the
/// reason.
class OutputError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

}  // namespace kafkasim::sim
