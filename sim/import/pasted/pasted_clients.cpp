// Imports the clients that logs and kafka-consumer-groups show.
#include <algorithm>
#include <ranges>
#include <span>
#include <utility>

#include "sim/common/util/strings.hpp"
#include "sim/import/applications/spring_listeners.hpp"
#include "sim/import/cluster_plan.hpp"
#include "sim/import/pasted/group_members.hpp"
#include "sim/import/pasted/pasted_import.hpp"

namespace kafkasim::sim::pasted {
namespace {

constexpr const char* kConcurrentClients = "The clients in the logs are assumed to run at the same time.";
constexpr std::pair<std::string_view, std::string_view> kAssignorClasses[] = {
    {"range", "RangeAssignor"},
    {"roundrobin", "RoundRobinAssignor"},
    {"sticky", "StickyAssignor"},
    {"cooperative-sticky", "CooperativeStickyAssignor"}};

// Returns the entry with this name, which it adds if it is missing.
ImportedClient& entry_named(std::vector<ImportedClient>& entries, const std::string& name) {
  for (ImportedClient& entry : entries)
    if (entry.name == name) return entry;
  entries.emplace_back().name = name;
  return entries.back();
}

// "producer" of "producer-12", as the client numbers its instances.
std::string without_number(const std::string& id) {
  const std::size_t dash = id.find_last_not_of("0123456789");
  return dash != std::string::npos && dash + 1 < id.size() && id[dash] == '-' ? id.substr(0, dash) : id;
}

// Kafka 0.10 logs the settings again after it has chosen a client id.
bool is_logged_again(const LogBlock& block, std::span<const LogBlock> later) {
  if (!value_in(block.config, "client.id").empty()) return false;
  Settings twin = block.config;
  for (const LogBlock& other : later) {
    twin["client.id"] = value_in(other.config, "client.id");
    if (begins_with_any(twin["client.id"], "consumer-#|producer-#") && twin == other.config) return true;
  }
  return false;
}

// Moves the settings that only a share consumer has. ImportedConfig accepts only those of other consumers.
void set_share_settings(ImportedClient& client, Settings& settings) {
  client.keys["share"] = "true";
  for (const char* name : {"share.acknowledgement.mode", "share.acquire.mode"})
    if (auto setting = settings.extract(name)) client.config.insert(std::move(setting));
}

class ClientImport {
 public:
  explicit ClientImport(ImportedConfig& imported) : imported_{imported} {}

  void add_all(const Text& found) {
    has_group_ = !found.groups.empty() || !imported_.consumers.empty();
    for (const LogBlock& block : found.blocks) has_group_ = has_group_ || !value_in(block.config, "group.id").empty();
    const auto without_id = found.groups.find("");
    has_group_ = has_group_ && (without_id == found.groups.end() || without_id->second.manual_partitions.empty());
    for (std::span blocks{found.blocks}; !blocks.empty(); blocks = blocks.subspan(1)) {
      const LogBlock& block = blocks.front();
      if (block.section != Section::broker && !is_logged_again(block, blocks.subspan(1))) add_client(block);
    }
    for (const auto& [name, group] : found.groups) add_group(name, group);
  }

 private:
  struct Logged {
    Settings settings;  // of the first block
    std::set<std::string> instances;
    bool commits_automatically = false;  // `settings` lacks this default
  };

  // Producers with different settings are different clients.
  std::string producer_name(const std::string& id, const Settings& settings) const {
    std::string name = without_number(id);
    for (int i = 1; producers_.contains(name) && producers_.at(name).settings != settings; ++i)
      name = i == 1 ? id : (id.empty() ? "producer" : id) + "-" + std::to_string(i);
    return name;
  }

  // The consumers of one group become its members, and the numbered producers of one client.id become instances.
  void add_client(const LogBlock& block) {
    const bool consumes = block.section == Section::consumer;
    const std::string id = value_in(block.config, "client.id");
    const std::string group = value_in(block.config, "group.id");
    if (block.config.empty()) return imported_.omit("a logged client", "its settings are missing");
    if (has_group_ && block.config.contains("group.id") && group.empty())
      return imported_.omit("consumers without a group.id", "the log does not show which partitions they read");
    Settings settings = changed_settings(block.section, block.config, imported_.release.number);
    for (const char* identity : {"client.id", "group.id", "group.instance.id"}) settings.erase(identity);
    Settings shared = settings;
    if (shared.contains("transactional.id")) shared["transactional.id"] = "";
    const std::string name = consumes ? group : producer_name(id, shared);
    Logged& logged = (consumes ? groups_ : producers_)[name];
    ImportedClient& client = entry_named(consumes ? imported_.consumers : imported_.producers, name);
    if (logged.instances.empty()) {
      logged.settings = shared;
      logged.commits_automatically = value_in(block.config, "enable.auto.commit") == "true";
      client.config.clear();
      if (block.is_share) set_share_settings(client, settings);
      client.librdkafka = false;
      replace_settings(block.section, settings, client.config, imported_);
      if (!value_in(block.config, "group.instance.id").empty()) client.keys["static"] = "true";
    } else if (logged.settings != shared) {
      imported_.omit("the settings of further members of group " + name, "they differ from those of the first member");
    }
    logged.instances.insert(block.origin + " " + (id.empty() ? std::to_string(logged.instances.size()) : id));
    client.instances = std::max(client.instances, static_cast<int>(logged.instances.size()));
    if (logged.instances.size() > 1) imported_.remark(kConcurrentClients);
  }

