#include <algorithm>
#include <limits>
#include <set>
#include <string>
#include <string_view>

#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/literals/topic_pattern.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/model/limits.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/releases.hpp"
#include "sim/scenario/sections/check_limits.hpp"
#include "sim/scenario/sections/client_library.hpp"
#include "sim/scenario/sections/config_rules.hpp"
#include "sim/scenario/sections/group_ids.hpp"
#include "sim/scenario/sections/group_protocol.hpp"
#include "sim/scenario/sections/operations/read_registry.hpp"
#include "sim/scenario/sections/read_racks.hpp"
#include "sim/scenario/sections/read_share_groups.hpp"
#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {

namespace {

CommitMode commit_mode(const std::string& word) {
  if (word == "sync") return CommitMode::sync;
  if (word == "async") return CommitMode::async;
  if (word == "sync.record") return CommitMode::sync_record;
  if (word == "before") return CommitMode::before;
  if (word == "none") return CommitMode::none;
  return CommitMode::automatic;
}

/// `commit` and enable.auto.commit say the same thing: either may say it, not both differently.
void settle_commit(Context& context, const SectionReader& section, const UserSettings& user, MemberSpec& member) {
  const auto word = section.get<std::string>("commit");
  if (word) member.commit = commit_mode(*word);
  if (user.has("enable.auto.commit")) {
    const bool automatic = member.config.enable_auto_commit;
    if (word && automatic != (member.commit == CommitMode::automatic))
      context.error(user.place("enable.auto.commit", section.place()),
                    "'commit: " + *word + "' contradicts enable.auto.commit");
    if (!word && automatic) member.commit = CommitMode::automatic;
    if (!word && !automatic && member.commit == CommitMode::automatic) member.commit = CommitMode::none;
  }
  member.config.enable_auto_commit = member.commit == CommitMode::automatic;
}

/// How librdkafka's application takes records and stores their offsets.
void read_librdkafka_loop(const SectionReader& section, MemberSpec& member) {
  ConsumerConfig& config = member.config;
  const auto records = section.option("consume") == nullptr ? std::nullopt : section.get<std::int64_t>("consume");
  if (records) {
    config.max_poll_records = static_cast<std::int32_t>(*records);
    if (member.share)
      section.error("consume", "a share consumer has no consume(); set max.poll.records");
    else if (!config.client.is_librdkafka())
      section.error("consume", "'consume' needs 'client: librdkafka'; for the Java client, set max.poll.records");
  }
  if (member.commit == CommitMode::before && !config.librdkafka.enable_auto_offset_store)
    section.error("config", "a commit before processing has no stored offsets; remove enable.auto.offset.store");
}

void read_commit_error(const SectionReader& section, CommitErrorSpec& spec) {
  const auto word = section.get<std::string>("on.commit.error");
  if (word == "close") spec.then = CommitErrorSpec::Then::close;
  if (word == "crash") spec = {CommitErrorSpec::Then::crash, 5s};
  section.read("on.commit.error.restart", spec.restart);
}

/// Whether the poll loop or the rebalance listener calls commitSync().
bool calls_commit_sync(const MemberSpec& member) {
  const CommitMode mode = member.commit;
  const bool in_loop = mode == CommitMode::sync || mode == CommitMode::sync_record || mode == CommitMode::before;
  return (in_loop && !member.manual) || member.on_revoked.commits || member.on_assigned.commits ||
         (member.on_lost && member.on_lost->commits);
}

/// These are warnings, so that a variant can change one of the keys alone.
void check_commit_error(Context& context, const SectionReader& section, const GroupSpec& group) {
  const auto warn = [&](std::string_view key, std::string_view reason) {
    if (const Field* field = section.field(key))
      context.no_effect(field->place, in_quotes(key) + " has no effect" + std::string{reason});
  };
  if (!group.prototype.on_commit_error.ends_process())
    warn("on.commit.error.restart", " without 'on.commit.error: close' or 'crash'");
  else if (group.share())
    warn("on.commit.error", ", because the commitSync() of a share consumer returns its errors");
  else if (!calls_commit_sync(group.prototype) &&
           std::none_of(group.members.begin(), group.members.end(), calls_commit_sync))
    warn("on.commit.error", ", because no poll loop or listener calls commitSync(); write commit: sync");
}

void read_heartbeats(const SectionReader& section, GroupSpec& group) {
  if (section.get<std::string>("heartbeats") != "between_records") return;
  ConsumerConfig& config = group.prototype.config;
  const auto reject = [&](const std::string& what, std::string_view fix) {
    section.error("heartbeats", not_modelled("'heartbeats: between_records' " + what) + "; " + std::string{fix});
  };
  if (config.client.is_librdkafka())
    reject("for librdkafka", "write 'client: java'");
  else if (group.prototype.share)
    reject("in a share group", "remove 'share' or 'heartbeats'");
  else if (section.has("workers"))
    reject("with worker threads", "remove 'heartbeats', because the poll loop does not wait for the workers");
  else if (section.has("assign"))
    section.error("heartbeats", "a consumer with 'assign' sends no heartbeats; remove 'heartbeats', or write 'topics'");
  else
    config.heartbeats_between_records = true;
  // KJ-1: KafkaJS has no such limit. The group's `config` can still set one.
  if (config.heartbeats_between_records) config.max_poll_records = std::numeric_limits<std::int32_t>::max();
}

void read_process(Context&, const SectionReader& section, MemberSpec& member) {
  const Field* field = section.field("process");
  if (field == nullptr) return;
  member.manual = field->value.is_text() && field->value.text == "manual";
  if (!member.manual) section.read("process", member.process);
}

/// Topics to subscribe to, of a group, a member or a `join`.
void read_topics_of(Context& context, const SectionReader& section, std::vector<std::string>& topics) {
  const auto items = section.items("topics");
  if (items.empty()) return;
  topics.clear();
  for (const Node* item : items) {
    const bool known = context.topics.contains(item->text);
    if (!known && context.queues.contains(item->text))
      context.error(item->place, "'" + item->text + "' is not a topic; write queue: " + item->text);
    else
      use_topic(context, *item);
    topics.push_back(item->text);
  }
}

/// Kafka's own topics, which a pattern leaves out unless exclude.internal.topics is false.
bool internal(std::string_view topic) {
  return topic == "__consumer_offsets" || topic == "__transaction_state" || topic == "__share_group_state";
}

/// The topics that a member's pattern matches, as a whole; also those that the run creates.
void match_topics(Context& context, const SectionReader& section, MemberSpec& member) {
  const Node* node = section.text("pattern");
  if (node != nullptr) member.pattern = node->text;
  if (node == nullptr && section.wrote("topics")) member.pattern.clear();
  if (node != nullptr && section.wrote("topics"))
    section.error("pattern", "a member cannot have both 'topics' and 'pattern'");
  if (member.pattern.empty()) return;
  member.topics.clear();
  const TopicPattern pattern{member.pattern};
  const Place& place = node != nullptr ? node->place : section.place();
  if (!pattern.problem().empty()) {
    if (node != nullptr) section.error("pattern", pattern.problem());
    member.pattern = "[";  // members inherit it: it is still invalid, and quick to reject
    return;
  }
  const std::int64_t allowed = context.usage.left(InputLimit::pattern_work);
  std::int64_t budget = allowed - pattern.compile_steps();
  for (const auto& [topic, partitions] : context.topics)
    if (pattern.matches(topic, budget) && !(internal(topic) && member.config.exclude_internal_topics))
      member.topics.push_back(topic);
  if (budget < 0) throw InputTooLarge{place, limit_problem(InputLimit::pattern_work)};
  context.usage.add(InputLimit::pattern_work, allowed - budget, place);
  if (member.topics.empty() && node != nullptr)
    context.warning(node->place, in_quotes(member.pattern) +
                                     " matches no topic of the scenario; a pattern must match the whole name");
}

/// `commit`, or how long the listener takes.
void read_listener(const SectionReader& section, std::string_view key, ListenerSpec& listener) {
  const Node* node = section.text(key);
  if (node == nullptr) return;
  listener = {};
  listener.commits = node->text == "commit";
  if (listener.commits) return;
  if (node->text.find_first_of("0123456789") == std::string::npos)
    section.error(key, in_quotes(node->text) + " is neither 'commit' nor a duration, such as 200ms");
  else
    section.read(key, listener.takes);
}

void read_subscription(Context& context, const SectionReader& section, GroupSpec& group) {
  for (const Node* item : section.items("assign"))
    if (const auto partition = read_partition(context, item->text, item->place, false))
      group.assign.push_back(*partition);
  if ((section.has("topics") || section.has("pattern")) && section.has("assign"))
    section.error("assign", "a consumer cannot both subscribe to topics and 'assign' partitions manually");
  if (!section.wrote("topics") && !section.wrote("assign") && !section.wrote("pattern"))
    section.error("topics", section.shown() + " needs 'topics', 'pattern' or 'assign'");
}

/// `members: 2`, or a map from member number to overrides; the largest number is the size of the group.
void read_members(Context& context, const SectionReader& section, GroupSpec& group) {
  const Field* field = section.field("members");
  const std::int64_t most = limit_of(InputLimit::group_members);
  std::int64_t size = 1;
  const bool map = field != nullptr && field->value.is_map();
  if (map) {
    for (const Field& member : field->value.fields) {
      const auto number = read_integer(member.key);
      if (number && *number >= 1 && *number <= most)
        size = std::max(size, *number);
      else
        context.error(member.place, "'" + member.key + "' is not the number of a member (1, 2, ...)");
    }
  } else if (const Node* text = section.text("members")) {
    const auto number = read_integer(text->text);
    if (number && *number >= 0 && *number <= most)
      size = *number;
    else
      context.error(text->place, "'members' must be a number up to " + std::to_string(most) +
                                     ", or a map from member number to overrides");
  }
  const Place& place = field != nullptr ? field->place : group.place;
  context.usage.add(InputLimit::members, size, place);
  count_member_copies(context, group.prototype, size, place);
  for (int number = 1; number <= size; ++number) {
    MemberSpec member = group.new_member(group.prototype, number);
    const Node* own = map ? field->value.find(std::to_string(number)) : nullptr;
    if (own != nullptr) {
      const SectionReader differs(context, *own, "consumers/*/members/*",
                                  section.shown() + ".members." + std::to_string(number));
      for (const std::string_view key : {"topics", "pattern", "on.revoked", "on.lost", "on.assigned"})
        if (!group.assign.empty() && differs.wrote(key))
          differs.error(key, "a member cannot subscribe to topics if its group uses 'assign'");
      read_member_rack(context, differs, member);
      read_member(context, differs, member);
      add_topics(group, member);
    }
    group.members.push_back(std::move(member));
  }
}

}  // namespace

