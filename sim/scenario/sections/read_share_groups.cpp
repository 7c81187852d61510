#include "sim/scenario/sections/read_share_groups.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/schema/share_settings.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kNeedsShare = " is allowed only in a share group; add 'share: true' to the group";
constexpr std::string_view kNeedsExplicit = "; add share.acknowledgement.mode: explicit to 'config'";

bool is_share_group_setting(std::string_view name) {
  return name.starts_with("share.") && find_setting(Section::group, name) != nullptr;
}

std::int64_t number_in(const SettingValues& values, const std::string& name) {
  const auto found = std::ranges::find_if(values, [&](const auto& value) { return value.first == name; });
  return found == values.end() ? -1 : std::stoll(found->second);
}

// `of_group` is false for the settings of a member, a `join` or a restart.
void check_setting_names(Context& context, const UserSettings& user, bool share, bool of_group) {
  for (const auto& [name, place] : user.places) {
    if (!share) {
      if (is_share_group_setting(name))
        context.no_effect(place, in_quotes(name) + " has no effect without 'share: true'");
      else if (name.starts_with("share."))
        context.error(place, in_quotes(name) + std::string{kNeedsShare});
    } else if (is_refused_by_share_consumers(name)) {
      const std::string replacement = "share." + name;
      context.error(place, in_quotes(name) + " cannot be set when using a share group: the client refuses to start; " +
                               (is_share_group_setting(replacement) ? "write " + replacement : "remove it"));
    } else if (is_share_group_setting(name) && !of_group) {
      context.error(place, in_quotes(name) + " applies to the whole group; write it in the group's 'config'");
    } else if (name.starts_with("consumer.") || name.starts_with("streams.")) {
      context.error(place, in_quotes(name) + " is not a setting of share groups; remove it");
    }
  }
}

// Brokers reject a group setting outside the minimum and maximum of their own configuration.
void check_share_bounds(Context& context, const UserSettings& user, const MemberSpec& member) {
  BrokerConfig broker;
  for (const auto& [name, text] : context.cluster_settings.texts) apply_setting(broker, name, text);
  const SettingValues bounds = setting_values(broker.share);
  const SettingValues values = member_setting_values(member, broker.share);
  for (const auto& [name, place] : user.places) {
    if (!is_share_group_setting(name)) continue;
    const std::string suffix = name.substr(name.find('.'));
    const std::string minimum = "group.share.min" + suffix, maximum = "group.share.max" + suffix;
    const std::int64_t low = number_in(bounds, minimum), high = number_in(bounds, maximum);
    if (low < 0) continue;
    if (const std::int64_t value = number_in(values, name); value < low || value > high)
      context.error(place,
                    fmt::format("{} must be between {} and {}; choose another value, or change {} in cluster.config",
                                in_quotes(name), low, high, value < low ? minimum : maximum));
  }
  if (number_in(values, "share.heartbeat.interval.ms") < number_in(values, "share.session.timeout.ms")) return;
  for (const char* name : {"share.session.timeout.ms", "share.heartbeat.interval.ms"})
    if (user.has(name))
      return context.error(user.place(name, {}), "share.heartbeat.interval.ms must be below share.session.timeout.ms");
}

void check_share_failure(const SectionReader& section, const MemberSpec& member) {
  const FailureSpec& failure = member.failure;
  if (!failure.retry_topics.empty() || failure.keeps_polling)
    section.error(
        "on.failure",
        "retry topics and 'keep.polling' need seek() and pause(), which a share consumer lacks; write then: release");
}

// The groups that an entry addresses, also through the id of another entry.
void add_target_groups(const Context& context, const Scenario& scenario, const std::vector<Target>& targets,
                       std::vector<const GroupSpec*>& groups, int depth = 0) {
  constexpr int kMaxDepth = 10;
  for (const Target& target : targets) {
    const auto earlier = context.entry_targets.find(target.name);
    if (target.kind == TargetKind::entry && earlier != context.entry_targets.end() && depth < kMaxDepth)
      add_target_groups(context, scenario, earlier->second, groups, depth + 1);
    for (const GroupSpec& group : scenario.consumers)
      if (target.kind == TargetKind::client && group.name == without_instance(target.name))
        groups.push_back(&group);
  }
}

