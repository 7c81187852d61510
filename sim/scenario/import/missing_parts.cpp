#include "sim/scenario/import/missing_parts.hpp"

#include <algorithm>

#include "sim/common/util/strings.hpp"
#include "sim/scenario/import/guesses.hpp"
#include "sim/scenario/import/imported_users.hpp"

namespace kafkasim::sim {
namespace {

constexpr int kScenarioReplicas = 3;  // without default.replication.factor

bool is_legal_topic_name(const std::string& name) {
  return name.size() <= 249 && name != "." && name != ".." &&
         lower_case(name).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789._-") == std::string::npos;
}

class PartCompleter {
 public:
  PartCompleter(ImportedConfig& imported, const ClusterPlan& plan) : imported_{imported}, plan_{plan} {}

  void complete() {
    std::erase_if(imported_.topics, [&](ImportedTopic& topic) { return !can_create(topic); });
    for (ImportedTopic& topic : imported_.topics) {
      if (!topic.may_have_more_partitions ||
          parse_count(topic.partitions, 10'000) >= parse_count(value_in(plan_.config, "num.partitions"), 10'000))
        continue;
      topic.partitions = value_in(plan_.config, "num.partitions");
      remark("The topic " + topic.name +
             " gets the brokers' num.partitions instead, because a member logs only its own partitions.");
    }
    add_missing();
  }

 private:
  void remark(const std::string& text) { imported_.remark(text); }
  int brokers() const { return static_cast<int>(plan_.brokers.size()); }