void note_used_groups(Scenario& scenario) {
  const auto used = [&scenario](std::string_view client) {
    const std::string_view name = client.substr(0, client.find('/'));
    for (GroupSpec& group : scenario.consumers)
      if (group.name == name) group.used_by_timeline = true;
  };
  for (const Entry& entry : scenario.timeline) {
    if (const auto* call = entry.get_if<verbs::SendOffsets>()) used(call->group);
    if (const auto* request = entry.get_if<verbs::GroupRequest>()) used(request->group);
    if (entry.is<verbs::Commit, verbs::Subscribe>())
      for (const Target& target : entry.targets) used(target.name);
  }
}

void add_topics(GroupSpec& group, const MemberSpec& member) {
  if (member.topics == group.topics) return;
  std::set<std::string> known(group.topics.begin(), group.topics.end());
  for (const std::string& topic : member.topics)
    if (known.insert(topic).second) group.topics.push_back(topic);
}

void read_member(Context& context, const SectionReader& section, MemberSpec& member) {
  read_topics_of(context, section, member.topics);
  section.read("static", member.is_static);
  member.schema = read_schema_version(context, section, std::max(1, member.schema));
  read_process(context, section, member);
  section.read("process.poll", member.process_poll);
  section.read("poll.every", member.poll_every);
  if (const auto start = read_start(context, section, member.manual_start)) member.start = start;
  const Duration latest = member.start.value_or(DurationRange{}).high;
  if (section.read("stop", member.stop) && *member.stop <= latest && !member.manual_start)
    section.error("stop", section.shown() + " stops before it starts");
  context.of_share_consumer = member.share;
  const UserSettings user = read_config(context, section.map("config"), Section::consumer, member.config);
  context.of_share_consumer = false;
  check_group_protocol(context, user, member.config);
  check_heartbeats(context, user, member.config);
  if (context.in_pipeline || section.option("members") != nullptr)
    check_group_settings(context, user, member.config.group);
  else
    reject_group_settings(context, user);
  read_share_settings(context, section, user, member);
  settle_commit(context, section, user, member);
  read_librdkafka_loop(section, member);
  match_topics(context, section, member);
  read_listener(section, "on.revoked", member.on_revoked);
  if (section.has("on.lost")) read_listener(section, "on.lost", member.on_lost.emplace());
  read_listener(section, "on.assigned", member.on_assigned);
  const bool java = !member.config.client.is_librdkafka();
  if (!java) finish_librdkafka(context, user, section.place(), member.config);
  if (java && user.has("reconnect.backoff.ms") &&
      !user.has("reconnect.backoff.max.ms"))  // then the back-off does not grow
    member.config.client.reconnect_backoff_max = member.config.client.reconnect_backoff;
  follow_rules(member.config);
  check_consumer_request_timeout(context, user, member.config, section.place());
  if (java && member.config.group_protocol == GroupProtocol::classic &&
      member.config.heartbeat_interval >= member.config.session_timeout)
    context.error(
        user.place(user.has("session.timeout.ms") ? "session.timeout.ms" : "heartbeat.interval.ms", section.place()),
        "heartbeat.interval.ms must be below session.timeout.ms: the client refuses to start");
  if (member.manual && !member.process_poll.is_zero())
    section.error("process.poll", "'process.poll' needs a poll loop, which 'process: manual' disables");
  if (member.manual && (member.commit == CommitMode::before || member.commit == CommitMode::sync_record))
    section.error("commit", "'process: manual' does not support this commit mode; write sync or async");
  check_record_work(section, member);
  check_share_member(section, member);
  if (member.share && section.wrote("on.lost"))
    context.no_effect(section.place(), "'on.lost' has no effect, because a share consumer has no rebalance listener");
  subscribe_to_retries(member);
  count_member_copies(context, member, 1, section.place());
}

