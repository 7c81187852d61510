// The requests that `kafkasim serve` accepts, with the version ranges of Kafka 4.3.
#pragma once

#include <string_view>
#include <vector>

#include "sim/serve/wire/data.hpp"

namespace kafkasim::sim::wire {

struct Api {
  std::string_view name;
  int key = 0;
  int first = 0, last = 0;  // versions
  int flexible = 0;         // the first flexible version
  Layout request, response;
  int journal = 1;  // the first version of the journal whose runs have served it
};

inline constexpr int kProduceKey = 0, kApiVersionsKey = 18;

/// By ascending key.
const std::vector<Api>& apis();
/// Null if the key is not served.
const Api* find_api(int key);
/// A request with its header, but without the length before it.
std::string request_frame(const Api& api, int version, std::int32_t correlation, std::string_view client_id,
                          const Data& request);

/// The bytes inside JoinGroup and SyncGroup for the protocol type `consumer`, after their version.
const Layout& subscription_layout();
const Layout& assignment_layout();

}  // namespace kafkasim::sim::wire