// Whether the entry names a member that is known to have a poll loop.
bool names_polling_member(const Entry& entry, const GroupSpec& group) {
  return std::ranges::any_of(group.members, [&](const MemberSpec& member) {
    const auto names_it = [&](const Target& target) {
      return target.name == group.name || target.name == group.name + "/" + std::to_string(member.number);
    };
    return !member.manual && std::ranges::any_of(entry.targets, names_it);
  });
}

void check_member_entry(Context& context, const Entry& entry, const GroupSpec& group) {
  const std::string verb = in_quotes(entry.verb().name);
  const auto changed = context.changed_settings.find({entry.place.line, entry.place.column});
  if (changed != context.changed_settings.end()) {
    const UserSettings& user = changed->second;
    check_setting_names(context, user, group.share(), false);
    if (group.share() && user.has("share.acknowledgement.mode"))
      context.error(user.place("share.acknowledgement.mode", {}),
                    "a restart cannot change 'share.acknowledgement.mode'; add a member with 'join' instead");
  }
  if (!group.share()) {
    if (entry.is<verbs::Acknowledge>()) context.error(entry.place, verb + std::string{kNeedsShare});
    return;
  }
  if (entry.is<verbs::Seek, verbs::Pause, verbs::Resume>())
    context.error(entry.place, "a share consumer has no " + std::string{entry.verb().name} +
                                   "(); remove this entry, or use a consumer group");
  if (const auto* commit = entry.get_if<verbs::Commit>(); commit != nullptr && !commit->offsets.empty())
    context.error(entry.place,
                  "a share consumer commits acknowledgements, not offsets; remove 'offsets', and select records with "
                  "'acknowledge'");
  if (const auto* commit = entry.get_if<verbs::Commit>(); commit != nullptr && commit->async && !entry.gets.empty())
    context.error(entry.place,
                  "commitAsync() of a share consumer has no result; remove 'gets', and use the metric exceptions");
  if (entry.is<verbs::Acknowledge>() && names_polling_member(entry, group))
    context.error(
        entry.place,
        "a member with a poll loop acknowledges its own records; give it 'process: manual', or use 'on.failure'");
}

void check_group_request(Context& context, const Entry& entry, const GroupSpec& group) {
  const auto* offsets = entry.get_if<verbs::SendOffsets>();
  if (offsets != nullptr && without_instance(offsets->group) == group.name)
    context.error(entry.place,
                  "a transaction cannot include the acknowledgements of a share group; name a consumer group");
  if (const auto* request = entry.get_if<verbs::GroupRequest>(); request != nullptr && request->group == group.name)
    context.error(entry.place, not_modelled(in_quotes(entry.verb().name) + " for a share group") +
                                   "; define a second share group that starts later");
}

}  // namespace

bool acknowledges_explicitly(const ConsumerConfig& config) { return config.share.explicit_acknowledgement; }

void read_acknowledge(Context& context, const SectionReader& group, MemberSpec& member) {
  const Node* node = group.map("acknowledge");
  if (node == nullptr) return;
  const SectionReader section(context, *node, "consumers/*/acknowledge", group.shown() + ".acknowledge");
  if (!member.share) return group.error("acknowledge", "'acknowledge'" + std::string{kNeedsShare});
  if (member.failure.given)
    return group.error("acknowledge", "'acknowledge' is a short form of 'on.failure'; write only one of them");
  if (member.manual)
    return group.error("acknowledge",
                       "the key 'acknowledge' needs a poll loop; with 'process: manual', use the verb 'acknowledge'");
  const bool releases = section.wrote("release.keys");
  if (releases == section.wrote("reject.keys"))
    return group.error("acknowledge", "'acknowledge' needs exactly one of 'release.keys' and 'reject.keys'");
  const auto keys = section.items(releases ? "release.keys" : "reject.keys");
  if (keys.empty()) return;
  member.failure.given = true;
  member.failure.then = releases ? OnRecordFailure::release : OnRecordFailure::reject;
  for (const Node* key : keys) member.failure.records.keys.push_back(key->text);
}

