// When an application hands over its next record, and with which key: rate shapes and key models of the language.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/base/fields.hpp"
#include "core/base/time.hpp"
#include "sim/run/kernel/distribution.hpp"
#include "sim/run/kernel/random.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

/// Open-loop hand-over instants. A value. Closed loops (max, await) have none: the driver decides.
class Traffic {
 public:
  Traffic() = default;
  /// `burst` records at each tick, ticks so that the mean rate is that of `rate`. `stream` feeds the random shapes.
  /// `phase` delays the ticks after the first advance(), so it does not change how a producer starts.
  Traffic(const RateSpec& rate, std::int64_t burst, Instant start, Stream stream, Duration phase = {});

  /// Instant of the next tick; kNever when the shape has ended or has none.
  Instant next_at() const { return next_at_; }
  std::int64_t burst() const { return burst_; }
  /// Time between ticks while the shape is even (rounded down to a nanosecond); 0 when it is not.
  Duration spacing() const { return spacing_; }
  /// Instant of the tick that is `ticks` after the next one; only for even shapes.
  Instant tick_at(std::int64_t ticks) const;
  /// Even shapes: how many ticks are due up to and including `now`.
  std::int64_t ticks_due(Instant now) const;
  /// `ticks` ticks were used (1 unless even).
  void advance(std::int64_t ticks);
  /// Whether its mean rate is the same at all times.
  bool is_steady() const { return rate_.kind != RateSpec::Kind::on_off && rate_.kind != RateSpec::Kind::steps; }
  /// Moves all later ticks.
  void postpone(Duration gap) {
    origin_ += gap;
    next_at_ = later(next_at_, gap);
  }

  friend bool operator==(const Traffic&, const Traffic&) = default;
  FIELDS(rate_, burst_, origin_, next_at_, ticks_, step_, stream_)
  NOT_STATE(gap_, spacing_, phase_)  // of the rate and the seed

 private:
  void plan();
  Instant even_tick(std::int64_t tick) const;
  Instant on_off_tick(std::int64_t tick) const;
  bool ramp_tick();

  RateSpec rate_;
  std::int64_t burst_ = 1;
  Instant origin_{};  // of tick 0 (of the current step)
  Instant next_at_ = kNever;
  std::int64_t ticks_ = 0;  // used since origin_
  std::size_t step_ = 0;    // of `steps`
  Stream stream_;
  Distribution gap_;    // poisson
  Duration spacing_{}, phase_{};  // even
};

/// The delay of the sends of an even rate, so that a fault at a round time meets another step of a request with
/// each random seed. It is less than the time between two sends. Without a `written` phase, it is 0 for seed 1 and for
/// fewer than 10 sends a second.
Duration phase_of(const RateSpec& rate, std::int64_t burst, std::optional<Duration> written, std::uint64_t seed,
                  const std::string& producer);

class KeyRotation;

/// Keys as pure functions of a record's index: records are described, not stored.
class KeyModel {
 public:
  KeyModel() = default;
  KeyModel(const KeySpec& spec, std::uint64_t seed);
  KeyModel(const ProducerSpec& producer, std::uint64_t seed);

  bool keyed() const { return spec_.kind != KeySpec::Kind::none; }
  /// Number of the key of record `index`: k<number>; 0 for a constant key.
  std::int64_t number(std::int64_t index) const;
  /// The key itself: "k17" or the constant text. keyed() must hold.
  std::string text(std::int64_t index) const;

  friend bool operator==(const KeyModel& a, const KeyModel& b) { return a.spec_ == b.spec_ && a.seed_ == b.seed_; }
  FIELDS(spec_, seed_)
  NOT_STATE(cumulative_, rotation_)  // of the scenario

 private:
  KeySpec spec_;
  std::uint64_t seed_ = 0;
  std::shared_ptr<const std::vector<std::uint64_t>> cumulative_;  // zipf: thresholds on a 64-bit draw, per key
  std::shared_ptr<const KeyRotation> rotation_;
};

/// 64 bits that depend on nothing but the seed and the index (a counter-based generator: SplitMix64's finalizer).
std::uint64_t index_word(std::uint64_t seed, std::int64_t index);

/// The quantile table or constant for a distribution as written.
Distribution distribution_of(const DistributionSpec& spec);

/// Approximates the mean without random numbers, from values at evenly spaced quantiles.
std::int64_t mean_of_distribution(const Distribution& distribution, std::uint64_t quantiles = 256);

}  // namespace kafkasim::sim
