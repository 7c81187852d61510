#include "sim/advice/fixes/conflicting_keys.hpp"

#include "sim/common/util/strings.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// A reaction to a failing record is a value of `on.failure.then`, such as "skip". Returns the keys of `on.failure` that
// belong to the current reaction and do not fit the new reaction.
std::vector<std::string> keys_of_former_reaction(const FailureSpec& failure, const std::string& new_reaction) {
  std::vector<std::string> keys;
  if (!failure.retry_topics.empty()) keys.emplace_back("retry_topics");
  if (!failure.dead_letter.empty()) keys.emplace_back("dead_letter");
  if (failure.retries > 0 && new_reaction == "retry") keys.emplace_back("retries");
  return keys;
}

}  // namespace

std::optional<Change> ConflictingKeys::removal() const {
  if (keys.empty()) return std::nullopt;
  if (keys.size() == 1) return Change::removal({map.owner(), map.key() + "." + keys.front()});
  // The value null removes a key, as in "{ retry_topics: null, dead_letter: null }".
  return Change{map, "{ " + joined(keys, ": null, ") + ": null }"};
}

ConflictingKeys conflicting_keys(const Change& change, const Scenario& scenario) {
  const KeyPath& path = change.path();
  for (const GroupSpec& group : scenario.consumers) {
    if (path.owner() != KeyOwner::group(group.name)) continue;
    if (path.key() == "config.group.protocol" && change.yaml() == "consumer")
      return {.map = {path.owner(), "config"},
              .keys = {"session.timeout.ms", "heartbeat.interval.ms", "partition.assignment.strategy"}};
    if (path.key() == "on.failure.then")
      return {.map = {path.owner(), "on.failure"},
              .keys = keys_of_former_reaction(group.prototype.failure, change.yaml())};
  }
  return {};
}

}  // namespace kafkasim::sim
