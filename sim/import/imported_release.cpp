// Chooses the Kafka release and the mode of an imported scenario.
#include <algorithm>
#include <set>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/import/imported_nodes.hpp"
#include "sim/scenario/schema/option_table.hpp"
#include "sim/scenario/schema/releases.hpp"

namespace kafkasim::sim {
namespace {

constexpr std::string_view kLastZooKeeperSeries = "3.9", kDefaultSeries = "4.3";
static_assert(kDefaultRelease >= Release{4, 3} && kDefaultRelease < Release{4, 4}, "update kDefaultSeries");

// The numbers at the start of a tag, such as "3.6.1" of "3.6.1-debian-11". The result is empty if it has only one.
std::string leading_version(std::string_view tag) {
  std::string_view version = tag.substr(0, tag.find_first_not_of("0123456789."));
  while (version.ends_with('.')) version.remove_suffix(1);
  return !version.contains('.') ? "" : std::string{version};
}

// "3.6" of "3.6.1".
std::string series_of(const std::string& version) {
  return version.substr(0, version.find('.', version.find('.') + 1));
}

// The Kafka release in a release of Confluent Platform. Confluent numbers its bug-fix releases independently.
std::string release_in_confluent_platform(const std::string& version) {
  constexpr std::pair<std::string_view, std::string_view> kIrregular[] = {
      {"3.0", "0.10.0"}, {"3.1", "0.10.1"}, {"3.2", "0.10.2"}, {"3.3", "0.11"}, {"4.0", "1.0"},
      {"4.1", "1.1"},    {"6.0", "2.6"},    {"6.1", "2.7"},    {"6.2", "2.8"}};
  constexpr std::pair<std::string_view, std::string_view> kMajors[] = {{"5.", "2."}, {"7.", "3."}, {"8.", "4."}};
  const std::string series = series_of(version);
  for (const auto& [platform, kafka] : kIrregular)
    if (series == platform) return std::string{kafka};
  for (const auto& [platform, kafka] : kMajors)
    if (series.starts_with(platform)) return std::string{kafka} + series.substr(platform.size());
  return "";
}

// The oldest of the named releases that the simulator has. An unknown bug-fix release counts as its series.
ImportedRelease oldest_release(const std::set<std::string>& names, std::vector<std::string>& remarks) {
  ImportedRelease oldest;
  std::set<Release> known;
  for (const std::string& written : names) {
    const std::string name = read_release(written) ? written : series_of(written);
    const auto release = read_release(name);
    if (!release) {
      remarks.push_back("The files name Kafka " + written + ", which the simulator does not have.");
      continue;
    }
    if (known.empty() || *release < oldest.number) oldest = {*release == kDefaultRelease ? "" : name, *release};
    known.insert(*release);
  }
  if (known.size() > 1) remarks.emplace_back("The brokers have different releases. The scenario has the oldest one.");
  return oldest;
}

}  // namespace

std::string kafka_version_of_image(std::string_view image) {
  image = image.substr(0, image.find('@'));
  const std::size_t colon = image.find(':', image.rfind('/') + 1);  // npos + 1 = 0
  if (image.ends_with("wurstmeister/kafka") || image.ends_with("wurstmeister/kafka:latest"))
    return std::string{"2.8.1"} + kLatestTagSuffix;  // the last release of this image
  if (colon == std::string_view::npos) return "";
  const std::string_view repository = image.substr(0, colon), tag = image.substr(colon + 1);
  // The tags of other publishers can be the versions of their own products.
  for (const std::string_view name : {"apache/kafka", "apache/kafka-native", "bitnami/kafka", "bitnamilegacy/kafka"})
    if (repository.ends_with(name)) return leading_version(tag);
  // "2.13-2.8.1" begins with the Scala version, and "0.40.0-kafka-3.7.0" with the Strimzi version.
  if (repository.ends_with("wurstmeister/kafka")) return leading_version(tag.substr(tag.find('-') + 1));
  if (const std::size_t at = tag.find("-kafka-"); at != std::string_view::npos && repository.ends_with("strimzi/kafka"))
    return leading_version(tag.substr(at + 7));
  if (repository.contains("confluentinc/")) return leading_version(release_in_confluent_platform(leading_version(tag)));
  return "";
}

std::string kafka_version_of_client(std::string_view version) {
  const bool is_confluent = version.ends_with("-ccs") || version.ends_with("-ce");
  return is_confluent ? release_in_confluent_platform(leading_version(version)) : leading_version(version);
}

ImportedRelease choose_release(const ImportedConfig& found, std::vector<std::string>& remarks) {
  const std::vector<ImportedNode>& nodes = found.nodes;
  std::set<std::string> versions;
  bool has_roles = false;
  int named = 0;
  for (const ImportedNode& node : nodes) {
    if (const std::string version = leading_version(node.version); !version.empty()) versions.insert(version);
    has_roles = has_roles || !raw_value(node, "process.roles").empty();
    const RawSetting* connect = find_raw(node, "zookeeper.connect");
    const int listed = connect == nullptr ? 0
                       : connect->value   ? static_cast<int>(list_items(*connect->value).size())
                                          : kDefaultZooKeeperServers;
    named = std::max(named, node.zookeeper_servers > 0 ? node.zookeeper_servers : listed);
  }
  ImportedRelease release = oldest_release(versions, remarks);
  std::set<std::string> client_versions;
  for (const std::string& version : found.client_versions)
    if (read_release(version) || read_release(series_of(version)))
      client_versions.insert(version);
    else
      remarks.push_back("A client has Kafka " + version + ", which the simulator does not have.");
  std::vector<std::string> ignored;
  const ImportedRelease of_clients = oldest_release(client_versions, ignored);
  const bool follows_clients =
      versions.empty() && !client_versions.empty() && (!has_roles || of_clients.number >= kKraftIsProductionReady);
  if (follows_clients) release = of_clients;
  if (!has_roles || release.number < kFirstReleaseWithKraft) {
    const int servers = named == 0 && release.number < kKraftIsProductionReady ? kDefaultZooKeeperServers : named;
    release.zookeeper_servers = std::min(servers, static_cast<int>(find_option("cluster/zookeeper")->high));
  }
  if (release.zookeeper_servers > 0 && release.number >= kFirstReleaseWithoutZooKeeper) {
    release.name = kLastZooKeeperSeries;
    release.number = read_release(release.name).value_or(Release{});
    remarks.push_back("The brokers use ZooKeeper, so the scenario has the last release with it, Kafka " + release.name +
                      ".");
  }
  const bool lacks_version =
      std::ranges::any_of(nodes, [](const ImportedNode& node) { return leading_version(node.version).empty(); });
  const bool has_unknown = std::ranges::any_of(
      versions, [](const std::string& version) { return !read_release(version) && !read_release(series_of(version)); });
  release.is_assumed = versions.empty() || lacks_version || has_unknown;
  if (follows_clients)
    remarks.emplace_back(
        "The brokers are assumed to have the release in the pasted text. Set the key kafka to your release.");
  else if (release.is_assumed)
    remarks.push_back(
        std::string{"The release of "} + (versions.size() > (has_unknown ? 1U : 0U) ? "some nodes" : "Kafka") +
        " is not known from the files, so " + (release.name.empty() ? std::string{kDefaultSeries} : release.name) +
        " is assumed. Set the key kafka to your release.");
  if (!release.name.empty() && !follows_clients)
    remarks.push_back("The clients are assumed to have the defaults and the rules of Kafka " + release.name + ".");
  return release;
}

}  // namespace kafkasim::sim
