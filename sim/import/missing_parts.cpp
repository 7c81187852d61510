#include "sim/import/missing_parts.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "sim/common/util/strings.hpp"
#include "sim/import/assumed_topics.hpp"
#include "sim/import/guesses.hpp"
#include "sim/import/imported_users.hpp"

namespace kafkasim::sim {
namespace {

// The binder of Spring Cloud Stream appends a UUID to this prefix.
bool is_anonymous_group(const std::string& id) {
  constexpr std::string_view kPrefix = "anonymous.";
  constexpr std::size_t kUuidLength = 36;
  return id.starts_with(kPrefix) && id.size() == kPrefix.size() + kUuidLength;
}

bool writes_transactions(const ImportedClient& client) {
  const std::string id = value_in(client.config, "transactional.id");
  return client.is_pipeline() ? client.keys.at("delivery") == "transactional" : !id.empty() && id != "null";
}

// The default of librdkafka is read_committed.
bool reads_aborted_records(const ImportedClient& consumer) {
  const std::string level = lower_case(value_in(consumer.config, "isolation.level"));
  return level.empty() ? !consumer.librdkafka : level != "read_committed";
}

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
      problem = fmt::format("its replication factor is {}, but the cluster has {}", replicas,
                            with_count(brokers(), "broker"));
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

  ImportedTopic* find_topic(const std::string& name) {
    const auto found =
        std::ranges::find_if(imported_.topics, [&](const ImportedTopic& topic) { return topic.name == name; });
    return found == imported_.topics.end() ? nullptr : &*found;
  }

