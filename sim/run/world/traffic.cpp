#include "sim/run/world/traffic.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "core/base/invariant.hpp"
#include "sim/run/kernel/quantile_table.hpp"
#include "sim/run/kernel/wide.hpp"
#include "sim/run/world/keys/key_rotation.hpp"

namespace kafkasim::sim {
namespace {

__extension__ using Int128 = __int128;

constexpr std::int64_t kSecond = 1'000'000'000;
// Ramps are given in records per 1000 s.
constexpr std::int64_t kRateSpan = 1000 * kSecond;

// Rounded down; mostly both fit into 64 bits.
std::int64_t quotient(Wide dividend, Wide divisor) {
  if (((dividend | divisor) >> 64) == 0)
    return static_cast<std::int64_t>(static_cast<std::uint64_t>(dividend) / static_cast<std::uint64_t>(divisor));
  return static_cast<std::int64_t>(dividend / divisor);
}

// How long `records` take at that rate, rounded down to a nanosecond.
std::int64_t time_for_records(const Ratio& per_second, std::int64_t records) {
  INVARIANT(records >= 0, "time goes on");
  INVARIANT(per_second.numerator > 0, "the reader refuses a rate of 0");
  const Wide span = static_cast<Wide>(records) * kSecond * static_cast<Wide>(per_second.denominator);
  return quotient(span, static_cast<Wide>(per_second.numerator));
}

}  // namespace

Traffic::Traffic(const RateSpec& rate, std::int64_t burst, Instant start, Stream stream, Duration phase)
    : rate_{rate}, burst_{burst}, origin_{start}, stream_{stream}, phase_{phase} {
  INVARIANT(burst_ > 0, "a tick hands over something");
  if (rate_.kind == RateSpec::Kind::poisson) {
    INVARIANT(rate_.per_second.numerator > 0, "the reader refuses a rate of 0");
    gap_ = Distribution::exponential(time_for_records(rate_.per_second, burst_));
  }
  if (rate_.kind == RateSpec::Kind::even) spacing_ = Duration{time_for_records(rate_.per_second, burst_)};
  plan();
  // The first tick of an even shape is at its start; a Poisson stream begins with a gap.
}

Duration phase_of(const RateSpec& rate, std::int64_t burst, std::optional<Duration> written, std::uint64_t seed,
                  const std::string& producer) {
  if (rate.kind != RateSpec::Kind::even) return {};
  const Duration spacing{time_for_records(rate.per_second, burst)};
  if (written) return *written % std::max(spacing, Duration{1});
  if (seed == 1 || spacing > 100ms) return {};
  // Multiples of the golden ratio, modulo 1: any range of consecutive seeds covers the interval evenly. The
  // name keeps the producers of a scenario apart.
  const std::uint64_t fraction = seed * 0x9E3779B97F4A7C15U + hash_name(3, producer);
  return Duration{static_cast<std::int64_t>((Wide{fraction} * static_cast<Wide>(nanoseconds(spacing))) >> 64)};
}

Instant Traffic::even_tick(std::int64_t tick) const {
  return origin_ + Duration{time_for_records(rate_.per_second, tick * burst_)};
}

// Ticks happen only in the "on" part of each period.
Instant Traffic::on_off_tick(std::int64_t tick) const {
  const std::int64_t active = time_for_records(rate_.per_second, tick * burst_);
  const std::int64_t on = nanoseconds(rate_.on);
  return origin_ + Duration{active / on * (on + nanoseconds(rate_.off)) + active % on};
}

// Steps: inside a step of length L from rate a to rate b, n(t) = a t + (b - a) t^2 / (2 L) records have been handed
// over; the tick is at the first t with n(t) >= n. Integers only: bisection over nanoseconds.
bool Traffic::ramp_tick() {
  while (step_ < rate_.steps.size()) {
    const RateStep& step = rate_.steps[step_];
    const bool endless = step.length == Duration{};
    const bool silent = step.from_milli == 0 && step.to_milli == 0;
    const std::int64_t length = endless ? std::numeric_limits<std::int64_t>::max() / 4 : nanoseconds(step.length);
    const auto reached = [&](std::int64_t t) {
      // 2 L n(t) * kRateSpan, exact; an endless step is flat.
      if (endless || step.from_milli == step.to_milli)
        return Int128{step.from_milli} * t >= Int128{ticks_} * burst_ * kRateSpan;
      const Int128 twice = Int128{2} * length * step.from_milli * t + Int128{step.to_milli - step.from_milli} * t * t;
      return twice >= Int128{2} * length * ticks_ * burst_ * kRateSpan;
    };
    if (!silent && reached(length - 1)) {
      std::int64_t low = -1, high = length - 1;
      // The last tick and the rate at that time give a close guess, which only shortens the search.
      if (const std::int64_t last = ticks_ > 0 ? nanoseconds(next_at_ - origin_) : -1; last >= 0 && last < high) {
        const Int128 rate = step.from_milli + (endless ? 0 : Int128{step.to_milli - step.from_milli} * last / length);
        const auto guess = static_cast<std::int64_t>(
            std::min<Int128>(last + Int128{burst_} * kRateSpan / std::max<Int128>(rate, 1), high));
        for (std::int64_t margin = 4; margin < high - low; margin *= 16) {
          for (const std::int64_t probe : {guess - margin, guess + margin})
            if (low < probe && probe < high) (reached(probe) ? high : low) = probe;
          if (high - low <= 2 * margin) break;
        }
      }
      while (high - low > 1) {
        const std::int64_t middle = low + (high - low) / 2;
        (reached(middle) ? high : low) = middle;
      }
      next_at_ = origin_ + Duration{high};
      return true;
    }
    origin_ += step.length;
    ticks_ = 0;
    ++step_;
  }
  return false;
}

void Traffic::plan() {
  switch (rate_.kind) {
    case RateSpec::Kind::even:
      next_at_ = even_tick(ticks_);
      return;
    case RateSpec::Kind::on_off:
      next_at_ = on_off_tick(ticks_);
      return;
    case RateSpec::Kind::poisson: {
      const Instant last = ticks_ == 0 ? origin_ : next_at_;
      next_at_ = last + gap_.draw_duration(stream_.word());
      return;
    }
    case RateSpec::Kind::steps:
      if (!ramp_tick()) next_at_ = kNever;
      return;
    case RateSpec::Kind::none:
    case RateSpec::Kind::max:
    case RateSpec::Kind::await:
      next_at_ = kNever;
      return;
  }
}

Instant Traffic::tick_at(std::int64_t ticks) const {
  INVARIANT(rate_.kind == RateSpec::Kind::even, "only an even shape can be looked into");
  return even_tick(ticks_ + ticks);
}

std::int64_t Traffic::ticks_due(Instant now) const {
  INVARIANT(rate_.kind == RateSpec::Kind::even, "only an even shape can be looked into");
  if (now < next_at_) return 0;
  // With rate N / D: the largest tick with floor(tick * b * 1e9 * D / N) <= d is floor(((d + 1) * N - 1) / (b * 1e9 *
  // D)).
  const auto elapsed = static_cast<Wide>(nanoseconds(now - origin_));
  const Wide span = static_cast<Wide>(burst_) * kSecond * static_cast<Wide>(rate_.per_second.denominator);
  const std::int64_t last = quotient((elapsed + 1) * static_cast<Wide>(rate_.per_second.numerator) - 1, span);
  return last - ticks_ + 1;
}

void Traffic::advance(std::int64_t ticks) {
  INVARIANT(ticks > 0, "time goes on");
  if (ticks_ == 0) origin_ += phase_;
  ticks_ += ticks;
  plan();
}

std::uint64_t index_word(std::uint64_t seed, std::int64_t index) {
  std::uint64_t z = seed + 0x9e3779b97f4a7c15ULL * (static_cast<std::uint64_t>(index) + 1);
  z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ULL;
  z = (z ^ (z >> 27)) * 0x94d049bb133111ebULL;
  return z ^ (z >> 31);
}

KeyModel::KeyModel(const KeySpec& spec, std::uint64_t seed) : spec_{spec}, seed_{seed} {
  if (spec_.kind != KeySpec::Kind::zipf) return;
  // A table takes long to compute and is a pure function of its parameters, so all producers and runs share it.
  static constexpr std::int64_t kKeptKeys = 4'000'000;
  static std::mutex mutex;
  static std::map<std::array<std::int64_t, 3>, std::shared_ptr<const std::vector<std::uint64_t>>> tables;
  static std::int64_t kept_keys = 0;
  const std::array<std::int64_t, 3> of{spec_.keys, spec_.shape.numerator, spec_.shape.denominator};
  const std::lock_guard lock{mutex};
  if (!tables.contains(of)) {
    if (kept_keys > kKeptKeys) {
      tables.clear();
      kept_keys = 0;
    }
    tables.emplace(of, std::make_shared<const std::vector<std::uint64_t>>(zipf_thresholds(of[0], of[1], of[2])));
    kept_keys += spec_.keys;
  }
  cumulative_ = tables.at(of);
}

KeyModel::KeyModel(const ProducerSpec& producer, std::uint64_t seed) : KeyModel{producer.key, seed} {
  if (producer.key_rotation) rotation_ = KeyRotation::shared(producer);
}

std::int64_t KeyModel::number(std::int64_t index) const {
  // Multiples of the golden ratio, modulo 1, cover each range evenly after a few steps.
  if (rotation_ != nullptr)
    return rotation_->key_number(seed_ + 0x9E3779B97F4A7C15U * static_cast<std::uint64_t>(index),
                                 index_word(seed_, index));
  const auto below = [](std::uint64_t word, std::int64_t bound) {
    return static_cast<std::int64_t>(multiply_high(word, static_cast<std::uint64_t>(bound)));
  };
  switch (spec_.kind) {
    case KeySpec::Kind::none:
    case KeySpec::Kind::constant:
      return 0;
    case KeySpec::Kind::sequence:
      return index % spec_.keys;
    case KeySpec::Kind::uniform:
      return below(index_word(seed_, index), spec_.keys);
    case KeySpec::Kind::zipf: {
      const auto at = std::upper_bound(cumulative_->begin(), cumulative_->end() - 1, index_word(seed_, index));
      return at - cumulative_->begin();
    }
    case KeySpec::Kind::hot: {
      // Key 0 has the share; the others are equally likely.
      const auto share = static_cast<std::uint64_t>(
          (static_cast<Wide>(spec_.shape.numerator) << 64) / static_cast<Wide>(spec_.shape.denominator) - 1);
      if ((spec_.shape.numerator > 0 && index_word(seed_, index) <= share) || spec_.keys == 1) return 0;
      return 1 + below(index_word(~seed_, index), spec_.keys - 1);
    }
  }
  return 0;
}

std::string KeyModel::text(std::int64_t index) const {
  INVARIANT(keyed(), "only keyed records have a key");
  if (spec_.kind == KeySpec::Kind::constant) return spec_.constant;
  std::array<char, 21> text{'k'};
  return {text.data(), std::to_chars(text.data() + 1, text.data() + text.size(), number(index)).ptr};
}

Distribution distribution_of(const DistributionSpec& spec) {
  switch (spec.kind) {
    case DistributionSpec::Kind::constant:
      return Distribution::constant(spec.first);
    case DistributionSpec::Kind::uniform:
      return Distribution::uniform(spec.first, spec.second);
    case DistributionSpec::Kind::exponential:
      return Distribution::exponential(spec.first);
    case DistributionSpec::Kind::lognormal:
      return Distribution::lognormal(spec.first, spec.shape, spec.second);
    case DistributionSpec::Kind::pareto:
      return Distribution::pareto(spec.first, spec.shape);
    case DistributionSpec::Kind::empirical:
      return Distribution::empirical(spec.samples);
  }
  return {};
}

std::int64_t mean_of_distribution(const Distribution& distribution, std::uint64_t quantiles) {
  const std::uint64_t step = UINT64_MAX / quantiles;
  Int128 sum = 0;
  for (std::uint64_t i = 0; i < quantiles; ++i) sum += distribution.draw(i * step + step / 2);
  return static_cast<std::int64_t>(sum / static_cast<Int128>(quantiles));
}

}  // namespace kafkasim::sim
