// The requests that `kafkasim serve` accepts, with the version ranges of Kafka 4.3.
#pragma once

#include <optional>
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

inline constexpr int kProduceKey = 0, kSaslHandshakeKey = 17, kApiVersionsKey = 18, kSaslAuthenticateKey = 36;

/// By ascending key.
const std::vector<Api>& apis();
/// Null if the key is not served.
const Api* find_api(int key);
/// A request with its header, but without the length before it.
std::string request_frame(const Api& api, int version, std::int32_t correlation, std::string_view client_id,
                          const Data& request);

/// Its texts refer to the frame.
struct DecodedRequest {
  const Api& api;
  std::optional<int> version;  // none for an ApiVersions request of an unknown version, which then has no content
  std::int32_t correlation = 0;
  std::string_view client_id;
  Data content;
};
/// Reads what request_frame() writes. Throws BadInput if that is invalid, or if this version of the journal lacks it.
DecodedRequest read_request(std::string_view frame, int journal);
/// A response with its header and its length.
std::string response_frame(const Api& api, int version, std::int32_t correlation, const Data& response);

/// The bytes inside JoinGroup and SyncGroup for the protocol type `consumer`, after their version.
const Layout& subscription_layout();
const Layout& assignment_layout();

}  // namespace kafkasim::sim::wire