  void add_group(const std::string& name, const Group& group) {
    const std::size_t described = imported_.consumers.size();
    ImportedClient& client = entry_named(imported_.consumers, name);
    if (imported_.consumers.size() > described)
      imported_.remark("A group whose settings the text does not show gets the client's defaults.");
    if (group.is_share) client.keys["share"] = "true";
    if (group.has_spring_container && !group.is_share) add_spring_container(client, group);
    if (!group.patterns.empty()) set_pattern(client, group);
    if (!group.topics.empty() && !client.keys.contains("pattern")) client.topics.assign_range(group.topics);
    if (!group.manual_partitions.empty() && assign_partitions(client, group)) return;
    const int members = count_members(client, group);
    if (members > 0) client.instances = members;
    if (group.member_count > 0 || !group.members.empty() || group.assigned_members > 0)
      client.has_counted_instances = true;
    if (members == 0 && group.has_offsets)
      imported_.remark("The text shows no active member of the group" + (name.empty() ? "" : " " + name) +
                       ". In the scenario, it runs.");
    if (group.has_lag)
      imported_.remark("The consumer lag is not imported, because the scenario starts with empty topics.");
    if (!groups_.contains(name) && !group.is_share) set_protocol(client, group);
    import_members(group, client, imported_);
  }

  // The container turns automatic commits off unless the application asks for them.
  void add_spring_container(ImportedClient& client, const Group& group) {
    if (client.keys.contains("on.failure/then") || client.is_pipeline())
      return;  // the application's files have said more
    if (!groups_.contains(client.name) || !groups_.at(client.name).commits_automatically)
      client.config.try_emplace("enable.auto.commit", "false");
    if (value_in(client.config, "enable.auto.commit") == "false") add_start_commit(client);
    if (group.has_spring_binder)
      add_binding_retries(client, {}, imported_);
    else
      add_default_error_handler(client, false, imported_);
  }

  // A scenario has one pattern for the group, so it must also match the topics that some members name.
  void set_pattern(ImportedClient& client, const Group& group) {
    std::set<std::string> parts = group.patterns;
    for (const auto& [member, topics] : group.subscribed)
      for (const std::string& topic : topics) parts.insert(with_all_replaced(topic, ".", "\\."));
    client.keys["pattern"] = joined(parts, "|");
    client.topics.clear();
    if (parts.size() > 1)
      imported_.remark("The members of group " + client.name +
                       " have different subscriptions. In the scenario, each has all of them.");
  }

  // Returns false if the group also has members, which then stand for it.
  bool assign_partitions(ImportedClient& client, const Group& group) {
    if (!group.subscribed.empty() || !group.patterns.empty() || !group.members.empty() || !group.assigned.empty()) {
      imported_.omit("assign() in group " + client.name, "the scenario has only the members that subscribe");
      return false;
    }
    client.assigned = {std::from_range, group.manual_partitions};
    if (client.instances > 1)
      imported_.remark("Several consumers call assign(). In the scenario, one consumer reads all their partitions.");
    client.instances = 1;
    client.keys.erase("static");
    if (client.name.empty()) {  // Kafka stores no offsets without a group.id
      client.stand_in = "consumer";
      client.commit = "none";
      client.config.erase("enable.auto.commit");
    }
    return true;
  }

  void set_protocol(ImportedClient& client, const Group& group) {
    const std::string& name = client.name;
    if (client.config.empty()) set_library(client, group);
    if (group.has_new_protocol) {
      set_assignor(client, "uniform");
      if (group.assignor == "range") client.config["group.remote.assignor"] = "range";
      return imported_.remark("The text shows that the group " + name + " uses the consumer protocol.");
    }
    if (!group.assignor.empty()) set_assignor(client, group.assignor);
    if (!group.assignor.empty() || group.likely_assignor.empty() ||
        client.config.contains("partition.assignment.strategy"))
      return;
    set_assignor(client, group.likely_assignor);
    imported_.remark("The log shows incremental rebalances, so the group " + name + " is assumed to use the " +
                     group.likely_assignor + " assignor.");
  }

  // Returns 0 if the text shows no more than `client` has. Only the tools and the group's leader know all members.
  int count_members(const ImportedClient& client, const Group& group) {
    if (const int listed = std::max(group.member_count, static_cast<int>(group.members.size()))) return listed;
    if (group.assigned_members > 0)
      return std::max(group.assigned_members, static_cast<int>(group.logged_clients.size()));
    if (std::ssize(group.logged_clients) <= client.instances) return 0;
    imported_.remark(kConcurrentClients);
    return static_cast<int>(group.logged_clients.size());
  }

  // Each library has its own default client id.
  void set_library(ImportedClient& client, const Group& group) {
    for (const std::string& id : group.client_ids)
      if (id.starts_with("rdkafka"))
        client.librdkafka = true;
      else if (!begins_with_any(id, "consumer-|console-consumer") && !client.librdkafka)
        imported_.remark("A group whose client ids show neither Java nor librdkafka gets the Java client.");
  }

  void set_assignor(ImportedClient& client, const std::string& assignor) {
    Settings settings;
    for (const auto& [short_name, java_class] : kAssignorClasses)
      if (assignor == short_name)
        settings["partition.assignment.strategy"] =
            client.librdkafka ? assignor : "org.apache.kafka.clients.consumer." + std::string{java_class};
    if (assignor == "uniform") settings["group.protocol"] = "consumer";
    if (settings.empty()) imported_.omit("the assignor of group " + client.name, "not modelled");
    replace_settings(client.librdkafka ? Section::librdkafka_consumer : Section::consumer, settings, client.config,
                     imported_);
  }

  ImportedConfig& imported_;
  std::map<std::string, Logged> producers_, groups_;
  bool has_group_ = false;  // otherwise a consumer without a group replaces the example consumer
};

}  // namespace

void import_clients(const Text& found, ImportedConfig& imported) { ClientImport{imported}.add_all(found); }

}  // namespace kafkasim::sim::pasted
