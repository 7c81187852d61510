// The options of `kafkasim serve` and `kafkasim test` for SASL and TLS.
#pragma once

#include <string>

namespace kafkasim::sim::wire {

/// Each is empty if it is not given.
struct SecurityOptions {
  std::string protocol{};                                   // for the applications without their own
  std::string users{}, certificate{}, key{}, truststore{};  // files
};

}  // namespace kafkasim::sim::wire
