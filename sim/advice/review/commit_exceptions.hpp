// Finds the groups whose commitSync() throws in a run, and whose design does not say what happens then.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <vector>

#include "sim/advice/review/design.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

class CommitExceptions final : public EventObserver {
 public:
  explicit CommitExceptions(const Design& design);

  /// It is null if no group of the design needs it.
  EventObserver* observer() { return open_keys_.empty() ? nullptr : this; }
  /// Such as "consumers.billing.on.commit.error".
  std::vector<KeyPath> keys() const { return {std::from_range, thrown_}; }

  bool watches(std::size_t /*note_kind*/) const override { return false; }
  void executing(const World& /*world*/, std::uint64_t /*number*/, const Event& /*event*/) override {}
  void noted(const World& /*world*/, HostIndex /*who*/, const Note& /*note*/) override {}
  void call_returned(const World& world, HostIndex who, const CallReturned& returned) override;

 private:
  std::map<std::string, KeyPath> open_keys_;  // by member
  std::set<KeyPath> thrown_;
};

}  // namespace kafkasim::sim
