#include "sim/advice/fixes/value_comparison.hpp"

#include <algorithm>
#include <string>

#include "sim/common/text/number_format.hpp"
#include "sim/scenario/change/key_values.hpp"

namespace kafkasim::sim {
namespace {

// The factor by which the change raises a capacity or a timeout, rounded up. It is 0 for any other change. It is also 0
// for the new value -1, which removes the limit and so does not merely postpone the symptom.
std::int64_t growth_of(const Change& change, const Scenario& scenario) {
  constexpr std::string_view kLimits[] = {
      "timeout.ms",         "max.block.ms",  "max.poll.interval.ms",   "retention.ms",        "retention.bytes",
      "retention.minutes",  "expiration.ms", "lag.time.max.ms",        "compaction.lag.ms",   "lock.duration.ms",
      "propagation.max.ms", "buffer.memory", "buffering.max.messages", "buffering.max.kbytes"};
  constexpr std::int64_t kMostGrowth = 100'000;
  // A disk capacity and a visibility timeout have units, so direction_of() cannot compare their values. The table of
  // fixes multiplies both by ten.
  constexpr std::int64_t kGrowthOfValuesWithUnits = 10;
  const KeyPath& path = change.path();
  if (path.ends_with_words("disk.capacity") || path.ends_with_words("visibility.timeout"))
    return kGrowthOfValuesWithUnits;

  const auto is_limit = [&](std::string_view name) { return path.ends_with_words(name); };
  if (std::ranges::none_of(kLimits, is_limit) || direction_of(change, scenario) != Direction::higher) return 0;
  const std::int64_t before = std::stoll(current_value(path, scenario).value());
  if (before <= 0) return 0;
  const std::int64_t after = change.count().value();
  const std::int64_t rounded_up_ratio = (after - 1) / before + 1;
  return std::min(kMostGrowth, rounded_up_ratio);
}

}  // namespace

Direction direction_of(const Change& change, const Scenario& scenario) {
  const std::string current = current_value(change.path(), scenario).value_or("");
  const std::optional<std::int64_t> value = change.count();
  if (!value || change.yaml() == current) return Direction::none;
  if (current == "-1") return Direction::lower;
  if (!is_count(current)) return Direction::none;
  return *value < std::stoll(current) ? Direction::lower : Direction::higher;
}

void set_direction_and_growth(Proposal& proposal, const Scenario& scenario) {
  proposal.direction = direction_of(proposal.change, scenario);
  proposal.growth = growth_of(proposal.change, scenario);
  if (proposal.prerequisite) proposal.growth = std::max(proposal.growth, growth_of(*proposal.prerequisite, scenario));
}

}  // namespace kafkasim::sim
