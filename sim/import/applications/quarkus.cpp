// Imports the Kafka channels of Quarkus (SmallRye Reactive Messaging). Each channel is one client.
#include <algorithm>
#include <filesystem>
#include <ranges>
#include <tuple>

#include "core/base/stable_order.hpp"
#include "sim/common/util/strings.hpp"
#include "sim/import/applications/clients.hpp"

namespace kafkasim::sim {
namespace {

// Splits "%dev,test.name" into its profiles and its name.
std::pair<std::vector<std::string>, std::string> split_profiles(const std::string& key) {
  const std::size_t dot = key.find('.');
  if (!key.starts_with('%') || dot == std::string::npos) return {{}, key};
  return {list_items(key.substr(1, dot - 1)), key.substr(dot + 1)};
}

// The attributes of one channel. Variables have no dashes, so the connector's attributes are found by their letters.
class QuarkusChannel {
 public:
  QuarkusChannel(const std::string& prefix, const std::string& name, AppProperties& properties,
                 ImportedConfig& imported)
      : name_{name}, properties_{properties}, imported_{imported} {
    std::erase(name_, '"');
    for (const auto& [key, property] : properties.below("kafka.")) attributes_.push_back({key, property});
    for (const auto& [key, property] : properties.below("mp.messaging.connector.smallrye-kafka."))
      attributes_.push_back({key, property});
    std::string dotted = name_;
    std::ranges::replace(dotted, '-', '.');
    for (const auto& spelling : {name, dotted == name ? "" : dotted, "\"" + name + "\""})
      for (const auto& [key, property] : properties.below(prefix + spelling + "."))
        attributes_.push_back({key, property});
  }

  // Quarkus attaches a channel without a connector to the only connector of the application.
  bool uses_kafka() {
    const std::string connector = text("connector");
    const bool used = (connector.empty() || connector == "smallrye-kafka") && lower_case(text("enabled")) != "false";
    if (!used)
      for (const auto& [key, property] : attributes_)
        if (contains_any(letters_of(property->written), {"incoming", "outgoing"}))
          omit_property(*property, "the channel is disabled or does not use Kafka", imported_, OmissionKind::unused);
    return used;
  }

  ImportedClient producer() {
    ClientDraft draft = settings(Section::producer);
    draft.set_default("acks", "1");
    ImportedClient client = draft.finish();
    client.name = name_;
    client.topics = topics();
    if (AppProperty* retries = draft.source("retries"))
      omit_property(*retries, "the producer has this value, but the connector's own resending is not modelled",
                    imported_);
    return client;
  }