void read_consumers(Context& context, const Node* node, std::vector<GroupSpec>& groups) {
  if (node == nullptr) return;
  std::vector<NamedGroupId> ids;
  for (const Field& field : node->fields) {
    if (uses_queue(field.value)) continue;
    declare_name(context, field.key, "consumer group", field.place);
    const SectionReader section(context, field.value, "consumers/*", "consumers." + field.key);
    GroupSpec group;
    group.name = field.key;
    group.place = field.place;
    group.prototype.config = consumer_defaults(read_client(context, section, field.key), context.rules);
    read_subscription(context, section, group);
    section.read("share", group.prototype.share);
    if (group.prototype.share) context.share_groups.insert(group.name);
    group.prototype.polls_after_errors = section.get<std::string>("on.error") == "retry";
    read_commit_error(section, group.prototype.on_commit_error);
    group.prototype.principal = read_principal(section, field.key);
    read_heartbeats(section, group);
    group.racks = read_client_racks(context, section);
    group.prototype.rack = only_rack(group.racks);
    read_member(context, section, group.prototype);
    read_record_work(context, section, group);
    check_share_group(section, group.prototype);
    group.topics = group.prototype.topics;
    group.bootstrap = read_bootstrap(context, section);
    read_members(context, section, group);
    check_commit_error(context, section, group);
    context.groups[field.key] = static_cast<int>(group.members.size());
    ids.push_back(read_group_id(section, group));
    groups.push_back(std::move(group));
  }
  merge_groups(context, ids, groups);
  context.consumers = &groups;
}

}  // namespace kafkasim::sim
