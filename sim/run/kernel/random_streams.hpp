// Named random streams. Each user has its own, so an addition to a scenario does not change the values of the others.
#pragma once

#include <boost/container/stable_vector.hpp>
#include <concepts>
#include <cstdint>
#include <map>
#include <string_view>

#include "core/base/choices.hpp"
#include "core/base/fields.hpp"
#include "core/base/special_members.hpp"
#include "sim/run/kernel/chooser.hpp"

namespace kafkasim::sim {

/// The handle of a stream. A host, one direction of a connection, a disk and a timeline entry each have one. The random
/// values depend only on the seed and the stream's name. The owner looks the handle up once and stores it.
using StreamId = std::uint32_t;

/// The source of all named streams. Tests replace it to script the random choices.
class RandomStreams {
 public:
  virtual ~RandomStreams() = default;
  /// Returns the stream with that name, and creates it on first use.
  virtual StreamId stream_id(std::string_view name) = 0;
  virtual Choices& choices(StreamId id) = 0;
};

/// The implementation for real runs: every stream is derived from the scenario's seed.
class SeededStreams final : public RandomStreams {
 public:
  SPECIAL_MEMBERS(SeededStreams);

  explicit SeededStreams(std::uint64_t seed = 0);
  StreamId stream_id(std::string_view name) override;
  /// The reference stays valid when streams are added.
  SeededChooser& choices(StreamId id) override { return choosers_[id]; }

  FIELDS(seed_, ids_, choosers_)
  template <std::same_as<SeededStreams> Self>  // a template, so that only the tests that compare compile it
  friend bool operator==(const Self& a, const Self& b) {
    return a.seed_ == b.seed_ && a.ids_ == b.ids_ && a.choosers_ == b.choosers_;
  }

 private:
  std::uint64_t seed_;
  std::map<std::uint64_t, StreamId> ids_;                    // by the hash of the name
  boost::container::stable_vector<SeededChooser> choosers_;  // indexed by StreamId
};

}  // namespace kafkasim::sim
