// The exception for files that cannot be written or read.
#pragma once

#include <stdexcept>

namespace kafkasim::sim {

/// A file could not be written or read, for example because the disk is full. The message is for the user and has the
/// path and the reason.
class OutputError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

}  // namespace kafkasim::sim
