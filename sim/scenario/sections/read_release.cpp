#include "sim/scenario/sections/read_release.hpp"

#include <algorithm>

#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/model/admin_verbs.hpp"
#include "sim/scenario/model/client_verbs.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

struct NewerVerb {
  std::string_view verb;
  std::string_view feature;
  Release since;
};

constexpr NewerVerb kNewerVerbs[] = {
    {"delete_records", "DeleteRecords request", {0, 11}},
    {"reset_offsets", "tool that resets the offsets of a group", {0, 11}},
    {"delete_group", "DeleteGroups request", {1, 1}},
    {"abort_transaction", "request that aborts a hanging transaction", {3, 0}},
    {"fence", "fenceProducers()", {3, 2}},
};

/// The first releases of KRaft mode lack these requests. ZooKeeper mode has them.
constexpr NewerVerb kNewerKraftVerbs[] = {
    {"add_partitions", "CreatePartitions request", {3, 0}},
    {"reassign", "partition reassignment", {3, 0}},
    {"elect", "ElectLeaders request", {3, 1}},
};

void read_rule_switches(Context& context, const Node& map, Rules& rules) {
  std::vector<std::string> names;
  for (const NamedRule& rule : named_rules()) names.emplace_back(rule.name);
  for (const Field& field : map.fields) {
    const auto found = std::ranges::find(names, field.key);
    const auto value = read_boolean(field.value.is_text() ? field.value.text : "");
    if (found == names.end()) {
      const auto similar = nearest(field.key, names);
      context.error(field.place, "there is no rule " + in_quotes(field.key) +
                                     (similar ? "; did you mean " + in_quotes(*similar) + "?"
                                              : "; 'kafkasim rules 0.10.0 4.4' lists the rules"));
    } else if (!value) {
      context.error(field.place, "the rule " + in_quotes(field.key) + " must be true or false");
    } else {
      rules.*named_rules()[static_cast<std::size_t>(found - names.begin())].member = *value;
    }
  }
}

void check_mode_of_switch(Context& context, const Field& field, const ClusterSpec& cluster) {
  const bool is_kraft = cluster.zookeeper == 0;
  if (field.key == "elr" && cluster.elr && !is_kraft)
    return context.error(field.place, "ZooKeeper mode has no eligible leader replicas (KIP-966); remove 'elr'");
  for (const NamedRule& rule : named_rules())
    if (rule.name == field.key && (is_kraft ? rule.area == RuleArea::zookeeper : rule.name.starts_with("quorum_")))
      context.no_effect(field.place, "the rule " + in_quotes(field.key) + " has no effect in " +
                                         (is_kraft ? "KRaft" : "ZooKeeper") + " mode");
}

void check_member(Context& context, const MemberSpec& member, const Place& place) {
  if (member.share) require_release(context, place, "production-ready share groups (KIP-932)", {4, 2});
  if (member.is_static) require_release(context, place, "static members (KIP-345)", {2, 3});
  if (member.on_lost && !member.config.client.is_librdkafka())
    require_release(context, place, "onPartitionsLost() for 'on.lost'", {2, 4});
}

void check_entry(Context& context, const Entry& entry) {
  for (const NewerVerb& row : kNewerVerbs)
    if (entry.verb().name == row.verb) require_release(context, entry.place, row.feature, row.since);
  if (const auto* election = entry.get_if<verbs::Elect>(); election != nullptr && election->unclean)
    require_release(context, entry.place, "request for an unclean election (KIP-460)", {2, 4});
  if (const auto* seek = entry.get_if<verbs::Seek>(); seek != nullptr && seek->target.to == SeekTarget::To::time)
    require_release(context, entry.place, "offsetsForTimes()", {0, 10, 1});
  if (const auto* move = entry.get_if<verbs::Reassign>()) {
    if (move->throttle)
      require_release(context, entry.place, "replication throttle", {0, 10, 1});
    else if (move->replicas.empty())
      require_release(context, entry.place, "request that cancels a reassignment (KIP-455)", {2, 4});
  }
  if (const auto* change = entry.get_if<verbs::AlterConfig>(); change != nullptr && change->broker) {
    const auto is_throttle = [](const std::string& name) { return name.ends_with(".throttled.rate"); };
    if (!std::ranges::all_of(change->settings, is_throttle))
      require_release(context, entry.place, "dynamic broker settings (KIP-226)", {1, 1});
  }
  if (const auto* join = entry.get_if<verbs::Join>()) check_member(context, join->member, entry.place);
}

