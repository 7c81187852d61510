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

// The hosts, partitions, topics and groups that the entry acts on.
std::vector<std::string> entry_target_names(const Entry& entry) {
  std::vector<std::string> targets;
  for (const Target& target : entry.targets) targets.push_back(target.text);
  if (const auto* request = entry.get_if<verbs::PartitionRequest>())
    for (const AssignedPartition& assigned : request->partitions) {
      const bool is_whole_topic = assigned.partition < 0;
      targets.push_back(is_whole_topic ? assigned.topic : assigned.topic + "-" + std::to_string(assigned.partition));
    }
  if (const auto* request = entry.get_if<verbs::TopicRequest>(); request != nullptr && !request->topic.name.empty())
    targets.push_back(request->topic.name);
  if (const auto* change = entry.get_if<verbs::AlterConfig>(); change != nullptr && !change->group.empty())
    targets.push_back(change->group);
  if (const auto* request = entry.get_if<verbs::GroupRequest>()) targets.push_back(request->group);
  return targets;
}

// Such as "'crash: leader of orders-0'", with the single quotes.
std::string verb_and_targets(const Entry& entry) {
  std::string text = "'" + verb_name(entry);
  const char* separator = ": ";
  for (const std::string& target : entry_target_names(entry)) {
    text += separator + target;
    separator = ", ";
  }
  return text + "'";
}

// The latest time at which a timeline entry can still have caused the finding.
Instant latest_time_of_cause(const Finding& finding) {
  constexpr Duration kAftermath = 60s;  // a fault can lose a record long after its acknowledgement
  // A single wait cannot depend on an entry after its end.
  const bool is_single_wait = is_time(finding.kind) && finding.scope == Finding::Scope::incident;
  return later(finding.to, is_single_wait ? 0s : kAftermath);
}

// The time between the period in which the entry is in force and the period of the finding. It is 0 if they overlap,
// or if the finding has no end.
Duration entry_distance(const Entry& entry, Instant applied_at, const Finding& finding) {
  if (finding.to == kNever) return {};
  const Instant in_force_until = entry.lasts ? later(applied_at, entry.lasts->high) : applied_at;
  return std::max({finding.from - in_force_until, applied_at - finding.to, Duration{}});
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
  const auto has_same_verb = [&](const Entry& other) { return &other.verb() == &entry.verb(); };
  if (std::ranges::count_if(scenario.timeline, has_same_verb) == 1)
    for (const auto& [verb, message_id] : kNouns)
      if (verb == entry.verb().name) return say(message_id);
  return entry_text(scenario, entry);
}

std::vector<std::size_t> suspect_entries(const Scenario& scenario, const Result& result, const Finding& finding) {
  constexpr std::size_t kMostSuspects = 5;  // unless the finding itself blames more entries
  const auto is_blamed = [&](std::size_t i) { return finding.entries.contains(i); };
  std::vector<std::size_t> suspects;
  for (std::size_t i = 0; i < scenario.timeline.size() && i < result.timeline.size(); ++i) {
    const std::optional<Instant> applied_at = result.timeline[i].at;
    if (!applied_at) continue;
    const bool may_be_cause = *applied_at <= latest_time_of_cause(finding) && !scenario.timeline[i].verb().harmless;
    if (is_blamed(i) || may_be_cause) suspects.push_back(i);
  }
  // The blamed entries come first, and then the nearest in time.
  const auto rank = [&](std::size_t i) {
    return std::pair{!is_blamed(i), entry_distance(scenario.timeline[i], *result.timeline[i].at, finding)};
  };
  stable_order(suspects, [&](std::size_t a, std::size_t b) { return rank(a) < rank(b); });
  const std::size_t limit = std::max(kMostSuspects, finding.entries.size());
  if (suspects.size() > limit) suspects.resize(limit);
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
