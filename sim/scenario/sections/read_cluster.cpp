
#include "sim/common/util/strings.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/sections/config_rules.hpp"
#include "sim/scenario/sections/read_racks.hpp"
#include "sim/scenario/sections/read_release.hpp"
#include "sim/scenario/sections/read_zookeeper.hpp"
#include "sim/scenario/sections/section_readers.hpp"

namespace kafkasim::sim {

namespace {

void read_network(Context& context, const Node* node, NetworkSpec& network) {
  if (node == nullptr) return;
  const SectionReader section(context, *node, "cluster/network", "cluster.network");
  section.read("latency", network.latency);
  section.read("jitter", network.jitter);
  section.read("bandwidth", network.bandwidth_bits);
  section.read("between.racks", network.between_racks);
  section.read("clients", network.clients);
}

void read_host(Context& context, const Node* node, HostSpec& host) {
  if (node == nullptr) return;
  const SectionReader section(context, *node, "cluster/host", "cluster.host");
  section.read("start", host.start);
  section.read("stop", host.stop);
  section.read("teardown", host.teardown);
  section.read("recovery", host.recovery_bytes);
  section.read("page.cache", host.page_cache_bytes);
  section.read("zero.copy", host.zero_copy);
  section.read("partitions.included", host.partition.included);
  section.read("partition.metadata", host.partition.metadata);
  DurationRange first{host.partition.first_low, host.partition.first_high};
  if (section.read("replica.first", first) && first.high > 10s)
    section.error("replica.first", "'replica.first' can be at most 10s");
  host.partition.first_low = first.low;
  host.partition.first_high = first.high;
  section.read("replica.change", host.partition.change);
  section.read("replica.create", host.partition.create);
  section.read("log.open", host.partition.open);
  section.read("segment.open", host.partition.open_segment);
  section.read("log.recover", host.partition.recover);
  section.read("log.close", host.partition.close);
}

/// `p99.9 200ms`: the share of writes above that percentile stands still for so long.
void read_stalls(Context& context, const SectionReader& section, DiskSpec& disk) {
  const Node* node = section.field("stalls") == nullptr ? nullptr : section.text("stalls");
  if (node == nullptr) return;
  const std::string_view text = trimmed(node->text);
  const std::size_t blank = text.find(' ');
  const auto percent =
      read_decimal(text.starts_with('p') && blank != std::string_view::npos ? text.substr(1, blank - 1) : "");
  const auto length = read_duration(percent ? trimmed(text.substr(blank)) : "");
  const Ratio below = percent ? to_ratio(*percent) : Ratio{};
  if (!percent || !length || below.numerator <= 0 || below.numerator >= 100 * below.denominator) {
    context.error(node->place,
                  "'" + node->text + "' is not a percentile below p100 and a duration, such as p99.9 200ms");
    return;
  }
  disk.stalls = StallSpec{{100 * below.denominator - below.numerator, 100 * below.denominator}, *length};
}

void read_disk(Context& context, const Node* node, DiskSpec& disk) {
  if (node == nullptr) return;
  const SectionReader section(context, *node, "cluster/disk", "cluster.disk");
  section.read("throughput", disk.throughput_bytes);
  section.read("seek", disk.seek);
  if (const auto access = section.get<std::string>("access")) disk.random_access = access == "random";
  if (disk.random_access && disk.seek == Duration{})
    context.no_effect(section.field("access")->place,
                      "'access: random' has no effect without a seek time; add 'seek: 8ms' for a hard disk");
  section.read("fsync", disk.fsync);
  section.read("writeback", disk.writeback);
  section.read("capacity", disk.capacity_bytes);
  section.read("dirs", disk.dirs);
  context.dirs = disk.dirs;
  read_stalls(context, section, disk);
}

/// Brokers start with such bounds, and then reject every JoinGroup request.
void warn_of_session_bounds(Context& context, const BrokerConfig& config, const UserSettings& user) {
  if (config.group_min_session_timeout <= config.group_max_session_timeout) return;
  for (const std::string_view name : {"group.min.session.timeout.ms", "group.max.session.timeout.ms"})
    if (user.has(name))
      return context.warning(user.place(name, {}),
                             "'group.min.session.timeout.ms' is above 'group.max.session.timeout.ms': no consumer "
                             "can join a group (INVALID_SESSION_TIMEOUT)");
}

void read_broker_configs(Context& context, const Node* node, ClusterSpec& cluster) {
  if (node == nullptr) return;
  for (const Field& field : node->fields) {
    const int id = read_broker_id(context, field.key, field.place);
    if (id < 0) continue;
    if (!field.value.is_map()) {
      context.error(field.place, "'" + field.key + "' needs a map of Kafka broker settings");
      continue;
    }
    BrokerConfig config = cluster.config;
    const UserSettings user = read_config(context, &field.value, Section::broker, config);
    start_broker(context, context.broker_settings[id], user);
    warn_of_session_bounds(context, config, user);
    warn_of_cluster_settings(context, user);
    warn_of_mode_settings(context, user);
    context.own_broker_settings.push_back(user);
    cluster.broker_configs[id] = config;
  }
}

/// The defaults of topics. They have the same limits as the keys of a topic.
void read_topic_numbers(Context& context, const UserSettings& user) {
  const auto read = [&](std::string_view name, std::string_view key, int& number) {
    if (!user.has(name)) return;
    const std::int64_t most = find_option(key)->high;
    const auto value = read_integer(user.texts.find(name)->second);
    if (value && *value >= 1 && *value <= most)
      number = static_cast<int>(*value);
    else
      context.error(user.place(name, {}), in_quotes(name) + " must be from 1 to " + std::to_string(most));
  };
  read("num.partitions", "topics/*/partitions", context.partitions);
  read("default.replication.factor", "topics/*/replication.factor", context.replicas);
}

void set_mode(Context& context, const ClusterSpec& cluster) {
  context.first_controller = cluster.first_controller();
  context.controllers = cluster.zookeeper > 0 ? 0 : cluster.controllers;
  context.dedicated_controllers = cluster.dedicated_controllers() > 0;
  context.zookeeper_servers = cluster.zookeeper;
}

/// Call it after the keys `brokers` and `zookeeper` are read.
void read_controllers(Context& context, const SectionReader& section, ClusterSpec& cluster) {
  if (const Field* field = section.field("controllers"); field != nullptr && field->value.is_map())
    section.error("controllers", "'controllers' must be a number; write their racks as controllers.rack: [a, b, c]");
  else
    section.read("controllers", cluster.controllers);
  section.read("combined", cluster.combined);
  if (cluster.combined && cluster.controllers > cluster.brokers) {
    section.error("controllers",
                  "with 'combined: true' each controller is also a broker, so 'controllers' can be at most " +
                      std::to_string(cluster.brokers) + "; add brokers or remove 'combined'");
    cluster.controllers = cluster.brokers;
  }
  if (cluster.combined && cluster.brokers > 1 && cluster.zookeeper == 0 && !section.wrote("controllers"))
    context.warning(section.field("combined")->place,
                    "only the first broker is a controller; write 'controllers' with the number of combined nodes");
  set_mode(context, cluster);
}

void read_features(Context& context, const Node* node, ClusterSpec& cluster) {
  if (node == nullptr) return;
  const SectionReader section(context, *node, "cluster/features", "cluster.features");
  cluster.metadata_version = read_server_version(context, section, "metadata.version");
  const auto read_level = [&](std::string_view key, std::string_view feature) {
    const auto level = section.get<int>(key);
    if (level > 0) require_release(context, section.field(key)->place, feature, {4, 0});
    return level;
  };
  if (const auto level = read_level("eligible.leader.replicas.version", "eligible leader replicas (KIP-966)"))
    cluster.elr = *level == 1;
  const auto level = read_level("transaction.version", "transaction.version above 0 (KIP-890)");
  if (!level) return;
  cluster.config.transaction_version = *level;
  for (auto& [broker, config] : cluster.broker_configs) config.transaction_version = *level;
}

}  // namespace

void read_cluster(Context& context, const Node* node, ClusterSpec& cluster) {
  context.brokers = cluster.brokers;
  if (node == nullptr) {
    set_mode(context, cluster);
    for (int id = 1; id <= cluster.brokers; ++id) context.broker_settings[id] = {};
    return;
  }
  const SectionReader section(context, *node, "cluster", "cluster");
  section.read("brokers", cluster.brokers);
  context.brokers = cluster.brokers;
  read_zookeeper(context, section, cluster);
  if (section.read("first.broker", cluster.first_broker) && cluster.first_broker == 0 && cluster.zookeeper > 0)
    section.error("first.broker", "in ZooKeeper mode the broker ids begin at 1; remove 'first.broker'");
  context.first_broker = cluster.first_broker;
  read_controllers(context, section, cluster);
  read_cluster_racks(context, section, cluster);
  const UserSettings user = read_config(context, section.map("config"), Section::broker, cluster.config);
  read_topic_numbers(context, user);
  SettingTexts common;
  start_broker(context, common, user);
  warn_of_session_bounds(context, cluster.config, user);
  context.cluster_settings = user;
  warn_of_mode_settings(context, user);
  for (int id = cluster.first_broker; id <= cluster.last_broker(); ++id) context.broker_settings[id] = common;
  read_broker_configs(context, section.map("brokers.config"), cluster);
  read_features(context, section.map("features"), cluster);
  read_network(context, section.map("network"), cluster.network);
  read_host(context, section.map("host"), cluster.host);
  read_disk(context, section.map("disk"), cluster.disk);
}

}  // namespace kafkasim::sim
