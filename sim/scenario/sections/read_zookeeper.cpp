#include "sim/scenario/sections/read_zookeeper.hpp"

#include <string_view>

#include <fmt/format.h>

#include "sim/scenario/literals/hints.hpp"
#include "sim/scenario/literals/number_parser.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

bool only_kraft_uses(std::string_view name) {
  return name.starts_with("controller.quorum.") || name == "broker.session.timeout.ms" ||
         name == "broker.heartbeat.interval.ms" || name == "initial.broker.registration.timeout.ms" ||
         name == "unclean.leader.election.interval.ms";
}

bool only_zookeeper_mode_uses(std::string_view name) {
  return name.starts_with("zookeeper.") || name == "controlled.shutdown.max.retries" ||
         name == "controlled.shutdown.retry.backoff.ms" || name == "leader.imbalance.per.broker.percentage";
}

}  // namespace

void read_zookeeper(Context& context, const SectionReader& section, ClusterSpec& cluster) {
  const std::string release = "Kafka " + release_name(context.release);
  const bool has_kraft = context.release >= kFirstReleaseWithKraft;
  if (has_kraft && (section.wrote("controllers") || section.wrote("combined"))) cluster.zookeeper = 0;
  if (section.wrote("zookeeper") && context.release >= kFirstReleaseWithoutZooKeeper)
    return section.error("zookeeper",
                         release + " has no ZooKeeper mode; write 'kafka: \"3.9\"' or older, or remove 'zookeeper'");
  if (const Field* field = section.field("zookeeper");
      field != nullptr && read_boolean(field->value.text).value_or(false)) {
    section.error("zookeeper", "'zookeeper' is the number of ZooKeeper servers; write 'zookeeper: 3'");
    cluster.zookeeper = kDefaultZooKeeperServers;
  } else {
    section.read("zookeeper", cluster.zookeeper);
  }
  for (const std::string_view key : {"controllers", "combined"}) {
    if (cluster.zookeeper == 0 || !section.wrote(key)) continue;
    section.error(
        key, has_kraft ? "in ZooKeeper mode one of the brokers is the controller; remove " + in_quotes(key) +
                             " or 'zookeeper'"
                       : release + " has no KRaft mode; write 'kafka: \"2.8\"' or newer, or remove " + in_quotes(key));
  }
}

void warn_of_mode_settings(Context& context, const UserSettings& user) {
  for (const auto& [name, place] : user.places) {
    if (!is_modelled(Section::broker, name)) continue;
    if (context.zookeeper_servers > 0 && only_kraft_uses(name))
      context.no_effect(place, in_quotes(name) + " has no effect in ZooKeeper mode");
    if (context.zookeeper_servers == 0 && only_zookeeper_mode_uses(name))
      context.no_effect(place,
                        in_quotes(name) + " has no effect in KRaft mode; 'cluster.zookeeper' selects ZooKeeper mode");
  }
}

std::optional<int> read_zookeeper_server(Context& context, const std::string& number, const Place& place) {
  if (context.zookeeper_servers == 0) {
    context.error(place,
                  "the cluster runs in KRaft mode; ZooKeeper needs 'cluster.zookeeper' and 'kafka: \"3.9\"' or older");
    return std::nullopt;
  }
  if (number.empty()) return 0;
  const auto id = read_integer(number);
  if (id && *id >= 1 && *id <= context.zookeeper_servers) return static_cast<int>(*id);
  context.error(place, fmt::format("there is no ZooKeeper server {}; the servers are 1 to {}", in_quotes(number),
                                   context.zookeeper_servers));
  return std::nullopt;
}

}  // namespace kafkasim::sim
