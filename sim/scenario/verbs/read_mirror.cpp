#include "sim/scenario/verbs/read_mirror.hpp"

#include <algorithm>
#include <set>

#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_names.hpp"
#include "sim/scenario/model/mirror_verbs.hpp"
#include "sim/scenario/model/process_verbs.hpp"
#include "sim/scenario/sections/section.hpp"
#include "sim/scenario/verbs/verbs.hpp"

namespace kafkasim::sim {
namespace {

// The defaults of topics.exclude and groups.exclude.
bool is_excluded(std::string_view key, const std::string& name, Release release) {
  if (key == "groups")
    return name.starts_with("connect-") || name.starts_with("console-consumer-") || name.starts_with("__");
  if (name.ends_with(".replica")) return true;
  if (release < Release{4, 0}) return name.ends_with(".internal") || name.ends_with("-internal");
  return name.starts_with("mm2") && name.ends_with(".internal");
}

// The names under `key`. Without that key, all of `known` that MirrorMaker 2 does not exclude.
std::vector<std::string> mirrored_names(Context& context, const SectionReader& section, std::string_view key,
                                        const std::string& noun, const std::vector<std::string>& known) {
  const auto items = section.items(key);
  std::vector<std::string> names;
  if (items.empty())
    for (const std::string& name : known)
      if (!is_excluded(key, name, context.rules.release)) names.push_back(name);
  for (const Node* item : items) {
    if (!std::ranges::contains(known, item->text))
      context.error(item->place,
                    "the mirror cannot replicate the " + noun + " " + in_quotes(item->text) + hint(item->text, known));
    else if (!std::ranges::contains(names, item->text))
      names.push_back(item->text);
  }
  return names;
}

void read_mirror_config(Context& context, const Node& node, MirrorSpec& mirror) {
  const SectionReader config{context, node, "mirror/config", "mirror.config"};
  const auto interval = [&config](std::string_view key, Duration unit, Duration& out) {
    if (const auto count = config.get<std::int64_t>(key)) out = unit * *count;
  };
  interval("offset.flush.interval.ms", 1ms, mirror.flush_interval);
  interval("emit.checkpoints.interval.seconds", 1s, mirror.checkpoint_interval);
  interval("sync.group.offsets.interval.seconds", 1s, mirror.sync_interval);
  config.read("offset.lag.max", mirror.offset_lag_max);
  config.read("max.partition.fetch.bytes", mirror.fetch_bytes);
  config.read("sync.group.offsets.enabled", mirror.syncs_group_offsets);
  if (const auto support = config.get<std::string>("exactly.once.source.support"))
    mirror.exactly_once = support == "enabled";
}

// The functions below return the reason why a client cannot fail over, or "" if it can.
std::string failover_obstacle(const Scenario& scenario, const std::vector<std::string>& topics) {
  for (const std::string& topic : topics) {
    if (!std::ranges::contains(scenario.mirror->topics, topic))
      return "the topic " + in_quotes(topic) + " is not replicated; add it to mirror.topics";
    if (scenario.registry.topics.contains(topic))
      return "the failover of a topic with schemas is not modelled; remove the schemas of " + in_quotes(topic);
    for (const ProducerSpec& producer : scenario.producers)
      if (!producer.transactional_id.empty() && std::ranges::contains(producer.topics, topic))
        return "the failover of a topic with transactions is not modelled; remove the transactional.id of " +
               in_quotes(producer.name);
  }
  return "";
}

std::string failover_obstacle(const Scenario& scenario, const ProducerSpec& producer) {
  if (!producer.member.empty()) return "the failover of a pipeline is not modelled; use a producer and a group";
  if (producer.rate.kind == RateSpec::Kind::max || producer.rate.kind == RateSpec::Kind::await)
    return "the second cluster has no throughput limit; give the producer a rate such as 1000/s";
  return failover_obstacle(scenario, producer.topics);
}

std::string failover_obstacle(const Scenario& scenario, const GroupSpec& group) {
  if (group.share()) return "MirrorMaker 2 does not replicate the state of a share group; use a consumer group";
  if (group.one_by_one() || group.prototype.manual || !group.assign.empty())
    return "only a plain poll loop with a subscription is modelled in the second cluster; remove the keys for "
           "failures, slow records, threads, deduplication, manual calls, `heartbeats` and `assign`";
  if (group.prototype.stop ||
      std::ranges::any_of(group.members, [](const MemberSpec& member) { return member.stop.has_value(); }))
    return "a group's `stop` is not modelled in the second cluster; use a `shutdown` before the `fail_over`";
  const OffsetReset reset = group.prototype.config.auto_offset_reset;
  if (reset != OffsetReset::earliest && reset != OffsetReset::latest)
    return "only auto.offset.reset=earliest and latest are modelled in the second cluster";
  return failover_obstacle(scenario, group.topics);
}

// The producers and groups that the targets of a `fail_over` name.
std::set<std::string> failover_clients(Context& context, const Scenario& scenario, const Entry& entry) {
  std::set<std::string> clients;
  for (const Target& target : entry.targets) {
    const bool every_client = target.kind == TargetKind::clients;
    bool found = every_client;
    const auto take = [&](const auto& client) {
      const std::string name = without_instance(client.name);
      if (!every_client && (target.kind != TargetKind::client || target.name != name)) return;
      found = true;
      if (!clients.insert(name).second) return;
      if (const std::string obstacle = failover_obstacle(scenario, client); !obstacle.empty())
        context.error(entry.place, in_quotes(name) + " cannot fail over: " + obstacle);
    };
    for (const ProducerSpec& producer : scenario.producers) take(producer);
    for (const GroupSpec& group : scenario.consumers) take(group);
    if (!found)
      context.error(entry.place, in_quotes(target.text) +
                                     " cannot fail over; name a producer or a consumer group, or write 'clients'");
  }
  return clients;
}

// The timeline cannot act on a client in the second cluster.
void check_entries_after_failover(Context& context, const Scenario& scenario, std::size_t failover,
                                  const std::set<std::string>& clients) {
  const When& moved = scenario.timeline[failover].when;
  for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
    const Entry& entry = scenario.timeline[i];
    const bool dated = entry.when.kind == When::Kind::at && moved.kind == When::Kind::at;
    if (i == failover ||
        (dated && entry.when.at.high != moved.at.low ? entry.when.at.high < moved.at.low : i < failover))
      continue;
    for (const Target& target : entry.targets)
      if (target.kind == TargetKind::clients ||
          (target.kind == TargetKind::client && clients.contains(without_instance(target.name))))
        context.error(entry.place, "the timeline cannot act on " + in_quotes(target.text) +
                                       " in the second cluster; move this entry before the 'fail_over'");
  }
}

void check_entry_with_mirror(Context& context, const MirrorSpec& mirror, const Entry& entry) {
  const Verb& verb = entry.verb();
  const bool on_mirror = std::ranges::any_of(entry.targets, [](const Target& target) {
    return target.kind == TargetKind::client && target.name == kMirrorName;
  });
  const bool allowed = verb.stops_process || verb.blocks_links ||
                       verb.is<verbs::Start, verbs::Restart, verbs::Freeze, verbs::Thaw, verbs::FailOver>();
  if (on_mirror && (!allowed || !entry.action().new_settings().empty()))
    context.error(entry.place,
                  "this entry is not modelled for the mirror; crash, power_loss, shutdown, start, "
                  "restart, freeze, thaw, isolate and cut are, without 'config'");
  const auto* added = entry.get_if<verbs::AddPartitions>();
  const auto* deleted = entry.get_if<verbs::DeleteTopic>();
  if ((added != nullptr && std::ranges::contains(mirror.topics, added->topic.name)) ||
      (deleted != nullptr && std::ranges::contains(mirror.topics, deleted->topic.name)))
    context.error(entry.place, in_quotes(verb.name) +
                                   " is not modelled for a replicated topic; leave the topic out "
                                   "of mirror.topics");
}

}  // namespace

