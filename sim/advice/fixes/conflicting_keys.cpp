#include "sim/advice/fixes/conflicting_keys.hpp"

#include "sim/common/util/strings.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {
namespace {

// The keys of `on.failure` that belong to the present reaction to a failing record, and not to the new one.
std::vector<std::string> keys_of_former_reaction(const FailureSpec& failure, const std::string& reaction) {
  std::vector<std::string> keys;
  if (!failure.retry_topics.empty()) keys.emplace_back("retry_topics");
  if (!failure.dead_letter.empty()) keys.emplace_back("dead_letter");
  if (failure.retries > 0 && reaction == "retry") keys.emplace_back("retries");
  return keys;
}

}  // namespace

std::optional<Change> ConflictingKeys::removal() const {
  if (keys.empty()) return std::nullopt;
  if (keys.size() == 1) return Change::removal({map.owner(), map.key() + "." + keys.front()});
  return Change{map, "{ " + joined(keys, ": null, ") + ": null }"};
}

ConflictingKeys conflicting_keys(const Change& change, const Scenario& scenario) {
  const KeyPath& path = change.path();
  for (const GroupSpec& group : scenario.consumers) {
    if (path.owner() != KeyOwner::group(group.name)) continue;
    if (path.key() == "config.group.protocol" && change.yaml() == "consumer")
      return {{path.owner(), "config"},
              {"session.timeout.ms", "heartbeat.interval.ms", "partition.assignment.strategy"}};
    if (path.key() == "on.failure.then")
      return {{path.owner(), "on.failure"}, keys_of_former_reaction(group.prototype.failure, change.yaml())};
  }
  return {};
}

}  // namespace kafkasim::sim
