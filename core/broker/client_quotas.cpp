#include "core/broker/client_quotas.hpp"

#include <algorithm>
#include <limits>

#include "core/base/invariant.hpp"

namespace kafkasim::core {
namespace {

// These bounds keep the arithmetic in range. No run is long enough to tell them from larger values.
constexpr std::int64_t kMaxQuotaSamples = 100'000;
constexpr std::int64_t kMaxInt32 = std::numeric_limits<std::int32_t>::max();

std::int64_t quota_samples(const BrokerConfig& config) {
  return std::min<std::int64_t>(config.quota_window_num, kMaxQuotaSamples);
}
std::int64_t quota_sample_ms(const BrokerConfig& config) {
  return std::min<Duration>(config.quota_window_size, 24h) / 1ms;
}

}  // namespace

void QuotaTable::set(const QuotaEntity& entity, std::int64_t limit) {
  INVARIANT(limit > 0, "a quota is positive");
  if (limit == kUnlimited)
    limits_.erase(entity);
  else
    limits_[entity] = limit;
}

std::optional<AppliedQuota> QuotaTable::find(const QuotaEntity& client) const {
  if (limits_.empty()) return std::nullopt;
  const std::string any{kDefaultEntity};
  for (const std::string& user : {client.user, any, std::string{}})
    for (const std::string& id : {client.client_id, any, std::string{}})
      if (const auto found = limits_.find({user, id}); found != limits_.end())
        return AppliedQuota{
            {user.empty() ? user : client.user, id.empty() ? id : client.client_id}, found->first, found->second};
  return AppliedQuota{{"", client.client_id}, {}, kUnlimited};
}

void QuotaRate::record(std::int64_t amount, Instant now, const BrokerConfig& config) {
  if (samples_.empty()) samples_.push_back({now, now, 0});
  if ((now - samples_[current_].start) / 1ms >= quota_sample_ms(config)) {
    current_ = (current_ + 1) % static_cast<std::size_t>(quota_samples(config) + 1);
    if (current_ == samples_.size()) samples_.emplace_back();
    samples_[current_] = {now, now, 0};
  }
  samples_[current_].amount += amount;
  samples_[current_].last_event = now;
}

// (rate - limit) / limit * window is the same as amount / limit - window.
Duration QuotaRate::throttle_time(std::int64_t limit, Instant now, const BrokerConfig& config) {
  const std::int64_t sample_ms = quota_sample_ms(config);
  std::int64_t amount = 0;
  Instant oldest = now;
  for (Sample& sample : samples_) {
    if ((now - sample.last_event) / 1ms >= quota_samples(config) * sample_ms) sample = {now, now, 0};
    amount += sample.amount;
    oldest = std::min(oldest, sample.start);
  }
  if (limit == kUnlimited) return {};
  std::int64_t window_ms = (now - oldest) / 1ms;
  window_ms += std::max<std::int64_t>(0, quota_samples(config) - 1 - window_ms / sample_ms) * sample_ms;
  const std::int64_t allowed_ms = (amount * 1000 + limit / 2) / limit;
  return std::clamp<std::int64_t>(allowed_ms - std::max<std::int64_t>(window_ms, 1), 0, kMaxInt32) * 1ms;
}

std::int32_t largest_fetch(std::int64_t limit, const BrokerConfig& config) {
  const std::int64_t seconds = std::min((quota_samples(config) - 1) * quota_sample_ms(config) / 1000, kMaxInt32);
  return static_cast<std::int32_t>(std::min(std::min(limit, kMaxInt32) * seconds, kMaxInt32));
}

}  // namespace kafkasim::core