void verbs::FailOver::read(ActionReader& in) {
  constexpr std::string_view kChoices[] = {"synced", "translated", "same", "earliest", "latest"};
  if (const auto word = in.section.get<std::string>("offsets"))
    offsets = static_cast<FailoverOffsets>(std::ranges::find(kChoices, *word) - kChoices);
}

void read_mirror(Context& context, const Node* node, Scenario& scenario) {
  if (node == nullptr) return;
  const SectionReader section{context, *node, "mirror", "mirror"};
  if (scenario.release < Release{2, 4}) context.error(node->place, "MirrorMaker 2 needs 'kafka: 2.4' or later");
  declare_name(context, std::string{kMirrorName}, "mirror process", node->place);
  context.has_mirror = true;
  std::vector<std::string> topics, groups;
  for (const TopicSpec& topic : scenario.topics)
    if (!topic.name.starts_with("__")) topics.push_back(topic.name);
  for (const GroupSpec& group : scenario.consumers)
    if (!group.share()) groups.push_back(group.name);
  MirrorSpec& mirror = scenario.mirror.emplace();
  mirror.place = node->place;
  mirror.topics = mirrored_names(context, section, "topics", "topic", topics);
  mirror.groups = mirrored_names(context, section, "groups", "group", groups);
  section.read("latency", mirror.latency);
  if (const Node* config = section.map("config")) read_mirror_config(context, *config, mirror);
}

void complete_mirror(Context& context, Scenario& scenario) {
  const auto show = [&scenario](const std::string& label, const std::string& text) {
    if (std::ranges::none_of(scenario.show, [&](const ShowLine& line) { return line.text == text; }))
      scenario.show.push_back({label, text, scenario.mirror->place});
  };
  if (scenario.mirror) show("max mirror lag", "max(mirror_lag())");
  for (std::size_t i = 0; i < scenario.timeline.size(); ++i) {
    const Entry& entry = scenario.timeline[i];
    if (scenario.mirror) check_entry_with_mirror(context, *scenario.mirror, entry);
    if (!entry.is<verbs::FailOver>()) continue;
    if (!scenario.mirror) {
      context.error(entry.place, "'fail_over' needs a second cluster; add 'mirror: {}' to the scenario");
      continue;
    }
    const std::set<std::string> clients = failover_clients(context, scenario, entry);
    check_entries_after_failover(context, scenario, i, clients);
    for (const std::string& client : clients) show("failover time of " + client, "failover_time(" + client + ")");
  }
}

}  // namespace kafkasim::sim