void require_kraft_release(Context& context, const Place& place, std::string_view feature, Release since) {
  if (context.release >= since) return;
  context.error(place, missing_feature(context.release, std::string{feature} + " in KRaft mode", since) +
                           ", or ZooKeeper mode ('cluster.zookeeper')");
}

void check_kraft_features(Context& context, const Scenario& scenario) {
  for (const ProducerSpec& producer : scenario.producers)
    if (!producer.transactional_id.empty()) require_kraft_release(context, producer.place, "transactions", {3, 0});
  for (const Entry& entry : scenario.timeline) {
    for (const NewerVerb& row : kNewerKraftVerbs)
      if (entry.verb().name == row.verb) require_kraft_release(context, entry.place, row.feature, row.since);
  }
}

}  // namespace

void read_release_and_rules(Context& context, const SectionReader& top, Scenario& scenario) {
  if (const Node* node = top.text("kafka")) {
    const auto release = read_release(node->text);
    if (release) {
      scenario.kafka = node->text;
      scenario.release = *release;
    } else {
      context.error(node->place, release.error());
    }
  }
  scenario.rules = rules_of(scenario.release);
  if (const Node* switches = top.map("rules")) read_rule_switches(context, *switches, scenario.rules);
  // A consumer validates its position with the epoch that KIP-279 added to the leader's response.
  if (!scenario.rules.truncation_in_rounds) scenario.rules.clients_use_leader_epochs = false;
  context.release = scenario.release;
  context.rules = scenario.rules;
  scenario.cluster.config = broker_defaults(scenario.rules);
  scenario.cluster.elr = scenario.rules.elr;
  if (scenario.release < kKraftIsProductionReady) scenario.cluster.zookeeper = kDefaultZooKeeperServers;
}

void finish_cluster_rules(Context& context, const SectionReader& top, Scenario& scenario) {
  ClusterSpec& cluster = scenario.cluster;
  if (const Field* switches = top.field("rules"))
    for (const Field& field : switches->value.fields) check_mode_of_switch(context, field, cluster);
  scenario.rules.elr = cluster.elr;
  context.rules = scenario.rules;
  const auto finish = [&scenario](BrokerConfig& config) {
    config.rules = scenario.rules;
    // One setting served both purposes before KIP-854.
    if (scenario.release < Release{3, 4}) config.producer_id_expiration = config.transactional_id_expiration;
  };
  finish(cluster.config);
  for (auto& [broker, config] : cluster.broker_configs) finish(config);
}

void require_release(Context& context, const Place& place, std::string_view feature, Release since) {
  if (context.release < since) context.error(place, missing_feature(context.release, feature, since));
}

std::optional<Release> read_server_version(Context& context, const SectionReader& section, std::string_view key) {
  const Node* node = section.text(key);
  if (node == nullptr) return std::nullopt;
  const auto release = read_release(std::string_view{node->text}.substr(0, node->text.find("-IV")));
  if (context.zookeeper_servers > 0)
    context.error(node->place, "ZooKeeper mode has no metadata.version; remove " + in_quotes(key) +
                                   ", or use KRaft mode ('cluster.controllers')");
  else if (!release)
    context.error(node->place, release.error());
  else if (*release < kKraftIsProductionReady)
    context.error(node->place, "upgrades in KRaft mode start from Kafka 3.3; write 3.3 or a newer release");
  else if (series_of(*release) > context.release)
    context.error(node->place, "this version is newer than Kafka " + release_name(context.release) +
                                   "; set 'kafka' to the newest version of the upgrade");
  else
    return series_of(*release);
  return std::nullopt;
}

void check_release_features(Context& context, const Scenario& scenario) {
  if (context.release >= kDefaultRelease) return;
  for (const GroupSpec& group : scenario.consumers) {
    check_member(context, group.prototype, group.place);
    for (const MemberSpec& member : group.members)
      if (member.is_static != group.prototype.is_static ||
          member.on_lost.has_value() != group.prototype.on_lost.has_value())
        check_member(context, member, group.place);
  }
  for (const Entry& entry : scenario.timeline) check_entry(context, entry);
  if (scenario.cluster.zookeeper == 0) check_kraft_features(context, scenario);
}

}  // namespace kafkasim::sim