  ImportedClient consumer() {
    ClientDraft draft = settings(Section::consumer);
    if (draft.source("group.id") == nullptr) draft.set("group.id", properties_.find("quarkus.application.name"));
    ImportedClient client = draft.finish();
    client.stand_in = name_;
    if (lower_case(text("pattern")) == "true")
      omit_property(*attribute("pattern"), "the group subscribes to all topics of the scenario", imported_);
    else
      client.topics = topics();
    client.instances = std::min(take_concurrency(attribute("concurrency"), properties_, imported_) *
                                    take_concurrency(attribute("partitions"), properties_, imported_),
                                1'000);
    read_commit_strategy(client);
    return client;
  }

 private:
  AppProperty* attribute(std::string_view letters) const {
    const auto last = std::find_if(attributes_.rbegin(), attributes_.rend(),
                                   [&](const auto& entry) { return letters_of(entry.first) == letters; });
    return last == attributes_.rend() ? nullptr : last->second;
  }

  std::string text(std::string_view letters) { return properties_.take_text(attribute(letters), imported_); }

  std::vector<std::string> topics() {
    std::vector<std::string> names = list_items(text("topics"));
    if (names.empty()) names = list_items(text("topic"));
    if (names.empty() && attribute("topic") == nullptr && attribute("topics") == nullptr) names = {name_};
    return names;
  }

  ClientDraft settings(Section section) {
    ClientDraft draft{section, properties_, imported_};
    draft.set_default("reconnect.backoff.max.ms", "10000");
    for (const auto& [key, property] : attributes_)
      if (find_visible_setting(kDefaultRelease, section, key) != nullptr) draft.set(key, property);
    return draft;
  }

  // `throttled` commits the processed offsets every auto.commit.interval.ms. The automatic commit does the same for a
  // poll loop that processes all records before the next poll.
  void read_commit_strategy(ImportedClient& client) {
    const std::string strategy = text("commitstrategy");
    if (setting_of(client, "enable.auto.commit") == "true") {
      imported_.remark("With enable.auto.commit, Quarkus can commit unprocessed records. The scenario does not.");
      return;
    }
    client.config.erase("enable.auto.commit");
    if (strategy == "ignore") {
      client.commit = "none";
    } else if (strategy == "latest") {
      client.commit = "async";
      omit_property(*attribute("commitstrategy"), "offsets are committed after each poll, not each record", imported_);
    } else if (!strategy.empty() && strategy != "throttled") {
      omit_property(*attribute("commitstrategy"), "not modelled; offsets are committed periodically", imported_);
    } else {
      imported_.remark("Automatic commits stand for the commit strategy throttled of Quarkus.");
    }
  }

  std::string name_;
  AppProperties& properties_;
  ImportedConfig& imported_;
  std::vector<std::pair<std::string, AppProperty*>> attributes_;  // later ones override earlier ones
};

// A variable such as MP_MESSAGING_INCOMING_NEW_ORDERS_TOPIC belongs to the channel new-orders if a file names it.
std::set<std::string> channel_names(const std::string& prefix, AppProperties& properties) {
  constexpr std::size_t kMaxChannels = 100;  // the properties of further channels are listed
  constexpr std::string_view kConnector = ".connector";
  std::set<std::string> names;
  for (const bool declares : {true, false})
    for (const auto& [key, property] : properties.below(prefix)) {
      const bool is_variable = !property->written.contains('.');
      if (declares == (is_variable && !key.ends_with(kConnector)) || names.size() >= kMaxChannels) continue;
      std::string name = key.substr(0, key.starts_with('"') ? key.find('"', 1) + 1 : key.find('.'));
      if (is_variable && declares) name = key.substr(0, key.size() - kConnector.size());
      const bool known =
          is_variable && std::ranges::any_of(names, [&, &key = key](const auto& other) {
            return declares ? letters_of(name) == letters_of(other) : letters_of(key).starts_with(letters_of(other));
          });
      if (!known && !name.empty()) names.insert(name);
    }
  return names;
}

}  // namespace

std::vector<std::string> active_quarkus_profiles(const Application& application) {
  AppProperties properties = merge_quarkus(application, {});
  AppProperty* profile = properties.find("quarkus.profile");
  const auto active = list_items(profile == nullptr ? "" : properties.take(*profile).value_or(""));
  return active.empty() ? std::vector<std::string>{"prod"} : active;
}

std::vector<std::string> named_quarkus_profiles(const Application& application) {
  std::set<std::string> names;
  for (const AppDocument& document : application.documents) {
    if (!document.profile.empty()) names.insert(document.profile);
    for (const auto& [key, value] : document.properties)
      for (const std::string& profile : split_profiles(key).first) names.insert(profile);
  }
  return {std::from_range, names};
}

// A source of higher precedence wins, even over a profile's value in a lower one.
AppProperties merge_quarkus(const Application& application, const std::vector<std::string>& active) {
  AppProperties properties{false};
  std::vector<std::string> profiles{""};
  profiles.append_range(active);
  const auto rank = [&](const AppDocument* document) {
    const std::filesystem::path path{document->path};
    return std::tuple{path.parent_path().filename() == "config", path.extension() != ".properties",
                      std::ranges::find(profiles, document->profile), path.extension() == ".yaml"};
  };
  std::vector<const AppDocument*> documents;
  for (const AppDocument& document : application.documents)
    if (std::ranges::contains(profiles, document.profile)) documents.push_back(&document);
  stable_order(documents, [&](auto* a, auto* b) { return rank(a) < rank(b); });
  for (const AppDocument* document : documents)
    for (const std::string& profile : profiles) {
      Variables layer;
      for (const auto& [key, value] : document->properties) {
        const auto [wanted, name] = split_profiles(key);
        if (profile.empty() ? wanted.empty() : std::ranges::contains(wanted, profile)) layer[name] = value;
      }
      properties.overlay(layer, document->path);
    }
  properties.overlay(application.environment);
  return properties;
}

AppClients read_quarkus_clients(AppProperties& properties, ImportedConfig& imported) {
  AppClients clients;
  bool has_channels = false;
  for (const bool incoming : {false, true}) {
    const std::string prefix = incoming ? "mp.messaging.incoming." : "mp.messaging.outgoing.";
    for (const std::string& name : channel_names(prefix, properties)) {
      QuarkusChannel channel{prefix, name, properties, imported};
      has_channels = true;
      if (!channel.uses_kafka()) continue;
      (incoming ? clients.consumers : clients.producers)[name] = incoming ? channel.consumer() : channel.producer();
    }
  }
  const auto unnamed =
      std::ranges::count_if(clients.consumers, [](const auto& entry) { return entry.second.name.empty(); });
  if (unnamed > 0) imported.remark("A group whose group.id is not known has the name of its channel.");
  if (unnamed > 1)
    imported.remark(
        "In Quarkus, the channels without a group.id share one group and rebalance together. In the scenario, each has "
        "its own group. To share one, give its members their own topics with members.N.topics.");
  if (!properties.below("quarkus.kafka-streams.").empty() || !properties.below("kafka-streams.").empty()) {
    AppProperty* id = properties.find("quarkus.kafka-streams.application-id");
    read_streams("kafka-streams.", id != nullptr ? id : properties.find("quarkus.application.name"),
                 {Section::producer, properties, imported}, {Section::consumer, properties, imported}, properties,
                 clients, imported);
    clients.consumers["streams"].topics =
        list_items(properties.take_text(properties.find("quarkus.kafka-streams.topics"), imported));
  }
  if (!has_channels && clients.producers.empty() && clients.consumers.empty() && !properties.below("kafka.").empty()) {
    // Channels need no properties of their own: annotations in the code can define them.
    imported.remark("An application without channel properties is assumed to have a producer and a consumer.");
    clients.producers[""] = QuarkusChannel{"mp.messaging.outgoing.", "", properties, imported}.producer();
    clients.consumers[""] = QuarkusChannel{"mp.messaging.incoming.", "", properties, imported}.consumer();
    clients.producers[""].topics = clients.consumers[""].topics = {};
  }
  return clients;
}

}  // namespace kafkasim::sim
