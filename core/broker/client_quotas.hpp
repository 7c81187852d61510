// Client quotas: the entries that an operator has set, and the rates that one broker measures (R6.4).
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/base/client_quota.hpp"
#include "core/base/fields.hpp"
#include "core/protocol/config.hpp"

namespace kafkasim::core {

/// The limit that applies to a client. All clients with the same `shared_by` count towards one rate.
struct AppliedQuota {
  QuotaEntity shared_by;
  QuotaEntity entry;
  std::int64_t limit = kUnlimited;  // per second
};

/// The quotas of one type.
class QuotaTable {
 public:
  /// kUnlimited removes the entry.
  void set(const QuotaEntity& entity, std::int64_t limit);
  /// The most specific entry wins. It returns nothing if the table is empty, because brokers then measure no rates.
  std::optional<AppliedQuota> find(const QuotaEntity& client) const;

  const std::map<QuotaEntity, std::int64_t>& limits() const { return limits_; }

  friend bool operator==(const QuotaTable&, const QuotaTable&) = default;
  FIELDS(limits_)

 private:
  std::map<QuotaEntity, std::int64_t> limits_;
};

/// A rate over the last quota.window.num samples. The measured time is padded to all samples but one.
class QuotaRate {
 public:
  /// A negative amount takes an earlier one back.
  void record(std::int64_t amount, Instant now, const BrokerConfig& config);
  /// The time after which the rate would be back at `limit` per second, in whole milliseconds. Call record() first.
  Duration throttle_time(std::int64_t limit, Instant now, const BrokerConfig& config);

  friend bool operator==(const QuotaRate&, const QuotaRate&) = default;
  FIELDS(samples_, current_)

 private:
  struct Sample {
    Instant start{}, last_event{};
    std::int64_t amount = 0;
    friend bool operator==(const Sample&, const Sample&) = default;
    FIELDS(start, last_event, amount)
  };
  std::vector<Sample> samples_;
  std::size_t current_ = 0;
};

/// The most bytes that one fetch of a client with this limit may return.
std::int32_t largest_fetch(std::int64_t limit, const BrokerConfig& config);

}  // namespace kafkasim::core