  // Completes a topic that a file creates. If Kafka would reject it, this lists it and returns false.
  bool can_create(ImportedTopic& topic) {
    imported_.place = topic.place;
    const auto list = [&](const std::string& reason) { imported_.omit("topic " + topic.name, reason); };
    if (!topic.assignment.empty()) {
      topic.partitions = std::to_string(topic.assignment.size());
      topic.replicas = std::to_string(topic.assignment.front().size());
    }
    if (topic.partitions.empty() || topic.partitions == "-1")
      topic.partitions = value_in(plan_.creation_defaults, "num.partitions");
    if (topic.replicas.empty() || topic.replicas == "-1")
      topic.replicas = value_in(plan_.creation_defaults, "default.replication.factor");
    const int replicas = parse_count(
        topic.replicas.empty() ? value_in(plan_.config, "default.replication.factor") : topic.replicas, 32'767);
    std::string problem;
    if (replicas > brokers())
      problem = "its replication factor is " + std::to_string(replicas) + ", but the cluster has " +
                with_count(brokers(), "broker");
    if (topic.partitions == "0" || topic.replicas == "0") problem = "it needs at least one partition and one replica";
    if (!is_legal_topic_name(topic.name)) problem = "its name is not valid";
    if (!problem.empty()) {
      list("Kafka does not create it, because " + problem);
      remark("Kafka does not create the topic " + topic.name + ", because " + problem + ".");
      return false;
    }
    if (!topic.partitions.empty() && parse_count(topic.partitions, 10'000) == 0)
      list("its partition count is not a number from 1 to 10,000; the default is used");
    if (!topic.replicas.empty() && replicas == 0) list("its replication factor is not a number; the default is used");
    return true;
  }

  // Adds a topic that no file creates.
  void add_topic(const std::string& name, bool is_example) {
    if (std::any_of(imported_.topics.begin(), imported_.topics.end(),
                    [&](const auto& other) { return other.name == name; }))
      return;
    imported_.topics.emplace_back().name = name;
    imported_.topics.back().is_assumed = true;
    const bool is_automatic = lower_case(value_in(plan_.config, "auto.create.topics.enable")) != "false";
    if (parse_count(value_in(plan_.config, "default.replication.factor"), 32'767) > brokers()) {
      imported_.topics.back().replicas = std::to_string(brokers());
      remark("The topic " + name + " is assumed to exist with a lower replication factor than the default.");
    } else if (!is_automatic) {
      remark("The brokers do not create topics automatically. The topic " + name + " is assumed to exist.");
    }
    // The real cluster would create a client's topic with the defaults, even if it then rejects all writes.
    if (is_example || !is_automatic) make_writable(imported_.topics.back());
  }

  void add_topic_of_pattern(const std::string& pattern) {
    if (!topics_of_pattern(pattern, imported_.topics).empty()) return;
    const std::string name = example_topic_of_pattern(pattern);
    if (name.empty() || !is_legal_topic_name(name))
      return remark("No known topic matches the pattern " + pattern + ". Add the topics that it stands for.");
    remark("No known topic matches the pattern " + pattern + ", so the topic " + name + " is an example.");
    add_topic(name, true);
  }

  void make_writable(ImportedTopic& topic) {
    const std::string setting = "min.insync.replicas";
    int min_isr = parse_count(value_in(plan_.config, setting));
    for (const PlannedBroker& broker : plan_.brokers)
      min_isr = std::max(min_isr, parse_count(value_in(broker.config, setting)));
    const int replicas = parse_count(value_in(plan_.config, "default.replication.factor"));
    if (min_isr <= std::min(replicas > 0 ? replicas : kScenarioReplicas, brokers())) return;
    topic.replicas = std::to_string(std::min(min_isr + 1, brokers()));
    const std::string assumption = "The brokers' " + setting + " is " + std::to_string(min_isr) + ", so the topic " +
                                   topic.name + " is assumed to have ";
    if (min_isr <= brokers()) return remark(assumption + topic.replicas + " replicas instead of the default.");
    topic.config[setting] = topic.replicas;
    remark(assumption + "a lower value. The cluster has only " + with_count(brokers(), "broker") + ".");
  }

  // An example client gets the first user that may use a topic, so that its ACLs and quotas apply.
  ImportedClient example_client(std::string_view operation) {
    ImportedClient client;
    client.stand_in = "consumer";
    for (const ImportedUser& user : imported_.users) {
      for (const ImportedTopic& topic : imported_.topics)
        if (!is_system_topic(topic.name) && user_may(user, operation, "topic", topic.name))
          client.topics.push_back(topic.name);
      if (client.topics.empty()) continue;
      client.principal = user.principal;
      for (const ImportedAcl& acl : user.acls)
        if (operation == "read" && acl.resource == "group" && acl.allows && acl.name != "*") client.name = acl.name;
      remark("An example client is assumed to be the user " + user.principal + ".");
      break;
    }
    return client;
  }

  void add_missing() {
    const std::size_t created = imported_.topics.size();
    for (const auto* clients : {&imported_.producers, &imported_.consumers})
      for (const ImportedClient& client : *clients)
        for (const std::string& topic : client.topics) add_topic(topic, false);
    for (const ImportedClient& client : imported_.consumers) {
      if (client.keys.contains("pattern")) add_topic_of_pattern(client.keys.at("pattern"));
      if (!client.dead_letter_topic.empty()) add_topic(client.dead_letter_topic, false);
      if (!client.binding_handler.empty())
        remark("The function of a Spring Cloud Stream binding is assumed not to throw. If it does, add this to " +
               (client.name.empty() ? "the group" : "the group " + client.name) +
               ", with your share of such records: on.failure: " + client.binding_handler);
    }
    if (imported_.topics.size() > created)
      remark(std::string{"A topic that no file creates has the default partitions, replicas and settings of "} +
             (imported_.nodes.empty() ? "the simulator. Your brokers may have other defaults." : "the brokers."));
    const auto remark_on_example = [&](const char* part) {
      remark(std::string{"The import did not find the definition of "} + part + ", so an example was added.");
    };
    if (std::all_of(imported_.topics.begin(), imported_.topics.end(),
                    [](const auto& topic) { return is_system_topic(topic.name); })) {
      remark_on_example(imported_.topics.empty() ? "a topic" : "a topic that is not internal");
      std::string name = "events";
      for (const ImportedUser& user : imported_.users)
        for (const ImportedAcl& acl : user.acls)
          if (name == "events" && acl.resource == "topic" && is_legal_topic_name(acl.name) &&
              !is_system_topic(acl.name))
            name = acl.name;
      add_topic(name, true);
    }
    if (imported_.producers.empty()) {
      remark_on_example("a producer");
      imported_.producers.push_back(example_client("write"));
    }
    if (imported_.consumers.empty()) {
      remark_on_example("a consumer");
      imported_.consumers.push_back(example_client("read"));
    }
  }

  ImportedConfig& imported_;
  const ClusterPlan& plan_;
};

}  // namespace

void complete_topics_and_clients(ImportedConfig& imported, const ClusterPlan& plan) {
  PartCompleter{imported, plan}.complete();
}

}  // namespace kafkasim::sim