void read_share_settings(Context& context, const SectionReader& section, const UserSettings& user, MemberSpec& member) {
  const bool of_group = section.option("share") != nullptr;
  check_setting_names(context, user, member.share, of_group);
  if (!member.share || !of_group) return;
  for (const auto& [name, text] : user.texts)
    if (const std::string problem = apply_share_setting(member.share_group, name, text); !problem.empty())
      context.error(user.place(name, section.place()), problem);
  check_share_bounds(context, user, member);
}

void check_share_member(const SectionReader& section, const MemberSpec& member) {
  if (!member.share) return;
  if (section.wrote("pattern")) section.error("pattern", "a share consumer subscribes only by name; write 'topics'");
  if (member.is_static && section.wrote("static"))
    section.error("static", "a share group has no static members; remove 'static'");
  for (const std::string_view key : {"on.revoked", "on.assigned"})
    if (section.wrote(key)) section.error(key, "a share consumer has no rebalance listener; remove " + in_quotes(key));
  const bool is_explicit = acknowledges_explicitly(member.config);
  if (member.commit == CommitMode::none && section.wrote("commit"))
    section.error("commit", "a share consumer sends its acknowledgements with the next poll(); write commit: auto");
  if (member.commit == CommitMode::sync_record && !is_explicit)
    section.error("commit",
                  "in the implicit mode, a commit accepts all records of a poll()" + std::string{kNeedsExplicit});
  if (member.commit == CommitMode::before && is_explicit)
    section.error("commit",
                  "in the explicit mode, the application acknowledges a record after processing it; remove "
                  "share.acknowledgement.mode");
  const OnRecordFailure then = member.failure.then;
  if ((then == OnRecordFailure::release || then == OnRecordFailure::reject) && !is_explicit)
    section.error(
        section.wrote("acknowledge") ? "acknowledge" : "on.failure",
        "in the implicit mode, a share consumer cannot release or reject records" + std::string{kNeedsExplicit});
}

void check_share_group(const SectionReader& section, const MemberSpec& prototype) {
  if (!prototype.share) {
    if (prototype.failure.then == OnRecordFailure::release || prototype.failure.then == OnRecordFailure::reject)
      section.error("on.failure", "releasing or rejecting a record" + std::string{kNeedsShare});
    return;
  }
  if (section.wrote("assign")) section.error("assign", "a share consumer has no assign(); write 'topics'");
  if (section.wrote("workers"))
    section.error("workers", not_modelled("'workers' in a share group") + "; add members, which can share a partition");
  if (prototype.config.client.is_librdkafka())
    section.error("client", not_modelled("the share consumer of librdkafka") + "; write client: java");
  check_share_failure(section, prototype);
  if (prototype.failure.given)
    check_share_member(section, prototype);  // read_member() ran before `on.failure` was read
}

void check_share_groups(Context& context, const Scenario& scenario) {
  for (const Entry& entry : scenario.timeline) {
    std::vector<const GroupSpec*> groups;
    add_target_groups(context, scenario, entry.targets, groups);
    for (const GroupSpec* group : groups) check_member_entry(context, entry, *group);
  }
  for (const GroupSpec& group : scenario.consumers) {
    if (!group.share()) continue;
    for (const Entry& entry : scenario.timeline) check_group_request(context, entry, group);
    if (std::ranges::any_of(group.members, [](const MemberSpec& member) { return member.pipeline.on(); }))
      context.error(group.place, "a pipeline cannot join the share group " + in_quotes(group.name) +
                                     "; give the pipeline another 'group'");
  }
}

}  // namespace kafkasim::sim
