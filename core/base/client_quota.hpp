// The types of client quotas, and the entities that they apply to (KIP-13, KIP-55, KIP-124).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <tuple>

#include "core/base/fields.hpp"

namespace kafkasim {

/// The byte rates count bytes. The request quota counts nanoseconds of network and I/O threads.
enum class QuotaType : std::uint8_t { produce, fetch, request };
inline constexpr std::size_t kQuotaTypes = 3;
inline constexpr std::string_view kQuotaNames[kQuotaTypes] = {"producer_byte_rate", "consumer_byte_rate",
                                                              "request_percentage"};
/// The nanoseconds per second that a request_percentage of 1 allows.
inline constexpr std::int64_t kThreadTimePerPercent = 10'000'000;

/// The name of the default user or the default client id. No name in a scenario has these brackets.
inline constexpr std::string_view kDefaultEntity = "<default>";

/// A user, a client id, or both. An empty name is not part of the entity.
struct QuotaEntity {
  std::string user;
  std::string client_id;
  friend bool operator==(const QuotaEntity&, const QuotaEntity&) = default;
  friend bool operator<(const QuotaEntity& a, const QuotaEntity& b) {
    return std::tie(a.user, a.client_id) < std::tie(b.user, b.client_id);
  }
  FIELDS(user, client_id)
};

}  // namespace kafkasim
