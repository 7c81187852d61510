#include "sim/advice/fixes/conflicting_keys.hpp"

#include "sim/common/util/strings.hpp"
#include "sim/scenario/model/scenario.hpp"

namespace kafkasim::sim {

std::string ConflictingKeys::removal() const {
  if (keys.empty()) return "";
  if (keys.size() == 1) return owner + "." + keys.front() + "=null";
  const std::string name{section};
  std::vector<std::string> inside;
  std::string outside;
  for (const std::string& key : keys)
    if (key.starts_with(name + "."))
      inside.push_back(key.substr(name.size() + 1) + ": null");
    else
      outside = key + ": null";
  if (outside.empty()) return owner + "." + name + "={ " + joined(inside, ", ") + " }";
  return owner + "={ " + name + ": { " + joined(inside, ", ") + " }, " + outside + " }";
}

ConflictingKeys conflicting_keys(const std::string& set, const Scenario& scenario) {
  for (const GroupSpec& group : scenario.consumers) {
    const std::string owner = "consumers." + group.name;
    if (set == owner + ".config.group.protocol=consumer")
      return {owner,
              "config",
              {"config.session.timeout.ms", "config.heartbeat.interval.ms", "config.partition.assignment.strategy"}};
    if (!set.starts_with(owner + ".on.failure.then=")) continue;
    const FailureSpec& failure = group.prototype.failure;
    ConflictingKeys conflicts{owner, "on.failure", {}};
    if (!failure.retry_topics.empty()) conflicts.keys = {"on.failure.retry_topics"};
    if (!failure.dead_letter.empty()) conflicts.keys.emplace_back("on.failure.dead_letter");
    if (failure.retries > 0 && set.ends_with("=retry")) conflicts.keys.emplace_back("on.failure.retries");
    return conflicts;
  }
  return {};
}

}  // namespace kafkasim::sim
