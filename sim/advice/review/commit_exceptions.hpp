// Finds the groups whose commitSync() throws in a run, and whose design does not say what happens then.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <ranges>
#include <set>
#include <string>
#include <vector>

#include "sim/advice/review/design/design.hpp"
#include "sim/run/world/observer.hpp"

namespace kafkasim::sim {

class CommitExceptions final : public EventObserver {
 public:
  explicit CommitExceptions(const Design& design);

  /// The observer to pass to the run: this object, or null if the design has no member to watch.
  EventObserver* observer() { return unset_key_of_member_.empty() ? nullptr : this; }
  /// The keys that the design does not set, of the groups in which commitSync() has thrown. An example is
  /// "consumers.billing.on.commit.error".
  std::vector<KeyPath> keys() const { return {std::from_range, keys_with_exception_}; }

  bool watches(std::size_t /*note_kind*/) const override { return false; }
  void executing(const World& /*world*/, std::uint64_t /*number*/, const Event& /*event*/) override {}
  void noted(const World& /*world*/, HostIndex /*who*/, const Note& /*note*/) override {}
  void call_returned(const World& world, HostIndex who, const CallReturned& returned) override;

 private:
  /// For each member that calls commitSync(), such as "billing/2", its key `on.commit.error` if the design omits it.
  std::map<std::string, KeyPath> unset_key_of_member_;
  std::set<KeyPath> keys_with_exception_;
};

}  // namespace kafkasim::sim