  // Adds a topic that no file creates.
  void add_topic(const std::string& name, bool is_example) {
    if (find_topic(name) != nullptr) return;
    ImportedTopic& topic = imported_.topics.emplace_back();
    topic.name = name;
    topic.is_assumed = true;
    const bool is_automatic = lower_case(value_in(plan_.config, "auto.create.topics.enable")) != "false";
    if (parse_count(value_in(plan_.config, "default.replication.factor"), 32'767) > brokers()) {
      topic.replicas = std::to_string(brokers());
      remark("The topic " + name + " is assumed to exist with a lower replication factor than the default.");
    } else if (!is_automatic) {
      remark("The brokers do not create topics automatically. The topic " + name + " is assumed to exist.");
    }
    guess_replication(topic, imported_, plan_);
    // The real cluster would create a client's topic with the defaults, even if it then rejects all writes.
    if (is_example || !is_automatic) make_writable(topic, imported_, plan_);
  }

  // Adds an example topic for one client, and returns its name.
  std::string add_dedicated_topic(const ImportedClient& client, const std::string& suffix) {
    const std::string wanted = client.name + "-" + suffix;
    const std::string stem = !client.name.empty() && is_legal_topic_name(wanted) ? wanted : suffix;
    std::string name = stem;
    for (int number = 2; find_topic(name) != nullptr; ++number) name = stem + "_" + std::to_string(number);
    add_topic(name, true);
    imported_.topics.back().is_dedicated = true;
    return name;
  }

  void add_topic_of_pattern(const std::string& pattern) {
    if (!topics_of_pattern(pattern, imported_.topics).empty()) return;
    const std::string name = example_topic_of_pattern(pattern);
    if (name.empty() || !is_legal_topic_name(name))
      return remark("No known topic matches the pattern " + pattern + ". Add the topics that it stands for.");
    remark("No known topic matches the pattern " + pattern + ", so the topic " + name + " is an example.");
    add_topic(name, true);
  }

  // An example client gets the first user that may use a topic, so that its ACLs and quotas apply.
  ImportedClient example_client(std::string_view operation) {
    ImportedClient client;
    client.stand_in = "consumer";
    client.is_example = true;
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

  ImportedClient example_producer() {
    ImportedClient producer = example_client("write");
    producer.config = safe_producer_settings(imported_.release.number);
    return producer;
  }

  // The defaults of these settings can skip records or deliver aborted ones, and no file says that it has them.
  ImportedClient example_consumer() {
    ImportedClient consumer = example_client("read");
    consumer.config["auto.offset.reset"] = "earliest";
    if (std::ranges::any_of(imported_.producers, writes_transactions))
      consumer.config["isolation.level"] = "read_committed";
    return consumer;
  }

  // A group that reads aborted records must not meet a transactional producer only because of a guessed topic.
  void separate_transactions() {
    const auto& consumers = imported_.consumers;
    for (ImportedClient& producer : imported_.producers)
      if (producer.topics.empty() && writes_transactions(producer) &&
          std::ranges::any_of(consumers, reads_aborted_records))
        producer.own_topic = add_dedicated_topic(producer, "output");
    const auto has_known_transactions = [](const ImportedClient& producer) {
      return !producer.topics.empty() && writes_transactions(producer);
    };
    if (std::ranges::none_of(imported_.producers, has_known_transactions)) return;
    for (ImportedClient& consumer : imported_.consumers)
      if (consumer.topics.empty() && !consumer.keys.contains("pattern") && reads_aborted_records(consumer))
        consumer.own_topic = add_dedicated_topic(consumer, "input");
  }

  // A member without a partition has no records, so no fault can test it.
  void guess_all_partitions() {
    for (ImportedTopic& topic : imported_.topics) {
      if (!topic.is_assumed) continue;
      int members = 1;
      for (const ImportedClient& client : imported_.consumers) {
        const bool is_guessed = client.own_topic.empty() ? !topic.is_dedicated : client.own_topic == topic.name;
        if (client.has_random_group() ||
            !(client.topics.empty() ? is_guessed : std::ranges::contains(client.topics, topic.name)))
          continue;
        int subscribers = client.instances;
        for (const std::vector<std::string>& own : client.member_topics)
          if (!own.empty() && !std::ranges::contains(own, topic.name)) --subscribers;
        members = std::max(members, subscribers);
      }
      guess_partitions(topic, members, imported_, plan_);
    }
  }

  void add_missing() {
    for (const auto* clients : {&imported_.producers, &imported_.consumers})
      for (const ImportedClient& client : *clients)
        for (const std::string& topic : client.topics) add_topic(topic, false);
    for (ImportedClient& client : imported_.consumers) {
      if (is_anonymous_group(client.name) && client.assigned.empty()) client.keys["group"] = "random";
      if (client.keys.contains("pattern")) add_topic_of_pattern(client.keys.at("pattern"));
      if (client.dead_letter_topic.empty()) continue;
      add_topic(client.dead_letter_topic, false);
      find_topic(client.dead_letter_topic)->is_dedicated =
          !std::ranges::contains(client.topics, client.dead_letter_topic);
    }
    const auto remark_on_example = [&](const char* part) {
      remark(std::string{"The import did not find the definition of "} + part + ", so an example was added.");
    };
    if (std::ranges::all_of(imported_.topics,
                            [](const auto& topic) { return is_system_topic(topic.name) || topic.is_dedicated; })) {
      remark_on_example(imported_.topics.empty() ? "a topic" : "a topic that is not internal");
      std::string name = "events";
      for (const ImportedUser& user : imported_.users)
        for (const ImportedAcl& acl : user.acls)
          if (name == "events" && acl.resource == "topic" && is_legal_topic_name(acl.name) &&
              !is_system_topic(acl.name))
            name = acl.name;
      add_topic(name, true);
      find_topic(name)->is_dedicated = false;
    }
    if (imported_.producers.empty()) {
      remark_on_example("a producer");
      imported_.producers.push_back(example_producer());
    }
    if (imported_.consumers.empty()) {
      remark_on_example("a consumer");
      imported_.consumers.push_back(example_consumer());
    }
    for (ImportedClient& client : imported_.consumers)
      if (client.is_pipeline()) client.output_topic = add_dedicated_topic(client, "output");
    separate_transactions();
    guess_all_partitions();
    if (std::ranges::any_of(imported_.topics, [](const auto& it) { return it.is_assumed; }))
      remark(
          "A topic that no file creates has the defaults of the brokers, as far as the files decide them. Its other "
          "values are safe guesses, so compare them with your topic.");
  }

  ImportedConfig& imported_;
  const ClusterPlan& plan_;
};

}  // namespace

void complete_topics_and_clients(ImportedConfig& imported, const ClusterPlan& plan) {
  PartCompleter{imported, plan}.complete();
}

}  // namespace kafkasim::sim
