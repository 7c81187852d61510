#include "sim/advice/symptoms/timeline_entries.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/base/stable_order.hpp"
#include "sim/record/recorder/labels.hpp"
#include "sim/record/result/result.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::size_t kMostSuspects = 5;  // the nearest entries fill up those that the finding names
constexpr Duration kAftermath = 60s;      // a fault can lose a record long after its acknowledgement

std::string verb_and_targets(const Entry& entry) {
  std::string text = "'" + verb_name(entry);
  std::vector<std::string> targets;
  for (const Target& target : entry.targets) targets.push_back(target.text);
  if (const auto* request = entry.get_if<verbs::PartitionRequest>())
    for (const AssignedPartition& assigned : request->partitions)
      targets.push_back(assigned.partition < 0 ? assigned.topic
                                               : assigned.topic + "-" + std::to_string(assigned.partition));
  if (const auto* request = entry.get_if<verbs::TopicRequest>(); request != nullptr && !request->topic.name.empty())
    targets.push_back(request->topic.name);
  if (const auto* change = entry.get_if<verbs::AlterConfig>(); change != nullptr && !change->group.empty())
    targets.push_back(change->group);
  if (const auto* request = entry.get_if<verbs::GroupRequest>()) targets.push_back(request->group);
  for (const std::string& target : targets) text += (&target == targets.data() ? ": " : ", ") + target;
  return text + "'";
}

}  // namespace

std::string entry_text(const Scenario& scenario, const Entry& entry) {
  const std::string text = verb_and_targets(entry);
  const auto same_text = [&](const Entry& other) { return verb_and_targets(other) == text; };
  if (std::ranges::count_if(scenario.timeline, same_text) <= 1) return text;
  if (entry.when.kind == When::Kind::at && entry.when.at.low == entry.when.at.high)
    return say("why.entry-at", {{"entry", text}, {"at", kStart + entry.when.at.low}});
  return say("why.entry-in-line", {{"entry", text}, {"line", entry.place.line}});
}

std::string entry_name(const Scenario& scenario, const Entry& entry) {
  static constexpr std::pair<std::string_view, std::string_view> kNouns[] = {
      {"crash", "why.entry.crash"},       {"freeze", "why.entry.freeze"},       {"power_loss", "why.entry.power-loss"},
      {"shutdown", "why.entry.shutdown"}, {"restart", "why.entry.restart"},     {"isolate", "why.entry.isolation"},
      {"slow", "why.entry.slowdown"},     {"slow_disk", "why.entry.slow-disk"}, {"degrade", "why.entry.degraded-link"}};
  std::size_t uses = 0;
  for (const Entry& other : scenario.timeline) uses += &other.verb() == &entry.verb() ? 1U : 0U;
  for (const auto& [verb, id] : kNouns)
    if (uses == 1 && verb == entry.verb().name) return say(id);
  return entry_text(scenario, entry);
}

std::vector<std::size_t> suspect_entries(const Scenario& scenario, const Result& result, const Finding& finding) {
  const Instant symptom_time = finding.to;
  std::vector<std::size_t> suspects;
  for (std::size_t i = 0; i < scenario.timeline.size() && i < result.timeline.size(); ++i) {
    const std::optional<Instant> applied_at = result.timeline[i].at;
    // A wait cannot depend on a later entry.
    const Instant last =
        later(symptom_time, is_time(finding.kind) && finding.scope == Finding::Scope::incident ? 0s : kAftermath);
    if (applied_at && (finding.entries.contains(i) || (*applied_at <= last && !scenario.timeline[i].verb().harmless)))
      suspects.push_back(i);
  }
  const auto distance = [&](std::size_t i) {
    const Instant at = *result.timeline[i].at;
    // A fault that is in force during the problem is as near as one can be.
    const auto& lasts = scenario.timeline[i].lasts;
    const Instant until = lasts ? later(at, lasts->high) : at;
    return symptom_time == kNever ? Duration{} : std::max({finding.from - until, at - symptom_time, Duration{}});
  };
  stable_order(suspects, [&](std::size_t a, std::size_t b) {
    return std::pair{!finding.entries.contains(a), distance(a)} < std::pair{!finding.entries.contains(b), distance(b)};
  });
  suspects.resize(std::min(suspects.size(), std::max(kMostSuspects, finding.entries.size())));
  return suspects;
}

std::shared_ptr<const Scenario> without_entries(const Scenario& scenario, const std::set<std::size_t>& entries) {
  auto changed = std::make_shared<Scenario>(scenario);
  for (const std::size_t index : entries) {
    Entry& entry = changed->timeline.at(index);
    // The scenario lists the producers of the members that join, so these members must still exist.
    if (entry.is<verbs::Join>()) {
      const auto& original = scenario.timeline[index].get<verbs::Join>();
      auto& join = entry.emplace<verbs::Join>();
      join.members = original.members;
      join.member = original.member;
      join.skipped = true;
      continue;
    }
    Entry no_op;
    no_op.id = entry.id;
    no_op.stream_name = entry.stream_name;
    no_op.place = entry.place;
    no_op.when = entry.when;
    entry = std::move(no_op);
  }
  return changed;
}

}  // namespace kafkasim::sim
